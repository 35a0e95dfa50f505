/** The columns of a path: the visitor, and each tier with its pill and its box. */
import { STRIP_SIGNS } from '../../../lessons/texts/strip-block.ts';
import type { Note, PathScene, Pill, Pods, Tier, Visitor, Workload } from '../../pictures/scene/scene.ts';
import { placesOfTier } from '../../pictures/scene/scene.ts';
import { podSigns, toneSigns } from '../../pictures/scene/signs.ts';
import { boxOf, jointOf, type Look, lookOf, nameOf, pillOf, signsOf, toneStyles } from './shapes.ts';
import { type Phrase, separated, span, widthOf } from './sheet.ts';

export interface Column {
  /** From the top. The wires run in the second row. */
  readonly rows: readonly Phrase[];
  readonly wire: Tier['wire'];
  /** The keys of its places. */
  readonly keys: readonly string[];
  /** The next column begins at least this far to the right. */
  readonly narrowest?: number;
}

const stripLength = 8;
/** The first tier begins after the usual results of a request, so that it stays in its place when they change. */
const visitorWidth = 13;

/** kubectl's short names. */
const shortKinds: Readonly<Record<string, string>> = {
  PersistentVolumeClaim: 'PVC',
  PersistentVolume: 'PV',
  HorizontalPodAutoscaler: 'HPA',
  PodDisruptionBudget: 'PDB',
  CustomResourceDefinition: 'CRD',
};

export const visitStyles = { ok: 'good', slow: 'warn', failed: 'bad' } as const;

export function stripOf({ visits }: Pick<Visitor, 'visits'>): Phrase {
  return visits.slice(-stripLength).map((visit) => span(STRIP_SIGNS[visit], visitStyles[visit]));
}

/** A request that is too long for its column is left out. */
const longestRequest = 20;

export function visitorColumn(visitor: Visitor, notes: readonly Note[]): Column {
  const { request, result, tone } = visitor;
  const style = toneStyles[tone];
  const [first, second] = [request.length > longestRequest ? '' : request, result].filter((text) => text !== '');
  const below = [
    stripOf(visitor),
    first === undefined ? [] : [span(`${toneSigns[tone]} ${first}`.trim(), style)],
    second === undefined ? [] : [span(`  ${second}`, style)],
  ].filter((row) => row.length > 0);
  // The visitor's tone describes its request, so it colours the rows below the name, and not the name.
  const look = lookOf({ ...visitor, tone: 'plain' }, notes);
  return { rows: [[], nameOf(visitor, look), ...below], wire: undefined, keys: [visitor.key], narrowest: visitorWidth };
}

/** @param isCompact  leaves out what the signs say too, and abbreviates long kinds */
export function tierColumn(tier: Tier, scene: PathScene, isCompact: boolean): Column {
  const { box, pill, wire } = tier;
  const rows = [
    ...(pill ? pillRows(pill, scene.notes, isCompact) : []),
    ...(box ? boxRows(box, scene, { isCompact, hangsOnPill: pill !== undefined }) : []),
  ];
  return { rows, wire, keys: placesOfTier(tier).map(({ key }) => key) };
}

function pillRows(pill: Pill, notes: readonly Note[], isCompact: boolean): Phrase[] {
  const look = lookOf(pill, notes);
  const kind = (isCompact && shortKinds[pill.kind]) || pill.kind;
  const sign = notes.some(({ at }) => at === pill.key) ? [] : [span(look.sign, look.style)];
  return [[span(kind, 'dim')], pillOf(pill, look, sign)];
}

interface BoxForm {
  readonly isCompact: boolean;
  readonly hangsOnPill: boolean;
}

function boxRows(box: Workload, { notes, showsNodes }: PathScene, { hangsOnPill, isCompact }: BoxForm): Phrase[] {
  const isDashed = box.isMissing === true;
  // The pods show the state of the box, so only a cause or a repair marks the box itself.
  const look: Look = lookOf(box.pods.total > 0 ? { ...box, tone: 'plain' } : box, notes);
  const title = hangsOnPill ? jointOf(look, isDashed) : [span(box.kind === '' ? '' : ` ${box.kind} `, 'dim')];
  const byNode = showsNodes ? groupsByNode(box.pods) : [];
  const inside =
    byNode.length === 0
      ? [signsOf(box.pods)]
      : hangsOnPill
        ? [separated(byNode.map(separatedGroup), span('  '))]
        : [0, 1].map((row) => byNode.flatMap((group, index) => aligned(group, row, index)));
  const label = separated([nameOf(box, look), isCompact ? [] : [span(box.ready)]]);
  return boxOf({ title, inside, label, isDashed });
}

/** The signs of the pods of one node, and the node's name. */
type Group = readonly [signs: Phrase, node: Phrase];

/** More groups would not fit beside each other. */
const mostGroups = 5;

function groupsByNode({ listed, total }: Pods): Group[] {
  const nodes = [...new Set(listed.map(({ node }) => node))].sort((a, b) => (a && b ? a.localeCompare(b) : a ? -1 : 1));
  if (total > listed.length || nodes.length > mostGroups || nodes.every((node) => node === '')) return [];
  return nodes.map((node) => {
    const pods = listed.filter((pod) => pod.node === node);
    const signs = pods.map(({ id, lifecycle, tone }) => [{ ...span(podSigns[lifecycle], toneStyles[tone]), id }]);
    return [separated(signs), [span(node, 'dim')]];
  });
}

const separatedGroup = (group: Group): Phrase => separated(group);

/** One row of a group, as wide as its wider row. */
function aligned(group: Group, row: number, index: number): Phrase {
  const phrase = group[row] ?? [];
  const padding = Math.max(...group.map(widthOf)) - widthOf(phrase);
  return [span(index === 0 ? '' : '  '), ...phrase, span(' '.repeat(padding))];
}
