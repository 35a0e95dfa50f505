/** The search for anything: the tutor's words and keys, lessons, the glossary's terms, and parts and objects of the cluster. */

import { partsInOrder } from '../../../cluster/cluster-map.ts';
import { describePart } from '../../../cluster/describe/describe-state.ts';
import { neutralise } from '../../../words/line.ts';
import { rank } from '../../../words/matching.ts';
import { isAtPrompt } from '../../core/common-state.ts';
import { wordsOf } from '../../core/tutor-words.ts';
import type { InputLine } from '../../prompt/find.ts';
import { findTerms } from '../../prompt/glossary-search.ts';
import { textFor } from '../text/text.ts';
import type { Action } from './action.ts';
import { screenContextOf } from './key-context.ts';
import { keymap } from './keymap.ts';
import type { ViewModel } from './view-model.ts';

interface PaletteRow {
  readonly action: Action;
  readonly label: string;
  /** The word or key of an action, or the kind of any other item. */
  readonly remark: string;
  /** More text to search, in both languages. */
  readonly letters: string;
}

/** @returns the matches, best first; without a query, the most useful items for this screen */
export function paletteRows(model: ViewModel, { editor }: InputLine, bindings = keymap): readonly PaletteRow[] {
  const query = editor.line.trim();
  const rows = [
    ...actionRows(model, bindings),
    ...(query === '' ? [] : termRows(model, query)),
    ...lessonRows(model),
    ...clusterRows(model, query),
  ];
  return rank(rows, query, ({ label, letters }) => `${label} ${letters}`);
}

function actionRows(model: ViewModel, bindings: typeof keymap): PaletteRow[] {
  const { policy, state, text } = model;
  const [en, es] = [textFor('en'), textFor('es')];
  if (isAtPrompt(model))
    return wordsOf(policy).map((word) => ({
      action: { kind: 'command', command: word.command, how: word[state.language] },
      label: `${word[state.language]}: ${text.wordsAbout[word.command]}`,
      remark: '',
      letters: `${word.en} ${word.es} ${en.wordsAbout[word.command]} ${es.wordsAbout[word.command]}`,
    }));
  const place = screenContextOf({ ...model, window: undefined });
  return bindings
    .filter(({ action, places, shown }) => places.includes(place) && action !== 'palette' && !/[ –…]/.test(shown))
    .map(({ keys: [name = ''], label, shown }) => ({
      action: { kind: 'key', name },
      label: text.keys[label],
      remark: shown,
      letters: `${en.keys[label]} ${es.keys[label]}`,
    }));
}

function termRows({ text }: ViewModel, query: string): PaletteRow[] {
  return findTerms(text.glossary, query).map(({ name }) => ({
    action: { kind: 'command', command: 'word', argument: name },
    label: name,
    remark: text.find.kinds.word,
    letters: query,
  }));
}

function lessonRows({ text, allLessons }: ViewModel): PaletteRow[] {
  return allLessons.map(({ id, subject, title, track, words = '', terms = '' }) => ({
    action: { kind: 'lesson', id },
    label: neutralise(subject === '' ? title : `${title} · ${subject}`),
    remark: text.find.kinds.lesson,
    letters: `${text.tracks[track] ?? ''} ${track} ${id} ${words} ${terms}`,
  }));
}

/** The components, and for a query also every API object. Each opens its X-ray. */
function clusterRows({ cluster, text }: ViewModel, query: string): PaletteRow[] {
  const states = new Map(partsInOrder(cluster.cluster()).map((part) => [part.id, describePart(part, text.language)]));
  return [...new Set([...states.keys(), ...(query === '' ? [] : cluster.subjects())])].map((id) => ({
    action: { kind: 'command', command: 'xray', argument: id },
    label: neutralise(id),
    remark: [states.get(id), text.places.xray].filter(Boolean).join(' · '),
    letters: '',
  }));
}
