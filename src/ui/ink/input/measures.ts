/** Measures the terminal's screens for the keys that move and scroll, with the layouts from which the screens are drawn. */
import type { Measures } from '../../tutor/app/views/view-port.ts';
import { bigScreenOf } from '../big-screen/big-screen.ts';
import { screenRoom } from '../pane.ts';
import { examPage } from '../parts/exam/exam.ts';
import { listScreenRows } from '../parts/list.ts';
import { paletteLayout } from '../parts/palette.ts';
import { traceLines } from '../parts/trace.ts';
import { whyLines } from '../parts/why.ts';
import { windowPane } from '../parts/window.ts';
import type { TerminalModel } from '../terminal-model.ts';
import { documentRows } from '../text-editor/draw-document.ts';
import { editorPanes } from '../work/editor-panes.ts';
import { scrollOf } from '../work/shell-place.ts';
import { workLayout } from '../work/work-layout.ts';
import { openTab } from '../xray/open-tab.ts';
import { moveBy, windowOf } from '../xray/tab-lines.ts';

const heightsOf = (items: readonly (readonly string[])[]) => items.map((lines) => lines.length);
const shown = (indexes: readonly (number | undefined)[]) => indexes.filter((index) => index !== undefined);

/** @param look  returns what the screen shows now */
export function terminalMeasures(look: () => TerminalModel): Measures {
  return {
    paneRows: () => screenRoom(look().state).height,
    editorRows: () => documentRows(editorPanes(look()).height),
    paletteRows: (line) => shown(paletteLayout(look(), line).indexes).length,
    windowLines: () => windowPane(look()).lines.length,
    examPage() {
      const { lines, height } = examPage(look());
      return { lines: lines.length, inView: height - 2 };
    },
    choicesInView: (homeRow) =>
      shown(listScreenRows({ ...look(), state: { ...look().state, homeRow } }).map(({ index }) => index)),
    whyHeights: () => heightsOf(whyLines(look(), screenRoom(look().state).width)),
    traceHeights: (rows) => heightsOf(traceLines(rows, screenRoom(look().state).width, look())),
    output: () => (look().policy.isScripted ? bigScreenOf(look()).scroll : scrollOf(look(), workLayout(look()).shell)),
    tabPositionAfter(distance) {
      const open = openTab(look());
      const { reading } = look().state.xray;
      return open ? moveBy(open.tab, reading, open.rows, distance(open.rows)) : reading;
    },
    markedLink() {
      const open = openTab(look());
      const marked = open && windowOf(open.tab, look().state.xray.reading, open.rows).marked;
      return marked === undefined ? undefined : open?.tab.links?.get(marked);
    },
  };
}
