/** The notes of a scene, in rows below the picture. A note stands below its thing if it can, and else it names its thing. It is never cut. */
import type { Thing } from '../../../pictures/facts/thing.ts';
import type { Arranged, Note } from '../../../pictures/scene/cluster-scene.ts';
import { signOfNote } from '../../../pictures/scene/signs.ts';
import { cells, wrap } from '../../../words/line.ts';
import { shortened } from '../../../words/shortened.ts';
import { stateStyles } from './look.ts';
import { asManyAsFit, isEmpty, type Phrase, span, widthOf } from './phrase.ts';

type WithNotes = Pick<Arranged, 'notes'>;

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

export function notesInRow({ notes }: WithNotes, width: number): Phrase {
  return asManyAsFit(
    notes.map((note) => phraseOfNote(note)),
    width,
  );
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
  const placeWrapped = ([only]: Phrase): void => {
    if (!only || only.text.split(' ').some((word) => cells(word) > width)) return;
    const lines = wrap(only.text, width);
    if (rows.length + lines.length <= height) rows.push(...lines.map((text) => [{ ...only, text }]));
  };
  for (const note of scene.notes) {
    const column = note.moment === 'beat' ? undefined : columnOf?.(note.at ?? '');
    const named = phraseOfNote(note, nameAt(note, things));
    const near = column === undefined || note.text === '' ? named : phraseOfNote(note);
    if (place(near, column) || place(named, undefined) || !isMoment(note)) continue;
    if (!place(phraseOfNote(note), undefined)) placeWrapped(phraseOfNote(note));
  }
  return rows;
}

/** @returns the rows that a picture must leave to its causes, its repairs and the sentence of `slowly` */
export function rowsForMoments(scene: WithNotes, width: number): number {
  return noteRows({ notes: scene.notes.filter(isMoment) }, { width, height: 3, things: [] }).length;
}
