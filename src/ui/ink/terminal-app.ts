/** The tutor on a full-screen terminal: connects it to the keys, the mouse and the frame rate. */

import { loadLazyFilesAhead } from '../../platform/lazy-files.ts';
import type { Device } from '../../platform/terminal.ts';
import { createTutor } from '../tutor/app/create-tutor.ts';
import { createFrameGate } from '../tutor/app/medium/frame-gate.ts';
import { remoteOf } from '../tutor/app/medium/remote-of.ts';
import type { TutorOptions } from '../tutor/app/options.ts';
import { openFirstScreen, startClock, startTalk } from '../tutor/app/start.ts';
import type { TutorSnapshot } from '../tutor/app/statechart/machine.ts';
import type { Tutor } from '../tutor/app/tutor.ts';
import { isTyping, keyContextOf } from '../tutor/app/views/key-context.ts';
import type { ViewModel } from '../tutor/app/views/view-model.ts';
import { autoplay } from '../tutor/modes/lesson/autoplay.ts';
import { stillWebsite } from '../tutor/modes/website/still-website.ts';
import { type Remote, until } from '../tutor/modes/workspaces/remote.ts';
import { bigScreenOf, bigScreenPages } from './big-screen/big-screen.ts';
import { copyInSight } from './input/copy.ts';
import { TerminalInput } from './input/input.ts';
import { listenForKeys } from './input/key-input.ts';
import type { Input } from './input/keys.ts';
import { terminalMeasures } from './input/measures.ts';
import { createTypedAhead } from './input/typed-ahead.ts';
import { detectUnmarkedPaste, type PasteTarget } from './input/unmarked-paste.ts';
import type { TerminalModel } from './terminal-model.ts';
import type { Theme } from './theme.ts';
import { commandsByPage } from './work/step-text.ts';
import { holdsStill } from './work/stillness.ts';
import { fullScroll, isAnswerLong, workLayout } from './work/work-layout.ts';

export interface TerminalApp {
  readonly tutor: Tutor;
  readonly remote: Remote;
  /** @returns what the screens show for a snapshot of the machine (default: the current one) */
  model(snapshot?: TutorSnapshot): TerminalModel;
  input(inputs: readonly Input[]): void;
  /** Connects the terminal and starts the clock. @param redraw  repaints everything. @returns a function that stops the clock */
  start(device: Device, redraw: (width: number, height: number) => void): () => void;
}

export function createTerminalApp(options: TutorOptions, theme: Theme): TerminalApp {
  let device: Device | undefined;
  const themed = new WeakMap<ViewModel, TerminalModel>();
  const model = (snapshot?: TutorSnapshot): TerminalModel => {
    const plain = tutor.model(snapshot);
    const known = themed.get(plain) ?? { ...plain, theme };
    themed.set(plain, known);
    return known;
  };
  const draw = createFrameGate(
    () => {
      if (showsWebsite(tutor.model())) tutor.website?.open().catch(options.onBug);
      if (!tutor.refresh()) tutor.send({ type: 'frame.requested' });
    },
    () => tutor.state.isSlowly || tutor.cluster.clock().speed < 1,
  );
  const tutor: Tutor = createTutor(options, {
    websiteStandIn: stillWebsite(options.platform.files),
    hasEditor: true,
    hasPager: true,
    measures: terminalMeasures(model),
    commands: {
      copy: () =>
        copyInSight(tutor, model(), options.platform.canCopy ? (sequence) => device?.write(sequence) : undefined),
    },
    pages: (plain) => (plain.screen === 'talk' ? bigScreenPages : commandsByPage)({ ...plain, theme }),
    // A remark may put the picture away, so it has the picture's rows too.
    overflow: (plain) =>
      plain.screen === 'talk' ? bigScreenOf({ ...plain, theme }).scroll : fullScroll({ ...plain, theme }),
    isAnswerLong: (plain) => isAnswerLong({ ...plain, theme }),
    isPictureAway: () => workLayout(model()).away !== undefined,
    holdsStill: () => holdsStill(model()),
    hasPageOfChanges: true,
    underlinesTerms: true,
    onChange: () => draw(false),
    onLoaded: () => input(typedAhead.release()),
  });
  const typedAhead = createTypedAhead(model);
  const terminalInput = new TerminalInput(tutor, model, () => device);
  const input = (inputs: readonly Input[]) => {
    for (const item of inputs) if (!typedAhead.holds(item)) terminalInput.handle(item);
    draw(true);
  };
  const pasteTarget = (): PasteTarget => {
    const now = model();
    if (keyContextOf(now) === 'editor') return now.state.document?.prompt ? undefined : 'editor';
    return isTyping(now) && !tutor.shell?.isSearching ? 'prompt' : undefined;
  };

  openFirstScreen(tutor);
  return {
    tutor,
    remote: remoteOf(tutor),
    model,
    input,
    start(terminal, redraw) {
      device = terminal;
      const resize = () => {
        tutor.send({ type: 'terminal.resized', width: terminal.width, height: terminal.height });
        redraw(terminal.width, terminal.height);
      };
      listenForKeys(terminal, detectUnmarkedPaste(pasteTarget, input));
      terminal.listenToMouse(tutor.state.hasMouse);
      tutor.actor.subscribe(({ context }) => terminal.listenToMouse(context.hasMouse));
      terminal.onResize(resize);
      terminal.onResume(resize);
      if (options.talk) startTalk(tutor, options.talk).catch(options.onBug);
      else if (options.isAuto) autoplay(tutor, tutor.noteHost);
      until(() => !model().isLoading)
        .then(loadLazyFilesAhead)
        .catch(options.onBug);
      return startClock(tutor);
    },
  };
}

/** The website opens only when it is seen, so that it delays neither a lesson nor a talk. */
function showsWebsite({ isLoading, screen, state }: ViewModel): boolean {
  return screen === 'welcome' && !isLoading && state.bigScreen.cover === undefined;
}
