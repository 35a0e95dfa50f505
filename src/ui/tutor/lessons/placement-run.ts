/** The placement test, shown like a lesson beside the cluster of the first screen, in which the learner may try things out. */

import type { Lesson } from '../../../lessons/lesson.ts';
import { optionOrder } from '../../../lessons/option-order.ts';
import { type PlacementTest, skippable } from '../../../lessons/placement.ts';
import type { SaveProblem } from '../../../platform/save-problem.ts';
import { createMemo } from '../memo.ts';
import type { QuestionView } from '../task-view.ts';
import { type Language, textFor } from '../text/language.ts';
import type { ClusterProvider, LessonRun, LessonView } from '../view.ts';

export interface PlacementOptions {
  readonly test: PlacementTest;
  readonly lessons: readonly Lesson[];
  readonly cluster: ClusterProvider;
  /** Decides the order of the options. */
  readonly seed?: number;
  /** @returns the problem if saving failed */
  readonly save: (placed: readonly string[]) => SaveProblem | undefined;
}

export function createPlacementRun({ test, lessons, cluster, save, seed = 1 }: PlacementOptions): LessonRun {
  const { questions, texts } = test;
  let index = 0;
  let answers: Readonly<Record<string, string>> = {};
  let saveProblem: SaveProblem | undefined;
  const skipped = () => skippable(lessons, test, answers);

  const questionAt = (language: Language): QuestionView | undefined => {
    const question = questions[index];
    if (!question) return undefined;
    const { id, options, answer } = question;
    const chosen = answers[id];
    return {
      options: optionOrder({ id: 'placement' }, { id, ask: question }, seed).map((option) => ({
        id: option,
        text: texts[language].options[`${id}/${option}`] ?? option,
        place: options.indexOf(option),
      })),
      chosen,
      answer: chosen === undefined ? undefined : answer,
      explanation: texts[language].notes[id] ?? '',
      isOpen: chosen === undefined,
      seen: '',
      isTest: true,
    };
  };
  const result = (language: Language): string => {
    const { maySkip, nothingToSkip } = textFor(language).learning;
    const titles = skipped().map(({ texts: words }) => `- ${words[language].title}`);
    return titles.length === 0 ? nothingToSkip : `${maySkip}\n\n${titles.join('\n')}`;
  };
  const viewIn = (language: Language): LessonView => {
    const question = questionAt(language);
    return {
      id: 'placement',
      title: texts[language].title,
      stepIndex: index,
      stepCount: questions.length + 1,
      text: question ? (texts[language].steps[questions[index]?.id ?? ''] ?? '') : result(language),
      kind: question ? 'predict' : 'debrief',
      question,
      verdicts: [],
      goals: [],
      shortCut: '',
      remarks: [],
      missing: [],
      changeLog: [],
      hints: [],
      solution: [],
      commands: [],
      canHint: false,
      hintInSeconds: undefined,
      show: [],
      isStepDone: question?.chosen !== undefined,
      subject: '',
      keep: '',
      hasMore: false,
      allGoals: [],
      taskStep: 0,
      stepAfterRepair: undefined,
      hasPicture: false,
      isSolved: false,
      isFinished: question === undefined,
    };
  };
  const lastView = createMemo<LessonView>();

  return {
    id: 'placement',
    get isFinished() {
      return index === questions.length;
    },
    autoplay: { answer: undefined, commands: [] },
    arrival: 'new',
    typedBefore: [],
    get saveProblem() {
      return saveProblem;
    },
    cluster,
    view: (language) => lastView([index, answers, language], () => viewIn(language)),
    next() {
      index = Math.min(index + 1, questions.length);
      if (index === questions.length) saveProblem = save(skipped().map(({ id }) => id));
    },
    back() {
      index = Math.max(index - 1, 0);
    },
    answer(option) {
      const question = questions[index];
      if (question && answers[question.id] === undefined) answers = { ...answers, [question.id]: option };
    },
    hint: () => {},
    peek: () => {},
    nameCause: () => {},
    showMore: () => {},
    component: () => undefined,
    cure: async () => undefined,
    async restart() {
      index = 0;
      answers = {};
    },
    goToGoal: async () => {},
    observe: async () => false,
  };
}
