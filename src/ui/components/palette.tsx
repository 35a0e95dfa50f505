/** The command palette, over the top of the current screen. */
import { Box } from 'ink';
import type { Asking } from '../../tutor/find.ts';
import { ends, firstAround } from '../../tutor/line.ts';
import { useScene } from '../hooks/use-scene.ts';
import { type PaletteRow, paletteRows } from '../palette.ts';
import { inside } from '../parts/pane.ts';
import { withCursor } from '../parts/terminal.ts';
import type { Theme } from '../theme.ts';
import { Lines } from './lines.tsx';
import { Pane } from './pane.tsx';

/** Maximum number of rows; further matches need a longer query. */
const maxRows = 16;

export function Palette({ asking }: { readonly asking: Asking }) {
  const scene = useScene();
  const { state, theme, text } = scene;
  const { width } = state;
  const height = Math.min(state.height - 2, maxRows + 4);
  const room = inside(width, height);
  const rows = paletteRows(scene, asking);
  const marked = Math.min(asking.row, Math.max(0, rows.length - 1));
  const first = firstAround(marked, rows.length, room.height - 2);
  const list = rows.slice(first).map((row) => paletteLine(row, row === rows[marked], room.width, theme));
  const lines = [
    `${theme.paint('key', ':')} ${withCursor(asking.editor, theme)}`,
    '',
    ...(list.length > 0 ? list : [theme.paint('dim', text.find.none)]),
  ];
  return (
    <>
      <Blank width={width} height={height} />
      <Box position="absolute" top={1}>
        <Pane
          title={text.find.palette}
          remark={text.find.found(rows.length)}
          width={width}
          height={height}
          isFocused
          lines={lines}
        />
      </Box>
    </>
  );
}

/** Clears the screen below the palette: a box in Ink is transparent. */
function Blank({ width, height }: { readonly width: number; readonly height: number }) {
  return (
    <Box position="absolute" top={1}>
      <Lines lines={Array.from({ length: height }, () => ' '.repeat(width))} />
    </Box>
  );
}

function paletteLine(row: PaletteRow, isMarked: boolean, width: number, theme: Theme): string {
  const sign = isMarked ? '▸' : ' ';
  if (row.whyNot !== '') {
    const line = ends(` ${sign} ${row.label}  `, row.whyNot, width);
    return theme.paint(isMarked ? 'selected' : 'dim', line);
  }
  if (isMarked) return theme.paint('selected', ends(` ${sign} ${row.label}`, `${row.remark} `, width));
  return ends(` ${sign} ${row.label}`, theme.paint('dim', `${row.remark} `), width);
}
