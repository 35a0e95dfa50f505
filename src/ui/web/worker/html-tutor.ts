/** The page's view of the tutor: it carries out the page's actions in their order, and answers with frames. */

import { readBuildOutput } from '../../../lessons/start/build-output.ts';
import { areLazyFilesLoaded, loadLazyFiles } from '../../../platform/lazy-files.ts';
import { textInSight } from '../../ink/input/copy.ts';
import { createTheme } from '../../ink/theme.ts';
import { noCluster } from '../../tutor/cluster/static-cluster.ts';
import { type Demo, type DemoViews, openDemo } from '../../tutor/demo/demo.ts';
import { DEMO_ASSET } from '../../tutor/demo/demo-world.ts';
import { Dispatcher } from '../../tutor/input/dispatcher.ts';
import { openFirstScreen, startClock, startTalk } from '../../tutor/main-loop.ts';
import { bugStatus } from '../../tutor/medium/bug-report.ts';
import { createFrameGate } from '../../tutor/medium/frame-gate.ts';
import type { TutorOptions } from '../../tutor/options.ts';
import type { Follower } from '../../tutor/present/follow.ts';
import { type Remote, until } from '../../tutor/remote.ts';
import { createTutor, type Tutor } from '../../tutor/tutor.ts';
import { remoteOf } from '../../tutor/tutor-remote.ts';
import type { PageAction } from '../frame/controls.ts';
import { homeOf } from '../frame/home.ts';
import { pageKeymap } from '../frame/keys.ts';
import { asksForTrace } from '../frame/pane.ts';
import { type PageModel, sheetPixels } from '../frame/parts.ts';
import { frameOf } from '../frame/screen.ts';
import type { Start } from '../messages.ts';
import { performOnPage } from './actions.ts';
import { createClockHolder } from './clock-holder.ts';
import { keepOutput } from './kept-output.ts';
import { goTo, type Places, placeOf } from './places.ts';
import { onMessage, send, show } from './scope.ts';

/** The tutor counts its width in letters. */
const cellPixels = 8;
const theme = createTheme({ hasColour: true, isAscii: false });

export function startHtmlTutor(
  options: TutorOptions,
  start: Start,
  places: Places,
  follower: () => Follower | undefined,
): Remote {
  const { files } = options.platform;
  let pixels = start.width;
  let handled = 0;
  let demo: Demo | undefined;
  let openingDemo: Promise<Demo> | undefined;
  /** Until the linked lesson is open, the page shows its static first step. */
  let isStarting = true;

  const look = (): PageModel => ({ ...tutor.model(), theme, pixels, follower: follower() });
  const loadDemo = () => {
    openingDemo ??= openDemo(files).then((opened) => {
      demo = opened;
      // A scene keeps its cluster until the next event.
      tutor.send({ type: 'frame.requested' });
      draw(true);
      return opened;
    });
    return openingDemo;
  };
  const home = () => {
    void loadDemo();
    const { language } = tutor.state;
    const view = demo?.view(language) ?? (readBuildOutput(files, DEMO_ASSET) as DemoViews)[language];
    const cluster = areLazyFilesLoaded() ? demo?.cluster : undefined;
    return homeOf(view, look(), language, pixels, cluster);
  };
  const paint = () => {
    tutor.refresh();
    const model = look();
    isStarting &&= model.isLoading && !options.talk;
    if (isStarting) return show({ status: model.state.sticky });
    syncOutput();
    show({
      ...frameOf(tutor, model, home),
      place: model.isLoading ? undefined : placeOf(tutor, places, start.link),
      handled,
    });
  };
  const copy = () => {
    const text = textInSight(look());
    const words = tutor.text().copy;
    if (text !== '') send({ type: 'copy', text });
    tutor.say(text === '' ? words.nothing : words.done);
  };
  const draw = createFrameGate(paint, () => tutor.state.isSlowly || tutor.cluster.clock().speed < 1);
  const holder = createClockHolder(() => tutor);
  const tutor: Tutor = createTutor(options, {
    pages: () => [0],
    hasViewsBeside: true,
    showsTraceAsScene: () => asksForTrace(look()),
    hidesCluster: ({ overlay, screen }) => (screen === 'list' || screen === 'skills') && !overlay,
    onChange: () => draw(false),
    onLoaded: () => draw(true),
    welcomeCluster: () => demo?.cluster ?? noCluster,
    commands: { ...holder.commands, copy, mouse: (word) => tutor.say(tutor.text().prompt.notHere(word)) },
  });
  const syncOutput = keepOutput(tutor, start.link);
  const dispatcher = new Dispatcher(tutor, pageKeymap);
  const act = (action: PageAction) =>
    performOnPage(action, {
      tutor,
      dispatcher,
      follower: follower(),
      loadDemo,
      open: (link) => goTo(link, tutor, places),
    });
  const resize = (width: number) => {
    pixels = width;
    const cells = Math.max(44, Math.floor(sheetPixels(width) / cellPixels));
    tutor.send({ type: 'terminal.resized', width: cells, height: tutor.state.height });
  };

  let queue = Promise.resolve();
  const handle = (action: PageAction) => {
    // A second click on "next lesson" must not act in that lesson.
    const isStale = !isStarting && look().isLoading && (action.kind === 'enter' || action.kind === 'command');
    queue = queue.then(async () => {
      await until(() => !look().isLoading);
      await loadLazyFiles();
      if (!isStale) act(action);
      holder.follow();
      handled++;
      draw(true);
    });
  };

  options.platform.program.onExit((status) => status === bugStatus || tutor.keepAtExit());
  tutor.actor.subscribe(() => draw(false));

  resize(start.width);
  openFirstScreen(tutor);
  const { view, path, practice, incident, level, area } = start.link;
  if ((view ?? incident) !== undefined) goTo({ view, path, practice, incident, level, area }, tutor, places);
  if (options.talk) void startTalk(tutor, options.talk);
  onMessage('resize', ({ width }) => resize(width));
  onMessage('action', ({ action }) => handle(action));
  startClock(tutor);
  draw(true);
  return remoteOf(tutor);
}
