/** Runs the tutor with a simulated cluster in the test process, without a terminal. */

import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setUp } from '../../../src/host/cli/commands/tutor.ts';
import { createOutsideEditor } from '../../../src/host/nodejs/outside-editor.ts';
import { createNodePlatform } from '../../../src/host/nodejs/platform.ts';
import { lessonAssets } from '../../../src/lessons/format/load/build-output.ts';
import type { Files } from '../../../src/platform/files.ts';
import type { Language } from '../../../src/sim/lib/language.ts';
import { type Input, KeyReader } from '../../../src/ui/ink/input/keys.ts';
import { createTerminalApp, type TerminalApp } from '../../../src/ui/ink/terminal-app.ts';
import { createTheme } from '../../../src/ui/ink/theme.ts';
import type { TutorOptions } from '../../../src/ui/tutor/app/options.ts';
import type { TutorOpening } from '../../../src/ui/tutor/app/set-up.ts';
import { withoutColours } from '../../../src/ui/words/line.ts';
import { lessons } from '../../lessons/all-lessons.ts';
import { frameOf } from './render.tsx';

export interface OpenTutor {
  readonly tutor: TerminalApp['tutor'];
  readonly app: TerminalApp;
  /** The current frame, with colours. */
  frame(): readonly string[];
  /** The same as one text, without colours. */
  screen(): string;
  /** How often the tutor tried to quit. */
  quits(): number;
  /** The first unexpected error. */
  bug(): unknown;
  input(inputs: readonly Input[]): void;
  /** Sends what a terminal sends: letters, `\r`, escape sequences. */
  type(bytes: string): void;
  /** Like `type`, but through the terminal's listener, which also looks at the time between reads. */
  read(bytes: string): void;
  /** Whether the terminal was told to report the mouse. */
  hasMouse(): boolean;
  /** Presses keys by their names: `enter`, `f5`, `q`. */
  press(...names: readonly string[]): void;
  /** Types a line, presses Enter, and waits until the prompt is back. */
  run(line: string): Promise<void>;
  /** Opens the next step without a question, and waits until the lesson has run the commands that this skips. */
  nextStep(): Promise<void>;
  /** Clicks on the first place where the screen has this text. */
  click(text: string): void;
  /** Waits until nothing is loading and no command runs, also not in the coach's copy. */
  settled(): Promise<void>;
  /** Waits until the screen has this text. */
  sees(text: RegExp | string): Promise<void>;
  resize(width: number, height: number): void;
  /** Redraws everything, as after Ctrl-Z and `fg`. */
  resume(): void;
  /** Stops the clock and a talk, which otherwise slow all tests after this one. */
  close(): void;
}

/** As the build has them. Parsing all lessons again would take each tutor a second. */
const assets = lessonAssets(lessons);
const lessonAsset = (name: string) => assets[name];

/** Ample, because a machine that is busy with other things is slow, not wrong. */
const patienceMs = 120_000;

/**
 * @param speed  simulated seconds per real second in lessons
 * @param more   environment variables
 * @param files  replaces parts of the platform's
 * @param packs  folders with more lessons
 */
export async function openTutor(
  speed: number,
  language: Language = 'en',
  opening: TutorOpening = {},
  more: Readonly<Record<string, string>> = {},
  files: Partial<Files> = {},
  packs: readonly string[] = [],
): Promise<OpenTutor> {
  const home = mkdtempSync(join(tmpdir(), 'k8sd-tutor-'));
  const environment = { XDG_STATE_HOME: home, ...more };
  const settings = {
    ok: true,
    language,
    lessonFolders: packs,
    hasTerminal: true,
    hasAlternateScreen: true,
    isPlain: false,
    speed,
  } as const;
  const onNode = createNodePlatform(environment);
  const platform = { ...onNode, files: { ...onNode.files, asset: lessonAsset, ...files } };
  const outside = createOutsideEditor(home, environment);
  const options = await setUp(settings, { environment, platform }, opening, outside);
  // The notice about vi waits for Enter on the real terminal.
  outside.aboutVi = () => '';
  // Without the build's snapshot, the website would boot in every test that waits on the first screen.
  return drive({ ...options, openWelcomeWebsite: undefined });
}

/** Starts a tutor on a terminal of 80×24. */
export function drive(
  options: Omit<TutorOptions, 'onBug' | 'onQuit'>,
  theme = createTheme({ hasColour: true, isAscii: false }),
): OpenTutor {
  let quits = 0;
  let bug: unknown;
  let hasMouse = false;
  const reader = new KeyReader();
  const app = createTerminalApp(
    {
      ...options,
      onQuit: () => quits++,
      onBug: (error) => {
        bug ??= error;
      },
    },
    theme,
  );
  let [width, height] = [80, 24];
  let onTyped = (_bytes: string) => {};
  let onResize = () => {};
  let onResume = () => {};
  const device = {
    get width() {
      return width;
    },
    get height() {
      return height;
    },
    write: () => {},
    onTyped: (listener: typeof onTyped) => {
      onTyped = listener;
    },
    onResize: (listener: () => void) => {
      onResize = listener;
    },
    onResume: (listener: () => void) => {
      onResume = listener;
    },
    listenToMouse: (isOn: boolean) => {
      hasMouse = isOn;
    },
    suspend: () => {},
    handOver: (action: () => Promise<void>) => action(),
    leave: () => {},
  };
  const stopClock = app.start(device, () => {});
  const { tutor } = app;
  const close = () => {
    stopClock();
    // A beat would wait for the stopped clock for ever, and its timers would disturb the fake ones of a later test.
    tutor.talk?.send({ type: 'lesson.closed' });
  };
  const frame = () => {
    // The frame gate would do this a moment later.
    tutor.refresh();
    tutor.send({ type: 'frame.requested' });
    return frameOf(app);
  };
  const screen = () => withoutColours(frame().join('\n'));
  const until = async (what: string, holds: () => boolean, everyMs: number) => {
    for (const end = Date.now() + patienceMs; !holds(); await new Promise((resolve) => setTimeout(resolve, everyMs)))
      if (bug !== undefined || Date.now() > end) throw bug ?? new Error(`waited in vain for ${what}:\n${screen()}`);
  };
  const settled = () =>
    until(
      'the prompt',
      () => !app.model().isLoading && tutor.shell?.terminal.isBusy !== true && !tutor.coach?.isTrying,
      2,
    );
  const press = (...names: readonly string[]) =>
    app.input(
      names.map((name) => ({
        kind: 'key',
        name: name === ' ' ? 'space' : name,
        text: [...name].length === 1 ? name : '',
      })),
    );
  return {
    tutor,
    app: app,
    frame,
    screen,
    quits: () => quits,
    bug: () => bug,
    input: app.input,
    type: (bytes) => app.input([...reader.push(bytes), ...reader.flush()]),
    read: (bytes) => onTyped(bytes),
    hasMouse: () => hasMouse,
    press,
    run(line) {
      press(...line, 'enter');
      return settled();
    },
    nextStep() {
      tutor.give('nextStep');
      return settled();
    },
    click(text) {
      const rows = screen().split('\n');
      const row = rows.findIndex((each) => each.includes(text));
      if (row < 0) throw new Error(`no ${text} on the screen:\n${rows.join('\n')}`);
      const cell = { row, column: rows[row]!.indexOf(text) };
      app.input([
        { kind: 'press', ...cell },
        { kind: 'release', ...cell },
      ]);
    },
    settled,
    sees: (text) =>
      until(String(text), () => (typeof text === 'string' ? screen().includes(text) : text.test(screen())), 100),
    resize(newWidth, newHeight) {
      [width, height] = [newWidth, newHeight];
      onResize();
    },
    resume: () => onResume(),
    close,
  };
}
