/** Renders the tutor at the size of a scene, without a terminal. ink-testing-library cannot, because it always has 100 columns. */
import { renderToString } from 'ink';
import type { Scene } from '../../src/tutor/scene.ts';
import { App } from '../../src/ui/components/app.tsx';

/** @returns the whole frame, one string per row, with colours */
export function frameOf(scene: Scene): string[] {
  const store = { scene: () => scene, subscribe: () => () => {} };
  return renderToString(<App store={store} />, { columns: scene.state.width }).split('\n');
}
