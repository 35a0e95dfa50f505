/** Runs the tutor on the real terminal until the user quits. */

import type { OutsideEditor } from '../../platform/outside-editor.ts';
import type { Platform } from '../../platform/platform.ts';
import { crashText } from '../cluster/crash-text.ts';
import { bugReporter, bugStatus } from '../tutor/app/medium/bug-report.ts';
import type { TutorOptions } from '../tutor/app/options.ts';
import { until } from '../tutor/modes/workspaces/remote.ts';
import type { Painter } from './mount.tsx';
import { plainFrame } from './plain-frame.ts';
import type { TerminalApp } from './terminal-app.ts';
import type { Theme } from './theme.ts';

export interface StartOptions {
  readonly platform: Platform;
  readonly theme: Theme;
  readonly hasAlternateScreen: boolean;
  /** File for an asciicast of the terminal. */
  readonly recording?: string | undefined;
  /** The user's own editor, which takes over the terminal while it runs. */
  readonly outside?: OutsideEditor | undefined;
  /** @returns the frame to show while the tutor is loading */
  readonly first: (width: number, height: number) => readonly string[];
  /** How long that frame may stay until the lesson with which the tutor starts is open. Keys wait meanwhile. */
  readonly lessonWaitMs?: number;
  /** Loads the simulator and creates the tutor, which takes a moment. */
  readonly setUp: () => Promise<Omit<TutorOptions, 'onBug' | 'onQuit'>>;
}

/** Resolves when the tutor runs. When the user quits, it restores the terminal and exits the program. */
export async function startTutor({ platform, outside, ...options }: StartOptions): Promise<TerminalApp> {
  const { program } = platform;
  let app: TerminalApp | undefined;
  let leave = () => {};
  const fail = (error: unknown) => {
    leave();
    bugReporter(program, () => app?.tutor.cluster.repro)(error);
  };
  program.onBug(fail);

  const device = platform.openDevice(
    { hasAlternateScreen: options.hasAlternateScreen, onSignal: program.exit, recording: options.recording },
    (width, height) => plainFrame(options.first(width, height)),
  );
  leave = () => device.leave();
  let painter: Painter | undefined;
  const end = (status: number) => {
    painter?.close();
    device.leave();
    const {
      crashes: [crash],
      repro,
    } = created.tutor.cluster;
    if (crash) program.complain(crashText(crash, repro));
    program.exit(status);
  };

  const [{ createTerminalApp }, { mountApp }, settings] = await Promise.all([
    import('./terminal-app.ts'),
    import('./mount.tsx'),
    options.setUp(),
  ]);
  const created = createTerminalApp({ ...settings, onQuit: end, onBug: fail }, options.theme);
  const { tutor } = created;
  app = created;
  program.onExit((status) => {
    if (status !== bugStatus) tutor.keepAtExit();
  });
  if (outside) {
    outside.handOver = (action) => device.handOver(action);
    outside.tell = (problem, command) => tutor.say(tutor.text().outsideEditor[problem](command));
  }
  const endMs = performance.now() + (options.lessonWaitMs ?? 0);
  await until(() => !tutor.model().isLoading || performance.now() >= endMs);
  tutor.send({ type: 'terminal.resized', width: device.width, height: device.height });
  painter = mountApp(device, created, fail);
  created.start(device, painter.redraw);
  return created;
}
