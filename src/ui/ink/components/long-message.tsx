/**
 * A message that does not fit in the footer, over the last rows of the screen. The editor and the pager have no footer, so they show every message so.
 * The working screen shows messages above its prompt.
 */

import { Box } from 'ink';
import { screenContextOf } from '../../tutor/app/views/key-context.ts';
import { toWidth, wrap } from '../../words/line.ts';
import { useTutor } from '../hooks/use-model.ts';
import { isWorkScreen } from '../work/work-layout.ts';
import { Lines } from './lines.tsx';

/** For each line of the message. */
const maxRows = 3;

export function LongMessage() {
  const lines = useTutor(({ state: { message, sticky, width }, theme }) =>
    (message || sticky)
      .replaceAll('`', '')
      .split('\n')
      .flatMap((line) => wrap(line, width - 4).slice(0, maxRows))
      .map((row, index) => toWidth(` ${index === 0 ? theme.paint('warn', '▲') : ' '} ${row}`, width)),
  );
  const hasFooter = useTutor((model) => !/^(editor|pager)$/.test(screenContextOf(model)) || model.state.message === '');
  const isAtWork = useTutor(isWorkScreen);
  if (isAtWork || (lines.length < 2 && hasFooter)) return null;
  return (
    <Box position="absolute" bottom={0}>
      <Lines lines={lines} />
    </Box>
  );
}
