/** The command palette: finds actions, lessons, and parts and objects of the cluster by name. */

import { partsInOrder } from '../tutor/cluster/cluster-map.ts';
import { stateIn } from '../tutor/cluster/state-words.ts';
import type { Asking } from '../tutor/find.ts';
import { neutralise } from '../tutor/line.ts';
import { rank } from '../tutor/matching.ts';
import { placeOf, type Scene } from '../tutor/scene.ts';
import { textFor } from '../tutor/text/language.ts';
import { whyNot } from './availability.ts';
import { type ActionId, type Binding, keymap, type Place } from './input/keymap.ts';
import { openPanes } from './lesson-layout.ts';

export type Choice =
  | { readonly kind: 'action'; readonly action: ActionId; readonly key: string }
  | { readonly kind: 'command'; readonly line: string }
  | { readonly kind: 'lesson'; readonly id: string }
  | { readonly kind: 'part'; readonly id: string };

export interface PaletteRow {
  readonly choice: Choice;
  readonly label: string;
  /** The key of an action, or the kind of any other item. */
  readonly remark: string;
  /** Why it is not available now; empty if it is. */
  readonly whyNot: string;
  /** The text to search, in both languages. */
  readonly letters: string;
}

/** Actions that are not listed, such as cursor movement. */
const unnamed: ReadonlySet<ActionId> = new Set([
  'cancelFind',
  'down',
  'pageDown',
  'pageUp',
  'palette',
  'runMarked',
  'up',
]);

/** @returns the matches, best first; without a query, the most useful items for this screen */
export function paletteRows(scene: Scene, { editor }: Asking): readonly PaletteRow[] {
  const query = editor.line.trim();
  const actions = actionRows(scene);
  const rows = [
    ...actions.filter((row) => row.whyNot === ''),
    ...lessonRows(scene),
    ...partRows(scene),
    ...(query === '' ? [] : objectRows(scene)),
    ...actions.filter((row) => row.whyNot !== ''),
  ];
  return rank(rows, query, (row) => row.letters);
}

function actionRows(scene: Scene): PaletteRow[] {
  const place = placeOf({ ...scene, state: { ...scene.state, overlay: undefined } });
  const byUse = [...keymap].sort((a, b) => (a.footer ?? 100) - (b.footer ?? 100));
  const rows: PaletteRow[] = [];
  const seen = new Set<ActionId>();
  for (const { action } of byUse) {
    if (seen.has(action) || unnamed.has(action)) continue;
    seen.add(action);
    const binding = bindingNearest(action, place, byUse);
    if (binding) rows.push(...rowsOf(binding, scene));
  }
  return rows;
}

function bindingNearest(action: ActionId, place: Place, bindings: readonly Binding[]): Binding | undefined {
  const its = bindings.filter((binding) => binding.action === action);
  return its.find(({ places }) => places.includes(place)) ?? its[0];
}

/** @returns one row, or one per key if the keys have different effects */
function rowsOf({ action, keys, label, shown }: Binding, scene: Scene): PaletteRow[] {
  const { text, lesson } = scene;
  const why = whyNot(action, scene);
  const letters = [text.keys[label], textFor('en').keys[label], textFor('es').keys[label], text.find.also[label] ?? ''];
  const row = (key: string, remark: string, what = ''): PaletteRow => ({
    choice: { kind: 'action', action, key },
    label: what === '' ? text.keys[label] : what,
    remark,
    whyNot: why,
    letters: [what, ...letters].join(' ').trim(),
  });
  if (action === 'answer' && why === '') {
    const options = lesson?.question?.options ?? [];
    return options.map((option, index) => row(String(index + 1), String(index + 1), option.text));
  }
  if (action === 'focusPane' && why === '')
    return openPanes(scene).map((id, index) => row(`alt+${index + 1}`, `Alt-${index + 1}`, text.panes[id]));
  return [row(keys[0] ?? '', shown)];
}

function lessonRows({ text, allLessons }: Scene): PaletteRow[] {
  return allLessons.map(({ id, title, track, words = '', terms = '' }) => ({
    choice: { kind: 'lesson', id },
    label: title,
    remark: text.find.kinds.lesson,
    whyNot: '',
    letters: `${title} ${text.tracks[track] ?? ''} ${track} ${id} ${words} ${terms}`,
  }));
}

function partRows({ text, cluster }: Scene): PaletteRow[] {
  return partsInOrder(cluster.cluster()).map(({ id, state }) => ({
    choice: { kind: 'part', id },
    label: id,
    remark: `${stateIn(text, state)} · ${text.keys.xray}`,
    whyNot: '',
    letters: id,
  }));
}

function objectRows({ cluster, text }: Scene): PaletteRow[] {
  const { nodes, pods } = cluster.cluster();
  const row = (label: string, line: string): PaletteRow => ({
    choice: { kind: 'command', line },
    label: neutralise(label),
    remark: 'kubectl describe',
    whyNot: '',
    letters: label,
  });
  return [
    ...nodes.map(({ name }) => row(`node/${name}`, `kubectl describe node ${name}`)),
    ...pods.map(({ namespace, name }) =>
      row(`pod/${name} ${namespace}`, `kubectl describe pod ${name} -n ${namespace}`),
    ),
    ...objectsInside(cluster, text),
  ];
}

/** @returns a row for every API object, which opens its X-ray */
function objectsInside(cluster: Scene['cluster'], text: Scene['text']): PaletteRow[] {
  const parts = new Set(partsInOrder(cluster.cluster()).map(({ id }) => id));
  return cluster
    .subjects()
    .filter((id) => !parts.has(id))
    .map((id) => ({
      choice: { kind: 'part', id },
      label: neutralise(id),
      remark: text.keys.xray,
      whyNot: '',
      letters: `${id} ${text.keys.xray}`,
    }));
}
