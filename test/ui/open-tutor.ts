/** Runs the tutor with a simulated cluster in the test process, without a terminal. */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setUp } from '../../src/cli/tutor.ts';
import { createOutsideEditor } from '../../src/node/outside-editor.ts';
import { createNodePlatform } from '../../src/node/platform.ts';
import type { Scene } from '../../src/tutor/scene.ts';
import type { TutorOpening } from '../../src/tutor/set-up.ts';
import type { Language } from '../../src/tutor/text/language.ts';
import type { Input } from '../../src/ui/input/keys.ts';
import { createTutor, type Tutor } from '../../src/ui/tutor.ts';
import { frameOf } from './render.tsx';

export interface OpenTutor {
  /** The current frame, with colours. */
  frame(): readonly string[];
  /** How often the tutor tried to quit. */
  quits(): number;
  /** The first unexpected error. */
  bug(): unknown;
  input(inputs: readonly Input[]): void;
  readonly pointer: Tutor['pointer'];
  resize(width: number, height: number): void;
  /** Redraws everything, as after Ctrl-Z and `fg`. */
  resume(): void;
  /** Stops the clock, which otherwise slows all tests after this one. */
  close(): void;
}

/** @param speed  simulated seconds per real second in lessons */
export async function openTutor(
  speed: number,
  language: Language = 'en',
  opening: TutorOpening = {},
): Promise<OpenTutor> {
  const home = mkdtempSync(join(tmpdir(), 'k8sd-tutor-'));
  const environment = { XDG_STATE_HOME: home, KUBE_EDITOR: 'true' };
  const settled = {
    ok: true,
    language,
    lessonFolders: [],
    hasTerminal: true,
    hasAlternateScreen: true,
    isPlain: false,
    speed,
  } as const;
  let quits = 0;
  let bug: unknown;
  const app = createTutor({
    ...(await setUp(
      settled,
      { environment, platform: createNodePlatform(environment) },
      opening,
      createOutsideEditor(home, environment),
    )),
    onQuit: () => quits++,
    onBug: (error) => {
      bug = error;
    },
  });
  let [width, height] = [80, 24];
  let onResize = () => {};
  let onResume = () => {};
  let shown: Scene | undefined;
  /** The rendered scene; undefined until somebody looks at it. */
  let frame: readonly string[] | undefined;
  const device = {
    get width() {
      return width;
    },
    get height() {
      return height;
    },
    write: () => {},
    onTyped: () => {},
    onResize: (listener: () => void) => {
      onResize = listener;
    },
    onResume: (listener: () => void) => {
      onResume = listener;
    },
    suspend: () => {},
    handOver: (action: () => void) => action(),
    leave: () => {},
  };
  const close = app.start(device, {
    show: (scene) => {
      shown = scene;
      frame = undefined;
    },
    redraw: () => {},
    close: () => {},
  });
  return {
    frame() {
      frame ??= shown ? frameOf(shown) : [];
      return frame;
    },
    quits: () => quits,
    bug: () => bug,
    input: app.input,
    pointer: app.pointer,
    resize(newWidth, newHeight) {
      [width, height] = [newWidth, newHeight];
      onResize();
    },
    resume: () => onResume(),
    close,
  };
}
