/** Components on the tutor's actor, rendered by ink-testing-library. Its terminal has 100 columns, so no scene here is wider. */
import { Box } from 'ink';
import { cleanup, render } from 'ink-testing-library';
import type { ReactNode } from 'react';
import { afterEach, beforeAll, expect, test, vi } from 'vitest';
import { Footer, Header } from '../../../src/ui/ink/components/framed.tsx';
import { Pane } from '../../../src/ui/ink/components/pane.tsx';
import { AppContext } from '../../../src/ui/ink/hooks/use-model.ts';
import { App } from '../../../src/ui/ink/screens/app.tsx';
import { MenuScreen } from '../../../src/ui/ink/screens/menu-screen.tsx';
import type { TutorEvent } from '../../../src/ui/tutor/app/statechart/events.ts';
import { openDocument } from '../../../src/ui/tutor/prompt/text-editor/document.ts';
import { withoutColours } from '../../../src/ui/words/line.ts';
import { fakeLesson, fakeQuestion } from './fake-cluster.ts';
import { openFake, openStep } from './open-fake.ts';
import type { OpenTutor } from './open-tutor.ts';

// That terminal has no number of rows. Without these variables, Ink would run `tput` for each frame to find it.
beforeAll(() => {
  vi.stubEnv('COLUMNS', '100');
  vi.stubEnv('LINES', '24');
  return () => void vi.unstubAllEnvs();
});
afterEach(cleanup);

function rowsOf(component: ReactNode, { tutor, app }: OpenTutor): string[] {
  const { lastFrame } = render(
    <AppContext value={app}>
      <Box flexDirection="column" width={tutor.state.width}>
        {component}
      </Box>
    </AppContext>,
  );
  return withoutColours(lastFrame() ?? '').split('\n');
}

/** Mounts the whole tutor once; later frames come only from the actor. */
function mount({ app }: OpenTutor) {
  const mounted = render(<App app={app} />);
  const shows = (text: RegExp | string) =>
    vi.waitFor(() => expect(withoutColours(mounted.lastFrame() ?? '')).toMatch(text), 10_000);
  return { ...mounted, shows };
}

const drawn = () => new Promise((resolve) => setTimeout(resolve, 100));

test('Pane draws a box with title and remark, and cuts what does not fit', () => {
  const lines = ['日本語日本語日本語日本語', 'two', 'three', 'four'];
  const pane = <Pane title="Trace" remark="↓ 12" width={24} height={5} lines={lines} />;
  expect(rowsOf(pane, openFake())).toEqual([
    '╭─ Trace ────── ↓ 12 ──╮',
    '│ 日本語日本語日本語…  │',
    '│ two                  │',
    '│ three                │',
    '╰──────────────────────╯',
  ]);
});

test('Header shows the clock at the right end unless told otherwise', () => {
  const app = openFake();
  app.resize(60, 16);
  expect(rowsOf(<Header title="Map" />, app)).toEqual([expect.stringMatching(/^ k8s\S* · Map +▸ 0:00:42 10×$/)]);
  app.resize(20, 16);
  expect(rowsOf(<Header title="Map" right="EN" />, app)).toEqual([' k8s · Map       EN']);
});

test('Footer shows an open filter, else a message, else the keys of the place', () => {
  const app = openFake();
  const footer = () => rowsOf(<Footer />, app).join('\n');
  expect(footer()).toMatch(/^ ↑ ↓ choose {2}Enter open {2}\/ search {2}q quit/);
  app.tutor.say('Saved.');
  expect(footer()).toBe(' ▲ Saved.');
  app.type('/etcd');
  app.tutor.say('Saved.');
  expect(footer()).toMatch(/^ \/ Lessons: etcd/);
});

test('MenuScreen marks the selected row and keeps it in sight', () => {
  const app = openFake();
  app.resize(80, 10);
  const marked = () => rowsOf(<MenuScreen />, app).filter((line) => line.startsWith('│ ▸'));
  expect(marked()).toEqual([expect.stringContaining('Save this moment')]);
  app.tutor.send({ type: 'row.selected', list: 'menu', row: 6 });
  expect(marked()).toEqual([expect.stringContaining('big')]);
});

test('the first screen follows the language, and gives way to the list', async () => {
  const app = openFake();
  const mounted = mount(app);
  await mounted.shows('▸ Continue  Losing the leader');
  app.tutor.send({ type: 'language.chosen', language: 'es' });
  await mounted.shows('▸ Continuar');
  app.tutor.give('list');
  await mounted.shows('· Curso');
});

test('the lesson screen follows the lesson, the prompt and the size', async () => {
  const app = await openStep({ ...fakeQuestion, commands: [] });
  const mounted = mount(app);
  await mounted.shows('Type 1–3 and Enter.');
  app.change(fakeLesson);
  await mounted.shows('Enter ▸ kubectl get endpointslices');
  app.press('enter');
  await mounted.shows(/Enter ▸ run it\n laptop:~\$ kubectl get endpointslices/);
  app.tutor.send({ type: 'terminal.resized', width: 80, height: 30 });
  await mounted.shows(/^(.*\n){29}.*$/);
});

test('Enter still runs the command in the prompt when the goals are met meanwhile', async () => {
  const app = await openStep(fakeLesson);
  const mounted = mount(app);
  app.press('enter');
  app.change({ ...fakeLesson, isStepDone: true, isSolved: true });
  await mounted.shows(/✓ Solved[\s\S]*Enter ▸ run it\n laptop:~\$ kubectl get endpointslices/);
});

test('an overlay covers the lesson, the help covers both, and each gives the screen back', async () => {
  const app = await openStep(fakeLesson);
  const mounted = mount(app);
  const send = (event: TutorEvent) => app.tutor.send(event);
  send({ type: 'overlay.opened', overlay: 'timeline' });
  await mounted.shows('The cluster as it was');
  send({ type: 'window.opened', window: 'help' });
  await mounted.shows('─ Help ─');
  send({ type: 'window.closed' });
  await mounted.shows('The cluster as it was');
  send({ type: 'overlay.closed' });
  await mounted.shows('3/4 · ');
});

test('the editor shows the document of the actor below the goal', async () => {
  const app = await openStep(fakeLesson);
  const mounted = mount(app);
  app.tutor.send({ type: 'document.changed', document: openDocument('replicas: 1\n', 'web.yaml') });
  app.tutor.send({ type: 'overlay.opened', overlay: 'editor' });
  await mounted.shows(/○ Goal: The client pod[\s\S]*1 replicas: 1[\s\S]*Ctrl-X leave/);
  app.press('end', '0');
  await mounted.shows('replicas: 10');
});

test('while nothing on a lesson screen changes, the running cluster causes no new frame', async () => {
  const app = await openStep(fakeLesson);
  const mounted = mount(app);
  await drawn();
  const before = mounted.frames.length;
  for (let tick = 0; tick < 3; tick++) {
    app.tutor.cluster.step();
    app.tutor.send({ type: 'frame.requested' });
    await drawn();
  }
  expect(mounted.frames).toHaveLength(before);
  app.tutor.cluster.setPaused(true);
  app.tutor.send({ type: 'frame.requested' });
  await mounted.shows('■ paused');
  expect(mounted.frames).toHaveLength(before + 1);
});

test('App stops reading the actor when it is unmounted', async () => {
  const app = openFake();
  const model = vi.spyOn(app.app, 'model');
  const { unmount } = mount(app);
  await drawn();
  unmount();
  await drawn();
  expect(model).toHaveBeenCalled();
  model.mockClear();
  app.tutor.send({ type: 'frame.requested' });
  expect(model).not.toHaveBeenCalled();
});
