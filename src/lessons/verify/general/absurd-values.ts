/** Varies a solution: one of its quantities or counts gets a value that nobody would accept, such as 512Gi for 512Mi. */
import { fileOn } from '../../../sim/cluster/observe/machines.ts';
import type { World } from '../../../sim/cluster/world.ts';
import type { Fix } from '../../format/task/task.ts';
import { inputsBetween, solvedBetween } from './solved.ts';

export interface AbsurdFix {
  /** The value with its field or flag, as the solution has it: `--replicas=3`. */
  readonly written: string;
  /** The same with the absurd value. */
  readonly rewritten: string;
  readonly value: string;
  readonly script: Fix;
}

/** `KEY=1`, `KEY: 1`, `--KEY 1`, or a JSON patch's `/KEY", "value": 1`. A size needs no key, because its unit tells what it is. */
const NUMBER =
  /(?<lead>(?<key>[\w.=-]+)(?:\\?["']?(?:, ?\\?"?value\\?"?)?[=:] *\\?["']?|(?<=--[\w-]+) ))?(?<![\w.-])(?<number>\d+(?:\.\d+)?)(?<unit>[KMG]i|[mMG])?(?![\w.%:-])/g;
/** The part of `s/OLD/NEW/` that sed looks for, up to a number in it. */
const SED_PATTERN = /\bsed .*(?<![\w/-])s([/|#])(?:(?!\1).)*$/;
const COUNT_WORDS = /\b(replicas?|count|pods|completions|parallelism|min|max|limit|threshold|weight)\b/;
const OTHER_WORDS = /\b(port|percent|time|timeout|current)\b/;
const LARGER_UNITS: Readonly<Record<string, string>> = { Ki: 'Gi', Mi: 'Gi', Gi: 'Ti', M: 'G', G: 'T' };
/** More would be as absurd, and each pod costs time to simulate. */
const ABSURD_COUNT = 200;

/** @param oldFiles  the files that the solution replaces. A value that it only copies from there is not its choice */
export function absurdFixesFor(solution: Fix, oldFiles: readonly string[]): AbsurdFix[] {
  return solution.flatMap((line, at) =>
    [...line.matchAll(NUMBER)].flatMap(({ 0: written, index, groups = {} }) => {
      const { lead = '', key = '', number, unit = '' } = groups;
      const [before, after] = [line.slice(0, index), line.slice(index + written.length)];
      const isCopied = line.includes('<<') && oldFiles.some((file) => file.includes(`${written}\n`));
      if (isCopied || SED_PATTERN.test(before)) return [];
      return absurdValuesOf(wordsOf(key), Number(number), unit).map((value) => {
        const rewritten = `${lead}${value}`;
        return { written, rewritten, value, script: solution.with(at, `${before}${rewritten}${after}`) };
      });
    }),
  );
}

/** Zero switches something off, and so is no amount. One pod or one second is few, but not absurd. */
function absurdValuesOf(key: string, number: number, unit: string): string[] {
  if (number === 0 || OTHER_WORDS.test(key)) return [];
  const larger = LARGER_UNITS[unit];
  if (larger) return [`${number}${larger}`, '1Ki'];
  if (/\bcpu$/.test(key)) return ['900', '1m'];
  if (unit !== '') return [];
  if (/\bseconds$/.test(key)) return [String(number * 1_000)];
  return COUNT_WORDS.test(key) ? [String(Math.max(ABSURD_COUNT, number * 20))] : [];
}

/** `--max-pods` and `maxPods` → `max pods` */
function wordsOf(key: string): string {
  return key.replace(/(?<=[a-z])(?=[A-Z])|[_.=-]+/g, ' ').toLowerCase();
}

/**
 * False if the API server has refused the value, if a later command has replaced it, or if its command only looks.
 * @param solved  the cluster after the solution as it is written
 */
export function hasKept(value: string, start: World, solved: World, varied: World): boolean {
  const timesIn = (end: World) =>
    writtenBetween(start, end)
      .split(/[^\w.]+/)
      .filter((word) => word === value).length;
  return timesIn(varied) > timesIn(solved);
}

/** @returns the text of the files that were written after `start`, as they are in `when` */
export function filesWrittenBetween(start: World, end: World, when = end): string[] {
  return inputsBetween(start, end).flatMap((input) =>
    input.type === 'write-file' ? (fileOn(when.kernel.state, input.host, input.path) ?? []) : [],
  );
}

function writtenBetween(start: World, end: World): string {
  const objects = solvedBetween(start, end).touched.map(({ after }) => ({ ...after, metadata: {}, status: {} }));
  return [JSON.stringify(objects).replaceAll('\\n', ' '), ...filesWrittenBetween(start, end)].join('\n');
}
