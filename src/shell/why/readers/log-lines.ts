/** Finds what a component has last written to its log. */
import { containerOfLog } from '../../../sim/cluster/observe/limits/met-limits.ts';
import type { LogLine } from '../../../sim/kernel/state.ts';
import { SECOND } from '../../../sim/lib/units.ts';
import { type Investigation, processesOf } from '../core/finding.ts';

const MAX_LINES = 50;

/** The newest log line of a component that matches; '' if there is none. */
export function lastLine(
  context: Investigation,
  host: string,
  program: string,
  matches: (text: string) => boolean,
  since = 0,
): string {
  const logs = context.state.hosts.get(host)?.logs ?? new Map<string, LogLine[]>();
  let best: LogLine | undefined;
  for (const [name, lines] of logs) {
    if (!isLogOf(context, program, name)) continue;
    const found = lines.slice(-MAX_LINES).findLast(({ at, text }) => at >= since && matches(text));
    if (found !== undefined && found.at >= (best?.at ?? 0)) best = found;
  }
  return best?.text ?? '';
}

/** The lines that a component wrote in its last second, of any level, oldest first. */
export function lastWordsOf(context: Investigation, host: string, program: string): readonly LogLine[] {
  let newest: readonly LogLine[] = [];
  const endOf = (lines: readonly LogLine[]) => lines.at(-1)?.at ?? -1;
  for (const [name, lines] of context.state.hosts.get(host)?.logs ?? []) {
    const isOwn = isLogOf(context, program, name) && (containerOfLog(name)?.container ?? program) === program;
    if (isOwn && endOf(lines) >= endOf(newest)) newest = lines;
  }
  return newest.slice(-MAX_LINES).filter(({ at, text }) => at > endOf(newest) - SECOND && text.trim() !== '');
}

/** A program that has ended is known only by the path of its log. A user's pod may have the same name. */
function isLogOf(context: Investigation, program: string, path: string): boolean {
  if (processesOf(context, program).some(({ log }) => log === path)) return true;
  const [, namespace = 'kube-system'] = /^\/var\/log\/pods\/([^_]+)_/.exec(path) ?? [];
  return namespace === 'kube-system' && path.includes(program);
}

/** The error in a log line: `E0101 09:00:05 file.go:187] "Could not …" err="…"` → the text of err, else the message. */
export function errorIn(line: string): string {
  const indented = /err=<\n\t(.*)\n >/s.exec(line)?.[1]?.replace(/\n\s*/g, ' ');
  const error = indented ?? /(?:err=|"error":|level=error msg=)"((?:[^"\\]|\\.)*)"/.exec(line)?.[1];
  return (error ?? line.replace(/^[A-Z]\d{4} [\d:.]+ +\d* *\S+\] /, '')).replaceAll('\\"', '"');
}
