/** The pods in a node: each with its sign and name, and its status and details beside or below them. */
import { isFault, isTrouble, type Pod, type Pods } from '../../../../pictures/facts/thing.ts';
import { withTroubleKept, worstOf } from '../../../../pictures/scene/by-node/signs.ts';
import { shortened } from '../../../../words/shortened.ts';
import { detailRows } from '../../parts/details.ts';
import {
  firstThatFits,
  flowed,
  type Phrase,
  type Span,
  separated,
  space,
  span,
  twoSpaces,
  widthOf,
} from '../../parts/phrase.ts';
import { podName, podWord } from '../../parts/pods.ts';
import { partWordsIn } from '../../parts/words.ts';
import type { NodeBrush } from '../sketch.ts';

export interface PodRows {
  readonly rows: readonly Phrase[];
  /** The row of each pod that begins one. */
  readonly rowOf: ReadonlyMap<string, number>;
  /** The pods that are drawn with their whole status. */
  readonly said: readonly Pod[];
}

/** A picture gives up its lines for the names of pods only up to this many rows. Further pods are counted. */
const mostRowsOfNames = 3;
const mostNamed = 12;
/** The sign and its space. */
const indent = 2;
const shortestName = 6;

/** `…bv8tx` while all pods belong to one workload, and else `web-…bv8tx`. */
export function textOfPod({ group, name }: Pod, { isMixed }: NodeBrush, width = Infinity): string {
  if (group === '' || name === '') return shortened(name, Math.max(width, shortestName));
  return isMixed && width > shortestName + 2 ? shortened(`${group}-…${name}`, width) : `…${name}`;
}

export function nameOfPod(pod: Pod, brush: NodeBrush, width = Infinity): Phrase {
  const named = (name: string) => podName({ ...pod, group: '', name }, brush, { hasRevision: true });
  return named(textOfPod(pod, brush, width - widthOf(named('x')) + 1));
}

/** @returns the rows that the pods need. A status and a deleted pod come and go, and ask for none */
export function rowsNeededBy(pods: Pods, brush: NodeBrush, width: number): number {
  const listed = withoutDeleted(pods).listed.slice(0, mostNamed);
  const entries = listed.map((pod) => entryOf(pod, brush, width, []));
  const hasDetails = listed.some((pod) => detailsOf(pod, brush, width).length > 0);
  const names = flowed(
    entries.flatMap((rows) => rows.slice(0, 1)),
    width,
    twoSpaces,
  );
  return hasDetails && listed.length <= mostRowsOfNames
    ? entries.flat().length
    : Math.min(mostRowsOfNames, names.length);
}

/** While there is a row for each pod, they stand one below the other. Else they share rows, and those that have no room are counted. */
export function podRowsOf(all: Pods, brush: NodeBrush, width: number, height: number): PodRows {
  const present = all.total > height ? withoutDeleted(all) : all;
  const pods = { ...present, listed: withTroubleKept(present.listed, mostNamed) };
  const { listed, total } = pods;
  const isListed = total <= Math.min(listed.length, height);
  const fits = (pod: Pod) => widthOf(nameOfPod(pod, brush, width)) <= width;
  const rows = !listed.every(fits) ? undefined : (isListed ? oneBelowOther : sideBySide)(pods, brush, width, height);
  return rows ?? counted(pods, brush, width);
}

/** A pod that was deleted a moment ago takes only a row that no other needs. */
function withoutDeleted(pods: Pods): Pods {
  const listed = pods.listed.filter((pod) => pod.lifecycle !== 'gone' || isTrouble(pod));
  return { ...pods, listed, total: pods.total - pods.listed.length + listed.length };
}

/** The spare rows go first to the status of a pod in trouble, and then to all pods in turn. */
function oneBelowOther({ listed }: Pods, brush: NodeBrush, width: number, height: number): PodRows {
  const entries = listed.map((pod) => ({ pod, rows: entryOf(pod, brush, width, podWord(pod)) }));
  const further = entries
    .flatMap(({ pod, rows }) => rows.map((row, down) => ({ row, turn: down - (isFault(pod) ? 0.5 : 0) })).slice(1))
    .toSorted((a, b) => a.turn - b.turn);
  const dropped = new Set(further.slice(height - listed.length).map(({ row }) => row));
  return placed(entries.map(({ pod, rows }) => ({ pods: [pod], rows: rows.filter((row) => !dropped.has(row)) })));
}

/** Those in trouble are the last to be left out, and the first keeps its status if that costs no other its name. */
function sideBySide({ listed, total }: Pods, brush: NodeBrush, width: number, height: number): PodRows | undefined {
  const { more } = partWordsIn[brush.scene.language];
  const worst = listed.find(isFault);
  for (let count = listed.length; count > 0; count--) {
    const kept = withTroubleKept(listed, count);
    const rest = [span(count < total ? more(total - count) : '', 'dim')];
    for (const told of worst && kept.includes(worst) ? [worst, undefined] : [undefined]) {
      const groups: { pods: Pod[]; rows: Phrase[] }[] = [];
      const add = (phrase: Phrase, pods: Pod[]) => {
        const last = groups.at(-1);
        const longer = separated([last?.rows[0] ?? [], phrase], pods.length > 0 ? twoSpaces : undefined);
        if (last?.rows.length === 1 && widthOf(longer) <= width)
          groups.splice(-1, 1, { pods: [...last.pods, ...pods], rows: [longer] });
        else groups.push({ pods, rows: [phrase] });
      };
      for (const pod of kept)
        if (pod === told)
          groups.push({ pods: [pod], rows: entryOf({ ...pod, details: [] }, brush, width, podWord(pod)) });
        else add(nameOfPod(pod, brush, width), [pod]);
      if (count < total) add(rest, []);
      const whole = placed(groups);
      if (whole.rows.length <= height && whole.rows.every((row) => widthOf(row) <= width)) return whole;
    }
  }
  return undefined;
}

/** `✗ 30 pods`, with the sign of the pod that is worst off. */
function counted({ listed, total }: Pods, brush: NodeBrush, width: number): PodRows {
  const shown = worstOf(listed) ?? listed[0];
  const sign = shown ? nameOfPod(shown, brush).slice(0, 1) : [];
  const count = [span(brush.words.pods(total), 'dim')];
  return { rows: [firstThatFits([separated([sign, count]), count, sign], width)], rowOf: new Map(), said: [] };
}

function placed(groups: readonly { readonly pods: readonly Pod[]; readonly rows: readonly Phrase[] }[]): PodRows {
  const rows: Phrase[] = [];
  const rowOf = new Map<string, number>();
  const said: Pod[] = [];
  for (const { pods, rows: own } of groups) {
    const [first] = pods;
    if (first) rowOf.set(first.key, rows.length);
    if (first && own.flat().some(({ text }) => text === podWord(first)[0]?.text)) said.push(first);
    rows.push(...own);
  }
  return { rows, rowOf, said };
}

/** The pod's name with its status, its address and its other details. Its containers stand below it. What has no room goes on in the next row. */
function entryOf(pod: Pod, brush: NodeBrush, width: number, status: Phrase): Phrase[] {
  const of = (isAddress: boolean) => ({
    ...pod,
    details: pod.details.filter(({ kind }) => (kind === 'address') === isAddress),
  });
  const hasContainers = brush.level.details.includes('container');
  const rows = [nameOfPod(pod, brush, width)];
  const add = (phrase: Phrase, gap?: Span) => {
    const longer = gap && separated([rows.at(-1) ?? [], phrase], gap);
    if (longer && widthOf(longer) <= width) rows.splice(-1, 1, longer);
    else rows.push([span(' '.repeat(Math.min(indent, width - widthOf(phrase)))), ...phrase]);
  };
  add(firstThatFits([status], width), space);
  for (const address of detailsOf(of(true), brush, width)) add(address, twoSpaces);
  for (const [index, detail] of detailsOf(of(false), brush, width).entries())
    add(detail, index === 0 && hasContainers ? undefined : twoSpaces);
  return rows;
}

function detailsOf(pod: Pod, brush: NodeBrush, width: number): Phrase[] {
  return detailRows(pod, brush, width - indent).filter((row) => widthOf(row) <= width);
}
