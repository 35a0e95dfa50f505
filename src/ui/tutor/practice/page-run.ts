/** A page before or after the exercises, shown like the last step of a lesson. */
import { createMemo } from '../memo.ts';
import type { Language } from '../text/language.ts';
import type { ClusterProvider, LessonRun, LessonView } from '../view.ts';
import type { PracticeView } from './practice-view.ts';

export interface Page extends Pick<PracticeView, 'following'> {
  readonly title: string;
  /** Markdown. */
  readonly paragraphs: readonly string[];
}

export type PageIn = (language: Language) => Page;

const nothing = () => {};

/** @param cluster  for the prompt below the page */
export function createPageRun(series: string, pageIn: PageIn, cluster: ClusterProvider): LessonRun {
  const lastView = createMemo<LessonView>();
  return {
    ...{ id: series, cluster, isFinished: true, arrival: 'new', typedBefore: [], saveProblem: undefined },
    autoplay: { answer: undefined, commands: [] },
    view: (language) => lastView([language], () => viewOf(series, pageIn(language))),
    ...{ next: nothing, back: nothing, answer: nothing, hint: nothing, peek: nothing },
    ...{ nameCause: nothing, showMore: nothing },
    component: () => undefined,
    cure: async () => undefined,
    restart: async () => {},
    goToGoal: async () => {},
    observe: async () => false,
  };
}

function viewOf(series: string, { following, paragraphs, title }: Page): LessonView {
  return {
    ...{ id: series, title, subject: '', text: paragraphs.join('\n\n'), keep: '', shortCut: '' },
    ...{ kind: 'debrief', stepIndex: 0, stepCount: 1, taskStep: 0, stepAfterRepair: undefined },
    ...{ question: undefined, verdicts: [], goals: [], allGoals: [], remarks: [], missing: [], changeLog: [] },
    ...{ hints: [], solution: [], commands: [], canHint: false, hintInSeconds: undefined, needsHelp: false },
    ...{ show: [], hasPicture: false, hasMore: false, isStepDone: true, isSolved: false, isFinished: true },
    practice: { series, canSkip: false, following },
  };
}
