/** Finds out why a container has ended: a probe, its memory, a refusal, or its own command line. */

import { parseTime } from '../../../lib/time/time.ts';
import { type EndCause, fieldOf, type Mistake, type PlacedContainer, type Termination, wrongValue } from './cause.ts';
import { lastFailure, probeMistake } from './probes.ts';
import { refusalMistake } from './security.ts';
import { memoryMistake, startMistake } from './starts.ts';
import { type Examined, lastWarningOf } from './surroundings.ts';

/** Of a process that has got SIGTERM or SIGKILL. */
const STOPPED_CODES = [0, 137, 143];
const CLEARLY_LONGER_MS = 20_000;
/** A usage text may follow the error. */
const LAST_LINES = 60;

/** Whether a container ended because its machine rebooted or lost power, which is no crash. The runtime then knows no reason. */
export function endedWithMachine(terminated: { readonly reason?: string | undefined } | undefined): boolean {
  return terminated?.reason === 'Unknown';
}

/** Whether a container that runs again may be between two crashes. It is not if it has been failing its readiness probe for clearly longer than its last run took. */
export function hasCrashed(subject: Examined, container: PlacedContainer): boolean {
  const { lastState, state } = container.status ?? {};
  const end = lastState?.terminated;
  if (end === undefined || endedWithMachine(end)) return false;
  const lastRunMs = msBetween(end.startedAt, end.finishedAt);
  const unreadyMs = msBetween(
    state?.running?.startedAt,
    lastFailure(subject, container, ['readinessProbe'])?.event.time,
  );
  return unreadyMs <= lastRunMs + CLEARLY_LONGER_MS;
}

function msBetween(from: string | undefined, to: string | undefined): number {
  const [fromMs, toMs] = [parseTime(from), parseTime(to)];
  return fromMs === undefined || toMs === undefined ? 0 : toMs - fromMs;
}

/** @returns undefined if the container has never ended */
export function endCause(subject: Examined, container: PlacedContainer): EndCause | undefined {
  const { cluster, pod } = subject;
  const { lastState, restartCount = 0, state } = container.status ?? {};
  const end = state?.terminated ?? lastState?.terminated;
  if (end === undefined) return undefined;
  const log = cluster.logOf?.(pod, container.spec.name, state?.running ? restartCount - 1 : restartCount) ?? [];
  const ending = { container, end, lastLogLine: log.at(-1) };
  const killed = killingProbe(subject, container, end);
  if (killed) return { kind: 'killed', ...ending, ...killed };
  const message = end.message ?? '';
  if (end.exitCode === 0 && state?.terminated && (container.spec.restartPolicy ?? pod.spec.restartPolicy) !== 'Always')
    return { kind: 'completed', ...ending, message };
  const hook = lastWarningOf(subject, container, ({ reason }) => reason === 'FailedPostStartHook');
  if (hook && STOPPED_CODES.includes(end.exitCode)) {
    const mistake = wrongValue(fieldOf(container, 'lifecycle', 'postStart'));
    return { kind: 'ended', ...ending, message, warning: hook, mistake };
  }
  const warning = message === '' ? undefined : lastWarningOf(subject, container, ({ reason }) => reason === 'Failed');
  const ownLimit = () => (cluster.wasKilledForNode?.(end.containerID) ? undefined : memoryMistake(container));
  const mistake =
    end.reason === 'OOMKilled'
      ? ownLimit()
      : ((end.reason === 'StartError' ? startMistake(pod, container, message) : undefined) ??
        refusalMistake(pod, container, `${log.at(-1) ?? ''} ${message}`) ??
        commandMistake(container, end, log.slice(-LAST_LINES)));
  return { kind: 'ended', ...ending, message, warning, mistake };
}

/** Readiness probes never restart a container. */
function killingProbe(subject: Examined, container: PlacedContainer, { exitCode, reason }: Termination) {
  const failure = lastFailure(subject, container, ['livenessProbe', 'startupProbe']);
  if (failure === undefined || reason === 'OOMKilled') return undefined;
  const isRecorded = subject.events.some(
    (event) =>
      event.container === container.spec.name && event.reason === 'Killing' && / failed \w+ probe/.test(event.message),
  );
  // After many failures the kubelet drops further Events, and only the exit code tells that it has stopped the container.
  if (!isRecorded && !STOPPED_CODES.includes(exitCode)) return undefined;
  const mistake = isRecorded ? probeMistake(subject, container, failure) : undefined;
  return { message: failure.event.message, warning: failure.event, mistake };
}

const BAD_OPTION = /unknown|unrecognized|invalid|illegal|not defined/i;
/** Such a script may end in several ways, and then what it has tested is at fault. */
const BRANCH = /\b(if|case|while|until)\b|&&|\|\||set -\w*e/;

/** The word of the command line that the program rejects or the shell does not find, or the command that always ends like this. */
function commandMistake(container: PlacedContainer, { exitCode }: Termination, log: readonly string[]) {
  const words = (['command', 'args'] as const).flatMap((list) =>
    (container.spec[list] ?? []).map((word, index) => ({ word, field: fieldOf(container, list, index) })),
  );
  const blamed = (matches: (word: string) => boolean): Mistake | undefined => {
    const found = words.find(({ word }) => matches(word));
    return found && wrongValue(found.field);
  };
  const rejected = log.filter((line) => BAD_OPTION.test(line)).flatMap(wordsOf);
  const missing = exitCode === 127 ? /(\S+): (?:command )?not found$/.exec(log.at(-1) ?? '')?.[1] : undefined;
  const alwaysEnds = (script: string) => {
    const last = script.trim().split(/[;\n]/).at(-1)?.trim() ?? '';
    const code = /^exit (\d+)$/.exec(last)?.[1] ?? (last === 'false' ? 1 : undefined);
    return Number(code) === exitCode && !BRANCH.test(script);
  };
  return (
    blamed((word) => /^--?[a-z][\w-]+(=|$)/i.test(word) && rejected.includes(word.split('=')[0] ?? '')) ??
    blamed((word) => missing !== undefined && wordsOf(word).includes(missing)) ??
    blamed(alwaysEnds) ??
    // The container must keep running, but its own command ends without an error.
    (exitCode === 0 && words[0] ? wrongValue(words[0].field.slice(0, -1)) : undefined)
  );
}

function wordsOf(line: string): readonly string[] {
  return line.split(/[\s"'`=;,:&|()]+/);
}
