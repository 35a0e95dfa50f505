/** Says what has gone wrong with one command of a rehearsal. It quotes only errors, because output may be the text of a private file. */

import type { EndedCommand } from '../../../shell/laptop/context/session-memory.ts';
import type { Shell } from '../../../shell/laptop/prompt/shell.ts';
import { INTERRUPTED } from '../../../shell/laptop/terminals/ctrl-c.ts';
import { isInPod } from '../../../shell/laptop/terminals/place.ts';
import { limitIn } from '../../../sim/lib/limit.ts';
import { opensEditor } from '../../run/script/demonstration.ts';
import type { Typed } from '../../run/script/type-line.ts';
import { nameOf, shortened } from '../../texts/quoted.ts';
import type { Warning } from './places.ts';
import { inBoth } from './words.ts';

const NOT_SIMULATED = 64;
const LAST_WORDS_LENGTH = 200;
/** The line itself deals with a failure of one of its parts. */
const EXPECTS_FAILURE = /\|\||(?:^|[\s;(])(?:if|until|while|!)\s/;
/** The shell keeps no status of a program that it has not found inside a pipe, a `$(…)` or a container. */
const SHELL_ERROR = /^(?:\/bin\/)?(?:ba)?sh: .*(?:not found|No such file or directory)$/m;
/** Neither a terminal in a pod nor a loop that sends load has the status of a failed request. */
const REQUEST_ERROR = /^(?:wget|curl): (?!note:).*/m;
/** With these, errors arrive among the output. */
const JOINS_STREAMS = /2>&1|\|&|\s(?:-it|-ti|-t|--tty)\s/;
/** Programs also write progress and advice to standard error, so the telling line is found by its words: the first pattern that matches any line. */
const ERROR_LINES = [
  SHELL_ERROR,
  /^(?:error\b|fatal\b|The .* is invalid|resource mapping not found|unable to |wget: (?!note:)|[\w.-]+: \(\d+\) ).*/im,
  /^(?!warning\b).*\b(?:error|cannot|can't|failed|denied|refused|not found|no such|timed out)\b.*/im,
];
/** Lines of standard error that tell of no failure. */
const REMARK = /^(?:Warning: |Defaulted container |If you don't see a command prompt|All commands and output|\s*$)/;
/** With status 1 and no error, these give an answer. */
const ANSWERS_BY_STATUS = /\scan-i\s|(?:^|\s)diff\s/;
/** `timeout` has ended what was meant to run until then. */
const TIMED_WATCH =
  /\btimeout\s.*(?:\s(?:-w|--watch|--follow|watch|port-forward|proxy)\b|\s(?:logs|tail)\s(?:.*\s)?-f\b)/;
const TIMED_OUT = 124;
const DISCONNECTED = 255;

export interface Problem extends Pick<Warning, 'isNote' | 'kind' | 'message'> {
  /** The telling line of standard error. */
  readonly error?: string | undefined;
}

/**
 * @param shell    has just run the command
 * @param isKnown  whether the cluster has met this limit, which then has a warning of its own
 * @param hasShutDown  whether the command has switched off or rebooted a machine, which ends its login
 */
export function problemOf(
  { exitCode, line, output, stopped }: Typed,
  shell: Pick<Shell, 'endedCommands' | 'errors' | 'place'>,
  isKnown: (limit: string) => boolean,
  hasShutDown = false,
): Problem | undefined {
  const name = nameOf(line);
  const isJoined = isInPod(shell.place()) || JOINS_STREAMS.test(line);
  // The first requests of a loop may fail while its server starts.
  const failedRequest = REQUEST_ERROR.exec(stopped === 'running' ? output.slice(-LAST_WORDS_LENGTH) : output);
  const joined = isJoined ? (SHELL_ERROR.exec(output) ?? failedRequest)?.[0] : undefined;
  // `set -x` writes each command there, with the values of its variables.
  const errors = `${shell.errors().replace(/^\++ .*/gm, '')}\n${joined ?? ''}`;
  if (opensEditor(line)) return { kind: 'endless', message: inBoth((words) => words.opensEditor(name)) };
  if (stopped === 'input') return { kind: 'endless', message: inBoth((words) => words.asks(name)) };
  if (stopped === 'running') {
    const error = errorIn(errors) ?? joined;
    if (error === undefined) return undefined;
    return { kind: 'fails', message: inBoth((words) => `${words.fails(name)}: ${shortened(error)}`), error };
  }
  if (stopped === 'endless') {
    const error = errorIn(errors);
    const message = inBoth((words) => `${words.neverEnds(name)}${error === undefined ? '' : `: ${error}`}`);
    return { kind: 'endless', message, error };
  }
  const failedPart = EXPECTS_FAILURE.test(line) ? undefined : shell.endedCommands().find(hasFailed);
  const status = exitCode || (failedPart?.exitCode ?? 0);
  const limits = output.split('\n').flatMap((each) => limitIn(each) ?? []);
  const limit = limits.find((text) => !line.includes(text) && (status === NOT_SIMULATED || !isKnown(text)));
  if (limit !== undefined) return { kind: 'limit', message: inBoth((words) => words.meetsLimit(name, limit)) };
  const error = errorIn(errors) ?? shortened(errors.split('\n').find((each) => !REMARK.test(each)) ?? '');
  const failsInPod = isInPod(shell.place()) && failedRequest !== null && !EXPECTS_FAILURE.test(line);
  const isMeant =
    (status === 0 && !failsInPod) ||
    (status === 1 && error === '' && ANSWERS_BY_STATUS.test(line)) ||
    (status === TIMED_OUT && TIMED_WATCH.test(line)) ||
    (status === DISCONNECTED && hasShutDown);
  if (isMeant && !SHELL_ERROR.test(errors)) return undefined;
  const message = inBoth((words) => {
    const fails = words.fails(exitCode === 0 && !failsInPod ? words.partOf(name) : name, status);
    return error === ''
      ? `${fails}, ${output === '' ? words.printsNothing : words.writesNoError}`
      : `${fails}: ${error}`;
  });
  return { kind: 'fails', message, error: error || undefined };
}

/** A part whose reader has ended, as in `kubectl get pods | head -1`, gets a signal. */
function hasFailed({ exitCode }: EndedCommand): boolean {
  return exitCode > 0 && exitCode < INTERRUPTED;
}

export function errorIn(errors: string): string | undefined {
  const [line] = ERROR_LINES.flatMap((pattern) => pattern.exec(errors)?.[0] ?? []);
  return line && shortened(line.trim());
}
