/** Tools for lines and characters: cat, head, tail, wc, cut, tr, nl, rev, tac, fold, paste, tee and others. */

import { byteLength, sliceBytes } from '../../api/bytes.ts';
import { openFile, read, write, writeText } from '../shell/streams.ts';
import type { Stream } from '../shell/task.ts';
import { INPUT, type Tool } from '../shell/tool.ts';
import { environmentOf } from '../shell/variables.ts';
import { tr } from './characters.ts';
import { cut, expand, fold, nl, paste } from './columns.ts';
import { filter, linesOf, textOfLines } from './filter.ts';
import { cat, countOf, head, tail } from './head-tail.ts';
import { fail, notSimulated, readOptions } from './options.ts';
import { seq, yes } from './sequences.ts';
import { numbersToShuffle } from './shuffle-range.ts';
import { comm, join } from './sorted-files.ts';
import { column } from './table.ts';
import { eachLine, onlyFiles, whole } from './whole-input.ts';
import { wc } from './word-count.ts';

/** A byte that is not part of a valid character. */
const ODD_BYTE = /[\udc80-\udcff]/u;

const tac = whole(onlyFiles('tac'), (run, _state, text) => {
  write(run, linesOf(text).reverse().map((line) => `${line}\n`).join('')); // biome-ignore format: one step after the other
  return 0;
});

const tee: Tool<{ readonly outputs: readonly Stream[] }> = {
  start(run, args) {
    const options = readOptions(run, 'tee', args, { letters: 'ai' });
    if (typeof options === 'number') return options;
    const outputs: Stream[] = [];
    for (const file of options.rest) {
      const opened = openFile(run, file, options.has('a') ? 'append' : 'write');
      if (typeof opened === 'string')
        fail(run, `tee: ${file}: ${opened === 'nonexistent directory' ? 'No such file or directory' : opened}`);
      else outputs.push(opened);
    }
    return { outputs };
  },
  go(run, { outputs }) {
    for (let text = read(run); text !== undefined; text = read(run)) {
      if (text === null) return INPUT;
      write(run, text);
      const files = [undefined, undefined, run.task.files[2], ...outputs];
      const copy = { ...run, task: { ...run.task, files } };
      for (let fd = 3; fd < files.length; fd++) write(copy, text, fd);
    }
    return 0;
  },
};

const shuf = whole(
  (run, args) => {
    const options = readOptions(run, 'shuf', args, { letters: 'n:i:e' });
    if (typeof options === 'number') return options;
    const count = Number(options.get('n') ?? Number.MAX_SAFE_INTEGER);
    const given = options.has('e')
      ? options.rest
      : options.has('i')
        ? numbersToShuffle(options.get('i') ?? '', count, () => run.io.random())
        : undefined;
    return {
      files: given === undefined ? options.rest : ['/dev/null'],
      given,
      count,
    };
  },
  (run, { given, count }, text) => {
    const lines = [...(given ?? linesOf(text))];
    for (let at = lines.length - 1; at > 0; at--) {
      const other = Math.floor(run.io.random() * (at + 1));
      [lines[at], lines[other]] = [lines[other]!, lines[at]!];
    }
    write(run, lines.slice(0, count).map((line) => `${line}\n`).join('')); // biome-ignore format: one step after the other
    return 0;
  },
);

const split: Tool = whole(
  (run, args) => {
    const options = readOptions(run, 'split', args, { letters: 'l:b:a:' });
    if (typeof options === 'number') return options;
    const [file = '-', prefix = 'x'] = options.rest;
    return { files: [file], prefix, lines: Number(options.get('l') ?? 1_000), bytes: options.get('b') };
  },
  (run, { prefix, lines, bytes }, text) => {
    const size = bytes === undefined ? 0 : (countOf(run, 'split', bytes) ?? 0);
    const all = linesOf(text);
    const parts: string[] = [];
    if (size > 0) {
      const length = byteLength(text);
      for (let at = 0; at < length; at += size) parts.push(sliceBytes(text, at, at + size));
    } else for (let at = 0; at < all.length; at += lines) parts.push(`${all.slice(at, at + lines).join('\n')}\n`);
    for (const [index, part] of parts.entries()) {
      const name = `${prefix}${String.fromCharCode(97 + Math.floor(index / 26))}${String.fromCharCode(97 + (index % 26))}`;
      const problem = writeText(run, name, part);
      if (problem !== undefined) return fail(run, `split: can't open '${name}': ${problem}`);
    }
    return 0;
  },
);

/** Replaces `$NAME` and `${NAME}`; with an argument such as '$A $B', only those variables. */
const envsubst = filter<{ files: readonly string[]; only: readonly string[] | undefined }>({
  begin(run, args) {
    const options = readOptions(run, 'envsubst', args, { letters: 'v', long: { variables: 'v' } });
    if (typeof options === 'number') return options;
    const [format, extra] = options.rest;
    if (extra !== undefined) return fail(run, 'envsubst: too many arguments');
    const only = format?.match(VARIABLE)?.map(nameOf) ?? (format === undefined ? undefined : []);
    if (!options.has('v')) return { files: [], only };
    if (only === undefined) return fail(run, 'envsubst: missing arguments');
    write(run, textOfLines(only));
    return 0;
  },
  lines(run, { only }, lines, _file, isOpen) {
    const values = environmentOf(run.task);
    const text = lines
      .join('\n')
      .replace(VARIABLE, (found) =>
        only?.includes(nameOf(found)) === false ? found : (values.get(nameOf(found)) ?? ''),
      );
    write(run, isOpen ? text : `${text}\n`);
    return undefined;
  },
});

const VARIABLE = /\$(?:\{[a-zA-Z_]\w*\}|[a-zA-Z_]\w*)/g;
const nameOf = (variable: string) => variable.replace(/[${}]/g, '');

export const TEXT_TOOLS: Readonly<Record<string, Tool>> = {
  cat,
  column,
  comm,
  cut,
  dos2unix: eachLine('dos2unix', (line) => line.replace(/\r$/, '')),
  envsubst,
  expand,
  fold,
  head,
  join,
  less: cat,
  more: cat,
  nl,
  paste,
  // A line with an invalid character stays unchanged.
  rev: eachLine('rev', (line) => (ODD_BYTE.test(line) ? line : [...line].reverse().join(''))),
  seq: seq as Tool,
  shuf,
  split,
  tac,
  tail: tail as Tool,
  tee: tee as Tool,
  tr,
  unexpand: { start: (run) => notSimulated(run, 'unexpand') },
  wc,
  yes: yes as Tool,
};
