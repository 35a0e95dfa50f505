/** Finds what a click or a tap means, from the same layout that the screens are drawn from. */

import type { Action } from '../../tutor/app/views/action.ts';
import { menuRows } from '../../tutor/modes/sandbox/menu.ts';
import { pagerViewOf } from '../../tutor/prompt/pager/pager-view.ts';
import { firstAround } from '../../words/line.ts';
import { bigScreenClick } from '../big-screen/big-screen.ts';
import { bigScreenFooter } from '../big-screen/edges.ts';
import { screenRoom } from '../pane.ts';
import { footerRow } from '../parts/footer.ts';
import { listScreenRows } from '../parts/list.ts';
import { pagerStatusRow } from '../parts/pager-status.ts';
import { paletteLayout } from '../parts/palette.ts';
import { skillRows } from '../parts/skills/skills.ts';
import { welcomeRows } from '../parts/welcome.ts';
import { clickAt } from '../rows.ts';
import type { TerminalModel } from '../terminal-model.ts';
import { documentClick } from '../text-editor/draw-document.ts';
import { actionRows } from '../work/action.ts';
import { withoutTypedLine, workClick } from '../work/click.ts';
import { editorPanes } from '../work/editor-panes.ts';
import { isWorkScreen } from '../work/work-layout.ts';
import { outputBelowXRay, xrayRows } from '../xray/tab-pane.ts';
import { xrayLayout } from '../xray/xray-layout.ts';

/** The first cell inside a pane below the header. */
const corner = { row: 2, column: 2 };

export function actionAt(model: TerminalModel, row: number, column: number): Action | undefined {
  const { screen, state, window } = model;
  const overlay = model.overlay === 'map' ? undefined : model.overlay;
  const { asking } = state.find;
  if (overlay === 'editor' && !window) return inEditor(model, row, column);
  if (overlay === 'pager' && !window) return inPager(model, row, column);
  if (screen === 'welcome' && !overlay && !window && !asking) return clickAt(welcomeRows(model)[row], column);
  const isOnBigScreen = screen === 'talk' && !overlay && !window;
  if (row === state.height - 1 && (asking || !isWorkScreen(model)))
    return clickAt((isOnBigScreen ? bigScreenFooter : footerRow)(model), column);
  if (asking?.kind === 'palette') {
    const index = paletteLayout(model, asking).indexes[row - corner.row];
    return index === undefined ? undefined : { kind: 'row', list: 'palette', index };
  }
  if (window || asking?.kind === 'name') return undefined;
  if (overlay === 'xray') return inXRay(model, row, column);
  if (overlay === 'menu') {
    const { length } = menuRows(model);
    const { height } = screenRoom(state);
    const index = firstAround(state.menu.row, length, height) + row - corner.row;
    if (row < corner.row || row >= corner.row + height || index >= length) return undefined;
    return { kind: 'row', list: 'menu', index };
  }
  if (overlay || screen === 'examStart' || screen === 'examResult') return undefined;
  if (screen === 'skills') return clickAt(skillRows(model)[row - 1], column);
  if (screen === 'list') return clickAt(listScreenRows(model)[row], column);
  return (model.policy.isScripted ? bigScreenClick : workClick)(model, row, column);
}

function inXRay(model: TerminalModel, row: number, column: number): Action | undefined {
  const { output, pane, toDo } = xrayLayout(model);
  const rows = [...xrayRows(model, pane), ...outputBelowXRay(model, output)];
  const click = clickAt(
    [...rows, ...(toDo > 0 ? actionRows(model, model.state.width - 2).slice(-toDo) : [])][row - 1],
    column - 1,
  );
  return withoutTypedLine(click, model);
}

function inPager({ state, terminal, theme }: TerminalModel, row: number, column: number): Action | undefined {
  if (!terminal?.pager || row !== state.height - 1) return undefined;
  return clickAt(pagerStatusRow(pagerViewOf(terminal.pager, state.language), state.width, theme), column);
}

function inEditor(model: TerminalModel, row: number, column: number): Action | undefined {
  const { document, language } = model.state;
  const { height, top, width } = editorPanes(model);
  if (!document || row < top) return undefined;
  const hit = documentClick(document, width, height, row - top, column, language);
  if (hit && 'key' in hit) return { kind: 'key', name: hit.key };
  return hit && { kind: 'cursor', line: hit.line, column: hit.column };
}
