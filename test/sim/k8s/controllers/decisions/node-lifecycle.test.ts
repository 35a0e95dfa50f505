import { describe, expect, it } from 'vitest';
import type { KubeObject, Node } from '../../../../../src/sim/k8s/api/types.ts';
import type { ApiReply } from '../../../../../src/sim/k8s/client/api-client.ts';
import { answer, bench, refusal, sync } from './bench.ts';
import {
  condition,
  conditions,
  labelled,
  meta,
  node,
  OTHER_APP,
  object,
  type Patch,
  pod,
  spec,
  tainted,
  UNREADY,
} from './objects.ts';

const NAME = 'node-lifecycle';
const PREFIX = 'node.kubernetes.io/';
const taint = (key: string, effect: string) => ({ key: PREFIX + key, effect });
const ready = (value: string) => conditions(condition('Ready', value));

describe('the taints of a node', () => {
  it.each<[string, Patch[], string[] | undefined]>([
    [
      'are not written if they are right',
      [UNREADY, tainted(taint('not-ready', 'NoSchedule'), taint('not-ready', 'NoExecute'))],
      undefined,
    ],
    ['follow a cordon', [spec({ unschedulable: true })], ['unschedulable NoSchedule']],
    [
      'follow pressure',
      [conditions(condition('DiskPressure'), condition('MemoryPressure', 'False'))],
      ['disk-pressure NoSchedule'],
    ],
    ['evict nothing before the zone allows it', [ready('Unknown')], ['unreachable NoSchedule']],
    [
      'switch to unreachable at once',
      [ready('Unknown'), tainted(taint('not-ready', 'NoSchedule'), taint('not-ready', 'NoExecute'))],
      ['unreachable NoSchedule', 'unreachable NoExecute'],
    ],
    [
      'switch to not-ready at once',
      [UNREADY, tainted(taint('unreachable', 'NoExecute'))],
      ['not-ready NoSchedule', 'not-ready NoExecute'],
    ],
    [
      'go when it is ready, except those of others',
      [
        tainted(
          taint('unreachable', 'NoExecute'),
          taint('gpu', 'NoExecute'),
          taint('gpu', 'NoSchedule'),
          taint('not-ready', 'PreferNoSchedule'),
        ),
      ],
      ['gpu NoExecute', 'gpu NoSchedule', 'not-ready PreferNoSchedule'],
    ],
    ['stay while it has no Ready condition', [conditions(), tainted(taint('not-ready', 'NoExecute'))], undefined],
  ])('%s', (_, patches, expected) => {
    const written = sync(NAME, [node('a', ...patches)]).body as Node | undefined;
    expect(written?.spec?.taints?.map(({ key, effect }) => `${key.slice(PREFIX.length)} ${effect}`)).toEqual(expected);
  });
});

it('the deprecated labels of a node follow the current ones', () => {
  const labels = { 'kubernetes.io/os': 'linux', 'beta.kubernetes.io/os': 'old', 'beta.kubernetes.io/arch': 'arm64' };
  expect(sync(NAME, [node('a', labelled(labels))]).bodies).toEqual([labelled({ 'beta.kubernetes.io/os': 'linux' })]);
});

it.each<[string, KubeObject[], boolean]>([
  ['is marked on a node that is not ready', [node('node-1', UNREADY)], true],
  ['is not on a ready node', [node('node-1')], false],
  ['is not on a node without conditions', [node('node-1', conditions())], false],
  ['is not on an unknown node', [], false],
])('a newly assigned pod %s', (_, nodes, isMarked) => {
  const controller = bench(NAME, nodes);
  expect(controller.put(pod('a'))).toEqual(isMarked ? ['(pod)default/a'] : []);
  expect(controller.sync('(pod)default/a').writes).toHaveLength(Number(isMarked));
  expect(controller.put(pod('a', OTHER_APP))).toEqual([]);
  expect(controller.remove(pod('a'))).toEqual([]);
});

it('a node is announced once when it comes and once when it goes', () => {
  const controller = bench(NAME, [node('a')]);
  const reasons = () => controller.sync('(monitor)').events.map((event) => event.split(' ')[1]);
  expect([reasons(), reasons()]).toEqual([['RegisteredNode'], []]);
  controller.remove(node('a'));
  expect([reasons(), reasons()]).toEqual([['RemovingNode'], []]);
});

describe('before a silent node is marked, its Lease is read', () => {
  const lease = (resourceVersion: string) =>
    object('Lease', 'a', meta({ namespace: 'kube-node-lease', resourceVersion }));
  function afterSilence(...nodes: KubeObject[]) {
    const controller = bench(NAME, [lease('1'), ...nodes]);
    controller.sync('(monitor)');
    controller.wait(60);
    return controller;
  }

  it.each<[string, ApiReply, string | undefined]>([
    ['is the cached one', answer(lease('1')), undefined],
    ['does not exist', refusal(404), undefined],
    ['is newer than the cached one', answer(lease('7')), 'read version: 1 is not as new as written version: 7'],
    ['cannot be read', refusal(403), 'error looking up lease to verify node a: no'],
  ])('and %s', (_, reply, error) => {
    const controller = afterSilence(node('a'));
    expect(controller.sync('(monitor)').result.read?.path).toMatch(/kube-node-lease\/leases\/a$/);
    const { writes, result } = controller.resume('(monitor)', reply);
    expect(writes).toEqual(error === undefined ? ['PUT nodes/a/status'] : []);
    expect(result.error?.text).toEqual(error && expect.stringContaining(error));
  });

  it('for each node that is not marked yet', () => {
    const controller = afterSilence(node('a'), node('b', ready('Unknown')), node('c'));
    controller.sync('(monitor)');
    expect(controller.resume('(monitor)', refusal(500)).result.read?.path).toMatch(/leases\/c$/);
    expect(controller.resume('(monitor)', refusal(404)).writes).toEqual(['PUT nodes/c/status']);
    expect(controller.sync('(monitor)').result.read?.path).toMatch(/leases\/a$/);
  });
});
