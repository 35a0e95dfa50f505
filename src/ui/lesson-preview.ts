/**
 * The frame shown while a linked lesson is being opened: the text of its first step, so that the learner reads while the simulator loads and the
 * cluster starts. Like the first frame, it is plain ANSI text.
 */
import { builtInLesson, builtInLessonHeads } from '../lessons/start/build-output.ts';
import { block, wrap } from '../tutor/line.ts';
import { loadProgress, progressPath } from '../tutor/saving/progress-file.ts';
import { createState, smallestScreen } from '../tutor/state.ts';
import { textFor } from '../tutor/text/language.ts';
import type { FirstFrame } from './first-frame.ts';
import { geometryOf } from './work/geometry.ts';
import { markdownRows } from './work/pages.ts';

/** @returns the lines of the frame; none for an unknown lesson, or in a terminal that is too small */
export function lessonPreview(id: string, options: FirstFrame, width: number, height: number): string[] {
  const { files, directory, theme, language } = options;
  const head = builtInLessonHeads(files)?.find((each) => each.id === id);
  if (!head || width < smallestScreen.width || height < smallestScreen.height) return [];
  const { steps, texts } = builtInLesson(files, head);
  const text = textFor(language);
  const { progress } = loadProgress(files, progressPath(directory), { putAside: false });
  const isResumed = (progress.lessons[id]?.step ?? 0) > 0;
  const markdown = isResumed ? '' : (texts[language].steps[steps[0]?.id ?? ''] ?? '');
  const footer = wrap(text.lesson.preparing, width - 2).map((line) => ` ${theme.paint('dim', line)}`);
  // Where the lesson will show it, so that the lines do not move under the reader's eyes.
  const { isWide, textWidth } = geometryOf({
    screen: 'lesson',
    lesson: undefined,
    state: { ...createState(language), width, height },
  });
  const rows = markdownRows(markdown, textWidth, theme).map((row) => ` ${row.text}`);
  const { subject, title } = texts[language];
  const header = ` ${theme.paint('heading', title)}${subject === '' ? '' : theme.paint('dim', ` · ${subject}`)}`;
  const lines = [header, ...(isWide ? [''] : []), ...rows];
  return [...block(lines, width, height - footer.length), ...footer];
}
