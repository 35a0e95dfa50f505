/** The few forms of a scene by owner. A painter takes the first one that fits its room, and a table if none does. */
import type { DetailKind } from '../../../pictures/facts/thing.ts';
import type { ByOwnerScene } from '../../../pictures/scene/cluster-scene.ts';
import type { Level } from '../../../pictures/scene/levels.ts';

export interface Form {
  /**
   * Pods stand side by side in `columns`, each in one of the `rows`, or as solid `tiles`.
   * With `byWires`, they have rows where all their wires come from the side, and else columns.
   */
  readonly pods: 'byWires' | 'columns' | 'rows' | 'tiles';
  /** A box asks for no more seats. It counts the pods that find none. */
  readonly mostSeats: number;
  /** A Deployment asks for one more seat than it wants pods, because a rollout starts a pod before it ends one. */
  readonly hasSpareSeat: boolean;
  /** The kinds of detail: `all`, those of the subject and the `outer` ones, those of the `subject`, only its `first`, or `none`. */
  readonly details: 'all' | 'first' | 'none' | 'outer' | 'subject';
  /** Of one thing and one kind of detail. */
  readonly mostOfKind: number;
  /** A pod with details has one more row for its status, which otherwise stands beside its name. */
  readonly hasStatusRow: boolean;
  /** Wires fan out in a row of their own, and a wall is closed below. */
  readonly hasBus: boolean;
  /** A wire may pass above other tiers. Otherwise its caller names it in words. */
  readonly hasLanes: boolean;
  /** The visitors stand in the row of the first Service, or in a stack to its left. In a `low` stack, each has one row. */
  readonly lead: 'inline' | 'low' | 'stack';
  /** Sources and chains stand beside the pods as `cards` or as narrower `stacks`, or `below` them. */
  readonly sides: 'below' | 'cards' | 'stacks';
  /** A namespace or a release is a frame, and not a heading. */
  readonly hasFrames: boolean;
  /** A workload is a frame around the boxes of its ReplicaSets or Jobs, and a visitor in a stack is a card. */
  readonly isFramed: boolean;
  /** Kinds are left out. */
  readonly isBrief: boolean;
}

const generous: Form = {
  pods: 'byWires',
  mostSeats: 12,
  hasSpareSeat: true,
  details: 'all',
  mostOfKind: 6,
  hasStatusRow: true,
  hasBus: true,
  hasLanes: true,
  lead: 'inline',
  sides: 'cards',
  hasFrames: true,
  isFramed: false,
  isBrief: false,
};
const usual: Form = { ...generous, details: 'subject', mostSeats: 4 };
const flat: Form = { ...usual, hasBus: false, hasSpareSeat: false, lead: 'stack' };
const low: Form = { ...flat, hasStatusRow: false, sides: 'stacks', mostOfKind: 3 };
const brief: Form = { ...low, pods: 'columns', mostSeats: 3, isBrief: true, mostOfKind: 2 };
const bare: Form = { ...brief, sides: 'below', hasFrames: false, hasLanes: false, details: 'none' };

/** The most generous first. */
const forms: readonly Form[] = [
  generous,
  { ...generous, details: 'outer' },
  usual,
  { ...usual, lead: 'stack' },
  { ...usual, hasBus: false },
  flat,
  { ...usual, hasStatusRow: false },
  { ...usual, hasStatusRow: false, hasBus: false },
  low,
  { ...low, lead: 'low', details: 'first' },
  brief,
  { ...brief, pods: 'rows' },
  { ...bare, details: 'subject' },
  bare,
  { ...bare, pods: 'rows' },
];

/** The table has no boxes and no details. */
export const tableForm = bare;

/** Large print has solid pods, and no detail that is not the subject. */
const largeForms: readonly Form[] = [
  { ...usual, pods: 'tiles', mostSeats: 8, isFramed: true },
  { ...usual, pods: 'tiles', lead: 'stack', isFramed: true },
  { ...usual, pods: 'tiles', mostSeats: 8 },
  { ...usual, pods: 'tiles', lead: 'stack' },
  ...forms.filter(({ details }) => details !== 'all' && details !== 'outer'),
];

export function formsFor(isLarge: boolean): readonly Form[] {
  return isLarge ? largeForms : forms;
}

/** These are mostly about other things than pods, so they cost few rows. */
const outerKinds: readonly DetailKind[] = ['load', 'remark', 'rule', 'selector', 'value'];

export function levelOf({ details, mostOfKind }: Form, { askedDetails, furtherDetails }: ByOwnerScene): Level {
  const kinds = {
    all: [...askedDetails, ...furtherDetails],
    outer: [...askedDetails, ...furtherDetails.filter((kind) => outerKinds.includes(kind))],
    subject: askedDetails,
    first: askedDetails.slice(0, 1),
    none: [],
  }[details];
  return { pods: 'names', details: kinds, mostOfKind, isSpare: kinds.length > askedDetails.length };
}
