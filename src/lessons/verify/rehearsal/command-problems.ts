/** Says what has gone wrong with one command of a rehearsal. */
import { INTERRUPTED } from '../../../shell/laptop/command.ts';
import type { EndedCommand } from '../../../shell/laptop/session-memory.ts';
import { limitIn } from '../../../sim/lib/limit.ts';
import { opensEditor } from '../../demonstration.ts';
import type { Typed } from '../../type-line.ts';
import type { Warning } from './places.ts';

const NOT_SIMULATED = 64;
const MAX_COMMAND_LENGTH = 60;
const MAX_ERROR_LENGTH = 240;
/** The line itself deals with a failure of one of its parts. */
const EXPECTS_FAILURE = /\|\||(?:^|[\s;(])(?:if|until|while|!)\s/;
/** The shell keeps no status of a program that it has not found inside a pipe, a `$(…)` or a container. */
const SHELL_ERROR = /^(?:\/bin\/)?(?:ba)?sh: .*(?:not found|No such file or directory)$/m;
/** Output and errors share the terminal, so the telling line is found by its words: the first pattern that matches any line. */
const ERROR_LINES = [
  SHELL_ERROR,
  /^(?:error\b|fatal\b|The .* is invalid|[\w.-]+: \(\d+\) ).*/im,
  /^.*\b(?:error|cannot|failed)\b.*/im,
];

type Problem = Pick<Warning, 'kind' | 'message'>;

/**
 * @param parts    its calls of kubectl and the other programs that are not built into the shell
 * @param isKnown  whether the cluster has met this limit, which then has a warning of its own
 */
export function problemOf(
  { exitCode, line, output, stopped }: Typed,
  parts: readonly EndedCommand[],
  isKnown: (limit: string) => boolean,
): Problem | undefined {
  const name = nameOf(line);
  if (opensEditor(line)) {
    const advice = 'the rehearsal goes on without your change. Use a here-document or kubectl patch';
    return { kind: 'endless', message: `${name} waits for you in an editor; ${advice}` };
  }
  if (stopped === 'input') return { kind: 'endless', message: `${name} asks a question, and waits for an answer` };
  if (stopped === 'endless') {
    const error = errorIn(output);
    const message = `${name} never ends by itself${error === undefined ? '' : `: ${error}`}`;
    return { kind: 'endless', message };
  }
  const failedPart = EXPECTS_FAILURE.test(line) ? undefined : parts.find(hasFailed);
  const status = exitCode || (failedPart?.exitCode ?? 0);
  const limits = output.split('\n').flatMap((each) => limitIn(each) ?? []);
  const limit = limits.find((text) => !line.includes(text) && (status === NOT_SIMULATED || !isKnown(text)));
  if (limit !== undefined) return { kind: 'limit', message: `${name} meets a simulator limit: ${limit}` };
  if (status === 0 && !SHELL_ERROR.test(output)) return undefined;
  const error = errorIn(output) ?? shortened(output.trim().split('\n').at(-1) ?? '');
  const fails = `${exitCode === 0 ? 'a part of ' : ''}${name} fails${status === 0 ? '' : ` with status ${status}`}`;
  return { kind: 'fails', message: error === '' ? `${fails}, and prints nothing` : `${fails}: ${error}` };
}

/** A part whose reader has ended, as in `kubectl get pods | head -1`, gets a signal. */
function hasFailed({ exitCode }: EndedCommand): boolean {
  return exitCode > 0 && exitCode < INTERRUPTED;
}

export function errorIn(output: string): string | undefined {
  const [line] = ERROR_LINES.flatMap((pattern) => pattern.exec(output)?.[0] ?? []);
  return line && shortened(line.trim());
}

/** The command as a warning quotes it. */
export function nameOf(command: string): string {
  const [first = '', ...others] = command.replace(/\s*\\\n\s*/g, ' ').split('\n');
  return `\`${shortened(others.length > 0 ? `${first} …` : first, MAX_COMMAND_LENGTH)}\``;
}

export function shortened(text: string, length = MAX_ERROR_LENGTH): string {
  return text.length > length ? `${text.slice(0, length - 1)}…` : text;
}
