/** The page's view of the tutor: it carries out the page's actions in their order, and answers with frames. */

import { readBuildOutput } from '../../../lessons/format/load/build-output.ts';
import { openTabLines } from '../../plain/plain-tab.ts';
import { startChosenTalk } from '../../tutor/app/chosen-talk.ts';
import { createTutor } from '../../tutor/app/create-tutor.ts';
import { Dispatcher } from '../../tutor/app/input/dispatcher.ts';
import { bugStatus } from '../../tutor/app/medium/bug-report.ts';
import { createFrameGate } from '../../tutor/app/medium/frame-gate.ts';
import { remoteOf } from '../../tutor/app/medium/remote-of.ts';
import type { TutorOptions } from '../../tutor/app/options.ts';
import { openFirstScreen, startClock, startTalk } from '../../tutor/app/start.ts';
import type { Tutor } from '../../tutor/app/tutor.ts';
import { textInSight } from '../../tutor/app/views/text-in-sight.ts';
import type { ViewPort } from '../../tutor/app/views/view-port.ts';
import { projectOf } from '../../tutor/modes/project/project-view.ts';
import type { Follower } from '../../tutor/modes/talk/room/follow.ts';
import type { WebsiteViews } from '../../tutor/modes/website/website.ts';
import { WEBSITE_ASSET } from '../../tutor/modes/website/website-world.ts';
import { type Remote, until } from '../../tutor/modes/workspaces/remote.ts';
import type { PageAction } from '../frame/controls.ts';
import type { Home } from '../frame/frame.ts';
import type { Start, WindowSize } from '../frame/messages.ts';
import { glanceFrame } from '../screens/glance.ts';
import { homeOf } from '../screens/home.ts';
import { pageKeymap } from '../screens/keys.ts';
import { asksForTrace } from '../screens/pane/pane.ts';
import { type PageModel, sheetPixels, widePixels } from '../screens/parts.ts';
import { frameOf } from '../screens/screen.ts';
import type { Link } from '../site/link.ts';
import { performOnPage, type Site } from './actions.ts';
import { type ClockHolder, createClockHolder } from './clock-holder.ts';
import { keepOutput } from './kept-output.ts';
import { goTo, type Navigation, type Places, placeOf, stepLinkOf } from './places.ts';
import { onMessage, send, show } from './scope.ts';
import { talkEdgeCommands } from './talk-edges.ts';

/** The tutor counts its width in letters. */
const cellPixels = 8;

export function startHtmlTutor(
  options: TutorOptions,
  start: Start,
  places: Places,
  follower: () => Follower | undefined,
): Remote {
  const page = new HtmlTutor(options, start, places, follower);
  const { tutor } = page;
  options.platform.program.onExit((status) => status === bugStatus || tutor.keepAtExit());
  tutor.actor.subscribe(() => page.draw(false));
  page.resize(start);
  openFirstScreen(tutor);
  const { view, path, practice, incident, level, area, catalogue } = start.link;
  if ((view ?? incident) !== undefined) page.open({ view, path, practice, incident, level, area, catalogue });
  if (options.talk) void startTalk(tutor, options.talk);
  onMessage('resize', (size) => page.resize(size));
  onMessage('visibility', ({ isHidden }) => page.setHidden(isHidden));
  onMessage('action', ({ action }) => page.enqueue(action));
  let stopClock = startClock(tutor);
  onMessage('sight', ({ isInSight }) => {
    stopClock();
    if (isInSight) stopClock = startClock(tutor);
  });
  page.draw(true);
  return remoteOf(tutor);
}

class HtmlTutor implements Site {
  readonly tutor: Tutor;
  readonly website: Site['website'];
  readonly options = (): TutorOptions => this.tutor.options;
  readonly dispatcher: Dispatcher;
  readonly follower: () => Follower | undefined;
  /** Requests a frame. */
  readonly draw = createFrameGate(
    () => this.#paint(),
    () => this.tutor.state.isSlowly || this.tutor.cluster.clock().speed < 1,
  );
  readonly #clockHolder: ClockHolder = createClockHolder(() => this.tutor);
  readonly #firstLink: Link;
  readonly #navigation: Navigation;
  readonly #syncOutput: ReturnType<typeof keepOutput>;
  #size: WindowSize;
  /** Resolves when all actions so far are carried out. */
  #queue = Promise.resolve();
  #handledActions = 0;
  /** Until the linked lesson is open, the page shows its static first step. */
  #isStarting = true;
  #isHidden = false;

  constructor(options: TutorOptions, start: Start, places: Places, follower: () => Follower | undefined) {
    this.follower = follower;
    this.#firstLink = start.link;
    this.#size = start;
    this.tutor = createTutor(options, this.#viewPort(options, start.isEmbedded));
    this.dispatcher = new Dispatcher(this.tutor, pageKeymap);
    this.website = this.tutor.website;
    this.#navigation = {
      ...places,
      workspaces: this.tutor.workspaces,
      options: this.options,
      isInChosenTalk: () => this.tutor.chosenTalk !== undefined,
      present: (id, minutes) => void startChosenTalk(this.tutor, id, minutes).catch((error) => this.tutor.fail(error)),
    };
    this.#syncOutput = keepOutput(options, places.sandboxLink, start.link);
  }

  enqueue(action: PageAction): void {
    const isLoading = () => this.tutor.model().isLoading;
    // A second click on "next lesson" must not act in that lesson.
    const isStale = !this.#isStarting && isLoading() && (action.kind === 'enter' || action.kind === 'command');
    this.#queue = this.#queue.then(async () => {
      await until(() => !isLoading());
      // A step may hold the clock for its reader. A low embed has no text to read, and no button for the clock.
      if (this.#isGlance && action.kind === 'touch') this.tutor.cluster.setPaused(false);
      if (!isStale) await performOnPage(action, this);
      this.#clockHolder.follow();
      this.#handledActions++;
      this.draw(true);
    });
  }

  resize(size: WindowSize): void {
    this.#size = size;
    const width = Math.max(44, Math.floor(sheetPixels(size.width) / cellPixels));
    this.tutor.send({ type: 'terminal.resized', width, height: this.tutor.state.height });
    this.draw(false);
  }

  setHidden(isHidden: boolean): void {
    this.#isHidden = isHidden;
    this.draw(true);
  }

  open(link: Link): void {
    goTo(link, this.tutor, this.#navigation);
  }

  /** Whether only the picture of a lesson is shown. */
  get #isGlance(): boolean {
    const { lesson, screen } = this.tutor.model();
    return this.#size.isLow && screen === 'lesson' && this.tutor.options.isOnlyLesson === true && !projectOf(lesson);
  }

  #viewPort(options: TutorOptions, isEmbedded: boolean): ViewPort {
    const tutor = () => this.tutor;
    return {
      pages: () => [0],
      hasPager: true,
      hasViewsBeside: true,
      hasPageOfChanges: true,
      underlinesTerms: true,
      showsTraceAsScene: () => asksForTrace(this.#model()),
      hidesCluster: ({ overlay, screen }) => (screen === 'list' || screen === 'skills') && !overlay,
      onChange: () => this.draw(false),
      onLoaded: () => this.draw(true),
      commands: {
        ...this.#clockHolder.commands,
        ...(isEmbedded && talkEdgeCommands(tutor, () => tutor().talk, options)),
        copy: () => this.#copy(),
        // The pager's dialog reports its own size.
        fitPager: () => {},
        mouse: (word) => this.tutor.say(this.tutor.text().prompt.notHere(word)),
      },
    };
  }

  #model(): PageModel {
    // No text stands beside the picture of a low embed, however wide it is.
    const pixels = this.#isGlance ? Math.min(this.#size.width, widePixels - 1) : this.#size.width;
    return { ...this.tutor.model(), pixels, follower: this.follower() };
  }

  #paint(): void {
    const { tutor } = this;
    tutor.refresh();
    const model = this.#model();
    this.#isStarting &&= model.isLoading && !tutor.options.talk;
    const { preview } = model.state;
    // The static page of a lesson shows its first step already.
    if (this.#isStarting && (!preview || preview.step)) {
      show({ status: model.state.sticky });
      return;
    }
    this.#syncOutput(model, tutor.run);
    if (this.#isHidden) return;
    const frame = frameOf(model, tutor.shell, tutor.options, () => this.#home());
    show({
      ...frame,
      ...(this.#isGlance ? glanceFrame(frame, model) : { glance: undefined }),
      stepLink: stepLinkOf(model, this.#navigation.lessonOf),
      place: model.isLoading ? undefined : placeOf(model, this.#navigation, this.#firstLink),
      handled: this.#handledActions,
    });
  }

  #home(): Home {
    const { website, options, state } = this.tutor;
    const { language } = state;
    void website?.open();
    const view =
      website?.opened?.view(language) ??
      (readBuildOutput(options.platform.files, WEBSITE_ASSET) as WebsiteViews)[language];
    const cluster = website?.opened?.cluster;
    // The narrow drawing is too high for a low embed.
    return homeOf(view, this.#model(), language, this.#size.isLow ? Infinity : this.#size.width, cluster);
  }

  #copy(): void {
    const model = this.tutor.model();
    const text = textInSight(model, () => openTabLines(model));
    const words = this.tutor.text().copy;
    if (text !== '') send({ type: 'copy', text });
    this.tutor.say(text === '' ? words.nothing : words.done);
  }
}
