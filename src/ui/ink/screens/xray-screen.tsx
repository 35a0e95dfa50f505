/** The X-ray screen: the tabs of a part, a node or an object. */

import { cells, neutralise } from '../../tutor/line.ts';
import { BorderedBox } from '../components/bordered-box.tsx';
import { Footer } from '../components/footer.tsx';
import { Header } from '../components/header.tsx';
import { Pane } from '../components/pane.tsx';
import { useModel } from '../hooks/use-model.ts';
import { composeClock } from '../parts/clock.ts';
import { type OpenTab, openIndex, openTab } from '../parts/xray/open-tab.ts';
import { windowOf } from '../parts/xray/tab-lines.ts';
import { placeInTab, tabBorder, tabLinesInSight } from '../parts/xray/tab-pane.ts';
import type { TerminalModel } from '../terminal-model.ts';

export function XRayScreen() {
  const model = useModel();
  const { state, text } = model;
  const open = openTab(model);
  const id = neutralise(open?.inspection.id ?? state.partId);
  return (
    <>
      <Header title={titleOf(id, open, model)} />
      {open ? (
        <Tab open={open} />
      ) : (
        <Pane title={id} width={state.width} height={state.height - 2} lines={[text.xray.none]} />
      )}
      <Footer />
    </>
  );
}

function Tab({ open: { inspection, rows, tab } }: { readonly open: OpenTab }) {
  const { state, text, theme } = useModel();
  const [width, height] = [state.width, state.height - 2];
  const titles = inspection.tabs.map((name) => text.xray.tabs[name]);
  const window = windowOf(tab, state.xray.reading, rows);
  return (
    <BorderedBox
      topBorder={tabBorder(titles, openIndex(inspection), placeInTab(tab, window, rows), width, theme)}
      width={width}
      height={height}
      isFocused
      lines={tabLinesInSight(tab, window, width, height, theme)}
    />
  );
}

/** @returns the subject with its state, shortened to leave room for the clock */
function titleOf(id: string, open: OpenTab | undefined, { cluster, state, text, theme }: TerminalModel): string {
  const { width } = state;
  const clock = composeClock(cluster.clock(), theme, text);
  const word = open ? `  ${theme.state(open.inspection.health, open.inspection.state)}` : '';
  const room = width - cells(clock) - cells(word) - (width < 70 ? 9 : 22);
  const long = text.xray.title(id);
  return `${cells(long) <= room ? long : shortened(id, room)}${word}`;
}

/** Shortens a name in the middle, because its ends say more. */
function shortened(id: string, room: number): string {
  if (cells(id) <= room || room < 8) return id;
  const end = Math.floor(room / 3);
  return `${id.slice(0, room - end - 1)}…${id.slice(-end)}`;
}
