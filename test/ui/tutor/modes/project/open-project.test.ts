/** Small projects in the smallest cluster, without a screen. Their trials only look for a file or an object. */

import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { type Lesson, plainStep } from '../../../../../src/lessons/format/lesson/lesson.ts';
import type { Project, Stage } from '../../../../../src/lessons/format/lesson/project.ts';
import type { OutsideCommand } from '../../../../../src/lessons/projects/outside-command.ts';
import type { Focus } from '../../../../../src/ui/pictures/subject/focus.ts';
import type { LessonView } from '../../../../../src/ui/tutor/modes/lesson/view/step-view.ts';
import { OpenProject } from '../../../../../src/ui/tutor/modes/project/open-project.ts';
import { projectOf } from '../../../../../src/ui/tutor/modes/project/project-view.ts';
import { projectWords } from '../../../../../src/ui/tutor/modes/project/words.ts';
import { ProgressStore } from '../../../../../src/ui/tutor/saving/progress/progress-store.ts';
import { both } from '../../../../support/both-languages.ts';
import { memoryFiles } from '../../../../support/memory-platform.ts';
import { inMode } from '../lesson/in-mode.ts';
import { manifest, smallestWorld } from './computer.ts';

const words = projectWords.en;

function stage(id: string, run: string, more: Partial<Stage>): Stage {
  const trial = [
    { start: false, doing: both('Looks'), run, waitSeconds: 1, keep: [], withinSeconds: 1, failure: both('Missing.') },
  ];
  return {
    id,
    title: both(id),
    starters: {},
    solution: {},
    taughtBy: [],
    hints: [],
    trial,
    right: [],
    wrong: [],
    ...more,
  };
}

const project = (more: Partial<Project>) => ({
  programs: [],
  sources: [],
  functions: '',
  draw: {},
  invariant: [],
  stages: [],
  ...more,
});
const [one, two] = [{ 'one.yaml': manifest('one') }, { 'two.yaml': manifest('two') }];
const manifests = project({
  stages: [
    stage('one', 'kubectl get configmap one', { starters: { 'one.yaml': manifest('draft') }, solution: one }),
    stage('two', 'kubectl get configmap two', { starters: { 'two.yaml': '# Yours.\n' }, solution: { ...one, ...two } }),
  ],
});
const program = { file: 'p.sh', hosts: ['laptop'], replaces: 'kube-scheduler' };
const working = { 'p.sh': 'echo working; sleep 900\n' };
const programs = project({
  programs: [program],
  stages: [
    stage('one', 'grep working p.sh', { starters: { 'p.sh': 'echo hello; sleep 900\n' }, solution: working }),
    stage('two', 'true', { solution: { ...working, ...two }, programs: [{ ...program, hosts: ['cp-1'] }] }),
  ],
});

/** Its steps: a page, the two stages, and a last page. The second stage has a story. */
async function open(given: Project, command?: OutsideCommand, files = memoryFiles()) {
  const text = { title: 'Mine', steps: { one: 'First.', two: 'Second.' }, before: { two: 'A story.' }, hints: {} };
  const steps = ['intro', 'one', 'two', 'end'].map((id) => plainStep(id));
  const lesson = {
    id: 'mine',
    world: smallestWorld,
    goals: {},
    solutions: [],
    picture: ['stage'],
    steps,
    project: given,
    texts: { en: text, es: text },
  } as unknown as Lesson;
  const progress = new ProgressStore(files, '/state');
  const projects = { ids: ['mine'], get: () => given };
  const opened = new OpenProject('mine', given, {
    files,
    directory: '/state',
    progress,
    projects,
    series: {},
    shellOptions: {},
    command,
  });
  const run = await opened.begin(lesson, given);
  const notes = () =>
    opened.takeNotes('en').map(({ markdown, output = [] }) => [markdown, ...output].join('\n').replaceAll('\\', ''));
  const view = () => {
    const plain = {
      title: 'Mine',
      kind: 'read',
      text: 'Text.',
      commands: [],
      hints: ['A hint.'],
      isStepDone: run.isStepDone(),
    };
    const shown = opened.viewOf({ ...plain, ...inMode('project') } as unknown as LessonView, 'en');
    return { ...shown, project: projectOf(shown)! };
  };
  /** @returns the notes */
  const type = async (line: string) => {
    await (opened.cluster?.shell() ?? run.prepared.shell).run(line, () => {}, new AbortController().signal);
    return notes();
  };
  const tryIt = async (onNews = () => {}, hasPicture = true) => {
    await opened.try({ onNews, picture: hasPicture ? { speed: 1e6, redraw: () => {} } : undefined });
    return notes();
  };
  const saved = () => progress.progress.lessons['mine'];
  return { files, notes, opened, progress, run, saved, tryIt, type, view };
}

describe('a project of manifests', () => {
  test('begins on a page without files, and each stage brings its starter', async () => {
    const { notes, opened, run, view } = await open(manifests);
    expect([opened.files, notes()]).toEqual([{}, []]);
    expect(view()).toMatchObject({
      subject: '',
      kind: 'read',
      needsHelp: false,
      hints: [],
      allGoals: ['1 one'],
      taskStep: 1,
    });
    run.next();
    expect([opened.files, notes()]).toEqual([manifests.stages[0]?.starters, []]);
    expect(view()).toMatchObject({
      title: 'Mine',
      subject: 'stage 1: one',
      kind: 'do',
      text: 'Text.',
      needsHelp: true,
      hints: ['A hint.'],
    });
    expect(Object.entries(view().project).filter(([, value]) => value)).toEqual([
      ['stageId', 'one'],
      ['file', 'one.yaml'],
      ['showsStage', true],
    ]);
  });

  test.each([
    ['ls', []],
    ['sed -i s/draft/new/ one.yaml', [words.applied('configmap/new created')]],
    ['kubectl create configmap a', [words.byHand]],
    ['kubectl create configmap a --dry-run=client', []],
    ['kubectl create configmap', []],
    ['kubectl create configmap a; sed -i s/draft/new/ one.yaml', [words.applied('configmap/new created')]],
    ['echo a: 1 > b.yaml', [words.noManifest('b.yaml')]],
    ['false > one.yaml', [`${words.emptied('one.yaml')} ${words.lostObjects('configmap/draft')}`]],
  ])('`%s` is answered with %j', async (line, notes) => {
    const { run, type } = await open(manifests);
    run.next();
    expect(await type(line)).toEqual(notes);
  });

  test('a faulty line is named until its file changes, and leaves no cluster to look at', async () => {
    const { notes, opened, run, tryIt, type, view } = await open(manifests);
    run.next();
    opened.look();
    expect(notes()).toEqual([words.nothingToLookAt]);
    expect(await type("printf 'apiVersion: v1\\nkind: Pod\\nspec: [' > b.yaml")).toEqual([
      expect.stringContaining(words.notStarted),
    ]);
    expect(view().project).toMatchObject({ file: 'b.yaml', faultyLine: { file: 'b.yaml' }, hasFailed: false });
    expect(await tryIt()).toEqual([expect.stringMatching(/^✗ \*\*1 one\*\*\n.*b\.yaml/)]);
    expect((await tryIt())[0]).toBe(words.sameFiles);
    opened.look();
    expect([notes(), view().project]).toMatchObject([
      [words.noTrialCluster],
      { hasFailed: true, canLook: false, isLooking: false },
    ]);
    await type('rm b.yaml');
    expect(view().project).toMatchObject({ file: 'one.yaml', faultyLine: undefined });
  });

  test('a failed trial stays in the picture, `look` opens it, and an edit there reaches the own cluster', async () => {
    const { notes, opened, run, saved, tryIt, type, view } = await open(manifests);
    run.next();
    const seen = new Set<string>();
    const watch = () =>
      void seen.add(`${view().project.trying?.doing === 'Looks'} ${view().project.drawnTrial?.state}`);
    expect(await tryIt(watch)).toEqual([expect.stringMatching(/^✗ \*\*1 one\*\*\n {2}Missing/), words.canLook]);
    expect([...seen]).toEqual(['false undefined', 'false running', 'true running', 'true failed', 'false failed']);
    expect([saved(), view().project]).toMatchObject([
      undefined,
      { canLook: true, showsStage: false, drawnTrial: { stage: '1 one', requests: undefined } },
    ]);
    opened.look();
    expect(notes()).toEqual([words.lookBegins('1 one', false)]);
    expect(view()).toMatchObject({
      title: 'Mine · cluster of the trial',
      subject: '',
      project: { isLooking: true, drawnTrial: undefined, showsStage: false },
    });
    expect(opened.cluster?.history.undoPoints().map(({ line }) => line)).toEqual(['kubectl apply -f -']);
    expect([await type('ls'), await type('sed -i s/draft/new/ one.yaml')]).toEqual([[], [words.keptInLook]]);
    await opened.endLook();
    await opened.endLook();
    expect([notes(), opened.isLooking]).toEqual([[words.lookEnds, words.applied('configmap/new created')], false]);
  });

  test('the solution passes the stage, and the next start continues at the next one', async () => {
    const { files, notes, opened, run, saved, tryIt, type, view } = await open(manifests);
    run.next();
    opened.showSolution();
    expect([notes()[1], view().project.isSolutionShown]).toEqual([words.offerSolution, true]);
    await opened.takeSolution('solution use');
    expect(notes()).toEqual([
      `${words.solutionUsed} ${words.copies('one.yaml.mine-1')}`,
      words.applied('configmap/one created'),
    ]);
    expect([opened.files, view().project.isSolutionShown]).toEqual([one, false]);
    expect(await tryIt()).toEqual(['✓ 1 one']);
    expect([saved()?.passed, saved()?.usesCommand]).toEqual([['one'], undefined]);
    expect(view()).toMatchObject({
      needsHelp: false,
      hints: [],
      taskStep: 2,
      project: { drawnTrial: { state: 'passed' } },
    });
    run.next();
    expect(view().project).toMatchObject({ drawnTrial: undefined, canLook: false });
    run.back();
    await type('rm two.yaml');
    expect(view().project.drawnTrial).toBeUndefined();
    const later = await open(manifests, undefined, files);
    expect([later.run.stage?.id, Object.keys(later.opened.files)]).toEqual(['two', ['one.yaml', 'two.yaml']]);
    expect(later.notes()).toEqual([words.applied('configmap/one created')]);
  });

  test('a story stands until the first verdict, and that try stops at its failure', async () => {
    const { run, tryIt, view } = await open(manifests);
    run.next();
    run.next();
    expect(view()).toMatchObject({ text: 'A story.', allGoals: ['1 one', '2 two'], project: { isBeforeTry: true } });
    expect(await tryIt(undefined, false)).toEqual([expect.stringContaining('✗ **2 two**')]);
    expect(view()).toMatchObject({ text: 'Text.', project: { isBeforeTry: false, drawnTrial: undefined } });
    expect((await tryIt()).slice(2)).toEqual([words.canLook, words.othersFailed('1')]);
    run.back();
    expect(view().project.hasFailed).toBe(false);
  });

  test('a stopped try has no verdict, and leaves the story', async () => {
    const { opened, run, tryIt, view } = await open(manifests);
    run.next();
    run.next();
    const stops: boolean[] = [];
    expect(await tryIt(() => void (view().project.drawnTrial && stops.push(opened.stopTry())))).toEqual([
      words.stopped,
    ]);
    expect([stops, opened.stopTry(), view().project]).toMatchObject([
      [true],
      false,
      { isBeforeTry: true, drawnTrial: undefined },
    ]);
  });
});

test('a program runs from the first page, and `output` shows the cluster that is open', async () => {
  const { notes, opened, run, tryIt, type, view } = await open(programs);
  onTestFinished(async () => void (await type('rm p.sh')));
  const output = () => {
    opened.showOutput();
    return notes()[0];
  };
  expect([notes(), opened.programs]).toEqual([
    [],
    [{ file: 'p.sh', host: 'laptop', state: 'running', replaces: 'kube-scheduler' }],
  ]);
  expect(view().project).toMatchObject({ hasPrograms: true, takesCommand: true, runsCommand: false });
  run.next();
  expect(await type('sleep 1; kubectl create configmap a')).toEqual([]);
  await tryIt();
  expect(view().project.drawnTrial?.requests).toBeUndefined();
  expect(await type('sed -i s/hello/working/ p.sh')).toEqual([words.programsStarted('`p.sh`', 1)]);
  await tryIt();
  expect([output(), view().project.drawnTrial?.requests?.()]).toEqual([
    expect.stringMatching(/in your cluster.*│ hello/s),
    [],
  ]);
  opened.look();
  expect([notes(), output()]).toEqual([
    [words.lookBegins('1 one', true)],
    expect.stringMatching(/in the trial.*│ working/s),
  ]);
  await opened.endLook();
  const focus = (...picture: string[]) => opened.focusOf({ lesson: { picture } } as unknown as Focus).real;
  expect(focus('close-up/scheduler')).toBeUndefined();
  run.next();
  run.next();
  expect([focus('path'), focus('path', 'close-up/scheduler')]).toEqual([undefined, { names: ['kube-scheduler'] }]);
  await vi.waitUntil(() => focus('close-up/scheduler')?.world, { interval: 1, timeout: 60_000 });
});

describe('a project with a command', () => {
  async function openWith(beside: Record<string, string> = {}, solution?: OutsideCommand['solution']) {
    const running = new Set<object>();
    const runInBackground = () => {
      const process = { state: 'running', stop: () => running.delete(process) };
      running.add(process);
      return process;
    };
    const command = { line: 'go run .', read: () => beside, runInBackground, solution, leftFiles: () => [] };
    return { ...(await open(programs, command as unknown as OutsideCommand)), running };
  }

  test('runs it only while the project is shown and the learner has not taken it over', async () => {
    const { notes, opened, running } = await openWith();
    const stateAfter = (action: () => void) => {
      action();
      return [running.size, opened.programs[0]?.state, ...notes()];
    };
    const { leftToLearner, runsHere, takenBack } = words.ownCommand;
    expect(stateAfter(() => {})).toEqual([0, 'unstarted', runsHere('go run .')]);
    expect(stateAfter(() => opened.setShown(true))).toEqual([1, 'running']);
    expect(stateAfter(() => opened.noteAttach())).toEqual([0, 'attached', leftToLearner]);
    expect(stateAfter(() => opened.noteAttach())).toEqual([1, 'running', takenBack]);
    expect(stateAfter(() => opened.setShown(false))).toEqual([0, 'unstarted']);
  });

  test('names a faulty manifest beside it, stops it for a try, and is remembered', async () => {
    const { files, notes, opened, run, running, saved, tryIt, view } = await openWith({
      'two.yaml': 'apiVersion: v1\nkind: Pod\nspec: [',
    });
    expect(notes()[1]).toContain(words.notStarted);
    run.next();
    opened.setShown(true);
    expect(view().project).toMatchObject({
      file: 'two.yaml',
      isFileOutside: true,
      hasCommand: true,
      runsCommand: true,
    });
    const counts = new Set<number>();
    await tryIt(() => void counts.add(running.size));
    expect([await tryIt(), [...counts], running.size, saved()?.usesCommand]).toEqual([
      [expect.stringContaining('✗')],
      [0],
      1,
      true,
    ]);
    const later = await open(programs, undefined, files);
    expect(later.notes()).toEqual([words.withoutCommand('mine')]);
    await later.type('rm p.sh');
  });

  test('offers the script only as a model, and changes no manifest beside the command', async () => {
    const beside: Record<string, string> = {};
    const { notes, opened, run, view } = await openWith(beside);
    const solutions = async () => {
      opened.showSolution();
      await opened.takeSolution('solution use');
      return notes();
    };
    run.next();
    notes();
    expect(await solutions()).toEqual(['**p.sh**\n  echo working; sleep 900', words.onlyModel, words.onlyModel]);
    expect(view().project).toMatchObject({ file: undefined, isFileOutside: false, isSolutionShown: false });
    run.next();
    expect([notes(), view().project.runsCommand]).toEqual([[words.needsPod('p.sh')], false]);
    beside['two.yaml'] = manifest('mine');
    const [difference, ...others] = await solutions();
    expect([difference?.includes('p.sh'), others]).toEqual([
      false,
      [words.offerSolution, words.editYourself('two.yaml')],
    ]);
  });

  test('warns before it shows or writes the solution in Go', async () => {
    const write = vi.fn(() => ({ subfolder: 'go' }));
    const { notes, opened, run } = await openWith({}, { file: 'main.go', text: '\tcode', write });
    notes();
    await opened.takeSolution('solution use');
    expect([notes(), write.mock.calls]).toEqual([[words.goIsFinal], []]);
    opened.showSolution();
    await opened.takeSolution('solution use');
    expect(notes()).toEqual(['**main.go**\n    code', words.goIsModel, words.goWritten('go', 'main.go')]);
    run.next();
    run.next();
    opened.showSolution();
    expect(notes()).toContain(words.fitsScript);
  });
});
