/** The parts of the working screen. Each gets its height, and selects its own rows. */

import { Box } from 'ink';
import { useTheme, useTutor } from '../hooks/use-model.ts';
import { pageIn } from '../work/folded-page.ts';
import { workHeader } from '../work/header.ts';
import { type Layout, sideBySide } from '../work/layout.ts';
import { type BandEdge, outputPaneRows } from '../work/output-pane.ts';
import { sceneRows } from '../work/scene.ts';
import { toDoRows } from '../work/to-do.ts';
import { inputRows } from '../work/work-layout.ts';
import { Line, Lines, textsOf } from './lines.tsx';

/** @param isZoomed  the scene's one row takes the place of the title */
export function WorkHeader({ isZoomed = false }: { readonly isZoomed?: boolean }) {
  return <Line text={useTutor((model) => workHeader(model, isZoomed).text)} />;
}

const noBorder = { left: '', top: '', topLeft: '', topRight: '', bottom: '', bottomLeft: '', bottomRight: '' };

/** The text and the scene, side by side or one above the other. */
export function Band({ band, scene, text, width }: Layout) {
  const theme = useTheme();
  const stepText = <StepText height={text.rows} />;
  const sceneView = <SceneView height={scene.room} width={width - scene.left} />;
  if (scene.left === 0)
    return (
      <Box flexDirection="column" height={band} paddingTop={text.top} rowGap={scene.top - text.top - text.rows}>
        {stepText}
        {sceneView}
      </Box>
    );
  return (
    <Box height={band}>
      <Box
        width={sideBySide.divider + 1}
        flexShrink={0}
        paddingTop={text.top}
        // Ink's `borderColor` does not follow the theme's rules for NO_COLOR.
        borderStyle={{ ...noBorder, right: theme.paint('border', '│') }}
        borderTop={false}
        borderBottom={false}
        borderLeft={false}
      >
        {stepText}
      </Box>
      <Box paddingLeft={1} paddingTop={scene.top}>
        {sceneView}
      </Box>
    </Box>
  );
}

/** The open page of the step's text. */
export function StepText({ height }: { readonly height: number }) {
  return <Lines lines={useTutor((model) => textsOf(pageIn(model, height)))} />;
}

/** The scene in a room of this size. It may have fewer rows. */
export function SceneView({ height, width }: { readonly height: number; readonly width: number }) {
  return <Lines lines={useTutor((model) => textsOf(sceneRows(model, { width, height })))} />;
}

/** The shell's output below its rule. The height counts the rule. */
export function Output({ height, ...edge }: BandEdge & { readonly height: number }) {
  return <Lines lines={useTutor((model) => textsOf(outputPaneRows(model, height, edge)))} />;
}

/** What to do now, below its rule. The height counts the rule, which is the first row to go. */
export function ToDo({ height, isBrief }: { readonly height: number; readonly isBrief: boolean }) {
  return <Lines lines={useTutor((model) => textsOf(toDoRows(model, isBrief).slice(-height)))} />;
}

/** The line in which the learner types. */
export function Prompt({ height }: { readonly height: number }) {
  return <Lines lines={useTutor((model) => textsOf(inputRows(model, height)))} />;
}
