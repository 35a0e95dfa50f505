import { describe, expect, it } from 'vitest';
import type { KubeObject, Node } from '../../../../../src/sim/k8s/api/types.ts';
import { bench, sync } from './bench.ts';
import {
  condition,
  conditions,
  labelled,
  node,
  OTHER_APP,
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
