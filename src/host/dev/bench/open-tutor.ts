/** Opens the tutor for a benchmark, on a fake terminal. */

import type { Device } from '../../../platform/terminal.ts';
import type { World } from '../../../sim/cluster/world.ts';
import { mountApp } from '../../../ui/ink/mount.tsx';
import { createTerminalApp, type TerminalApp } from '../../../ui/ink/terminal-app.ts';
import { createTheme } from '../../../ui/ink/theme.ts';
import { WorldProvider } from '../../../ui/tutor/cluster/provider.ts';
import { emptyOverview } from '../../../ui/tutor/practice/empty-overview.ts';
import type { ClusterProvider } from '../../../ui/tutor/view.ts';
import { createNodePlatform } from '../../nodejs/platform.ts';

const size = { width: 120, height: 40 };
export const theme = createTheme({ hasColour: true, isAscii: false });

export function fail(error: unknown): never {
  throw error;
}

/** The map at 120×40, not yet connected to a terminal. */
export function openMap(cluster: ClusterProvider): TerminalApp {
  const overview = () => emptyOverview;
  const lessons = { list: () => [], keep: () => undefined, start: async () => undefined, overview, record: () => {} };
  const app = createTerminalApp(
    {
      platform: createNodePlatform({}),
      language: 'en',
      lessons,
      openCluster: () => cluster,
      progressPath: '',
      message: '',
      onQuit: () => {},
      onBug: fail,
    },
    theme,
  );
  app.tutor.send({ type: 'terminal.resized', ...size });
  app.tutor.give('map');
  return app;
}

export function clusterOf(world: World, speed: number): ClusterProvider {
  const shell = { prompt: () => '', run: async () => 0, complete: async () => ({ from: 0, candidates: [] }) };
  return new WorldProvider({ world, openShell: () => shell, speed, earliestUs: 0 });
}

/** Draws the tutor at 120×40 and starts its clock. `written` resolves at the next output. */
export function connect(app: TerminalApp): { written: () => Promise<void>; stopClock: () => void; close: () => void } {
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
    stopClock,
    close() {
      stopClock();
      painter.close();
    },
  };
}
