/**
 * Decides whether the lessons cover a search query. They do not if the query has no topic word, or if it has a foreign
 * word. A word is foreign if it is not a topic and few lessons use it.
 */
import { editDistance } from '../../../sim/lib/edit-distance.ts';
import { countsIn, pairsOf, queryWordsIn, stemOf, wordsIn } from './search-terms.ts';

/** All its terms are stems. */
export interface SearchVocabulary {
  /** For each term, the lessons that are about it, by their index. */
  readonly topics: Readonly<Record<string, readonly number[]>>;
  /** The ordinary words: many lessons use them. */
  readonly common: readonly string[];
  /** The statuses, and the pairs of words, of the messages that lessons quote or print. */
  readonly messages: readonly string[];
}

export interface LessonWords {
  /** Its titles, subjects, concepts and the like. */
  readonly topics: readonly string[];
  readonly messages: readonly string[];
  /** What it teaches with. */
  readonly prose: string;
  /** Its real cases name products that it does not teach. */
  readonly debrief: string;
}

/** A word is ordinary if this many lessons use it. */
const commonFrom = 4;
/** A lesson that uses an ordinary word this often is about it. That adds the usual words, and the Spanish ones, for its concepts. */
const topicFrom = 3;
/** The share of a query's words that may be foreign. */
const foreignShare = { message: 1 / 2, sentence: 1 / 7 };
/** They say that somebody wants to learn, and not what. */
const filler =
  /\b(?:k8s|tutorial(?:e?s)?|lessons?|lecci[oó]n(?:es)?|course|curso|examples?|ejemplos?|troubleshoot\w*)\b/gi;
/** `shop-5d8f7c-xk2lp` */
const generatedName = /(?<!\S)\S+-(?=[a-z]*\d)[a-z\d]{5}\S*/g;
const compoundName = /\b(?:[A-Z][a-z]+){2,}\b/g;
/** `NodeStatusUnknown` in `NodeStatusUnknown: Kubelet stopped posting node status.` */
const leadingReason = /^[A-Z][a-z]*[A-Z][A-Za-z]+(?=:|$)/;
/** People do not type these signs when they name a subject. */
const pasted = /\S: \S|"[^" ]*" \S|\S=\S|\d\/\d/;

export function vocabularyOf(lessons: readonly LessonWords[]): SearchVocabulary {
  const users = new Map<string, number>();
  for (const term of lessons.flatMap(({ debrief, prose }) => [...countsIn(`${prose} ${debrief}`).keys()]))
    users.set(term, (users.get(term) ?? 0) + 1);
  const isCommon = (term: string) => (users.get(term) ?? 0) >= commonFrom;
  const topics = new Map<string, number[]>();
  const messages = new Set<string>();
  for (const [at, lesson] of lessons.entries()) {
    const quoted = [
      ...lesson.messages.flatMap((message) => pairsOf(wordsIn(message))),
      ...[...lesson.topics, ...lesson.messages].flatMap(statusesIn),
      ...lesson.messages.flatMap((message) => wordsIn(leadingReason.exec(message)?.[0] ?? '')),
    ].map(stemOf);
    const frequent = [...countsIn(lesson.prose)].flatMap(([term, count]) =>
      count >= topicFrom && isCommon(term) ? term : [],
    );
    for (const term of new Set([...lesson.topics.flatMap(termsOfTopic), ...quoted, ...frequent]))
      topics.set(term, [...(topics.get(term) ?? []), at]);
    for (const term of quoted) messages.add(term);
  }
  const common = [...users.keys()].filter((term) => isCommon(term) && !topics.has(term));
  return { topics: Object.fromEntries(topics), common, messages: [...messages] };
}

function termsOfTopic(topic: string): string[] {
  const [words, parts] = [wordsIn(topic), wordsIn(topic.replace(/(?<=[a-z])(?=[A-Z])/g, ' '))];
  return [...words, ...parts, ...pairsOf(words), ...abbreviationsIn(topic)].map(stemOf);
}

/** `HorizontalPodAutoscaler` → `hpa` */
export function abbreviationsIn(text: string): string[] {
  const initials = (text.match(compoundName) ?? []).map((name) => name.replace(/[a-z]/g, '').toLowerCase());
  return initials.filter(({ length }) => length === 3);
}

function statusesIn(text: string): string[] {
  return (text.match(compoundName) ?? []).filter((name) => /Err|Fail|BackOff|Not[A-Z]/.test(name)).flatMap(wordsIn);
}

/** @returns the topic of which an unknown word is a typo or another form, or else the word's stem */
export function termOf(word: string, vocabulary: SearchVocabulary): string {
  const stem = stemOf(word);
  if (word.length < 4 || isKnown(stem, vocabulary)) return stem;
  const near = Object.entries(vocabulary.topics).filter(([topic]) => isTypoOf(word, topic) || isFormOf(word, topic));
  return near.sort(([, a], [, b]) => b.length - a.length)[0]?.[0] ?? stem;
}

/** @returns the words that may name a subject */
export function subjectWordsIn(query: string): string[] {
  return queryWordsIn(query.replace(filler, ' ').replace(generatedName, ' '));
}

/** @param query  its last word may be half typed @returns the indices of the lessons that are about it */
export function lessonsAbout(query: string, vocabulary: SearchVocabulary): Set<number> {
  const { messages, topics } = vocabulary;
  const words = subjectWordsIn(query);
  const pairs = pairsOf(words).map(stemOf);
  const terms = words.map((word) => termOf(word, vocabulary));
  const readings = terms.map((term, at) => [
    term,
    ...pairs.slice(Math.max(0, at - 1), at + 1),
    ...(at === words.length - 1 ? topicsBegunBy(words[at] ?? '', vocabulary) : []),
  ]);
  const foreign = readings.filter((each) => !each.some((term) => isKnown(term, vocabulary) || /^\d/.test(term)));
  // An error message has the user's own names, and words that no lesson quotes. A single pair of its words may also be part of a question.
  const isQuoted = (term: string) => messages.includes(term);
  const isMessage = pasted.test(query) || terms.some(isQuoted) || pairs.filter(isQuoted).length > 1;
  if (foreign.length > words.length * (isMessage ? foreignShare.message : foreignShare.sentence)) return new Set();
  return new Set(readings.flat().flatMap((term) => (Object.hasOwn(topics, term) ? (topics[term] ?? []) : [])));
}

function topicsBegunBy(word: string, { topics }: SearchVocabulary): string[] {
  return Object.hasOwn(topics, stemOf(word)) ? [] : Object.keys(topics).filter((topic) => topic.startsWith(word));
}

function isKnown(term: string, { common, topics }: SearchVocabulary): boolean {
  return Object.hasOwn(topics, term) || common.includes(term);
}

/** `monitorización` of `monitor` */
function isFormOf(word: string, topic: string): boolean {
  return topic.length > 6 && word.startsWith(topic);
}

/** Many products are one letter away from a short word (Vault, Rook), so a short word may not have a wrong letter. */
function isTypoOf(word: string, topic: string): boolean {
  if (word[0] !== topic[0] || topic.length < 3 || Math.abs(word.length - topic.length) > 4) return false;
  // A stem has lost its ending, and a typo may keep that ending from being recognised.
  const spellings = ['', 's', 'e', 'es', 'o', 'y', 'ing'].map((ending) => `${topic}${ending}`);
  return spellings.some((right) => {
    const distance = editDistance(word, right);
    if (word.length > 5) return distance <= (right.length > 11 ? 2 : 1);
    const isSwap = [...word].sort().join('') === [...right].sort().join('');
    return distance === 1 && (isSwap || (word.length === 5 && right.length === 6));
  });
}
