/** The commands of the clock, the timeline and `why`. */

import { expect, test } from 'vitest';
import { nextTurn } from '../../../../../src/platform/next-turn.ts';
import { clockCommands } from '../../../../../src/ui/tutor/app/commands/clock.ts';
import { shownSpan, timelineCommands } from '../../../../../src/ui/tutor/app/commands/timeline.ts';
import { whyCommands } from '../../../../../src/ui/tutor/app/commands/why.ts';
import { POLICIES } from '../../../../../src/ui/tutor/core/policy.ts';
import { fakeLesson } from '../../../ink/fake-cluster.ts';
import { type Parts, settle, stubTutor, text } from '../../stub-tutor.ts';

const second = 1_000_000;
const { badSpeed, nothingEarlier, resumeByKey, resumeByWord, rewound, speed } = text.clock;

/** The cluster is 110 s old, and remembers the last 100 s. A cell of the timeline is one second. */
function open({ clock, history, cluster, state, ...parts }: Parts & Record<string, object | undefined> = {}) {
  const { calls, tutor } = stubTutor((spy) => ({
    state: { width: 105, ...state },
    run: { goToGoal: spy('goToGoal', Promise.resolve()), nameCause: spy('nameCause') },
    shell: { interrupt: spy('interrupt') },
    cluster: {
      ...Object.fromEntries(['setSpeed', 'setPaused', 'rewind', 'step'].map((name) => [name, spy(name)])),
      clock: () => ({ atUs: 110 * second, earliestUs: 10 * second, isPaused: false, speed: 10, ...clock }),
      pauses: { hold: spy('hold'), release: spy('release') },
      trace: () => [],
      history: {
        nowUs: 110 * second,
        marks: () => [20, 50, 50, 80].map((at) => ({ atUs: at * second })),
        look: (atUs?: number) => spy('look')(atUs && (atUs > 110 * second ? 'now' : atUs / second)),
        fork: spy('fork'),
        others: [],
        takeOther: spy('takeOther'),
        ...history,
      },
      ...cluster,
    },
    ...parts,
  }));
  const commands = {
    ...clockCommands(tutor, () => tutor.run?.goToGoal()),
    ...timelineCommands(tutor, () => tutor.shell?.interrupt()),
    ...whyCommands(tutor, (cause) => tutor.run?.nameCause(cause)),
  };
  return { calls, commands, tutor };
}

const paused = { clock: { isPaused: true } };
const at = (seconds: number, span?: number) => ({
  history: { lookingAtUs: seconds * second },
  state: { timeline: { spanUs: span && span * second } },
});
const finding = (mark?: object) => ({ cluster: { seek: (onFound: (found?: object) => void) => onFound(mark) } });
const zoomed = (seconds: number) => ({ type: 'timeline.zoomed', spanUs: seconds * second });
const mark = { atUs: 5 * second, kind: 'node', subject: 'node-1', what: 'down' };
const row = { atUs: 1_000, from: 'a', to: 'b', what: 'call' };

test.each<[string, Parameters<typeof open>[0], unknown[]]>([
  ['faster', {}, ['setSpeed 30']],
  ['slower', {}, ['setSpeed 5']],
  ['faster', { clock: { speed: 1000 } }, []],
  ['faster', paused, ['setSpeed 30', `say ${speed(10)}. ${resumeByWord}`]],
  ['faster', { ...paused, state: { overlays: ['trace'] } }, ['setSpeed 30', `say ${speed(10)}. ${resumeByKey}`]],
  ['faster', { ...paused, state: { overlays: ['xray'] } }, ['setSpeed 30', `say ${speed(10)}. ${resumeByWord}`]],
  ['faster', { ...paused, model: { policy: POLICIES.talk } }, ['setSpeed 30', `say ${speed(10)}. ${resumeByWord}`]],
  ['speed speed 0,01', {}, ['setSpeed 0.01']],
  ['speed speed 1000×', {}, ['setSpeed 1000']],
  ['speed speed 0', {}, [`say ${badSpeed('speed', 0.01, 1000)}`]],
  ['speed speed 1001', {}, [`say ${badSpeed('speed', 0.01, 1000)}`]],
  ['pause', {}, ['setPaused true']],
  ['pause', paused, ['setPaused false']],
  ['rewind', {}, ['rewind 10000000', `say ${rewound(10)} ${resumeByWord}`]],
  ['rewind', { clock: { atUs: 13 * second } }, ['rewind 3000000', `say ${rewound(3)} ${resumeByWord}`]],
  ['rewind', { clock: { atUs: 10 * second } }, [`say ${nothingEarlier}`]],
  ['seek', { state: { lesson: { ...fakeLesson, goals: [{ state: 'holding' }] } } }, ['goToGoal']],
  ['seek', finding(), [`say ${text.time.quiet} · ${resumeByWord}`]],
  ['seek', finding(mark), [`say 0:00:05.0 ${text.time.marks.node}: node-1 down · ${resumeByWord}`]],
  ['oneEvent', {}, ['step', `say ${resumeByWord}`]],
  ['oneEvent', { ...paused, cluster: { trace: () => [row] } }, ['step', 'say 0:00.001 a → b: call']],
  ['scrub left', {}, ['look 109']],
  ['scrub right', at(50), ['look 51']],
  ['scrub right', at(50, 50), ['look 50.5']],
  ['scrub right', at(50, 500), ['look 51']],
  ['scrubFar pageup', at(50), ['look 40']],
  ['scrubFar shift+right', at(50), ['look 60']],
  ['scrubToEnd home', {}, ['look 10']],
  ['scrubToEnd end', {}, ['look now']],
  ['scrubToMark up', at(50), ['look 20']],
  ['scrubToMark down', at(50), ['look 80']],
  ['scrubToMark up', at(20), ['look 20']],
  ['scrubToMark down', at(80), ['look now']],
  ['timelineCloser', {}, [zoomed(50)]],
  ['timelineCloser', at(50, 12), [zoomed(10)]],
  ['timelineWider', at(50, 12), [zoomed(24)]],
  ['fork', {}, [`say ${text.time.cannotFork}`]],
  ['fork', at(50), ['interrupt', 'fork', 'overlay.closed', `say ${text.time.forked('0:00:50.0')}`]],
  ['otherCourse', {}, [`say ${text.time.noOther}`]],
  [
    'otherCourse',
    { history: { others: [{ endUs: 0 }, { endUs: 0 }, { endUs: second }] } },
    ['interrupt', 'takeOther 2', `say ${text.time.otherCourse('0:00:01')}`],
  ],
])('%s acts on the cluster (%#)', (line, parts, expected) => {
  const { calls, commands } = open(parts);
  const [name, how = '', argument = ''] = line.split(' ');
  commands[name as 'speed'](how, argument);
  expect(calls).toEqual(expected);
});

test('an overlay holds the clock, and releases that of the same cluster', () => {
  const { calls, commands, tutor } = open();
  commands.holdClock();
  Object.assign(tutor, { cluster: { history: tutor.cluster.history } });
  commands.releaseClock();
  expect(calls).toEqual(['hold overlay', 'look', 'release overlay']);
});

test.each([
  [50, 20, 40, 60],
  [12, 20, 10, 30],
  [108, 20, 90, 110],
  [50, 105, 10, 110],
])('at %i s, a span of %i s goes from %i to %i', (seconds, span, from, to) => {
  expect(shownSpan(open(at(seconds, span)).tutor)).toEqual({ fromUs: from * second, toUs: to * second });
});

const lines = [{ text: 'symptom' }, { text: 'first', isRoot: true }, { text: 'second', isRoot: true }];
const explaining = (answer: readonly unknown[]) => ({
  inspect: () => ({ id: 'cp-1/etcd' }),
  why: (marked: string[]) => ({ name: marked.join(), lines: answer }),
});
const opened = (name = '') => ({ type: 'overlay.opened', overlay: 'why', name });

test.each([
  [{ state: { lesson: fakeLesson } }, [`ask ${text.time.why.answerAhead('w')}`]],
  [{ state: { lesson: fakeLesson, askedBefore: 'why' } }, ['nameCause', opened(), 'why.ended']],
  [{ state: { lesson: { isSolved: true } } }, [opened(), 'why.ended']],
  [{ state: { lesson: fakeLesson }, model: { policy: POLICIES.review } }, [opened(), 'why.ended']],
  [{ state: { overlays: ['xray'] } }, [opened('cp-1/etcd,cp-1'), 'why.ended']],
])('why asks first only while a task is open (%#)', (parts, expected) => {
  const { calls, commands } = open({ ...parts, cluster: explaining([]) });
  commands.why('w');
  expect(calls).toEqual(expected);
});

test.each([
  [['why'], 1, lines],
  [['why'], 2, lines],
  [[], 1, []],
])('with the overlays %j, after %i requests, why adds the lines that come later', async (overlays, count, shown) => {
  const why = () => ({ name: '', lines: [undefined, ...lines] });
  const { calls, commands, tutor } = open({ state: { overlays }, cluster: { why } });
  for (let asked = 0; asked < count; asked++) commands.why('w');
  await nextTurn();
  await settle();
  expect(tutor.state.why.lines).toEqual(shown);
  expect(calls.filter((call) => /^nameCause/.test(String(call)))).toEqual(shown.length > 0 ? ['nameCause first'] : []);
});

test.each([
  [0, [`say ${text.time.why.beforeYou}`]],
  [1, ['overlay.closed', { type: 'overlay.opened', overlay: 'timeline' }, 'look 10']],
  [3, []],
])('from the row %i, Enter goes to the first cause that has a time', (selected, expected) => {
  const why = { row: selected, lines: [{ atUs: 9 * second }, {}, { atUs: 10 * second }, {}] };
  const { calls, commands } = open({ state: { why } });
  commands.toRoot();
  expect(calls).toEqual(expected);
});
