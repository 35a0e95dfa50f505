/** Components on the tutor's actor, rendered by ink-testing-library. Its terminal has 100 columns, so no scene here is wider. */
import { Box } from 'ink';
import { cleanup, render } from 'ink-testing-library';
import type { ReactNode } from 'react';
import { afterEach, expect, test, vi } from 'vitest';
import { App } from '../../../src/ui/ink/components/app.tsx';
import { Footer } from '../../../src/ui/ink/components/footer.tsx';
import { Header } from '../../../src/ui/ink/components/header.tsx';
import { Pane } from '../../../src/ui/ink/components/pane.tsx';
import { TutorContext } from '../../../src/ui/ink/hooks/use-scene.ts';
import { MenuScreen } from '../../../src/ui/ink/screens/menu-screen.tsx';
import { withoutColours } from '../../../src/ui/tutor/line.ts';
import { openDocument } from '../../../src/ui/tutor/text-editor/document.ts';
import { fakeLesson, fakeQuestion } from './fake-cluster.ts';
import { openFake, openStep } from './open-fake.ts';
import type { OpenTutor } from './open-tutor.ts';

afterEach(cleanup);

function rowsOf(component: ReactNode, { session, tutor }: OpenTutor): string[] {
  const { lastFrame } = render(
    <TutorContext value={tutor}>
      <Box flexDirection="column" width={session.state.width}>
        {component}
      </Box>
    </TutorContext>,
  );
  return withoutColours(lastFrame() ?? '').split('\n');
}

/** Mounts the whole tutor once; later frames come only from the actor. */
function mount({ tutor }: OpenTutor) {
  const app = render(<App tutor={tutor} />);
  const shows = (text: RegExp | string) =>
    vi.waitFor(() => expect(withoutColours(app.lastFrame() ?? '')).toMatch(text), 10_000);
  return { ...app, shows };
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
  const tutor = openFake();
  tutor.resize(60, 16);
  expect(rowsOf(<Header title="Map" />, tutor)).toEqual([expect.stringMatching(/^ k8s\S* · Map +▸ 0:00:42 10×$/)]);
  tutor.resize(20, 16);
  expect(rowsOf(<Header title="Map" right="EN" />, tutor)).toEqual([' k8s · Map       EN']);
});

test('Footer shows an open filter, else a message, else the keys of the place', () => {
  const tutor = openFake();
  const footer = () => rowsOf(<Footer />, tutor).join('\n');
  expect(footer()).toMatch(/^ ↓ lessons {2}h skills {2}\/ search/);
  tutor.session.say('Saved.');
  expect(footer()).toBe(' ▲ Saved.');
  tutor.type('/etcd');
  tutor.session.say('Saved.');
  expect(footer()).toMatch(/^ \/ Lessons: etcd/);
});

test('MenuScreen marks the selected row and keeps it in sight', () => {
  const tutor = openFake();
  tutor.resize(80, 10);
  const marked = () => rowsOf(<MenuScreen />, tutor).filter((line) => line.startsWith('│ ▸'));
  expect(marked()).toEqual([expect.stringContaining('Save this moment')]);
  tutor.session.move({ menu: { kind: 'sandbox', path: [], row: 6 } });
  expect(marked()).toEqual([expect.stringContaining('big')]);
});

test('the first screen follows the language, and gives way to the list', async () => {
  const tutor = openFake();
  const app = mount(tutor);
  await app.shows('Enter ▸ continue: Losing the leader');
  tutor.session.send({ type: 'set', settings: { language: 'es' } });
  await app.shows('Enter ▸ continuar');
  tutor.session.send({ type: 'screen.open', screen: 'list' });
  await app.shows('─ Lecciones ─');
});

test('the lesson screen follows the lesson, the prompt and the size', async () => {
  const tutor = await openStep({ ...fakeQuestion, commands: [] });
  const app = mount(tutor);
  await app.shows('Type 1–3 and Enter.');
  tutor.change(fakeLesson);
  await app.shows('Enter ▸ kubectl get endpointslices');
  tutor.press('enter');
  await app.shows(/Enter ▸ run it\n laptop:~\$ kubectl get endpointslices/);
  tutor.session.set({ height: 30 });
  await app.shows(/^(.*\n){29}.*$/);
});

test('Enter still runs the command in the prompt when the goals are met meanwhile', async () => {
  const tutor = await openStep(fakeLesson);
  const app = mount(tutor);
  tutor.press('enter');
  tutor.change({ ...fakeLesson, isStepDone: true, isSolved: true });
  await app.shows(/✓ Solved[\s\S]*Enter ▸ run it\n laptop:~\$ kubectl get endpointslices/);
});

test('an overlay covers the lesson, the help covers both, and each gives the screen back', async () => {
  const tutor = await openStep(fakeLesson);
  const app = mount(tutor);
  const { send } = tutor.session;
  send({ type: 'overlay.open', overlay: 'map' });
  await app.shows('Cluster · small');
  send({ type: 'window.open', window: 'help' });
  await app.shows('─ Help ─');
  send({ type: 'window.close' });
  await app.shows('Cluster · small');
  send({ type: 'overlay.close' });
  await app.shows('step 3 of 4');
});

test('the editor shows the document of the actor below the goal', async () => {
  const tutor = await openStep(fakeLesson);
  const app = mount(tutor);
  tutor.session.send({ type: 'document.change', document: openDocument('replicas: 1\n', 'web.yaml') });
  tutor.session.send({ type: 'overlay.open', overlay: 'editor' });
  await app.shows(/○ The client pod[\s\S]*1 replicas: 1[\s\S]*Ctrl-X leave/);
  tutor.press('end', '0');
  await app.shows('replicas: 10');
});

test('while nothing on a lesson screen changes, the running cluster causes no new frame', async () => {
  const tutor = await openStep(fakeLesson);
  const app = mount(tutor);
  await drawn();
  const before = app.frames.length;
  for (let tick = 0; tick < 3; tick++) {
    tutor.session.cluster.step();
    tutor.session.send({ type: 'frame' });
    await drawn();
  }
  expect(app.frames).toHaveLength(before);
  tutor.session.cluster.setPaused(true);
  tutor.session.send({ type: 'frame' });
  await app.shows('■ paused');
  expect(app.frames).toHaveLength(before + 1);
});

test('App stops reading the actor when it is unmounted', async () => {
  const tutor = openFake();
  const scene = vi.spyOn(tutor.tutor, 'scene');
  const { unmount } = mount(tutor);
  await drawn();
  unmount();
  await drawn();
  expect(scene).toHaveBeenCalled();
  scene.mockClear();
  tutor.session.send({ type: 'frame' });
  expect(scene).not.toHaveBeenCalled();
});
