/** Warns of new or changed pods and pod templates with an extended resource that a DeviceClass backs, because its devices are never allocated. */
import { at, objects, record } from '../../../lib/fields.ts';
import { backsResource, NO_ALLOCATION } from '../../api/pods/devices.ts';
import type { KubeObject } from '../../api/types.ts';
import type { ApiServer } from '../memory.ts';
import { cachedIn } from '../watch/watch-cache.ts';

export function deviceWarnings(me: ApiServer, object: KubeObject): readonly string[] {
  const classes = cachedIn(me, '/registry/deviceclasses', '');
  if (classes.length === 0) return [];
  const workload = at(object, 'spec', 'jobTemplate') ?? object;
  const pod = object.kind === 'Pod' ? object : at(workload, 'spec', 'template');
  // An extended resource always has a limit.
  const resources = [...objects(pod, 'spec', 'initContainers'), ...objects(pod, 'spec', 'containers')].flatMap(
    (container) => Object.keys(record(container, 'resources', 'limits')),
  );
  return resources
    .filter((resource) => classes.some((deviceClass) => backsResource(deviceClass, resource)))
    .map((resource) => `${resource}: ${NO_ALLOCATION}; the pod fits only on a node whose status offers this resource`);
}
