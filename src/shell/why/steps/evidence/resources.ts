/** Tells where the requests and limits of a pod come from, and what fills a quota. */

import { filesInMemory } from '../../../../sim/cluster/observe/memory-shortages.ts';
import { objectsOf } from '../../../../sim/cluster/observe/objects.ts';
import type { KubeObject, Pod } from '../../../../sim/k8s/api/types.ts';
import { has, integer, objects, record, text } from '../../../../sim/lib/fields.ts';
import { fact } from '../../core/facts.ts';
import type { Finding, Investigation } from '../../core/finding.ts';
import { isKind, machineOfNode } from '../../core/finding.ts';
import { refTo } from '../../core/object-refs.ts';
import { topOwnerOf } from '../../readers/owners.ts';
import { kubectl } from '../../readers/places.ts';

/** @param error  with which admission has refused a pod of the workload */
export function aboutAdmission(context: Investigation, workload: KubeObject, error: string): readonly Finding[] {
  const spec = record(workload, 'spec', 'template', 'spec');
  const describe = kubectl('describe', workload);
  const blamed = [...error.matchAll(/ for: ([\w,-]+)/g)].flatMap(([, names = '']) => names.split(','));
  const inits = objects(spec, 'initContainers').filter((each) => blamed.includes(text(each, 'name')));
  return [
    ...(error.includes('exceeded quota') && needsSurge(workload) ? [fact(describe, { kind: 'surgesFirst' })] : []),
    ...inits.map((each) => fact(describe, { kind: 'initCounts', container: text(each, 'name') })),
    ...['cpu', 'memory'].flatMap((resource) => {
      const isMeant = error.includes(`limits.${resource}=`) || error.includes(`${resource} limit of`);
      const lacking = objects(spec, 'containers').find((each) => !has(each, 'resources', 'limits', resource));
      return isMeant && lacking ? defaultLimit(context, workload, text(lacking, 'name'), resource) : [];
    }),
  ];
}

/** All old pods are still there, so the refused one would be an additional pod. */
function needsSurge(workload: KubeObject): boolean {
  const wanted = integer(workload, 'spec', 'replicas');
  const isRolling = text(workload, 'spec', 'strategy', 'type') === 'RollingUpdate';
  return (
    isRolling &&
    integer(workload, 'status', 'replicas') >= wanted &&
    integer(workload, 'status', 'updatedReplicas') === 0
  );
}

function defaultLimit(
  context: Investigation,
  { metadata }: KubeObject,
  container: string,
  resource: string,
): Finding[] {
  const facts = objectsOf(context.state, 'limitranges', metadata.namespace).flatMap((range) =>
    objects(range, 'spec', 'limits').flatMap((each) => {
      const [subject, limit] = [refTo(context, range), text(each, 'default', resource)];
      return limit
        ? fact(kubectl('describe', range), { kind: 'defaultLimit', subject, container, resource, limit })
        : [];
    }),
  );
  // Of several defaults, any one may apply.
  return facts.length === 1 ? facts : [];
}

export function aboutMemoryLimit(context: Investigation, pod: Pod, container: string, limit: string): Finding[] {
  const describe = kubectl('describe', pod);
  const defaulted = (pod.metadata.annotations?.['kubernetes.io/limit-ranger'] ?? '').split('; ');
  const isDefault = defaulted.some((each) => each.endsWith(`memory limit for container ${container}`));
  const [ofRange] = isDefault ? defaultLimit(context, pod, container, 'memory') : [];
  return [
    isKind(ofRange, 'defaultLimit') && ofRange.limit === limit
      ? ofRange
      : fact(describe, { kind: 'memoryLimit', container, limit }),
    ...(limit.endsWith('m') ? [fact(describe, { kind: 'milliBytes' })] : []),
    ...aboutFilesInMemory(context, pod),
  ];
}

function aboutFilesInMemory(context: Investigation, pod: Pod): Finding[] {
  const full = [...filesInMemory(context.state, machineOfNode(context, pod.spec.nodeName), pod)].filter(
    ([, bytes]) => bytes >= MEBIBYTE,
  );
  const used = `${Math.round(full.reduce((sum, [, bytes]) => sum + bytes, 0) / MEBIBYTE)}Mi`;
  const places = full.map(([path]) => path).join(', ');
  return full.length === 0 ? [] : [fact(kubectl('describe', pod), { kind: 'filesInMemory', used, places })];
}

const MEBIBYTE = 2 ** 20;

/** A container with only a limit requests as much. */
export function requestsFromLimits(context: Investigation, pod: KubeObject, resource: string): readonly Finding[] {
  const owner = topOwnerOf(context, pod);
  return objects(owner, 'spec', 'template', 'spec', 'containers').flatMap((each) => {
    const limit = text(each, 'resources', 'limits', resource);
    if (limit === '' || has(each, 'resources', 'requests', resource) || resource.includes('/')) return [];
    return fact(kubectl('describe', owner), { kind: 'requestsLimit', container: text(each, 'name'), resource, limit });
  });
}
