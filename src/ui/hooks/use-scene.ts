/** What the current frame shows. `App` provides it once; components read it here instead of passing it down. */
import { createContext, useContext } from 'react';
import type { Scene } from '../../tutor/scene.ts';

export const SceneContext = createContext<Scene | undefined>(undefined);

/**
 * @example
 * function Title() {
 *   const { lesson, text } = useScene();
 *   return <Text>{lesson?.title ?? text.home.sandbox}</Text>;
 * }
 */
export function useScene(): Scene {
  const scene = useContext(SceneContext);
  if (!scene) throw new Error('useScene works only inside <App>');
  return scene;
}
