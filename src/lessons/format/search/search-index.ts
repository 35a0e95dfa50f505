/** An index of the lessons' texts in both languages. The build writes it to a file of its own, which is read at the first search. */
import type { WrittenLesson } from '../lesson/lesson.ts';
import {
  abbreviationsIn,
  type LessonWords,
  lessonsAbout,
  type SearchVocabulary,
  termOf,
  vocabularyOf,
} from './coverage.ts';
import { countsIn, pairsOf, queryWordsIn, stemOf, wordsIn } from './search-terms.ts';

export interface SearchIndex {
  readonly ids: readonly string[];
  /** For each term, the lessons that have it, by their index in `ids`. */
  readonly terms: Readonly<Record<string, readonly (readonly [lesson: number, score: number])[]>>;
  readonly vocabulary?: SearchVocabulary;
}

export interface Relevance {
  /** @returns how well the lesson fits the query; 0 if not at all */
  (id: string, query: string): number;
  /** Whether the lesson covers the query's subject, and does not only share words with it. */
  isAbout(id: string, query: string): boolean;
}

interface Answer {
  readonly query: string;
  readonly scores: ReadonlyMap<string, number>;
  readonly about: ReadonlySet<string | undefined>;
}

/** A common word that a lesson only mentions scores less. Leaving those out keeps the index small. */
const minScore = 3;
/** A phrase adds this share of its score to those of its words. */
const pairShare = 0.6;

export function indexLessons(lessons: readonly WrittenLesson[]): SearchIndex {
  const vocabulary = vocabularyOf(lessons.map(wordsOf));
  const uses = new Map<string, { readonly at: number; readonly weight: number }[]>();
  for (const [at, lesson] of lessons.entries())
    for (const [term, weight] of weightsIn(lesson)) {
      if (!uses.has(term)) uses.set(term, []);
      uses.get(term)?.push({ at, weight });
    }
  const terms = [...uses.keys()].sort().flatMap((term) => {
    const all = uses.get(term) ?? [];
    const rarity = Math.log(2 + lessons.length / (all.length + 2));
    const entries = all
      .map(({ at, weight }) => [at, Math.round(weight * rarity)] as const)
      .filter(([, score]) => score >= minScore);
    return entries.length === 0 ? [] : [[term, entries] as const];
  });
  return { ids: lessons.map(({ id }) => id), terms: Object.fromEntries(terms), vocabulary };
}

/** @param load  called once, at the first search */
export function relevanceIn(load: () => SearchIndex): Relevance {
  let index: SearchIndex | undefined;
  let last: Answer | undefined;
  const answerTo = (query: string) => {
    index ??= load();
    if (last?.query !== query) last = answerFor(query, index);
    return last;
  };
  return Object.assign((id: string, query: string) => answerTo(query).scores.get(id) ?? 0, {
    isAbout: (id: string, query: string) => answerTo(query).about.has(id),
  });
}

function wordsOf({ concepts, id, messages = [], skills, steps, teaches, texts, track }: WrittenLesson): LessonWords {
  const both = [texts.en, texts.es];
  const prose = both
    .flatMap(({ hints, steps: { debrief: _debrief, ...taught }, success, summary }) => [
      summary,
      success,
      ...Object.values(taught),
      ...Object.values(hints),
    ])
    .join('\n');
  const debrief = both.map((text) => text.steps.debrief ?? '').join('\n');
  const names = both.flatMap(({ subject, title }) => [subject, title]);
  const output = steps.flatMap(({ ask }) => (ask ? [...ask.evidence, ...ask.shownBy] : []));
  return {
    topics: [id, track, ...names, ...concepts, ...skills, ...teaches.terms, ...teaches.commands],
    messages: [...output, ...messages, ...messagesIn(`${prose}\n${debrief}`)],
    prose,
    debrief,
  };
}

/** A term weighs more the more often the lesson uses it, and most where the lesson says what it is about. */
function weightsIn(lesson: WrittenLesson): Map<string, number> {
  const { concepts, id, skills, teaches, texts } = lesson;
  const { debrief, messages, prose } = wordsOf(lesson);
  const both = [texts.en, texts.es];
  const weights = new Map(
    [...countsIn(`${prose}\n${debrief}`)].map(([term, count]) => [term, (3 * count) / (count + 3)]),
  );
  const add = (weight: number, phrases: readonly string[]) => {
    const terms = phrases.map(wordsIn).flatMap((words) => [...words, ...pairsOf(words)].map(stemOf));
    for (const term of new Set(terms)) weights.set(term, (weights.get(term) ?? 0) + weight);
  };
  const subjects = both.map(({ subject }) => subject);
  add(2.5, subjects);
  add(1.5, [...concepts, ...concepts.flatMap(abbreviationsIn), ...teaches.terms, ...teaches.commands]);
  add(1.5, messages);
  add(1, [id, ...skills, ...both.map(({ title }) => title)]);
  return weights;
}

/** @returns the inline code that has several words and does not look like a command */
function messagesIn(markdown: string): string[] {
  return (markdown.match(/`[^`\n]+`/g) ?? []).filter(
    (code) => code.includes(' ') && !/^`(\w+ctl|ssh|curl) | -/.test(code),
  );
}

function answerFor(query: string, index: SearchIndex): Answer {
  const about = index.vocabulary ? [...lessonsAbout(query, index.vocabulary)] : [];
  return { query, scores: scoresFor(queryWordsIn(query), index), about: new Set(about.map((at) => index.ids[at])) };
}

function scoresFor(words: readonly string[], index: SearchIndex): Map<string, number> {
  const terms = words.map((word, at) => {
    const typed = at === words.length - 1 ? completions(word, index) : [stemOf(word)];
    const isIndexed = typed.some((term) => Object.hasOwn(index.terms, term));
    return isIndexed || !index.vocabulary ? typed : [termOf(word, index.vocabulary)];
  });
  const scores = new Map<string, number>();
  const hits = new Map<string, number>();
  const add = (alternatives: readonly string[], share: number) => {
    for (const [id, score] of lessonsWith(alternatives, index)) {
      scores.set(id, (scores.get(id) ?? 0) + share * score);
      hits.set(id, (hits.get(id) ?? 0) + 1);
    }
  };
  for (const [at, word] of words.entries()) if (words.indexOf(word) === at) add(terms[at] ?? [], 1);
  for (const pair of new Set(pairsOf(words))) add([stemOf(pair)], pairShare);
  // Many terms of a message say more than one rare term, which may be a name.
  return new Map([...scores].map(([id, score]) => [id, score * Math.sqrt(hits.get(id) ?? 1)]));
}

/** @returns the word's term; for an unknown word, which may be half typed, the terms that begin with it */
function completions(word: string, { terms }: SearchIndex): string[] {
  const stem = stemOf(word);
  return Object.hasOwn(terms, stem) ? [stem] : Object.keys(terms).filter((term) => term.startsWith(word));
}

/** @returns each lesson's best score for any of these terms, by its id */
function lessonsWith(alternatives: readonly string[], { ids, terms }: SearchIndex): Map<string, number> {
  const scores = new Map<string, number>();
  for (const term of alternatives.filter((each) => Object.hasOwn(terms, each))) {
    for (const [at, score] of terms[term] ?? []) {
      const id = ids[at] ?? '';
      scores.set(id, Math.max(scores.get(id) ?? 0, score));
    }
  }
  return scores;
}
