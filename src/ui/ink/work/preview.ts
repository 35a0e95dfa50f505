/** The screen while a cluster is set up: what can be read already, and a line of progress. */

import { commandsIn } from '../../../lessons/texts/commands-in.ts';
import type { Preview, PreviewedStep } from '../../../lessons/texts/preview.ts';
import type { TutorState } from '../../tutor/app/statechart/state.ts';
import { firstLineOf } from '../../tutor/prompt/shell/long-commands.ts';
import { block, neutraliseLine, toWidth, wrap } from '../../words/line.ts';
import { composeMarkdown } from '../../words/markdown-lines.ts';
import type { Theme } from '../theme.ts';
import { fitsSideBySide, layoutOf, outputShareOf, type ScreenSize } from './layout.ts';
import { pageSizeIn, textWidthOf } from './page-size.ts';
import { paginate, spaced } from './pages.ts';

/** The margins, and `Enter ▸ ` before a command. */
const besideCommand = 10;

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

/** Places the text as the working screen will, if the question has its usual height. */
function firstPage(markdown: string, step: PreviewedStep, size: ScreenSize, theme: Theme): string[] {
  const isBeside = fitsSideBySide(size, step.hasMechanism);
  const commands = commandsIn(markdown).map((line) => wrap(firstLineOf(line), size.width - besideCommand).length);
  const taskRows = step.options > 0 ? step.options + 1 : 0;
  const pageSize = pageSizeIn(size, {
    scene: isBeside ? 'beside' : 'below',
    output: commands.length > 0 || step.isTask ? 'working' : 'reading',
    commandRows: Math.max(1, ...commands),
    solutionRows: 1,
    taskRows,
  });
  const [page, ...later] = paginate(markdown, pageSize, theme);
  if (!page) return [];
  const { rows } = size.isLarge ? spaced(page, pageSize.lastRows) : page;
  const toDo = 1 + Math.max(1, ...commands) + (later.length === 0 ? taskRows : 0);
  const { top } = layoutOf(size, {
    isSideBySide: isBeside,
    text: [rows.length, rows.length],
    scene: { rowsIn: (room) => room, wanted: 0, kept: 1 },
    output: { all: 0, latest: 0, share: 1 + outputShareOf(size) },
    toDo: { now: toDo, planned: toDo },
    prompt: 1,
  }).text;
  const lines = rows.map(({ command, text }) => (command?.isFirstRow ? text.replace('$', ' ') : text));
  return top > 0 ? ['', ...lines] : lines;
}
