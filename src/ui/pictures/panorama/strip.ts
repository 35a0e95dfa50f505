/** A client's requests second by second. Its log says when each ended, and the kernel remembers when the newest began. */
import { hasFailed, type Way } from '../../../sim/cluster/observe/requests/ways.ts';
import type { World } from '../../../sim/cluster/world.ts';
import { type ClientLine, clientLinesOf, isOfClient } from '../scene/client-log.ts';
import type { Outcome, Requests } from './panorama.ts';

interface Request {
  readonly startUs: number;
  readonly endUs: number;
  readonly isAnswered: boolean;
}

const secondUs = 1_000_000;
const longestStrip = 200;
const mostLines = 5 * longestStrip;
/** A client that is later than usual by more than this is silent, and a request that waits longer has no answer. */
const slackUs = 500_000;
/** Assumed for a failed request whose start is no longer known. */
const longestWaitUs = 10_000_000;

/** The strip begins with the first request that is known, and ends with the last full second. */
export function requestsOf(world: World, client: string, allWays: readonly Way[]): Requests {
  const ways = allWays.filter(({ from, port }) => port !== 0 && isOfClient(client, from));
  const lines = clientLinesOf(world, client, mostLines);
  const periodUs = periodOf(lines);
  const isRunning = ({ from }: Way) => {
    const process = world.kernel.state.processes.get(from.process);
    return process?.paused === false && process.exitCode === undefined;
  };
  // The kubelet removes the log of a deleted pod.
  const ended = lines.length > 0 ? logged(lines, ways, periodUs) : ways.some(isRunning) ? [] : ways.flatMap(recorded);
  const waiting = ways
    .filter((way) => way.endedAt === undefined && world.now - way.at > slackUs && isRunning(way))
    .map(({ at }) => ({ startUs: at, endUs: world.now, isAnswered: false }));
  return {
    name: client.slice(client.indexOf('/') + 1),
    seconds: secondsOf([...ended, ...waiting], periodUs, world.now),
    count: secondOf(world.now),
  };
}

/** The usual time from one request to the next. Timeouts make it longer, so answers count first. */
function periodOf(lines: readonly ClientLine[]): number {
  const gaps = lines.flatMap(({ at, isAnswered }, index) => {
    const before = lines[index - 1];
    return before ? { us: at - before.at, isUsual: isAnswered && before.isAnswered } : [];
  });
  const usual = gaps.filter(({ isUsual }) => isUsual);
  const sorted = (usual.length > 0 ? usual : gaps).map(({ us }) => us).sort((a, b) => a - b);
  return sorted[sorted.length >> 1] ?? secondUs;
}

function logged(lines: readonly ClientLine[], ways: readonly Way[], periodUs: number): Request[] {
  let dueUs = 0;
  return lines.map(({ at, isAnswered, run }, index) => {
    const before = lines[index - 1];
    const way = ways.find(({ endedAt = 0 }) => endedAt > (before?.at ?? at - slackUs) && endedAt <= at);
    const hasWaited = !isAnswered && before?.run === run;
    const startUs = way?.at ?? (hasWaited ? Math.min(at, Math.max(dueUs, at - longestWaitUs)) : at);
    dueUs = startUs + periodUs;
    return { startUs, endUs: at, isAnswered };
  });
}

function recorded(way: Way): Request[] {
  return way.endedAt === undefined ? [] : [{ startUs: way.at, endUs: way.endedAt, isAnswered: !hasFailed(way) }];
}

/** An outcome lasts until the next request, if that comes in time. Of the requests that begin in one second, a failed one counts. */
function secondsOf(requests: readonly Request[], periodUs: number, nowUs: number): Outcome[] {
  const end = secondOf(nowUs);
  const first = Math.max(end - longestStrip, secondOf(requests[0]?.startUs ?? nowUs));
  const seconds = Array.from({ length: end - first }, (): Outcome => 'silent');
  const fill = (outcome: Outcome, from: number, to: number) =>
    seconds.fill(outcome, Math.max(0, from - first), Math.max(0, to - first));
  for (const [index, { endUs, isAnswered, startUs }] of requests.entries()) {
    const nextUs = requests[index + 1]?.startUs ?? nowUs;
    const untilUs = nextUs <= endUs + periodUs + slackUs ? nextUs : Math.max(endUs, startUs + periodUs);
    fill(isAnswered ? 'answered' : 'failed', secondOf(startUs), Math.max(secondOf(startUs) + 1, secondOf(untilUs)));
  }
  for (const { isAnswered, startUs } of requests)
    if (!isAnswered) fill('failed', secondOf(startUs), secondOf(startUs) + 1);
  return seconds;
}

function secondOf(us: number): number {
  return Math.floor(us / secondUs);
}
