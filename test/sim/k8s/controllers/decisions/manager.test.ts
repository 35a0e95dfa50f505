import { describe, expect, it } from 'vitest';
import type { KubeObject } from '../../../../../src/sim/k8s/api/types.ts';
import type { ResourceChange } from '../../../../../src/sim/k8s/controllers/controller.ts';
import {
  enabledControllers,
  unknownControllers,
} from '../../../../../src/sim/k8s/controllers/manager/controller-names.ts';
import { createMemory } from '../../../../../src/sim/k8s/controllers/manager/memory.ts';
import { recordTrigger } from '../../../../../src/sim/k8s/controllers/manager/rounds/record.ts';
import { podsGainedBy, triggerType } from '../../../../../src/sim/k8s/controllers/manager/rounds/trigger.ts';
import { type Change, flagsOf } from './bench.ts';
import {
  DELETING,
  meta,
  node,
  ORPHANED,
  OTHER_APP,
  onNode,
  ownedBy,
  patched,
  phase,
  pod,
  spec,
  tainted,
  UNREADY,
  workload,
} from './objects.ts';

describe('the flag --controllers', () => {
  const WATCHED = ['job-controller', 'deployment-controller', 'token-cleaner-controller'];
  it.each([
    ['*', 'deployment job'],
    ['*,tokencleaner', 'deployment job token-cleaner'],
    ['*,-job', 'deployment'],
    ['job-controller', 'job'],
    ['-job', ''],
  ])('with %s starts: %s', (value, expected) => {
    const names = enabledControllers(flagsOf([`--controllers=${value}`])).map(({ name }) => name);
    expect(
      names
        .filter((name) => WATCHED.includes(name))
        .sort()
        .join(' ')
        .replaceAll('-controller', ''),
    ).toBe(expected);
  });

  it('knows old names and the controllers that are not simulated', () => {
    expect(unknownControllers(flagsOf(['--controllers=*,-podgc,route,job-controller,-jobs']))).toEqual(['jobs']);
  });
});

describe('the reason for a round', () => {
  const owner = workload('ReplicaSet', spec({ replicas: 1 }));
  const member = pod('a', ownedBy(owner));
  function changeOf(given: KubeObject, change: Change): ResourceChange {
    const delta =
      typeof change === 'string'
        ? { type: change, object: given, old: change === 'deleted' ? given : undefined }
        : { type: 'updated', object: patched(given, change), old: given };
    return { resource: `${given.kind.toLowerCase()}s`, key: '', ...delta } as ResourceChange;
  }

  it.each<[string, KubeObject, Change, number]>([
    ['added', member, 'added', 1],
    ['deleted', member, 'deleted', -1],
    ['deleted', member, DELETING, -1],
    ['deleted', patched(member, DELETING), phase('Failed'), 0],
    ['released', member, ORPHANED, -1],
    ['adopted', pod('a'), ownedBy(owner), 1],
    ['relabelled', member, OTHER_APP, 0],
    ['ended', member, phase('Failed'), -1],
    ['status', member, UNREADY, 0],
    ['status', patched(member, phase('Failed')), UNREADY, 0],
    ['status', patched(member, onNode(undefined)), patched(onNode('node-1'), OTHER_APP), 0],
    ['scaled', owner, patched(meta({ generation: 2 }), spec({ replicas: 2 })), 0],
    ['edited', owner, meta({ generation: 2 }), 0],
    ['edited', node('a'), tainted({ key: 'gpu' }), 0],
    ['status', node('a'), UNREADY, 0],
  ])('is "%s" in case %#', (type, given, how, gained) => {
    const change = changeOf(given, how);
    expect(triggerType(change)).toBe(type);
    if (change.resource === 'pods') expect(podsGainedBy(change, 'replicaset-web')).toBe(gained);
  });

  it.each<[Change, KubeObject, Change, string]>([
    ['deleted', member, UNREADY, 'deleted'],
    ['deleted', member, 'added', 'deleted'],
    ['deleted', owner, 'added', 'added'],
    ['deleted', member, OTHER_APP, 'relabelled'],
    [UNREADY, member, 'added', 'added'],
  ])('is the more telling of two changes in case %#', (first, given, second, expected) => {
    const me = createMemory([]);
    me.caches.pods.synced = true;
    me.caches.replicasets.synced = true;
    for (const change of [changeOf(member, first), changeOf(given, second)])
      recordTrigger(me, 'replicaset-controller', 'default/web', change);
    expect(me.rounds?.triggers.get('replicaset-controller|default/web')?.type).toBe(expected);
  });
});
