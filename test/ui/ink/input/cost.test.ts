/** What one key costs until it is drawn: the events that the actor gets, and the views of the lesson that are built. */
import { expect, test, vi } from 'vitest';
import { nextTurn } from '../../../../src/platform/next-turn.ts';
import { openTutor } from '../open-tutor.ts';

test('a key is one event, its result another, and the lesson is built only if it has changed', async () => {
  const { bug, close, press, tutor, settled } = await openTutor(1, 'en', { lessonId: 'service-selector' });
  await settled();
  // A running clock would change the lesson between two keys.
  close();
  const { actor, run } = tutor;
  if (!run) throw new Error('the lesson is not open');
  const [send, view] = [vi.spyOn(actor, 'send'), vi.spyOn(run, 'view')];
  const costOf = async (...keys: readonly string[]) => {
    const before = tutor.state.lesson;
    send.mockClear();
    view.mockClear();
    press(...keys);
    await nextTurn();
    const views = new Set(view.mock.results.map(({ value }) => value).filter((each) => each !== before));
    return `${send.mock.calls.map(([{ type }]) => type).join(' ')}; views: ${views.size}`;
  };
  const enterAfterCommands = async () => {
    await costOf('ctrl+u');
    for (const line of tutor.state.lesson?.commands ?? [])
      await run.cluster.shell().run(line, () => {}, new AbortController().signal);
    tutor.refresh();
    for (const line of tutor.state.lesson?.commands ?? []) tutor.send({ type: 'command.entered', line });
    tutor.send({ type: 'page.turned', page: tutor.state.reading.pages.length - 1 });
    return costOf('enter');
  };
  await costOf('home');

  // The last `frame.requested` comes from the frame gate.
  expect({
    letter: await costOf('k'),
    backspace: await costOf('backspace'),
    takeCommand: await costOf('f7'),
    nextStep: await enterAfterCommands(),
    back: await costOf(...'back', 'enter'),
    zoom: await costOf('f4'),
    language: await costOf('f2'),
    map: await costOf('ctrl+u', ...'map', 'enter'),
    xray: await costOf(...'xray', 'enter'),
    move: await costOf('down'),
    close: await costOf('esc'),
  }).toEqual({
    letter: 'frame.requested; views: 0',
    backspace: 'frame.requested; views: 0',
    nextStep: 'enter.pressed lesson.changed frame.requested; views: 1',
    back: 'command.given lesson.changed frame.requested; views: 1',
    takeCommand: 'command.given frame.requested frame.requested; views: 0',
    zoom: 'command.given frame.requested; views: 0',
    language: 'command.given lesson.changed frame.requested; views: 1',
    map: 'command.given frame.requested; views: 0',
    move: 'tab.scrolled frame.requested; views: 0',
    xray: 'command.given overlay.opened frame.requested frame.requested; views: 0',
    close: 'inputLine.closed command.given frame.requested; views: 0',
  });
  expect(bug()).toBeUndefined();
});
