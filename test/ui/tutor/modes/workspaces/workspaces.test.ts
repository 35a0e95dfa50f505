import { expect, test, vi } from 'vitest';
import { nextTurn } from '../../../../../src/platform/next-turn.ts';
import { textFor } from '../../../../../src/ui/tutor/app/text/text.ts';
import { Sandbox } from '../../../../../src/ui/tutor/modes/sandbox/sandbox.ts';
import { Workspaces } from '../../../../../src/ui/tutor/modes/workspaces/workspaces.ts';
import { memoryPlatform } from '../../../../support/memory-platform.ts';
import { inMode, withProject } from '../lesson/in-mode.ts';

const text = textFor('en');

function toyCluster() {
  return { shell: () => ({ prompt: () => '$ ' }), history: { changeCount: 0, commands: [] } };
}

/** A tutor without machines and lists. It notes the screens that it opens, the lessons that it loads, and what it says. */
function start(more: object = {}, runs: object = {}) {
  const calls: string[] = [];
  const note = (call: string) => void calls.push(call);
  const runOf = (id: string) => ({
    id,
    arrival: 'new',
    arrivalNotes: {},
    isContinuedElsewhere: () => false,
    isRefused: () => false,
    cluster: toyCluster(),
    view: () => ({ ...inMode('lesson'), catalogueMark: 'ours' }),
    restart: async () => {},
    ...runs,
  });
  const load = (verb: string) => async (id: string) =>
    note(`${verb} ${id}`) ?? (id === 'missing' ? undefined : runOf(id));
  const lessons = {
    keep: () => {},
    start: load('start'),
    previewOf: () => undefined,
    review: async () => runOf('task'),
    practise: async (id: string, { isContinued }: { isContinued: boolean }) =>
      id === 'placement' ? { series: id, cluster: toyCluster() } : load(isContinued ? 'continue' : 'practise')(id),
  };
  const options = {
    platform: memoryPlatform(),
    progressPath: '/state/progress.json',
    lessons,
    openCluster: () => toyCluster(),
    presented: '',
    ...more,
  };
  const model = { allLessons: [], isLoading: false, policy: {}, screen: 'list' };
  const state = { language: 'en' };
  const sandbox = new Sandbox(options as never);
  const isInChosenTalk = vi.fn(() => false);
  const tutor = {
    state,
    model: () => model,
    say: note,
    give: note,
    load: (work: Promise<void>) => work,
    begin: (id: string | undefined): void => workspaces.begin(id),
    send({ screen, sticky, type }: { type: string; screen?: string; sticky?: string }) {
      if (screen) model.screen = screen;
      note(screen ?? sticky ?? type);
    },
  };
  const workspaces: Workspaces = new Workspaces(tutor as never, {
    options: () => options as never,
    lessonList: {} as never,
    sandbox,
    shell: () => undefined,
    openPrompt: () => ({ terminal: { editor: {} }, tell() {} }) as never,
    isPresented: (id) => id === options.presented,
    isInChosenTalk,
    onLeft: () => note('left'),
  });
  const after = async (action: () => unknown) => {
    await action();
    await nextTurn();
    return calls.splice(0);
  };
  return {
    after,
    begin: (id?: string, mark?: string) => after(() => workspaces.begin(id, mark)),
    isInChosenTalk,
    model,
    options,
    sandbox,
    state,
    workspaces,
  };
}

test.each<[string | undefined, object, string[]]>([
  ['one', {}, ['start one', 'lesson']],
  ['missing', {}, ['start missing']],
  ['one', { presented: 'one' }, ['start one', 'talk']],
  ['practice', { presented: 'one' }, ['practise practice', 'lesson']],
  ['placement', {}, ['textPage']],
  ['incident-1-1', {}, ['start incident-1-1', 'loading.previewed', text.incident.preparing(0), 'lesson']],
  [undefined, {}, ['sandbox']],
])('%s with %j opens by %j', async (id, options, calls) => {
  expect(await start(options).begin(id)).toEqual(calls);
});

test.each<[object, string[]]>([
  [{}, ['lesson']],
  [{ isFinished: true }, ['start one', 'lesson']],
  [{ isContinuedElsewhere: () => true }, ['start one', 'lesson']],
  [{ view: () => inMode('lesson', { isVisit: true }) }, ['start one', 'lesson']],
])('the last lesson with %j is opened again by %j', async (run, calls) => {
  const { begin } = start({}, run);
  await begin('one');
  await begin();
  expect(await begin('one')).toEqual(calls);
});

test('a talk from the list neither takes nor replaces the last lesson', async () => {
  const { after, begin, isInChosenTalk, workspaces } = start();
  await begin('one');
  const run = workspaces.open?.run;
  isInChosenTalk.mockReturnValue(true);
  expect(await begin('one')).toEqual(['start one', 'lesson']);
  expect(await after(() => workspaces.leave())).toEqual(['left']);
  isInChosenTalk.mockReturnValue(false);
  await begin('one');
  expect(workspaces.open?.run).toBe(run);
});

test('a series is continued from its own exercise, and a lesson of that name is no series', async () => {
  const { begin, model } = start({}, { isFinished: true });
  await begin('practice');
  expect(await begin('practice')).toEqual(['continue practice', 'lesson']);
  Object.assign(model, { allLessons: [{ id: 'practice' }] });
  expect(await begin('practice')).toEqual(['start practice', 'lesson']);
});

test('a shared incident from another catalogue gets a remark', async () => {
  const { begin } = start();
  expect([await begin('one', 'ours'), await begin('one', 'theirs')]).toEqual([
    ['start one', 'lesson'],
    ['lesson', text.incident.otherCatalogue],
  ]);
});

test('a tutor with only one lesson stays in it', async () => {
  const { after, begin, workspaces } = start({ isOnlyLesson: true });
  await begin('one');
  expect([await begin('two'), await after(() => workspaces.leave())]).toEqual([
    [text.lesson.onlyLesson],
    [text.lesson.onlyLesson],
  ]);
});

test('nothing opens or restarts while a lesson loads', async () => {
  const { after, begin, model, workspaces } = start();
  await begin('one');
  model.isLoading = true;
  expect(await after(() => [workspaces.begin('two'), workspaces.restart()])).toEqual([]);
});

test.each<[string, Partial<Record<'run' | 'model' | 'state', object>>, string[]]>([
  ['one', {}, ['lesson', text.lesson.restarted]],
  ['one', { run: withProject({ setShown() {}, stopTry() {} }) }, ['lesson', text.project.restarted]],
  ['one', { model: { policy: { isAfterExam: true } } }, ['lesson', text.review.asItStarts]],
  ['one', { state: { lesson: { offersRestart: true } } }, ['lesson', text.lesson.restarted, 'solution']],
  ['placement', {}, ['textPage', text.lesson.restarted]],
])('%s with %j restarts by %j', async (id, given, calls) => {
  const { after, begin, model, state, workspaces } = start({}, given.run);
  await begin(id);
  Object.assign(model, given.model);
  Object.assign(state, given.state);
  expect(await after(() => workspaces.restart())).toEqual(calls);
});

test.each<[string, Partial<Record<'model' | 'terminal' | 'options' | 'run', object>>, string[]]>([
  ['one', {}, ['left', 'start one', 'lesson', text.incident.redrawn]],
  ['practice', {}, ['left', 'practise practice', 'lesson', text.incident.redrawn]],
  ['one', { options: { isOnlyLesson: true } }, ['start one', 'lesson', text.incident.redrawn]],
  ['one', { options: { isOnlyLesson: true }, run: { id: 'missing' } }, ['start missing']],
  ['one', { run: { isRefused: () => false } }, []],
  ['one', { model: { isLoading: true } }, []],
  ['one', { model: { overlay: 'help' } }, []],
  ['one', { model: { screen: 'talk' } }, []],
  ['one', { terminal: { isBusy: true } }, []],
  ['one', { terminal: { editor: { line: 'k' } } }, []],
])('a refused task %s with %j is replaced by %j', async (id, given, calls) => {
  const { after, begin, model, workspaces } = start(given.options, { isRefused: () => true, ...given.run });
  await begin(id);
  Object.assign(model, given.model);
  Object.assign(workspaces.open?.shell.terminal ?? {}, given.terminal);
  expect(await after(() => [workspaces.replaceIfRefused(), workspaces.replaceIfRefused()])).toEqual(calls);
});

test.each([
  [true, true, ['lesson', text.review.asLeft]],
  [true, false, ['lesson', text.review.asItStarts]],
  [false, true, []],
])('a review that is still wanted (%s), of a begun task (%s), opens by %j', async (isWanted, isBegun, calls) => {
  const { after, workspaces } = start();
  expect(await after(() => workspaces.loadReview({ isBegun } as never, () => isWanted))).toEqual(calls);
});

test.each([false, true])(
  'the first visit of the sandbox says that earlier clusters are kept, unless it begins there: %s',
  async (isSandbox) => {
    const { begin, options } = start({ isSandbox });
    options.platform.files.save('/state/sandbox/small.k8sd', '{}');
    expect([await begin(), await begin()]).toEqual([
      isSandbox ? ['sandbox'] : ['sandbox', text.sandbox.lastKept],
      ['sandbox'],
    ]);
  },
);

test.each<[object, boolean, boolean]>([
  [{}, false, true],
  [{}, true, false],
  [{ isSandbox: true }, false, false],
  [{ isOnlyLesson: true }, false, false],
  [{ openWebsite: undefined }, false, false],
])('with %j, after a visit (%s), the sandbox begins with the website: %s', async (options, isVisited, isWebsite) => {
  const { after, begin, sandbox, workspaces } = start({ openWebsite: async () => toyCluster(), ...options });
  if (isVisited) await begin();
  expect(await after(() => workspaces.beginWithWebsite())).toEqual(
    isWebsite ? ['sandbox', text.sandbox.invitation] : ['sandbox'],
  );
  expect(sandbox.isWebsite).toBe(isWebsite);
});

test("leaving a project stops its try and its command, and keeps the learner's work", async () => {
  const project = { setShown: vi.fn(), stopTry: vi.fn() };
  const { begin, options, workspaces } = start({}, withProject(project));
  await begin('one');
  project.setShown.mockClear();
  const keep = vi.spyOn(options.lessons, 'keep');
  workspaces.leave();
  expect([project.stopTry.mock.calls.length, keep.mock.calls.length, project.setShown.mock.calls[0]]).toEqual([
    1,
    1,
    [false],
  ]);
});

test.each([
  [undefined, ['start one', 'loading.previewed', 'lesson', text.incident.otherCatalogue]],
  [2, ['start one', 'lesson', text.incident.otherCatalogue]],
])('a lesson that is linked at step %s loads by %j', async (step, calls) => {
  const { after, options, workspaces } = start();
  Object.assign(options.lessons, { previewOf: () => ({}) });
  expect(await after(() => workspaces.loadLesson('one', 'theirs', step))).toEqual(calls);
});
