/** The first row of a screen. */

import { clockCell } from '../../tutor/app/views/header.ts';
import { cells, ends } from '../../words/line.ts';
import { paintCell } from '../blocks/terminal-lines.ts';
import type { TerminalModel } from '../terminal-model.ts';
import type { Theme } from '../theme.ts';

/** Space for the program's name and the clock. */
const roomForOthers = 48;

/** ` k8s-descompuesto · what … right` */
export function headerLine(what: string, right: string, width: number, theme: Theme): string {
  const isShort = what !== '' && (width < 70 || cells(what) > width - roomForOthers);
  const name = theme.paint('heading', isShort ? ' k8s' : ' k8s-descompuesto');
  const left = what === '' ? name : `${name} ${theme.paint('dim', '·')} ${what}`;
  return ends(left, ` ${right} `, width);
}

export function composeClock({ cluster, text, theme }: TerminalModel): string {
  return paintCell(clockCell(cluster.clock(), text), theme);
}
