/** Makes an edit in a copy of the world, with the requests that kubectl would send, and gives the command for it. */

import { isTrue, objectNamed } from '../../../../sim/cluster/observe/objects.ts';
import type { World } from '../../../../sim/cluster/world.ts';
import { decodeObject } from '../../../../sim/k8s/api/encoding/decode.ts';
import { semanticEqual } from '../../../../sim/k8s/api/equal.ts';
import type { HttpRequest } from '../../../../sim/k8s/api/http.ts';
import { findKind } from '../../../../sim/k8s/api/kinds.ts';
import { formatApiPath, parseApiVersion } from '../../../../sim/k8s/api/path.ts';
import type { KubeObject } from '../../../../sim/k8s/api/types.ts';
import { configFromKubeconfig, readReply } from '../../../../sim/k8s/client/api-client.ts';
import { has, record, text, withField } from '../../../../sim/lib/fields.ts';
import { SECOND } from '../../../../sim/lib/units.ts';
import { apiRequestOf } from '../../changes/changes.ts';
import type { Investigation } from '../../core/finding.ts';
import { runInPieces } from '../../core/pieces.ts';
import type { Work } from '../../core/question.ts';
import { podsOf } from '../../inquiry/objects.ts';
import { kubectl } from '../../readers/places.ts';
import { adminOf } from '../../rules/control-plane/test-requests.ts';
import { isBlocking, jobsOf, runNow, testJobOf } from '../../rules/workloads/cron-jobs.ts';
import { whyJob } from '../../rules/workloads/other-objects.ts';
import { type Edit, edited, fieldsOf, patchOf } from './edit.ts';

export interface Plan {
  readonly edit: Edit;
  readonly requests: readonly HttpRequest[];
  /** Undefined if the object must be created again. */
  readonly command: string | undefined;
}

const RESTARTED = ['spec', 'template', 'metadata', 'annotations', 'kubectl.kubernetes.io/restartedAt'];
const ANSWER_US = 5 * SECOND;

/** @returns undefined if the edit changes nothing, is invalid, or would delete data */
export function planOf(context: Investigation, edit: Edit): Plan | undefined {
  const { object, changes } = edit;
  const kind = findKind(object.kind);
  const [before, result] = [object, edited(edit)].map(asStored);
  if (before === undefined || result === undefined) return undefined;
  if ((changes.length > 0 && semanticEqual(result, before)) || kind?.validate(result).length) return undefined;
  const hasEnded = isTrue(object, 'Failed') || /Failed|Succeeded/.test(text(object, 'status', 'phase'));
  const isPodOrJob = /^(Pod|Job)$/.test(object.kind);
  if ((isPodOrJob && (changes.length === 0 || hasEnded)) || kind?.validateUpdate(result, before).length)
    return replacement(context, edit, result);
  const steps = [...firstStep(edit), ...stepsAfter(context, result)];
  if (steps.length === 0) return undefined;
  return { edit, requests: steps.map(([request]) => request), command: steps.map(([, line]) => line).join(' && ') };
}

/**
 * All that a plan does besides its edit: it restarts pods, starts a Job, or creates the object again.
 * @returns undefined if it only edits
 */
export function controlOf(context: Investigation, { edit: { object, changes }, command }: Plan): Plan | undefined {
  if (changes.length === 0) return undefined;
  const edit = { object, changes: [], likelihood: 0 };
  return command === undefined ? replacement(context, edit, object) : planOf(context, edit);
}

function replacement(context: Investigation, edit: Edit, result: KubeObject): Plan | undefined {
  const { object } = edit;
  const ownsClaims = text(object, 'spec', 'persistentVolumeClaimRetentionPolicy', 'whenDeleted') === 'Delete';
  if (ownsClaims || text(object, 'status', 'phase') === 'Bound') return undefined;
  return { edit, requests: [deletion(object), creation(asManifest(context, result))], command: undefined };
}

/** The patch; without changes, the restart of a kind that has rollouts. */
function firstStep(edit: Edit): readonly Step[] {
  const { object, changes } = edit;
  if (changes.length > 0) {
    const body = patchOf(edit);
    const flags = `--type=json -p '${JSON.stringify(body).replaceAll("'", '\\u0027')}'`;
    return [[patch(object, body), kubectl('patch', object, flags)]];
  }
  if (!/^(Deployment|(Stateful|Daemon)Set)$/.test(object.kind)) return [];
  const body = patchOf({ ...edit, changes: [{ path: RESTARTED, value: 'now' }] });
  return [[patch(object, body), kubectl('rollout restart', object)]];
}

/** A change that nothing reads. */
export function placeboFor(object: KubeObject): Plan {
  const edit = { object, changes: [{ path: ['metadata', 'annotations', 'placebo'], value: '' }], likelihood: 0 };
  return { edit, requests: [patch(object, patchOf(edit))], command: undefined };
}

/** Decoded and with its defaults; undefined if a field has the wrong type. An update needs a resourceVersion. */
function asStored(object: KubeObject): KubeObject | undefined {
  const kind = findKind(object.kind);
  if (kind === undefined) return object;
  const decoded = decodeObject(kind.schema, { ...object, metadata: { ...object.metadata, resourceVersion: '1' } });
  return decoded.ok ? kind.defaults(decoded.value) : undefined;
}

type Step = readonly [request: HttpRequest, command: string];

/** A ReplicaSet replaces no pod, a StatefulSet none that is not ready, and the next run of a CronJob may be hours away. */
function stepsAfter(context: Investigation, object: KubeObject): readonly Step[] {
  if (/^(Stateful|Replica)Set$/.test(object.kind))
    return podsOf(context, object)
      .filter((pod) => !isTrue(pod, 'Ready'))
      .map((pod) => [deletion(pod), kubectl('delete', pod)]);
  if (object.kind !== 'CronJob') return [];
  const blocking = jobsOf(context, object).filter((job) => isBlocking(object, job) && whyJob(context, job));
  return [
    ...blocking.map((job): Step => [deletion(job), kubectl('delete', job)]),
    [creation(testJobOf(object)), runNow(object)],
  ];
}

function pathOf({ apiVersion, kind, metadata: { namespace } }: KubeObject, name?: string): string {
  const resource = findKind(kind)?.plural ?? `${kind.toLowerCase()}s`;
  return formatApiPath({ ...parseApiVersion(apiVersion), resource, namespace, name });
}

function patch(object: KubeObject, body: readonly object[]): HttpRequest {
  return {
    method: 'PATCH',
    path: pathOf(object, object.metadata.name),
    contentType: 'application/json-patch+json',
    body,
  };
}

function deletion(object: KubeObject): HttpRequest {
  const body = { gracePeriodSeconds: 0, propagationPolicy: 'Background' };
  return { method: 'DELETE', path: pathOf(object, object.metadata.name), body };
}

function creation(body: KubeObject): HttpRequest {
  return { method: 'POST', path: pathOf(body), body };
}

/** Without what the API server, the scheduler and the controllers have added. */
function asManifest({ inputs }: Investigation, object: KubeObject): KubeObject {
  const { apiVersion, kind, metadata } = object;
  const sent = inputs
    .flatMap(({ input }) => apiRequestOf(input) ?? [])
    .filter(({ namespace }) => namespace === (metadata.namespace ?? ''))
    .findLast(({ request, name }) => name === metadata.name && text(request.body, 'kind') === kind)?.request.body;
  const isAdded = (place: string) =>
    /^metadata\.(?!name$|namespace$|labels|annotations)\w+$|controller-uid$|annotations\..*(pv|volume)\./.test(place) ||
    (kind === 'Job' && place === 'spec.selector') ||
    (/^spec\.(nodeName|priority|serviceAccount)$/.test(place) && !has(sent, ...place.split('.')));
  const added = fieldsOf(object).filter(({ place }) => isAdded(place));
  const kept = added.reduceRight((rest, { path }) => withField(rest, path, undefined), record(object));
  const { name } = metadata;
  return {
    ...withField(kept, ['status'], undefined),
    apiVersion,
    kind,
    metadata: { ...record(kept, 'metadata'), name },
  };
}

/** @returns whether the API server has accepted all requests */
export function* carryOut(context: Investigation, copy: World, { edit, requests }: Plan): Work<boolean> {
  const { host, path } = adminOf(context);
  const read = configFromKubeconfig(context.state.hosts.get(host)?.files.get(path)?.content, path, '');
  if (!read.ok) return false;
  const { server: address, tls } = read.config;
  for (const body of requests) {
    const sent = copy.inject({ type: 'request', host, address, tls, body });
    if (!sent.ok || sent.call === undefined) return false;
    let isAccepted: boolean | undefined;
    copy.onAnswer(sent.call, (event) => {
      isAccepted = readReply(event).ok;
    });
    yield* runInPieces(copy, copy.now + ANSWER_US, () => isAccepted !== undefined);
    if (isAccepted !== true) return false;
    // A finalizer keeps a claim for a moment.
    if (body.method === 'DELETE' && counterpartOf(copy, edit.object)?.metadata.deletionTimestamp !== undefined)
      yield* runInPieces(copy, copy.now + SECOND);
  }
  return true;
}

export function counterpartOf({ kernel }: World, { kind, metadata }: KubeObject): KubeObject | undefined {
  return objectNamed(kernel.state, `${kind}/${metadata.namespace ?? ''}/${metadata.name}`);
}
