/** The screen while a cluster is set up: what can be read already, and a line of progress. */

import type { Preview, PreviewedStep } from '../../../lessons/texts/preview.ts';
import type { TutorState } from '../../tutor/app/statechart/state.ts';
import { block, neutraliseLine, toWidth } from '../../words/line.ts';
import { composeMarkdown } from '../../words/markdown-lines.ts';
import type { Theme } from '../theme.ts';
import { findingRows, layoutOf, pageSizeIn, pictureRowsOf, type ScreenSize, textWidthOf } from './layout.ts';
import { paginate, spaced } from './pages.ts';

export function previewLines(
  { step, text, title }: Preview,
  state: Pick<TutorState, 'language' | 'message' | 'sticky'> & ScreenSize,
  theme: Theme,
): string[] {
  const { height, language, message, sticky, width } = state;
  const lines = step
    ? firstPage(text[language], step, state, theme)
    : ['', ...composeMarkdown(text[language], textWidthOf(state), theme)];
  return [
    theme.paint('heading', neutraliseLine(title[language])),
    ...block(lines, width - 1, Math.max(0, height - 2)),
    theme.paint('accent', neutraliseLine(message.replaceAll('`', '') || sticky)),
  ].map((line) => toWidth(` ${line}`, width));
}

/** Places the text as the working screen will, if the question or the goal has its usual height. */
function firstPage(markdown: string, step: PreviewedStep, size: ScreenSize, theme: Theme): string[] {
  const taskRows = (step.options > 0 ? step.options + 1 : 0) + (step.isTask ? 1 + findingRows : 0);
  const picture = pictureRowsOf(size);
  const pageSize = pageSizeIn(size, { pictureRows: picture, taskRows });
  const [page, ...later] = paginate(markdown, pageSize, theme);
  if (!page) return [];
  const { rows } = size.isLarge ? spaced(page, pageSize.lastRows) : page;
  const words = rows.length + (later.length === 0 ? taskRows : 0);
  const { top } = layoutOf(size, { picture, words, action: 1, prompt: 1 }).words;
  const lines = rows.map(({ command, text }) => (command?.isFirstRow ? text.replace('$', ' ') : text));
  return [...Array<string>(top - 1).fill(''), ...lines];
}
