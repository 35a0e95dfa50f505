/** The objects that the user has made or changed. They are read from the cluster's log of inputs, so they also follow `undo`. */
import { isUndoable } from '../../../lessons/run/rewinds.ts';
import { customObjects, definitionCalled, objectNamed } from '../../../sim/cluster/observe/objects.ts';
import type { LoggedInput, World } from '../../../sim/cluster/world.ts';
import { kindOfResource } from '../../../sim/k8s/api/kinds.ts';
import { parseApiPath } from '../../../sim/k8s/api/path.ts';
import type { KubeObject } from '../../../sim/k8s/api/types.ts';
import { memoizeLast } from '../../../sim/lib/memoize-last.ts';
import { MomentMemo } from './moment-memo.ts';
import { all, targetOf, textAt } from './objects.ts';
import { isLone, isOfUsers, topOwnerOf, workloadsIn } from './workloads.ts';

export interface Touch {
  readonly target: string;
  /** Orders the touches by their first request. */
  readonly first: number;
  readonly lastUs: number;
}

/** Only so many inputs and objects are looked at, so that the cost grows with neither the session nor the cluster. */
const mostInputs = 2_000;
const mostObjects = 48;

/** A node has a place of its own, and the others are records that nobody builds with. */
const undrawn = /^(node|event|lease|endpoints|endpointslice|controllerrevision)\//;
/** The other subresources, such as `exec` and `token`, change no object. */
const changingSubresources = /^(|approval|binding|ephemeralcontainers|eviction|finalize|resize|scale|status)$/;

const lastTouches = memoizeLast<Touch[]>();
const presentApplications = new MomentMemo<string | undefined, readonly string[]>();

/** @returns the last touched first, also those that are gone. A pod stands for its workload, and Helm's record for its release. */
export function touchesSince(world: World, sinceUs: number): Touch[] {
  return lastTouches([world.kernel, world.inputCount, sinceUs], () => {
    const touches = new Map<string, Touch>();
    world.inputs.slice(-mostInputs).forEach((logged, index) => {
      const touch = logged.at >= sinceUs ? touchOf(world, logged, index) : undefined;
      if (!touch || undrawn.test(touch.target)) return;
      const known = touches.get(touch.target);
      touches.delete(touch.target);
      touches.set(touch.target, { ...touch, first: (known ?? touch).first });
    });
    return [...touches.values()].reverse().slice(0, mostObjects);
  });
}

function touchOf(world: World, logged: LoggedInput, first: number): Touch | undefined {
  const { input } = logged;
  if (input.type !== 'request' || logged.refused || !isUndoable(logged)) return undefined;
  const path = parseApiPath(textAt(input.body, 'path'));
  if (path.type !== 'resource' || !changingSubresources.test(path.subresource)) return undefined;
  const { group, resource } = path;
  const name = path.name || textAt(input.body, 'body.metadata.name');
  const kind =
    kindOfResource(group, resource)?.kind ??
    definitionCalled(world.kernel.state, `${resource}.${group}`)?.spec.names.kind;
  if (kind === undefined || name === '' || textAt(input.body, 'query.dryRun') !== '') return undefined;
  const namespace = (kind !== 'Namespace' && path.namespace) || 'default';
  const release = kind === 'Secret' ? /^sh\.helm\.release\.v1\.(.+)\.v\d+$/.exec(name)?.[1] : undefined;
  const own = release ? `release/${namespace}/${release}` : `${kind.toLowerCase()}/${namespace}/${name}`;
  return { target: topOwnerOf(world, own), first, lastUs: logged.at };
}

export function exists(world: World, target: string): boolean {
  const [kind, namespace, name] = target.split('/');
  if (kind !== 'release') return objectNamed(world.kernel.state, target) !== undefined;
  return all(world, 'Secret', namespace).some(({ metadata }) =>
    metadata.name.startsWith(`sh.helm.release.v1.${name}.v`),
  );
}

/**
 * The routes, Services, workloads and lone pods of the users, the newest first.
 * @param namespace  without it, all but those of the system
 */
export function applicationsIn(world: World, namespace?: string): string[] {
  return [...presentApplications.read(world, namespace, () => readApplications(world, namespace))];
}

function readApplications(world: World, namespace: string | undefined): string[] {
  const workloads = [...workloadsIn(world, namespace), ...all(world, 'ReplicaSet', namespace).filter(lacksDeployment)];
  const objects = [
    ...all(world, 'Ingress', namespace),
    ...customObjects(world.kernel.state, 'httproute', namespace),
    ...all(world, 'Service', namespace).filter((service) => targetOf(service) !== 'service/default/kubernetes'),
    ...workloads,
    ...all(world, 'Pod', namespace).filter(isLone),
  ];
  return newestOf(namespace === undefined ? objects.filter(isOfUsers) : objects);
}

/** The settings, claims, policies and autoscalers of the users, the newest first. */
export function accessoriesIn(world: World): string[] {
  const objects = [
    ...all(world, 'ConfigMap').filter(({ metadata }) => metadata.name !== 'kube-root-ca.crt'),
    ...all(world, 'Secret').filter(({ metadata }) => metadata.labels?.['owner'] !== 'helm'),
    ...all(world, 'PersistentVolumeClaim'),
    ...all(world, 'NetworkPolicy'),
    ...all(world, 'HorizontalPodAutoscaler'),
  ];
  return newestOf(objects.filter(isOfUsers));
}

/** The newest first. Each write of a status would swap two that were sorted by their last change. */
export function customObjectsIn(world: World): string[] {
  const definitions = all(world, 'CustomResourceDefinition');
  return newestOf(
    definitions.flatMap(({ metadata }) => customObjects(world.kernel.state, metadata.name)).filter(isOfUsers),
  );
}

function lacksDeployment({ metadata }: KubeObject): boolean {
  return metadata.ownerReferences?.[0]?.kind !== 'Deployment';
}

function newestOf(objects: readonly KubeObject[]): string[] {
  const createdAt = ({ metadata }: KubeObject) => Date.parse(metadata.creationTimestamp ?? '') || 0;
  return objects
    .map((object) => ({ object, time: createdAt(object) }))
    .sort((a, b) => b.time - a.time)
    .slice(0, mostObjects)
    .map(({ object }) => targetOf(object));
}
