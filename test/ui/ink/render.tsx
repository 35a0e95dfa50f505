/** Renders the tutor at its own size, without a terminal. ink-testing-library always has 100 columns. */
import { renderToString } from 'ink';
import { App } from '../../../src/ui/ink/screens/app.tsx';
import type { TerminalApp } from '../../../src/ui/ink/terminal-app.ts';

/** @returns the whole frame, one string per row, with colours */
export function frameOf(app: Pick<TerminalApp, 'model' | 'tutor'>): string[] {
  return renderToString(<App app={app} />, { columns: app.model().state.width }).split('\n');
}
