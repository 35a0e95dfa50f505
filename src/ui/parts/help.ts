/** The rows and lines of the help: all keys, beginning with those of the current place. */

import { cells, toWidth, wrap } from '../../tutor/line.ts';
import { holds } from '../../tutor/matching.ts';
import { placeOf, type Scene } from '../../tutor/scene.ts';
import { textFor } from '../../tutor/text/language.ts';
import type { Health } from '../../tutor/view.ts';
import { type Binding, keymap, type Place } from '../input/keymap.ts';
import { podSign } from '../map/sketch.ts';

const placeOrder: readonly Place[] = [
  'home',
  'reading',
  'question',
  'shell',
  'lesson',
  'map',
  'xray',
  'timeline',
  'presented',
  'why',
  'menu',
  'examStart',
  'examShell',
  'exam',
  'examResult',
  'anywhere',
];
const legendOrder: readonly Health[] = ['good', 'working', 'warning', 'broken', 'off', 'unknown', 'untold'];
/** Minimum width for two columns of keys. */
const wide = 100;

export interface HelpRow {
  readonly place: Place;
  readonly binding: Binding;
}

/** @returns the keys that match the filter, in display order */
export function helpRows({ state, text }: Pick<Scene, 'lesson' | 'state' | 'text'>, here: Place): readonly HelpRow[] {
  const query = state.find.filters.help ?? '';
  // List a key that works in several places only once, in the first.
  const said = new Set<Binding>();
  return [here, ...placeOrder.filter((place) => place !== here)].flatMap((place) =>
    keymap
      .filter((binding) => {
        const { places, label, shown } = binding;
        if (!places.includes(place) || said.has(binding)) return false;
        said.add(binding);
        const words = [textFor('en').keys[label], textFor('es').keys[label], text.find.also[label] ?? ''];
        return holds(`${shown} ${words.join(' ')} ${text.places[place]}`, query);
      })
      .map((binding) => ({ place, binding })),
  );
}

/** @returns the place from which the help was opened */
export function placeBelow(scene: Pick<Scene, 'lesson' | 'state'>): Place {
  return placeOf({ ...scene, state: { ...scene.state, overlay: undefined } });
}

/** @returns all lines, and which of them is selected */
export function helpLines(scene: Scene, width: number): { lines: string[]; markedLine: number } {
  const { state, theme, text } = scene;
  const here = placeBelow(scene);
  const rows = helpRows(scene, here);
  const marked = rows[Math.min(state.find.helpRow, rows.length - 1)];
  const isFiltered = (state.find.filters.help ?? '') !== '';
  if (rows.length === 0) return { lines: [theme.paint('dim', text.find.none)], markedLine: 0 };
  const columnWidth = width >= wide ? Math.floor(width / 2) : width;
  const sections = [...new Set(rows.map(({ place }) => place))].map((place) => [
    theme.paint('heading', text.places[place]),
    ...rows
      .filter((row) => row.place === place)
      .map((row) =>
        keyLine(row.binding.shown, text.keys[row.binding.label], columnWidth - 2, { theme }, row === marked),
      ),
    '',
  ]);
  if (!isFiltered) {
    const editing = text.editorKeys.map(([keys, what]) => keyLine(keys, what, columnWidth - 2, { theme }));
    sections.splice(1, 0, [theme.paint('heading', text.help.legend), ...legend(scene, columnWidth - 2), '']);
    sections.push([theme.paint('heading', text.help.editor), ...editing, '']);
  }
  const intro = isFiltered ? [] : [...wrap(text.help.intro, width), ''];
  const lines = [...intro, ...(width >= wide ? inColumns(sections, columnWidth) : sections.flat())];
  return { lines, markedLine: marked === rows[0] ? 0 : lines.findIndex((line) => line.includes('▸')) };
}

function inColumns(sections: readonly (readonly string[])[], columnWidth: number): string[] {
  const half = Math.ceil(sections.flat().length / 2);
  const left: string[] = [];
  const rest = [...sections];
  while (rest.length > 0 && left.length < half) left.push(...(rest.shift() ?? []));
  const right = rest.flat();
  return Array.from(
    { length: Math.max(left.length, right.length) },
    (_, row) => toWidth(left[row] ?? '', columnWidth) + toWidth(right[row] ?? '', columnWidth),
  );
}

function keyLine(keys: string, what: string, width: number, { theme }: Pick<Scene, 'theme'>, isMarked = false): string {
  const column = toWidth(keys, keys.length > 10 ? 22 : 10);
  return isMarked
    ? theme.paint('selected', toWidth(`▸ ${column} ${what}`, width))
    : toWidth(`  ${theme.paint('key', column)} ${what}`, width);
}

function legend({ theme, text }: Scene, width: number): string[] {
  const signs = legendOrder.map((health) => theme.state(health, text.cluster.legend[health]));
  const pods = Object.entries(text.cluster.podSigns).map(([state, words]) => {
    const { glyph, style } = podSign({ health: 'working', state });
    return `${theme.paint(style, glyph)} ${words}`;
  });
  return [...inRows(signs, width), ...inRows(pods, width)];
}

/** Arranges the items in rows, as many per row as fit. */
function inRows(items: readonly string[], width: number): string[] {
  const rows: string[] = [];
  let row = '';
  for (const item of items) {
    if (row !== '' && cells(row) + 3 + cells(item) > width) {
      rows.push(row);
      row = '';
    }
    row += row === '' ? `  ${item}` : `   ${item}`;
  }
  return [...rows, row];
}
