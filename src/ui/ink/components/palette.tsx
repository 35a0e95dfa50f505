/** The search for anything, over the top of the current screen. */
import { Box } from 'ink';
import { useTutor } from '../hooks/use-model.ts';
import { plainPane } from '../pane.ts';
import { paletteLayout } from '../parts/palette.ts';
import { Lines } from './lines.tsx';

export function Palette() {
  // Whole rows, because a box in Ink is transparent.
  const lines = useTutor((model) => {
    const { asking } = model.state.find;
    return asking?.kind === 'palette' ? plainPane(paletteLayout(model, asking).pane, model.theme) : undefined;
  });
  return (
    lines && (
      <Box position="absolute" top={1}>
        <Lines lines={lines} />
      </Box>
    )
  );
}
