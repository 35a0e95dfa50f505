/** A box with a title, and a remark at the right end of the title's row. */
import { Box, type BoxProps } from 'ink';
import { useTheme } from '../hooks/use-model.ts';
import { borderPainter, bottomBorder, inside, type PaneView, titleBorder } from '../pane.ts';
import type { Theme } from '../theme.ts';
import { Line, Lines } from './lines.tsx';

export function Pane({ lines, ...frame }: PaneView) {
  const theme = useTheme();
  const { width, height, isFocused = false } = frame;
  const room = inside(width, height);
  return (
    <Box flexDirection="column" width={width} height={height} flexShrink={0}>
      <Line text={titleBorder(frame, theme)} />
      <Box
        height={room.height}
        borderStyle={sidesOf(theme, isFocused)}
        borderTop={false}
        borderBottom={false}
        paddingX={1}
      >
        <Lines lines={lines.slice(0, room.height)} />
      </Box>
      <Line text={bottomBorder(width, isFocused, theme)} />
    </Box>
  );
}

/** The sides are painted here, because Ink's `borderColor` does not follow our theme's rules for NO_COLOR and its relatives. */
function sidesOf(theme: Theme, isFocused: boolean): BoxProps['borderStyle'] {
  const side = borderPainter(theme, isFocused)('│');
  return { left: side, right: side, top: '', topLeft: '', topRight: '', bottom: '', bottomLeft: '', bottomRight: '' };
}
