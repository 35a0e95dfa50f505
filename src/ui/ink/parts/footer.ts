/** The last row of a screen without a prompt: an open filter, a message, or the most useful keys, always in the same order. */

import { isHelpShort } from '../../tutor/app/statechart/state.ts';
import { filterTarget } from '../../tutor/app/views/filtered-model.ts';
import { keyContextOf } from '../../tutor/app/views/key-context.ts';
import { footerBindings, type KeyContext } from '../../tutor/app/views/keymap.ts';
import type { Editor } from '../../tutor/prompt/shell/line-editor.ts';
import { cells, toWidth } from '../../words/line.ts';
import { joined, type Row } from '../rows.ts';
import type { TerminalModel } from '../terminal-model.ts';
import { withCursor } from './cursor.ts';

/** @param margin  stands before the keys, on a screen that is centred */
export function footerRow(model: TerminalModel, margin = ''): Row {
  const { state, text, theme } = model;
  const { asking, filters } = state.find;
  const target = filterTarget(model);
  const place = keyContextOf(model);
  if (asking && asking.kind !== 'palette') {
    const label =
      asking.kind === 'name' ? text.sandbox.name : `${theme.paint('key', '/')} ${text.find.filters[target]}`;
    return keysRow(
      ` ${label}: ${withCursor(scrolled(asking.editor, state.width - cells(label) - 6), theme)} `,
      place,
      model,
    );
  }
  const message = (state.message || state.sticky).replaceAll('\n', ' ');
  if (message !== '')
    return { text: toWidth(` ${theme.paint('warn', '▲')} ${message.replaceAll('`', '')}`, state.width) };
  // An active filter stays visible; otherwise, filtered items would seem to be missing.
  if (!asking && filters[target]) {
    const filter = theme.paint('bold', `/ ${text.find.filters[target]}: ${filters[target]}`);
    return keysRow(` ${filter}  ${theme.paint('key', 'Esc')} ${theme.paint('dim', text.find.clear)} `, place, model);
  }
  return keysRow(margin, place, model);
}

/** A long line loses its beginning, so that the cursor stays within `width`. */
function scrolled(editor: Editor, width: number): Editor {
  const hidden = editor.cursor - width;
  return hidden > 0 ? { ...editor, line: `…${editor.line.slice(hidden)}`, cursor: width + 1 } : editor;
}

/** @returns the row with as many of the pieces as fit */
function filled(start: Row, pieces: readonly Row[], width: number): Row {
  return pieces.reduce(
    (row, piece) => (cells(row.text) + cells(piece.text) <= width ? joined(row, piece) : row),
    start,
  );
}

function keysRow(start: string, place: KeyContext, model: TerminalModel): Row {
  const { state, text, theme } = model;
  const bindings = footerBindings(place).filter(({ action }) => action !== 'fullHelp' || isHelpShort(model));
  const keys = bindings.map(({ keys: [first = '', second = first], label, shown }) => {
    const name = label === 'examBegin' && model.unfinishedExam ? text.exam.continueKey : text.keys[label];
    const painted = ` ${theme.paint('key', shown)} ${theme.paint('dim', name)} `;
    // Of two keys such as `← →`, the second one is meant unless the first one is hit.
    const edge = shown.includes(' ') ? shown.indexOf(' ') + 2 : cells(painted);
    const spot = (from: number, to: number, name: string) => ({ from, to, click: { kind: 'key' as const, name } });
    return {
      text: painted,
      spots: /[–…]/.test(shown) ? [] : [spot(0, edge, first), spot(edge, cells(painted), second)],
    };
  });
  // The help lists the keys that find no room, so it always has its own, at the end.
  const help = keys[bindings.findIndex(({ action }) => action === 'help')] ?? { text: '' };
  const others = keys.filter((key) => key !== help);
  return filled(filled({ text: start }, others, state.width - cells(help.text)), [help], state.width);
}
