/** The notes of a scene, in rows below the picture. A note stands below its thing if it can, and else it names its thing. It is never cut. */
import type { Thing } from '../../../pictures/facts/thing.ts';
import type { Arranged, Note } from '../../../pictures/scene/cluster-scene.ts';
import { signOfNote } from '../../../pictures/scene/signs.ts';
import { sceneWordsIn } from '../../../pictures/scene/spoken-words.ts';
import { cells, wrap } from '../../../words/line.ts';
import { shortened } from '../../../words/shortened.ts';
import { stateStyles } from './look.ts';
import { asManyAsFit, isEmpty, type Phrase, separated, span, twoSpaces, widthOf } from './phrase.ts';

type WithNotes = Pick<Arranged, 'language' | 'notes'>;

const longestName = 28;
/** Closer to its neighbour, a note would read as a part of it. */
const gap = 3;

/** A cause, a repair or the sentence of `slowly`. A picture gives up details for these. */
export function isMoment({ moment }: Note): boolean {
  return moment !== 'symptom' && moment !== 'fact';
}

/** @param name  of its thing, if the note stands apart from it */
function phraseOfNote(note: Note, name = ''): Phrase {
  const isNamed = note.moment === 'beat' || note.text.includes(name);
  const text = [isNamed ? '' : shortened(name, longestName), note.text].filter((part) => part !== '').join(': ');
  const style = note.moment === 'beat' ? 'bold' : note.moment === 'fact' ? 'dim' : stateStyles[note.health];
  return [span(`${signOfNote(note)} ${text}`.trim(), style)];
}

function nameAt({ at }: Note, things: readonly Thing[]): string {
  return things.find(({ key }) => key === at)?.name ?? '';
}

/** The words of the cause that a repair has removed. */
function formerCause({ was }: Note, { language }: WithNotes): Phrase {
  return was ? [span(sceneWordsIn[language].was(was), 'dim')] : [];
}

/** The notes in one row. A former cause takes only the room that is left. */
export function notesInRow(scene: WithNotes, width: number): Phrase {
  const phrases = scene.notes.map((note) => phraseOfNote(note));
  return asManyAsFit([...phrases, ...scene.notes.map((note) => formerCause(note, scene))], width);
}

export interface NoteRoom {
  readonly width: number;
  /** The most rows. */
  readonly height: number;
  readonly things: readonly Thing[];
  /** The column at which the picture begins. */
  readonly left?: number;
  /** The column at which a thing begins, if a note below it can mean no other thing. */
  readonly columnOf?: (key: string) => number | undefined;
}

/** @returns only the rows that the notes need */
export function noteRows(scene: WithNotes, { columnOf, height, left = 0, things, width }: NoteRoom): Phrase[] {
  const rows: Phrase[] = [];
  const place = (phrase: Phrase, column: number | undefined): boolean => {
    if (widthOf(phrase) > width) return false;
    for (let y = 0; y < height; y++) {
      const row = rows[y] ?? [];
      const free = isEmpty(row) ? 0 : widthOf(row) + gap;
      const x = Math.min(column ?? Math.max(free, left), width - widthOf(phrase));
      if (x < free) continue;
      rows[y] = [...row, span(' '.repeat(x - widthOf(row))), ...phrase];
      return true;
    }
    return false;
  };
  const placeWrapped = ([only]: Phrase): boolean => {
    if (!only || only.text.split(' ').some((word) => cells(word) > width)) return false;
    const lines = wrap(only.text, width);
    if (rows.length + lines.length > height) return false;
    rows.push(...lines.map((text) => [{ ...only, text }]));
    return true;
  };
  const unsaid: Phrase[] = [];
  for (const [index, note] of scene.notes.entries()) {
    const column = note.moment === 'beat' ? undefined : columnOf?.(note.at ?? '');
    const named = phraseOfNote(note, nameAt(note, things));
    const near = column === undefined || note.text === '' ? named : phraseOfNote(note);
    const former = formerCause(note, scene);
    // A former cause leaves the last row to the moments that follow.
    const hasRoom = height > 1 || !scene.notes.slice(index + 1).some(isMoment);
    if (hasRoom && !isEmpty(former) && place(separated([near, former], twoSpaces), column)) continue;
    const isPlaced =
      place(near, column) ||
      place(named, undefined) ||
      (isMoment(note) && (place(phraseOfNote(note), undefined) || placeWrapped(phraseOfNote(note))));
    if (isPlaced && !isEmpty(former)) unsaid.push(former);
  }
  for (const former of unsaid) if (!place(former, undefined)) placeWrapped(former);
  return rows;
}

/** @returns the rows that a picture must leave to its causes, its repairs and the sentence of `slowly` */
export function rowsForMoments(scene: WithNotes, width: number): number {
  const notes = scene.notes.filter(isMoment).map((note) => ({ ...note, was: undefined }));
  return noteRows({ ...scene, notes }, { width, height: 3, things: [] }).length;
}
