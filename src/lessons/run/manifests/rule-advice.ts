/** Explains the refusal of a document that has the right shape, and breaks a rule of the API server. */
import type { Kind } from '../../../sim/k8s/api/kind.ts';
import { code } from '../../texts/inline-markdown.ts';
import { shifted } from './edits.ts';
import { chainOf, emptyLines, keysOf, linesIn } from './lines.ts';
import { repairAt } from './repair.ts';
import { below, rootOf, skeletonOf, typeAt } from './shape.ts';
import type { LineAdvice } from './words.ts';

/** A dash or an indentation can cause these errors, by giving a field to the wrong parent. */
const MISSING_OR_EXTRA = /Required value|empty|must specify|more than (one|1)|does not match template/;

/** @param line  of the field that the error names, or of its nearest parent */
export function aboutRule(
  error: string,
  line: number,
  rows: readonly string[],
  kind: Kind | undefined,
): LineAdvice | undefined {
  if (/RFC 1123|DNS-1035/.test(error)) return { line, sentence: (words) => words.invalidName };
  const volume = /volumeMounts\S+ Not found: "(.*)"/.exec(error)?.[1];
  if (volume) return aboutVolume(volume, line, rows);
  const repair = MISSING_OR_EXTRA.test(error) ? repairAt(line, rows, kind) : undefined;
  if (repair) return repair;
  if (error.includes('does not match template')) return { line, sentence: (words) => words.selectorMismatch };
  const path = missingFieldIn(error, linesIn(rows).find(({ number }) => number === line)?.text ?? '');
  if (path !== undefined) return aboutMissing(path, line, rows, kind);
  return MISSING_OR_EXTRA.test(error) ? aboutEmpty(line, rows) : undefined;
}

function aboutVolume(volume: string, line: number, rows: readonly string[]): LineAdvice {
  if (!rows.some((row) => /\bvolumes"?:/.test(row)))
    return { line, sentence: (words) => words.noVolumes(code(volume)) };
  const names = linesIn(rows)
    .filter(({ key, parent }) => key === 'name' && parent?.key === 'volumes')
    .map(({ value }) => code(value));
  return { line, sentence: (words) => words.noVolume(code(volume), names.join(', ')) };
}

/** Not for an error with a reason of its own, which says more, such as that a probe needs a handler. */
function missingFieldIn(error: string, row: string): string | undefined {
  if (error.includes('name may not be empty')) return 'metadata.name';
  // Go takes a missing number for 0.
  const zero = /\b0\b/.test(row) ? undefined : /^(\S+): Invalid value: 0:/.exec(error)?.[1];
  return (
    zero ?? /^(\S+): Required value$/.exec(error)?.[1]?.replace('resources[storage]', 'resources.requests.storage')
  );
}

function aboutEmpty(line: number, rows: readonly string[]): LineAdvice | undefined {
  const empty = emptyLines(linesIn(rows)).find((each) => chainOf(each).some(({ number }) => number === line));
  return empty && { line: empty.number, sentence: (words) => words.empty(code(empty.key ?? '-')) };
}

function aboutMissing(path: string, line: number, rows: readonly string[], kind: Kind | undefined): LineAdvice {
  const keys = path.replace(/\[\d+\]/g, '').split('.');
  const advice: LineAdvice = { line, sentence: (words) => words.required(code(path)) };
  const here = linesIn(rows).find(({ number }) => number === line);
  const root = kind && rootOf(kind);
  const written = keysOf(here);
  const depth = keys.findIndex((key, index) => written[index] !== key);
  if (!here || (depth === 0 && here.key === 'kind') || depth < 0 || !typeAt(root, keys) || /^[[{]/.test(here.value))
    return advice;
  const way = keys.slice(0, -1).flatMap((name, index) => {
    const type = typeAt(root, keys.slice(0, index + 1));
    return type && index >= depth ? { name, type, required: true } : [];
  });
  const missing = below(way, skeletonOf(keys.at(-1) ?? '', typeAt(root, keys)));
  return { ...advice, example: [here.text, ...shifted(missing, here.column + (depth === written.length ? 2 : 0))] };
}
