/** The search for anything: the tutor's words and keys, lessons, the glossary's terms, and parts and objects of the cluster. */
import { partsInOrder } from '../../tutor/cluster/cluster-map.ts';
import { stateIn } from '../../tutor/cluster/state-words.ts';
import type { InputLine } from '../../tutor/find.ts';
import type { Action } from '../../tutor/input/action.ts';
import { screenContextOf } from '../../tutor/input/key-context.ts';
import { keymap } from '../../tutor/input/keymap.ts';
import { findTerms } from '../../tutor/lessons/home-choices.ts';
import { ends, firstAround, neutralise } from '../../tutor/line.ts';
import { rank } from '../../tutor/matching.ts';
import { textFor } from '../../tutor/text/language.ts';
import { isAtPrompt } from '../../tutor/view-model.ts';
import { wordsOf } from '../../tutor/words.ts';
import type { TerminalModel } from '../terminal-model.ts';
import { withCursor } from '../work/output.ts';
import { inside, type PaneView } from './pane.ts';

export interface PaletteRow {
  readonly click: Action;
  readonly label: string;
  /** The word or key of an action, or the kind of any other item. */
  readonly remark: string;
  /** More text to search, in both languages. */
  readonly letters: string;
}

/** Further matches need a longer query. */
const maxRows = 16;

/** @returns the matches, best first; without a query, the most useful items for this screen */
export function paletteRows(model: TerminalModel, { editor }: InputLine, bindings = keymap): readonly PaletteRow[] {
  const query = editor.line.trim();
  const rows = [
    ...actionRows(model, bindings),
    ...(query === '' ? [] : termRows(model, query)),
    ...lessonRows(model),
    ...clusterRows(model, query),
  ];
  return rank(rows, query, ({ label, letters }) => `${label} ${letters}`);
}

/** @returns the pane, and for each of its lines the index of the row on it */
export function paletteLayout(
  model: TerminalModel,
  asking: InputLine,
): { pane: PaneView; indexes: readonly (number | undefined)[] } {
  const { state, theme, text } = model;
  const size = { width: state.width, height: Math.min(state.height - 2, maxRows + 4) };
  const room = inside(size.width, size.height);
  const rows = paletteRows(model, asking);
  const first = firstAround(asking.row, rows.length, room.height - 2);
  const shown = rows.slice(first, first + room.height - 2);
  const list = shown.map(({ label, remark }, at) =>
    first + at === asking.row
      ? theme.paint('selected', ends(` ▸ ${label}`, ` ${remark} `, room.width))
      : ends(`   ${label}`, theme.paint('dim', ` ${remark} `), room.width),
  );
  const lines = [
    `${theme.paint('key', ':')} ${withCursor(asking.editor, theme)}`,
    '',
    ...(list.length > 0 ? list : [theme.paint('dim', text.find.none)]),
  ];
  return {
    pane: { ...size, title: text.find.palette, remark: text.find.found(rows.length), isFocused: true, lines },
    indexes: [undefined, undefined, ...shown.map((_, at) => first + at)],
  };
}

function actionRows(model: TerminalModel, bindings: typeof keymap): PaletteRow[] {
  const { policy, state, text } = model;
  const [en, es] = [textFor('en'), textFor('es')];
  if (isAtPrompt(model))
    return wordsOf(policy).map((word) => ({
      click: { kind: 'command', command: word.command, how: word[state.language] },
      label: `${word[state.language]}: ${text.wordsAbout[word.command]}`,
      remark: '',
      letters: `${word.en} ${word.es} ${en.wordsAbout[word.command]} ${es.wordsAbout[word.command]}`,
    }));
  const place = screenContextOf({ ...model, window: undefined });
  return bindings
    .filter(({ action, places, shown }) => places.includes(place) && action !== 'palette' && !/[ –…]/.test(shown))
    .map(({ keys: [name = ''], label, shown }) => ({
      click: { kind: 'key', name },
      label: text.keys[label],
      remark: shown,
      letters: `${en.keys[label]} ${es.keys[label]}`,
    }));
}

function termRows({ text }: TerminalModel, query: string): PaletteRow[] {
  return findTerms(text, query).map(({ name }) => ({
    click: { kind: 'command', command: 'word', argument: name },
    label: name,
    remark: text.find.kinds.word,
    letters: query,
  }));
}

function lessonRows({ text, allLessons }: TerminalModel): PaletteRow[] {
  return allLessons.map(({ id, subject, title, track, words = '', terms = '' }) => ({
    click: { kind: 'lesson', id },
    label: neutralise(subject === '' ? title : `${title} · ${subject}`),
    remark: text.find.kinds.lesson,
    letters: `${text.tracks[track] ?? ''} ${track} ${id} ${words} ${terms}`,
  }));
}

/** The components, and for a query also every API object. Each opens its X-ray. */
function clusterRows({ cluster, text }: TerminalModel, query: string): PaletteRow[] {
  const states = new Map(partsInOrder(cluster.cluster()).map(({ id, state }) => [id, stateIn(text, state)]));
  return [...new Set([...states.keys(), ...(query === '' ? [] : cluster.subjects())])].map((id) => ({
    click: { kind: 'command', command: 'xray', argument: id },
    label: neutralise(id),
    remark: [states.get(id), text.keys.xray].filter(Boolean).join(' · '),
    letters: '',
  }));
}
