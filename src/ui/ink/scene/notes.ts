/** Places the notes of a scene: below their place if there is room, else with its name wherever they fit. A note that fits nowhere is dropped. */

import { type Note, placesOf, type Scene } from '../../pictures/scene/scene.ts';
import { signOfNote } from '../../pictures/scene/signs.ts';
import { sceneWordsIn } from '../../pictures/scene/spoken-words.ts';
import { cells, wrap } from '../../words/line.ts';
import { shortName, toneStyles } from './shapes.ts';
import { type Cell, type Phrase, type Sheet, sceneSize, span, widthOf } from './sheet.ts';

/** A drawing without its notes. */
export interface Drawing {
  readonly sheet: Sheet;
  /** By the key of a place, the first free cell below it. */
  readonly anchors: ReadonlyMap<string, Cell>;
  /** The rows for notes without an anchor, the best first. */
  readonly spareRows: readonly number[];
  /** The notes of all boxes have one row together. */
  readonly sharesRow?: boolean;
}

export function isMoment({ moment }: Note): boolean {
  return moment !== 'symptom' && moment !== 'fact';
}

/** @param name  of its place, if the note stands apart from it */
export function phraseOfNote(note: Note, name = ''): Phrase {
  const named = name === '' || note.text.includes(name) ? [] : [shortName(name)];
  const text = [...named, note.text].filter((part) => part !== '').join(': ');
  const style = note.moment === 'beat' ? undefined : note.moment === 'fact' ? 'dim' : toneStyles[note.tone];
  return [span(`${signOfNote(note)} ${text}`.trim(), style)];
}

export function nameAt(scene: Scene, { at, moment }: Note): string {
  return moment === 'beat' ? '' : (placesOf(scene).find(({ key }) => key === at)?.name ?? '');
}

/** The words of the cause that a repair has removed. */
export function formerCause({ language }: Scene, { was }: Note): Phrase {
  return was ? [span(sceneWordsIn[language].was(was), 'dim')] : [];
}

const farthestPush = 6;

/** A note that has found its room. */
interface Written extends Cell {
  readonly note: Note;
  readonly width: number;
  /** It does not stand below its place. */
  readonly isApart?: boolean;
}

/** Causes and repairs come first, then the former causes, then the symptoms and facts. */
export function withNotes(drawing: Drawing, scene: Scene): { sheet: Sheet; hasAllMoments: boolean } {
  const moments = scene.notes.filter(isMoment);
  const attempts = [placeAtAnchor, placeWithFormerCause, placeLeftmost, placeInLastSpareRow].map((place) => {
    const sheet = drawing.sheet.copy();
    const written = moments.flatMap((note) => place({ ...drawing, sheet }, scene, note) ?? []);
    const told = written.filter((each) => placeFormerCause(sheet, scene, each, written.length === 1));
    return { sheet, count: written.length, score: moments.length * written.length + told.length / 2 };
  });
  const { count, sheet } = attempts.reduce((best, attempt) => (attempt.score > best.score ? attempt : best));
  return { sheet: withSymptoms({ ...drawing, sheet }, scene), hasAllMoments: count === moments.length };
}

/** A symptom without a name would seem to continue a named one to its left. In that case all of them get their names, and form a list. */
function withSymptoms(drawing: Drawing, scene: Scene): Sheet {
  const placeAll = (anchors: Drawing['anchors']) => {
    const sheet = drawing.sheet.copy();
    const others = scene.notes.filter((note) => !isMoment(note));
    const written = others.flatMap((note) => placeAtAnchor({ ...drawing, anchors, sheet }, scene, note) ?? []);
    return { sheet, symptoms: written.filter(({ note }) => note.moment === 'symptom') };
  };
  const { sheet, symptoms } = placeAll(drawing.anchors);
  const misleads = symptoms.some(
    (named) => named.isApart && symptoms.some(({ isApart, x, y }) => !isApart && y === named.y && x > named.x),
  );
  return drawing.sharesRow && misleads ? placeAll(new Map()).sheet : sheet;
}

function placeAtAnchor({ anchors, sheet, spareRows }: Drawing, scene: Scene, note: Note): Written | undefined {
  const anchor = note.moment === 'beat' ? undefined : anchors.get(note.at ?? '');
  const plain = phraseOfNote(note);
  const near = cellsNear(anchor?.x ?? 0, spareRows);
  // The place of a moment is marked, so its note is clear without the name.
  const apart = isMoment(note) ? plain : phraseOfNote(note, nameAt(scene, note));
  // A note that is not below its box needs three free cells beside it, or it reads as part of the next note. The note of a moment may be closer.
  const distant = near.filter((cell) => sheet.isFree(cell, widthOf(apart), 3));
  const below =
    (anchor && write(sheet, note, plain, cellsBelow(anchor, widthOf(plain)))) ??
    // A long note of its neighbour may push it a little to the right.
    (anchor &&
      write(
        sheet,
        note,
        plain,
        distant.filter(({ x, y }) => y === anchor.y && x > anchor.x && x <= anchor.x + farthestPush),
      ));
  if (below) return below;
  const written = write(sheet, note, apart, isMoment(note) ? [...distant, ...near] : distant);
  return written && { ...written, isApart: true };
}

/** Moves a repair to the left, so that its former cause fits after it. */
function placeWithFormerCause(drawing: Drawing, scene: Scene, note: Note): Written | undefined {
  const { anchors, sheet, spareRows } = drawing;
  const phrase = phraseOfNote(note);
  const width = widthOf(phrase) + gapAfter(note) + widthOf(formerCause(scene, note));
  const roomy = cellsNear(anchors.get(note.at ?? '')?.x ?? 0, spareRows).filter((cell) => sheet.isFree(cell, width));
  return write(sheet, note, phrase, roomy) ?? placeAtAnchor(drawing, scene, note);
}

function placeLeftmost({ sheet, spareRows }: Drawing, _scene: Scene, note: Note): Written | undefined {
  return write(sheet, note, phraseOfNote(note), cellsNear(0, spareRows));
}

/** Leaves the best row to the former cause, which is longer than most repairs. */
function placeInLastSpareRow(drawing: Drawing, scene: Scene, note: Note): Written | undefined {
  return placeAtAnchor({ ...drawing, anchors: new Map(), spareRows: drawing.spareRows.toReversed() }, scene, note);
}

const gapAfter = ({ text }: Note) => (text === '' ? 1 : 2);

/**
 * A former cause stands after its repair or below it. That of the only repair may also be wrapped into any empty corner.
 * @returns whether it was written
 */
function placeFormerCause(sheet: Sheet, scene: Scene, { note, width, x, y }: Written, isAlone: boolean): boolean {
  const former = formerCause(scene, note);
  const [{ text } = { text: '' }] = former;
  if (text === '') return false;
  const below = { x: Math.min(x + 2, sceneSize.width - widthOf(former)), y: y + 1 };
  if (write(sheet, note, former, [{ x: x + width + gapAfter(note), y }, below])) return true;
  return isAlone && [1, 2, 3].some((height) => wrapIntoCorner(sheet, text, height));
}

/** The corners are to the right of the drawing. Those next to the last row come first. */
function wrapIntoCorner(sheet: Sheet, text: string, height: number): boolean {
  for (let top = sceneSize.height - height; top >= 0; top--) {
    const rows = Array.from({ length: height }, (_, down) => top + down);
    const end = Math.max(...rows.map((y) => sheet.endOf(y)));
    const x = end === 0 ? 0 : end + 3;
    const room = sceneSize.width - x;
    if (text.split(' ').some((word) => cells(word) > room)) continue;
    const lines = wrap(text, room);
    if (lines.length > height) continue;
    for (const [down, line] of lines.entries()) sheet.write({ x, y: top + down }, [span(line, 'dim')]);
    return true;
  }
  return false;
}

/** Writes the phrase at the first of these cells that has room for it. */
function write(sheet: Sheet, note: Note, phrase: Phrase, candidates: readonly Cell[]): Written | undefined {
  const width = widthOf(phrase);
  const cell = candidates.find((each) => sheet.isFree(each, width));
  if (cell) sheet.write(cell, phrase);
  return cell && { ...cell, note, width };
}

/** The cells at which a phrase begins below its place, or reaches below it from the left because the scene ends. */
function cellsBelow({ x, y }: Cell, width: number): Cell[] {
  return Array.from({ length: sceneSize.height - y }, (_, down) => ({
    x: Math.min(x, sceneSize.width - width),
    y: y + down,
  }));
}

function cellsNear(near: number, rows: readonly number[]): Cell[] {
  const columns = Array.from({ length: sceneSize.width }, (_, x) => x);
  columns.sort((a, b) => Math.abs(a - near) - Math.abs(b - near));
  return rows.flatMap((y) => columns.map((x) => ({ x, y })));
}
