/** A key and what it does, as something to click. */
import { type Row, rowsFrom } from '../rows.ts';
import type { TerminalModel } from '../terminal-model.ts';

/** Enter is the main offer, so it looks like a button. */
export function offerRow(key: string, action: string, { text, theme }: TerminalModel): Row {
  const painted =
    key === 'enter'
      ? theme.paint('success', ` ${text.prompt.enter} ▸ ${action} `)
      : `${theme.paint('key', key)} ${theme.paint('dim', `▸ ${action}`)}`;
  return rowsFrom([painted], { kind: 'key', name: key })[0] ?? { text: painted };
}
