/** A message that does not fit in the footer, over the last rows of the screen. */
import { Box } from 'ink';
import { toWidth, wrap } from '../../tutor/line.ts';
import { useScene } from '../hooks/use-scene.ts';
import { Lines } from './lines.tsx';

const maxRows = 3;

export function LongMessage() {
  const { state, theme } = useScene();
  const { width } = state;
  const rows = wrap(state.message || state.sticky, width - 4).slice(0, maxRows);
  if (rows.length < 2) return null;
  const lines = rows.map((row, index) => toWidth(` ${index === 0 ? theme.paint('warn', '▲') : ' '} ${row}`, width));
  return (
    <Box position="absolute" bottom={0}>
      <Lines lines={lines} />
    </Box>
  );
}
