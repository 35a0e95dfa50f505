/** GNU `touch`. Files have no access time, so `-a` and `-m` have no effect. */
import { readDate, readSpokenDate } from '../../sim/runtime/tools/dates.ts';
import { type CommandIo, fail, type ShellCommand } from '../command.ts';
import { resolvePath } from '../file-content.ts';

const HELP = "Try 'touch --help' for more information.";
const LETTERS: Readonly<Record<string, string>> = { '--date': 'd', '--reference': 'r', '--no-create': 'c' };

export const touch: ShellCommand = {
  name: 'touch',
  async run(args, io) {
    const given = new Map<string, string>();
    const files: string[] = [];
    const rest = [...args];
    for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
      const [, name = word.slice(0, 2), attached = word.startsWith('--') ? '' : word.slice(2)] =
        /^(--[^=]+)(?:=(.*))?$/s.exec(word) ?? [];
      const letter = LETTERS[name] ?? name.slice(1);
      if (word === '--') files.push(...rest.splice(0));
      else if (!/^-./.test(word)) files.push(word);
      else if (/^[drt]$/.test(letter)) {
        const value = attached || rest.shift();
        if (value === undefined) return fail(io, `touch: option requires an argument -- '${letter}'\n${HELP}`);
        given.set(letter, value);
      } else if (/^[acfhm]$/.test(letter)) {
        given.set(letter, '');
        if (attached !== '') rest.unshift(`-${attached}`);
      } else if (word.startsWith('--')) return fail(io, `touch: unrecognized option '${word}'\n${HELP}`);
      else return fail(io, `touch: invalid option -- '${letter}'\n${HELP}`);
    }
    const time = await timeOf(given, io);
    if (typeof time === 'string') return fail(io, `touch: ${time}`);
    if (files.length === 0) return fail(io, `touch: missing file operand\n${HELP}`);
    let status = 0;
    for (const file of files) {
      const path = resolvePath(io.cwd, file);
      try {
        if (!(await io.fs.exists(path))) {
          if (given.has('c')) continue;
          await io.fs.writeFile(path, '');
        }
        await io.fs.utimes(path, time, time);
      } catch (error) {
        const reason = String(error).includes('ENOSPC') ? 'No space left on device' : 'No such file or directory';
        status = fail(io, `touch: cannot touch '${file}': ${reason}`);
      }
    }
    return status;
  },
};

/** `-d` is relative to the time of the file that `-r` names. @returns an error text if there is no such time */
async function timeOf(given: ReadonlyMap<string, string>, io: CommandIo): Promise<Date | string> {
  const [reference, date, stamp] = [given.get('r'), given.get('d'), given.get('t')];
  const like =
    reference === undefined ? undefined : await io.fs.stat(resolvePath(io.cwd, reference)).catch(() => undefined);
  if (reference !== undefined && like === undefined)
    return `failed to get attributes of '${reference}': No such file or directory`;
  const baseMs = like?.mtime.getTime() ?? io.gateway.now(io.host);
  const ms = stamp === undefined ? readSpokenDate(date ?? 'now', baseMs) : readDate(stamp, baseMs);
  return ms === undefined ? `invalid date format '${stamp ?? date}'` : new Date(ms);
}
