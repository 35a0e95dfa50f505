/** A lesson is saved, edited, and opened again. Its cluster is a laptop with files. */
import { expect, test } from 'vitest';
import type { WrittenLesson } from '../../../../../../src/lessons/format/lesson/lesson.ts';
import { aboutArrival } from '../../../../../../src/ui/tutor/modes/lesson/open/arrival.ts';
import { lessonWords } from '../../../../../../src/ui/tutor/modes/lesson/words/lesson-words.ts';
import { type TinyStep, tinyLesson } from '../../../../../lessons/tiny-lesson.ts';
import { tinyTutor } from './tiny-provider.ts';

const { arrival } = lessonWords.en;
const [read, more, end] = [{ id: 'read' }, { id: 'more' }, { id: 'end' }];
const write = (text: string): TinyStep => ({ id: 'write', commands: [`echo ${text} > menu`] });
const task = (id: string): TinyStep => ({ id, goals: [id], solution: [`touch ${id}`] });

/** The file `menu` belongs to the lesson, so it has to be as the steps leave it. */
function lessonOf(...steps: TinyStep[]): WrittenLesson {
  const lesson = tinyLesson(steps);
  return { ...lesson, world: { ...lesson.world, files: { menu: '' } } };
}

/** Leaves the lesson at `leftAt`, with `menu` written and a file of the learner's own. */
async function reopen(before: WrittenLesson, leftAt: string, after: WrittenLesson) {
  const tutor = tinyTutor(before);
  const first = await tutor.open();
  await first.type('echo tea > menu', 'touch mine');
  while (before.steps[first.view().stepIndex]?.id !== leftAt) first.run.next();
  first.run.keep();
  const open = async () => {
    const opened = await tinyTutor(after).open(tutor.services);
    return { ...opened, step: after.steps[opened.view().stepIndex]?.id, told: aboutArrival(opened.run, 'en') };
  };
  return { ...(await open()), open, tutor };
}

const original = lessonOf(write('tea'), read, more, task('fix'), end);
const replaced = arrival.replaced('tiny');

test.each<[string, TinyStep[], string, string, string]>([
  ['is unchanged', [write('tea'), read, more, task('fix'), end], 'more', arrival.back, 'tea'],
  ['has lost an earlier step', [write('tea'), more, task('fix'), end], 'more', arrival.back, 'tea'],
  ['has lost its step', [write('tea'), read, task('fix'), end], 'fix', `${arrival.back} ${arrival.moved}`, 'tea'],
  ['has another earlier command', [write('cake'), read, more, task('fix'), end], 'more', replaced, 'cake'],
  ['has moved a passed step behind it', [write('tea'), more, read, task('fix'), end], 'more', replaced, 'tea'],
])('a lesson that %s continues', async (_, steps, step, told, menu) => {
  const opened = await reopen(original, 'more', lessonOf(...steps));
  expect(opened).toMatchObject({ step, told });
  expect(await opened.type('cat menu; ls mine')).toBe(`${menu}\nmine\n`);
  expect(opened.tutor.files.list('/state/sandbox') ?? []).toEqual(told === replaced ? ['tiny.k8sd'] : []);
});

test('the new cluster is saved at once, so the next start has no news and makes no second copy', async () => {
  const { open, tutor } = await reopen(original, 'fix', lessonOf(write('cake'), task('fix'), end));
  expect(await open()).toMatchObject({ step: 'fix', told: arrival.back });
  expect(tutor.files.list('/state/sandbox')).toEqual(['tiny.k8sd']);
});

test('a new task before the open one is done, and does not count as skipped', async () => {
  const { step, tutor, type } = await reopen(original, 'fix', lessonOf(write('cake'), task('new'), task('fix'), end));
  expect([step, await type('ls new', 'touch fix; ls new')]).toEqual(['fix', 'new\n']);
  expect(tutor.attempts()).toMatchObject([{ fix: 'typed', outcome: 'unaided' }]);
});

test('a task of two steps begins again at its first, because its one solution would solve both', async () => {
  const steps = ['a', 'b'].map((id) => ({ id, goals: [id] }));
  const { step, type } = await reopen(
    lessonOf(write('tea'), ...steps, end),
    'b',
    lessonOf(write('cake'), ...steps, end),
  );
  expect([step, await type('ls')]).toEqual(['a', expect.stringMatching(/^menu\s+mine\n$/)]);
});

test('a last task that has another name and place is still to be done', async () => {
  const { step, view } = await reopen(
    original,
    'fix',
    lessonOf(write('tea'), task('repair'), { id: 'a' }, { id: 'b' }, end),
  );
  expect([step, view().isSolved]).toEqual(['repair', false]);
});
