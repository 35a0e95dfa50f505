/** Says on which wire each rule of an Ingress or an HTTPRoute stands. */
import type { Detail, Link, Thing } from '../../facts/thing.ts';
import type { ByOwnerScene, Tier } from '../cluster-scene.ts';

/** One way out of a route. */
export interface Branch {
  readonly route: Thing;
  /** Undefined if the route has none, or if that of this wire is left out. */
  readonly rule: Detail | undefined;
  /** The tier of the rule's Service, if it is drawn. */
  readonly tier: Tier | undefined;
  /** Undefined if no request would take it. */
  readonly link: Link | undefined;
}

/**
 * The branches to one Service stand together, and those that lead to none come last. So a rule that a command reveals takes the place of its `?`.
 * @param rules  those of the route that are drawn
 */
export function branchesOf(route: Thing, rules: readonly Detail[], { groups, links }: ByOwnerScene): Branch[] {
  const tiers = groups.flatMap((group) => group.tiers);
  const linkTo = ({ services }: Tier) =>
    links.find(
      ({ from, kind, to }) => kind === 'traffic' && from === route.key && services.some(({ key }) => key === to),
    );
  const neighbours = groups.find(({ entrance }) => entrance.includes(route))?.tiers ?? [];
  const tierOf = ({ value }: Detail) =>
    [...tiers.filter(linkTo), ...neighbours].find(({ services }) => services.some(({ name }) => name === value));
  const unknown = rules.find(({ isUnknown }) => isUnknown);
  const leading = tiers.flatMap((tier) => {
    const [own, link] = [rules.filter((rule) => tierOf(rule) === tier), linkTo(tier)];
    // Of two rules for one Service, only one may work.
    const linkOf = (rule: Detail | undefined) => (rule?.health === 'broken' && own.length > 1 ? undefined : link);
    return (own.length === 0 && link ? [unknown] : own).map((rule) => ({ route, rule, tier, link: linkOf(rule) }));
  });
  const loose = rules.filter((rule) => !leading.some((branch) => branch.rule === rule));
  return [...leading, ...loose.map((rule) => ({ route, rule, tier: undefined, link: undefined }))];
}
