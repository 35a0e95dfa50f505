/** Flattens findings into the lines that the shell, the tutor and `why --json` show. */

import type { Ref } from '../../../sim/diagnosis/refs.ts';
import type { Finding, Investigation, Kind } from '../core/finding.ts';
import { objectOf } from '../core/object-refs.ts';
import { kubectl } from '../readers/places.ts';
import type { WhyWords } from '../words/words-en.ts';
import { sentenceOf } from './sentence.ts';

export interface WhyLine {
  /** 0 = the symptom. */
  readonly depth: number;
  readonly kind: Kind;
  /** The data behind the text, if the words ask for it. */
  readonly finding?: Finding;
  readonly ref?: Ref | undefined;
  /** Uncut, unlike in the text. */
  readonly error?: string | undefined;
  readonly text: string;
  readonly atUs: number | undefined;
  /** True for an input that is proven to have caused the line above it. */
  readonly isRoot: boolean;
  /** The real command that shows it. */
  readonly command?: string;
  /** Set for a step of a request. */
  readonly hop?: Pick<NonNullable<Finding['hop']>, 'kind' | 'isOk'>;
}

export function linesOf(found: Finding, words: WhyWords & { keepsFindings?: true }, depth: number): WhyLine[] {
  const { kind, subject, error, atUs, because, isRemark, isProven, command, hop } = found;
  const line: WhyLine = {
    depth: depth + (hop?.depth ?? 0),
    kind,
    ...(words.keepsFindings && { finding: found }),
    ref: subject,
    error,
    text: sentenceOf(found, words.language),
    atUs,
    isRoot: isProven === true && isRemark !== true,
    ...(command !== undefined && { command }),
    ...(hop !== undefined && { hop: { kind: hop.kind, isOk: hop.isOk } }),
  };
  const hopsFirst = [
    ...because.filter((each) => each.hop !== undefined),
    ...because.filter((each) => each.hop === undefined),
  ];
  return [line, ...hopsFirst.flatMap((cause) => linesOf(cause, words, depth + 1))];
}

/** Below a request, a sentence about an object that brings no command gets the one that describes the object. */
export function requestLines(context: Investigation, request: Finding, words: WhyWords): WhyLine[] {
  const withCommand = (found: Finding): Finding => {
    const isOpen = found.command === undefined && found.atUs === undefined && found.isRemark !== true;
    const object = isOpen ? objectOf(context.state, found.subject) : undefined;
    return {
      ...found,
      ...(object && { command: kubectl('describe', object) }),
      because: found.because.map(withCommand),
    };
  };
  return linesOf(withCommand(request), words, 0);
}

/** @param printed  lines that `lines` has in the same order */
export function withoutLines(lines: readonly WhyLine[], printed: readonly WhyLine[]): WhyLine[] {
  let next = 0;
  return lines.filter(({ depth, text }) => {
    const isPrinted = printed[next]?.depth === depth && printed[next]?.text === text;
    if (isPrinted) next++;
    return !isPrinted;
  });
}
