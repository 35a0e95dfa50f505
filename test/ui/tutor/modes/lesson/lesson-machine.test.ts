/** The lesson's statechart, as the tutor's machine invokes it. `machine.test.ts` has what Enter does in each state. */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { createActor } from 'xstate';
import type { TutorEvent } from '../../../../../src/ui/tutor/app/statechart/events.ts';
import { tutorMachine } from '../../../../../src/ui/tutor/app/statechart/machine.ts';
import { createState } from '../../../../../src/ui/tutor/app/statechart/state.ts';
import { newsBetween } from '../../../../../src/ui/tutor/modes/lesson/lesson-news.ts';
import { NO_LESSON } from '../../../../../src/ui/tutor/modes/lesson/step.ts';
import type { LessonView } from '../../../../../src/ui/tutor/modes/lesson/view/step-view.ts';
import { fakeLesson, fakeQuestion } from '../../../ink/fake-cluster.ts';

function start(screen: 'lesson' | 'textPage') {
  const actor = createActor(tutorMachine, { input: createState('en') }).start();
  const effects: string[] = [];
  actor.on('effect', ({ effect }) => effects.push(effect));
  actor.send({ type: 'screen.opened', screen });
  return { effects, send: (event: TutorEvent) => actor.send(event), state: () => actor.getSnapshot().context };
}

const goals = {
  open: [{ text: 'It answers.', state: 'open', detail: '' }],
  holding: [{ text: 'It answers.', state: 'holding', detail: '4 s' }],
  met: [{ text: 'It answers.', state: 'met', detail: '' }],
} as const;
const task: LessonView = { ...fakeLesson, goals: goals.open };
const answered: LessonView = { ...fakeQuestion, question: { ...fakeQuestion.question!, chosen: 'dns' } };

test.each<[string, LessonView | undefined, LessonView | undefined]>([
  ['step.opened', task, { ...task, stepIndex: 9 }],
  ['answer.chosen', fakeQuestion, answered],
  ['goals.expected', task, { ...task, goals: goals.holding }],
  ['goals.met', task, { ...task, isStepDone: true }],
  ['goals.reopened', { ...task, isStepDone: true }, task],
  ['solution.shown', task, { ...task, solution: ['true'] }],
  ['lesson.repaired', fakeQuestion, { ...fakeQuestion, stepAfterRepair: 3 }],
  ['lesson.closed', task, undefined],
  ['', task, { ...task, hintInSeconds: 7 }],
])('a new view of the lesson raises "%s"', (news, before, lesson) => {
  expect(newsBetween({ ...NO_LESSON, lesson: before }, { lesson, pages: [0] }).join()).toBe(news);
});

const rarely = fc.constantFrom(false, false, false, true);
const changeOf = (kind: LessonView['kind']): fc.Arbitrary<TutorEvent> =>
  fc
    .tuple(fc.constantFrom('open', 'holding', 'met'), fc.boolean(), fc.boolean(), rarely, rarely, rarely)
    .map(([state, isAnswered, isLast, isRepaired, hasSolution, isLong]) => ({
      type: 'lesson.changed',
      pages: isLong ? [0, 1] : [1],
      lesson: {
        ...task,
        kind,
        commands: ['true'],
        question: kind === 'predict' ? (isAnswered ? answered : fakeQuestion).question : undefined,
        goals: goals[state],
        isStepDone: state === 'met',
        isFinished: state === 'met' && (isLast || kind === 'debrief'),
        stepAfterRepair: isRepaired ? 3 : undefined,
        solution: hasSolution ? ['true'] : [],
      },
    }));
const actions = fc.constantFrom<TutorEvent>(
  { type: 'enter.pressed' },
  { type: 'command.entered', line: 'true' },
  { type: 'command.failed', index: 0 },
  { type: 'page.turned', page: 0 },
);

test('the events of a step lead to the same state as looking at the step anew', () => {
  const stories = fc
    .constantFrom('read', 'predict', 'do', 'debrief')
    .chain((kind) => fc.array(fc.oneof(changeOf(kind), changeOf(kind), actions), { minLength: 8 }));
  fc.assert(
    fc.property(stories, (events) => {
      const tutor = start('lesson');
      for (const event of events) {
        tutor.send(event);
        const { reading, step } = tutor.state();
        tutor.send({ type: 'page.turned', page: reading.page });
        expect(tutor.state().step).toBe(step);
      }
    }),
    { numRuns: 200, seed: 1 },
  );
});

test('a lesson restarts once at a time, and keeps its step meanwhile', () => {
  const tutor = start('lesson');
  tutor.send({ type: 'lesson.changed', lesson: task, pages: [1] });
  tutor.send({ type: 'restart.confirmed' });
  tutor.send({ type: 'restart.confirmed' });
  expect([tutor.effects, tutor.state().step]).toEqual([['restartLesson'], 'command']);
  tutor.send({ type: 'loading.ended' });
  tutor.send({ type: 'restart.confirmed' });
  expect(tutor.effects).toHaveLength(2);
});

test('Enter reads through a page of text, and then opens what follows it', () => {
  const tutor = start('textPage');
  tutor.send({ type: 'lesson.changed', lesson: undefined, pages: [0, 0] });
  tutor.send({ type: 'enter.pressed' });
  expect([tutor.effects, tutor.state().reading.page]).toEqual([[], 1]);
  tutor.send({ type: 'enter.pressed' });
  expect(tutor.effects).toEqual(['nextLesson']);
});
