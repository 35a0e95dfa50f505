import { describe, expect, it } from 'vitest';
import type { ReplicaSet } from '../../../../../src/sim/k8s/api/types.ts';
import type { Write } from '../../../../../src/sim/k8s/controllers/controller.ts';
import {
  type ControllerContext,
  createMemory,
  type Reconcile,
} from '../../../../../src/sim/k8s/controllers/manager/memory.ts';
import { effectOf, findingOf } from '../../../../../src/sim/k8s/controllers/manager/rounds/decision.ts';
import {
  recordDecision,
  recordEnd,
  recordWritten,
} from '../../../../../src/sim/k8s/controllers/manager/rounds/record.ts';
import { bench } from './bench.ts';
import { finalized, meta, ownedBy, owners, patched, pod, workload } from './objects.ts';

const PODS = '/api/v1/namespaces/default/pods';
const write = (method: Write['request']['method'], path: string, body: object = {}): Write => ({
  request: { method, path, body },
});
const CREATE = write('POST', PODS);
const STATUS = write('PUT', `${PODS}/a/status`);

function recorder() {
  const me = createMemory([]);
  const context = {
    me,
    io: { now: 0 },
    running: { queue: { ready: [], processing: new Set(['']) } },
  } as unknown as ControllerContext;
  return {
    /** One round of a ReplicaSet, in which the first `succeeding` writes succeed. */
    play(name: string, writes: readonly Write[], succeeding = writes.length) {
      const key = `default/${name}`;
      me.caches.replicasets.objects.set(key, workload('ReplicaSet', meta({ name })) as ReplicaSet);
      const failure = succeeding < writes.length ? { status: 403, message: 'no' } : undefined;
      const run = {
        id: `replicaset-controller|${key}`,
        controller: 'replicaset-controller',
        key,
        writes,
        failure,
      } as Reconcile;
      recordDecision(context, run);
      for (const each of writes.slice(0, succeeding)) recordWritten(me, run, each, 'a');
      recordEnd(me, run);
    },
    rounds: () => [...(me.rounds?.latest.values() ?? [])],
  };
}

describe('the record of rounds', () => {
  it.each<[string, [string, Write[], number?][], string]>([
    [
      'moves a new round to the end',
      [
        ['a', [CREATE]],
        ['b', [CREATE]],
        ['a', [CREATE]],
      ],
      'b2 a3',
    ],
    [
      'keeps the number and the place of a round that is retried',
      [
        ['a', [CREATE], 0],
        ['b', [CREATE]],
        ['a', [CREATE]],
      ],
      'a1 b2',
    ],
    [
      'keeps a round when the next has nothing to do',
      [
        ['a', [CREATE]],
        ['a', [STATUS]],
      ],
      'a1',
    ],
    [
      'drops a failed round then',
      [
        ['a', [CREATE], 0],
        ['a', []],
      ],
      '',
    ],
  ])('%s', (_, plays, expected) => {
    const { play, rounds } = recorder();
    for (const [name, writes, succeeding] of plays) play(name, writes, succeeding);
    expect(
      rounds()
        .map(({ name, number }) => `${name}${number}`)
        .join(' '),
    ).toBe(expected);
  });

  it.each([
    [2, 1, 403],
    [3, 2, undefined],
  ])('counts only the writes of the action, and only their failure (%i succeed)', (succeeding, written, code) => {
    const { play, rounds } = recorder();
    play('a', [STATUS, CREATE, CREATE, STATUS], succeeding);
    expect(rounds().map((round) => [round.action.count, round.written, round.failure?.status])).toEqual([
      [2, written, code],
    ]);
  });

  it('does not count a pod as found that the same round releases', () => {
    const set = workload('ReplicaSet');
    const stray = pod('stray', ownedBy(set));
    const { me } = bench('replicaset', [set, pod('kept', ownedBy(set)), stray]);
    const release = patched(owners({ uid: set.metadata.uid, $patch: 'delete' }), meta({ uid: stray.metadata.uid }));
    const writes = [write('PATCH', `${PODS}/stray`, release), CREATE];
    expect(findingOf(me, set, writes)).toMatchObject({ found: 1, owned: 2 });
  });

  it('holds the latest 64', () => {
    const { play, rounds } = recorder();
    for (let i = 0; i < 65; i++) play(`set-${i}`, [CREATE]);
    expect([rounds().length, rounds()[0]?.name]).toEqual([64, 'set-1']);
  });

  it.each<[Write, string | undefined]>([
    [write('DELETE', `${PODS}/a`), 'delete'],
    [write('PUT', `${PODS}/a`), undefined],
    [write('PATCH', `${PODS}/a`, owners({ uid: 'x' })), 'adopt'],
    [write('PATCH', `${PODS}/a`, owners({ uid: 'x', $patch: 'delete' })), 'release'],
    [write('PATCH', `${PODS}/a`, patched(owners({ uid: 'x' }), meta({ resourceVersion: '1' }))), undefined],
    [write('PATCH', `${PODS}/a`, finalized()), undefined],
  ])('sees in write %# the action that it has', (given, verb) => {
    expect(effectOf(given)?.verb).toBe(verb);
  });
});
