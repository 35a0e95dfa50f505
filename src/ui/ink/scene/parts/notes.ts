/** The notes of a scene as phrases. */

import { STRIP_SIGNS, type Visit } from '../../../../lessons/texts/strip-block.ts';
import type { Note } from '../../../pictures/scene/cluster-scene.ts';
import type { Scene } from '../../../pictures/scene/scene.ts';
import { signOfNote } from '../../../pictures/scene/signs.ts';
import { sceneWordsIn } from '../../../pictures/scene/spoken-words.ts';
import { healthStyle, type Style } from '../../theme.ts';
import { type Phrase, separated, span, widthOf } from '../sheet.ts';

const wideGap = span('   ');
const stripLength = 8;

export const visitStyles: Readonly<Record<Visit, Style>> = { ok: 'good', slow: 'warn', failed: 'bad' };

export function stripOf({ visits }: { readonly visits: readonly Visit[] }): Phrase {
  return visits.slice(-stripLength).map((visit) => span(STRIP_SIGNS[visit], visitStyles[visit]));
}

export function phraseOfNote(note: Note): Phrase {
  const style = note.moment === 'beat' ? undefined : note.moment === 'fact' ? 'dim' : healthStyle[note.health];
  return [span(`${signOfNote(note)} ${note.text}`.trim(), style)];
}

export function notesInRow({ language, notes }: Scene, width: number): Phrase {
  const former = notes.flatMap(({ was }) => (was ? [[span(sceneWordsIn[language].was(was), 'dim')]] : []));
  return asManyAsFit([...notes.map(phraseOfNote), ...former], width);
}

export function asManyAsFit(phrases: readonly Phrase[], width: number): Phrase {
  const kept: Phrase[] = [];
  for (const phrase of phrases) if (widthOf(separated([...kept, phrase], wideGap)) <= width) kept.push(phrase);
  return separated(kept, wideGap);
}
