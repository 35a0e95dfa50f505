/** Shares the rows among the bands of a picture. With few rows it folds to what is lit, and faults come first. */
import {
  isLitTrouble,
  type Panorama,
  type Thing,
  thingsOfNodes,
  thingsOfPlane,
} from '../../tutor/panorama/panorama.ts';
import { fullRows, wiredCard } from './card-band.ts';
import { planeRows } from './plane-band.ts';

/** Rows by band, from top to bottom. */
export interface RowPlan {
  requests: number;
  cards: number;
  wires: number;
  /** 1 is a row without frames. */
  nodes: number;
  otherNodes: number;
  /** Between the nodes and the control plane. */
  gap: number;
  /** 1 is a row without lines. */
  plane: number;
  /** The members of etcd by name. */
  members: number;
  access: number;
}

/** A band and the rows that it would like to have. */
type Wish = readonly [band: keyof RowPlan, rows: number];

const frameRows = 2;
const mostPodRows = 8;

export function planRows(picture: Panorama, width: number, height: number): RowPlan {
  const { access, chains, nodes, otherNodes, plane, requests } = picture;
  const things = {
    cards: chains.flat(),
    nodes: thingsOfNodes(nodes),
    plane: thingsOfPlane(plane),
    access: access.flat(),
  };
  const bandsWith = (test: (thing: Thing) => boolean) =>
    (['cards', 'nodes', 'plane', 'access'] as const)
      .filter((band) => things[band].some(test))
      .map((band): Wish => [band, 1]);
  const upTo = (band: keyof RowPlan, from: number, to: number) =>
    Array.from({ length: Math.max(0, to - from + 1) }, (_, index): Wish => [band, from + index]);

  const cardRows = fullRows(chains, width).length;
  const podRows = Math.min(
    mostPodRows,
    Math.max(1, ...nodes.map(({ pods }) => pods.length + Number(pods.some(isLitTrouble)))),
  );
  const boxes: Wish[] = nodes.length > 0 ? [['nodes', frameRows + 1]] : [];
  const wires: Wish[] = wiredCard(chains) && nodes.length > 0 ? [['wires', 1]] : [];
  const lines: Wish[] = [['plane', planeRows]];
  const { apiServer, controllers, etcd, scheduler, you } = plane;
  const isAboutPlane =
    [apiServer, controllers, etcd, scheduler, you].some(isLitTrouble) || !nodes.some(({ isLit }) => isLit);
  const wishes: Wish[] = [
    ['requests', Number(requests !== undefined)],
    ...bandsWith(isLitTrouble),
    ...bandsWith(({ isLit }) => isLit),
    ['members', Number(etcd.namesCopies)],
    ['nodes', Number(nodes.length > 0)],
    ['otherNodes', Number(otherNodes.length > 0)],
    ...upTo('access', 2, fullRows(access, width).length),
    ...(isAboutPlane ? [...lines, ...boxes, ...wires] : [...boxes, ...wires]),
    ...upTo('cards', 2, Math.min(2, cardRows)),
    ['plane', 1],
    ...(nodes.length > 0 ? upTo('nodes', frameRows + 2, frameRows + Math.min(2, podRows)) : []),
    ...lines,
    ...upTo('cards', 3, cardRows),
    ...upTo('plane', planeRows + 1, planeRows + plane.workloads.length - 1),
    // An empty row leaves room for the next pod, so that nothing jumps when it comes.
    ...(nodes.length > 0 ? upTo('nodes', frameRows + 2, frameRows + Math.max(2, podRows)) : []),
    ['gap', 1],
    ...wires.map((): Wish => ['wires', 2]),
    ...boxes.map((): Wish => ['nodes', frameRows + 3]),
  ];

  const plan: RowPlan = {
    requests: 0,
    cards: 0,
    wires: 0,
    nodes: 0,
    otherNodes: 0,
    gap: 0,
    plane: 0,
    members: 0,
    access: 0,
  };
  let left = height;
  for (const [band, rows] of wishes) {
    const more = rows - plan[band];
    const isUseless = band === 'gap' && (plan.plane < planeRows || plan.nodes <= 1);
    if (more <= 0 || more > left || isUseless) continue;
    plan[band] = rows;
    left -= more;
  }
  return plan;
}
