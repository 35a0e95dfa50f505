/** A visitor's strip: second by second for a client that keeps calling, and request by request for the user's commands. */

import {
  isCommand,
  requestsSentBy,
  type SentRequest,
  type Way,
  waysOf,
} from '../../../../sim/cluster/observe/requests/ways.ts';
import type { World } from '../../../../sim/cluster/world.ts';
import type { Subject } from '../../subject/subject.ts';
import { isBefore, keepsChanging } from '../../watched.ts';
import { revisionsOverTime } from '../pods/pod-of.ts';
import { versionSigns } from '../pods/revisions.ts';
import type { Visit, Visitor } from '../thing.ts';
import { changedAtUs } from './changes.ts';
import { type ClientLine, clientLinesOf, failuresLoggedBy } from './client-log.ts';
import { senderOf, shownUs } from './requests.ts';
import { sharesOf } from './shares.ts';

export type Strip = Pick<Visitor, 'count' | 'shares' | 'totals' | 'visits'>;

interface Request {
  readonly startUs: number;
  readonly endUs: number;
  readonly outcome: Visit['outcome'];
  /** The id of the process that answered. */
  readonly server?: string | undefined;
}

export const noStrip: Strip = { visits: [], count: 0 };

const secondUs = 1_000_000;
const longestStrip = 200;
const mostLines = 5 * longestStrip;
/** Fewer requests make no strip. */
const shortestStrip = 3;
/** A client that is later than usual by more than this is silent, and a request that waits longer has no answer. */
const slackUs = 500_000;
/** Assumed for a failed request whose start is no longer known. */
const longestWaitUs = 10_000_000;

/** A demo lets this much time pass after each command, so a shorter pause between two requests is that of a loop. */
const clickUs = 3_000_000;
/** Longer pauses are those of a loop if they are this even. */
const jitterUs = 100_000;

/** Whether a program of this machine or pod has lately sent requests again and again. */
export function keepsCalling(world: World, from: string): boolean {
  const latest = ofPrograms(world, from).filter(({ at }) => isBefore(world, at + shownUs));
  return latest.length >= shortestStrip && (latest.at(-1)?.at ?? 0) - (latest[0]?.at ?? 0) > slackUs;
}

/**
 * In a demo, a command may keep calling while the next ones are played.
 * @returns the address that such a loop on this machine or in this pod is calling now
 */
export function loopAddressOf({ focus, world }: Subject, from: string): string | undefined {
  const sent = focus?.lesson.demo ? ofCommands(world, from) : [];
  const waiting = sent.length > 0 ? waysOf(world.kernel.state).filter((way) => isWaiting(way, from)) : [];
  // The speaker may send a single request to another address meanwhile.
  const addresses = new Set(sent.slice(-2).map(({ address }) => address));
  return [...addresses].find((address) => {
    const untilUs = waiting.find(({ port }) => address.endsWith(`:${port}`))?.at ?? world.now;
    return isLoop(
      sent.filter((request) => request.address === address),
      untilUs,
    );
  });
}

/** Whether the requests have followed each other for a while, and the next one is not overdue. */
export function isLoop(requests: readonly Pick<SentRequest, 'at' | 'endedAt'>[], nowUs: number): boolean {
  const last = requests.at(-1);
  if (!last) return false;
  const first = Math.min(
    requests.length - shortestStrip,
    requests.findLastIndex(({ at }) => at <= last.at - clickUs),
  );
  if (first < 0) return false;
  const pauses = requests.slice(first + 1).map(({ at }, index) => at - (requests[first + index]?.endedAt ?? at));
  const longest = Math.max(...pauses);
  const isSteady = longest < clickUs || longest - Math.min(...pauses) < jitterUs;
  return isSteady && nowUs - last.endedAt <= longest + slackUs;
}

function isWaiting(way: Way, from: string): boolean {
  return way.endedAt === undefined && senderOf(way) === from;
}

/**
 * It begins with the first request that is known, and ends with the last full second.
 * @param client  names the caller's log, if it keeps one. Its own judgement also knows a wrong page
 * @param loop    the address that a command keeps calling
 */
export function stripBySecond(subject: Subject, from: string, client: string | undefined, loop?: string): Strip {
  const { world } = subject;
  keepsChanging(world);
  const sent = loop ? ofCommands(world, from).filter(({ address }) => address === loop) : ofPrograms(world, from);
  // The kubelet removes the log of a deleted pod.
  const lines = client === undefined ? [] : clientLinesOf(world, client, mostLines);
  const periodUs = periodOf(lines.length > 0 ? lines.map(requestOfLine) : sent.map(requestOf));
  const ended = lines.length > 0 ? logged(lines, sent, periodUs) : sent.map(requestOf);
  const seconds = secondsOf([...ended, ...waitingOf(world, from, loop !== undefined)], periodUs, world.now);
  return stripOf(subject, seconds, secondOf(world.now), sent, client);
}

/** The user's requests to the address that was called last. */
export function stripByRequest(subject: Subject, from: string, sinceUs: number): Strip {
  const sent = ofCommands(subject.world, from);
  const alike = sent.filter(({ address, at }) => at >= sinceUs && address === sent.at(-1)?.address);
  if (alike.length < shortestStrip) return noStrip;
  return stripOf(subject, alike.slice(-longestStrip).map(requestOf), alike.length, alike);
}

function stripOf(
  subject: Subject,
  cells: readonly (Request | undefined)[],
  count: number,
  sent: readonly SentRequest[],
  client?: string,
): Strip {
  const visitOf = visitReader(subject);
  const visits = cells.map(visitOf);
  const answered = sent.filter(({ isFailure, isLookup }) => !isFailure && !isLookup);
  // Until an answer follows a change, the shares stay as they were.
  const sinceUs = changedAtUs(subject.world, () => false, answered[0]?.at ?? subject.world.now, answered.at(-1)?.at);
  const recent = answered.filter(({ at }) => at >= sinceUs);
  return {
    visits: withLastingHues(visits),
    count,
    totals: totalsOf(subject, sent, client),
    shares: sharesOf(recent.map(requestOf).map(visitOf), visits),
  };
}

/** An answer keeps its hue after its version has lost its pods or its rival. Only a strip with nothing but the first sign stays plain. */
function withLastingHues(visits: readonly Visit[]): readonly Visit[] {
  if (visits.every(({ revision }) => !revision || revision.sign === versionSigns[0])) return visits;
  return visits.map(({ outcome, revision }) => ({
    outcome,
    revision: revision && { ...revision, hue: versionSigns.indexOf(revision.sign) },
  }));
}

function totalsOf({ focus, world }: Subject, sent: readonly SentRequest[], client?: string): Visitor['totals'] {
  // A look-up may still become a part of the request that follows it.
  const { answered = 0, lost = 0, firstAnswer } = sent.at(sent.at(-1)?.isLookup ? -2 : -1)?.totals ?? {};
  // While a lesson is set up, its visitor may start before the server. Those requests are no part of the lesson.
  const setUp = firstAnswer && firstAnswer.at <= (focus?.beganAtUs ?? 0) ? firstAnswer : { at: 0, lost: 0 };
  const unanswered = lost - setUp.lost;
  // The kernel takes a wrong page for an answer, and only the client's log knows better.
  const wrongPages = client === undefined ? 0 : Math.max(0, failuresLoggedBy(world, client, setUp.at) - unanswered);
  return { answered: Math.max(0, answered - wrongPages), lost: unanswered + wrongPages };
}

function ofCommands({ kernel }: World, from: string): SentRequest[] {
  return requestsSentBy(kernel.state, from).filter(({ caller }) => isCommand(caller));
}

function ofPrograms({ kernel }: World, from: string): SentRequest[] {
  return requestsSentBy(kernel.state, from).filter(({ caller }) => !isCommand(caller));
}

function requestOf({ at, endedAt, isFailure, server }: SentRequest): Request {
  return { startUs: at, endUs: endedAt, outcome: isFailure ? 'failed' : 'answered', server };
}

function requestOfLine({ at, isAnswered, isSlow }: ClientLine): Request {
  return { startUs: at, endUs: at, outcome: isSlow ? 'slow' : isAnswered ? 'answered' : 'failed' };
}

function waitingOf({ kernel: { state }, now }: World, from: string, isOfLoop: boolean): Request[] {
  return waysOf(state).flatMap((way): Request[] => {
    if (!isWaiting(way, from) || now - way.at <= slackUs) return [];
    const process = state.processes.get(way.from.process);
    const isRunning = isCommand(way.from) ? isOfLoop : process?.paused === false && process.exitCode === undefined;
    // A connection to a database stays open while it is used.
    const isOpen = way.server !== undefined && !('path' in way.asked) && way.port !== 0;
    return isRunning && !isOpen ? [{ startUs: way.at, endUs: now, outcome: 'failed' }] : [];
  });
}

/** The usual time from one request to the next. Timeouts make it longer, so answers count first. */
function periodOf(requests: readonly Request[]): number {
  const gaps = requests.flatMap(({ endUs, outcome }, index) => {
    const before = requests[index - 1];
    return before ? { us: endUs - before.endUs, isUsual: outcome !== 'failed' && before.outcome !== 'failed' } : [];
  });
  const usual = gaps.filter(({ isUsual }) => isUsual);
  const sorted = (usual.length > 0 ? usual : gaps).map(({ us }) => us).sort((a, b) => a - b);
  // A client may send several requests in each round.
  return Math.max(sorted[(3 * sorted.length) >> 2] ?? 0, secondUs);
}

/** A log says when each request ended. The kernel knows when the newest began, and who answered them. */
function logged(lines: readonly ClientLine[], sent: readonly SentRequest[], periodUs: number): Request[] {
  let [dueUs, next] = [0, 0];
  return lines.map((line, index) => {
    const { at, isAnswered, run } = line;
    const before = lines[index - 1];
    while ((sent[next]?.endedAt ?? Number.POSITIVE_INFINITY) <= at) next++;
    const latest = sent[next - 1];
    const known = latest && latest.endedAt > (before?.at ?? at - slackUs) ? latest : undefined;
    const hasWaited = !isAnswered && before?.run === run;
    const startUs = known?.at ?? (hasWaited ? Math.min(at, Math.max(dueUs, at - longestWaitUs)) : at);
    dueUs = startUs + periodUs;
    return { ...requestOfLine(line), startUs, server: known?.server };
  });
}

/** An outcome lasts until the next request, if that comes in time. Of the requests that begin in one second, a failed one counts. */
function secondsOf(requests: readonly Request[], periodUs: number, nowUs: number): (Request | undefined)[] {
  const end = secondOf(nowUs);
  const first = Math.max(end - longestStrip, secondOf(requests[0]?.startUs ?? nowUs));
  const seconds = Array.from({ length: end - first }, (): Request | undefined => undefined);
  const fill = (request: Request, to: number) =>
    seconds.fill(request, Math.max(0, secondOf(request.startUs) - first), Math.max(0, to - first));
  for (const [index, request] of requests.entries()) {
    const { endUs, startUs } = request;
    const nextUs = requests[index + 1]?.startUs ?? nowUs;
    const untilUs = nextUs <= endUs + periodUs + slackUs ? nextUs : Math.max(endUs, startUs + periodUs);
    fill(request, Math.max(secondOf(startUs) + 1, secondOf(untilUs)));
  }
  for (const request of requests) if (request.outcome === 'failed') fill(request, secondOf(request.startUs) + 1);
  return seconds;
}

function visitReader(subject: Subject): (request: Request | undefined) => Visit {
  const servers = new Map<string, ReturnType<typeof revisionsOverTime>>();
  return (request) => {
    const { outcome = 'silent', server, startUs = 0 } = request ?? {};
    if (server === undefined || outcome === 'failed') return { outcome };
    const revisionAt = servers.get(server) ?? revisionsOverTime(subject, podOfProcess(server));
    servers.set(server, revisionAt);
    return { outcome, revision: revisionAt(startUs) };
  };
}

/** The processes of containers have the ids `HOST/NAMESPACE/POD/CONTAINER…`. */
function podOfProcess(id: string): string {
  return ['pod', ...id.split('/').slice(1, 3)].join('/');
}

function secondOf(us: number): number {
  return Math.floor(us / secondUs);
}
