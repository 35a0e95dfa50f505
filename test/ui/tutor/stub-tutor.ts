/** Stands in for `Tutor` in tests of code that only calls it. It records each call, and applies the events that change a view. */
import { produce } from 'immer';
import type { TutorEvent } from '../../../src/ui/tutor/app/statechart/events.ts';
import { createState } from '../../../src/ui/tutor/app/statechart/state.ts';
import { applyViewEvent, isViewEvent } from '../../../src/ui/tutor/app/statechart/view-events.ts';
import { textFor } from '../../../src/ui/tutor/app/text/text.ts';
import type { Tutor } from '../../../src/ui/tutor/app/tutor.ts';
import { POLICIES } from '../../../src/ui/tutor/core/policy.ts';

export const text = textFor('en');

export const saveProblem = { path: '/state/a.json', cause: 'full', detail: '' } as const;

/** Makes a function that records its name and its plain arguments as one line, such as `give answer 2`. */
export type Spy = (name: string, result?: unknown) => (...args: unknown[]) => unknown;

/** Members of the tutor. `state` and `model` name only the fields that differ from those of an open lesson. */
export interface Parts {
  readonly state?: object;
  readonly model?: object;
  readonly view?: object;
  readonly options?: object;
  readonly [member: string]: unknown;
}

export function stubTutor(partsOf: (spy: Spy) => Parts = () => ({})) {
  const calls: (string | TutorEvent)[] = [];
  const spy: Spy =
    (name, result) =>
    (...args) => {
      const shown = args.flatMap((each) => (typeof each === 'object' ? JSON.stringify(each) : each));
      calls.push([name, ...shown.filter((each) => each !== '' && !/undefined|function/.test(typeof each))].join(' '));
      return result;
    };
  const { state, model, view, options, ...members } = partsOf(spy);
  const stub = {
    state: { ...createState('en'), ...state },
    cluster: {},
    shell: undefined as { terminal?: object } | undefined,
    view: { onChange: () => {}, ...view },
    options: { progressPath: '/state/progress.json', platform: {}, lessons: {}, onBug: spy('bug'), ...options },
    onChange: () => stub.view.onChange(),
    onBug: (error: unknown) => stub.options.onBug(error),
    text: () => text,
    replays: { commands: {} },
    model: (): object => ({
      screen: 'lesson',
      policy: POLICIES.lesson,
      overlay: stub.state.overlays.at(-1),
      state: stub.state,
      lesson: stub.state.lesson,
      cluster: stub.cluster,
      terminal: stub.shell?.terminal,
      text,
      ...model,
    }),
    send(event: TutorEvent) {
      calls.push(Object.keys(event).length === 1 ? event.type : event);
      if (isViewEvent(event)) stub.state = produce(stub.state, (draft) => applyViewEvent(draft, event));
    },
    confirms(command: string, warning: string): boolean {
      if (stub.state.askedBefore !== command) calls.push(`ask ${warning}`);
      return stub.state.askedBefore === command;
    },
    load: (work: Promise<void>, sticky?: string) => spy('load', work)(sticky),
    refresh: () => false,
    say: spy('say'),
    give: spy('give'),
    begin: spy('begin'),
    fail: spy('fail'),
    ...members,
  };
  /** `calls` has an event without data as its type. */
  return { tutor: stub as unknown as Tutor, calls };
}

/** Waits for the promises that need no timer. */
export const settle = () => new Promise((resolve) => setImmediate(resolve));
