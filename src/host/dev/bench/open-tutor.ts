/** Opens the tutor for a benchmark, on a fake terminal. */

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Device } from '../../../platform/terminal.ts';
import { laptopPlace } from '../../../shell/laptop/terminals/place.ts';
import type { World } from '../../../sim/cluster/world.ts';
import { mountApp } from '../../../ui/ink/mount.tsx';
import { createTerminalApp, type TerminalApp } from '../../../ui/ink/terminal-app.ts';
import { createTheme } from '../../../ui/ink/theme.ts';
import { setUpTutor } from '../../../ui/tutor/app/set-up.ts';
import type { ClusterProvider } from '../../../ui/tutor/live-cluster/cluster-provider.ts';
import { WorldProvider } from '../../../ui/tutor/live-cluster/provider.ts';
import { createNodePlatform } from '../../nodejs/platform.ts';
import { noLessons } from '../no-lessons.ts';

export const size = { width: 120, height: 40 };
const theme = createTheme({ hasColour: true, isAscii: false });

export function fail(error: unknown): never {
  throw error;
}

/** The sandbox at 120×40, not yet connected to a terminal. It saves nothing. */
export function openSandbox(cluster: ClusterProvider): TerminalApp {
  const app = createTerminalApp(
    {
      platform: createNodePlatform({}),
      language: 'en',
      lessons: noLessons,
      openCluster: () => cluster,
      progressPath: '',
      message: '',
      onQuit: () => {},
      onBug: fail,
    },
    theme,
  );
  app.tutor.send({ type: 'terminal.resized', ...size });
  app.tutor.send({ type: 'screen.opened', screen: 'sandbox' });
  return app;
}

type Measure = (app: TerminalApp, written: () => Promise<void>) => Promise<number>;

/** Starts the tutor without any saved progress. */
export async function withTutor(measure: Measure): Promise<number> {
  const directory = mkdtempSync(join(tmpdir(), 'k8sd-bench-'));
  const options = await setUpTutor(
    { platform: createNodePlatform({}), directory, language: 'en', lessonFolders: [] },
    {},
  );
  const app = createTerminalApp({ ...options, onQuit: () => {}, onBug: fail }, theme);
  const { written, close } = connect(app);
  try {
    return await measure(app, written);
  } finally {
    close();
    rmSync(directory, { recursive: true, force: true });
  }
}

export function inLesson(measure: Measure, id = 'service-selector'): Promise<number> {
  return withTutor(async (app, written) => {
    await app.remote.open(id);
    return measure(app, written);
  });
}

export function clusterOf(world: World): ClusterProvider {
  const shell = {
    prompt: () => '',
    place: () => laptopPlace,
    run: async () => 0,
    complete: async () => ({ from: 0, candidates: [] }),
  };
  return new WorldProvider({ world, openShell: () => shell, speed: 1, earliestUs: 0 });
}

/** Draws the tutor at 120×40 and starts its clock. `written` resolves at the next output. */
export function connect(app: TerminalApp): { written: () => Promise<void>; close: () => void } {
  let onWrite = () => {};
  const device: Device = {
    ...size,
    write: () => onWrite(),
    onTyped: () => {},
    onResize: () => {},
    onResume: () => {},
    listenToMouse: () => {},
    suspend: () => {},
    handOver: (action) => action(),
    leave: () => {},
  };
  app.tutor.send({ type: 'terminal.resized', ...size });
  const painter = mountApp(device, app, fail);
  const stopClock = app.start(device, painter.redraw);
  return {
    written: () =>
      new Promise((resolve) => {
        onWrite = resolve;
      }),
    close() {
      stopClock();
      painter.close();
    },
  };
}
