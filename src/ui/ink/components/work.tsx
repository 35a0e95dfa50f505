/** The places of the working screen. Each gets its size, and selects its own rows. */

import { useTutor } from '../hooks/use-model.ts';
import type { PaneSize } from '../pane.ts';
import { actionRows } from '../work/action.ts';
import { workHeader } from '../work/header.ts';
import type { Away } from '../work/layout.ts';
import { wordsIn } from '../work/lesson-words.ts';
import { shellRows } from '../work/shell-place.ts';
import { drawPicture } from '../work/stillness.ts';
import { inputRows } from '../work/work-layout.ts';
import { Line, Lines, textsOf } from './lines.tsx';

export function WorkHeader() {
  return <Line text={useTutor((model) => workHeader(model).text)} />;
}

export function Picture(size: PaneSize) {
  return <Lines lines={useTutor((model) => drawPicture(model, size))} />;
}

/** The open page of the step's text, with its question and its goals. */
export function Words({ height }: PaneSize) {
  return <Lines lines={useTutor((model) => textsOf(wordsIn(model, height)))} />;
}

/** The shell's output between its rule and the tutor's remark. */
export function Shell(size: PaneSize) {
  return <Lines lines={useTutor((model) => textsOf(shellRows(model, size)))} />;
}

/** What Enter does. */
export function NextAction({ height, away, width }: PaneSize & { readonly away?: Away }) {
  return <Lines lines={useTutor((model) => textsOf(actionRows(model, width, away).slice(-height)))} />;
}

/** The line in which the learner types. */
export function Prompt({ height, width }: PaneSize) {
  return <Lines lines={useTutor((model) => textsOf(inputRows(model, width, height)))} />;
}
