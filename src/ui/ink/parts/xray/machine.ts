/** Draws a component's statechart, its last transitions with their causes, and its memory. */

import type { TraceRow } from '../../../../sim/cluster/observe/trace.ts';
import type { TakenTransition } from '../../../../sim/cluster/observe/transitions.ts';
import { chartsOfTab } from '../../../tutor/charts/chart-of.ts';
import { formatMoment } from '../../../tutor/format-time.ts';
import { cells, neutralise, toWidth } from '../../../tutor/line.ts';
import type { TutorState } from '../../../tutor/state.ts';
import type { Text } from '../../../tutor/text/en.ts';
import { languageOf } from '../../../tutor/text/language.ts';
import type { TabView } from '../../../tutor/xray/inspection.ts';
import { type MachineTab, memoryLink } from '../../../tutor/xray/machine.ts';
import { drawChart } from '../../charts/draw-chart.ts';
import type { Theme } from '../../theme.ts';
import type { TabLines } from './tab-lines.ts';

/** The cells before each line, for the mark of the selected link. */
const markWidth = 2;

export function composeMachine(tab: MachineTab, width: number, theme: Theme, text: Text): TabLines {
  const heading = (title: string) => theme.paint('heading', neutralise(title));
  const charts = chartsOfTab(tab, languageOf(text)).flatMap((chart, index) => [
    ...(tab.charts[index]?.title ? [heading(tab.charts[index].title)] : []),
    ...drawChart(chart, width - markWidth, Number.POSITIVE_INFINITY, theme),
    '',
  ]);
  // The trace has no transitions of a pod's nested machines.
  const moves = tab.charts.length > 1 ? [] : [heading(text.xray.recent), ...composeMoves(tab.recent, theme, text)];
  if (tab.memory.length === 0) return { lines: [...charts, ...moves] };
  const memory = [
    heading(`${tab.showsMemory ? '▾' : '▸'} ${text.xray.memory} (${tab.memory.length})`),
    ...(tab.showsMemory ? composeMemory(tab.memory, width, theme) : []),
  ];
  return { lines: [...charts, ...memory, '', ...moves], links: new Map([[charts.length, memoryLink]]) };
}

/** The raw fields are open if the user has asked for them, or is searching the tab. */
export function withMemoryAsAsked(view: TabView, { find, xray }: TutorState): TabView {
  return view.kind === 'machine' && (xray.showsMemory || find.filters.xray) ? { ...view, showsMemory: true } : view;
}

/** `0:42.000 candidate ▸ leader  VOTE ← etcd@cp-2`, with the causes below. */
function composeMoves(moves: readonly TakenTransition[], theme: Theme, text: Text): string[] {
  if (moves.length === 0) return [theme.paint('dim', text.xray.noMoves)];
  return moves.flatMap((move, at) => {
    const way = move.from === move.to ? theme.paint('dim', move.to) : `${move.from} ▸ ${theme.paint('bold', move.to)}`;
    const sender = move.sender === '' ? '' : ` ← ${neutralise(move.sender)}`;
    return [
      `${theme.paint('dim', formatMoment(move.atUs))} ${way}  ${theme.paint('accent', `${move.event}${sender}`)}`,
      // Several transitions may have the same cause; show it only once.
      ...(isSameCause(move, moves[at + 1]) ? [] : move.causes).map((cause) =>
        theme.paint('dim', `     ╰ ${causeWords(cause)}`),
      ),
    ];
  });
}

function isSameCause({ causes: [cause] }: TakenTransition, earlier: TakenTransition | undefined): boolean {
  const other = earlier?.causes[0];
  return cause !== undefined && other !== undefined && cause.atUs === other.atUs && cause.what === other.what;
}

function causeWords({ atUs, from, to, what }: TraceRow): string {
  const who = to === '' || to === from ? from : `${from} → ${to}`;
  return neutralise(`${who}: ${what}  (${formatMoment(atUs)})`).replaceAll('\n', ' ');
}

function composeMemory(memory: MachineTab['memory'], width: number, theme: Theme): string[] {
  const keyWidth = Math.min(Math.max(0, ...memory.map(({ key }) => cells(key))), Math.floor(width / 3));
  return memory.map(
    ({ key, value }) => `${theme.paint('accent', toWidth(key, keyWidth))}  ${neutralise(value).replaceAll('\n', ' ')}`,
  );
}
