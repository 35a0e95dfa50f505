import { describe, expect, it } from 'vitest';
import type { KubeObject } from '../../../../../src/sim/k8s/api/types.ts';
import { bench, type Change, conditionsIn, flagProblem, queued, sync } from './bench.ts';
import { created, DELETING, node, onNode, type Patch, phase, pod, spec, status, tainted, UNREADY } from './objects.ts';

const allocating = (range: string, ...more: string[]) => ['--allocate-node-cidrs', `--cluster-cidr=${range}`, ...more];
const DUAL = '10.0.0.0/16,fd00::/48';

describe('the pod ranges of nodes', () => {
  it.each<[string[], string | undefined]>([
    [['--cluster-cidr=bad'], undefined],
    [allocating('10.0.0.0/24'), undefined],
    [allocating('10.0.0.0/25'), 'mask size of cluster CIDR'],
    [allocating('10.0.0.0/25', '--node-cidr-mask-size=26'), undefined],
    [allocating('10.0.0.0/25', '--node-cidr-mask-size-ipv4=26'), undefined],
    [allocating('bad'), 'invalid CIDR[0]'],
    [allocating(DUAL), undefined],
    [allocating('10.0.0.0/16,fd00::/65'), 'mask size of cluster CIDR'],
    [allocating('10.0.0.0/16,10.1.0.0/16'), 'not configured as dual stack'],
    [allocating(`${DUAL},10.1.0.0/16`), 'more than max allowed of 2'],
    [allocating(DUAL, '--node-cidr-mask-size=24'), 'not allowed with dual-stack'],
    [
      allocating('10.0.0.0/16', '--node-cidr-mask-size=24', '--node-cidr-mask-size-ipv4=24'),
      'if --node-cidr-mask-size is set',
    ],
    [allocating('10.0.0.0/16', '--node-cidr-mask-size-ipv6=64'), 'single-stack IPv4'],
    [allocating('fd00::/48', '--node-cidr-mask-size-ipv4=24'), 'single-stack IPv6'],
  ])('with the flags %j have the problem: %s', (flags, problem) => {
    expect(flagProblem('node-ipam', flags)).toEqual(problem && expect.stringContaining(problem));
  });

  const holding = (name: string, podCIDR: string) => node(name, spec({ podCIDR, podCIDRs: [podCIDR] }));
  it.each([
    ['10.0.0.0/16', undefined],
    ['10.9.0.0/16', expect.stringContaining('cidr 10.0.1.0/24 is out the range of cluster cidr 10.9.0.0/16')],
  ])('must lie in --cluster-cidr=%s when the manager starts', (range, problem) => {
    const { cacheProblem } = bench('node-ipam', [holding('a', '10.0.1.0/24')], { flags: allocating(range) });
    expect(cacheProblem()).toEqual(problem);
  });

  it.each<[string, string[], KubeObject[], string[] | undefined]>([
    ['are not assigned without the flag', ['--cluster-cidr=10.0.0.0/16'], [], undefined],
    [
      'are the lowest free ones after a start',
      allocating('10.0.0.0/16'),
      [holding('b', '10.0.0.0/24')],
      ['10.0.1.0/24'],
    ],
    [
      'avoid larger and smaller ranges',
      allocating('10.0.0.0/16'),
      [holding('b', '10.0.0.0/23'), holding('c', '10.0.2.128/25')],
      ['10.0.3.0/24'],
    ],
    [
      'avoid the range of Services',
      allocating('10.0.0.0/16', '--service-cluster-ip-range=10.0.0.0/22'),
      [],
      ['10.0.4.0/24'],
    ],
    ['are one for each family', allocating(DUAL), [], ['10.0.0.0/24', 'fd00::/64']],
    ['are assigned only once', allocating('10.0.0.0/16'), [holding('a', '10.9.0.0/24')], undefined],
  ])('%s', (_, flags, others, podCIDRs) => {
    expect(sync('node-ipam', [node('a'), ...others], { flags }).body).toEqual(
      podCIDRs && spec({ podCIDR: podCIDRs[0], podCIDRs }),
    );
  });

  it('follow the last one that was assigned, and wrap round', () => {
    const controller = bench('node-ipam', [node('a'), node('b')], { flags: allocating('10.0.0.0/22') });
    const assign = (name: string) => controller.sync(name).body?.['spec'];
    const registerAgain = () => {
      controller.remove(node('b'));
      controller.put(node('b'));
      return assign('b');
    };
    expect([assign('a'), assign('b'), registerAgain(), registerAgain(), registerAgain()]).toMatchObject(
      [0, 1, 2, 3, 1].map((third) => ({ podCIDR: `10.0.${third}.0/24` })),
    );
  });

  it('run out, and are free again when their node is deleted', () => {
    const controller = bench('node-ipam', [node('a'), node('b')], { flags: allocating('10.0.0.0/24') });
    controller.sync('a');
    expect(controller.sync('b')).toMatchObject({ writes: [], events: [expect.stringContaining('CIDRNotAvailable')] });
    controller.remove(node('a'));
    expect(controller.sync('a').writes).toEqual([]);
    expect(controller.sync('b').writes).toEqual(['PATCH nodes/b']);
  });
});

describe('the pod garbage collector', () => {
  const NAME = 'pod-garbage-collector';
  const outOfService = tainted({ key: 'gpu' }, { key: 'node.kubernetes.io/out-of-service' });
  const FORCED = ['PATCH pods/a/status', 'DELETE pods/a'];
  it.each<[string, KubeObject, KubeObject, string[]]>([
    ['deletes a terminating pod without a node', pod('a', DELETING, onNode(undefined)), node('node-1'), FORCED],
    [
      'keeps the phase of one that has ended',
      pod('a', DELETING, onNode(undefined), phase('Succeeded')),
      node('node-1'),
      ['DELETE pods/a'],
    ],
    ['keeps a pod that waits for a node', pod('a', onNode(undefined)), node('node-1'), []],
    [
      'deletes a terminating pod on a failed node that is out of service',
      pod('a', DELETING),
      node('node-1', UNREADY, outOfService),
      FORCED,
    ],
    ['keeps it if the node is ready', pod('a', DELETING), node('node-1', outOfService), []],
    ['keeps it without the taint', pod('a', DELETING), node('node-1', UNREADY, tainted({ key: 'gpu' })), []],
  ])('%s', (_, given, host, writes) => {
    const controller = bench(NAME, [given, host]);
    expect(controller.sync('(collect)').result.alsoKeys).toEqual(writes.length > 0 ? ['default/a'] : []);
    expect(controller.sync('default/a').writes).toEqual(writes);
    expect(conditionsIn(controller.sync('default/a').status)).toEqual([]);
  });

  it('deletes the pods of a node that has been missing for 40 s without a break', () => {
    const controller = bench(NAME, [pod('a')]);
    const dueAfter = (seconds: number) => {
      controller.wait(seconds);
      return controller.sync('(collect)').result.alsoKeys?.length;
    };
    dueAfter(0);
    controller.put(node('node-1'));
    dueAfter(30);
    controller.remove(node('node-1'));
    expect([dueAfter(10), dueAfter(39), dueAfter(1)]).toEqual([0, 0, 1]);
    const outcome = controller.sync('default/a');
    expect(outcome.writes).toEqual(['GET nodes/node-1', ...FORCED]);
    expect(conditionsIn(outcome.status)).toEqual(['DisruptionTarget True DeletionByPodGC']);
  });

  it.each([
    [0, ''],
    [4, ''],
    [3, 'd'],
    [1, 'd c a'],
  ])('with the threshold %i deletes evicted pods first, then the oldest', (threshold, names) => {
    const ended = (name: string, age: number, reason?: string) =>
      pod(name, created(age), status({ phase: 'Failed', reason }));
    const pods = [ended('b', 5), ended('a', 5), ended('c', 9), ended('d', 1, 'Evicted'), pod('running')];
    const { writes } = bench(NAME, [node('node-1'), ...pods], {
      flags: [`--terminated-pod-gc-threshold=${threshold}`],
    }).sync('(collect)');
    expect(writes.join(' ').replaceAll('DELETE pods/', '')).toBe(names);
  });
});

describe('a NoExecute taint', () => {
  const NAME = 'taint-eviction';
  const taints = (...keys: string[]) => tainted(...keys.map((key) => ({ key, effect: 'NoExecute' })));
  const tolerating = (...list: [string, number?][]) =>
    spec({ tolerations: list.map(([key, tolerationSeconds]) => ({ key, operator: 'Exists', tolerationSeconds })) });
  it.each<[string, Patch, boolean, number | undefined]>([
    ['evicts a pod that tolerates only another', tolerating(['x']), true, undefined],
    ['keeps a pod that tolerates it', tolerating(['x'], ['y']), false, undefined],
    ['waits for the shortest toleration', tolerating(['x', 30], ['y', 60], ['x', 1]), false, 30],
    ['evicts at once for a negative time', tolerating(['x', -1], ['y']), true, undefined],
    ['leaves a terminating pod alone', DELETING, false, undefined],
  ])('%s', (_, patch, evicts, againSeconds) => {
    expect(sync(NAME, [pod('a', patch), node('node-1', taints('x', 'y'))])).toMatchObject({
      actions: evicts ? ['DELETE pods/a'] : [],
      againSeconds,
    });
  });

  it.each<[string, KubeObject[], Change, boolean]>([
    ['a new pod on its node', [node('node-1', taints('x'))], 'added', true],
    ['no deleted pod', [node('node-1', taints('x'))], 'deleted', false],
    ['no pod on an untainted node', [node('node-1')], 'added', false],
    ['no pod on an unknown node', [], 'added', false],
  ])('concerns %s', (_, nodes, change, looks) => {
    expect(queued(NAME, nodes, pod('a'), change)).toEqual(looks ? ['default/a'] : []);
  });

  it('does not restart its time, and cancels the eviction when it is removed', () => {
    const controller = bench(NAME, [pod('web', tolerating(['x', 30])), node('node-1', taints('x'))]);
    controller.sync();
    controller.wait(10);
    expect(controller.sync().againSeconds).toBe(20);
    expect(controller.put(node('node-1'))).toEqual(['default/web']);
    expect(controller.sync().events).toEqual(['Normal TaintManagerEviction Cancelling deletion of Pod default/web']);
    expect(controller.sync().events).toEqual([]);
    expect(controller.put(node('node-1'))).toEqual([]);
  });
});
