/**
 * The modes of the tutor, as data: which aids, clock, scene and grading apply. Screens and commands read the policy, and never ask which mode is open.
 * A new mode is a new entry here. `modes/lesson/mode.ts` chooses that of a lesson.
 */

import type { Screen } from './screens.ts';
import type { WordCommand } from './tutor-words.ts';

export interface Policy {
  /** The key of the texts that describe this mode, as in the help and the menu. */
  readonly texts: 'exam' | 'lesson' | 'project' | 'review' | 'sandbox' | 'talk';
  /** The tutor's words that work at the prompt. */
  readonly words: readonly WordCommand[];
  /** The few of them that the short help shows, the most useful first. */
  readonly mainWords: readonly WordCommand[];
  /** They take the place of `mainWords` in a lesson of level 1. */
  readonly beginnerWords?: readonly WordCommand[];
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
  /** For which tasks a command can be composed by tapping. With `everyTask`, a task that cannot says that it needs a keyboard. */
  readonly composes: 'everyTask' | 'never' | 'unlessSecret';
  /** The scene is empty until the task is solved. */
  readonly withholdsScene: boolean;
  /** If the lesson names no picture, one is guessed from its goals. Otherwise the scene shows what the learner has made. */
  readonly guessesPicture: boolean;
  /** The picture explains a mechanism, so it gets more room than the text, and than remarks on how a command is typed. */
  readonly isPictureFirst: boolean;
  /** The header shows the cluster's simulated time, or the real time that is left. */
  readonly clock: 'countdown' | 'simulated';
  /** The header offers `help`. Otherwise it needs its room for the task's context and the countdown, and `help` stands above the prompt. */
  readonly hasHelpInHeader: boolean;
  /** When goals are checked. With `atEnd`, the learner sees no result meanwhile, and `exit` asks to hand the work in. With `onTry`, other clusters judge the learner's files. */
  readonly grading: 'atEnd' | 'continuous' | 'none' | 'onTry';
  /** The cluster, the step and the output are saved, so that the learner can come back to them. */
  readonly isSaved: boolean;
  /** The step and the success count as the learner's progress. */
  readonly recordsProgress: boolean;
  /** It opens at its end once it is finished, which is no new success. */
  readonly succeedsOnce: boolean;
  /** The result, with the help that it needed, rates the learner's skills. */
  readonly ratesSkills: boolean;
  /** The lesson is visited at one of its steps: the page's address names that step, and no list leads back to it. */
  readonly isVisit: boolean;
  /** After a change, the tutor looks for what it has destroyed. */
  readonly findsSetbacks: boolean;
  /** A change at a step that shows something is an experiment, and each step has its own cluster. */
  readonly hasTimeline: boolean;
  /** Enter plays a step's `sleep` as a watch. Otherwise it offers every command as it is written. */
  readonly watchesSleep: boolean;
  /** Time stands still until the speaker lets it run. */
  readonly startsPaused: boolean;
  /** Each command builds on those before, so it is due each time that it stands in the text, and again after `undo`. */
  readonly chainsCommands: boolean;
  /** A slide without a heading gets the title of the lesson. */
  readonly titlesSlides: boolean;
  /** New terms of the glossary are marked in the text, or explained below it. */
  readonly explainsTerms: boolean;
  /** The task can be given up: `skip` records that, and goes to its end. */
  readonly canSkip: boolean;
  /** The line above the prompt and the page's buttons offer hints and the solution. Otherwise they say how to pass on the task. */
  readonly offersHelp: boolean;
  /** The task was graded in an exam. Nothing is recorded, so no aid warns that it counts as help, and leaving leads to the exam's result. */
  readonly isAfterExam: boolean;
  /** Until the task is solved, `why` warns first, and then counts as help. */
  readonly guardsWhy: boolean;
  /** The last hint names `undo` and `restart`. */
  readonly suggestsUndo: boolean;
  /** A script types the commands and goes from lesson to lesson. */
  readonly isScripted: boolean;
}

const everywhere = ['zoom', 'copy', 'filter', 'mouse', 'language', 'help', 'quit'] as const;
const aboutCluster = ['slowly', 'map', 'trace', 'xray', 'timeline', 'pause', 'speed', 'word', 'attach'] as const;
const aboutTask = ['next', 'back', 'hint', 'solution', 'goal', 'more', 'skip', 'study', 'restart'] as const;
const beginnerWords = ['hint', 'back', 'undo', 'word', 'lessons', 'quit'] as const;

const lesson: Policy = {
  texts: 'lesson',
  words: [...everywhere, ...aboutCluster, ...aboutTask, 'undo', 'lessons', 'skills'],
  mainWords: ['hint', 'solution', 'back', 'undo', 'slowly', 'xray', 'word', 'lessons', 'quit'],
  hasCoach: true,
  hasNotes: true,
  canNavigate: true,
  hasScene: true,
  hasControls: false,
  composes: 'never',
  withholdsScene: false,
  guessesPicture: true,
  isPictureFirst: false,
  clock: 'simulated',
  hasHelpInHeader: true,
  grading: 'continuous',
  isSaved: true,
  recordsProgress: true,
  succeedsOnce: false,
  ratesSkills: true,
  isVisit: false,
  findsSetbacks: true,
  hasTimeline: true,
  watchesSleep: true,
  startsPaused: false,
  chainsCommands: false,
  titlesSlides: false,
  explainsTerms: true,
  canSkip: false,
  offersHelp: true,
  isAfterExam: false,
  guardsWhy: true,
  suggestsUndo: true,
  isScripted: false,
};

/** A term's explanation may be the very thing to recall. An exercise may be an incident, which cannot be undone. */
const exercise: Policy = {
  ...lesson,
  mainWords: ['hint', 'solution', 'goal', 'skip', 'study', 'skills', 'quit'],
  isSaved: false,
  hasTimeline: false,
  recordsProgress: false,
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

/**
 * The learner's files are kept instead of the cluster, which is made from them, and are tried in fresh clusters. A project is made over many visits,
 * so the help of one visit rates no skill.
 */
const projectOfManifests: Policy = {
  ...lesson,
  texts: 'project',
  words: [...lesson.words, 'try', 'look', 'useSolution'],
  mainWords: ['try', 'look', 'goal', 'hint', 'solution', 'lessons', 'quit'],
  grading: 'onTry',
  isSaved: false,
  ratesSkills: false,
  succeedsOnce: true,
  hasTimeline: false,
  watchesSleep: false,
  guessesPicture: false,
  guardsWhy: false,
  suggestsUndo: false,
};

/** The script has done the tasks before a linked step, so nothing counts as progress. */
export const AT_LINKED_STEP = {
  hasControls: true,
  composes: 'unlessSecret',
  isSaved: false,
  recordsProgress: false,
  ratesSkills: false,
  isVisit: true,
} satisfies Partial<Policy>;

/** A talk breaks things on purpose, and returns to its script by itself. */
export const DURING_TALK = {
  isSaved: false,
  recordsProgress: false,
  ratesSkills: false,
  findsSetbacks: false,
  hasTimeline: false,
  watchesSleep: false,
  startsPaused: true,
} satisfies Partial<Policy>;

export const POLICIES = {
  lesson: { ...lesson, beginnerWords },
  /** The first lesson of a chapter, which explains a mechanism. */
  opener: {
    ...lesson,
    beginnerWords,
    hasControls: true,
    composes: 'unlessSecret',
    isPictureFirst: true,
  },
  /** A user's own Markdown file or shell script. It has no task, and a step may have neither a heading nor a comment. */
  demo: { ...lesson, beginnerWords, hasTimeline: false, watchesSleep: false, chainsCommands: true, titlesSlides: true },
  /** An incident cannot be undone. */
  incident: {
    ...lesson,
    mainWords: ['goal', 'hint', 'solution', 'map', 'xray', 'timeline', 'lessons', 'quit'],
    hasTimeline: false,
    suggestsUndo: false,
  },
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
    ...DURING_TALK,
    texts: 'talk',
    words: [...everywhere, ...aboutCluster, 'faults', 'lessons'],
    mainWords: ['faults', 'slowly', 'xray', 'zoom'],
    hasCoach: false,
    hasNotes: false,
    hasControls: true,
    grading: 'none',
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
    recordsProgress: false,
    ratesSkills: false,
    explainsTerms: false,
    isAfterExam: true,
    hasTimeline: false,
    guardsWhy: false,
    hasScene: false,
  },
  /** The screens without a prompt: the first screen, the lists, and the pages around an exam. */
  browsing: { ...sandbox, words: [], mainWords: [], hasCoach: false, hasControls: false, isSaved: false },
} as const satisfies Readonly<Record<string, Policy>>;

/** @param open  the open lesson, whose mode was chosen when it opened */
export function policyOf(screen: Screen, open: { readonly mode: { readonly policy: Policy } } | undefined): Policy {
  const own = open?.mode.policy;
  if (screen === 'lesson') return own ?? POLICIES.lesson;
  if (screen === 'talk') return own?.isScripted ? own : POLICIES.talk;
  return screen === 'sandbox' || screen === 'textPage' || screen === 'exam' ? POLICIES[screen] : POLICIES.browsing;
}
