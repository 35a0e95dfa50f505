/** The choice of victims, and how nominated pods keep their place; plugins.test.ts has the main rules of DefaultPreemption. */
import { describe, expect, it } from 'vitest';
import type { KubeObject, Pod } from '../../../../src/sim/k8s/api/types.ts';
import { resolveConfiguration } from '../../../../src/sim/k8s/scheduler/configuration.ts';
import { explain, snapshotOf } from '../../../../src/sim/k8s/scheduler/explain.ts';
import { HOST, node, object, pod, podOn, podTerm, requesting, ZONE } from './plugin-objects.ts';

const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution';
const at = (minute: number) => `2026-01-01T08:0${minute}:00Z`;
const urgent = (cpu: number, spec: object = {}) =>
  pod('web', { priority: 50, ...requesting({ cpu: `${cpu}` }), ...spec });
const nominatedFor = (nominatedNodeName: string, waiting: Pod): Pod => ({ ...waiting, status: { nominatedNodeName } });

/** Takes 2 of the node's 8 CPUs. */
function running(nodeName: string, name: string, priority: number, status = {}, metadata: object = {}): Pod {
  return { ...podOn(nodeName, name, { priority, ...requesting({ cpu: '2' }) }, metadata), status };
}

function budget(status: object, selector: object | undefined = { matchLabels: { app: 'db' } }, namespace = 'default') {
  return object('PodDisruptionBudget', 'db', { spec: { selector }, status }, { namespace });
}

function schedule(incoming: Pod, objects: readonly KubeObject[], args = {}) {
  const result = resolveConfiguration({ profiles: [{ pluginConfig: [{ name: 'DefaultPreemption', args }] }] });
  if (!result.ok) throw new Error(result.error);
  return explain(incoming, snapshotOf(objects), result.configuration);
}

const victimsOf = (incoming: Pod, ...objects: KubeObject[]) =>
  schedule(incoming, [node('a'), ...objects]).victims.map((name) => name.replace(/.*\//, ''));
const EXHAUSTED = { disruptionsAllowed: 0 };

describe('the victims on a node', () => {
  // biome-ignore format: one line for each case
  it.each([
    ['an exhausted budget', {}, budget(EXHAUSTED), 'mail'],
    ['a budget with room', {}, budget({ disruptionsAllowed: 1 }), 'db'],
    ['a budget of another namespace', {}, budget(EXHAUSTED, undefined, 'other'), 'db'],
    ['a budget that already counts it as disrupted', {}, budget({ ...EXHAUSTED, disruptedPods: { db: at(0) } }), 'db'],
    ['no labels', { labels: {} }, budget(EXHAUSTED, { matchExpressions: [{ key: 'app', operator: 'DoesNotExist' }] }), 'db'],
  ])('if the least important pod has %s', (_title, metadata, protection, victim) => {
    expect(victimsOf(urgent(6), running('a', 'mail', 2), running('a', 'db', 1, {}, metadata), protection)).toEqual([victim]);
  });

  it('are not protected by a budget with an empty selector', () => {
    const pods = [running('a', 'mail', 2), running('a', 'db', 1)];
    expect(victimsOf(urgent(6), ...pods, budget({ disruptionsAllowed: 1 }, {}))).toEqual(['db']);
  });

  it('use up a budget, the most important first', () => {
    const pods = [running('a', 'db-1', 2), running('a', 'db-2', 1)];
    expect(victimsOf(urgent(6), ...pods, budget({ disruptionsAllowed: 1 }))).toEqual(['db-1']);
  });

  it('are listed by importance, whether or not a budget protects them', () => {
    expect(victimsOf(urgent(8), running('a', 'db', 1), running('a', 'mail', 2), budget(EXHAUSTED))).toEqual([
      'mail',
      'db',
    ]);
  });

  it('are the youngest among pods of equal priority', () => {
    const started = (minute: number) => running('a', `db-${minute}`, 1, { startTime: at(minute) });
    expect(victimsOf(urgent(6), started(2), running('a', 'starting', 1), started(1), started(3))).toEqual([
      'db-2',
      'db-3',
      'starting',
    ]);
  });
});

describe('the node for a preemption', () => {
  const NODES = ['a', 'b', 'c', 'd'].map((name) => node(name));
  const started = (nodeName: string, priority: number, minute: number) =>
    running(nodeName, `${nodeName}-${minute}`, priority, { startTime: at(minute) });

  it('is the one whose oldest victim of the top priority is youngest', () => {
    const pods = [
      started('a', 9, 2),
      started('a', 9, 8),
      started('a', 1, 7),
      started('b', 9, 3),
      started('b', 9, 4),
      started('b', 1, 1),
    ];
    expect(schedule(urgent(8), [node('a'), node('b'), ...pods]).nominatedNode).toBe('b');
  });

  it('is the first one if nothing tells them apart', () => {
    expect(schedule(urgent(8), [node('a'), node('b'), started('a', 1, 1), started('b', 1, 1)]).nominatedNode).toBe('a');
  });

  // Each node is better than those before it.
  it.each([
    [{}, 'd'],
    [{ minCandidateNodesAbsolute: 1 }, 'a'],
    [{ minCandidateNodesAbsolute: 2 }, 'b'],
    [{ minCandidateNodesAbsolute: 1, minCandidateNodesPercentage: 75 }, 'c'],
  ])('is the best of as many candidates as %j asks for', (args, expected) => {
    const pods = NODES.map(({ metadata: { name } }, i) => started(name, 9 - i, 1));
    expect(schedule(urgent(8), [...NODES, ...pods], args).nominatedNode).toBe(expected);
  });

  it('is searched for until one candidate violates no budget', () => {
    const pods = [running('a', 'db-1', 3), running('b', 'db-2', 2), budget(EXHAUSTED)];
    const args = { minCandidateNodesAbsolute: 1 };
    expect(schedule(urgent(8), [...NODES.slice(0, 3), ...pods, running('c', 'mail', 9)], args).nominatedNode).toBe('c');
    expect(schedule(urgent(8), [...NODES.slice(0, 2), ...pods], args).nominatedNode).toBe('a');
  });
});

describe('a pod that has preempted before', () => {
  const PREEMPTED = { type: 'DisruptionTarget', status: 'True', reason: 'PreemptionByScheduler' };
  const DELETED = { deletionTimestamp: at(0) };
  // biome-ignore format: one line for each case
  it.each([
    ['waits for its terminating victim', 1, PREEMPTED, DELETED, {}, ''],
    ['does not wait for a pod that is not deleted', 1, PREEMPTED, {}, {}, 'a'],
    ['does not wait for an evicted pod', 1, { ...PREEMPTED, reason: 'EvictionByEvictionAPI' }, DELETED, {}, 'a'],
    ['does not wait if the disruption was called off', 1, { ...PREEMPTED, status: 'False' }, DELETED, {}, 'a'],
    ['does not wait for a pod of its own priority', 50, PREEMPTED, DELETED, {}, 'b'],
    ['does not wait on a node that it can no longer use', 1, PREEMPTED, DELETED, { unschedulable: true }, 'b'],
  ])('%s', (_title, priority, condition, metadata, spec, expected) => {
    const old = running('a', 'db', priority, { conditions: [{ type: 'Ready', status: 'True' }, condition] }, metadata);
    const objects = [node('a', { spec }), node('b'), old, running('b', 'mail', 9)];
    expect(schedule(nominatedFor('a', urgent(8)), objects).nominatedNode).toBe(expected);
  });

  it('takes its nominated node if that is free, although another node is better', () => {
    const web = nominatedFor('b', urgent(6));
    expect(schedule(web, [node('a'), node('b'), running('b', 'db', 1), web]).node).toBe('b');
  });
});

describe('a nominated pod', () => {
  it.each([
    [51, 2, ''],
    [50, 2, ''],
    [49, 2, 'a'],
    [50, 1, 'a'],
  ])(
    'with priority %i and %i CPUs reserves them against a pod of priority 50 that needs 7 of 8: → %j',
    (priority, cpu, expected) => {
      const rival = nominatedFor('a', pod('db', { priority, ...requesting({ cpu: `${cpu}` }) }));
      expect(schedule(urgent(7), [node('a'), rival]).node).toBe(expected);
    },
  );

  it('counts for anti-affinity, but does not satisfy an affinity yet', () => {
    const objects = [node('a'), nominatedFor('a', pod('db', { priority: 50 }))];
    const terms = { [REQUIRED]: [podTerm('db', HOST)] };
    expect(schedule(urgent(1, { affinity: { podAntiAffinity: terms } }), objects).node).toBe('');
    expect(schedule(urgent(1, { affinity: { podAffinity: terms } }), objects).node).toBe('');
    expect(schedule(urgent(1), objects).node).toBe('a');
  });
});

describe('preemption', () => {
  it('does not evict the pods that the affinity of the pod needs', () => {
    const web = urgent(6, { affinity: { podAffinity: { [REQUIRED]: [podTerm('db', HOST)] } } });
    expect(victimsOf(web, running('a', 'db', 1), running('a', 'mail', 2))).toEqual([]);
    expect(victimsOf(web, running('a', 'db', 50), running('a', 'mail', 2))).toEqual(['mail']);
  });

  it('spares pods whose anti-affinity is about others', () => {
    const avoiding = (name: string, app: string) =>
      podOn('a', name, { affinity: { podAntiAffinity: { [REQUIRED]: [podTerm(app, HOST)] } } });
    expect(victimsOf(urgent(1), avoiding('db', 'web'), avoiding('mail', 'cache'))).toEqual(['db']);
  });

  it('evicts only as many pods of its own namespace as a spread constraint requires', () => {
    const topologySpreadConstraints = [{ ...podTerm('web', ZONE), maxSkew: 1, whenUnsatisfiable: 'DoNotSchedule' }];
    const objects = [
      node('a', { labels: { [ZONE]: 'east' } }),
      node('b', { labels: { [ZONE]: 'west' }, spec: { unschedulable: true } }),
      podOn('b', 'web-1'),
      podOn('a', 'web-2', { priority: 3 }),
      podOn('a', 'web-3', { priority: 2 }),
      podOn('a', 'web-4', { priority: 1 }, { namespace: 'other' }),
    ];
    expect(schedule(urgent(1, { topologySpreadConstraints }), objects).victims).toEqual(['default/web-3']);
  });
});
