/** Fits the nodes into a number of rows, and hides what a step of a replay has not reached. All media draw these rows. */
import type { Some } from '../frame.ts';
import type { Choice, NodeFacts, NodeGroup, SchedulerCloseUp, Step, Verdict } from './data.ts';

export interface NodeRow {
  readonly names: Some<string>;
  /** Undefined if the row stands for several nodes. */
  readonly node: NodeFacts | undefined;
  readonly verdict: Verdict | undefined;
  /** One of its nodes has changed since the verdict. */
  readonly isOutdated: boolean;
  /** Of several nodes, the highest. */
  readonly total: number | undefined;
  readonly choice: Choice | undefined;
  readonly lit: Step['at'] | undefined;
  /** The waiting pod, tried on top of the node's blocks. */
  readonly trial: { readonly amount: number; readonly fits: boolean } | undefined;
}

/** How many nodes stand side by side in the page. */
export const mostColumns = 5;

export function rowsOf(closeUp: SchedulerCloseUp, most: number): NodeRow[] {
  const { choice, labels } = closeUp;
  const parts = partsOf(closeUp, most);
  const isChosen = ({ nodes }: NodeGroup) => nodes.items[0]?.name === choice?.node;
  // Where even a row for each verdict is too much, the refusals share one.
  const refused = parts.filter((part) => part.verdict?.fits === false && !isChosen(part));
  const shared = parts.length > most ? refused.slice(0, parts.length - most + 1) : [];
  return [...parts.filter((part) => !shared.includes(part)), ...joined(shared, labels.various)]
    .sort((a, b) => Number(isChosen(b)) - Number(isChosen(a)) || Number(!a.verdict) - Number(!b.verdict))
    .slice(0, most)
    .map((part) => rowOf(part, isChosen(part) ? choice : undefined, closeUp))
    .sort(
      (a, b) =>
        Math.sign(a.names.more) - Math.sign(b.names.more) || byNumber(a.names.items[0] ?? '', b.names.items[0] ?? ''),
    );
}

export function sizeOf({ items, more }: Some<unknown>): number {
  return items.length + more;
}

/** Spare rows go first to the nodes whose numbers explain their verdict. The other groups get a row for each node, or one for all. */
function partsOf({ groups, choice }: SchedulerCloseUp, most: number): NodeGroup[] {
  const hasNumbers = ({ verdict }: NodeGroup) =>
    verdict ? verdict.fits || verdict.plugin === 'NodeResourcesFit' : groups.length === 1;
  const least = ({ nodes }: NodeGroup) => Math.min(sizeOf(nodes), nodes.items[0]?.name === choice?.node ? 2 : 1);
  let spare = Math.max(
    0,
    groups.reduce((left, group) => left - least(group), most),
  );
  return groups
    .toReversed()
    .sort((a, b) => Number(hasNumbers(b)) - Number(hasNumbers(a)))
    .flatMap((group) => {
      const { verdict, nodes } = group;
      const wanted = nodes.items.length - least(group);
      const granted = hasNumbers(group) || (wanted <= spare && nodes.more === 0) ? Math.min(wanted, spare) : 0;
      const singles = least(group) + granted - 1;
      spare -= granted;
      return [
        ...nodes.items.slice(0, singles).map((node) => ({ verdict, nodes: { items: [node], more: 0 } })),
        { verdict, nodes: { items: nodes.items.slice(singles), more: nodes.more } },
      ];
    });
}

function joined(parts: readonly NodeGroup[], why: string): readonly NodeGroup[] {
  if (parts.length < 2) return parts;
  const order = Math.max(...parts.map(({ verdict }) => verdict?.order ?? 0));
  const items = parts.flatMap(({ nodes }) => nodes.items);
  const more = parts.reduce((sum, { nodes }) => sum + nodes.more, 0);
  return [{ verdict: { fits: false, order, plugin: '', reasons: [], why: [why] }, nodes: { items, more } }];
}

function rowOf({ nodes, verdict }: NodeGroup, choice: Choice | undefined, { step, pod }: SchedulerCloseUp): NodeRow {
  const [first] = nodes.items;
  const reached = step?.at === 'queue' ? -1 : step?.at === 'filter' ? step.order : Infinity;
  const acts = { queue: false, filter: verdict?.order === reached, score: verdict?.fits, choice: choice !== undefined };
  const node = sizeOf(nodes) === 1 ? first : undefined;
  const shown = verdict && verdict.order <= reached ? verdict : undefined;
  const amount = pod?.isBound === false ? pod.request : 0;
  const fits = node !== undefined && node.load.requested + amount <= node.load.allocatable;
  // A replay's step shows the moment of the decision.
  const isOutdated = !step && nodes.items.some(({ hasChanged }) => hasChanged);
  const isTried = amount > 0 && shown && !isOutdated && (fits ? shown.fits : node?.free);
  return {
    names: { items: nodes.items.map(({ name }) => name).sort(byNumber), more: nodes.more },
    node,
    verdict: shown,
    isOutdated,
    total: reached === Infinity ? first?.total : undefined,
    choice: !step || step.at === 'choice' ? choice : undefined,
    lit: step && acts[step.at] ? step.at : undefined,
    trial: isTried ? { amount, fits } : undefined,
  };
}

/** A line of the nodes' sums of points. */
export interface Summand {
  /** The plugin; empty for all those that gave each node the same. */
  readonly name: string;
  readonly about: string;
  /** By the name of the node. */
  readonly points: ReadonlyMap<string, number>;
  /** Undefined if all nodes have the same. */
  readonly best: number | undefined;
}

/** The plugins whose points differ between the nodes, the deciding one first, and then all others in one line. They add up to the totals. */
export function summandsOf({ plugins, labels }: SchedulerCloseUp, rows: readonly NodeRow[]): Summand[] {
  const scored = rows.flatMap(({ node, total }) => (node && total !== undefined ? node : []));
  if (scored.length === 0) return [];
  const pointsOf = (places: readonly number[]) =>
    new Map(scored.map(({ name, scores }) => [name, places.reduce((sum, at) => sum + (scores[at] ?? 0), 0)]));
  const deciders = plugins.flatMap(({ name, about, differs }, at) => {
    const points = pointsOf([at]);
    return differs ? { name, about, points, best: Math.max(...points.values()) } : [];
  });
  const same = plugins.flatMap(({ differs }, at) => (differs ? [] : at));
  const rest = { name: '', about: labels.same, points: pointsOf(same), best: undefined };
  return [...deciders.reverse(), ...(same.length > 0 ? [rest] : [])];
}

/** The size of the largest node, which gives all blocks their scale. */
export function scaleOf(rows: readonly NodeRow[]): number {
  return Math.max(1, ...rows.map(({ node }) => node?.load.allocatable ?? 0));
}

/** `cp-1, cp-2 +4` */
export function listOf(names: Some<string>, most = 3): string {
  const rest = sizeOf(names) - Math.min(most, names.items.length);
  return `${names.items.slice(0, most).join(', ')}${rest > 0 ? ` +${rest}` : ''}`;
}

/** `node-2` comes before `node-10`. */
export function byNumber(a: string, b: string): number {
  return a.length - b.length || (a < b ? -1 : 1);
}
