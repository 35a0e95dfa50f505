/** The rows of the X-ray: a rule with its tabs, the visible lines of the open tab, and the output below a rule with its keys. */

import type { Inspection } from '../../pictures/xray/inspection.ts';
import { footerBindings } from '../../tutor/app/views/keymap.ts';
import { cells, toWidth } from '../../words/line.ts';
import { button, joined, type Row, rowsFrom, toHeight } from '../rows.ts';
import type { TerminalModel } from '../terminal-model.ts';
import { labelMargin, ruleRow } from '../work/rule.ts';
import { shellRows } from '../work/shell-place.ts';
import { markWidth } from './compose-tab.ts';
import { type OpenTab, openTab } from './open-tab.ts';
import { windowOf } from './tab-lines.ts';

/** Minimum length of a shortened title. */
const shortest = 2;

/** @returns exactly `height` rows */
export function xrayRows(model: TerminalModel, height: number): Row[] {
  const { state, text, theme } = model;
  const open = openTab(model);
  if (!open) return toHeight([ruleRow({}, state.width - 2, theme), { text: text.xray.none }], height);
  const { head, rows, tab } = open;
  const { marked, top } = windowOf(tab, state.xray.reading, rows);
  const body = tab.lines.slice(top, top + rows).map((line, at): Row => {
    if (!tab.links?.size) return { text: line };
    const argument = tab.links.get(top + at);
    const selected = () =>
      `${theme.paint('key', '❯')} ${theme.paint('selected', toWidth(line, state.width - 2 - markWidth))}`;
    const shown = top + at === marked ? selected() : `  ${line}`;
    return argument === undefined ? { text: shown } : button(shown, { kind: 'command', command: 'xray', argument });
  });
  return toHeight([tabRule(open.inspection, placeInTab(open, top, model), model), ...rowsFrom(head), ...body], height);
}

/** @returns the filter, and for example `12–30/200` unless all lines are visible */
function placeInTab({ rows, tab: { lines } }: OpenTab, top: number, { state, theme }: TerminalModel): string {
  const filter = state.find.filters.xray;
  const place = lines.length > rows && `${top + 1}–${Math.min(lines.length, top + rows)}/${lines.length}`;
  return [filter && theme.paint('bold', `/ ${filter}`), place && theme.paint('dim', place)].filter(Boolean).join('  ');
}

/** Draws `─ states ┤ raft log ├ config ───── 12–30/200 ──`. */
function tabRule({ tabs, view }: Inspection, place: string, { state, text, theme }: TerminalModel): Row {
  const width = state.width - 2;
  const border = (characters: string) => theme.paint('border', characters);
  const titles = tabs.map((tab) => text.xray.tabs[tab]);
  // A filter hides rows, so the titles make room for it.
  const reserved = state.find.filters.xray ? Math.min(width / 2, cells(place) + 2 * labelMargin) : 0;
  const { gap, names } = fitted(titles, tabs.indexOf(view.kind), width - 1 - reserved);
  const buttons = tabs.map((tab, at) => {
    const name = names[at] ?? '';
    const open = `${border('┤')}${gap}${theme.paint('heading', name)}${gap}${border('├')}`;
    return button(tab === view.kind ? open : ` ${theme.paint('dim', name)}${gap}`, { kind: 'tab', tab });
  });
  const start = joined(border('─'), ...buttons);
  const room = Math.max(0, width - cells(start.text));
  return joined(start, ruleRow({ right: place === '' ? undefined : { text: place } }, room, theme));
}

/** Removes the space around the titles, then shortens the longest ones until all fit, but never that of the open tab. */
function fitted(titles: readonly string[], open: number, room: number): { names: string[]; gap: string } {
  const names = [...titles];
  const taken = (around: number) => names.reduce((sum, name) => sum + cells(name) + around, 2);
  if (taken(2) <= room) return { names, gap: ' ' };
  while (taken(1) > room) {
    const lengths = names.map((name, at) => (at === open ? 0 : cells(name)));
    const longest = lengths.indexOf(Math.max(...lengths));
    if ((lengths[longest] ?? 0) <= shortest) break;
    names[longest] = names[longest]?.slice(0, -1) ?? '';
  }
  return { names, gap: '' };
}

/** @param height  with the rule, which names as many of the X-ray's keys as fit */
export function outputBelowXRay(model: TerminalModel, height: number): Row[] {
  const { state, text, theme } = model;
  const width = state.width - 2;
  const [close = '', ...others] = footerBindings('xray').map(
    ({ label, shown }) => `${theme.paint('key', shown)} ${theme.paint('dim', text.keys[label])}`,
  );
  const choices = others.map((_, dropped) => others.slice(0, others.length - dropped).join('   '));
  const left = choices.find((keys) => cells(keys + close) + 2 * labelMargin <= width);
  const rule = ruleRow({ left, right: button(close, { kind: 'close' }) }, width, theme);
  return [rule, ...shellRows(model, { width, height }).slice(1)].slice(0, height);
}
