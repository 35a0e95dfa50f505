/** The user's applications as routes, the last changed first. Who is meant to call whom follows from settings and from real requests. */
import { customObjects, objectNamed } from '../../../../sim/cluster/observe/objects.ts';
import type { Way } from '../../../../sim/cluster/observe/requests/ways.ts';
import type { World } from '../../../../sim/cluster/world.ts';
import type { KubeObject } from '../../../../sim/k8s/api/types.ts';
import { all, targetOf, textAt, textsAt, valuesAt } from '../../subject/objects.ts';
import { isOfSystem, podsOfEntry, templateOf, workloadNamed, workloadsIn } from '../../subject/workloads.ts';
import { boxKeyOf } from './boxes.ts';
import { referencesOf } from './references.ts';
import { calleeOf, callerOf, endsOf, recentWays } from './requests.ts';
import type { Route, Stop } from './routes.ts';
import { backendsOf, targetsOfUrl } from './services.ts';

/** Only so many objects are looked at, so that the cost does not grow with the cluster. */
const mostObjects = 24;

/** A host in a URL, before a port, after curl or wget, or as the value of a setting that names one. */
const hostInText =
  /(?:\/\/|@|(?:curl|wget)(?: +-\S+)* +|(?:HOST|ADDR|SERVER|SERVICE|ENDPOINT|URL)\w*[=:] ?)(?!\w+:\/\/)([a-z\d][a-z\d.-]*)|\b([a-z][a-z\d.-]*):\d/gi;

/** By the target of a tier, the tiers that it is meant to call. */
type Calls = ReadonlyMap<string, readonly string[]>;

export function applicationsIn(world: World): Route[] {
  const targets = ownObjects(world).map(targetOf);
  const boxes = new Map(
    targets.map((target) => [target, target.startsWith('service/') ? backendsOf(world, target).boxes : []]),
  );
  // A workload is drawn below its Service.
  const tierOf = (target: string) => targets.find((each) => boxes.get(each)?.includes(target)) ?? target;
  const tiers = [...new Set(targets.map(tierOf))];
  const ways = new Map(
    recentWays(world)
      .flatMap(withCalls)
      .map((way) => [endsOf(way), way]),
  );
  const requests = [...ways.values()].flatMap((way) => requestOf(world, way));
  const calls = new Map(
    tiers.map((tier) => {
      const own = boxes.get(tier)?.slice(0, mostObjects) ?? [];
      if (own.length === 0) own.push(tier);
      const asked = requests.filter(({ from }) => own.includes(from)).map(({ to }) => to);
      const callees = [...new Set([...own.flatMap((each) => calleesOf(world, each)), ...asked].map(tierOf))];
      const isDoor = /^(ingress|httproute)\//.test(tier);
      return [tier, callees.filter((each) => each !== tier && (tiers.includes(each) || isDoor))];
    }),
  );
  const isCalled = (tier: string) => [...calls.values()].some((callees) => callees.includes(tier));
  const seen = new Set<string>();
  const routes = [...tiers.filter((tier) => !isCalled(tier)), ...tiers].flatMap((root): Route[] => {
    const stops = stopsFrom(root, calls, seen, false);
    const isClient = root.startsWith('pod/') && stops.length > 1;
    const machine = requests.findLast(({ from, to }) => tierOf(to) === root && !from.includes('/'))?.from;
    return stops.length === 0
      ? []
      : [isClient ? { visitor: root, stops: stops.slice(1) } : { visitor: machine, stops }];
  });
  const rank = ({ stops }: Route) =>
    Math.min(...stops.map(({ target }) => tiers.indexOf(target) + 1 || mostObjects + 1));
  return routes.sort((a, b) => rank(a) - rank(b));
}

/** The work of the learner's operator: each custom object, the newest first, leads to the application that it owns. */
export function withCustomOwners(world: World, applications: readonly Route[]): Route[] {
  const { state } = world.kernel;
  const createdAt = ({ metadata }: KubeObject) => Date.parse(metadata.creationTimestamp ?? '') || 0;
  // Each write of a status would swap two that were sorted by their last change.
  const owners = all(world, 'CustomResourceDefinition')
    .flatMap(({ metadata }) => customObjects(state, metadata.name))
    .filter(({ metadata }) => !isOfSystem(metadata.namespace))
    .sort((a, b) => createdAt(b) - createdAt(a))
    .slice(0, mostObjects);
  const ownerUidsOf = ({ target }: Stop) =>
    [target, ...(target.startsWith('service/') ? backendsOf(world, target).boxes : [])].flatMap((each) =>
      textsAt(objectNamed(state, each), 'metadata.ownerReferences.uid'),
    );
  const uids = new Map(applications.map((route) => [route, route.stops.flatMap(ownerUidsOf)]));
  const isOwner = ({ metadata }: KubeObject, route: Route) => uids.get(route)?.includes(metadata.uid ?? '');
  return [
    ...owners.map((owner) => ({
      stops: [
        { target: targetOf(owner) },
        ...applications.flatMap((route) => (isOwner(owner, route) ? route.stops : [])),
      ],
    })),
    ...applications.filter((route) => !owners.some((owner) => isOwner(owner, route))),
  ];
}

function ownObjects(world: World): KubeObject[] {
  const objects = [
    ...all(world, 'Ingress'),
    ...customObjects(world.kernel.state, 'httproute'),
    ...all(world, 'Service').filter((service) => targetOf(service) !== 'service/default/kubernetes'),
    ...workloadsIn(world),
    ...all(world, 'Pod').filter(({ metadata }) => !metadata.ownerReferences?.length),
  ];
  return objects
    .filter(({ metadata }) => !isOfSystem(metadata.namespace))
    .map((object) => ({ object, time: changedAt(object) }))
    .sort((a, b) => b.time - a.time)
    .slice(0, mostObjects)
    .map(({ object }) => object);
}

function changedAt(object: KubeObject): number {
  const times = [textAt(object, 'metadata.creationTimestamp'), ...textsAt(object, 'metadata.managedFields.time')];
  return Math.max(...times.map((time) => Date.parse(time) || 0));
}

function withCalls(way: Way): Way[] {
  return [way, ...way.calls.flatMap(withCalls)];
}

/** From a machine or a box, to the target that it has called. */
function requestOf(world: World, way: Way): { readonly from: string; readonly to: string }[] {
  const [caller, to] = [callerOf(way), calleeOf(world, way)];
  const [pod] = podsOfEntry(world, caller);
  return to === undefined ? [] : [{ from: pod ? boxKeyOf(world, pod) : caller, to }];
}

/** The backends of an Ingress or a route, or the Services that a workload names in its variables, its command and its ConfigMaps. */
function calleesOf(world: World, target: string): string[] {
  const { state } = world.kernel;
  const [object, workload] = [objectNamed(state, target), workloadNamed(world, target)];
  if (!object) return [];
  const { namespace } = object.metadata;
  if (!workload && object.kind !== 'Pod')
    return referencesOf(object.kind, object, namespace).filter((each) => each.startsWith('service/'));
  const pod = workload ? templateOf(workload) : object;
  const maps = referencesOf('Pod', pod, namespace).filter((each) => each.startsWith('configmap/'));
  const texts = [
    ...valuesAt(pod, 'spec.containers.env').map((each) => `${textAt(each, 'name')}=${textAt(each, 'value')}`),
    [...textsAt(pod, 'spec.containers.command'), ...textsAt(pod, 'spec.containers.args')].join(' '),
    ...maps.flatMap((map) =>
      Object.entries(valuesAt(objectNamed(state, map), 'data')[0] ?? {}).map((pair) => pair.join('=')),
    ),
  ];
  const hosts = [...texts.join('\n').slice(0, 8_000).matchAll(hostInText)].map(([, one, other]) => one ?? other ?? '');
  return [...new Set(hosts)].slice(0, mostObjects).flatMap((host) => targetsOfUrl(world, host, target).slice(0, 1));
}

/** A tier and all that it calls. Its first callee follows it, and the others stand beside. Each is drawn once. */
function stopsFrom(target: string, calls: Calls, seen: Set<string>, isBeside: boolean): Stop[] {
  if (seen.has(target)) return [];
  seen.add(target);
  const stops: Stop[] = [{ target, isBeside }];
  for (const callee of calls.get(target) ?? []) stops.push(...stopsFrom(callee, calls, seen, stops.length > 1));
  return stops;
}
