/** The cause of an unready pod, from statuses and Events alone, as on a real cluster. */
import { expect, test } from 'vitest';
import { viewOfObjects } from '../../../src/lessons/goals/cluster-view.ts';
import { explainPods } from '../../../src/lessons/goals/explanations/readiness.ts';
import { localized } from '../../../src/lessons/goals/lack.ts';
import { writtenField } from '../../../src/lessons/projects/unready-pod.ts';
import { unreadyCause } from '../../../src/sim/cluster/observe/unready/unready.ts';
import type { ContainerStatus, KubeObject, Pod } from '../../../src/sim/k8s/api/types.ts';

const at = (seconds: number) => new Date(seconds * 1_000).toISOString();
const RUNS = { state: { running: { startedAt: at(10) } }, started: true };
const CRASHED = {
  lastState: { terminated: { exitCode: 137, reason: 'OOMKilled', startedAt: at(0), finishedAt: at(5) } },
};
const NOT_FOUND = 'Readiness probe failed: HTTP probe failed with statuscode: 404';

/** The statuses are in the order of the names, and the containers are not. */
function podWith(app: Partial<ContainerStatus>, web: Partial<ContainerStatus>): Pod {
  const fields = { readinessProbe: { httpGet: { path: '/', port: 80 } }, resources: { limits: { memory: '8Mi' } } };
  const status = { ready: false, restartCount: 0, image: '', imageID: '' };
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'p', namespace: 'default', uid: 'new' },
    spec: { nodeName: 'n', containers: ['web', 'app'].map((name) => ({ name, image: name, ...fields })) },
    status: {
      phase: 'Running',
      containerStatuses: [
        { ...status, name: 'app', ...app },
        { ...status, name: 'web', ...web },
      ],
    },
  };
}

const failedProbe = (container: string, seconds: number, uid = 'new'): KubeObject => ({
  apiVersion: 'v1',
  kind: 'Event',
  metadata: { name: 'e', namespace: 'default' },
  involvedObject: { kind: 'Pod', name: 'p', uid, fieldPath: `spec.containers{${container}}` },
  type: 'Warning',
  reason: 'Unhealthy',
  message: NOT_FOUND,
  lastTimestamp: at(seconds),
});

const fieldIn = (pod: Pod, ...events: KubeObject[]) => unreadyCause(viewOfObjects(events), pod)?.mistake?.field;
const PATH_OF_APP = ['containers', 1, 'readinessProbe', 'httpGet', 'path'];

test('a container that has crashed, but is ready again, is not blamed', () => {
  const pod = podWith(RUNS, { ...RUNS, ...CRASHED, ready: true });
  expect(fieldIn(pod, failedProbe('app', 20))).toEqual(PATH_OF_APP);
});

test('an old crash gives way to a probe that has failed for long since', () => {
  const pod = podWith({ ...RUNS, ...CRASHED }, { ...RUNS, ready: true });
  expect(fieldIn(pod, failedProbe('app', 12))).toEqual(['containers', 1, 'resources', 'limits', 'memory']);
  expect(fieldIn(pod, failedProbe('app', 100))).toEqual(PATH_OF_APP);
});

test("the Events of another container, or of the pod's predecessor, name no field", () => {
  const pod = podWith(RUNS, { ...RUNS, ready: true });
  expect(fieldIn(pod, failedProbe('web', 20), failedProbe('app', 20, 'old'))).toBeUndefined();
});

test('a goal names the image that cannot be pulled, although an earlier container is not ready either', () => {
  const pod = podWith(RUNS, { state: { waiting: { reason: 'ImagePullBackOff' } } });
  expect(localized(explainPods(viewOfObjects([]), [pod])!)).toEqual({
    en: 'The pod p cannot pull the image web.',
    es: 'El pod p no puede descargar la imagen web.',
  });
});

test('a manifest has the field at fault only in the container of that name, and with that value', () => {
  const [pod, mistake] = [podWith({}, {}), { kind: 'value', field: ['containers', 1, 'image'] } as const];
  const fieldWith = (container: object) => writtenField({ containers: [container] }, pod, mistake);
  expect(fieldWith({ name: 'app', image: 'app' })).toEqual(['containers', 0, 'image']);
  expect(fieldWith({ name: 'app', image: 'older' })).toBeUndefined();
  expect(fieldWith({ name: 'web', image: 'app' })).toBeUndefined();
});
