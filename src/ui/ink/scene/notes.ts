/** Places the notes of a scene: below their place if there is room, else with its name wherever they fit. A note that fits nowhere is dropped. */
import { type Note, placesOf, type Scene } from '../../tutor/scene/scene.ts';
import { signOfNote } from '../../tutor/scene/signs.ts';
import { sceneWordsIn } from '../../tutor/scene/spoken-words.ts';
import { shortName, toneStyles } from './shapes.ts';
import { type Cell, type Phrase, type Sheet, sceneSize, separated, span, widthOf } from './sheet.ts';

/** A drawing without its notes. */
export interface Drawing {
  readonly sheet: Sheet;
  /** By the key of a place, the first free cell below it. */
  readonly anchors: ReadonlyMap<string, Cell>;
  /** The rows for notes without an anchor, the best first. */
  readonly spareRows: readonly number[];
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

/** What a repair has removed. */
export function formerCause({ language }: Scene, { was }: Note): Phrase {
  return was ? [span(sceneWordsIn[language].was(was), 'dim')] : [];
}

/** A repair and its former cause share a row if that leaves room for every other moment. */
export function withNotes(drawing: Drawing, scene: Scene): Sheet {
  const moments = scene.notes.filter(isMoment);
  let sheet = drawing.sheet.copy();
  const place = (note: Note, suffix: Phrase = []) => placeNote({ ...drawing, sheet }, scene, note, suffix);
  if (!moments.every((note) => place(note, formerCause(scene, note)))) {
    sheet = drawing.sheet.copy();
    const placed = moments.flatMap((note) => {
      const cell = (note.text === '' && place(note, formerCause(scene, note))) || place(note);
      return cell && note.text !== '' ? [{ cell, former: formerCause(scene, note) }] : [];
    });
    for (const { cell, former } of placed)
      placeAt(sheet, former, cellsNear(cell.x, [cell.y + 1, ...drawing.spareRows]));
  }
  for (const note of scene.notes) if (!isMoment(note)) place(note);
  return sheet;
}

function placeNote({ anchors, sheet, spareRows }: Drawing, scene: Scene, note: Note, suffix: Phrase): Cell | undefined {
  const anchor = note.moment === 'beat' ? undefined : anchors.get(note.at ?? '');
  const own = phraseOfNote(note);
  const withSuffix = (phrase: Phrase) => separated([phrase, suffix], span(note.text === '' ? ' ' : '  '));
  const plain = withSuffix(own);
  // The former cause goes to the left if that keeps the repair nearer to its place.
  const overhang = (anchor?.x ?? 0) + widthOf(plain) - sceneSize.width;
  if (anchor && suffix.length > 0 && note.text !== '' && overhang > widthOf(suffix) + 2 - anchor.x && overhang > 0) {
    const x = Math.max(0, anchor.x - widthOf(suffix) - 2);
    const cell = placeAt(sheet, separated([suffix, own], span('  ')), cellsBelow({ ...anchor, x }, widthOf(plain)));
    if (cell) return cell;
  }
  const near = cellsNear(anchor?.x ?? 0, spareRows);
  // A note that stands apart keeps its distance if it can, so that nobody reads it as a part of its neighbour.
  const anywhere = [...near.filter(({ x, y }) => x === 0 || sheet.isFree({ x: x - 2, y }, 2)), ...near];
  return (
    (anchor && placeAt(sheet, plain, cellsBelow(anchor, widthOf(plain)))) ??
    placeAt(sheet, withSuffix(phraseOfNote(note, nameAt(scene, note))), anywhere) ??
    // The place of a moment is marked, so its note is clear without the name.
    (isMoment(note) ? placeAt(sheet, plain, anywhere) : undefined)
  );
}

function placeAt(sheet: Sheet, phrase: Phrase, candidates: readonly Cell[]): Cell | undefined {
  const width = widthOf(phrase);
  const cell = candidates.find((each) => sheet.isFree(each, width));
  if (cell) sheet.write(cell, phrase);
  return cell;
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
