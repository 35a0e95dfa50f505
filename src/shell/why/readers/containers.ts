/** Reads the containers of a pod and their statuses. The lists have the init containers first. */

import type { Container, ContainerStatus, Pod } from '../../../sim/k8s/api/types.ts';

export function allContainers({ spec }: Pod): readonly Container[] {
  return [...(spec.initContainers ?? []), ...spec.containers];
}

export function allStatuses({ status }: Pod): readonly ContainerStatus[] {
  return [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])];
}
