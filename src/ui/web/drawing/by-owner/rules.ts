/** Where a route chooses among Services, each rule is a capsule on the wire to its Service. */
import type { Detail, Link, Thing } from '../../../pictures/facts/thing.ts';
import { type Branch, branchesOf } from '../../../pictures/scene/by-owner/rules.ts';
import type { ByOwnerScene, Group, Tier } from '../../../pictures/scene/cluster-scene.ts';
import type { Shape } from '../../frame/drawing.ts';
import { detailsPiece } from '../shapes/details.ts';
import { enclosed, type Piece, padded } from '../shapes/piece.ts';
import { shapeAt } from '../shapes/wires.ts';
import type { OwnerContext } from './form.ts';

const widestRule = 210;

/** The branches whose rules stand on their wires. */
export function choicesIn({ entrance, tiers }: Group, { form, level, scene }: OwnerContext): Branch[] {
  if (form.tiers === 'layers' || !level.details.includes('rule')) return [];
  return entrance
    .filter(({ shape }) => shape === 'route')
    .flatMap((route) => {
      const rules = route.details.filter(({ isUnknown, kind }) => kind === 'rule' && !isUnknown);
      const wired = branchesOf(route, rules, scene).filter(
        ({ link, rule, tier }) => link && rule && tier && tiers.includes(tier),
      );
      return new Set(wired.map(({ tier }) => tier)).size > 1 ? wired : [];
    });
}

export function withoutChoices(thing: Thing, choices: readonly Branch[]): Thing {
  return { ...thing, details: thing.details.filter((detail) => !choices.some(({ rule }) => rule === detail)) };
}

/** A capsule for each wire to the tier. The wire tells the Service, so a rule does not name it. */
export function rulePieces(context: OwnerContext, tier: Tier, choices: readonly Branch[]): Piece[] {
  const own = choices.filter((branch) => branch.tier === tier);
  return own.flatMap(({ link, route }, index) => {
    if (!link || own.findIndex((other) => other.link === link) < index) return [];
    const details = own.flatMap((other): Detail[] =>
      other.link === link && other.rule ? [{ ...other.rule, value: '' }] : [],
    );
    const words = padded(detailsPiece(context, { ...route, details }, widestRule), 10, 3);
    return enclosed(words, { key: keyOnWire(link), kind: 'capsule', health: 'unrevealed', looks: 'thing' });
  });
}

function keyOnWire({ from, to }: Pick<Link, 'from' | 'to'>): string {
  return `rule ${from} ${to}`;
}

/** Leads the wires and the requests through the capsules that are drawn. */
export function throughRules(scene: ByOwnerScene, shapes: readonly Shape[]): ByOwnerScene {
  const between = (from: string, to: string) => [keyOnWire({ from, to })].filter((key) => shapeAt(shapes, key));
  const links = scene.links.flatMap((link): Link[] => {
    const [key] = between(link.from, link.to);
    return key === undefined
      ? [link]
      : [
          { ...link, to: key, health: 'unrevealed', word: '' },
          { ...link, from: key },
        ];
  });
  const trips = scene.trips.map((trip) => ({
    ...trip,
    way: trip.way.flatMap((to, index) => [...between(trip.way[index - 1] ?? '', to), to]),
  }));
  return { ...scene, links, trips };
}
