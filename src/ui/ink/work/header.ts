/** The first row of the working screen: the title at the left, and the place in the lesson and `help` at the right. */

import { type HeaderItem, headerOf } from '../../tutor/app/views/header.ts';
import { successOf } from '../../tutor/modes/lesson/to-do.ts';
import { seriesModeOf } from '../../tutor/modes/practice/practice-view.ts';
import { cells, clip, neutralise } from '../../words/line.ts';
import { paintCell } from '../blocks/terminal-lines.ts';
import { joined, type Row } from '../rows.ts';
import type { TerminalModel } from '../terminal-model.ts';
import { listed, wordButton } from './words.ts';

/** A narrower header has room only for a lesson's title. */
const subjectFrom = 120;

export function workHeader(model: TerminalModel): Row {
  const { items } = headerOf(model);
  const others = items.filter(({ role }) => role !== 'title' && role !== 'subject');
  const help = model.policy.hasHelpInHeader ? [wordButton('help', model)] : [];
  const success = model.lesson?.isFinished ? successOf(model) : undefined;
  const ending = success === undefined ? [] : [model.theme.paint('success', ` ${success} `)];
  const right = listed([...ending, ...others.map((item) => paintItem(item, model)), ...help], model);
  const room = model.state.width - 2 - cells(right.text);
  const left = { text: clip(titleOf(items, model), room - 2) };
  return joined(left, ' '.repeat(Math.max(0, room - cells(left.text))), right);
}

function titleOf(items: readonly HeaderItem[], { lesson, policy, state, theme }: TerminalModel): string {
  const textOf = (wanted: HeaderItem['role']) => items.find(({ role }) => role === wanted)?.text ?? '';
  // A lesson's text says what it is about. The subject of an exam's task is where to work.
  const hasSubject = policy.texts !== 'lesson' || seriesModeOf(lesson) !== undefined || state.width >= subjectFrom;
  const { title, symptom } = lesson?.ticket ?? { title: textOf('title'), symptom: hasSubject ? textOf('subject') : '' };
  const rest = symptom === '' ? '' : ` · ${neutralise(symptom)}`;
  return theme.paint('heading', neutralise(title)) + (lesson?.ticket ? rest : theme.paint('dim', rest));
}

function paintItem(item: HeaderItem, { theme }: TerminalModel): string {
  if (item.role === 'clock') return paintCell(item.cell, theme);
  if (item.role === 'countdown') return theme.paint(item.isUrgent ? 'warn' : 'bold', item.text);
  return theme.paint('dim', neutralise(item.short ?? item.text));
}
