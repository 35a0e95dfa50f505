import { expect, test } from 'vitest';
import { layoutOf, type Needs } from '../../../../src/ui/ink/work/layout.ts';

const afterFailedTrial: Needs = {
  text: 6,
  foldedTexts: [5, 2, 0],
  isTextAlone: false,
  scene: 7,
  sceneRow: 1,
  drawnScene: 7,
  sceneAtOutput: 7,
  isSceneFirst: false,
  isSceneBeforeText: true,
  output: 0,
  toDo: 2,
  prompt: 1,
};

test.each([
  [11, { text: 2, scene: 7 }],
  [13, { text: 0, scene: 7 }],
  [14, { text: 5, scene: 1 }],
])("at 80×24, a verdict of %i rows folds the task first, and the trial's picture only if it must", (output, rows) => {
  const { scene, text } = layoutOf({ width: 80, height: 24, isLarge: false }, 'folded', {
    ...afterFailedTrial,
    output,
  });
  expect({ text: text.rows, scene: scene.rows }).toEqual(rows);
});
