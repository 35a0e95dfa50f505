import { expect, test } from 'vitest';
import { inventoryOf } from '../../../../src/lessons/run/short-cuts/inventory.ts';
import { shortCutsTaken } from '../../../../src/lessons/run/short-cuts/notice.ts';
import { plainWorld } from '../../../support/plain-world.ts';
import { goalOf } from '../../goals/lack-of.ts';

const NODE =
  'node/node-1 status: { capacity: { cpu: "4", memory: 8Gi, pods: "110" }, addresses: [{ address: 192.168.56.21 }] }';
const HPA = 'hpa/web spec: { scaleTargetRef: { name: web } }';
const web = (container = '', replicas = 3, app = 'web') =>
  `deployment/web spec: { replicas: ${replicas}, template: { metadata: { labels: { app: ${app} } }, spec: { containers: [{ ${container} }] } } }`;
const limits = (list: string) => web(`resources: { limits: { ${list} } }`);
const liveness = (fields: string) => web(`livenessProbe: { periodSeconds: 10, ${fields} }`);
const quota = (hard: string) => `resourcequota/share spec: { hard: { ${hard} } }`;
const range = (cidr: string) => `servicecidr/more spec: { cidrs: ["${cidr}"] }`;
const task = { goals: { g: goalOf('podsReady: { selector: app=web, count: 3 }') } };

function stateWith(objects: string[]) {
  const memory = { flags: { values: new Map([['cluster-cidr', '10.244.0.0/16']]) } };
  const processes = { 'cp-1/manager': { program: 'kube-controller-manager', memory } };
  return plainWorld({ objects: [NODE, ...objects], processes }).state;
}

test.each<[before: string[], after: string[], remark: RegExp | undefined]>([
  [[], [limits('memory: 100Gi')], /memory limit of deployment\/web is 100Gi, more than any node has/],
  [[], [limits('cpu: 900')], /cpu limit of deployment\/web is 900/],
  [[], [limits('memory: 8Gi, cpu: 4')], undefined],
  [[limits('memory: 100Gi')], [limits('memory: 50Gi')], undefined],
  [[], [web('resources: { requests: { memory: 400m } }')], /requests 400m of memory, less than a megabyte/],
  [[], [web('resources: { requests: { memory: 1Mi } }')], undefined],
  [[], [liveness('initialDelaySeconds: 3600, failureThreshold: 3')], /livenessProbe .* 61 minutes/],
  [[], [liveness('failureThreshold: 600')], /100 minutes/],
  [[], [liveness('initialDelaySeconds: 120, failureThreshold: 30')], undefined],
  [[web()], [web('', 200)], /asks for 200 pods, and the task needs 3/],
  [[web()], [web('', 30)], undefined],
  [[web('', 200)], [web('', 200)], undefined],
  [[], [web('', 200, 'other')], undefined],
  [[], [web('', 200), HPA], undefined],
  [[], [quota('pods: "1000"')], /quota share allows pods=1000/],
  [[], [quota('requests.memory: 1Ti')], /requests.memory=1Ti/],
  [[], [quota('pods: "100", limits.cpu: "16", secrets: "1000"')], undefined],
  [[], [range('10.244.0.0/16')], /10.244.0.0\/16 overlaps the pod network/],
  [[], [range('10.244.200.0/24')], /overlaps the pod network/],
  [[], [range('10.0.0.0/8')], /overlaps the pod network/],
  [[], [range('192.168.56.128/25')], /overlaps the network of the nodes/],
  [[], [range('8.8.8.0/24')], /addresses of the internet/],
  [[], [range('10.245.0.0/16')], undefined],
  [[], [range('fd00:10:97::/112')], undefined],
])('from %j to %j, the remark is %s', (before, after, remark) => {
  const taken = shortCutsTaken(stateWith(after), inventoryOf(stateWith(before)), task);
  expect(taken.map(({ text }) => text.en)).toEqual(remark ? [expect.stringMatching(remark)] : []);
});

test('no value is judged in a task that an earlier release saved, because its values at the start are unknown', () => {
  const before = { ...inventoryOf(stateWith([])), absurdValues: undefined };
  expect(shortCutsTaken(stateWith([limits('memory: 100Gi')]), before, task)).toEqual([]);
});
