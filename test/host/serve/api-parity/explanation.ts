/** Decides whether the known differences explain two answers. */
import type { Change } from './changes.ts';
import type { Json } from './json.ts';

export interface Difference {
  readonly kind: string;
  readonly method: string;
  readonly path: string;
  readonly body: Json;
  readonly changes: readonly Change[];
  /** The lines of each answer; see `comparable`. */
  readonly real: readonly string[];
  readonly ours: readonly string[];
}

export interface Explanation {
  readonly reason: string;
  /** Matches `Kind METHOD path`; absent: every request. */
  readonly where?: RegExp;
  /** Matches the body of the request, as JSON. */
  readonly body?: RegExp;
  /** Holds only if the real server finds the object invalid too. */
  readonly ifInvalid?: true;
  /** Turns a line of the real answer into ours. */
  readonly reword?: readonly [real: RegExp, ours: string];
  /** Removes a detail from the lines of both answers. */
  readonly blur?: (line: string) => string;
  /** Lines that only this answer may have. */
  readonly real?: RegExp;
  readonly ours?: RegExp;
  /** With such a line, the real server stops before it looks at the rest. */
  readonly stops?: RegExp;
  /** The same for our server. */
  readonly ourStop?: RegExp;
}

const isCause = (line: string) => /^(FieldValue|InternalError)/.test(line);

/** @returns the lines that only one answer has, unless all of them are explained */
export function unexplained(difference: Difference, explanations: readonly Explanation[]): Difference | undefined {
  const request = `${difference.kind} ${difference.method} ${difference.path}`;
  const sent = JSON.stringify(difference.body);
  const known = explanations.filter(
    ({ where, body, ifInvalid }) =>
      (where?.test(request) ?? true) &&
      (body?.test(sent) ?? true) &&
      (!ifInvalid || difference.real[0] === 'status 422'),
  );
  if (known.some(({ stops }) => difference.real.some((line) => stops?.test(line)))) return undefined;
  if (known.some(({ ourStop }) => difference.ours.some((line) => ourStop?.test(line)))) return undefined;
  const blurred = (lines: readonly string[]) =>
    lines.map((line) => known.reduce((text, { blur }) => blur?.(text) ?? text, line));
  const reworded = (line: string) =>
    known.reduce((text, { reword }) => (reword ? text.replace(...reword) : text), line);
  const ours = blurred(difference.ours);
  const real = blurred(difference.real).map((line) => (ours.includes(line) ? line : reworded(line)));
  const isExplained = (side: 'real' | 'ours', line: string) => known.some((each) => each[side]?.test(line));
  const acceptsWithout = (side: 'real' | 'ours', lines: readonly string[], other: readonly string[]) =>
    other[0]?.startsWith('status 2') &&
    lines.some(isCause) &&
    lines.filter(isCause).every((line) => isExplained(side, line));
  if (acceptsWithout('real', real, ours) || acceptsWithout('ours', ours, real)) return undefined;
  const onlyReal = real.filter((line) => !ours.includes(line) && !isExplained('real', line));
  const onlyOurs = ours.filter((line) => !real.includes(line) && !isExplained('ours', line));
  return onlyReal.length + onlyOurs.length === 0 ? undefined : { ...difference, real: onlyReal, ours: onlyOurs };
}
