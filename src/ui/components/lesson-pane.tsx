/** The text of the current step, with its question, goals and hints. */
import { useLayoutEffect } from 'react';
import { placeOf } from '../../tutor/scene.ts';
import { cutsOff } from '../../tutor/shell/scrollback.ts';
import type { UiState } from '../../tutor/state.ts';
import type { Text } from '../../tutor/text/en.ts';
import type { LessonView } from '../../tutor/view.ts';
import { useScene } from '../hooks/use-scene.ts';
import { shownKey } from '../input/keymap.ts';
import { composeLessonText } from '../parts/lesson-text.ts';
import { inside, type PaneFrame } from '../parts/pane.ts';
import { Pane } from './pane.tsx';

export function LessonPane({ lesson, ...frame }: PaneFrame & { readonly lesson: LessonView }) {
  const scene = useScene();
  const { state, text, theme } = scene;
  const { isLarge, isPresented, scroll, stage } = state;
  const room = inside(frame.width, frame.height);
  const { lines, first, remark } = composeLessonText(
    isPresented ? onStage(lesson) : withCutQuotes(lesson, state),
    scroll.lesson,
    room.width,
    room.height,
    theme,
    text,
    placeOf(scene),
    isPresented ? { ...stage, next: nextOnStage(state, text) } : undefined,
  );
  // The requested position may be beyond the end of the text; the next scroll key continues from the visible one.
  useLayoutEffect(() => {
    scroll.drawn.lessonTop = first;
  });
  // In large print, separate lines by empty ones if there is space.
  const isSpread = isLarge && lines.length * 2 <= room.height + 1;
  return <Pane {...frame} remark={remark} lines={isSpread ? lines.flatMap((line) => [line, '']) : lines} />;
}

function withCutQuotes(lesson: LessonView, { terminal }: UiState): LessonView {
  const quotes = [lesson.question, ...lesson.verdicts].flatMap((each) => each?.seen || []);
  return { ...lesson, cutQuotes: quotes.filter((quote) => cutsOff(terminal.scrollback, quote)) };
}

/** A presentation shows questions and answers only at their own step. */
function onStage(lesson: LessonView): LessonView {
  return { ...lesson, question: lesson.kind === 'predict' ? lesson.question : undefined, verdicts: [], newTerms: [] };
}

function nextOnStage({ focus }: UiState, text: Text): string {
  return focus === 'shell'
    ? text.present.toScript(shownKey('beatForward', 'shell'))
    : text.lesson.readNext(shownKey('beatForward', 'presented'));
}
