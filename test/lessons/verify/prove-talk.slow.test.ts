import { expect, test } from 'vitest';
import type { Step, WrittenLesson } from '../../../src/lessons/format/lesson/lesson.ts';
import { enter, prepare } from '../../../src/lessons/start/prepare.ts';
import { proveTalk } from '../../../src/lessons/verify/prove-talk.ts';
import { lessons } from '../all-lessons.ts';

test('verify finds a waitFor that holds before its step, unless its part begins afresh', async () => {
  const base = lessons.find(({ id }) => id === 'first-look')!;
  const waitFor = { predicate: { kind: 'exists', target: 'configmap/mine' }, stableForSeconds: 0 } as const;
  const step = (id: string): Step => ({ id, show: [], goals: [], creates: [], waitFor });
  const text = '```sh\n$ kubectl create configmap mine\n```';
  const en = { ...base.texts.en, steps: { one: text, two: text }, notes: {} };
  const { world } = await prepare(base, base.world.seed);
  const failed = async (freshParts: boolean) => {
    const presenter = { notes: false, checkpoints: ['one', 'two'], freshParts };
    const lesson: WrittenLesson = { ...base, steps: [step('one'), step('two')], presenter, texts: { en, es: en } };
    const checks = await proveTalk(lesson, () => enter(world.fork()));
    expect(checks).not.toEqual([]);
    return checks.filter(({ ok }) => !ok).map(({ name }) => name);
  };
  expect(await failed(false)).toEqual(['presented, step two: waitFor is false before it']);
  expect(await failed(true)).toEqual([]);
});
