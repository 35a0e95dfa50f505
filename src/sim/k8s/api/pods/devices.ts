/**
 * What asks for devices of dynamic resource allocation. No driver exists here, so their allocation is refused.
 * @source staging/src/k8s.io/dynamic-resource-allocation/deviceclass/extendedresourcecache
 */
import { text } from '../../../lib/fields.ts';
import type { KubeObject, PodSpec } from '../types.ts';

export const NO_ALLOCATION = 'not simulated: allocation of devices (dynamic resource allocation)';

export function hasDeviceClaims({ resourceClaims }: PodSpec): boolean {
  return (resourceClaims?.length ?? 0) > 0;
}

/** Whether the devices of a class stand in for an extended resource: the one that it names, or the implicit one of every class. */
export function backsResource(deviceClass: KubeObject, resource: string): boolean {
  return (
    resource === text(deviceClass, 'spec', 'extendedResourceName') ||
    resource === `deviceclass.resource.kubernetes.io/${deviceClass.metadata.name}`
  );
}
