import { setImmediate } from 'node:timers/promises';
import { expect, test, vi } from 'vitest';
import { planOfId } from '../../../../../src/lessons/incidents/plan.ts';
import { lessonRecipe } from '../../../../../src/lessons/start/recipe.ts';
import type { PracticeOptions } from '../../../../../src/ui/tutor/modes/practice/options.ts';
import { tinyLesson } from '../../../../lessons/tiny-lesson.ts';
import { inMode } from '../lesson/in-mode.ts';
import { tinyTutor } from '../lesson/open/tiny-provider.ts';
import { checkGoals } from '../lesson/watchers/check-goals.ts';

const lessonOf = (id: string, more = {}) =>
  tinyLesson(
    [{ id: 'read', text: 'A pod.' }, { id: 'task', goals: ['done'] }, { id: 'end' }],
    { id, ...more },
    { success: 'Keep this.' },
  );
const [one, two] = [lessonOf('one'), lessonOf('two')];

test('starting a lesson saves the open one, and an unknown id opens nothing', async () => {
  const tutor = tinyTutor(one, two);
  const provider = tutor.provider();
  (await provider.start('one'))?.next();
  expect(await provider.start('none')).toBeUndefined();
  expect((await provider.start('one'))?.arrival).toBe('back');
  expect([provider.keepOf?.('one', 'en'), provider.keepOf?.('none', 'en'), provider.saveProgress?.()]).toEqual([
    'Keep this.',
    '',
    true,
  ]);
});

test('a term is new unless a lesson with it is solved or may be skipped', async () => {
  const newTerms = async (prepare: (tutor: ReturnType<typeof tinyTutor>) => void) => {
    const tutor = tinyTutor(one, two);
    prepare(tutor);
    return (await tutor.provider().start('one'))?.view('en').newTerms;
  };
  expect(await newTerms(({ store }) => store.changeLesson('two', { step: 1 }))).toEqual(['pod']);
  expect(await newTerms(({ store }) => store.changeLesson('two', { done: true }))).toEqual([]);
  expect(await newTerms(({ store }) => store.add('placed', ['two']))).toEqual([]);
});

test.each([
  ['one player', {}, 4, true],
  ['a speaker', { store: undefined, isTalk: true }, 3, false],
  ['a follower', { startsAnew: true }, 3, false],
])('a demo has a closing step and a preview only for one player: %s', async (_, options, steps, hasPreview) => {
  const provider = tinyTutor(lessonOf('demo', { demo: { commandLines: {} } })).provider(options);
  expect([(await provider.start('demo'))?.view('en').stepCount, provider.previewOf?.('demo') !== undefined]).toEqual([
    steps,
    hasPreview,
  ]);
});

test('the overview stays the same until the progress or the day changes', () => {
  const tutor = tinyTutor(one);
  const { overview } = tutor.provider();
  const seen = [overview(), overview()];
  tutor.store.changeLesson('one', { step: 1 });
  seen.push(overview());
  tutor.clock.nowMs += 86_400_000;
  expect([seen[0] === seen[1], new Set([...seen, overview()]).size]).toEqual([true, 3]);
});

test('progress that could not be saved is saved again on request', () => {
  const tutor = tinyTutor(one);
  const provider = tutor.provider();
  const save = vi.spyOn(tutor.files, 'save').mockImplementation((path) => ({ path, cause: 'full', detail: '' }));
  tutor.store.changeLesson('one', { step: 1 });
  expect(provider.saveProgress?.()).toBe(false);
  save.mockRestore();
  expect(provider.saveProgress?.()).toBe(true);
});

test.each([
  [['one', 'none'], { lessons: [[lessonRecipe(one, 1)]], incidents: [], series: [] }],
  [['practice', 'one'], { lessons: [[lessonRecipe(one, 1)]], incidents: [], series: ['practice'] }],
  [['one', 'incident-7-2'], { lessons: [], incidents: [[{ seed: 7, level: 2 }]], series: [] }],
  [['incident-1-1', 'placement'], { lessons: [[expect.anything(), expect.anything()]], incidents: [], series: [] }],
])('%j is prepared in the background, and a pack may have taken an id', async (ids, expected) => {
  const tutor = tinyTutor(one, lessonOf('incident-1-1'), lessonOf('placement'));
  const prepared = { lessons: [] as unknown[], incidents: [] as unknown[], series: [] as unknown[] };
  const into = (list: unknown[]) => ({ prepare: async (what: unknown) => void list.push(what) }) as never;
  const provider = tutor.provider({
    files: { ...tutor.files, snapshots: into(prepared.lessons) },
    incidents: async () => into(prepared.incidents),
    practice: async () => into(prepared.series),
  });
  provider.prepare?.(ids);
  await setImmediate();
  expect(prepared).toEqual(expected);
});

test('an incident begins in its own way, is recorded as one, and may be refused', async () => {
  const tutor = tinyTutor();
  const lesson = lessonOf('incident-7-1');
  const opened = { lesson, isRedrawn: false, isRefused: () => true, begin: () => tutor.services.begin(lesson, 1) };
  const provider = tutor.provider({
    begin: () => expect.unreachable(),
    incidents: async () => ({ open: async () => opened }) as never,
  });
  const run = await provider.start(lesson.id);
  expect([run?.isRefused?.(), provider.nextIncident?.()]).toEqual([true, lesson.id]);
  run?.next();
  await run?.cluster.shell().run('touch done', () => {}, new AbortController().signal);
  await checkGoals(run);
  expect(tutor.attempts()).toMatchObject([{ id: lesson.id, kind: 'incident' }]);
});

test('only the first incident that the lists offer gets a seed whose causes were taught', async () => {
  const tutor = tinyTutor();
  tutor.store.changeLesson('one', { done: true });
  const [taught, opened] = [vi.fn(() => ({ seed: 7, level: 1 })), [] as number[]];
  const open = async ({ seed }: { seed: number }) => {
    const lesson = lessonOf(`incident-${seed}-1`);
    return { lesson, isRefused: () => false, begin: () => tutor.services.begin(lesson, opened.push(seed)) };
  };
  const provider = tutor.provider({ incidents: async () => ({ open, taught }) as never });
  const offered = provider.nextIncident();
  await provider.start(offered);
  await provider.start('incident-5-1');
  await provider.start(offered);
  expect([opened, taught.mock.calls]).toEqual([[7, 5, planOfId(offered)?.seed], [[planOfId(offered), ['one']]]]);
});

test('a project and a task of an exam begin in their own way', async () => {
  const tutor = tinyTutor(lessonOf('mine', { project: { stages: [] } }), one);
  const begin = () => tutor.services.begin(one, 1);
  const project = { begin, ...inMode('project') };
  const provider = tutor.provider({
    begin: () => expect.unreachable(),
    openProject: async () => project as never,
    review: async () => ({ lesson: one, begin }) as never,
  });
  expect((await provider.start('mine'))?.extension).toBe(project);
  expect((await provider.review?.({} as never))?.id).toBe('one');
  expect(await tutor.provider().review?.({} as never)).toBeUndefined();
});

test('the placement saves its lessons and its advice', async () => {
  const tutor = tinyTutor(one, two);
  const practice = async ({ place }: PracticeOptions) => {
    place(['one'], undefined);
    expect(tutor.store.progress.advice).toBeUndefined();
    place([], { lesson: 'two', isExperienced: false });
    return { next: vi.fn(), prepare() {} };
  };
  await tutor.provider({ practice }).practise?.('placement', {} as never);
  expect(tutor.store.progress).toMatchObject({ placed: ['one'], advice: { lesson: 'two' } });
});
