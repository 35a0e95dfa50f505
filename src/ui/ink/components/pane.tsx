/** A box with a title, and a remark at the right end of the title's row. */
import { useTheme } from '../hooks/use-model.ts';
import { type PaneView, titleBorder } from '../pane.ts';
import { BorderedBox } from './bordered-box.tsx';

export function Pane({ lines, ...frame }: PaneView) {
  const theme = useTheme();
  const { width, height, isFocused = false } = frame;
  return (
    <BorderedBox
      topBorder={titleBorder(frame, theme)}
      width={width}
      height={height}
      isFocused={isFocused}
      lines={lines}
    />
  );
}
