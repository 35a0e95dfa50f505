/** Which lines and keys at the prompt go to the tutor, and what it learns about the others. */

import { expect, test } from 'vitest';
import { laptopPlace } from '../../../../src/shell/laptop/terminals/place.ts';
import type { TutorShell } from '../../../../src/ui/cluster/tutor-shell.ts';
import { openPrompt, type PromptParts } from '../../../../src/ui/tutor/app/open-prompt.ts';
import { POLICIES } from '../../../../src/ui/tutor/core/policy.ts';
import { fakeLesson } from '../../ink/fake-cluster.ts';
import { withProject } from '../modes/lesson/in-mode.ts';
import { type Parts, type Spy, settle, stubTutor, text } from '../stub-tutor.ts';

const lesson = { ...fakeLesson, commands: ['slowly', 'kubectl get pods'] };
const entered = (line: string) => ({ type: 'command.entered', line });
const under = (name: keyof typeof POLICIES) => ({ model: { policy: POLICIES[name] } });

/** Each command takes `ranUs` on the cluster's clock. */
function open(partsOf: (spy: Spy) => Parts, { isNested = false, isPaused = true, ranUs = 0 } = {}) {
  let atUs = 5_000_000;
  const { calls, tutor } = stubTutor((spy) => ({
    state: { lesson },
    cluster: { clock: () => ({ atUs, isPaused }), history: { changeCount: 0 } },
    longOutput: { makeRoom: () => {} },
    ...partsOf(spy),
  }));
  const run: TutorShell['run'] = async (line, write) => {
    calls.push(`run ${line}`);
    if (line === 'less')
      write('a\n', { program: 'less', options: '', start: '', file: '', order: 'first', text: 'a\n' });
    atUs += ranUs;
    return 0;
  };
  const complete = async () => ({ from: 0, candidates: [] });
  const parts: PromptParts = {
    openShell: () => tutor.shell,
    run: () => tutor.run,
    coach: tutor.coach,
    longOutput: tutor.longOutput,
    echo: undefined,
    hasPager: () => tutor.view.hasPager === true && !tutor.options.isAuto,
    replays: { expect: () => {}, playIfExpected: () => {} } as never,
  };
  const place = () => ({ ...laptopPlace, isNested });
  const pane = openPrompt(tutor, parts, { prompt: () => '$ ', place, run, complete }, []);
  Object.assign(tutor, { shell: pane });
  const enter = async (line: string) => {
    pane.submit(line);
    await settle();
    return calls;
  };
  return { calls, enter, pane, tutor };
}

test.each<[string, Parts, unknown[]]>([
  [' ', {}, ['enter.pressed']],
  ['2', {}, ['give answer 2']],
  ['2', { state: {}, model: { textPage: {} } }, ['give answer 2']],
  ['2', { state: {} }, [entered('2'), 'run 2']],
  ['pista', {}, ['give hint pista']],
  ['xray etcd', {}, ['give xray xray etcd']],
  ['hint', under('sandbox'), [`say ${text.prompt.notHere('hint')}`]],
  ['despacio', {}, [entered('slowly'), 'give slowly despacio']],
  ['try', under('project'), [entered('try'), 'give try try']],
  ['exit', {}, [entered('exit'), 'run exit']],
  ['exit', under('review'), ['give endReview']],
  ['logout', { run: withProject({ isLooking: true }) }, ['give endLook']],
  ['exam end', under('review'), [`say ${text.review.examIsOver}`]],
  ['exam end', {}, [entered('exam end'), 'run exam end']],
  ['ls', under('review'), [entered('ls'), 'run ls']],
  ['help commands', {}, [entered('help commands'), 'run help']],
  ['kubectl get po', {}, [entered('kubectl get pods'), 'run kubectl get po']],
])('the line %j goes to the tutor or to the shell (%#)', async (line, parts, expected) => {
  expect(await open(() => parts).enter(line)).toEqual(expected);
});

test('exit first leaves a nested shell, and a line within a command is not taken for that of the step', async () => {
  expect(await open(() => under('review'), { isNested: true }).enter('exit')).toEqual([entered('exit'), 'run exit']);
  const { enter, pane } = open(() => ({}));
  pane.terminal.place = { kind: 'unfinished', isInPod: false };
  expect(await enter('kubectl get pods')).toEqual([entered(''), 'run kubectl get pods']);
});

test.each([
  ['lesson', ['']],
  ['talk', ['$ ', '']],
] as const)('an empty line in a %s leaves %j', async (policy, lines) => {
  const { enter, pane } = open(() => under(policy));
  await enter('');
  expect(pane.terminal.scrollback.lines).toEqual(lines);
});

test.each([
  ['lesson', { ranUs: 1_000_000 }, [`say ${text.clock.ranFor(1)}`]],
  ['lesson', { ranUs: 999_999 }, []],
  ['lesson', { ranUs: 2_000_000, isPaused: false }, []],
  ['talk', { ranUs: 2_000_000 }, []],
] as const)('in a %s, a command with %j reports how long the paused clock ran: %j', async (policy, clock, said) => {
  expect((await open(() => under(policy), clock).enter('sleep')).slice(2)).toEqual(said);
});

test.each<[Parts, boolean]>([
  [{}, true],
  [{ view: {} }, false],
  [{ options: { isAuto: true } }, false],
  [under('talk'), false],
  [{ model: { policy: POLICIES.talk, isImprovising: true } }, true],
])('the pager takes a text only if somebody can turn its pages (%#)', async (parts, isTaken) => {
  const { enter, pane } = open(() => ({ view: { hasPager: true }, ...parts }));
  await enter('less');
  expect([pane.terminal.pager !== undefined, pane.terminal.lastOutput]).toEqual([isTaken, isTaken ? '' : 'a\n']);
});

test("the coach learns which of the step's commands has ended, unless the step or the shell has changed", async () => {
  const indexesAfter = async (changes: object) => {
    const indexes: unknown[] = [];
    const coach = {
      watchers: { commandBegan() {}, commandEnded: ({ index }: { index: unknown }) => indexes.push(index) },
    };
    const { enter, tutor } = open(() => ({ coach }));
    const ended = enter('kubectl get pods');
    Object.assign(tutor, changes);
    await ended;
    return indexes;
  };
  expect(await indexesAfter({})).toEqual([1]);
  expect(await indexesAfter({ state: { lesson: { stepIndex: 3 } } })).toEqual([undefined]);
  expect(await indexesAfter({ shell: undefined })).toEqual([]);
});

test.each<[string, Parts, boolean, unknown[]]>([
  ['esc', {}, false, []],
  ['esc', { run: withProject({ isTrying: true }) }, true, ['give stopTry']],
  ['esc', { run: withProject({ isTrying: true }), cluster: { slowly: { skip: () => true } } }, true, []],
  ['ctrl+d', {}, true, ['give quit ctrl+d']],
  ['ctrl+d', under('review'), true, ['give endReview']],
  ['ctrl+d', under('exam'), true, [entered('exit'), 'run exit']],
])('%s ends the innermost thing (%#)', (key, parts, isUsed, expected) => {
  const { calls, pane } = open(() => parts);
  expect([pane.press(key, ''), calls]).toEqual([isUsed, expected]);
});

test.each([
  ['es', 'radiografi', ['radiografía']],
  ['es', 'xr', ['xray']],
  ['en', 'radiografi', []],
])('in the language %s, %s completes to %j', async (language, start, candidates) => {
  const { pane } = open(() => ({ state: { language } }));
  expect(await pane.complete(start, start.length)).toEqual({ from: 0, candidates });
});
