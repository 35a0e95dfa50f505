/** Finds what a tap or click means from the text under it: a key in the footer, a tab, a row of a list, an option or a command of the lesson. */
import { homeChoices } from '../../tutor/lessons/home-choices.ts';
import { menuRows } from '../../tutor/menu.ts';
import { placeOf, type Scene } from '../../tutor/scene.ts';
import { hasOnePane } from '../lesson-layout.ts';
import { paletteRows } from '../palette.ts';
import { footerBindings, type Place } from './keymap.ts';

export interface Tap {
  /** The text on the screen. */
  readonly rows: readonly string[];
  readonly row: number;
  readonly column: number;
}

export type Tapped =
  | { readonly kind: 'key'; readonly name: string }
  /** A row of the list on the screen. */
  | { readonly kind: 'row'; readonly index: number }
  | { readonly kind: 'option'; readonly number: number }
  | { readonly kind: 'command'; readonly line: string }
  | { readonly kind: 'prompt' };

export function tappedOn(scene: Scene, tap: Tap): Tapped | undefined {
  const { state } = scene;
  if (tap.row === state.height - 1) return inFooter(scene, tap) ?? namedKey(tap);
  if (state.overlay) return undefined;
  const labels = listOn(scene);
  if (labels) return inList(labels, paneText(tap));
  if (state.screen === 'xray') return tap.row <= 2 ? numberedTab(tap, '') : undefined;
  const prompt = state.terminal.prompt.trimEnd();
  if (prompt !== '' && paneText(tap).startsWith(prompt)) return { kind: 'prompt' };
  if (state.screen !== 'lesson') return namedKey(tap);
  if (hasOnePane(state) && tap.row === 1) return numberedTab(tap, 'alt+');
  const { doneNext, readNext } = scene.text.lesson;
  if ([doneNext('→'), readNext('→')].includes(paneText(tap))) return { kind: 'key', name: 'right' };
  return inCommand(scene, tap) ?? namedKey(tap) ?? inOption(scene, tap);
}

function inFooter(scene: Scene, { rows, row, column }: Tap): Tapped | undefined {
  const { asking } = scene.state.find;
  const place: Place = asking ? (asking.kind === 'palette' ? 'palette' : 'filter') : placeOf(scene);
  for (const { keys, label, shown } of footerBindings(place)) {
    const words = ` ${shown} ${scene.text.keys[label]} `;
    const at = `${rows[row]} `.indexOf(words);
    if (at < 0 || column < at || column >= at + words.length) continue;
    // `1–9` names no single key.
    if (/[–…]/.test(shown)) return undefined;
    // Of two keys such as `← →`, the second one is meant unless the first one is hit.
    const isSecond = shown.includes(' ') && column > at + 1 + shown.indexOf(' ');
    return { kind: 'key', name: keys[isSecond ? 1 : 0] ?? '' };
  }
  return undefined;
}

/** A function key in a sentence: `F6 to go on.` */
function namedKey({ rows, row, column }: Tap): Tapped | undefined {
  const found = matchAt(rows[row] ?? '', /\bF[1-8]\b(?: \p{L}+){0,3}/gu, column);
  return found === undefined ? undefined : { kind: 'key', name: found.slice(0, 2).toLowerCase() };
}

/** A tab in a row such as `1 Lesson  2 Cluster`. */
function numberedTab({ rows, row, column }: Tap, prefix: string): Tapped | undefined {
  const found = matchAt(rows[row] ?? '', / [1-9] \p{L}+/gu, column);
  return found === undefined ? undefined : { kind: 'key', name: `${prefix}${found[1]}` };
}

function matchAt(line: string, pattern: RegExp, column: number): string | undefined {
  return [...line.matchAll(pattern)].find(
    (match) => column >= match.index && column <= match.index + match[0].length,
  )?.[0];
}

/** @returns the labels of the list on the screen; undefined if it has none */
function listOn(scene: Scene): readonly string[] | undefined {
  const { state, text } = scene;
  const { asking } = state.find;
  if (asking?.kind === 'palette') return paletteRows(scene, asking).map(({ label }) => label);
  if (state.screen === 'menu') return menuRows(scene).map(({ label }) => label);
  if (state.screen !== 'home') return undefined;
  return homeChoices(scene).map((choice) => {
    if (choice.kind === 'lesson') return choice.lesson.title;
    if (choice.kind === 'path') return text.learning.arrangements[choice.path];
    return choice.kind === 'exam' ? text.exam.title : text.home.sandbox;
  });
}

function inList(labels: readonly string[], line: string): Tapped | undefined {
  const words = line.replace(/^[▸○◐✓◆» ]+/, '');
  const [beforeCut = ''] = words.split('…');
  const isCut = beforeCut !== words && beforeCut !== '';
  const fitting = labels.filter(
    (label) => `${words} `.startsWith(`${label} `) || (isCut && label.startsWith(beforeCut)),
  );
  const [longest] = fitting.sort((a, b) => b.length - a.length);
  return longest === undefined ? undefined : { kind: 'row', index: labels.indexOf(longest) };
}

/** A command begins with `$`, and a long one continues in the rows below. */
function inCommand({ lesson }: Scene, tap: Tap): Tapped | undefined {
  const paragraph = paragraphAt(tap, (line) => line.startsWith('$ '));
  if (!paragraph || !lesson) return undefined;
  const compact = (text: string) => text.replace(/[\s\\]/g, '');
  const shown = compact(paragraph.join('').slice(1));
  const inTexts = [lesson.text, ...lesson.hints].flatMap((text) => [...text.matchAll(/^\$ (.*)$/gm)]);
  const commands = [...lesson.commands, ...inTexts.map(([, line = '']) => line)].sort((a, b) => b.length - a.length);
  // The end of the command may be scrolled out of sight.
  const line =
    commands.find((command) => shown.startsWith(compact(command))) ??
    commands.find((command) => compact(command).startsWith(compact(paragraph[0]?.slice(1) ?? '')));
  return line === undefined ? undefined : { kind: 'command', line };
}

function inOption({ lesson }: Scene, tap: Tap): Tapped | undefined {
  const numbered = /^[✓✗]? ?([1-9]) {2}\S/;
  const [first = ''] = paragraphAt(tap, (line) => numbered.test(line)) ?? [];
  const number = numbered.exec(first)?.[1];
  return number === undefined || !lesson?.question ? undefined : { kind: 'option', number: Number(number) };
}

/** @returns the rows around the tap, from the nearest first row above it to the next one or an empty row; undefined without a first row */
function paragraphAt(tap: Tap, isFirst: (line: string) => boolean): readonly string[] | undefined {
  const lineAt = (row: number) => paneText({ ...tap, row });
  let top = tap.row;
  while (lineAt(top) !== '' && !isFirst(lineAt(top))) top--;
  if (lineAt(top) === '') return undefined;
  const lines = [lineAt(top)];
  for (let row = top + 1; lineAt(row) !== '' && !isFirst(lineAt(row)); row++) lines.push(lineAt(row));
  return lines;
}

/** @returns the text between the borders to the left and right of the tap; empty outside a pane */
function paneText({ rows, row, column }: Tap): string {
  const line = rows[row] ?? '';
  const [left, right] = [line.lastIndexOf('│', column), line.indexOf('│', column + 1)];
  return left < 0 || right < 0 ? '' : line.slice(left + 1, right).trim();
}
