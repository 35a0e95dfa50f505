/**
 * DynamicResources: refuses pods with `spec.resourceClaims`, because the allocation of devices is not simulated. As in a real cluster, the
 * plugin's PostFilter also reports a reason for pods without claims.
 * @source pkg/scheduler/framework/plugins/dynamicresources/dynamicresources.go
 */
import { hasDeviceClaims, NO_ALLOCATION } from '../../api/pods/devices.ts';
import type { Plugin } from '../framework.ts';
import { failure, unresolvable, unschedulable } from '../status.ts';

export const dynamicResources: Plugin<undefined> = {
  name: 'DynamicResources',
  preFilter: (_cycle, { pod }) =>
    hasDeviceClaims(pod.spec) ? { kind: 'rejected', status: unresolvable(NO_ALLOCATION) } : { kind: 'skip' },
  postFilter(failed) {
    if (hasDeviceClaims(failed.pod.pod.spec)) return { victims: [], status: unschedulable() };
    // PostFilter reads the state of its PreFilter, which is missing if another plugin rejected the pod first.
    const isPrepared = failed.hasPrepared('DynamicResources');
    return { victims: [], status: isPrepared ? unschedulable('no new claims to deallocate') : failure('not found') };
  },
};
