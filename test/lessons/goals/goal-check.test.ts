import { expect, test } from 'vitest';
import type { Forbidden, Predicate, WeakFix } from '../../../src/lessons/format/task/goal.ts';
import { type Checker, checkGoal, mayBeMet, sendsRequests } from '../../../src/lessons/goals/goal-check.ts';
import { firstShortCut, stableSeconds, unmetIn } from '../../../src/lessons/goals/goals-in-copy.ts';
import { MET } from '../../../src/lessons/goals/lack.ts';
import { both } from '../../support/both-languages.ts';
import { plainWorld } from '../../support/plain-world.ts';

const exists = (target: string) => ({ kind: 'exists', target }) as const;
const script = (source: string): Predicate => ({ kind: 'succeeds', script: source });
const [YES, NO] = [exists('pod/yes'), exists('pod/no')];

/** A predicate holds if it has the word yes. */
const check: Checker = async (predicate) => {
  if (JSON.stringify(predicate).includes('yes')) return MET;
  return { met: false, detail: both('open'), ...(predicate.kind === 'succeeds' && { found: both(predicate.script) }) };
};
const taskWith = (goal: object, when: WeakFix['when'] = [], keepsOpen = when.length > 0 ? 'g' : 'other') => ({
  goals: { g: { predicate: YES, stableForSeconds: 0, ...goal } },
  weak: [{ say: 'weak', run: [], when, keepsOpen }],
});
const world = (predicate: typeof YES, met: boolean) => ({ kind: 'world', predicate, met }) as const;
const tried = (source: string) => ({ kind: 'tried', predicate: script(source) }) as const;
const KEPT_OPEN = { met: false, detail: both(''), reason: 'weak' };

test.each<[string, ReturnType<typeof taskWith>, object, mayBeMet: boolean, sendsRequests: boolean]>([
  ['all its predicates hold', taskWith({ and: [YES] }), MET, true, false],
  ['a later one fails', taskWith({ and: [NO, NO] }), { met: false, detail: both('open'), passed: 1 }, false, false],
  [
    'a request fails',
    taskWith({ and: [script('no')] }),
    { met: false, detail: both('open'), found: both('no'), passed: 1 },
    true,
    true,
  ],
  [
    'it has a diagnosis',
    taskWith({ predicate: NO, diagnosis: 'look' }),
    { met: false, detail: both('open'), explained: both('look\ntrue'), passed: 0 },
    false,
    true,
  ],
  ['a weak fix keeps it open', taskWith({}, [world(YES, true), world(NO, false)]), KEPT_OPEN, false, false],
  ['a part of that fix is missing', taskWith({}, [world(YES, true), world(NO, true)]), MET, true, false],
  ['only a request shows that fix', taskWith({}, [world(YES, true), tried('yes')]), KEPT_OPEN, true, true],
  ['that request fails', taskWith({}, [tried('no')]), MET, true, true],
  ['the fix is about another goal', taskWith({}, [tried('yes')], 'other'), MET, true, false],
  ['the fix is a command', taskWith({}, [{ kind: 'run', text: 'yes' }]), MET, true, false],
])('a goal when %s', async (_, task, ...expected) => {
  expect([await checkGoal(task, 'g', check), await mayBeMet(task, 'g', check), sendsRequests(task, 'g')]).toEqual(
    expected,
  );
});

const cluster = plainWorld({
  objects: [
    'pod/yes',
    'pod/owned owner: ReplicaSet/a, metadata: { generateName: a- }',
    'pod/shop/a-1 metadata: { generateName: a- }',
  ],
}).world;

test('in a copy, the goals that reading shows to be unmet come before those that need a request', async () => {
  const reach: Predicate = { kind: 'reach', from: 'pod/no', to: 'http://web/', status: 200 };
  const goals = {
    asked: { predicate: reach, stableForSeconds: 2 },
    met: { predicate: YES, stableForSeconds: 7 },
    judged: { predicate: { kind: 'judged', judge: async () => MET } as const, stableForSeconds: 0 },
    read: { predicate: NO, and: [reach], stableForSeconds: 0 },
  };
  const ids: string[] = [];
  for await (const { id } of unmetIn({ world: cluster } as never, { goals })) ids.push(id);
  expect([ids, stableSeconds({ goals })]).toEqual([['read', 'asked'], 7]);
});

test.each<[Forbidden, string | undefined]>([
  [{ kind: 'orphans', namespace: 'default' }, undefined],
  [
    { kind: 'orphans', namespace: 'shop' },
    'The pod a-1 belongs to no controller any more: when it dies, nobody replaces it.',
  ],
  [{ kind: 'deleted', target: 'pod/no' }, 'The pod no is gone. It has to stay.'],
])('the forbidden short cut %j', async (forbidden, text) => {
  const forbid: Forbidden[] = [{ kind: 'deleted', target: 'pod/yes' }, forbidden];
  expect((await firstShortCut(cluster, { forbid }))?.en).toBe(text);
});
