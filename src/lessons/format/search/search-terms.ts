/** Splits English and Spanish text into the terms that the search compares. Lessons and queries go through the same functions. */

const stopWords = new Set(
  `about an and are as at be been but by can did do does for from had has have how if in into is it its me my of on or so than that the their
  them then there they this to want was we were what when where which who why will with you your
  al como con cual cuando de del donde el en es esta estan este ha han hay la las le lo los mi mis para pero por que quiero se si son su sus tu
  tus un una`.split(/\s+/),
);

/** A Spanish query finds these things by either name, whichever of the two the lessons use. */
const englishStems = new Map([
  ['planificador', 'scheduler'],
  ['despliegu', 'deployment'],
  ['servici', 'servic'],
  ['nodo', 'nod'],
  ['afinidad', 'affinit'],
  ['toleranci', 'toleration'],
  ['dren', 'drain'],
  ['sond', 'prob'],
  ['etiquet', 'label'],
  ['seguridad', 'securit'],
]);

/** Leaves out addresses and small numbers, which differ from cluster to cluster. Ports and codes, such as 6443 and 137, stay. */
export function wordsIn(text: string): string[] {
  return text
    .toLowerCase()
    .normalize('NFD')
    .replace(/\p{M}/gu, '')
    .replace(/\d{1,3}(\.\d{1,3}){3}/g, ' ')
    .split(/[^a-z0-9]+/)
    .filter((word) => word.length > 1 && !stopWords.has(word) && /^([a-z]|\d{3,5}$)/.test(word));
}

/** Each unknown word of a query is compared with all topics, and a pasted log may be long. */
const maxQueryWords = 100;

/** Leaves out what stands in quotes, where an error message has the user's own names. */
export function queryWordsIn(query: string): string[] {
  return wordsIn(query.replace(/ "[^" ]*"/g, ' ')).slice(0, maxQueryWords);
}

/** @returns how often the text has each stem */
export function countsIn(text: string): Map<string, number> {
  const counts = new Map<string, number>();
  for (const term of wordsIn(text).map(stemOf)) counts.set(term, (counts.get(term) ?? 0) + 1);
  return counts;
}

/** `expired`, `expires` → `expir`; `nodos`, `node` → `nod`. `Argo` stays apart from `args` */
export function stemOf(word: string): string {
  const stem = word.replace(/(?<=.{3})(ing|ie[sd]|ed|[ai]d[ao]s?|ar|es?|(?<=.{4})[ao]s?|y|(?<!s)s)$/, '');
  return englishStems.get(stem) ?? stem;
}

/** Neighbours are joined, so that a phrase counts more than its words, and `network policy` finds `NetworkPolicy`. */
export function pairsOf(words: readonly string[]): string[] {
  return words.slice(1).map((word, at) => `${words[at]}${word}`);
}
