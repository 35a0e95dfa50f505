/** Tables of cases, and a short form of a picture's data that fits into their rows. */
import { describe, expect, test } from 'vitest';
import { isRecord } from '../../../../src/sim/lib/is-record.ts';
import type { Move, Stop } from '../../../../src/ui/pictures/close-ups/frame.ts';

/** Makes a test of each row. Its name is the subject, followed by the row's words. */
export function cases<Input>(
  subject: string,
  decide: (input: Input) => unknown,
  rows: readonly (readonly [behaviour: string, input: NoInfer<Input>, expected: unknown])[],
): void {
  describe(subject, () => {
    for (const [behaviour, input, expected] of rows) test(behaviour, () => expect(decide(input)).toEqual(expected));
  });
}

/** All values in one line, ordered by their keys. A flag appears as its key, and what is empty, false or 0 is left out. */
export function outline(value: unknown): string {
  if (Array.isArray(value)) return value.map(outline).filter(Boolean).join(' | ');
  if (!isRecord(value)) return value ? String(value) : '';
  if ('label' in value && 'from' in value && Array.isArray(value['to'])) return outlineOfMove(value as never);
  const { health, text, ...rest } = value;
  const fields = Object.keys(rest)
    .sort()
    .map((key) => outlineOfField(key, rest[key]));
  return [[health, text].filter(Boolean).join(': '), ...fields].filter(Boolean).join(' · ');
}

export function outlines(...values: readonly unknown[]): string[] {
  return values.flat().map(outline).filter(Boolean);
}

function outlineOfField(key: string, value: unknown): string {
  const text = outline(value);
  if (text === '' || typeof value === 'string') return text;
  if (typeof value === 'object') return `${key}(${text})`;
  return value === true ? key : `${key} ${text}`;
}

function outlineOfMove({ from, isLost, label, to }: Move): string {
  const stop = ({ key, name }: Stop) => (key.includes(name) ? key : `${key}=${name}`);
  return `${stop(from)} ${isLost ? '✗' : '→'} ${to.map(stop).join(', ')}: ${label}`;
}
