/** Compares what a change has written with the evidence of a problem. */

import { isKind, isRef, isStatement, type Stated } from '../core/finding.ts';

/** Whether the evidence repeats a value that the change has written, such as the name of an image or a flag. */
export function quotes(effect: Stated, change: Stated, minLength = 6): boolean {
  return valuesOf(change).some((value) => value.length >= minLength && mentions(effect, value));
}

function valuesOf(change: Stated): readonly string[] {
  if (!isKind(change, 'changed', 'fileWritten')) return [];
  const added = change.lines?.areRemoved === false ? change.lines.texts : [];
  const flags = added.flatMap((line) => /(?<=^|=")--[\w-]+/.exec(line)?.[0] ?? []);
  const values = change.kind === 'changed' ? change.fields.map(({ value }) => value) : [];
  return [...flags, ...values.filter((value) => typeof value === 'string')];
}

const NO_EVIDENCE = new Set(['kind', 'because', 'command', 'inSeconds']);

export function mentions(evidence: unknown, text: string): boolean {
  if (Array.isArray(evidence)) return evidence.some((each) => mentions(each, text));
  if (isStatement(evidence))
    return Object.entries(evidence).some(([field, value]) => !NO_EVIDENCE.has(field) && mentions(value, text));
  if (isRef(evidence)) return evidence.name === text;
  return typeof evidence === 'string' ? evidence.includes(text) : evidence === Number(text);
}
