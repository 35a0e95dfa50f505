/** Explains requests that the API server has denied lately, and would deny again. */

import { noteText } from '../../../../sim/cluster/observe/note-words.ts';
import { objectNamed } from '../../../../sim/cluster/observe/objects.ts';
import type { Attributes } from '../../../../sim/cluster/observe/requests/authorizer.ts';
import { rowsSince } from '../../../../sim/cluster/observe/trace.ts';
import type { HttpRequest } from '../../../../sim/k8s/api/http.ts';
import type { Pod } from '../../../../sim/k8s/api/types.ts';
import { isEvent } from '../../../../sim/kernel/events.ts';
import type { QueueRow } from '../../../../sim/kernel/queue.ts';
import { newestFirst } from '../../../../sim/kernel/trace.ts';
import { parseCertificates } from '../../../../sim/lib/certificates/certificate.ts';
import { type Finding, finding, type Investigation } from '../../core/finding.ts';
import { isRefused, lastChangeToRights, requestIn, whyNoRight } from './rights.ts';

interface Refusal {
  readonly request: Attributes;
  readonly message: string;
  /** The pod that has sent the request, if any. */
  readonly pod: Pod | undefined;
  /** A program needs the right for its own work. A refusal to anybody else may be intended. */
  readonly isHarmful: boolean;
}

/** One finding for each person or ServiceAccount whose program lacks a right. */
export function whyDeniedLately(context: Investigation): readonly Finding[] {
  return usersIn(context).flatMap((user) => whyDenied(context, user) ?? []);
}

export function whyDenied(context: Investigation, user: string): Finding | undefined {
  const refusal = refusalsIn(context).find(({ request, isHarmful }) => isHarmful && request.user.name === user);
  return refusal && explained(context, refusal);
}

/** Other pods may have the same account, so only its own requests count. */
export function whyPodIsDenied(context: Investigation, { metadata }: Pod): Finding | undefined {
  const refusal = refusalsIn(context).find(({ pod, isHarmful }) => isHarmful && pod?.metadata.uid === metadata.uid);
  return refusal && explained(context, refusal);
}

/** Remarks on the newest refusal of each user that harms no workload. */
export function harmlessRefusals(context: Investigation, matches = (_refusal: Refusal) => true): readonly Finding[] {
  return usersIn(context).flatMap((user) => {
    const own = refusalsIn(context).filter((each) => each.request.user.name === user && matches(each));
    return own[0] === undefined || own.some(({ isHarmful }) => isHarmful) ? [] : explained(context, own[0]);
  });
}

function explained(context: Investigation, { request, message, isHarmful }: Refusal): Finding {
  const suspect = isHarmful ? lastChangeToRights(context, request) : undefined;
  const reason = whyNoRight(context, request);
  const found = finding(
    { kind: 'denied', subject: { type: 'user', name: request.user.name }, error: message },
    suspect,
    isHarmful && suspect === undefined ? reason : { ...reason, isRemark: true },
  );
  return isHarmful ? found : { ...found, isRemark: true };
}

/** The components of Kubernetes have rules of their own. */
function usersIn(context: Investigation): readonly string[] {
  const users = new Set(refusalsIn(context).map(({ request }) => request.user.name));
  return [...users].filter((name) => /^system:serviceaccount:|^(?!system:)/.test(name));
}

/** A pod that still needs a right asks again within the longest back-off of its container. */
const STILL_ASKING_US = 360_000_000;

/** Each pod asks for them. */
const known = new WeakMap<Investigation, readonly Refusal[]>();

/** Newest first; a sender's repeated request counts once. */
function refusalsIn(context: Investigation): readonly Refusal[] {
  const cached = known.get(context);
  if (cached !== undefined) return cached;
  const found = new Map<string, Refusal | undefined>();
  for (const { notes, row } of rowsSince(context.kernel.trace, context.askedUs - STILL_ASKING_US))
    for (const each of notes) {
      const note = noteText(each);
      const key = note.startsWith('denied by ') ? `${row.from.split('/', 5)} ${note}` : undefined;
      if (key !== undefined && !found.has(key)) found.set(key, refusalOf(context, row, note));
    }
  const refusals = [...found.values()].filter((each) => each !== undefined);
  known.set(context, refusals);
  return refusals;
}

/** @returns undefined if the user has the right by now, or if the pod that asked is gone */
function refusalOf(context: Investigation, row: QueueRow, note: string): Refusal | undefined {
  const message = note.replace(/^denied by \S+: /, '');
  const request = requestIn(message, groupsOf(row));
  if (request === undefined || !isRefused(context, request)) return undefined;
  // `cp-1/kube-scheduler`, `laptop/terminal`, or `node-1/NAMESPACE/POD/CONTAINER/exec-1`.
  const [, first, name, , child = ''] = row.from.split('/');
  const pod = name === undefined ? undefined : (objectNamed(context.state, `pod/${first}/${name}`) as Pod | undefined);
  if (name !== undefined && (pod === undefined || pod.metadata.deletionTimestamp !== undefined)) return undefined;
  const isProbed = pod?.spec.containers.some((each) => (each.readinessProbe ?? each.livenessProbe)?.exec) === true;
  const isTyped = pod === undefined ? first === 'terminal' : child.startsWith('exec-') && !isProbed;
  const isHarmful = !isTyped && pod?.status?.phase !== 'Succeeded' && !isForVisitor(context, row);
  return { request, message, pod, isHarmful };
}

function groupsOf({ event }: QueueRow): readonly string[] {
  if (!isEvent(event, 'REQUEST')) return [];
  const { impersonate } = event.body as HttpRequest;
  if (impersonate !== undefined) return impersonate.groups ?? [];
  return parseCertificates(event.clientCertificate ?? '')[0]?.subject.o ?? [];
}

/** Whether the sender, such as a dashboard, only passes on what its own client has asked for. */
function isForVisitor({ kernel }: Investigation, { cause, from }: QueueRow): boolean {
  let wanted = cause;
  for (const { row } of newestFirst(kernel.trace)) {
    if (row.seq !== wanted) continue;
    if (row.to === from && isEvent(row.event, 'REQUEST')) return true;
    if (row.timer !== undefined || row.cause === 0 || isEvent(row.event, 'STREAM')) break;
    wanted = row.cause;
  }
  return false;
}
