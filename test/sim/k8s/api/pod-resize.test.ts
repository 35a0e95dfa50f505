import { describe, expect, test } from 'vitest';
import { fieldErrorText } from '../../../../src/sim/k8s/api/field-error.ts';
import { pods } from '../../../../src/sim/k8s/api/kinds/workloads/pods.ts';
import type { Pod } from '../../../../src/sim/k8s/api/types.ts';
import { prepareResize, validateResize } from '../../../../src/sim/k8s/api/validation/pods/pod-resize.ts';

const podWith = (resources: object, told: object = { resources: {} }): Pod =>
  pods.defaults({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'a', namespace: 'default' },
    spec: { containers: [{ name: 'c', image: 'x', resources }] },
    status: {
      containerStatuses: [
        { name: 'c', state: { running: {} }, ready: true, restartCount: 0, image: 'x', imageID: '', ...told },
      ],
    },
  });

function complaints(old: Pod, wanted: Pod): readonly string[] {
  return validateResize(prepareResize(wanted, old), old).map(fieldErrorText);
}

describe('resizing a pod', () => {
  test('may not lower a request of a Guaranteed pod to 0', () => {
    const limits = { cpu: '1', memory: '1Gi' };
    expect(complaints(podWith({ limits }), podWith({ limits, requests: { cpu: '0' } }))).toEqual([
      'spec: Invalid value: "Guaranteed": Pod QOS Class may not change as a result of resizing',
    ]);
  });

  test('may only change cpu and memory', () => {
    const old = podWith({ requests: { cpu: '1' }, limits: { cpu: '2' } });
    expect(complaints(old, podWith({ requests: { cpu: '1500m' }, limits: { cpu: '2', memory: '1Gi' } }))).toEqual([]);
    expect(
      complaints(old, podWith({ requests: { cpu: '1' }, limits: { cpu: '2', 'ephemeral-storage': '1Gi' } })),
    ).toEqual(['spec: Forbidden: only cpu and memory resources are mutable']);
    expect(complaints(old, podWith({ requests: { cpu: '1' } }))).toEqual([
      'spec.containers[0].resources.limits: Forbidden: resource limits cannot be removed',
    ]);
  });

  test('is refused when the kubelet does not report allocated resources', () => {
    expect(complaints(podWith({}, {}), podWith({ requests: { cpu: '1' } }))).toEqual([
      'spec: Invalid value: "BestEffort": Pod QOS Class may not change as a result of resizing',
      'spec: Forbidden: Pod running on node without support for resize',
    ]);
  });
});
