/** The exam's machine within the tutor's, without clusters or screens. */
import { expect, test } from 'vitest';
import { createActor } from 'xstate';
import type { TutorEvent } from '../../../../../src/ui/tutor/app/statechart/events.ts';
import { tutorMachine } from '../../../../../src/ui/tutor/app/statechart/machine.ts';
import { createState } from '../../../../../src/ui/tutor/app/statechart/state.ts';

function start() {
  const actor = createActor(tutorMachine, { input: createState('en') });
  const effects: string[] = [];
  actor.on('effect', ({ effect }) => effects.push(effect));
  actor.start();
  return {
    /** @returns the effects that these events caused */
    send(...events: readonly TutorEvent[]) {
      for (const event of events) actor.send(event);
      return effects.splice(0);
    },
    exam: () => actor.getSnapshot().context.exam,
  };
}

test('an exam is planned, worked on in any order, graded and closed', () => {
  const { exam, send } = start();
  const plan = { certificate: 'CKAD', tasks: 3, seed: 7 } as const;
  expect(send({ type: 'exam.planned', plan }, { type: 'exam.started' }, { type: 'exam.started' })).toEqual([
    'examPrepare',
  ]);
  expect(send({ type: 'exam.prepared', taskCount: 3 })).toEqual(['examOpenTask']);
  expect(send({ type: 'exam.turned', page: -1 }, { type: 'exam.flagged' })).toEqual(['examOpenTask']);
  expect(exam()).toMatchObject({ phase: 'working', page: 2 });
  expect(exam().marks).toEqual([
    { isBegun: true, isFlagged: false },
    { isBegun: false, isFlagged: false },
    { isBegun: true, isFlagged: true },
  ]);
  expect(send({ type: 'exam.handedIn' }, { type: 'exam.timedOut' })).toEqual(['examGrade']);
  send({ type: 'exam.graded' }, { type: 'exam.turned', page: -1 });
  expect(exam()).toMatchObject({ phase: 'result', page: 3 });
  expect(send({ type: 'exam.closed' })).toEqual(['examDiscard']);
  expect(exam()).toMatchObject({ phase: 'planning', page: 0, marks: [], plan: { tasks: 3, seed: undefined } });
});

test('an exam that could not be prepared can be started again, with the same seed', () => {
  const { exam, send } = start();
  send({ type: 'exam.planned', plan: { certificate: 'CKA', tasks: 2, seed: 7 } }, { type: 'exam.started' });
  expect(send({ type: 'exam.cancelled' }, { type: 'exam.started' })).toEqual(['examPrepare']);
  expect(exam().plan.seed).toBe(7);
});

test.each([
  [false, 'working', 1, 'examOpenTask'],
  [true, 'grading', 0, 'examGrade'],
])('a saved sitting that was handed in (%s) continues in the phase %s', (isHandedIn, phase, page, effect) => {
  const { exam, send } = start();
  const marks = [true, false].map((isFlagged) => ({ isBegun: true, isFlagged }));
  const saved = { plan: { certificate: 'CKAD', tasks: 2 }, marks, page: 1 } as const;
  expect(send({ type: 'exam.reopened' }, { type: 'exam.restored', saved, isHandedIn })).toEqual([
    'examRestore',
    effect,
  ]);
  expect(exam()).toMatchObject({ phase, page, marks });
});

test('closing the page before an exam keeps the seed of its plan', () => {
  const { exam, send } = start();
  send({ type: 'exam.planned', plan: { certificate: 'CKA', tasks: 2, seed: 7 } }, { type: 'exam.closed' });
  expect(exam().plan.seed).toBe(7);
});
