/** The text and the next action of the open screen, be it a lesson, a page of text, the sandbox or an exam. */
import { taskMarkdown } from '../../modes/exam/sentences.ts';
import { type WayOut, wayOutOf } from '../../modes/lesson/notes/way-out.ts';
import { commandOnOffer, isLastPage } from '../../modes/lesson/step.ts';
import { onEnter, type ToDo, toDoOf } from '../../modes/lesson/to-do.ts';
import { splitQuestion } from '../../modes/lesson/view/sentences.ts';
import type { ViewModel } from './view-model.ts';

export type NextAction = ToDo | WayOut;

export function nextActionOf(model: ViewModel): NextAction | undefined {
  const { following, screen, state } = model;
  const words = model.text.prompt;
  const { page, pages } = state.reading;
  const wayOut = wayOutOf(model);
  if (wayOut) return wayOut;
  if (state.isSlowly || model.cluster.slowly?.isBeforeOutcome) return inReplay(model);
  if (screen === 'sandbox') {
    const line = commandOnOffer(model);
    return line === undefined ? undefined : { kind: 'command', line };
  }
  if (model.exam?.openTask)
    return pages.length > 1 ? onEnter(words.otherPage(state.exam.top + 1, pages.length)) : undefined;
  if (screen !== 'textPage') return toDoOf(model);
  return onEnter(isLastPage(state) ? (following?.title ?? words.toList) : words.readOn(page + 1, pages.length));
}

/** The prompt stays usable, and a line in it takes Enter. */
function inReplay({ cluster, terminal, text: { prompt } }: ViewModel): NextAction {
  const hop = cluster.slowly?.isAtLastHop ? prompt.endReplay : prompt.step.slowly;
  return { kind: 'enter', label: terminal?.editor.line ? prompt.runIt : hop, onEsc: prompt.skipReplay };
}

/** @returns the text of the open step without its question, or of the open task or page */
export function markdownOf(model: ViewModel): string {
  const { exam, lesson, state, textPage } = model;
  const task = exam?.openTask;
  if (task) return taskMarkdown(task, state.language);
  return lesson?.question ? splitQuestion(lesson.text)[0] : ((lesson ?? textPage)?.text ?? '');
}
