/** Lays out the control plane below the nodes: everything hangs on the API server. */
import { type Component, type ControlPlane, isTrouble } from '../../tutor/panorama/panorama.ts';
import type { Point } from '../canvas.ts';
import {
  componentLabel,
  copyLabel,
  fitRow,
  type Label,
  podLabels,
  thingLabel,
  widthOfRow,
  workloadLabel,
} from './labels.ts';
import type { Column } from './node-band.ts';
import { type Sketch, writeRow } from './sketch.ts';

/** The API server, then the scheduler beside etcd, then the controllers beside the learner. */
export const planeRows = 3;

function schedulerLabels({ moreWaiting, scheduler, waiting }: ControlPlane): Label[] {
  const more: Label[] = moreWaiting > 0 ? [{ key: '', forms: [[[`+${moreWaiting}`, 'dim']]], rank: 9 }] : [];
  return [named(scheduler, waiting.length > 0), ...podLabels(waiting), ...more];
}

/** A component that holds something keeps its name, although it is dimmed. */
function named(component: Component, isNeeded: boolean): Label {
  const label = componentLabel(component);
  return isNeeded ? { ...label, rank: Math.max(label.rank, 7) } : label;
}

function machineLabels({ machines }: ControlPlane): Label[] {
  return machines.map((machine) => {
    const label = thingLabel(machine);
    return isTrouble(machine) ? label : { ...label, rank: 0, forms: [...label.forms, []] };
  });
}

/** The whole control plane in one row. */
export function drawFoldedPlane(sketch: Sketch, plane: ControlPlane, y: number): void {
  const { apiServer, controllers, etcd, workloads, you } = plane;
  const labels = [
    ...schedulerLabels(plane),
    named(controllers, workloads.length > 0),
    ...workloads.map(workloadLabel),
    componentLabel(apiServer),
    componentLabel(etcd),
    ...(you.word === '' ? [] : [thingLabel(you)]),
    ...machineLabels({ ...plane, machines: plane.machines.filter(isTrouble) }),
  ];
  writeRow(sketch, labels, { x: 0, y, width: sketch.canvas.width }, { gap: 2, isCentred: true });
}

/** Who leads, who follows and who is down, in one row. */
export function drawMembers(sketch: Sketch, { copies, name }: Component, y: number): void {
  const title: Label = { key: '', forms: [[[`${name}:`, 'bold']], []], rank: 5 };
  const space = { x: 0, y, width: sketch.canvas.width };
  writeRow(sketch, [title, ...copies.map(copyLabel)], space, { gap: 3, isCentred: true });
}

/**
 * @param rows   from `planeRows` on; each further one takes a workload
 * @param nodesBottom  the last row of the nodes, if they have frames
 */
export function drawPlane(
  sketch: Sketch,
  plane: ControlPlane,
  { top, rows }: { readonly top: number; readonly rows: number },
  columns: readonly Column[],
  nodesBottom: number | undefined,
): void {
  const { canvas, ways } = sketch;
  const { apiServer, controllers, etcd, scheduler, workloads, you } = plane;
  const inFirstRow = workloads.length - (rows - planeRows);
  const lefts = [
    schedulerLabels(plane),
    [named(controllers, workloads.length > 0), ...workloads.slice(0, inFirstRow).map(workloadLabel)],
  ];
  const rights = [[componentLabel(etcd)], [thingLabel(you, you.name, 'bold'), ...machineLabels(plane)]];
  const left = columns.length > 1 ? (columns[0]?.x ?? 0) : Math.max(0, Math.floor((canvas.width - 78) / 2));
  const right = canvas.width - left;
  const trunk = trunkOf(lefts, rights, left, right);
  const hub: Point = { x: trunk, y: top };

  for (const { door, node } of nodesBottom === undefined ? [] : columns) {
    const way = [{ x: door, y: nodesBottom ?? 0 }, { x: door, y: top }, hub];
    canvas.line(way);
    ways.set(node.key, way);
  }
  const arms = [
    [scheduler, lefts[0], 1, true],
    [etcd, rights[0], 1, false],
    [controllers, lefts[1], 2, true],
    [{ copies: [you] }, rights[1], 2, false],
  ] as const;
  for (const [{ copies }, labels = [], row, isLeft] of arms) {
    const y = top + row;
    const space = isLeft ? { x: left, y, width: trunk - 2 - left } : { x: trunk + 4, y, width: right - trunk - 4 };
    const [from, to] = writeRow(sketch, labels, space, { gap: 2 });
    const way = [{ x: isLeft ? to + 1 : from - 2, y }, { x: trunk, y }, hub];
    canvas.line(way);
    for (const { key } of copies) ways.set(key, way);
  }
  for (const [index, workload] of workloads.slice(inFirstRow).entries())
    writeRow(sketch, [workloadLabel(workload)], { x: left + 2, y: top + planeRows + index, width: right - left - 2 });

  const label = named(apiServer, true);
  const width = widthOfRow(fitRow([label], canvas.width, 1), 1);
  const x = Math.max(0, Math.min(trunk - 6, canvas.width - width));
  canvas.write(x - 1, top, ' '.repeat(width + 2));
  writeRow(sketch, [label], { x, y: top, width });
  for (const { key } of apiServer.copies) ways.set(key, []);
}

/** The line down from the API server stands right of the middle, and gives way only to words that are lit. */
function trunkOf(lefts: readonly Label[][], rights: readonly Label[][], left: number, right: number): number {
  const needed = (rows: readonly Label[][]) =>
    Math.max(
      ...rows.map((labels) =>
        widthOfRow(
          labels.map(({ forms, rank }) => (rank > 0 ? (forms[0] ?? []) : (forms.at(-2) ?? []))),
          2,
        ),
      ),
    );
  const usual = left + Math.floor((right - left) * 0.6);
  const least = left + needed(lefts) + 2;
  const most = right - needed(rights) - 4;
  const between = least <= most ? Math.max(least, Math.min(usual, most)) : Math.floor((least + most) / 2);
  return Math.max(left + 18, Math.min(right - 14, between));
}
