/** The links of a secret scene. An unknown link stands wherever one is meant to be, whether it exists or not. */

import { isTrue, objectNamed } from '../../../../sim/cluster/observe/objects.ts';
import { linksOfUse } from '../../facts/objects/use-links.ts';
import { broken, type Link, type Thing, unrevealed } from '../../facts/thing.ts';
import type { Caller } from '../../facts/traffic/callers.ts';
import { faultOfRule } from '../../facts/traffic/entrances.ts';
import { isName, isRoute, isService, rulesOf } from '../../facts/traffic/routes.ts';
import { endpointsOf } from '../../facts/traffic/services.ts';
import { type Traffic, trafficOf } from '../../facts/traffic/traffic-of.ts';
import { trafficWords } from '../../facts/traffic/words.ts';
import type { View } from '../../facts/view.ts';
import { targetOf } from '../../subject/objects.ts';
import type { Subject } from '../../subject/subject.ts';
import { exists } from '../../subject/touched.ts';
import { podsOfEntry } from '../../subject/workloads.ts';
import { namedOf } from '../chosen.ts';
import { type ClusterScene, type Tier, thingsOfTier } from '../cluster-scene.ts';
import { areEndpointsShown, isLookedAt, shownDetailsOf } from './shown.ts';

/** What a visitor calls is no secret. Where its requests end may be the cause. @param targets  as for `trafficOf` */
export function knownTrafficOf(subject: View, callers: readonly Caller[], targets: readonly string[]): Traffic {
  const services = [...new Set([...callers.flatMap(({ way }) => way), ...targets])].filter(isService);
  const links = [
    ...callers.flatMap(({ visitor, way: [to] }) => (to ? plainLink(visitor.key, to) : [])),
    ...[...callers.map(({ way }) => way), namedOf(subject)].flatMap((way) => linksAlong(subject, way)),
    ...services.flatMap((service) => stoppedWiresOf(subject, service, callers) ?? wiresOf(subject, service)),
  ];
  return { links, trips: [], gone: [] };
}

/** @param things  those of the scene, with all their details */
export function knownLinksOf(scene: ClusterScene, things: readonly Thing[], subject: Subject): Link[] {
  const drawn = new Map(things.map((thing) => [thing.key, thing]));
  const isLookedInto = (key: string, otherEnd: string) => {
    const thing = drawn.get(key);
    if (!thing) return false;
    // Only its containers know what a pod has of a setting.
    if (thing.shape === 'pod' && drawn.get(otherEnd)?.shape === 'setting')
      return shownDetailsOf(subject, thing).details.some(({ kind }) => kind === 'value');
    return isLookedAt(subject, thing);
  };
  const isKnown = ({ from, to }: Link) => {
    const start = drawn.get(from);
    // `kubectl get` prints the volume of a claim.
    if (start?.shape === 'claim') return true;
    // A file names its object, and a pod's mounts name its claims.
    if (start?.shape === 'file') return isLookedAt(subject, start);
    if (start?.shape === 'pod' && drawn.get(to)?.shape === 'claim') {
      const { details, wholeKinds } = shownDetailsOf(subject, start);
      return wholeKinds.includes('mount') || details.some(({ kind }) => kind === 'mount');
    }
    // The wires of a Service follow its endpoints.
    return !isService(from) && isLookedInto(from, to) && isLookedInto(to, from);
  };
  const links = [
    ...scene.links.flatMap((link) => {
      if (link.kind !== 'traffic') return [];
      if (link.health !== 'unknown' || !isKnown(link)) return link;
      const real = trafficOf(subject, [], [link.from]).links.filter(({ to }) => to === link.to);
      return real.length > 0 ? real : brokenRuleOf(subject, link);
    }),
    ...tiersIn(scene)
      .flatMap(usesMeantIn)
      .filter((link) => !isKnown(link)),
    ...linksOfUse(subject, things).filter(isKnown),
  ];
  return [...new Map(links.map((link) => [`${link.from} ${link.to} ${link.senders ?? ''}`, link])).values()];
}

/** A rule that names a port which its Service lacks keeps its wire, so that the picture can say what is wrong. */
function brokenRuleOf({ language, world }: Subject, link: Link): Link[] {
  const route = isRoute(link.from) ? objectNamed(world.kernel.state, link.from) : undefined;
  const [fault] = (route ? rulesOf(route) : [])
    .filter(({ service }) => service === link.to)
    .flatMap((rule) => faultOfRule(world, rule, trafficWords[language]) ?? []);
  return fault === undefined ? [] : [{ ...link, ...broken(fault) }];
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

/** Once the learner has read the policy of a wall, the requests that it stops end there. @returns undefined if it stops none, or is unread */
function stoppedWiresOf(subject: View, service: string, callers: readonly Caller[]): Link[] | undefined {
  const { facts, world } = subject;
  const walls = facts.backendsOf(world, service).flatMap((backend) => facts.wallOf(subject, backend) ?? []);
  if (!walls.some((wall) => isLookedAt(subject, wall))) return undefined;
  const wires = trafficOf(subject, callers, [service]).links.filter(({ from }) => from === service);
  return wires.length > 0 && wires.every(({ isFiltered }) => isFiltered) ? wires : undefined;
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
