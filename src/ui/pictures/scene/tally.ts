/** How every medium says how many pods a workload wants, and how many Ready ones it has; of a Job, how many have succeeded. */
import type { Bilingual, Language } from '../../../sim/lib/language.ts';
import type { Tally, Thing } from '../facts/thing.ts';

const completionsIn: Bilingual<(tally: Tally) => string> = {
  en: ({ ready, wanted }) => `${ready} of ${wanted} succeeded`,
  es: ({ ready, wanted }) => `${ready} de ${wanted} con éxito`,
};

const replicasIn: Bilingual<(tally: Tally) => string> = {
  en: ({ hasUnready, ready, wanted }) => `wants ${wanted}, has ${ready}${hasUnready ? ' ready' : ''}`,
  es: ({ hasUnready, ready, wanted }) =>
    `pide ${wanted}, tiene ${ready}${hasUnready ? ` ${ready === 1 ? 'listo' : 'listos'}` : ''}`,
};

function textOf(tally: Tally, language: Language): string {
  return (tally.countsCompletions ? completionsIn : replicasIn)[language](tally);
}

/**
 * `wants 3, has 2`. Beside a pod that is not Ready, it first tries `wants 3, has 2 ready`, because the picture then shows more pods than it counts.
 * @returns the longest first; none if the thing has no tally. Where none fits, a medium prints the thing's `word`
 */
export function talliesOf({ tally }: Thing, language: Language): string[] {
  if (!tally) return [];
  return [...(tally.hasUnready ? [tally] : []), { ...tally, hasUnready: false }].map((each) => textOf(each, language));
}

/** The thing with its tally in the place of its word. @param isLongest  as long as it can get, to keep room for it */
export function withTally<Each extends Thing>(thing: Each, language: Language, isLongest = false): Each {
  const { tally } = thing;
  if (!tally) return thing;
  const said = isLongest ? { ...tally, ready: Math.max(2, tally.wanted), hasUnready: true } : tally;
  return { ...thing, word: textOf(said, language) };
}
