/** The situation in which a command is decided, and the outcomes that the tests of decisions expect. */

import type { Situation } from '../../../src/ui/tutor/app/statechart/outcome.ts';
import { createState } from '../../../src/ui/tutor/app/statechart/state.ts';
import { POLICIES } from '../../../src/ui/tutor/core/policy.ts';
import { fakeLesson } from '../ink/fake-cluster.ts';
import { text } from './stub-tutor.ts';

export interface Given extends Partial<Omit<Situation, 'state'>> {
  readonly lesson?: object;
  /** Of the step's three pages; by default the last. */
  readonly page?: number;
  readonly state?: object;
}

/** By default, an open task. Without notes, a message comes unchanged. */
export function situationOf({ lesson, page = 2, policy = POLICIES.lesson, state, ...rest }: Given): Situation {
  const reading = { pages: [0, 0, 1], page, ran: [], offered: undefined };
  return {
    screen: 'lesson',
    policy: { ...policy, hasNotes: false },
    overlay: undefined,
    window: undefined,
    isImprovising: false,
    isConfirmed: false,
    how: 'it',
    text,
    state: { ...createState('en'), lesson: { ...fakeLesson, ...lesson }, reading, ...state },
    ...rest,
  };
}

export const effect = (name: string, argument = '') => ({ type: 'effect', effect: name, how: '', argument });
export const said = (message: string) => ({ type: 'message.shown', message });
export const asked = (command: string, question: string) => [{ type: 'confirmation.asked', command }, said(question)];
