/** The questions about requests: one that the user names, the last that the user saw fail, and those that programs make. */

import { isTrue } from '../../../../sim/cluster/observe/objects.ts';
import { isBroken, type Way, waysOf } from '../../../../sim/cluster/observe/requests/ways.ts';
import { machineRef, type Ref } from '../../../../sim/diagnosis/refs.ts';
import type { KubeObject, Pod } from '../../../../sim/k8s/api/types.ts';
import { isDnsQuestion } from '../../../../sim/lib/network/dns.ts';
import { hostsEntry, searchNames } from '../../../../sim/lib/network/resolver.ts';
import { SECOND } from '../../../../sim/lib/units.ts';
import { apiRequestOf } from '../../changes/changes.ts';
import { lastChangeUs } from '../../changes/past-inputs.ts';
import {
  causesOf,
  type Finding,
  finding,
  type Investigation,
  isKind,
  isTooLargeToFork,
  type Kind,
} from '../../core/finding.ts';
import type { Inquiry } from '../../core/question.ts';
import { isOfPodsPort } from '../../readers/failed-hop.ts';
import {
  addressOf,
  describeRequest,
  PORT_FORWARD,
  placeRef,
  podOf,
  podRef,
  routeOf,
  serviceOf,
} from '../../readers/places.ts';
import { isCorrected, isStillTrue } from '../../readers/records.ts';
import { resolverOf } from '../network/names.ts';
import { whyWaited } from '../overload/overload.ts';
import { causeOf, failingCalls, lastCallOf } from './causes.ts';
import { hopsOf, resultOf } from './hops.ts';
import { isLimitError, isLoginError } from './logins.ts';
import { type Followed, follow, type TestRequest } from './send.ts';
import { visitorsRequest, whyWrongText, withExpectedText } from './wrong-text.ts';

export interface AskedRequest {
  /** A remark if the request works. */
  readonly answer: Finding;
  /** Asks the same in another history. */
  readonly inquiry: Inquiry;
  readonly way: Way;
}

/** @returns undefined if the client does not run */
export function askAbout(context: Investigation, request: TestRequest): AskedRequest | undefined {
  const client = typeof request.from === 'string' ? machineRef(request.from) : podRef(context, request.from);
  const ask = (each: Investigation) => {
    const followed = follow(each, withExpectedText(context, request), client);
    return followed && tell(each, followed);
  };
  const first = follow(context, request, client);
  return first && { answer: tell(context, first), inquiry: (other) => [ask(other)], way: first.way };
}

/** The request with its hops, and with the cause if it fails. */
function tell(context: Investigation, followed: Followed): Finding {
  const { way, missing } = followed;
  const request: Ref = { type: 'request', name: describeRequest(way) };
  const [from, result] = [placeRef(context, way.from), resultOf(way)];
  const hops = hopsOf(context, way);
  if (missing !== undefined && !fails(way))
    return finding(
      {
        kind: 'requestBreaks',
        subject: request,
        client: from,
        ...result,
        missing,
        isPartly: false,
      },
      ...hops,
      whyWrongText(context, way),
    );
  const tookUs = (way.endedAt ?? way.at) - way.at;
  const overload = tookUs > SECOND ? whyWaited(context, way) : undefined;
  if (!fails(way) && overload !== undefined)
    return finding(
      { kind: 'requestIsSlow', subject: request, client: from, seconds: (tookUs / SECOND).toFixed(1) },
      ...hops,
      overload,
    );
  if (!fails(way))
    return { ...finding({ kind: 'requestWorks', subject: request, client: from, ...result }, ...hops), isRemark: true };
  const isPartly = way.answer?.isFailure === false;
  return finding(
    { kind: 'requestBreaks', subject: request, client: from, ...result, isPartly },
    ...hops,
    causeOf(context, followed),
  );
}

function fails(way: Way): boolean {
  return isBroken(way) || way.answer === undefined;
}

const RECENT_US = 600 * SECOND;
/** Kubernetes' components have rules of their own. */
const COMPONENT_PORTS = [2379, 2381, 6443, 10_248, 10_249, 10_250, 10_256, 10_257, 10_259];

/**
 * The last request that the user saw fail, if it still does.
 * @param concerns  chooses among them
 */
export function lastFailedRequest(
  context: Investigation,
  concerns: (way: Way) => boolean = () => true,
): AskedRequest | undefined {
  const own = waysOf(context.state).filter((way) => way.at >= context.state.now - RECENT_US && isOfUser(context, way));
  const newest = new Map(own.map((way) => [`${way.from.ip} ${targetOf(way)}`, way]));
  const way = own.findLast(
    (each) => fails(each) && newest.get(`${each.from.ip} ${targetOf(each)}`) === each && concerns(each),
  );
  if (way === undefined) return failedVisit(context, own.filter(concerns));
  const request = requestFor(context, way);
  const again = canRepeat(context, way) ? askAbout(context, request) : undefined;
  if (again !== undefined) {
    const isOutdated =
      (isMisaddressed(again) && lastChangeUs(context) > way.at) || isCorrected(context, way, again.answer, own);
    return again.answer.isRemark === true || isOutdated ? undefined : again;
  }
  if (!isStillTrue(context, way, own)) return undefined;
  // Another history repeats the user's commands, and so has a record of its own.
  const inquiry: Inquiry = (other) => {
    const same = waysOf(other.state).findLast(
      (each) =>
        each.from.pod?.name === way.from.pod?.name &&
        each.from.pod?.namespace === way.from.pod?.namespace &&
        isOfUser(other, each),
    );
    return [same && tell(other, { way: same, state: other.state })];
  };
  return { answer: tell(context, { way, state: context.state }), inquiry, way };
}

/** The user's very last request, if it was sent since this time and still fails. */
export function askAboutNewest(context: Investigation, sinceUs: number): AskedRequest | undefined {
  const last = waysOf(context.state).findLast((way) => way.at >= sinceUs && isOfUser(context, way));
  return last && lastFailedRequest(context, ({ id }) => id === last.id);
}

/** The record of a way does not tell whether its answer had the right text, so the visitors' request is sent again. */
function failedVisit(context: Investigation, ways: readonly Way[]): AskedRequest | undefined {
  const request = ways.some(({ from }) => from.program === 'visitors') ? visitorsRequest(context) : undefined;
  const asked = request && askAbout(context, request);
  return asked?.answer.isRemark === true ? undefined : asked;
}

/** `kubectl port-forward` ends when the pod refuses a connection. A test look-up asks only for addresses. */
function canRepeat({ state }: Investigation, { server, sent }: Way): boolean {
  if (isDnsQuestion(sent.body) && sent.body.type !== 'A') return false;
  return !isTooLargeToFork(state) && (server?.program !== PORT_FORWARD || state.processes.has(server.process));
}

const UNKNOWN_DESTINATION = new Set<Kind | undefined>(['callsNobody', 'callsOutside', 'podIpOutside']);
const UNEXPLAINED = new Set<Kind | undefined>([
  'unreachable',
  'staysSilent',
  'answersError',
  'rejectsCertificate',
  undefined,
]);

/**
 * Whether the request went where nothing can answer. After the user's next change it is of no interest: that change may have deleted what had
 * the address, and has not caused the failure.
 */
function isMisaddressed({ answer, way }: AskedRequest): boolean {
  const [cause] = causesOf(answer);
  if (isKind(cause, 'closedPort')) return way.ip === '127.0.0.1' && cause.nodePorts === '';
  return way.calls.length === 0 && UNKNOWN_DESTINATION.has(cause?.kind);
}

function kindOfCause(answer: Finding): Kind | undefined {
  return causesOf(answer)[0]?.kind;
}

/** Whether the cause only says where the request was lost. The rules for the whole cluster may know more. */
export function isUnexplained({ answer }: AskedRequest): boolean {
  const [cause] = causesOf(answer);
  if (isKind(cause, 'unreachable') && isOfPodsPort(cause) && cause.because.length > 0) return false;
  return answer.isRemark !== true && UNEXPLAINED.has(kindOfCause(answer));
}

function targetOf(way: Way): string {
  return way.port === 0 ? addressOf(way) : describeRequest(way);
}

/** From a machine's shell, or from a pod in which the user was working. A mistake in a statement of SQL is no fault of the cluster. */
function isOfUser({ inputs }: Investigation, way: Way): boolean {
  const { from, asked, answer, port, at, sent } = way;
  const isStatementError =
    'password' in asked &&
    answer?.isFromServer === true &&
    answer.isFailure &&
    ![isLoginError, isLimitError].some((is) => is(answer.error ?? ''));
  const isOfMachine = way.server !== undefined && way.server.pod === undefined && way.server.program !== PORT_FORWARD;
  const isOfComponent = COMPONENT_PORTS.includes(port) && (from.pod === undefined || way.packet?.outcome !== 'refused');
  if (isOfComponent || isOfMachine || isStatementError || (sent.protocol !== 'tcp' && port !== 0)) return false;
  if (from.pod === undefined) return true;
  const isExec = /\/exec-\d+$/.test(from.process);
  return inputs.some((logged) => {
    const api = Math.abs(logged.at - at) < RECENT_US ? apiRequestOf(logged.input) : undefined;
    if (api?.resource !== 'pods' || api.name !== from.pod?.name) return false;
    return isExec ? api.subresource === 'exec' && logged.at <= at : api.subresource === 'attach';
  });
}

function requestFor(context: Investigation, way: Way): TestRequest {
  const { from, name, ip, port, asked, sent } = way;
  const read = (path: string) => context.state.hosts.get(from.host)?.files.get(path)?.content;
  const named = from.pod === undefined && 'host' in asked ? asked.host.replace(/:\d+$/, '') : '';
  const host = name?.name ?? (named !== '' && hostsEntry(read, named) === ip ? named : ip);
  if (port !== 0) return { from: from.pod ?? from.host, host, port, sent };
  const lookup = { body: undefined, tls: undefined, protocol: 'tcp', stopsAfter: 'lookup' } as const;
  return {
    from: from.pod ?? from.host,
    host: skipsSearchDomains(context, way) ? `${host}.` : typedName(context, way),
    port,
    sent: lookup,
  };
}

/** A resolver that gets no answer stops at its first search domain, so the record has the name only with that domain. */
function typedName(context: Investigation, { from, name: lookup }: Way): string {
  const { name = '', failure } = lookup ?? {};
  const pod = podOf(context, from);
  if (pod === undefined || failure?.code) return name;
  const resolver = resolverOf(context, pod);
  const explainsQueries = (typed: string) =>
    failure?.tried.every((each) => searchNames(typed, resolver).includes(each)) === true;
  const shorter = resolver.search.flatMap((domain) =>
    name.endsWith(`.${domain}`) ? name.slice(0, -domain.length - 1) : [],
  );
  return (
    shorter.find((typed) => searchNames(typed, resolver)[0] === failure?.tried[0] && explainsQueries(typed)) ?? name
  );
}

/** As `dig` does, although its pod has them. */
function skipsSearchDomains(context: Investigation, { from, name }: Way): boolean {
  const pod = podOf(context, from);
  const hasDomains = pod?.status?.podIP === from.ip && pod.spec.dnsPolicy === 'ClusterFirst' && !pod.spec.hostNetwork;
  return (
    hasDomains && Boolean(name?.failure?.code) && name?.failure?.tried.every((each) => each === name.name) === true
  );
}

/** Whether a way begins at or passes an object or one of its pods. */
export function passes(context: Investigation, way: Way, object: KubeObject, pods: readonly Pod[]): boolean {
  const uids = [object, ...pods].map(({ metadata }) => metadata.uid);
  const ends = [way.from, way.server].map((place) => place && podOf(context, place));
  const met = [routeOf(context, way), serviceOf(context, way)?.service, ...ends];
  const isUnrouted =
    way.route !== undefined && way.route.object === undefined && /^(Ingress|HTTPRoute)$/.test(object.kind ?? '');
  return (
    isUnrouted ||
    met.some((each) => each !== undefined && uids.includes(each.metadata.uid)) ||
    way.calls.some((call) => passes(context, call, object, pods))
  );
}

/** A change takes a while to reach the pods and the nodes. */
const SETTLE_US = 5 * SECOND;
const LATELY_US = 120 * SECOND;
const MAX_CALLS = 10;

/** Only these are wrong whatever the user intends. A server may be meant to answer 404. */
const MISTAKES = new Set<Kind>([
  'callsOtherPort',
  'callsOtherNamespace',
  'callsUnknown',
  'callsItself',
  'callsPodPort',
  'otherProtocol',
  'expectsTls',
  'noSearchDomains',
  'otherFullName',
  'lacksSearchDomain',
  'staleAddress',
  'hostsEntry',
  'loginDiffers',
  'otherAuthSource',
  'initialisedEarlier',
  'noConnectionLeft',
]);

const BY_POLICY = new Set<Kind>(['forbidden', 'sourceReplaced', 'sourceIsNode']);

/** Calls of pods that are ready, and so show no fault. */
export function whyCallsFail(context: Investigation, pods?: readonly Pod[]): readonly Finding[] {
  const since = Math.max(context.askedUs - LATELY_US, lastChangeUs(context) + SETTLE_US);
  const isWanted = (pod: Pod | undefined) =>
    pods === undefined || pods.some(({ metadata }) => metadata.uid === pod?.metadata.uid);
  return failingCalls(context)
    .filter((way) => {
      const pod = podOf(context, way.from);
      const server = way.server && podOf(context, way.server);
      const isOwn = !/\/exec-\d+$/.test(way.from.process) && lastCallOf(way) === way;
      return (
        way.at >= since && isOwn && pod !== undefined && isTrue(pod, 'Ready') && (isWanted(pod) || isWanted(server))
      );
    })
    .slice(0, MAX_CALLS)
    .flatMap((way) => {
      const cause = causeOf(context, { way, state: context.state });
      if (cause !== undefined && BY_POLICY.has(cause.kind))
        return finding({ kind: 'keepsCalling', subject: placeRef(context, way.from), address: addressOf(way) }, cause);
      if (cause?.kind === 'onlyLoopback' || cause?.kind === 'closedPort')
        return finding({ kind: 'isRefused', subject: placeRef(context, way.from), address: addressOf(way) }, cause);
      return cause !== undefined && MISTAKES.has(cause.kind) ? cause : [];
    });
}
