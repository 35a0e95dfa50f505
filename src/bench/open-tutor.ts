/** Opens the tutor for a benchmark: with its map, on a fake terminal. */
import { createNodePlatform } from '../node/platform.ts';
import type { Device } from '../platform/terminal.ts';
import type { World } from '../sim/world.ts';
import { createWorldProvider } from '../tutor/cluster/provider.ts';
import type { ClusterProvider } from '../tutor/view.ts';
import { mountApp, type Painter } from '../ui/mount.tsx';
import { createTheme } from '../ui/theme.ts';
import { createTutor, type Tutor } from '../ui/tutor.ts';

const size = { width: 120, height: 40 };

export function fail(error: unknown): never {
  throw error;
}

/** The map at 120×40, not yet connected to a terminal. */
export function openMap(cluster: ClusterProvider): Tutor {
  const app = createTutor(
    {
      platform: createNodePlatform({}),
      language: 'en',
      lessons: { list: () => [], keep: () => {}, start: async () => undefined, placement: async () => undefined },
      openCluster: () => cluster,
      progressPath: '',
      message: '',
      onQuit: () => {},
      onBug: fail,
    },
    createTheme({ hasColour: true, isAscii: false }),
  );
  app.session.set(size);
  app.input([{ type: 'key', name: 'm', text: 'm' }]);
  return app;
}

/** @param onWrite  called with the text written to the terminal */
export function openTutor(
  world: World,
  speed: number,
  onWrite: (text: string) => void,
): { app: Tutor; cluster: ClusterProvider; painter: Painter; stop: () => void } {
  const cluster = createWorldProvider({
    world,
    openShell: () => ({ prompt: () => '', run: async () => 0, complete: async () => ({ from: 0, candidates: [] }) }),
    speed,
    earliestUs: 0,
  });
  const app = openMap(cluster);
  const device: Device = {
    ...size,
    write: onWrite,
    onTyped: () => {},
    onResize: () => {},
    onResume: () => {},
    listenToMouse: () => {},
    suspend: () => {},
    handOver: (action) => action(),
    leave: () => {},
  };
  const painter = mountApp(device, app, fail);
  return { app, cluster, painter, stop: app.start(device, painter.redraw) };
}
