/** While the learner builds an application, the places of its parts are joined as the parts will be, so that the picture reads as a plan. */
import type { Link, Thing } from '../../facts/thing.ts';
import type { Group } from '../cluster-scene.ts';

/** Only a group with one way in and one workload says which part follows which. @returns the links with a missing end */
export function plannedLinksOf({ entrance, tiers, visitors }: Group): Link[] {
  const [tier, ...otherTiers] = tiers;
  const [owner, ...otherOwners] = tier?.owners ?? [];
  if (!tier || !owner || otherTiers.length + otherOwners.length > 0) return [];
  if (entrance.length > 1 || tier.services.length !== 1) return [];
  const way = [...visitors.filter(({ isMissing }) => !isMissing).slice(0, 1), ...entrance, ...tier.services, owner];
  return [
    ...way.flatMap((from, index) => planned('traffic', from, way[index + 1])),
    ...tier.sources.flatMap((source) => (source.shape === 'setting' ? planned('use', source, owner) : [])),
  ];
}

function planned(kind: Link['kind'], from: Thing, to: Thing | undefined): Link[] {
  return to && (from.isMissing || to.isMissing) ? [{ kind, from: from.key, to: to.key, health: 'off', word: '' }] : [];
}
