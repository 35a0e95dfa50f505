/**
 * The modes of the tutor, as data: which aids, clock, scene and grading apply. Screens and commands read the policy, and never ask which mode is open.
 * A new mode is a new entry here.
 */

import type { LessonView } from '../modes/lesson/step-view.ts';
import type { Screen } from './screens.ts';
import type { WordCommand } from './tutor-words.ts';

export interface Policy {
  /** The key of the texts that describe this mode, as in the help and the menu. */
  readonly texts: 'exam' | 'lesson' | 'project' | 'review' | 'sandbox' | 'talk';
  /** The tutor's words that work at the prompt. */
  readonly words: readonly WordCommand[];
  /** The few of them that the short help shows, the most useful first. */
  readonly mainWords: readonly WordCommand[];
  /** The coach remarks on a line that went wrong, and names the way out of an unfinished command. */
  readonly hasCoach: boolean;
  /** Hints, verdicts and remarks are printed between the shell's lines. Otherwise, the tutor speaks only in the last row. */
  readonly hasNotes: boolean;
  /** The search and the page's links may open another lesson or screen. */
  readonly canNavigate: boolean;
  /** The drawing of the cluster is shown without `map` or `slowly`. */
  readonly hasScene: boolean;
  /** The scene can be touched, which runs commands. Elsewhere the learner must type them. */
  readonly hasControls: boolean;
  /** The scene is empty until the task is solved. */
  readonly withholdsScene: boolean;
  /** The header shows the cluster's simulated time, or the real time that is left. */
  readonly clock: 'countdown' | 'simulated';
  /** The header offers `help`. Otherwise it needs its room for the task's context and the countdown, and `help` stands above the prompt. */
  readonly hasHelpInHeader: boolean;
  /** When goals are checked. With `atEnd`, the learner sees no result meanwhile, and `exit` asks to hand the work in. With `onTry`, other clusters judge the learner's files. */
  readonly grading: 'atEnd' | 'continuous' | 'none' | 'onTry';
  /** The cluster, the step and the output are saved, so that the learner can come back to them. */
  readonly isSaved: boolean;
  /** New terms of the glossary are marked in the text, or explained below it. */
  readonly explainsTerms: boolean;
  /** The task can be given up: `skip` records that, and goes to its end. */
  readonly canSkip: boolean;
  /** The line above the prompt and the page's buttons offer hints and the solution. Otherwise they say how to pass on the task. */
  readonly offersHelp: boolean;
  /** The task was graded in an exam. Nothing is recorded, so no aid warns that it counts as help, and leaving leads to the exam's result. */
  readonly isAfterExam: boolean;
  /** The last hint names `undo` and `restart`. */
  readonly suggestsUndo: boolean;
  /** A script types the commands and goes from lesson to lesson. */
  readonly isScripted: boolean;
}

const everywhere = ['zoom', 'copy', 'filter', 'mouse', 'language', 'help', 'quit'] as const;
const aboutCluster = ['slowly', 'map', 'trace', 'xray', 'timeline', 'pause', 'speed', 'word', 'attach'] as const;
const aboutTask = ['next', 'back', 'hint', 'solution', 'goal', 'more', 'skip', 'study', 'restart'] as const;

const lesson: Policy = {
  texts: 'lesson',
  words: [...everywhere, ...aboutCluster, ...aboutTask, 'undo', 'lessons', 'skills'],
  mainWords: ['hint', 'solution', 'back', 'undo', 'slowly', 'xray', 'word', 'lessons', 'quit'],
  hasCoach: true,
  hasNotes: true,
  canNavigate: true,
  hasScene: true,
  hasControls: false,
  withholdsScene: false,
  clock: 'simulated',
  hasHelpInHeader: true,
  grading: 'continuous',
  isSaved: true,
  explainsTerms: true,
  canSkip: false,
  offersHelp: true,
  isAfterExam: false,
  suggestsUndo: true,
  isScripted: false,
};

/** A term's explanation may be the very thing to recall. An exercise may be an incident, which cannot be undone. */
const exercise: Policy = {
  ...lesson,
  mainWords: ['hint', 'solution', 'goal', 'skip', 'study', 'skills', 'quit'],
  isSaved: false,
  explainsTerms: false,
  canSkip: true,
  suggestsUndo: false,
  withholdsScene: true,
};

/** A page of text before or after the exercises, with a prompt below it. */
const textPage: Policy = {
  ...lesson,
  mainWords: ['skills', 'lessons', 'quit'],
  hasScene: false,
  isSaved: false,
  explainsTerms: false,
};

const sandbox: Policy = {
  ...lesson,
  texts: 'sandbox',
  words: [...everywhere, ...aboutCluster, 'undo', 'faults', 'sandboxMenu', 'lessons', 'skills'],
  mainWords: ['faults', 'undo', 'slowly', 'map', 'xray', 'sandboxMenu', 'lessons', 'quit'],
  hasControls: true,
  grading: 'none',
};

/** The learner's files are kept instead of the cluster, which is made from them. */
const projectOfManifests: Policy = {
  ...lesson,
  texts: 'project',
  words: [...lesson.words, 'try', 'look', 'useSolution'],
  mainWords: ['try', 'look', 'goal', 'hint', 'solution', 'lessons', 'quit'],
  grading: 'onTry',
  isSaved: false,
  suggestsUndo: false,
};

export const POLICIES = {
  lesson,
  /** The first lesson of a chapter, which explains a mechanism. */
  opener: { ...lesson, hasControls: true },
  /** A link has opened the lesson at one of its steps. The script has done the earlier tasks, so nothing counts as progress. */
  linked: { ...lesson, hasControls: true, isSaved: false },
  sandbox,
  exercise,
  textPage,
  project: {
    ...projectOfManifests,
    words: [...projectOfManifests.words, 'output'],
    mainWords: ['try', 'look', 'output', 'goal', 'hint', 'solution', 'lessons', 'quit'],
  },
  projectOfManifests,
  /** The placement measures what the learner knows, so it offers no hints. */
  placement: { ...exercise, mainWords: ['goal', 'skip', 'lessons', 'quit'], offersHelp: false },
  /** The audience hears hints and verdicts from the speaker. */
  talk: {
    ...lesson,
    texts: 'talk',
    words: [...everywhere, ...aboutCluster, 'faults', 'lessons'],
    mainWords: ['faults', 'slowly', 'xray', 'zoom'],
    hasCoach: false,
    hasNotes: false,
    hasControls: true,
    grading: 'none',
    isSaved: false,
    explainsTerms: false,
    isScripted: true,
  },
  /** The scene would show the fault, and the search would lead to the lessons that the tasks come from. */
  exam: {
    ...lesson,
    texts: 'exam',
    words: [...everywhere, 'next', 'back'],
    mainWords: ['next', 'back', 'zoom', 'quit'],
    hasCoach: false,
    canNavigate: false,
    hasScene: false,
    clock: 'countdown',
    hasHelpInHeader: false,
    grading: 'atEnd',
    isSaved: false,
  },
  /** The tasks of an exam name no picture, and one that is guessed from their goals misleads. */
  review: {
    ...lesson,
    texts: 'review',
    mainWords: ['goal', 'solution', 'undo', 'restart', 'xray', 'study', 'quit'],
    isSaved: false,
    explainsTerms: false,
    isAfterExam: true,
    hasScene: false,
  },
  /** The screens without a prompt: the first screen, the lists, and the pages around an exam. */
  browsing: { ...sandbox, words: [], mainWords: [], hasCoach: false, hasControls: false, isSaved: false },
} as const satisfies Readonly<Record<string, Policy>>;

export function policyOf(screen: Screen, open: LessonView | undefined): Policy {
  if (screen === 'lesson' && open?.project)
    return POLICIES[open.project.hasPrograms ? 'project' : 'projectOfManifests'];
  if (screen === 'lesson' && open?.isReview) return POLICIES.review;
  if (screen === 'lesson' && open?.isLinked) return POLICIES.linked;
  if (screen === 'lesson') return POLICIES[open?.place?.mode ?? (open?.isOpener ? 'opener' : 'lesson')];
  if (screen === 'textPage') return POLICIES.textPage;
  return screen === 'sandbox' || screen === 'talk' || screen === 'exam' ? POLICIES[screen] : POLICIES.browsing;
}
