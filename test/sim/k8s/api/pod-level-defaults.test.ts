import { expect, test } from 'vitest';
import { decodeObject } from '../../../../src/sim/k8s/api/encoding/decode.ts';
import { pods } from '../../../../src/sim/k8s/api/kinds/workloads/pods.ts';
import type { Pod, ResourceRequirements } from '../../../../src/sim/k8s/api/types.ts';

const SMALL = { cpu: '1', memory: '1Gi' };
const LARGE = { cpu: '2', memory: '2Gi' };

function podWith(resources: ResourceRequirements | undefined, ...ofContainers: ResourceRequirements[]): Pod {
  const containers = ofContainers.map((own, i) => ({ name: `c${i}`, image: 'nginx', resources: own }));
  const spec = { containers, ...(resources && { resources }) };
  return pods.defaults({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'a' }, spec });
}

test.each<[ResourceRequirements, ResourceRequirements[], ResourceRequirements, string]>([
  [{}, [{ limits: SMALL }], {}, 'Guaranteed'],
  [{ requests: SMALL }, [{ limits: SMALL }], { requests: SMALL, limits: SMALL }, 'Guaranteed'],
  [{ requests: LARGE }, [{ limits: SMALL }], { requests: LARGE, limits: LARGE }, 'Guaranteed'],
  [{ requests: SMALL }, [{ limits: SMALL }, {}], { requests: SMALL }, 'Burstable'],
  [{ limits: LARGE }, [{ requests: SMALL }], { requests: SMALL, limits: LARGE }, 'Burstable'],
  [{ limits: LARGE }, [{}], { requests: LARGE, limits: LARGE }, 'Guaranteed'],
  [{ requests: { cpu: '1' } }, [{ requests: SMALL }], { requests: SMALL }, 'Burstable'],
])('a pod with %j and containers with %j gets %j and is %s', (given, containers, resources, qosClass) => {
  const { spec, status } = pods.prepareCreate(podWith(given, ...containers));
  expect([spec.resources, status?.qosClass]).toEqual([resources, qosClass]);
});

test("an update that omits the pod's resources keeps them", () => {
  const old = pods.prepareCreate(podWith({ limits: LARGE }, {}));
  expect(pods.prepareUpdate(podWith(undefined, {}), old).spec).toEqual(old.spec);
});

test.each([
  [{ lifecycle: { stopSignal: 'SIGINT' } }, 'lifecycle', undefined],
  [{ lifecycle: {} }, 'lifecycle', {}],
  [
    { volumeMounts: [{ name: 'v', mountPath: '/v', bindMountOptions: ['noexec'] }] },
    'volumeMounts',
    [{ name: 'v', mountPath: '/v' }],
  ],
])('the fields of disabled features are known and dropped: %j', (given, field, kept) => {
  const decoded = decodeObject('core.Container', given);
  expect(decoded.ok && [decoded.unknownFields, decoded.value[field]]).toEqual([[], kept]);
});

test('an image that is named by 64 hexadecimal digits has no tag, so it is not always pulled', () => {
  const pod = podWith(undefined);
  const containers = [{ name: 'c', image: 'ab'.repeat(32) }];
  expect(pods.defaults({ ...pod, spec: { containers } }).spec.containers[0]?.imagePullPolicy).toBe('IfNotPresent');
});
