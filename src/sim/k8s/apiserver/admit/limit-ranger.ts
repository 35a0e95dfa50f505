/**
 * LimitRanger: applies the defaults of the namespace's LimitRanges to containers, and enforces their bounds.
 * @source plugin/pkg/admission/limitranger/admission.go
 */
import { compareText } from '../../../lib/fields.ts';
import { aggregateText } from '../../api/field-error.ts';
import { podQuantities } from '../../api/pods/pod-resources.ts';
import { compareQuantities, quantityMilliValue } from '../../api/quantity.ts';
import type { Container, KubeObject, PersistentVolumeClaim, Pod, ResourceList, Status } from '../../api/types.ts';
import { cachedIn } from '../watch/watch-cache.ts';
import { type Admission, type AdmissionResult, forbid, isNewPod, isResize } from './admission-plugin.ts';

interface LimitItem {
  readonly type: string;
  readonly max?: ResourceList;
  readonly min?: ResourceList;
  readonly default?: ResourceList;
  readonly defaultRequest?: ResourceList;
  readonly maxLimitRequestRatio?: ResourceList;
}

const NONE: ResourceList = {};

export function limitDefaults(admission: Admission, object: KubeObject): AdmissionResult {
  if (!isNewPod(admission) && !isResize(admission)) return object;
  let pod = object as Pod;
  for (const item of rangesOf(admission).flat()) {
    if (item.type !== 'Container') continue;
    const set: string[] = [];
    const merge = (what: string) => (container: Container) => withDefaults(container, item, what, set);
    const containers = pod.spec.containers.map(merge('container'));
    const initContainers = pod.spec.initContainers?.map(merge('init container'));
    if (set.length === 0) continue;
    pod = {
      ...pod,
      metadata: {
        ...pod.metadata,
        annotations: {
          ...pod.metadata.annotations,
          'kubernetes.io/limit-ranger': `LimitRanger plugin set: ${set.join('; ')}`,
        },
      },
      spec: { ...pod.spec, containers, ...(initContainers !== undefined && { initContainers }) },
    };
  }
  return pod;
}

export function limitBounds(admission: Admission, object: KubeObject | undefined): Status | undefined {
  if (object === undefined || admission.operation === 'DELETE') return undefined;
  const claim = admission.kind.plural === 'persistentvolumeclaims' && admission.subresource === '';
  if (!claim && !isNewPod(admission) && !isResize(admission)) return undefined;
  for (const range of rangesOf(admission)) {
    const errors: string[] = [];
    for (const item of range) {
      if (!claim) checkPod(errors, item, object as Pod);
      else if (item.type === 'PersistentVolumeClaim') checkClaim(errors, item, object as PersistentVolumeClaim);
    }
    if (errors.length > 0) return forbid(admission, aggregateText(errors));
  }
  return undefined;
}

/** The items of each LimitRange. None applies to an object that is being deleted, so that its finalizers can be removed. */
function rangesOf({ server, namespace, old }: Admission): readonly (readonly LimitItem[])[] {
  if (old?.metadata.deletionTimestamp !== undefined) return [];
  return cachedIn(server.me, '/registry/limitranges', namespace).map(
    (range) => (range['spec'] as { readonly limits?: readonly LimitItem[] } | undefined)?.limits ?? [],
  );
}

function withDefaults(container: Container, item: LimitItem, what: string, set: string[]): Container {
  const requests = filled(container.resources?.requests, item.defaultRequest);
  const limits = filled(container.resources?.limits, item.default);
  if (requests.names.length > 0) set.push(`${requests.names.join(', ')} request for ${what} ${container.name}`);
  if (limits.names.length > 0) set.push(`${limits.names.join(', ')} limit for ${what} ${container.name}`);
  if (requests.names.length + limits.names.length === 0) return container;
  return {
    ...container,
    resources: {
      ...container.resources,
      ...(Object.keys(limits.list).length > 0 && { limits: limits.list }),
      ...(Object.keys(requests.list).length > 0 && { requests: requests.list }),
    },
  };
}

function filled(
  given: ResourceList | undefined,
  defaults: ResourceList | undefined,
): { list: ResourceList; names: string[] } {
  const names = Object.keys(defaults ?? NONE)
    .filter((name) => given?.[name] === undefined)
    .sort();
  let list: ResourceList = given ?? NONE;
  for (const name of names) list = { ...list, [name]: defaults?.[name] ?? '0' };
  return { list, names };
}

function checkPod(errors: string[], item: LimitItem, pod: Pod): undefined {
  const all = [...pod.spec.containers, ...(pod.spec.initContainers ?? [])];
  if (item.type === 'Container') {
    for (const { resources } of all) check(errors, item, resources?.requests ?? NONE, resources?.limits ?? NONE);
  } else if (item.type === 'Pod') {
    const spec = { ...pod.spec, overhead: undefined };
    check(errors, item, podQuantities(spec, 'requests'), podQuantities(spec, 'limits'));
  }
}

function check(errors: string[], item: LimitItem, requests: ResourceList, limits: ResourceList): undefined {
  for (const [name, min] of sorted(item.min)) {
    const head = `minimum ${name} usage per ${item.type} is ${min}`;
    const [request, limit] = [requests[name], limits[name]];
    if (request === undefined) errors.push(`${head}.  No request is specified`);
    else if (compareQuantities(request, min) < 0) errors.push(`${head}, but request is ${request}`);
    else if (limit !== undefined && compareQuantities(limit, min) < 0) errors.push(`${head}, but limit is ${limit}`);
  }
  for (const [name, max] of sorted(item.max)) {
    const head = `maximum ${name} usage per ${item.type} is ${max}`;
    const [request, limit] = [requests[name], limits[name]];
    if (limit === undefined) errors.push(`${head}.  No limit is specified`);
    else if (compareQuantities(limit, max) > 0) errors.push(`${head}, but limit is ${limit}`);
    else if (request !== undefined && compareQuantities(request, max) > 0)
      errors.push(`${head}, but request is ${request}`);
  }
  for (const [name, max] of sorted(item.maxLimitRequestRatio)) {
    const head = `${name} max limit to request ratio per ${item.type} is ${max}`;
    const request = quantityMilliValue(requests[name] ?? '0');
    const limit = quantityMilliValue(limits[name] ?? '0');
    if (request === 0) errors.push(`${head}, but no request is specified or request is 0`);
    else if (limit === 0) errors.push(`${head}, but no limit is specified or limit is 0`);
    else if (limit / request > quantityMilliValue(max) / 1_000)
      errors.push(`${head}, but provided ratio is ${(limit / request).toFixed(6)}`);
  }
}

function checkClaim(errors: string[], item: LimitItem, claim: PersistentVolumeClaim): undefined {
  const requests = claim.spec.resources?.requests ?? NONE;
  for (const [name, min] of sorted(item.min)) {
    const request = requests[name];
    if (request === undefined)
      errors.push(`minimum ${name} usage per ${item.type} is ${min}.  No request is specified`);
    else if (compareQuantities(request, min) < 0) {
      errors.push(`minimum ${name} usage per ${item.type} is ${min}, but request is ${request}`);
    }
  }
  for (const [name, max] of sorted(item.max)) {
    const request = requests[name];
    const head = `maximum ${name} usage per ${item.type} is ${max}`;
    if (request === undefined) errors.push(`${head}.  No request is specified`);
    else if (compareQuantities(request, max) > 0) errors.push(`${head}, but request is ${request}`);
  }
}

function sorted(list: ResourceList | undefined) {
  return Object.entries(list ?? NONE).sort(([a], [b]) => compareText(a, b));
}
