/** What a project says: its notes, its advice and the output of its programs. */

import { expect, test, vi } from 'vitest';
import type { Project, Stage, StageResult } from '../../../../../src/lessons/format/lesson/project.ts';
import type { BackgroundListeners } from '../../../../../src/lessons/projects/outside-command.ts';
import type { ScriptLogEntry } from '../../../../../src/shell/laptop/background/script-log.ts';
import { laptopPlace } from '../../../../../src/shell/laptop/terminals/place.ts';
import { textFor } from '../../../../../src/ui/tutor/app/text/text.ts';
import type { ViewModel } from '../../../../../src/ui/tutor/app/views/view-model.ts';
import { adviceOfMode, decliningWordOf } from '../../../../../src/ui/tutor/modes/lesson/to-do.ts';
import { projectCommands } from '../../../../../src/ui/tutor/modes/project/commands.ts';
import { unappliedNote } from '../../../../../src/ui/tutor/modes/project/files/unapplied.ts';
import {
  overwrittenNote,
  solutionNotes,
  solutionUsedNote,
  startedNote,
  type Telling,
  undoneNotes,
} from '../../../../../src/ui/tutor/modes/project/notes.ts';
import { OwnCommand } from '../../../../../src/ui/tutor/modes/project/programs/own-command.ts';
import { logLines, outputNote } from '../../../../../src/ui/tutor/modes/project/programs/program-output.ts';
import { nameOfCommand, programViews } from '../../../../../src/ui/tutor/modes/project/programs/program-views.ts';
import { projectWordsOf } from '../../../../../src/ui/tutor/modes/project/to-do.ts';
import { Try } from '../../../../../src/ui/tutor/modes/project/trials/try.ts';
import { withoutBash } from '../../../../../src/ui/tutor/modes/project/without-bash.ts';
import { projectWords } from '../../../../../src/ui/tutor/modes/project/words.ts';
import { createScrollback } from '../../../../../src/ui/tutor/prompt/shell/scrollback.ts';
import { inProject } from '../lesson/in-mode.ts';

const words = projectWords.en;

const said = (notes: readonly (Telling | undefined)[]) =>
  notes.flatMap((note) => note?.('en').markdown.replaceAll('\\', '') ?? []);
const pod = '{apiVersion: v1, kind: Pod}';

test.each([
  ['a unchanged', {}, words.unchanged],
  ['', { start: 'make' }, words.started],
  ['a created\nb unchanged\nc configured', {}, words.applied('a created, c configured')],
  ['a created\nb created\nc created', {}, words.applied('a created, b created, +1')],
  [
    'a created',
    { programs: [{ file: 'a' }, { file: 'b' }] },
    `${words.applied('a created')} \`a\`, \`b\` were started again in your cluster. See their \`output\`.`,
  ],
  ['', { programs: [{ file: 'a' }] }, '`a` was started again in your cluster. See its `output`.'],
])('a start that prints %j in a project with %j says %j', (printed, project, note) => {
  expect(said([startedNote(printed, { programs: [], ...project } as unknown as Project)])).toEqual([note]);
});

test('the notes on files name only what has happened', () => {
  expect(
    said([
      overwrittenNote({ path: 'a', isEmpty: false, lost: [] }),
      solutionUsedNote([]),
      ...solutionNotes({ a: '1' }, { a: '1' }),
    ]),
  ).toEqual([`${words.overwritten('a')} ${words.undoRestores}`, words.solutionUsed, words.sameAsSolution]);
  expect(said(undoneNotes({ restored: ['a'], copies: [], edited: ['b'] }))).toEqual([
    words.restored('a'),
    words.notRestored('b'),
  ]);
});

test.each([
  ['a.yml', 'replicas: 2', [words.noManifest('a.yml')]],
  ['a', pod, [words.noEnding('a')]],
  ['a.yaml', pod, []],
  ['a.yaml', '# Later.', []],
  ['copy.yaml', 'old', []],
  ['a.md', pod, []],
  ['a', 'notes', []],
])('the new file %s with %j gets the notes %j', (path, text, notes) => {
  expect(said([unappliedNote({ old: 'old' }, { [path]: text })])).toEqual(notes);
});

test.each<[object, string | undefined, string[], string?]>([
  [{}, words.write('a.yaml'), ['try', 'hint']],
  [{ file: "it's.yaml" }, words.write("'it'\\''s.yaml'"), ['try', 'hint']],
  [{ hasFailed: true, canLook: true }, words.fix('a.yaml'), ['look', 'try', 'hint']],
  [{ faultyLine: {}, hasFolder: true }, words.fixOutside('a.yaml'), ['try', 'hint']],
  [{ isFileOutside: true }, words.writeOutside('a.yaml'), ['try', 'hint']],
  [{ file: undefined, hasPrograms: true }, words.writeProgram, ['output', 'hint']],
  [{ file: undefined, hasFailed: true }, words.fixProgram, ['try', 'hint']],
  [{ isBeforeTry: true, hasPrograms: true }, words.tryFirst, ['output']],
  [{ trying: { stage: '1 A', doing: 'Starts' }, canLook: true, hasPrograms: true }, 'Trial 1 A: Starts…', ['look']],
  [{ trying: { stage: '1 A', doing: '' } }, 'Trial 1 A…', []],
  [{ isLooking: true, hasPrograms: true }, words.looking, ['output', 'slowly']],
  [{ offersFolder: true }, words.answerOffer, []],
  [{ canLook: true }, undefined, ['look'], 'solved'],
  [{ isLooking: true }, undefined, [], 'slowly'],
])('a project with %j advises %j and offers %j', (project, advice, offered, step = 'task') => {
  const lesson = { needsHelp: step === 'task', ...inProject({ file: 'a.yaml', ...project }) };
  const model = { lesson, step, text: textFor('en') } as unknown as ViewModel;
  expect([adviceOfMode(model), projectWordsOf(model)]).toEqual([advice, offered]);
});

test('a turn of the route can be declined only at the end of a lesson or a stage', () => {
  const wordAt = (step: string) => decliningWordOf({ step, following: { declinedBy: 'skip' } } as ViewModel);
  expect(['finished', 'solved', 'task'].map(wordAt)).toEqual(['skip', 'skip', undefined]);
});

const line = (text: string, more: object = {}) => ({ kind: 'line', text, ...more });
const logOf = (events: readonly object[]) =>
  events.map((event) => ({ atUs: 0, file: 'a.sh', host: 'laptop', ...event }) as ScriptLogEntry);

test.each<[object[], string[]]>([
  [
    [line('x'), line('x'), line('y'), line('x')],
    ['│ x (×2)', '│ y', '│ x'],
  ],
  [
    [line('x'), line('x', { host: 'cp-1' }), line('x')],
    ['cp-1 │ x', 'laptop │ x (×2)'],
  ],
  [
    [line('x'), line('y', { file: 'b.sh' })],
    ['a.sh │ x', 'b.sh │ y'],
  ],
  [[line('I0102 10:00:00.1      7 a.go] x')], ['│ I0102 10:00:00.1 7 a.go] x']],
  [
    [{ kind: 'started' }, { kind: 'started' }, { kind: 'ended', status: 1 }],
    ['· started', '· started', `· ${words.events.ended(1)}`],
  ],
  [
    [{ kind: 'killed' }, { kind: 'killed', after: 'ls' }],
    ['· killed', '· killed after ls'],
  ],
  [[...'abcdefghijklmnop'].map((text) => line(text)), [...'bcdefghijklmnop'].map((text) => `│ ${text}`)],
])('the log %j is shown as %j', (events, lines) => {
  expect(logLines(logOf(events), 'en').map((each) => each.replace(/^\S+ /, ''))).toEqual(lines);
});

test('the output names its programs, and why one has stopped', () => {
  const note = outputNote(logOf([line('x'), { kind: 'unconnected', status: 3 }]), true);
  expect(said([outputNote([], false), note])).toEqual([words.noOutput, '**Output of a.sh** in the trial:']);
  expect(note('en').output?.[1]).toMatch(/· .*status 3/);
});

test('a program is shown on each of its machines, under the name of the command if there is one', () => {
  const programs = [
    { file: 'a', hosts: ['x', 'y'] },
    { file: 'b', hosts: ['x'], replaces: 'kubelet' },
  ];
  const views = (command?: string) =>
    programViews(programs, [{ file: 'a', host: 'x', state: 'running' }], 'stopped', command).map((view) =>
      Object.values(view).join(' ').trim(),
    );
  expect([views(), views('go')[0]]).toEqual([['a x running', 'a y stopped', 'b x stopped kubelet'], 'go x running']);
  expect(['node src/abc.js --ab', 'node src/abcd.js --ab'].map(nameOfCommand)).toEqual([
    'node src/abc.js --ab',
    'node abcd.js',
  ]);
});

test.each([
  ['connecting running paused', ''],
  ['waiting running waiting', 'waiting'],
  ['stopped saved connecting running', 'stopped running'],
  ['stopped saved stopped running', 'stopped'],
  ['saved running', ''],
  ['try stopped', ''],
  ['stopped try saved stopped', 'stopped stopped'],
])('of a command that goes through %j, the learner hears %j', (events, news) => {
  const notes: Telling[] = [];
  const runInBackground = vi.fn((..._: [never, never, never, BackgroundListeners]) => ({}));
  const command = new OwnCommand({ line: 'go', runInBackground } as never, {} as never, {
    tell: (...told) => notes.push(...told),
    onSaved: () => {},
  });
  for (const _twice of [1, 2]) command.follow(true);
  expect(runInBackground).toHaveBeenCalledOnce();
  const listeners = runInBackground.mock.calls[0]![3];
  for (const event of events.split(' ')) {
    if (event === 'try') command.keepQuietUntilSaved();
    else if (event === 'saved') listeners.onSaved();
    else listeners.onState(event as 'running');
  }
  expect(said(notes)).toEqual((news.match(/\w+/g) ?? []).map((state) => words.ownCommand[state as 'running']('go')));
});

const stages = ['a', 'b', 'c'].map(
  (id) => ({ id, title: { en: id }, reference: { requests: 1, seconds: 0 } }) as unknown as Stage,
);
const startTry = (hasCommand = false) =>
  new Try({ programs: [{ replaces: 'kubelet' }] } as never, new Map(), stages, false, hasCommand);

test.each([
  ['+++', ['✓ 3 c', '✓ 1 a', '✓ 2 b', 'Well done, c.'], 'c'],
  ['+-+', ['✓ 3 c', '✗ **1 a**', words.canDebug, words.othersPassed('2')], 'a'],
  ['-+-', ['✗ **3 c**', words.canDebug, `${words.othersPassed('1')} ${words.othersFailed('2')}`], 'c'],
])('the results %s, the newest stage first, are told as %j', (verdicts, notes, shown) => {
  const now = startTry(true);
  const results = now.order.map((id, at) => ({
    id,
    ok: verdicts[at] === '+',
    world: {},
    detail: { en: '' },
    success: { en: `Well done, ${id}.` },
  }));
  expect(said(results.flatMap((result) => now.take({ kind: 'result', result: result as StageResult })))).toEqual(notes);
  expect([now.shown, now.hasPassed]).toEqual([results.find(({ id }) => id === shown), verdicts === '+++']);
});

test('only the new stage is compared with the real component', () => {
  const now = startTry();
  const noteOn = (id: string) =>
    said(now.take({ kind: 'result', result: { id, ok: true, effort: { requests: 2, seconds: 0 } } as StageResult }))[0];
  expect(['c', 'a'].map(noteOn)).toEqual([expect.stringContaining('kubelet'), '✓ 1 a: 2 requests']);
});

test('a try waits for its command until that wait has ended', () => {
  const now = startTry();
  expect(['began', 'ended'].map((kind) => [now.takeWait({ kind } as never), now.isWaiting])).toEqual([
    [[], true],
    [[], false],
  ]);
});

test('with a command, the texts and the hints leave bash out', () => {
  const text = { steps: { a: 'bash', b: 'any' }, withoutBash: { a: 'any' } };
  const { project, texts } = withoutBash({
    texts: { en: text, es: text },
    project: { stages: [{ hints: [{ say: 'a' }, { isAboutBash: true }] }] },
  } as never);
  expect([texts.en.steps, project?.stages[0]?.hints]).toEqual([{ a: 'any', b: 'any' }, [{ say: 'a' }]]);
});

test.each<[keyof ReturnType<typeof projectCommands>, Record<string, unknown>, string[], string]>([
  ['try', {}, ['try with a picture'], '$ try'],
  ['try', { isPlain: true }, ['try'], ''],
  ['try', { isLooking: true }, ['interrupt', 'try with a picture'], '$ try'],
  ['try', { isTrying: true }, [words.isTrying], ''],
  ['look', { isBusy: true }, ['interrupt', 'look'], ''],
  ['endLook', {}, ['interrupt', 'endLook'], '$ exit'],
  ['useSolution', {}, ['solution use'], '$ solution use'],
])('%s with %j makes the calls %j and prints %j', (name, given, calls, printed) => {
  const made: string[] = [];
  const note = (call: string) => void made.push(call);
  const terminal = { prompt: '$ ', place: laptopPlace, scrollback: createScrollback(), ...given };
  const project = {
    try: ({ picture }: { picture?: object }) => note(picture ? 'try with a picture' : 'try'),
    look: () => note('look'),
    endLook: () => note('endLook'),
    takeSolution: note,
    ...given,
  };
  const shell = { terminal, showPrompt: () => {}, interrupt: () => note('interrupt') };
  const tutor = {
    cluster: { clock: () => ({}), history: { typed: () => {} } },
    onChange: () => {},
    state: { language: 'en' },
    send: () => {},
    say: note,
  };
  projectCommands(tutor as never, { project: () => project, shell: () => shell, ...given } as never)[name]();
  expect([made, terminal.scrollback.lines[0]]).toEqual([calls, printed]);
});
