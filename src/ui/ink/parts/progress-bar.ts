/** `███░░░░░░`, for lessons that are done and skills that are solid. */
import type { Theme } from '../theme.ts';

/** Any progress fills at least one cell. */
export function progressBar(done: number, all: number, width: number, theme: Theme): string {
  const full = all === 0 ? 0 : Math.ceil((width * done) / all);
  return theme.paint('good', '█'.repeat(full)) + theme.paint('dim', '░'.repeat(width - full));
}
