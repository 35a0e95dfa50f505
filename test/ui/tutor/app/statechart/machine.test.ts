/** The tutor's machine alone, without a session, a cluster or a screen. */

import { describe, expect, test } from 'vitest';
import { createActor } from 'xstate';
import type { TutorEvent } from '../../../../../src/ui/tutor/app/statechart/events.ts';
import { activeStatesOf, tutorMachine } from '../../../../../src/ui/tutor/app/statechart/machine.ts';
import { createState } from '../../../../../src/ui/tutor/app/statechart/state.ts';
import type { OverlayOpening } from '../../../../../src/ui/tutor/core/common-events.ts';
import type { Overlay } from '../../../../../src/ui/tutor/core/screens.ts';
import type { StepState } from '../../../../../src/ui/tutor/modes/lesson/step.ts';
import type { LessonView } from '../../../../../src/ui/tutor/modes/lesson/view/step-view.ts';
import { openDocument } from '../../../../../src/ui/tutor/prompt/text-editor/document.ts';
import type { CommandId } from '../../../../../src/ui/words/command-id.ts';
import { fakeLesson, fakeQuestion } from '../../../ink/fake-cluster.ts';
import { remarked } from '../../modes/lesson/remarks.ts';

function start(viewCommands: readonly CommandId[] = []) {
  const actor = createActor(tutorMachine, { input: { ...createState('en'), viewCommands } });
  let effects: CommandId[] = [];
  actor.on('effect', ({ effect }) => effects.push(effect));
  actor.start();
  return {
    /** @returns the effects that these events caused */
    send(...events: readonly TutorEvent[]) {
      effects = [];
      for (const event of events) actor.send(event);
      return effects;
    },
    where: () => activeStatesOf(actor.getSnapshot()),
    state: () => actor.getSnapshot().context,
  };
}

const change = (lesson: LessonView, pages = [lesson.commands.length]): TutorEvent => ({
  type: 'lesson.changed',
  lesson,
  pages,
});
const enter: TutorEvent = { type: 'enter.pressed' };
const run = (line: string): TutorEvent => ({ type: 'command.entered', line });
const openings: Readonly<Record<Overlay, OverlayOpening>> = {
  editor: { overlay: 'editor' },
  map: { overlay: 'map' },
  menu: { overlay: 'menu', kind: 'faults' },
  pager: { overlay: 'pager' },
  timeline: { overlay: 'timeline' },
  trace: { overlay: 'trace', top: undefined },
  why: { overlay: 'why', name: '' },
  xray: { overlay: 'xray', partId: '' },
};
const open = (overlay: Overlay): TutorEvent => ({ type: 'overlay.opened', ...openings[overlay] });
const give = (command: CommandId, how: string = command): TutorEvent => ({
  type: 'command.given',
  command,
  how,
  argument: '',
});
const close: TutorEvent = { type: 'overlay.closed' };

function at(lesson: LessonView, pages?: number[]) {
  const app = start();
  app.send({ type: 'screen.opened', screen: 'lesson' }, change(lesson, pages));
  return app;
}

const task: LessonView = { ...fakeLesson, commands: [] };
const text: LessonView = { ...task, kind: 'read', goals: [] };
const question: LessonView = { ...fakeQuestion, commands: [] };
const holding: LessonView = { ...task, goals: [{ text: 'It answers.', state: 'holding', detail: '4 s' }] };

describe('in a lesson', () => {
  const steps: Record<Exclude<StepState, 'slowly'>, readonly [LessonView, readonly CommandId[], number[]?]> = {
    command: [fakeLesson, ['takeCommand']],
    reading: [text, [], [0, 0, 0]],
    question: [question, []],
    task: [task, []],
    waiting: [holding, ['fastForward']],
    solved: [{ ...fakeLesson, isStepDone: true }, ['goOn']],
    read: [text, ['nextStep']],
    experiment: [{ ...fakeQuestion, ...remarked('experiment', 'Yours.') }, ['returnToLesson']],
    repairedEarly: [{ ...fakeQuestion, stepAfterRepair: 3 }, ['skipRepaired']],
    skippedTask: [{ ...fakeLesson, kind: 'debrief' }, ['goToTask']],
    finished: [{ ...fakeLesson, kind: 'debrief', isFinished: true }, ['nextLesson']],
  };

  test.each(Object.entries(steps))('Enter in the state %s has its one effect', (step, [lesson, effects, pages]) => {
    const app = at(lesson, pages);
    expect(app.where().step).toBe(step);
    expect(app.send(enter)).toEqual(effects);
  });

  test('while `slowly` plays, Enter goes to its next hop, and afterwards to the next step again', () => {
    const app = at(text);
    app.send({ type: 'slowly.began' }, change({ ...text }));
    expect([app.where().step, app.send(enter)]).toEqual(['slowly', ['nextHop']]);
    expect(app.send(open('timeline'))).toContain('endSlowly');
    app.send(close, { type: 'slowly.ended' });
    expect([app.where().step, app.send(enter)]).toEqual(['read', ['nextStep']]);
  });

  test('Enter leads through the commands of each page to the question, and stops there', () => {
    const app = at({ ...question, commands: ['one', 'two'] }, [1, 2]);
    const placeAfter = (...events: TutorEvent[]) => app.send(...events) && [app.where().step, app.state().reading.page];
    expect(placeAfter(run('ls'))).toEqual(['command', 0]);
    expect(placeAfter(run(' one '))).toEqual(['reading', 0]);
    expect(placeAfter(enter)).toEqual(['command', 1]);
    expect(placeAfter(run('two'))).toEqual(['question', 1]);
    expect(placeAfter(enter, enter)).toEqual(['question', 1]);
  });

  test('an offered command does not count as run if another line replaces it, however that line begins', () => {
    const app = at({ ...text, commands: ['kubectl get pods'] });
    app.send(run('kubectl get nodes'), { type: 'command.offered' }, run('ls -l'));
    expect(app.where().step).toBe('command');
    app.send({ type: 'command.offered' }, run('kubectl get secrets'));
    expect(app.where().step).toBe('command');
    app.send({ type: 'command.offered' }, run('kubectl get po'));
    expect(app.where().step).toBe('read');
  });

  test('an offered command stays offered when the commands of its step change, but not at another step', () => {
    const app = at({ ...text, commands: ['kubectl get pods'] });
    app.send({ type: 'command.offered' }, change({ ...text, commands: [] }, [0]));
    expect(app.state().reading.offered).toBe(0);
    app.send(change({ ...text, stepIndex: 3 }, [0]));
    expect(app.state().reading.offered).toBeUndefined();
  });

  test('a goal that only needs time is not waited for after a forbidden short cut', () => {
    expect(at({ ...holding, ...remarked('shortCut', 'It may read Secrets.') }).where().step).toBe('task');
  });

  test('the page stays while the step changes, and is the first one at another step', () => {
    const app = at(text, [0, 0, 0]);
    app.send({ type: 'page.turned', page: 9 }, change({ ...text, hints: [] }, [0, 0, 0]));
    expect(app.state().reading.page).toBe(2);
    app.send(change(text, [0, 0]));
    expect(app.state().reading.page).toBe(1);
    app.send(change({ ...text, stepIndex: 3 }, [0, 0]));
    expect(app.state().reading.page).toBe(0);
  });

  test('meeting the goals turns to the page that shows them', () => {
    const app = at(task, [0, 0, 0]);
    app.send(change({ ...task, isStepDone: true }, [0, 0, 0]));
    expect([app.where().step, app.state().reading.page]).toEqual(['solved', 2]);
  });
});

test.each([
  ['welcome', []],
  ['sandbox', ['takeCommand']],
  ['exam', []],
  ['talk', []],
] as const)('Enter on the screen %s emits %j', (screen, effects) => {
  const app = start();
  expect(app.send({ type: 'screen.opened', screen }, enter)).toEqual(effects);
  expect(app.where()).toMatchObject({ screen, step: undefined });
});

test('Enter in an exam turns the pages of the task, and after the last one comes the first', () => {
  const app = start();
  app.send({ type: 'screen.opened', screen: 'exam' }, { type: 'lesson.changed', lesson: undefined, pages: [0, 0] });
  expect([1, 2, 3].map(() => app.send(enter) && app.state().exam.top)).toEqual([1, 0, 1]);
});

describe('a command', () => {
  test('that changes only what is shown has no effect', () => {
    const app = at(text, [0, 0]);
    expect(app.send(give('next'), give('map'), give('zoom'), give('help'))).toEqual([]);
    expect(app.state()).toMatchObject({ isZoomed: true, reading: { page: 1 } });
    expect(app.where()).toMatchObject({ overlay: 'map', window: 'help' });
  });

  test('that needs the cluster, or that the view carries out itself, is emitted as it is', () => {
    const app = start(['map']);
    expect(app.send(give('pause'), give('map'))).toEqual(['pause', 'map']);
    expect(app.where().overlay).toBeUndefined();
  });

  test('that skips a task asks first, and any other action ends the question', () => {
    expect(at(task).send(give('next'), give('next'))).toEqual(['tell', 'nextStep']);
    for (const other of [enter, run('ls'), give('zoom')])
      expect(at(task).send(give('next'), other, give('next'))).toEqual(['tell', 'tell']);
  });
});

describe('overlays', () => {
  test('close in the reverse order, and leave the step as it was', () => {
    const app = at(question);
    app.send(open('map'), open('xray'), open('why'));
    const tops = [1, 2, 3, 4].map(() => app.send(close) && app.where().overlay);
    expect([tops, app.where().step]).toEqual([['xray', 'map', undefined, undefined], 'question']);
  });

  test('that are opened again drop those above them', () => {
    const app = start();
    app.send(open('trace'), open('map'), open('xray'), open('map'));
    expect(app.state().overlays).toEqual(['trace', 'map']);
  });

  test('stop holding the clock while they are covered, and hold it again when they are uncovered', () => {
    const app = start();
    app.send(open('timeline'));
    expect(app.send(open('why'))).toEqual(['releaseClock']);
    expect(app.send(close)).toEqual(['holdClock']);
  });

  test('end with the editor when its document is closed', () => {
    const app = start();
    const document = openDocument('', 'web.yaml');
    app.send(open('map'), open('editor'), { type: 'document.changed', document });
    expect(app.where().overlay).toBe('editor');
    const closed = { ...document, closed: { text: '' } };
    expect(app.send({ type: 'document.changed', document: closed })).toEqual(['endEditing']);
    expect([app.where().overlay, app.state().document]).toEqual(['map', closed]);
  });

  test('stay below a window, and both close when another screen opens', () => {
    const app = start();
    app.send(open('map'), { type: 'window.opened', window: 'glossary' });
    expect(app.where()).toMatchObject({ overlay: 'map', window: 'glossary' });
    app.send({ type: 'screen.opened', screen: 'list' });
    expect(app.where()).toMatchObject({ screen: 'list', overlay: undefined, window: undefined });
  });

  test.each([
    ['timeline', ['holdClock'], ['releaseClock']],
    ['menu', ['holdClock'], ['releaseClock']],
    ['editor', [], ['endEditing']],
    ['pager', [], ['endPaging']],
    ['map', [], []],
  ] as const)('%s emits %j when it opens, and %j however it ends', (overlay, onOpen, onEnd) => {
    const ends: TutorEvent[] = [close, { type: 'overlays.closed' }, { type: 'screen.opened', screen: 'list' }];
    for (const end of ends) {
      const app = start();
      expect(app.send(open(overlay))).toEqual(onOpen);
      expect(app.send({ type: 'frame.requested' }, open(overlay), { type: 'window.opened', window: 'help' })).toEqual(
        [],
      );
      expect(app.send(end)).toEqual(onEnd);
    }
  });
});

test('the X-ray goes back along the links that were followed, to the tab that was open', () => {
  const app = start();
  app.send({ type: 'overlay.opened', overlay: 'xray', partId: 'node/a' }, { type: 'tab.chosen', tab: 'events' });
  app.send({ type: 'link.followed', id: 'pod/default/web' }, { type: 'tab.chosen', tab: 'yaml' }, give('close'));
  expect(app.state()).toMatchObject({ partId: 'node/a', overlays: ['xray'], xray: { tab: 'events', opened: [] } });
  app.send(give('close'));
  expect(app.where().overlay).toBeUndefined();
});

test('a second operation cannot begin to load while one does', () => {
  const app = start();
  app.send({ type: 'loading.began', sticky: 'first' }, { type: 'loading.began', sticky: 'second' });
  expect([app.where().isLoading, app.state().sticky]).toEqual([true, 'first']);
  app.send({ type: 'loading.ended' });
  expect([app.where().isLoading, app.state().sticky]).toEqual([false, '']);
});

test('the data of a snapshot is frozen, no event changes an earlier one, and unchanged parts are shared', () => {
  const app = at({ ...fakeLesson }, [0, 1]);
  const events: TutorEvent[] = [
    enter,
    { type: 'command.offered' },
    run('kubectl get endpointslices'),
    open('map'),
    close,
    { type: 'row.selected', list: 'lessons', row: 2 },
    { type: 'terminal.resized', width: 100, height: 24 },
    { type: 'message.shown', message: 'Saved.' },
    change(question),
    { type: 'frame.requested' },
  ];
  for (const event of events) {
    const before = app.state();
    const copy = structuredClone(before);
    app.send(event);
    const now = app.state();
    expect(before).toEqual(copy);
    expect(now, event.type).not.toEqual(copy);
    expect(now.why).toBe(before.why);
    expect([now.find, now.reading, now.reading.ran, now.overlays, now.lesson].map(Object.isFrozen)).not.toContain(
      false,
    );
  }
});

describe('a new text', () => {
  const top = { atUs: 1, skip: 0 };
  const stateAfter = (event: TutorEvent) => {
    const app = at(fakeLesson, [0, 1]);
    app.send(open('xray'));
    const before = app.state().textTurn;
    app.send(event);
    const { overlays, textTurn, trace } = app.state();
    return [textTurn - before, overlays, trace];
  };
  const changed = (changes: Partial<LessonView>) => ({ ...change({ ...fakeLesson, ...changes }, [0, 1]), trace: top });

  test.each<[string, TutorEvent, unknown[]]>([
    ['another step', changed({ stepIndex: 3 }), [1, [], top]],
    ['another page', { type: 'page.turned', page: 1 }, [1, [], undefined]],
    ['a change within the step', changed({ hints: [] }), [0, ['xray'], undefined]],
  ])('may come with %s, and then closes the X-ray', (_, event, expected) => {
    expect(stateAfter(event)).toEqual(expected);
  });
});

test('a workspace opens without the lesson, the subject and the zoom of the one before', () => {
  const app = at(fakeLesson);
  app.send({ type: 'part.selected', id: 'etcd' }, { type: 'zoom.changed', isZoomed: true });
  app.send({ type: 'workspace.opened', screen: 'sandbox' });
  expect(app.state()).toMatchObject({ lesson: undefined, partId: '', isZoomed: false });
  expect(app.where()).toMatchObject({ screen: 'sandbox', step: undefined, isImprovising: false });
});

test('Enter turns the pages of a text, and then goes on; in an exam, it turns to the text', () => {
  const app = start();
  app.send({ type: 'screen.opened', screen: 'textPage' }, { type: 'lesson.changed', lesson: undefined, pages: [0, 0] });
  expect([app.send(enter), app.state().reading.page, app.send(enter)]).toEqual([[], 1, ['nextLesson']]);
  app.send({ type: 'screen.opened', screen: 'exam' });
  const before = app.state().textTurn;
  app.send(enter);
  expect(app.state().textTurn).toBe(before + 1);
});

test('Enter goes to the next hop only while a replay plays', () => {
  const app = start();
  app.send({ type: 'screen.opened', screen: 'sandbox' });
  expect([app.send({ type: 'slowly.began' }, enter), app.send({ type: 'slowly.ended' }, enter)]).toEqual([
    ['nextHop'],
    ['takeCommand'],
  ]);
});
