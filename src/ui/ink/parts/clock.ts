/** Paints the simulated time in a header. */

import type { ClockView } from '../../cluster/time/cluster-clock.ts';
import type { Text } from '../../tutor/app/text/text.ts';
import { clockCell } from '../../tutor/app/views/header.ts';
import { paintCell } from '../blocks/terminal-lines.ts';
import type { Theme } from '../theme.ts';

export function composeClock(clock: ClockView, theme: Theme, text: Text): string {
  return paintCell(clockCell(clock, text), theme);
}
