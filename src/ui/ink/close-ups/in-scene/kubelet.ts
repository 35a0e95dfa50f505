/** Draws a track through the stations for each pod, with what holds it up below, and the node's Lease in the last row. */
import {
  type KubeletCloseUp,
  type NodeFact,
  otherPods,
  type PodRow,
  shownPods,
} from '../../../pictures/close-ups/kubelet/data.ts';
import { glyphs } from '../../../words/health.ts';
import { cells, clip, ends, toWidth, wrap } from '../../../words/line.ts';
import { shortPodName } from '../../../words/pod-name.ts';
import type { PaneSize } from '../../pane.ts';
import { healthStyle, solidStyle, type Theme } from '../../theme.ts';
import { ink } from '../shapes.ts';

/** The widths depend only on the room and the language. */
interface Columns {
  readonly width: number;
  readonly name: number;
  readonly stations: readonly number[];
}

export const trackSigns = { passed: '✓', skipped: '·', lost: glyphs.off } as const;

export function kubeletTracks(kubelet: KubeletCloseUp, { width, height }: PaneSize, theme: Theme): string[] {
  const { host, pods, stations, title } = kubelet;
  const gap = width >= 100 ? 3 : width >= 88 ? 2 : 1;
  const columns = {
    width,
    name: width >= 88 ? 22 : width >= 74 ? 19 : 15,
    stations: stations.map((name) => cells(name) + gap),
  };
  const heading = cells(title) < columns.name ? title : `kubelet ${clip(host, columns.name - 9)}`;
  const lit = pods.items.find(({ isLit }) => isLit)?.track.length;
  const names = stations.map((name, at) => theme.paint(at === lit ? 'bold' : 'dim', name)).join(' '.repeat(gap));
  const blocks = blocksOf(pods.items, columns, height - 2, theme);
  const rows = shownPods(pods, blocks.size).flatMap((pod) => blocks.get(pod) ?? []);
  // In five rows, the Lease keeps its place.
  const filler = Array.from({ length: Math.min(height - 2 - rows.length, Math.max(1, 3 - rows.length)) }, () => '');
  const lines = [
    toWidth(ink(theme, 'bold', heading), columns.name) + names,
    ...rows,
    ...filler,
    leaseLine(kubelet, blocks.size, width, theme),
  ];
  return lines.map((line) => clip(line, width));
}

/** Shares out the rows: first to a few pods and their reasons, then to the details of the first, and then to more pods. */
function blocksOf(pods: readonly PodRow[], columns: Columns, height: number, theme: Theme): Map<PodRow, string[]> {
  const blocks = new Map<PodRow, string[]>();
  const explained = new Set<string>();
  let free = height;
  const add = (pod: PodRow, lines: readonly string[]) => {
    if (lines.length > free) return;
    blocks.set(pod, [...(blocks.get(pod) ?? []), ...lines]);
    free -= lines.length;
  };
  const addPod = (pod: PodRow) => {
    if (free === 0) return;
    add(pod, [trackLine(pod, columns, theme)]);
    if (pod.why[0] !== undefined && !explained.has(pod.why[0])) add(pod, [whyLine(pod, columns, theme)]);
    if (pod.health === 'good') for (const reason of pod.why) explained.add(reason);
  };
  const leading = Math.max(3, Math.floor(height / 3));
  const [first] = pods;
  pods.slice(0, leading).forEach(addPod);
  if (first && height > 3) for (const lines of detailsOf(first, columns.width, theme)) add(first, lines);
  pods.slice(leading).forEach(addPod);
  return blocks;
}

function signColumn({ track }: PodRow, { name, stations }: Columns): number {
  return stations.slice(0, track.length).reduce((sum, width) => sum + width, name);
}

function trackLine(pod: PodRow, columns: Columns, theme: Theme): string {
  const { shortName, track, health, label, facts, briefFact, isLit } = pod;
  const name = toWidth(ink(theme, isLit ? 'bold' : undefined, shortPodName(shortName, columns.name - 1)), columns.name);
  const rails = track.map((mark, at) => {
    const rail = theme.paint(isLit ? 'good' : 'border', (isLit ? '━' : '─').repeat((columns.stations[at] ?? 3) - 3));
    return `${theme.paint(mark === 'passed' ? 'good' : 'dim', trackSigns[mark])} ${rail} `;
  });
  // A narrow room leaves only a few cells for the last station. The line below has the reason.
  const isCut =
    track.length === columns.stations.length - 1 && signColumn(pod, columns) + 2 + cells(label) > columns.width;
  const state = ink(
    theme,
    isLit ? (solidStyle[health] ?? 'selected') : healthStyle[health],
    isCut ? glyphs[health] : `${glyphs[health]} ${label}`,
  );
  const line = name + rails.join('') + state;
  const tails = [facts.map((fact) => ` · ${fact}`).join(''), ` ${briefFact}`];
  return line + ink(theme, 'dim', tails.find((tail) => cells(line + tail) <= columns.width) ?? '');
}

/** The reason hangs from the pod's sign, on the side that has room for it. */
function whyLine(pod: PodRow, columns: Columns, theme: Theme): string {
  const x = signColumn(pod, columns);
  const text = joinFitting(
    pod.why.map((part) => ink(theme, undefined, part)),
    ' · ',
    columns.width - 2,
  );
  const style = pod.health === 'good' || pod.health === 'off' ? 'warn' : healthStyle[pod.health];
  const place = (start: number, line: string) => ' '.repeat(Math.max(0, start)) + theme.paint(style, line);
  if (x + 2 + cells(text) <= columns.width) return place(x, `╰ ${text}`);
  return cells(text) < x ? place(x - cells(text) - 1, `${text} ╯`) : place(0, `╰ ${text}`);
}

/** Groups of lines, each shown whole or not at all. */
export function detailsOf({ backOff, containers, message }: PodRow, width: number, theme: Theme): string[][] {
  const rungs = backOff?.steps.map((step, at) =>
    at === backOff.at ? theme.paint('warn', `[${step}]`) : theme.paint('dim', step),
  );
  const groups = [
    message === '' ? [] : wrap(ink(theme, undefined, message), width - 2).map((line) => theme.paint('dim', line)),
    rungs ? [`${theme.paint('dim', 'back-off')} ${rungs.join(theme.paint('dim', ' ▸ '))}`] : [],
    ...containers.map(({ name, state, facts }) => [
      joinFitting(
        [
          `${ink(theme, 'dim', name)} ${theme.state(state.health, state.text)}`,
          ...facts.map((fact) => ink(theme, 'dim', fact)),
        ],
        theme.paint('dim', ' · '),
        width - 2,
      ),
    ]),
  ];
  return groups.map((lines) => lines.map((line) => `  ${line}`));
}

/** `✗ kubelet stopped  Lease 63 s old ▸ NotReady ▸ NoExecute taint` */
function leaseLine({ outages, heartbeat, pods }: KubeletCloseUp, shown: number, width: number, theme: Theme): string {
  const paint = ({ health, text, isLit }: NodeFact) =>
    ink(theme, isLit ? solidStyle[health] : healthStyle[health], text);
  const start = outages.map((outage) => `${paint({ ...outage, text: `${glyphs.broken} ${outage.text}` })}  `).join('');
  const line =
    start + joinFitting(heartbeat.map(paint), theme.paint('dim', width >= 74 ? ' ─▸ ' : ' ▸ '), width - cells(start));
  const others = otherPods(pods, shown);
  return others !== '' && cells(line) + cells(others) + 2 <= width
    ? ends(line, theme.paint('dim', others), width)
    : line;
}

/** Joins the first part and those of the others that fit whole. */
export function joinFitting([first = '', ...others]: readonly string[], separator: string, width: number): string {
  return others.reduce(
    (line, part) => (cells(line + separator + part) <= width ? line + separator + part : line),
    first,
  );
}
