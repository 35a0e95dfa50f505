/** What a question touches: an object with its pods, what they read and whom they call; a request's way; or a component. */

import type { MetLimit } from '../../../../sim/cluster/observe/limits/met-limits.ts';
import { objectNamed, objectsOf } from '../../../../sim/cluster/observe/objects.ts';
import { type Way, waysOf } from '../../../../sim/cluster/observe/requests/ways.ts';
import type { KubeObject, PersistentVolumeClaim, Service } from '../../../../sim/k8s/api/types.ts';
import { type Investigation, machineOfNode } from '../../core/finding.ts';
import type { Question } from '../../core/question.ts';
import { podOf, routeOf, serviceOf } from '../../readers/places.ts';

type Objects = readonly (KubeObject | undefined)[];

/** @returns whether it touches a limit that these objects have met */
export function scopeOf({ context, object, way, parts }: Question): (limit: MetLimit, metBy: Objects) => boolean {
  if (parts !== undefined)
    return ({ object: about, host, process, setting }) =>
      about === undefined &&
      parts.some((part) => part[0] === host && part[1] === (setting?.program ?? process.slice(host.length + 1)));
  if (object === undefined && way === undefined) return ({ isExpected }) => isExpected !== true;
  const own = object === undefined ? [] : withParts(context, object);
  const uids = new Set(own.map(({ metadata }) => metadata.uid));
  const calls = waysOf(context.state)
    .flatMap(withCalls)
    .filter(({ from }) => from.pod !== undefined && uids.has(podOf(context, from)?.metadata.uid));
  for (const call of [...calls, ...(way === undefined ? [] : [way])].flatMap(withCalls))
    for (const met of [routeOf(context, call), ...serversOf(context, call)]) uids.add(met?.metadata.uid);
  const machine = object?.kind === 'Node' ? machineOfNode(context, object.metadata.name) : undefined;
  return ({ object: about, host, process, isExpected }, metBy) => {
    if (isExpected === true && object === undefined) return false;
    if (metBy.some((each) => each !== undefined && uids.has(each.metadata.uid))) return true;
    return about === undefined && host === machine && process.split('/').length === 2;
  };
}

function withCalls(way: Way): readonly Way[] {
  return [way, ...way.calls.flatMap(withCalls)];
}

/** Where nobody has answered, the pods that should have. */
function serversOf(context: Investigation, way: Way): Objects {
  const service = serviceOf(context, way)?.service;
  if (way.server !== undefined) return [service, podOf(context, way.server)];
  return service === undefined ? [] : withParts(context, service);
}

/** The object and all that it leads to. */
function withParts(context: Investigation, object: KubeObject): readonly KubeObject[] {
  const found = new Map([[object.metadata.uid, object]]);
  for (const each of found.values())
    for (const part of partsOf(context, each)) if (part !== undefined) found.set(part.metadata.uid, part);
  return [...found.values()];
}

function partsOf({ state }: Investigation, object: KubeObject): Objects {
  const { kind = '', metadata } = object;
  const all = (resource: string) => objectsOf(state, resource, metadata.namespace);
  if (kind === 'Pod') return namedIn(object, all('persistentvolumeclaims'));
  if (kind === 'PersistentVolumeClaim')
    return [objectNamed(state, `persistentvolume/${(object as PersistentVolumeClaim).spec?.volumeName}`)];
  if (kind === 'Namespace') return objectsOf(state, 'pods', metadata.name);
  if (/^Ingress|Route$/.test(kind)) return namedIn(object, all('services'));
  if (kind === 'Service') {
    const selector = Object.entries((object as Service).spec.selector ?? {});
    const isSelected = (pod: KubeObject) => selector.every(([key, value]) => pod.metadata.labels?.[key] === value);
    return selector.length === 0 ? [] : all('pods').filter(isSelected);
  }
  if (kind === 'ConfigMap' || kind === 'Secret') return all('pods').filter((pod) => namedIn(pod, [object]).length > 0);
  return ['replicasets', 'jobs', 'statefulsets', 'deployments', 'pods']
    .flatMap(all)
    .filter((each) => each.metadata.ownerReferences?.some(({ uid }) => uid === metadata.uid));
}

/** Those whose name is a value in the object's spec. */
function namedIn(object: KubeObject, others: readonly KubeObject[]): readonly KubeObject[] {
  const spec = JSON.stringify('spec' in object ? object.spec : {});
  return others.filter(({ metadata }) => spec.includes(`:"${metadata.name}"`));
}
