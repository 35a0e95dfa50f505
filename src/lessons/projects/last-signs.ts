/** What the learner's programs did last before a trial failed: their end or silence, their last error, and their last requests with the answers. */

import type { RequestLog } from '../../shell/laptop/background/request-log.ts';
import { nameOfCopy, type ScriptLogEntry } from '../../shell/laptop/background/script-log.ts';
import { type ProgramLogs, RESTART_US } from '../../shell/laptop/background/supervised.ts';
import type { LoggedRequest } from '../../shell/laptop/gateway/logged-request.ts';
import { SECOND } from '../../sim/lib/units.ts';
import type { PlacedText } from '../format/lesson/project.ts';
import { excerpt } from '../goals/lack.ts';
import { MAX_QUOTED, said, type TrialSentence } from './words.ts';

const SHOWN_REQUESTS = 3;
/** An older error did not come again, not even after a restart, so the program has handled it. */
const RECENT_US = RESTART_US + 2 * SECOND;
const SILENCE_SECONDS = 15;
/** A right program gets these too, when it deletes what is gone or creates what exists. */
const OFTEN_HARMLESS = [404, 409];
/** A wait for a Lease is named if it took this long, and has ended so recently that it may have used up the time of a part. */
const LEASE_WAIT = { atLeastUs: 5 * SECOND, withinUs: 30 * SECOND };
/** Many commands print this below their error. It is the output of the learner's program, so only its text tells it from the error. */
const POINTER_TO_HELP = /^(Try|See) .*--help' for /;

interface Sign {
  readonly sentence: TrialSentence;
  /** The program that it names, as its file or as the sender of a request. */
  readonly program: string | undefined;
}

export function lastSigns({ log, requests }: ProgramLogs, nowUs: number): PlacedText | undefined {
  const signs = [
    stateOf(log.entries, requests, nowUs),
    leaseWaitOf(requests, nowUs),
    lastLineOf(log.entries, requests.entries.length > 0, nowUs),
    lastRequestsOf(requests.entries),
  ].filter((sign) => sign !== undefined);
  if (signs.length === 0) return undefined;
  const fileOf = (program: string) =>
    log.entries.find(({ file, host }) => nameOfCopy(file, host) === program)?.file ?? program;
  return {
    ...said((words) => signs.map(({ sentence }) => sentence(words)).join('\n')),
    mentions: signs.flatMap(({ program }) => (program === undefined ? [] : { file: fileOf(program) })),
  };
}

function stateOf(log: readonly ScriptLogEntry[], requests: RequestLog, nowUs: number): Sign | undefined {
  const last = log.at(-1);
  if (last?.kind === 'ended')
    return { program: last.file, sentence: (words) => words.programEnded(nameOf(last, log), last.status) };
  const { kind = 'started', atUs = 0 } = log.findLast((entry) => entry.kind !== 'line') ?? {};
  const seconds = Math.floor((nowUs - Math.max(atUs, requests.lastUs)) / SECOND);
  const isSilent = (kind === 'started' || kind === 'resumed') && seconds >= SILENCE_SECONDS;
  const request = requests.entries.at(-1);
  if (request === undefined || !isSilent) return undefined;
  const { sender, status = 0 } = request;
  const hasFailed = request.kind === 'write' && status >= 400 && !OFTEN_HARMLESS.includes(status);
  const seen = hasFailed ? undefined : lineAfterRequests(log, requests);
  if (seen !== undefined) return { program: sender, sentence: (words) => words.onlyPrints(sender, seconds, seen) };
  const what = hasFailed ? 'silentAfterFailure' : requests.isWatching ? 'onlyWatches' : 'silent';
  return { program: sender, sentence: (words) => words[what](sender, seconds) };
}

/** What a watching program has printed after its last read or write. A line that follows a write at once only reports that write. */
function lineAfterRequests(log: readonly ScriptLogEntry[], requests: RequestLog): string | undefined {
  const line = log.findLast((entry) => entry.kind === 'line');
  if (!requests.isWatching || line === undefined || line.isError) return undefined;
  const isAfter = line.atUs > Math.max(requests.lastReadUs, requests.lastWriteUs + SECOND);
  return isAfter ? excerpt(line.text, MAX_QUOTED) : undefined;
}

function leaseWaitOf({ leaseWait }: RequestLog, nowUs: number): Sign | undefined {
  if (!leaseWait) return undefined;
  const { lease, sender, sinceUs, untilUs } = leaseWait;
  if (untilUs - sinceUs < LEASE_WAIT.atLeastUs || nowUs - untilUs > LEASE_WAIT.withinUs) return undefined;
  const seconds = Math.round((untilUs - sinceUs) / SECOND);
  return { program: sender, sentence: (words) => words.waitedForLease(sender, seconds, lease) };
}

/** @param hasRequests  they say more than a line that is no error */
function lastLineOf(log: readonly ScriptLogEntry[], hasRequests: boolean, nowUs: number): Sign | undefined {
  const lines = log.filter((entry) => entry.kind === 'line').filter(({ text }) => !POINTER_TO_HELP.test(text));
  const error = lines.findLast(({ atUs, isError }) => isError && nowUs - atUs <= RECENT_US);
  const line = error ?? (hasRequests ? undefined : lines.at(-1));
  const what = line?.isError ? 'lastError' : 'lastOutput';
  return (
    line && { program: line.file, sentence: (words) => words[what](nameOf(line, log), excerpt(line.text, MAX_QUOTED)) }
  );
}

/** The last write is always among them, because a loop of reads would soon hide it. Events and Leases that succeeded give way to all others. */
function lastRequestsOf(all: readonly LoggedRequest[]): Sign | undefined {
  const write = all.findLast(({ kind }) => kind === 'write');
  const hasOthers = all.some(({ kind }) => kind !== 'routine');
  const isNoise = ({ hasSucceeded, kind }: LoggedRequest) => hasOthers && kind === 'routine' && hasSucceeded;
  const others = all
    .filter((request) => request !== write && !isNoise(request))
    .slice(write ? 1 - SHOWN_REQUESTS : -SHOWN_REQUESTS);
  const shown = all.filter((request) => request === write || others.includes(request));
  const isOne = all.every(({ sender }) => sender === all[0]?.sender);
  if (shown.length === 0) return undefined;
  const sentence: TrialSentence = (words) => {
    const lines = shown.map(({ answer = words.stillOpen, line, sender }) => {
      const request = excerpt(isOne ? line : `${sender}: ${line}`, MAX_QUOTED);
      return `  ${request} → ${excerpt(answer || words.unanswered, MAX_QUOTED)}`;
    });
    return [words.lastRequests, ...lines].join('\n');
  };
  return { sentence, program: isOne ? undefined : shown[0]?.sender };
}

function nameOf({ file, host }: ScriptLogEntry, log: readonly ScriptLogEntry[]): string {
  return log.every((entry) => entry.file === file && entry.host === host) ? file : nameOfCopy(file, host);
}
