/** Without a UTF-8 locale, GNU's grep and sed match bytes. Ours always match characters. */
import { splitBytes } from '../../../lib/bytes.ts';
import { validSteadyRegex } from '../../../lib/regex/steady-regex.ts';
import { hasUtf8Locale } from '../../expansion/variables.ts';
import type { ShellRun } from '../../task.ts';
import { hasCoreutils } from '../coreutils.ts';
import { matcherOf } from './matcher.ts';

/** A longer line is binary data, and would be slow to compare. */
const MAX_LINE_LENGTH = 65_536;

/**
 * Gives a notice if the real tool would find something else in this line.
 * @param use  what the tool uses: whether the line matches, or the matching parts
 */
export function checkLocale(
  run: ShellRun,
  [source, flags]: readonly [string, string],
  line: string,
  use: 'line' | 'parts',
): void {
  if (line.length > MAX_LINE_LENGTH || hasUtf8Locale(run.task)) return;
  const bytes = splitBytes(line);
  if (bytes === line || !hasCoreutils(run)) return;
  const found = (pattern: string, text: string) => {
    const matcher = matcherOf(pattern, flags);
    return use === 'line' ? matcher.test(text) : Array.from(matcher.all(text), ([part]) => splitBytes(part)).join('\n');
  };
  const bytePattern = splitBytes(source);
  const isValid = bytePattern === source || validSteadyRegex(bytePattern, flags.replace('P', '')) !== undefined;
  if (!isValid || found(source, line) !== found(bytePattern, bytes))
    run.io.meetLimit('not simulated: matching single bytes in the C locale; grep and sed match as in C.UTF-8');
}
