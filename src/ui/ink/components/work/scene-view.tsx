/** The whole scene, or its one row if the height is 1. */
import { useTutor } from '../../hooks/use-model.ts';
import { sceneRows } from '../../work/scene.ts';
import { Lines, textsOf } from '../lines.tsx';

export function SceneView({ height, width }: { readonly height: number; readonly width: number }) {
  return <Lines lines={useTutor((model) => textsOf(sceneRows(model, height, width)))} />;
}
