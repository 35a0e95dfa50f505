/** Lines that are already fitted and painted. Each is a memoised `<Text>`, so that React skips those that did not change. */

import { Box, Text } from 'ink';
import { memo } from 'react';
import { neutralise } from '../../words/line.ts';
import type { Row } from '../rows.ts';

export const Line = memo(function Line({ text }: { readonly text: string }) {
  // Ink gives an empty text no height, and it lets some escape sequences pass.
  return <Text wrap="truncate-end">{text === '' ? ' ' : neutralise(text, true)}</Text>;
});

export function Lines({ lines }: { readonly lines: readonly string[] }) {
  return (
    <Box flexDirection="column">
      {lines.map((text, row) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a line is identified by its row
        <Line key={row} text={text} />
      ))}
    </Box>
  );
}

export function Rows({ rows }: { readonly rows: readonly Row[] }) {
  return <Lines lines={textsOf(rows)} />;
}

export function textsOf(rows: readonly Row[]): string[] {
  return rows.map(({ text }) => text);
}
