import { describe, expect, it } from 'vitest';
import type { KubeObject } from '../../../../../src/sim/k8s/api/types.ts';
import { bench, type Change, queued, type sync } from './bench.ts';
import {
  DELETING,
  finalized,
  meta,
  node,
  OTHER_APP,
  object,
  ownedBy,
  owners,
  type Patch,
  patched,
  pod,
  referenceTo,
  workload,
} from './objects.ts';

const NAME = 'garbage-collector';
const FOREGROUND = patched(DELETING, finalized('foregroundDeletion'));
const ORPHANING = patched(DELETING, finalized('orphan'));
const parent = (...patches: Patch[]) => workload('Deployment', ...patches);
const set = (...patches: Patch[]) => workload('ReplicaSet', ownedBy(parent()), ...patches);
const child = (...patches: Patch[]) => pod('a', ownedBy(set()), ...patches);
const [PARENT, SET, CHILD] = ['deployments|default|web', 'replicasets|default|web', 'pods|default|a'];
const [ASK, PATCH] = ['GET deployments/web', 'PATCH replicasets/web'];

function steps({ writes, bodies }: ReturnType<typeof sync>): string[] {
  return writes.map((write, i) => (write.startsWith('DELETE') ? `DELETE ${bodies[i]?.['propagationPolicy']}` : write));
}

describe('the garbage collector', () => {
  const keeper = object('ConfigMap', 'keeper');
  it.each<[string, KubeObject[], string[]]>([
    ['keeps an object whose owner exists', [set(), parent()], []],
    ['keeps it while the owner merely terminates', [set(), parent(DELETING, finalized('other'))], []],
    ['asks for a missing owner before it deletes', [set(), child()], [ASK, 'DELETE Background']],
    ['does not take a namesake for the owner', [set(), parent(meta({ uid: 'later' }))], [ASK, 'DELETE Background']],
    ["follows the object's orphan finalizer", [set(finalized('orphan'))], [ASK, 'DELETE Orphan']],
    ["follows the object's foreground finalizer", [set(finalized('foregroundDeletion'))], [ASK, 'DELETE Foreground']],
    ['deletes only once', [set(DELETING)], []],
    [
      'only removes the reference if another owner exists',
      [set(owners(referenceTo(parent()), referenceTo(keeper))), keeper],
      [ASK, PATCH],
    ],
    [
      'keeps an object with an owner of an unknown kind',
      [set(owners(referenceTo(parent()), referenceTo(parent(), { kind: 'Widget' })))],
      [],
    ],
    ['deletes a leaf for a waiting owner', [set(), parent(FOREGROUND)], ['DELETE Background']],
    ['passes foreground deletion on', [set(), parent(FOREGROUND), child()], ['DELETE Foreground']],
    ['breaks a cycle of waiting objects', [set(), parent(FOREGROUND), child(FOREGROUND)], [PATCH, 'DELETE Foreground']],
    ['holds a waiting object for a blocking dependent', [set(FOREGROUND), child()], []],
    [
      'does not hold it for another dependent',
      [set(FOREGROUND), child(owners(referenceTo(set(), { blockOwnerDeletion: false }), referenceTo(keeper)))],
      [PATCH],
    ],
    ['orphans the dependents before it lets their owner go', [set(ORPHANING), child()], ['PATCH pods/a', PATCH]],
  ])('%s', (_, objects, expected) => {
    expect(steps(bench(NAME, objects).sync(SET))).toEqual(expected);
  });

  it('removes only its own finalizer and the reference to the deleted owner', () => {
    const objects = [
      set(DELETING, finalized('other', 'orphan')),
      child(owners(referenceTo(keeper), referenceTo(set()))),
    ];
    expect(bench(NAME, objects).sync(SET).bodies).toMatchObject([
      owners({ $patch: 'delete', uid: 'replicaset-web' }),
      finalized('other'),
    ]);
  });

  it('does not ask for an owner whose deletion it has seen', () => {
    const controller = bench(NAME, [parent(), set()]);
    expect(controller.remove(parent())).toEqual([SET]);
    expect(steps(controller.sync(SET))).toEqual(['DELETE Background']);
  });

  it('does nothing if it is turned off', () => {
    expect(bench(NAME, [set()], { flags: ['--enable-garbage-collector=false'] }).sync(SET).writes).toEqual([]);
  });

  it('keeps a cluster-scoped object with a namespaced owner, but not one with a missing node as owner', () => {
    const writesFor = (owner: KubeObject) => steps(bench(NAME, [node('a', ownedBy(owner))]).sync('nodes||a'));
    expect([writesFor(parent()), writesFor(node('b'))]).toEqual([[], ['GET nodes/b', 'DELETE Background']]);
  });

  it.each([
    ['other', 1],
    ['default', 0],
  ])('warns of an owner in the namespace %s %i times', (namespace, count) => {
    const objects = [set(), parent(meta({ namespace })), object('Namespace', namespace), object('Namespace', 'empty')];
    expect(bench(NAME, objects).sync(SET).events).toHaveLength(count);
  });

  it.each<[string, KubeObject[], KubeObject, Change, string[]]>([
    ['nothing for a new object with an owner', [parent()], set(), 'added', []],
    ['a new object without its owner', [], set(), 'added', [SET]],
    ['a new object with a waiting owner', [parent(FOREGROUND)], set(), 'added', [SET]],
    ['a waiting object and its dependents', [parent(), child()], set(), FOREGROUND, [SET, CHILD]],
    ['those dependents only once', [parent(), child()], set(FOREGROUND), OTHER_APP, [SET]],
    ['an orphaning object alone', [parent(), child()], set(), ORPHANING, [SET]],
    ['nothing for a finalizer without a deletion', [parent()], set(), finalized('orphan'), []],
    ['nothing for another finalizer', [parent()], set(), patched(DELETING, finalized('other')), []],
    ['the waiting owner of a deleted object', [parent(FOREGROUND)], set(), 'deleted', [PARENT]],
    ['no other owner of it', [parent()], set(), 'deleted', []],
    ['a waiting owner that is no longer named', [parent(FOREGROUND)], set(), owners(), [PARENT]],
  ])('queues %s', (_, others, changed, change, keys) => {
    expect(queued(NAME, others, changed, change)).toEqual(keys);
  });
});
