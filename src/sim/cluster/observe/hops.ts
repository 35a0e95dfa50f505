/**
 * Selects the messages that the map shows, with sender, receiver, action and object. Probes and routine writes of controllers are left out, because they
 * never stop and carry no news. Heartbeats and lease renewals have the action `pulse` and are shown only when nothing else happens.
 */

import { findKind } from '../../k8s/api/kinds.ts';
import { parseApiPath } from '../../k8s/api/path.ts';
import type { RaftMessage } from '../../k8s/etcd/raft/message.ts';
import { isEvent } from '../../kernel/events.ts';
import type { KernelEvent, QueueRow } from '../../kernel/queue.ts';
import type { KernelState } from '../../kernel/state.ts';
import { isRecord } from '../../lib/is-record.ts';

/** The action of a message. */
export type HopAct =
  | 'acknowledge'
  | 'answer'
  | 'bind'
  | 'canvass'
  | 'create'
  | 'delete'
  | 'exec'
  | 'fail'
  | 'forward'
  | 'isChanged'
  | 'isGone'
  | 'isNew'
  | 'isStored'
  | 'pulse'
  | 'read'
  | 'refuse'
  | 'replicate'
  | 'report'
  | 'runtime'
  | 'store'
  | 'update'
  | 'vote';

/** A message between two parts, such as `laptop`, `cp-1/etcd` or `node-2/kubelet`. */
export interface Hop {
  readonly from: string;
  readonly to: string;
  readonly act: HopAct;
  /** For example `Pod web-x` or `RunPodSandbox web-x`; the term for elections. */
  readonly object: string;
}

/** An event in the queue or in the trace. */
export type Message = QueueRow;

/** The object that a chain of messages is about, by message number; empty for routine messages. */
export type Subjects = ReadonlyMap<number, string>;

const verbs: Readonly<Record<string, HopAct>> = {
  POST: 'create',
  PUT: 'update',
  PATCH: 'update',
  DELETE: 'delete',
  GET: 'read',
};
const changes: Readonly<Record<string, HopAct>> = { ADDED: 'isNew', MODIFIED: 'isChanged', DELETED: 'isGone' };
const raft: Readonly<Record<string, HopAct>> = {
  MsgProp: 'forward',
  MsgApp: 'replicate',
  MsgAppResp: 'acknowledge',
  MsgPreVote: 'canvass',
  MsgVote: 'canvass',
  MsgVoteResp: 'vote',
};

/** Kinds that are written all the time and not worth showing. */
const routine = /^(Lease|Event|TokenReview|TokenRequest|SubjectAccessReview|SelfSubjectAccessReview)$/;
/** CRI calls that change something; all others only read. */
const runtimeWork = /^(Run|Create|Start|Stop|Remove|Pull)/;

/** @returns undefined for messages that the map does not show */
export function hopOf(message: Message, state: KernelState, subjects: Subjects): Hop | undefined {
  const { event } = message;
  if (message.from === '' || message.to === '' || message.from === message.to) return undefined;
  const hop = (act: HopAct, object: string): Hop => ({
    from: partOf(message.from, state),
    to: partOf(message.to, state),
    act,
    object,
  });
  if (isPulse(event)) return hop('pulse', '');
  const subject = subjects.get(message.cause) ?? '';
  if (isRaftMessage(event)) {
    const act = raft[event.type];
    if (act === 'canvass' || act === 'vote') return hop(act, String(event.term));
    // Without entries, an append message only carries the new commit index.
    const isCommitOnly = event.type === 'MsgApp' && event.entries.length === 0;
    return act && subject !== '' && !isCommitOnly ? hop(act, subject) : undefined;
  }
  if (isEvent(event, 'REQUEST')) return requestHop(event.body, message, state, subject, hop);
  if (isEvent(event, 'STREAM')) {
    if (state.processes.get(message.to)?.program !== 'kube-apiserver') return watchHop(event.item, message, state, hop);
    return subject === '' ? undefined : hop('isStored', subject);
  }
  if (!isEvent(event, 'REPLY') || subject === '') return undefined;
  if (partOf(message.to, state) !== 'laptop' && !message.from.endsWith('/containerd')) return undefined;
  if (!event.ok) return hop('fail', event.error);
  return hop(isRefusal(event.body) ? 'refuse' : 'answer', answerWords(event.body, subject));
}

function isRaftMessage(event: KernelEvent): event is RaftMessage {
  return Object.hasOwn(raft, event.type);
}

/** @returns the object of a message or of the message that caused it; the caller stores it by message number */
export function subjectOf(message: Message, hop: Hop | undefined, subjects: Subjects): string {
  if (hop && hop.act !== 'answer' && hop.act !== 'refuse') return hop.object;
  // Log entries, disk writes and responses belong to the request that caused them; timers start a new chain.
  const isFollowing = /^(Msg(Prop|App|AppResp)|FSYNCED|REPLY|STREAM)$/.test(message.event.type);
  return isFollowing ? (subjects.get(message.cause) ?? '') : '';
}

/** @returns the part id of a process (`cp-1/etcd`), `laptop`, or for a process in a container its machine */
export function partOf(processId: string, state: KernelState): string {
  const host = processId.slice(0, processId.indexOf('/'));
  if (host === 'laptop') return host;
  const program = state.processes.get(processId)?.program ?? processId.slice(host.length + 1);
  return `${host}/${program}`;
}

function requestHop(
  body: unknown,
  message: Message,
  state: KernelState,
  subject: string,
  hop: (act: HopAct, object: string) => Hop,
): Hop | undefined {
  if (!isRecord(body) || typeof body['method'] !== 'string') return undefined;
  const { method, path } = body;
  const program = state.processes.get(message.to)?.program;
  if (program === 'etcd')
    return /^(Txn|Put|DeleteRange)$/.test(method) && subject !== '' ? hop('store', subject) : undefined;
  if (program === 'containerd')
    return runtimeWork.test(method) ? hop('runtime', runtimeWords(method, body)) : undefined;
  if (typeof path !== 'string') return undefined;
  const isLearner = partOf(message.from, state) === 'laptop';
  if (program !== 'kube-apiserver') return isLearner ? hop('read', path) : undefined;
  const target = parseApiPath(path);
  if (target.type !== 'resource' || (method === 'GET' && !isLearner)) return undefined;
  const kind =
    findKind(target.group === '' ? target.resource : `${target.resource}.${target.group}`)?.kind ?? target.resource;
  if (routine.test(kind) || target.subresource === 'token') return undefined;
  // Of all status updates, show only those of a kubelet about its pods.
  const isKubelet = /\/kubelet$/.test(message.from);
  if (target.subresource === 'status' && !(isKubelet && kind === 'Pod')) return undefined;
  const name = target.name || nameIn(body['body']);
  // The path of a Namespace object contains its own name as the namespace.
  const namespace = kind === 'Namespace' ? '' : target.namespace;
  const object = name === '' ? target.resource : `${kind} ${named(namespace, name)}`;
  if (target.subresource === 'exec') return hop('exec', object);
  if (target.subresource === 'binding') return hop('bind', `${object} → ${targetOf(body['body'])}`);
  if (target.subresource === 'status') return hop('report', object);
  return hop(verbs[method] ?? 'update', object);
}

/** A watch event. Modifications are shown only if sent to kubelets; standby components are skipped, because they do not react. */
function watchHop(
  item: unknown,
  message: Message,
  state: KernelState,
  hop: (act: HopAct, object: string) => Hop,
): Hop | undefined {
  const isNode = /\/kubelet$/.test(message.to);
  if (state.processes.get(message.to)?.state === 'standby') return undefined;
  const events: readonly unknown[] = Array.isArray(item) ? item : [item];
  for (const change of events) {
    if (!isRecord(change) || !isRecord(change['object'])) continue;
    const act = changes[String(change['type'])];
    const { kind, metadata } = change['object'];
    if (!act || !isRecord(metadata) || routine.test(String(kind)) || (act === 'isChanged' && !isNode)) continue;
    return hop(act, `${String(kind)} ${named(String(metadata['namespace'] ?? ''), String(metadata['name']))}`);
  }
  return undefined;
}

/** Whether it is a raft heartbeat or a lease renewal. */
function isPulse(event: KernelEvent): boolean {
  if (!isEvent(event, 'REQUEST')) return event.type === 'MsgHeartbeat';
  const { body } = event;
  return isRecord(body) && body['method'] === 'PUT' && String(body['path']).includes('/leases/');
}

function runtimeWords(method: string, body: Record<string, unknown>): string {
  const { image, config } = body;
  if (typeof image === 'string') return `${method} ${image}`;
  return isRecord(config) && typeof config['name'] === 'string' ? `${method} ${config['name']}` : method;
}

function isRefusal(body: unknown): boolean {
  return isRecord(body) && Number(body['status']) >= 400;
}

function answerWords(body: unknown, subject: string): string {
  return isRecord(body) && typeof body['status'] === 'number' ? `${body['status']} ${subject}` : subject;
}

function named(namespace: string, name: string): string {
  return namespace === '' || namespace === 'default' ? name : `${namespace}/${name}`;
}

function nameIn(object: unknown): string {
  const metadata = isRecord(object) ? object['metadata'] : undefined;
  if (!isRecord(metadata)) return '';
  return typeof metadata['name'] === 'string' ? metadata['name'] : `${String(metadata['generateName'] ?? '')}…`;
}

function targetOf(binding: unknown): string {
  const target = isRecord(binding) ? binding['target'] : undefined;
  return isRecord(target) ? String(target['name']) : '';
}
