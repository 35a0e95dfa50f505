/** The links of a secret scene. An unknown link stands wherever one is meant to be, whether it exists or not. */

import { isTrue } from '../../../../sim/cluster/observe/objects.ts';
import { linksOfUse } from '../../facts/objects/use-links.ts';
import { type Link, type Thing, unrevealed } from '../../facts/thing.ts';
import type { Caller } from '../../facts/traffic/callers.ts';
import { isName, isRoute, isService } from '../../facts/traffic/routes.ts';
import { endpointsOf } from '../../facts/traffic/services.ts';
import { type Traffic, trafficOf } from '../../facts/traffic/traffic-of.ts';
import type { View } from '../../facts/view.ts';
import { targetOf } from '../../subject/objects.ts';
import type { Subject } from '../../subject/subject.ts';
import { exists } from '../../subject/touched.ts';
import { podsOfEntry } from '../../subject/workloads.ts';
import { namedOf } from '../chosen.ts';
import { type ClusterScene, type Tier, thingsOfTier } from '../cluster-scene.ts';
import { areEndpointsShown, shownDetailsOf } from './shown.ts';

/** What a visitor calls is no secret. Where its requests end may be the cause. @param targets  as for `trafficOf` */
export function knownTrafficOf(subject: View, callers: readonly Caller[], targets: readonly string[]): Traffic {
  const services = [...new Set([...callers.flatMap(({ way }) => way), ...targets])].filter(isService);
  const links = [
    ...callers.flatMap(({ visitor, way: [to] }) => (to ? plainLink(visitor.key, to) : [])),
    ...[...callers.map(({ way }) => way), namedOf(subject)].flatMap((way) => linksAlong(subject, way)),
    ...services.flatMap((service) => wiresOf(subject, service)),
  ];
  return { links, trips: [], gone: [] };
}

/** @param things  those of the scene, with all their details */
export function knownLinksOf(scene: ClusterScene, things: readonly Thing[], subject: Subject): Link[] {
  const drawn = new Map(things.map((thing) => [thing.key, thing]));
  const isLookedInto = (key: string, otherEnd: string) => {
    const thing = drawn.get(key);
    if (!thing) return false;
    const { details, wholeKinds } = shownDetailsOf(subject, thing);
    // Only its containers know what a pod has of a setting.
    if (thing.shape === 'pod' && drawn.get(otherEnd)?.shape === 'setting')
      return details.some(({ kind }) => kind === 'value');
    return details.length + wholeKinds.length > 0;
  };
  // `kubectl get` prints the volume of a claim, and the wires of a Service follow its endpoints.
  const isKnown = ({ from, to }: Link) =>
    drawn.get(from)?.shape === 'claim' || (!isService(from) && isLookedInto(from, to) && isLookedInto(to, from));
  const links = [
    ...scene.links.flatMap((link) => {
      if (link.kind !== 'traffic') return [];
      if (link.health !== 'unknown' || !isKnown(link)) return link;
      return trafficOf(subject, [], [link.from]).links.filter(({ to }) => to === link.to);
    }),
    ...tiersIn(scene)
      .flatMap(usesMeantIn)
      .filter((link) => !isKnown(link)),
    ...linksOfUse(subject, things).filter(isKnown),
  ];
  return [...new Map(links.map((link) => [`${link.from} ${link.to}`, link])).values()];
}

export function tiersIn(scene: ClusterScene): Tier[] {
  return scene.kind === 'byOwner' ? scene.groups.flatMap((group) => group.tiers) : [];
}

function plainLink(from: string, to: string): Link {
  return { kind: 'traffic', from, to, ...unrevealed };
}

function unknownLink(kind: Link['kind'], from: string, to: string): Link {
  return { kind, from, to, health: 'unknown', word: '' };
}

/** A picture lists its entries in the order of a request, so each entrance is meant to lead to the next. */
export function linksAlong({ world }: Subject, way: readonly string[]): Link[] {
  const isOuter = (target: string) => isName(target) || isRoute(target) || target.startsWith('gateway/');
  return way.flatMap((from, index) => {
    const to = way[index + 1];
    const isMeant = to !== undefined && isOuter(from) && (isOuter(to) || isService(to));
    return isMeant && (isName(from) || exists(world, from)) ? unknownLink('traffic', from, to) : [];
  });
}

/** A pod that is not Ready has no wire, as `kubectl get` tells. The rules on the nodes stay secret also when the endpoints are known. */
function wiresOf(subject: View, service: string): Link[] {
  const { facts, world } = subject;
  if (!exists(world, service)) return [];
  if (areEndpointsShown(subject, service))
    return endpointsOf(world, service).flatMap(({ isReady, pod }) => (isReady && pod ? plainLink(service, pod) : []));
  return facts
    .backendsOf(world, service)
    .flatMap((backend) => podsOfEntry(world, backend))
    .filter((pod) => isTrue(pod, 'Ready') && !pod.metadata.deletionTimestamp)
    .map((pod) => unknownLink('traffic', service, targetOf(pod)));
}

/** These follow from the places of the things alone. */
function usesMeantIn(tier: Tier): Link[] {
  const pods = thingsOfTier(tier).filter(({ shape }) => shape === 'pod');
  const claims = tier.hasOwnClaims ? [] : tier.chains.flatMap(([first]) => (first?.shape === 'claim' ? first : []));
  const pairs = [
    ...tier.sources.filter(({ shape }) => shape === 'setting').flatMap((setting) => pods.map((pod) => [setting, pod])),
    ...claims.flatMap((claim) => pods.map((pod) => [pod, claim])),
    ...tier.chains.flatMap((chain) => chain.map((thing, index) => [thing, chain[index + 1]])),
  ];
  return pairs.flatMap(([from, to]) =>
    from && to && !from.isMissing && !to.isMissing ? unknownLink('use', from.key, to.key) : [],
  );
}
