/** `diff` and `cmp`. */
import { unifiedDiff } from '../../api/unified-diff.ts';
import { type FileInfo, listNames, readText, stat } from '../shell/files.ts';
import { write } from '../shell/streams.ts';
import type { Run } from '../shell/task.ts';
import type { Simple, Tool } from '../shell/tool.ts';
import { hasCoreutils } from './coreutils.ts';
import { formatDate } from './dates.ts';
import { fail, readOptions, usage } from './options.ts';
import { readWithZeros } from './sizes.ts';

const diff: Simple = (run, args) => {
  const options = readOptions(run, 'diff', args, { letters: 'uqrNbwBiaU:ds', others: 'LST', status: 2 });
  if (typeof options === 'number') return options;
  const [left, right] = options.rest;
  if (left === undefined || right === undefined) return usage(run, 'diff', '', 2);
  const isGnu = hasCoreutils(run);
  const timeOf = (info: FileInfo | undefined) => formatDate(info?.modifiedMs ?? 0, '%Y-%m-%d %H:%M:%S.000000000 +0000');
  const simplified = (text: string) => {
    let result = text;
    if (options.has('w')) result = result.replace(/[ \t]+/g, '');
    else if (options.has('b')) result = result.replace(/[ \t]+/g, ' ').replace(/ $/gm, '');
    return options.has('i') ? result.toLowerCase() : result;
  };
  const place = (path: string) => (path === '-' ? '/dev/stdin' : path);
  const compare = (a: string, b: string): number => {
    const [one, other] = [stat(run, place(a)), stat(run, place(b))];
    if (one?.kind === 'directory' && other?.kind === 'directory')
      return compareDirectories(run, a, b, options.has('r'), compare);
    const missing = one === undefined ? a : other === undefined ? b : undefined;
    if (missing !== undefined && !options.has('N'))
      return fail(run, `diff: can't stat '${missing}': No such file or directory`, 2);
    const [before, after] = [readText(run, place(a)) ?? '', readText(run, place(b)) ?? ''];
    if (simplified(before) === simplified(after)) {
      if (options.has('s')) write(run, `Files ${a} and ${b} are identical\n`);
      return 0;
    }
    if (options.has('q')) write(run, `Files ${a} and ${b} differ\n`);
    else if (!isGnu) write(run, `--- ${a}\n+++ ${b}\n${unifiedDiff(before, after)}`);
    else if (options.has('u') || options.has('U'))
      write(run, `--- ${a}\t${timeOf(one)}\n+++ ${b}\t${timeOf(other)}\n${unifiedDiff(before, after)}`);
    else write(run, plainDiff(unifiedDiff(before, after)));
    return 1;
  };
  return compare(left, right);
};

/** The normal format, which GNU's diff prints without `-u`: `2c2`, `<`, `---`, `>`. */
function plainDiff(unified: string): string {
  let out = '';
  let [old, fresh] = [0, 0];
  let removed: string[] = [];
  let added: string[] = [];
  const span = (last: number, count: number) => (count > 1 ? `${last - count + 1},${last}` : String(last));
  const flush = () => {
    if (removed.length === 0 && added.length === 0) return;
    const how = removed.length === 0 ? 'a' : added.length === 0 ? 'd' : 'c';
    out += `${span(old, removed.length)}${how}${span(fresh, added.length)}\n`;
    out += removed.map((line) => `< ${line}\n`).join('');
    if (how === 'c') out += '---\n';
    out += added.map((line) => `> ${line}\n`).join('');
    [removed, added] = [[], []];
  };
  for (const line of unified.split('\n').slice(0, -1)) {
    const hunk = /^@@ -(\d+)(?:,(\d+))? \+(\d+)(?:,(\d+))? @@/.exec(line);
    if (hunk !== null) {
      flush();
      old = Number(hunk[1]) - (hunk[2] === '0' ? 0 : 1);
      fresh = Number(hunk[3]) - (hunk[4] === '0' ? 0 : 1);
    } else if (line.startsWith('-')) {
      removed.push(line.slice(1));
      old++;
    } else if (line.startsWith('+')) {
      added.push(line.slice(1));
      fresh++;
    } else if (line.startsWith(' ')) {
      flush();
      old++;
      fresh++;
    } else out += `${line}\n`;
  }
  flush();
  return out;
}

function compareDirectories(
  run: Run,
  a: string,
  b: string,
  isDeep: boolean,
  compare: (a: string, b: string) => number,
): number {
  const [left, right] = [listNames(run, a), listNames(run, b)];
  let status = 0;
  for (const name of [...new Set([...left, ...right])].sort()) {
    const only = left.includes(name) ? (right.includes(name) ? undefined : a) : b;
    if (only !== undefined) {
      write(run, `Only in ${only}: ${name}\n`);
      status = 1;
    } else if (isDeep || stat(run, `${a}/${name}`)?.kind !== 'directory')
      status = Math.max(status, compare(`${a}/${name}`, `${b}/${name}`));
  }
  return status;
}

const cmp: Simple = (run, args) => {
  const options = readOptions(run, 'cmp', args, { letters: 'sln:', status: 2 });
  if (typeof options === 'number') return options;
  const [left = '', right = ''] = options.rest;
  const [a, b] = [left, right].map((path) => readWithZeros(run, path === '-' ? '/dev/stdin' : path));
  if (a === undefined || b === undefined)
    return fail(run, `cmp: ${a === undefined ? left : right}: No such file or directory`, 2);
  if (a === b) return 0;
  let at = 0;
  while (at < a.length && at < b.length && a[at] === b[at]) at++;
  if (options.has('s')) return 1;
  if (at === a.length || at === b.length) return fail(run, `cmp: EOF on ${at === a.length ? left : right}`);
  write(run, `${left} ${right} differ: char ${at + 1}, line ${a.slice(0, at).split('\n').length}\n`);
  return 1;
};

export const COMPARE_TOOLS: Readonly<Record<string, Tool>> = { cmp: { start: cmp }, diff: { start: diff } };
