/** The latest requests to the API servers that matter to a learner, and how far each has come. */
import { GATES, type Gate } from '../../../k8s/apiserver/gates.ts';
import type { Handling, Outcome, Target } from '../../../k8s/apiserver/monitor/handling.ts';
import { attributesOf } from '../../../k8s/apiserver/request.ts';
import type { PastCall } from '../../../kernel/call-history.ts';
import { isEvent } from '../../../kernel/events.ts';
import type { KernelState } from '../../../kernel/state.ts';
import type { TraceRow } from '../../../kernel/trace.ts';
import { splitHostPort } from '../../../lib/address.ts';
import { text } from '../../../lib/fields.ts';
import { memoizeLast } from '../../../lib/memoize-last.ts';
import { MILLISECOND, type Us } from '../../../lib/units.ts';
import { memoryOf } from '../processes.ts';
import { nameOf } from '../trace.ts';

export { GATES, type Gate, type Target };

export interface SeenRequest extends Omit<Handling, 'outcome'> {
  readonly id: number;
  /** Of the first of its repeats. */
  readonly at: Us;
  readonly endedAt: Us | undefined;
  readonly count: number;
  readonly isByUser: boolean;
  /** `kubectl`, `kubelet` */
  readonly client: string;
  /** `lost`: the call has ended without an answer. */
  readonly outcome: Outcome | { readonly kind: 'lost'; readonly error: string };
}

const METHODS = ['GET', 'POST', 'PUT', 'PATCH', 'DELETE'] as const;
const lastRequests = memoizeLast<readonly SeenRequest[]>();

/** @returns oldest first; the same array until the history changes */
export function apiRequests(state: KernelState): readonly SeenRequest[] {
  const { history } = state.recording;
  return lastRequests([history, history?.version], () => {
    const read = (calls: readonly PastCall[] = []) => calls.filter((call) => isForApi(state, call)).map(seen);
    const ofUsers = burstsOf(read(history?.ofUsers)).flatMap(mainRequests);
    return [...ofUsers, ...read(history?.ofPrograms).filter((each) => !isNodeRace(each))].sort((a, b) => a.at - b.at);
  });
}

export function hasFailed({ outcome }: SeenRequest): boolean {
  return outcome.kind === 'refused' || outcome.kind === 'lost';
}

export function isWrite({ target }: SeenRequest): boolean {
  return !['get', 'list', 'watch'].includes(target.verb);
}

/** The client to which this row delivers events of a watch, and their revisions. */
export function watchDelivery(state: KernelState, { row: { event, from, to } }: TraceRow) {
  if (!isEvent(event, 'STREAM') || !Array.isArray(event.item)) return undefined;
  if (!memoryOf(state.processes.get(from), 'kube-apiserver')) return undefined;
  const changes = event.item.filter((item) => text(item, 'type') !== 'BOOKMARK');
  const agent = text(state.calls.get(event.call)?.body, 'userAgent');
  return {
    client: clientOf(agent) || nameOf(to, state),
    revisions: changes.map((item) => Number(text(item, 'object', 'metadata', 'resourceVersion'))),
  };
}

/** A kubelet may ask about a pod a moment before the API server knows of it, or after it is gone. */
function isNodeRace(request: SeenRequest): boolean {
  return request.user.startsWith('system:node:') && request.count < 3;
}

const clientOf = (userAgent: string) => userAgent.split('/')[0] ?? '';

/** Only the API server notes how it handles calls. */
const handlingOf = ({ handling }: PastCall) => handling as Handling | undefined;

/** Only for the first cluster. */
function isForApi({ hosts, hostByIp }: KernelState, call: PastCall): boolean {
  const { host, port } = splitHostPort(call.address);
  const server = handlingOf(call)?.host;
  if (hosts.get(server ?? hostByIp.get(host) ?? host)?.cluster !== undefined) return false;
  if (server !== undefined) return true;
  const isAnsweredByOther = call.end !== undefined && call.end.error === undefined;
  return !isAnsweredByOther && (Number(port) === 6443 || clientOf(call.userAgent) === 'kubectl');
}

function seen(call: PastCall): SeenRequest {
  const { id, at, count, end, topic, userAgent } = call;
  const handling = handlingOf(call) ?? notArrived(call);
  const error = handling.outcome.kind === 'waiting' ? end?.error : undefined;
  const outcome = error === undefined ? handling.outcome : ({ kind: 'lost', error } as const);
  return {
    ...handling,
    id,
    at,
    endedAt: end?.at,
    count,
    isByUser: topic === undefined,
    client: clientOf(userAgent),
    outcome,
  };
}

function notArrived({ method, path }: PastCall): Handling {
  return {
    host: '',
    target: attributesOf({ method: METHODS.find((each) => each === method) ?? 'GET', path: path.split('?')[0] ?? '' }),
    user: '',
    credential: 'none',
    wantsTable: false,
    gate: 'connection',
    mutations: [],
    outcome: { kind: 'waiting' },
  };
}

/** Groups the requests that follow each other without a pause, as those of one command do. */
function burstsOf(requests: readonly SeenRequest[]): SeenRequest[][] {
  const bursts: SeenRequest[][] = [];
  for (const request of requests) {
    const burst = bursts.at(-1);
    const last = burst?.at(-1);
    if (burst && last && Math.abs(request.at - (last.endedAt ?? last.at)) < MILLISECOND) burst.push(request);
    else bursts.push([request]);
  }
  return bursts;
}

/** Leaves out what kubectl only asks on its way: discovery, the object that it is about to change, whether a deleted one is gone. */
function mainRequests(burst: readonly SeenRequest[]): SeenRequest[] {
  const main = burst.filter(isMain);
  // While the clock is paused, a burst holds several commands, and the last may be a plain read.
  const rest = burst.slice(burst.findLastIndex(isMain) + 1);
  const last = rest.at(-1);
  if (last && last.target.path !== '' && (main.length === 0 || hasFailed(last))) return [...main, last];
  const { verb, resource, subresource } = main.at(-1)?.target ?? {};
  const awaited = verb === 'delete' || subresource === 'eviction' ? resource : undefined;
  const reads = rest.filter((each) => !isAside(each) && each.target.resource !== awaited);
  const read =
    reads.findLast(({ target }) => target.name !== '') ?? reads.at(-1) ?? (main.length === 0 ? last : undefined);
  return read ? [...main, read] : main;
}

function isMain(request: SeenRequest): boolean {
  const { target, wantsTable, outcome } = request;
  if (isWrite(request) || wantsTable || target.subresource === 'log') return true;
  return hasFailed(request) && !isAside(request) && !(outcome.kind === 'refused' && outcome.code === 404);
}

/** Discovery, or kubectl's check that a namespace exists. */
function isAside({ target: { path, resource, verb } }: SeenRequest): boolean {
  return path !== '' || (resource === 'namespaces' && verb === 'get');
}
