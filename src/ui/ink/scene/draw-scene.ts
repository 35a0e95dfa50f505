/** Draws a scene in characters. It has two sizes, and nothing between them. */
import type { Scene } from '../../tutor/scene/scene.ts';
import type { Row } from '../rows.ts';
import type { Theme } from '../theme.ts';

export const sceneSize = { width: 66, height: 6 };

/** @returns six rows of at most 66 cells; one row or none for an empty scene. A click on a name opens its X-ray. */
export function drawScene(_scene: Scene, _theme: Theme): Row[] {
  return [];
}

/** @returns the scene in one row of at most `width` cells; undefined if it has nothing to show */
export function drawSceneRow(_scene: Scene, _width: number, _theme: Theme): Row | undefined {
  return undefined;
}
