/** The ways to lay out a scene by owner, from the most handsome to the most compact. */

import { forkOf } from '../../../pictures/scene/by-owner/fork.ts';
import { allPodsOf } from '../../../pictures/scene/by-owner/members.ts';
import type { ByOwnerScene, Tier } from '../../../pictures/scene/cluster-scene.ts';

import type { Outline } from './outline.ts';

export interface Form {
  /**
   * How named pods stand in their box. Side by side: as solid `tiles`, framed `cards`, `columns` with their details below, or in a `line` without a row for their state.
   * A `grid` has two such lines. In `rows`, each pod has its details beside it.
   */
  readonly pods: 'cards' | 'columns' | 'grid' | 'line' | 'rows' | 'tiles';
  /** A Deployment is a `frame` around its ReplicaSets, a `bracket` below them, or one box with all their pods. */
  readonly nest: 'bracket' | 'frame' | 'merged';
  /** The visitor and the entrance stand in the row of the first Service, or to the left of the first tier: in a `column` each, or in one `stack`. */
  readonly lead: 'card' | 'column' | 'inline' | 'stack';
  /** Sources and chains stand beside the pods as `cards` or as narrower `stacks`, or `below` them. */
  readonly sides: 'below' | 'cards' | 'stacks';
  /** Wires fan out in a row of their own, and a wall is closed above. */
  readonly hasBus: boolean;
  /** A namespace or a release is a frame, and not a heading. */
  readonly hasFrames: boolean;
  /** A wire may pass above other tiers. Otherwise its caller names it in words. */
  readonly hasLanes: boolean;
  /** The tiers of a group may continue further down. */
  readonly wraps: boolean;
  /** Deleted pods are counted, unless a wire still leads to them. */
  readonly countsGone: boolean;
  /** Kinds are left out. */
  readonly isBrief: boolean;
  /** An empty row stands between two shelves. */
  readonly isAiry: boolean;
  /** A Deployment is wide enough for a rollout, so that the layout stays when one begins. */
  readonly hasSpare: boolean;
}

const best: Form = {
  pods: 'columns',
  nest: 'bracket',
  lead: 'inline',
  sides: 'cards',
  hasBus: true,
  hasFrames: true,
  hasLanes: true,
  wraps: false,
  countsGone: false,
  isBrief: false,
  isAiry: false,
  hasSpare: false,
};

/** A way to save room, and how much the picture loses by it. */
type Saving = readonly [change: Partial<Form>, loss: number];

/** @returns the forms that differ for this scene, the best first. @param hasNames  its pods are drawn with their names */
export function formsOf(scene: ByOwnerScene, outline: Outline, hasNames: boolean): Form[] {
  let forms: Saving[] = [[{}, 0]];
  for (const savings of savingsOf(scene, outline, hasNames))
    forms = forms.flatMap(([form, lost]) => [
      [form, lost] as const,
      ...savings.map(([change, loss]): Saving => [{ ...form, ...change }, lost + loss]),
    ]);
  return forms.toSorted((a, b) => a[1] - b[1]).map(([form]) => ({ ...best, ...form }));
}

/** @returns for each choice that the scene has, its alternatives to the best */
function savingsOf(
  { groups, links }: ByOwnerScene,
  { called, hasPodUses, nested }: Outline,
  hasNames: boolean,
): Saving[][] {
  const tiers = groups.flatMap((group) => group.tiers);
  const some = (has: (tier: Tier) => boolean) => tiers.some(has);
  const hasTraffic = called.size > 0 || some(({ services }) => services.length > 0);
  const hasSides = some(({ chains, sources }) => chains.length + sources.length > 0);
  const hasOwnClaims = some((tier) => tier.hasOwnClaims === true);
  const isRolling = some(({ owners }) => owners.some((owner) => owner.owners.length > 1));
  const hasPath = groups.some((group) => group.tiers.length > 1);
  // In a row, the ways of a fork would seem to follow each other.
  const hasFork = groups.some(({ entrance }) => forkOf(entrance, links));
  const when = (isUseful: boolean, ...savings: Saving[]) => (isUseful ? savings : []);
  return [
    // A wire from the side reaches a single pod only in its own row.
    when(
      hasNames,
      [{ pods: 'rows' }, hasOwnClaims ? -12 : hasPodUses && !hasTraffic ? -1 : 5],
      [{ pods: 'line' }, 6],
      [{ pods: 'grid' }, 9],
    ),
    when(nested.size > 0, [{ nest: 'merged' }, isRolling ? 12 : 4]),
    when(
      groups.some(({ entrance, visitors }) => entrance.length + visitors.length > 0),
      [{ lead: 'column' }, hasPath ? -4 : 1],
      ...when(
        groups.some(({ entrance, visitors }) => entrance.length > 0 && entrance.length + visitors.length > 1),
        [{ lead: 'stack' }, hasFork ? -40 : hasPath ? -2 : 2],
      ),
    ),
    when(hasSides, [{ sides: 'stacks' }, 2], [{ sides: 'below' }, hasOwnClaims ? 24 : 8]),
    when(hasTraffic || some(({ wall }) => wall !== undefined), [{ hasBus: false }, 3]),
    when(
      groups.some(({ frame }) => frame),
      // Frames that stand side by side are the subject, and so is one that is called from outside.
      [{ hasFrames: false }, groups.filter(({ frame }) => frame).length === 2 || groups[0]?.hasGuests ? 24 : 8],
    ),
    when(hasPath, [{ hasLanes: false }, 7]),
    when(hasPath, [{ wraps: true }, 20]),
    when(hasNames && tiers.flatMap((tier) => allPodsOf(tier).listed).some(({ lifecycle }) => lifecycle === 'gone'), [
      { countsGone: true },
      4,
    ]),
    [[{ isBrief: true }, 10]],
  ];
}
