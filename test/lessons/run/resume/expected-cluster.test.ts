import { expect, test } from 'vitest';
import {
  addOwnFiles,
  playStepsBefore,
  runInOtherCluster,
  withEarlierTasks,
} from '../../../../src/lessons/run/resume/expected-cluster.ts';
import { AT_START, type RunState, type SavedRun } from '../../../../src/lessons/run/run-state.ts';
import { runIn } from '../../../../src/lessons/start/unseen.ts';
import { bareWorld, question, tinyLesson } from '../../tiny-lesson.ts';

const lesson = tinyLesson([
  { id: 'early', commands: ['echo script > given'], ask: question({ observeAt: 'first', shownBy: ['early'] }) },
  { id: 'first', goals: ['one'], solution: ['touch one'] },
  { id: 'bet', commands: ['echo bet'], ask: question({ observeAt: 'second', shownBy: ['late'] }) },
  { id: 'second', commands: ['echo late'], goals: ['two'], solution: ['touch two'] },
  { id: 'end', commands: ['echo end'] },
]);
const MET = { since: 0, met: true, wasOpen: true, detail: expect.anything() };
const saved = (state: Partial<RunState>): SavedRun => ({
  state: { ...AT_START, ...state },
  typed: ['ls'],
  witness: { evidence: {}, outcomes: {}, commands: [] },
});

test('the expected cluster has the work of the earlier steps, and the learner’s new files', async () => {
  const start = bareWorld();
  await runIn(start, 'echo start > given; echo start > edited');
  const own = start.fork();
  await runIn(own, 'echo mine > edited; echo mine > new; chmod 700 new');
  const { commands, timeline } = await playStepsBefore(lesson, 3, start);
  addOwnFiles(start, own);
  expect([commands.length, Object.keys(timeline.ends)]).toEqual([3, ['early', 'first', 'bet']]);
  const { stdout } = await runIn(start, 'ls | xargs; cat given edited new; stat -c %a new');
  expect(stdout).toBe('edited given new one\nscript\nstart\nmine\n700\n');
});

test('in another cluster, the open step and all later ones begin anew, and answers and help stay', () => {
  const kept = { stepIndex: 3, answers: { bet: 'no' }, hints: ['where'] };
  const run = saved({
    ...kept,
    ...{ farthest: 4, solved: ['one', 'two'], overtaken: ['early', 'bet'], remarks: ['a'], isMirrorDeleted: true },
  });
  const witness = {
    evidence: {},
    outcomes: { early: 'x', late: 'y' },
    commands: ['echo bet', 'echo late', 'echo end'],
  };
  expect(runInOtherCluster(lesson, { ...run, witness, stepIds: ['early'] })).toEqual({
    stepIds: ['early'],
    typed: ['ls'],
    activity: { commands: [] },
    done: [],
    witness: { evidence: {}, outcomes: { early: 'x' }, commands: ['echo bet'] },
    state: {
      ...AT_START,
      ...kept,
      ...{ farthest: 3, solved: ['one'], goals: { one: MET }, overtaken: ['early'], shortCutRemarks: [] },
    },
  });
});

test.each<[Partial<RunState>, Partial<RunState>]>([
  [{ stepIndex: 1 }, { solved: [], isSolutionShown: false, solutionsShown: [] }],
  [{ stepIndex: 1, isSolutionShown: true }, { isSolutionShown: true }],
  [
    { stepIndex: 3, solved: ['one'] },
    { solved: ['one'], isSolutionShown: false, solutionsShown: [] },
  ],
  [{ stepIndex: 3 }, { solved: ['one'], goals: { one: MET }, isSolutionShown: true, solutionsShown: ['first'] }],
])('an earlier task that the script has solved counts as a solution that was shown: %j', (state, expected) => {
  expect(withEarlierTasks(lesson, saved(state), true).state).toMatchObject(expected);
});
