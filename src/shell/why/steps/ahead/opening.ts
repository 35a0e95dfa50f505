/** The first line of an answer, which is printed before the look ahead has judged it. */

import { objectNamed } from '../../../../sim/cluster/observe/objects.ts';
import type { Findings } from '../../../../sim/diagnosis/finding.ts';
import { defined, type Finding, type Investigation } from '../../core/finding.ts';
import { isSameProblem } from './sightings.ts';

/**
 * The first symptom with the steps of its request, but without its causes, because the look ahead may replace those.
 * @returns undefined if it tells of a past failure, which is no present fact
 */
export function openingOf(context: Investigation, findings: Findings): Finding | undefined {
  const [first] = defined(findings);
  if (first === undefined || first.isRemark === true || first.mustRecur === true || isOutdated(context, first))
    return undefined;
  return { ...first, because: first.because.filter(({ hop }) => hop !== undefined) };
}

/** A status keeps its error until the next attempt, even if the missing object exists by now. */
function isOutdated({ state }: Investigation, { subject, error = '' }: Finding): boolean {
  const [, kind, name] = /(\w+) "([^"]+)" not found/.exec(error) ?? [];
  if (kind === undefined || subject?.type !== 'object') return false;
  return objectNamed(state, `${kind}/${subject.namespace}/${name}`) !== undefined;
}

/** Remarks on work in progress, without what the opening has told. One that names no subject follows its symptom. */
export function afterOpening(opening: Finding | undefined, unfinished: readonly Finding[]): readonly Finding[] {
  return unfinished.map((outlook) => {
    const [symptom, ...details] = outlook.because;
    if (outlook.subject === undefined && symptom !== undefined && !isOpening(opening, symptom))
      return { ...symptom, because: [...symptom.because, ...details, { ...outlook, because: [] }] };
    return {
      ...outlook,
      because: outlook.because.flatMap((detail) => (isOpening(opening, detail) ? detail.because : detail)),
    };
  });
}

export function isOpening(opening: Finding | undefined, found: Finding | undefined): boolean {
  return opening !== undefined && found !== undefined && isSameProblem(opening, found);
}
