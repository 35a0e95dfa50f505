/** The text and the scene, side by side or one above the other. */
import { Box } from 'ink';
import { useTheme } from '../../hooks/use-model.ts';
import { type Layout, wideBand } from '../../work/layout.ts';
import { SceneView } from './scene-view.tsx';
import { StepText } from './step-text.tsx';

const noBorder = { left: '', top: '', topLeft: '', topRight: '', bottom: '', bottomLeft: '', bottomRight: '' };

export function Band({ band, isDivided, scene, text, width }: Layout) {
  const theme = useTheme();
  const stepText = <StepText height={text.rows} />;
  const sceneView = <SceneView height={scene.rows} width={width - scene.left} />;
  if (!isDivided)
    return (
      <Box flexDirection="column" height={band} paddingTop={text.top} rowGap={scene.top - text.top - text.rows}>
        {stepText}
        {sceneView}
      </Box>
    );
  return (
    <Box height={band}>
      <Box
        width={wideBand.divider + 1}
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
