import { expect, test } from 'vitest';
import { viewOfObjects } from '../../../src/lessons/goals/cluster-view.ts';
import { explainUnready } from '../../../src/lessons/goals/explanations/readiness.ts';
import { english } from '../../../src/lessons/goals/words-en.ts';
import { parseObject } from '../../support/plain-objects.ts';

const warning = (uid: string, message: string, type = 'Warning') =>
  `event/e type: ${type}, involvedObject: { uid: ${uid} }, message: "${message}"`;
const placed = (status: string) =>
  `pod/a spec: { nodeName: n }, status: { phase: Running, containerStatuses: [{ name: app, ${status} }] }`;
const ofWeb = (name: string, year: number, phase = 'Pending') =>
  `pod/${name} owner: Deployment/web, metadata: { creationTimestamp: "${year}-01-01" }, status: { phase: ${phase} }`;
const claim = (more = '') =>
  `pvc/data status: { phase: Pending }, spec: { accessModes: [RWO], resources: { requests: { storage: 2Gi } }, ${more} }`;
const volume = (name: string, size: string, more = 'accessModes: [RWO, ROX]', phase = 'Available') =>
  `pv/${name} status: { phase: ${phase} }, spec: { capacity: { storage: ${size} }, ${more} }`;
const UNBOUND = 'The PVC data is Pending. No volume was bound to its request: 2Gi, RWO, storageClassName: "".';
const differs = (asked: string, name: string, offered: string) =>
  `The PVC data is Pending: it asks for ${asked}, but the free volume ${name} has ${offered}.`;
const taken = (holder: string) => `The PVC data is Pending, because the claimRef of its volume still names ${holder}.`;

test.each<[string[], string | undefined]>([
  [['node/n ready: true'], undefined],
  [['node/n'], 'The node n is not ready.'],
  [
    ['node/n status: { conditions: [{ type: Other, message: x }, { type: Ready, message: "a message:no CNI" }] }'],
    'The node n is not ready: no CNI',
  ],
  [
    ['pdb/web spec: { selector: { matchLabels: { app: web } } }, status: { expectedPods: 2 }'],
    'The PodDisruptionBudget web selects app: web, and covers 2 pods.',
  ],
  [['pdb/web'], 'The PodDisruptionBudget web selects nothing, and covers 0 pods.'],
  [['deployment/web', 'node/n', 'pod/other', ofWeb('done', 2020, 'Succeeded')], undefined],
  [['deployment/web spec: { paused: true }'], 'The rollout of the Deployment web is paused.'],
  [
    ['deployment/web', ofWeb('old', 2020), ofWeb('new', 2022), ofWeb('mid', 2021)],
    'The pod new is Pending, and no scheduler has tried to place it.',
  ],
  [
    [
      'deployment/web status: { conditions: [{ type: ReplicaFailure, status: "True", message: "x is forbidden: quota" }] }',
    ],
    'The Deployment web reports: quota',
  ],
  [
    [
      'deployment/web status: { conditions: [{ type: ReplicaFailure, status: "False", message: over }] }',
      warning('deployment-web', 'Error: full'),
      warning('deployment-web', 'fine', 'Normal'),
      warning('other', 'other'),
    ],
    'The Deployment web reports: full',
  ],
  [
    [
      'daemonset/agent',
      'node/a',
      'node/b spec: { taints: [{ key: gpu, effect: NoSchedule }] }',
      'pod/p owner: DaemonSet/agent, ready: true, spec: { nodeName: a }',
    ],
    'The DaemonSet agent has no pod on b, which has the taint gpu:NoSchedule.',
  ],
  [[placed('ready: true'), warning('pod-a', 'Node is not ready')], 'The pod a is not ready: Node is not ready'],
  [[placed('started: true, state: { running: {} }')], 'The pod a is not ready.'],
  [
    [placed('state: { waiting: { reason: CreateContainerConfigError, message: no secret } }')],
    'The pod a has the status CreateContainerConfigError: no secret',
  ],
  [
    [placed('state: { terminated: { exitCode: 137, reason: OOMKilled } }')],
    'In the pod a, the container app exited with code 137: OOMKilled',
  ],
  [
    [
      'pod/a spec: { nodeName: n, initContainers: [{ name: setup }] }, status: { initContainerStatuses: [{ name: setup, state: { running: {} } }] }',
    ],
    'The pod a still waits for its init container setup to end.',
  ],
  [['pvc/data status: { phase: Bound }'], undefined],
  [[claim(), volume('a', '1Gi', '', 'Bound')], UNBOUND],
  [[claim(), volume('a', '2Gi')], UNBOUND],
  [[claim(), volume('a', '1Gi', ''), volume('b', '1Gi')], differs('2Gi', 'b', '1Gi')],
  [[claim().replace('RWO', 'RWO, RWX'), volume('a', '3Gi')], differs('RWO, RWX', 'a', 'RWO, ROX')],
  [
    [claim('volumeName: b, volumeMode: Block'), volume('a', '2Gi'), volume('b', '1Gi')],
    differs('2Gi, volumeMode: Block', 'b', '1Gi, volumeMode: Filesystem'),
  ],
  [[claim('volumeName: a'), volume('a', '2Gi', 'claimRef: { namespace: default, name: old }')], taken('old')],
  [[claim('volumeName: a'), volume('a', '2Gi', 'claimRef: { namespace: far, name: data }')], taken('far/data')],
  [[claim('volumeName: a'), volume('a', '2Gi', 'claimRef: { name: data }', 'Bound')], UNBOUND],
])('the first of %j is explained: %s', (lines, explanation) => {
  const objects = lines.map(parseObject);
  expect(explainUnready(viewOfObjects(objects), objects[0]!)?.(english)).toBe(explanation);
});
