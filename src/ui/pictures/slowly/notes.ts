/** The notes in which a replay stays in the scrollback, as Markdown. */

import type { Language } from '../../../sim/lib/language.ts';
import { clip } from '../../words/line.ts';
import { literal } from '../../words/markdown.ts';
import { type Replay, sentenceOf } from './replay.ts';
import { slowlyWords } from './words.ts';

const longestCommand = 64;
/** An event that is due within this time gets no remark that it is still to come. */
const soonUs = 10_000_000;

export function notesAt(replay: Replay, index: number, language: Language): string[] {
  const sentence = `**${index + 1}/${replay.hops.length}** ${literal(sentenceOf(replay, index, language))}`;
  return [...remarksAt(replay, index, language), sentence];
}

/** The title, or the remark that belongs before the hop's sentence. */
export function remarksAt(replay: Replay, index: number, language: Language): string[] {
  const { hops, change, nowUs } = replay;
  const words = slowlyWords[language];
  const startOf = (at: number) => (replay.kind === 'story' ? replay.hops[at]?.facts[0] : hops[at])?.atUs ?? 0;
  const isAhead = (at: number) => startOf(at) > nowUs + soonUs;
  return [
    ...(index === 0 ? [`**${words.title}** ${literal(clip(change.line.replace(/\s+/g, ' '), longestCommand))}`] : []),
    ...(isAhead(index) && !hops.slice(0, index).some((_, at) => isAhead(at)) ? [`*${words.ahead}*`] : []),
  ];
}

export function notesAtEnd(replay: Replay | undefined, language: Language): string[] {
  const words = slowlyWords[language];
  return replay ? (replay.kind === 'story' && replay.isPartial ? [`*${words.partial}*`] : []) : [words.nothing];
}

export function allNotes(replay: Replay | undefined, language: Language): string[] {
  const hops = replay?.hops.flatMap((_, index) => notesAt(replay, index, language)) ?? [];
  return [...hops, ...notesAtEnd(replay, language)];
}
