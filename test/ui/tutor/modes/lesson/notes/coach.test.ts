/** When the coach speaks, and what it remembers from line to line. */

import { expect, test } from 'vitest';
import { POLICIES } from '../../../../../../src/ui/tutor/core/policy.ts';
import { Coach } from '../../../../../../src/ui/tutor/modes/lesson/notes/coach.ts';
import { wayOutOf } from '../../../../../../src/ui/tutor/modes/lesson/notes/way-out.ts';
import { correctionsEnglish as said } from '../../../../../../src/ui/tutor/prompt/coach/correction-words-en.ts';
import { coachEnglish as words } from '../../../../../../src/ui/tutor/prompt/coach/words-en.ts';
import { remarksInSight } from '../../../../../../src/ui/tutor/prompt/shell/remarks.ts';
import {
  addNote,
  createScrollback,
  markEntered,
  type Note,
} from '../../../../../../src/ui/tutor/prompt/shell/scrollback.ts';
import type { EndedLine } from '../../../../../../src/ui/tutor/prompt/shell/shell-pane.ts';
import { openDocument } from '../../../../../../src/ui/tutor/prompt/text-editor/document.ts';
import { placeAt } from '../../../../../support/shell-place.ts';
import { fakeLesson, fakeQuestion } from '../../../../ink/fake-cluster.ts';
import { clusterWith, notFound } from '../../../prompt/coach/situations.ts';
import { type Parts, settle, stubTutor } from '../../../stub-tutor.ts';
import { inMode } from '../in-mode.ts';
import { noteHostOf } from './note-host.ts';

const home = 'me@laptop:~$ ';
const { states } = words;
const pending = 'menu 0/1 Pending 0';
const manifest = 'apiVersion: v1\nkind: Pod\nmetadata:\n  name: new\n';

/** `after` is the prompt that follows the line, and `writes` the text that the line leaves in `a.yaml`. */
type Line = Partial<EndedLine> & { line: string; prompt?: string; after?: string; writes?: string };

function open(lesson: object = {}, parts: Parts = {}) {
  const files: Record<string, string> = {};
  const scrollback = createScrollback();
  const clock = { atUs: 100_000_000 };
  const commandsEqualTo = (line: string, commands: string[]) => commands.filter((each) => each === line);
  const { calls, tutor } = stubTutor((spy) => ({
    state: { lesson: { ...fakeLesson, commands: [], goals: [], ...lesson } },
    model: { allLessons: [] },
    cluster: { clock: () => clock, facts: { ...clusterWith(files), commandsEqualTo } },
    shell: {
      terminal: { place: placeAt(home), scrollback },
      tell(note: Note) {
        addNote(scrollback, note);
        spy(note.markdown.replace('**Tutor:** ', ''))();
      },
    },
    run: { autoplay: { commands: [] }, noteAdvice: spy('counts as a hint'), tryInCopy: async () => undefined },
    longOutput: { makeRoom: () => {} },
    ...parts,
  }));
  const coach = new Coach(tutor, noteHostOf(tutor), 'overflow' in tutor.view || 'echo' in tutor.view);
  /** @returns what the coach has done since the last call */
  const heard = async () => {
    await settle();
    return calls.splice(0);
  };
  const end = ({ prompt = home, after = home, writes, ...ended }: Line) => {
    markEntered(scrollback);
    coach.watchers.commandBegan(ended.line);
    if (writes !== undefined) files['laptop /root/a.yaml'] = writes;
    tutor.shell!.terminal.place = placeAt(after);
    const index = tutor.state.lesson!.commands.indexOf(ended.line);
    coach.watchers.commandEnded({
      place: placeAt(prompt),
      output: '',
      exitCode: 0,
      ...ended,
      index: index < 0 ? undefined : index,
    });
  };
  const run = (line: Line) => {
    end(line);
    return heard();
  };
  const change = (changes: object, seconds = 0) => {
    clock.atUs += seconds * 1_000_000;
    Object.assign(tutor.state.lesson!, changes);
    coach.watchers.goalsChecked();
    return heard();
  };
  return { change, coach, end, heard, run, tutor };
}

const fails = (line: string, output = '', more: Partial<Line> = {}): Line => ({ line, output, exitCode: 1, ...more });
const prints = (line: string, output: string, more: Partial<Line> = {}): Line => ({ line, output, ...more });
const failed = said.failed('`sh`');
const notRun = { type: 'command.failed', index: 0 };
const logs = { commands: ['kubectl logs menu'] };
const starting = fails('kubectl logs menu', 'is waiting to start: ContainerCreating');
const refused = fails('kubectl logs menu', '', { kubectlFailure: { path: 'logs', source: 'cluster' } });
const apply = 'kubectl apply -f a.yaml';
const reminder = said.notApplied('`a.yaml`', `\`${apply}\``);
const edit = { line: 'nano a.yaml', writes: manifest };
const list = { line: 'kubectl get pods' };
const inCommand = { prompt: '> ', after: '> ' };
const inProgram = { prompt: 'db=# ', after: 'db=# ' };

test.each<[string, object, Line[], unknown[]]>([
  ['a failure gets a remark', {}, [fails('sh a')], [failed]],
  ['exit with a status is no failure', {}, [fails('exit 1')], []],
  ['Ctrl-C is no failure', {}, [fails('sh a', '', { exitCode: 130 })], []],
  [
    'Ctrl-C on a silent request is a timeout',
    {},
    [fails('curl x', '^C\n', { exitCode: 130 })],
    [said.failures.timeout],
  ],
  ['Ctrl-C on a request with an answer is none', {}, [fails('curl x', 'page', { exitCode: 130 })], []],
  ['a request that ends by itself is none', {}, [prints('curl x', '')], []],
  ['Ctrl-C on yes is a plea', {}, [fails('yes', 'y', { exitCode: 130 })], [words.lost.task]],
  [
    'a container fails by its output',
    {},
    [prints('cat x', 'cat: x: Is a directory', { prompt: '/ # ' })],
    [said.failures.directory],
  ],
  ['a machine fails by its status', {}, [prints('cat x', 'cat: x: Is a directory')], []],
  [
    'a pipeline hides a failure',
    {},
    [prints('xyzzy | cat', 'bash: xyzzy: command not found')],
    [said.noProgram('`xyzzy`')],
  ],
  [
    'the end of a long output is read',
    {},
    [fails('sh a', `${'a '.repeat(5_000)}: Is a directory`)],
    [said.failures.directory],
  ],
  [
    'the middle of a long output is not',
    {},
    [fails('sh a', `${'a '.repeat(5_000)}: Is a directory${' a'.repeat(200)}`)],
    [failed],
  ],
  ['the third failure in a row offers a hint', {}, Array(3).fill(fails('sh a')), [`${failed} ${words.stuck}`]],
  ['the fourth does not', {}, Array(4).fill(fails('sh a')), [failed]],
  ['a success starts the count anew', {}, [fails('sh a'), list, fails('sh a'), fails('sh a')], [failed]],
  ['without hints, none is offered', { hintInSeconds: undefined }, Array(3).fill(fails('sh a')), [failed]],
  ['a remark does not name the hint twice', {}, Array(3).fill(fails('help me')), [words.lost.task]],
  ["the step's command may fail", logs, [fails('kubectl logs menu')], []],
  ['the cluster may refuse it', logs, [refused], []],
  ['on another machine, it has not run', { commands: ['sh a'], hosts: ['node-1'] }, [fails('sh a')], [notRun, failed]],
  ['if it works there, it has', { commands: ['sh a'], hosts: ['node-1'] }, [prints('sh a', '')], []],
  ['it fails too early', logs, [prints('kubectl run x', 'pod/x created'), starting], [notRun, words.tooEarly]],
  ['it fails for a pod that has long been starting', logs, [starting], [states.ContainerCreating]],
  ['it fails for another reason', logs, [prints('kubectl run x', 'pod/x created'), fails('kubectl logs menu')], []],
  [
    'it needs a deleted object',
    logs,
    [prints('kubectl delete pod menu', 'pod "menu" deleted'), fails('kubectl logs menu', notFound('pods', 'menu'))],
    [notRun, words.deleted('`menu`')],
  ],
  [
    'the step itself has deleted that object',
    { commands: ['kubectl logs menu', 'sh delete'] },
    [prints('sh delete', 'pod "menu" deleted'), fails('kubectl logs menu', notFound('pods', 'menu'))],
    [],
  ],
  [
    'it fails on an edited file',
    { commands: [apply] },
    [edit, fails(apply, '(Invalid)')],
    [notRun, words.errors.invalid],
  ],
  ['it fails on a given file', { commands: [apply] }, [fails(apply, '(Invalid)')], []],
  [
    'it fails in another directory',
    { commands: ['cat web.yaml'] },
    [fails('cat web.yaml', 'cat: web.yaml: No such file', { prompt: 'me@laptop:/tmp$ ' })],
    [notRun, words.fileAtHome('`web.yaml`')],
  ],
  [
    'it is meant to fail at home',
    { commands: ['crictl ps'] },
    [fails('crictl ps', 'bash: crictl: command not found')],
    [],
  ],
  ['a look at the cluster reminds of an edited file', {}, [edit, list], [reminder]],
  ['only once', {}, [edit, list, list], []],
  ['and again after another edit', {}, [edit, list, { ...edit, writes: `${manifest}# more\n` }, list], [reminder]],
  ['another command does not remind', {}, [edit, { line: 'ls' }], []],
  ['a template needs no apply', {}, [{ ...edit, writes: `${manifest}{{ a }}` }, list], []],
  ['an emptied file is reported', {}, [edit, { line: 'true > a.yaml', writes: '' }], [said.overwritten('`a.yaml`')]],
  ['also after a failure', {}, [edit, fails('sh a > a.yaml', '', { writes: '' })], [said.emptied('`a.yaml`'), failed]],
  ['but not if the step does that', { commands: ['true > a.yaml'] }, [edit, { line: 'true > a.yaml', writes: '' }], []],
  [
    'nor if another object is in it',
    {},
    [edit, { line: 'sh a > a.yaml', writes: manifest.replace('new', 'other') }],
    [],
  ],
  ['a state is explained', {}, [prints('kubectl get pods', pending)], [states.Pending]],
  ['once', {}, Array(2).fill(prints('kubectl get pods', pending)), []],
  ['not after an empty line', {}, [prints('', pending)], []],
  ['not if the step names it', { text: 'It is `Pending`.' }, [prints('kubectl get pods', pending)], []],
  ['not if a step has introduced it', { readTexts: ['', '**Pending**'] }, [prints('kubectl get pods', pending)], []],
  [
    'a notice comes before a state',
    {},
    [prints('kubectl edit pod menu', `Edit cancelled\n${pending}`)],
    [words.errors.editCancelled],
  ],
  [
    'ssh is explained before a question too',
    { hasQuestionAhead: true },
    [{ line: 'ssh cp-1' }],
    [words.conveniences.ssh],
  ],
  ['but not after a control', {}, [{ line: 'ssh cp-1', isTouched: true }], []],
  ['nor in an opener', inMode('opener'), [{ line: 'ssh cp-1' }], []],
  [
    'an unfinished command is explained',
    {},
    [{ line: 'if true; then', after: '> ' }],
    [`${words.open.block()} **${words.cancels}**`],
  ],
  ['a word in an unfinished command is lost', {}, [{ line: 'hint', ...inCommand }], [words.swallowed('`hint`')]],
  ['so is exit', {}, [{ line: 'exit', ...inCommand }], [words.swallowed('`exit`')]],
  ['so is an answer', fakeQuestion, [{ line: '2', ...inCommand }], [words.swallowed('`2`')]],
  ['a digit without a question is text', {}, [{ line: '2', ...inCommand }], []],
  ['and so is any other line', fakeQuestion, [prints('text', pending, inCommand)], []],
  ['a word goes to a program', {}, [{ line: 'hint', ...inProgram }], [words.notForProgram('`hint`')]],
  ['which has its own help', {}, [{ line: 'help', ...inProgram }], []],
  ['and its own words with arguments', {}, [{ line: 'filter a', ...inProgram }], []],
  ['the last line of a command is judged', {}, [fails('sh a', '', { prompt: '> ' })], [failed]],
  [
    'an option is recognised',
    fakeQuestion,
    [fails('stopped', 'bash: stopped: command not found')],
    [words.thatOption(3)],
  ],
])('%s', async (_, lesson, lines, expected) => {
  const { run } = open(lesson);
  let last: unknown[] = [];
  for (const line of lines) last = await run(line);
  expect(last).toEqual(expected);
});

const under = (name: keyof typeof POLICIES) => ({ model: { policy: POLICIES[name], allLessons: [] } });
const crowded = { view: { overflow: () => ({ above: 1 }) } };

test.each<[string, Parts, Line[], unknown[]]>([
  ['an exam has no coach', under('exam'), [fails('sh a')], []],
  ['an exercise explains no state', under('exercise'), [prints('ls', pending)], []],
  ['a project reminds of no file', under('project'), [edit, list], []],
  ['and reports its own files', under('project'), [edit, { line: 'true > a.yaml', writes: '' }], []],
  [
    'a state is explained once in all runs',
    { options: { lessons: { explained: () => ['Pending'] } } },
    [prints('ls', pending)],
    [],
  ],
  ['a state is explained below a long output too', crowded, [prints('ls', pending)], [states.Pending]],
  ['a terminal says elsewhere what is open', crowded, [{ line: 'echo "', after: '> ' }], []],
  ['but answers a sentence', { view: { echo: () => {} } }, [{ line: "i don't know", after: '> ' }], [words.lost.task]],
])('%s', async (_, parts, lines, expected) => {
  const { run } = open({}, parts);
  let last: unknown[] = [];
  for (const line of lines) last = await run(line);
  expect(last).toEqual(expected);
});

test('a state that was seen before a question is explained after its answer', async () => {
  const { change, run } = open({ hasQuestionAhead: true });
  expect([await run(prints('ls', pending)), await run(list), await change({})]).toEqual([[], [], []]);
  expect(await change({ hasQuestionAhead: false })).toEqual([states.Pending]);
});

test('the namespace in the message of a deletion is not explained later', async () => {
  const { change, run } = open({ hasQuestionAhead: true });
  await run(prints('kubectl delete pod a', 'pod "a" deleted from default namespace'));
  expect(await change({ hasQuestionAhead: false })).toEqual([]);
});

test('a state that an open goal names is explained after 4 s, and replaces no remark', async () => {
  const goals = [
    { state: 'open', detail: 'it is Pending' },
    { state: 'met', detail: 'OOMKilled' },
  ];
  const quiet = open();
  expect([await quiet.change({ goals }), await quiet.change({}, 3), await quiet.change({}, 1)]).toEqual([
    [],
    [],
    [states.Pending],
  ]);
  const { change, run, tutor } = open();
  await change({ goals });
  await change({}, 3);
  await run(fails('sh a'));
  expect(await change({}, 60)).toEqual([]);
  await run(list);
  tutor.shell!.terminal.isBusy = true;
  expect(await change({}, 1)).toEqual([]);
  tutor.shell!.terminal.isBusy = false;
  expect(await change({})).toEqual([states.Pending]);
});

test('advice follows the warning about an emptied file in the same remark', async () => {
  const { run, tutor } = open();
  await run(edit);
  await run(fails('sh a > a.yaml', '', { writes: '' }));
  expect(remarksInSight(tutor.shell!.terminal.scrollback)).toHaveLength(2);
});

const typo = fails('kubectl get podz', 'error');

test.each<[string, (coached: ReturnType<typeof open>) => unknown, string[]]>([
  ['nothing happens', () => {}, [said.didYouMean('`kubectl get pods`')]],
  ['the next line begins', ({ coach }) => coach.watchers.commandBegan('ls'), []],
  ['the step changes', ({ coach }) => coach.watchers.stepOpened(), []],
  ['a line is undone', ({ coach }) => coach.watchers.dropWork(), []],
  ['the shell is left', ({ tutor }) => Object.assign(tutor, { shell: undefined }), []],
])('if %s while a correction is tried, the coach says what is still of use', async (_, meanwhile, expected) => {
  const coached = open();
  coached.end(typo);
  expect(coached.coach.isTrying).toBe(true);
  meanwhile(coached);
  expect([await coached.heard(), coached.coach.isTrying]).toEqual([expected, false]);
});

test.each([
  [{}, true],
  [{ isStepDone: true }, false],
  [{ kind: 'read' }, false],
])('in the step %j, a command that the learner was looking for counts as a hint: %s', async (lesson, isHint) => {
  const calls = await open(lesson).run(fails('kubectl rm menu', 'error'));
  expect(calls.some((call) => String(call).startsWith('counts as a hint'))).toBe(isHint);
});

test.each<[object, Parts, boolean]>([
  [{}, {}, true],
  [{ isSecret: true }, {}, false],
  [fakeQuestion, {}, false],
  [{}, under('exercise'), false],
  [{ isSolved: true }, under('exercise'), true],
  [{ isSecret: true, hints: ['Look in staging.'] }, {}, true],
])('a namespace is named only if the learner is not to find it (%#)', async (lesson, parts, isNamed) => {
  const calls = await open(lesson, parts).run(fails('kubectl logs db', notFound('pods', 'db')));
  expect(String(calls[0]).includes('staging')).toBe(isNamed);
});

test("the editor opens a refused file at its faulty line, and a project's file at the line of its message", async () => {
  const faulty = `${manifest}spec:\n  container: []\n`;
  const problemsIn = (coach: Coach, path = '/root/a.yaml') => coach.adviseOn(openDocument(faulty, path)).problems;
  const { coach, run } = open();
  expect(problemsIn(coach)).toEqual([]);
  await run(fails(apply, 'strict decoding error: unknown field "spec.container"', { writes: faulty }));
  await run(list);
  expect(problemsIn(coach)).toMatchObject([
    { at: faulty.indexOf('container'), message: expect.stringMatching(/unknown field.*\. Tutor: /) },
  ]);
  const lesson = { faultyLine: { file: 'a.yaml', line: 2, message: { en: 'Wrong.' } } };
  expect(problemsIn(open(lesson).coach)).toMatchObject([{ at: faulty.indexOf('kind'), message: 'Wrong.' }]);
  expect(problemsIn(open(lesson).coach, '/root/b.yaml')).toEqual([]);
  expect(problemsIn(open(lesson, under('exam')).coach)).toEqual([]);
});

test.each<[object, object, string | undefined]>([
  [{ place: placeAt(home) }, {}, undefined],
  [{ isBusy: true }, {}, undefined],
  [{ isBusy: true, isWaiting: true }, {}, `ctrl+c ${words.running}`],
  [{ isBusy: true, isWaiting: true }, { overlay: 'editor' }, undefined],
  [{ place: placeAt('db=# ') }, {}, `ctrl+d ${words.reading}`],
  [{ place: placeAt('db=# ') }, { policy: POLICIES.exam }, undefined],
  [{ place: placeAt('> '), unfinished: 'ls |' }, {}, `ctrl+c ${words.open.operator('`` | ``')} **${words.cancels}**`],
])('the way out of %j (%#)', (terminal, model, expected) => {
  const way = wayOutOf(stubTutor(() => ({ model: { terminal, ...model } })).tutor.model());
  expect(way && `${way.key} ${way.markdown}`).toBe(expected);
});
