/** The pager, on the whole screen. */
import { Box } from 'ink';
import { type PagerRow, pagerViewOf } from '../../tutor/prompt/pager/pager-view.ts';
import { Line, Lines } from '../components/lines.tsx';
import { useTutor } from '../hooks/use-model.ts';
import { pagerStatusRow } from '../parts/pager-status.ts';
import type { Theme } from '../theme.ts';

export function PagerScreen() {
  const shown = useTutor(({ state, terminal, theme }) => {
    const view = terminal?.pager && pagerViewOf(terminal.pager, state.language);
    return (
      view && {
        lines: view.rows.map((row) => paintRow(row, theme)),
        status: pagerStatusRow(view, state.width, theme).text,
      }
    );
  });
  return (
    <>
      <Box flexGrow={1}>
        <Lines lines={shown?.lines ?? []} />
      </Box>
      <Line text={shown?.status ?? ''} />
    </>
  );
}

function paintRow({ isCommand, isCut, number, spans }: PagerRow, theme: Theme): string {
  const text = spans.map((span) => (span.isMatch ? theme.paint('caution', span.text) : span.text)).join('');
  return (
    theme.paint('dim', number) +
    (isCommand ? theme.paint('bold', text) : text) +
    theme.paint('accent', isCut ? '>' : '')
  );
}
