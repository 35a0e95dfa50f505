/** Paints the first row of the work screen: the title and the subject at the left, and the other items at the right. */
import { ends, neutralise } from '../../tutor/line.ts';
import { type HeaderItem, headerOf } from '../../tutor/views/header.ts';
import { paintCell } from '../blocks/terminal-lines.ts';
import type { Row } from '../rows.ts';
import type { TerminalModel } from '../terminal-model.ts';

const phoneWidth = 60;

export function workHeader(model: TerminalModel): Row {
  const { items } = headerOf(model);
  const isLeft = ({ role }: HeaderItem) => role === 'title' || role === 'subject';
  const left = items.filter(isLeft).map((item) => paintItem(item, model));
  const right = items.filter((item) => !isLeft(item)).map((item) => paintItem(item, model));
  return { text: ends(` ${left.join('')}`, ` ${right.join('  ')} `, model.state.width) };
}

function paintItem(item: HeaderItem, { state, theme }: TerminalModel): string {
  if (item.role === 'clock') return paintCell(item.cell, theme);
  if (item.role === 'countdown') return theme.paint(item.isUrgent ? 'warn' : 'bold', item.text);
  const text = neutralise(state.width < phoneWidth ? (item.short ?? item.text) : item.text);
  return item.role === 'title'
    ? theme.paint('heading', text)
    : theme.paint('dim', item.role === 'subject' ? ` · ${text}` : text);
}
