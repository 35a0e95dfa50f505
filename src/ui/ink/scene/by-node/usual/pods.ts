/** The pods in a node: each with its sign and name, and its status and details beside or below them. */
import {
  type Detail,
  type DetailKind,
  isFault,
  isTrouble,
  type Pod,
  type Pods,
} from '../../../../pictures/facts/thing.ts';
import { withTroubleKept, worstOf } from '../../../../pictures/scene/by-node/signs.ts';
import { cells } from '../../../../words/line.ts';
import { shortened } from '../../../../words/shortened.ts';
import { detailRows } from '../../parts/details.ts';
import {
  asManyAsFit,
  firstThatFits,
  flowed,
  isEmpty,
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
/** Of the five characters at the end of a generated name. */
const shortestEnd = 3;
/** From this width on, a pod's containers stand beside its name. */
const wideNode = 60;

/** `…bv8tx`, or with its workload `web-…bv8tx`. A narrow node has `web-…8tx`. */
export function textOfPod({ group, name }: Pod, { hasGroups }: NodeBrush, width = Infinity): string {
  if (group === '' || name === '') return shortened(name, Math.max(width, shortestName));
  if (!hasGroups || width <= shortestName + 2) return `…${name}`;
  const end = width - cells(`${group}-…`);
  return shortened(`${group}-…${end >= shortestEnd ? name.slice(-end) : name}`, width);
}

export function nameOfPod(pod: Pod, brush: NodeBrush, width = Infinity): Phrase {
  const named = (name: string) => podName({ ...pod, group: '', name }, brush, { hasRevision: true });
  return named(textOfPod(pod, brush, width - widthOf(named('x')) + 1));
}

/** kubectl's word, or the short one of a passing state if only that has room. */
function statusOf(pod: Pod, brush: NodeBrush, width: number): Phrase {
  const word = podWord(pod);
  const short = isFault(pod) ? undefined : partWordsIn[brush.scene.language].shortStates[pod.lifecycle];
  if (short === undefined) return word;
  const isTooWide = widthOf(separated([nameOfPod(pod, brush, width), word])) > width;
  return isTooWide ? word.map((each) => ({ ...each, text: short })) : word;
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
  const whole = rowsOfAll(all, brush, width, height);
  const living = withoutDeleted(all);
  const hasRoom =
    all.total <= height && all.listed.every((pod) => living.listed.includes(pod) || whole.said.includes(pod));
  return hasRoom || living.total === all.total ? whole : rowsOfAll(living, brush, width, height);
}

function rowsOfAll(present: Pods, brush: NodeBrush, width: number, height: number): PodRows {
  const pods = { ...present, listed: withTroubleKept(present.listed, mostNamed) };
  const { listed, total } = pods;
  const isListed = total <= Math.min(listed.length, height);
  const fits = (pod: Pod) => widthOf(nameOfPod(pod, brush, width)) <= width;
  if (!listed.every(fits)) return counted(pods, brush, width);
  if (isListed) return oneBelowOther(pods, brush, width, height);
  const names = sideBySide(pods, brush, width, height);
  if (!names) return counted(pods, brush, width);
  return { ...names, rows: [...names.rows, ...sharedRowOf(pods, brush, width)].slice(0, height) };
}

/** Pods that share rows have no room for their details. Those that they all have are said once: `each: requests 100m CPU`. */
function sharedRowOf({ listed, total }: Pods, brush: NodeBrush, width: number): Phrase[] {
  const [first] = listed;
  if (!first || listed.length < total) return [];
  const isShared = ({ kind, name, value, word }: Detail) =>
    listed.every(({ details }) =>
      details.some((each) => each.kind === kind && each.name === name && each.value === value && each.word === word),
    );
  const lead = [span(brush.words.each, 'dim')];
  const shared = detailsOf({ ...first, details: first.details.filter(isShared) }, brush, width);
  const details = asManyAsFit(shared, width - indent - widthOf(lead) - 1, twoSpaces);
  return isEmpty(details) ? [] : [[twoSpaces, ...separated([lead, details])]];
}

/** A pod that was deleted a moment ago takes only rows that no other needs, for its name and its status. */
function withoutDeleted(pods: Pods): Pods {
  const listed = pods.listed.filter((pod) => pod.lifecycle !== 'gone' || isTrouble(pod));
  return { ...pods, listed, total: pods.total - pods.listed.length + listed.length };
}

/** The spare rows go first to the status of a pod in trouble, and then to all pods in turn. */
function oneBelowOther({ listed }: Pods, brush: NodeBrush, width: number, height: number): PodRows {
  const entries = listed.map((pod) => ({ pod, rows: entryOf(pod, brush, width, statusOf(pod, brush, width)) }));
  const further = entries
    .flatMap(({ pod, rows }) => rows.map((row, down) => ({ row, turn: down - (isFault(pod) ? 0.5 : 0) })).slice(1))
    .toSorted((a, b) => a.turn - b.turn);
  const dropped = new Set(further.slice(height - listed.length).map(({ row }) => row));
  const groups = entries.map(({ pod, rows }) => ({ pods: [pod], rows: rows.filter((row) => !dropped.has(row)) }));
  return placed(groups, brush, width);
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
      const whole = placed(groups, brush, width);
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

function placed(
  groups: readonly { readonly pods: readonly Pod[]; readonly rows: readonly Phrase[] }[],
  brush: NodeBrush,
  width: number,
): PodRows {
  const rows: Phrase[] = [];
  const rowOf = new Map<string, number>();
  const said: Pod[] = [];
  for (const { pods, rows: own } of groups) {
    const [first] = pods;
    if (first) rowOf.set(first.key, rows.length);
    if (first && own.flat().some(({ text }) => text === statusOf(first, brush, width)[0]?.text)) said.push(first);
    rows.push(...own);
  }
  return { rows, rowOf, said };
}

/** The pod's name with its status, its address and its other details. Its containers stand below it, unless the node is wide. A file begins a row. What has no room goes on in the next row. */
function entryOf(pod: Pod, brush: NodeBrush, width: number, status: Phrase): Phrase[] {
  const detailsWhere = (isMeant: (kind: DetailKind) => boolean) =>
    detailsOf({ ...pod, details: pod.details.filter(({ kind }) => isMeant(kind)) }, brush, width);
  const startsBelow = brush.level.details.includes('container') && width < wideNode;
  const rows = [nameOfPod(pod, brush, width)];
  const add = (phrase: Phrase, gap?: Span) => {
    const longer = gap && separated([rows.at(-1) ?? [], phrase], gap);
    if (longer && widthOf(longer) <= width) rows.splice(-1, 1, longer);
    else rows.push([span(' '.repeat(Math.min(indent, width - widthOf(phrase)))), ...phrase]);
  };
  add(firstThatFits([status], width), space);
  for (const address of detailsWhere((kind) => kind === 'address')) add(address, twoSpaces);
  for (const [index, detail] of detailsWhere((kind) => kind !== 'address' && kind !== 'file').entries())
    add(detail, index === 0 && startsBelow ? undefined : twoSpaces);
  for (const file of detailsWhere((kind) => kind === 'file')) add(file);
  return rows;
}

function detailsOf(pod: Pod, brush: NodeBrush, width: number): Phrase[] {
  return detailRows(pod, brush, width - indent).filter((row) => widthOf(row) <= width);
}
