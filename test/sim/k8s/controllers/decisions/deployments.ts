/** A Deployment `web` in the middle of its life, whose current template has the image `v2`. */

import type { KubeObject } from '../../../../../src/sim/k8s/api/types.ts';
import { annotated, created, meta, ownedBy, type Patch, spec, status, template, workload } from './objects.ts';

export const REVISION = 'deployment.kubernetes.io/revision';

export function deployment(replicas: number, ...patches: Patch[]): KubeObject {
  return workload('Deployment', annotated({ [REVISION]: '2' }), spec({ replicas }), ...patches);
}

/** The ReplicaSet `vN` with that image and revision. A higher number is younger. */
export function replicaSet(number: number, replicas: number, available: number, ...patches: Patch[]): KubeObject {
  return workload(
    'ReplicaSet',
    meta({ name: `v${number}`, uid: `replicaset-v${number}` }),
    ownedBy(deployment(0)),
    created(100 - number),
    annotated({ [REVISION]: String(number) }),
    spec({ replicas, template: template(`v${number}`) }),
    status({ replicas, readyReplicas: available, availableReplicas: available, observedGeneration: 1 }),
    ...patches,
  );
}

export const RECREATE = spec({ strategy: { type: 'Recreate' } });
export const PAUSED = spec({ paused: true });
export const DEADLINE = spec({ progressDeadlineSeconds: 600 });

export function rolling(maxSurge: number | string, maxUnavailable: number | string): Patch {
  return spec({ strategy: { type: 'RollingUpdate', rollingUpdate: { maxSurge, maxUnavailable } } });
}
