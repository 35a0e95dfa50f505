/** Puts the view of an open lesson together. It reads only its facts, so they are also the key of the view's cache. */

import type { LessonPlay } from '../../../../../lessons/run/lesson-play.ts';
import type { NextPart } from '../../../../../lessons/run/line-work.ts';
import type { Recheck } from '../../../../../lessons/run/recheck.ts';
import type { RunState } from '../../../../../lessons/run/run-state.ts';
import type { Language } from '../../../../../sim/lib/language.ts';
import { memoizeLast } from '../../../../../sim/lib/memoize-last.ts';
import { needsKeyboard } from '../../../prompt/shell/task-words.ts';
import type { Mode } from '../mode.ts';
import type { EndPage } from '../view/ending.ts';
import type { PlayReport } from '../view/lesson-end.ts';
import { framed } from '../view/lesson-frame.ts';
import { viewOf, withoutAnswers } from '../view/lesson-view.ts';
import { commandsRunAt } from '../view/own-demo.ts';
import type { LessonView, StepView } from '../view/step-view.ts';
import type { Extension, PlayFacts } from './options.ts';

export interface ViewFacts extends Omit<PlayFacts, 'hasBegun'> {
  readonly run: LessonPlay;
  readonly state: RunState;
  /** Differs whenever something else that the run or the extension reads may have changed, such as the cluster. */
  readonly revision: string;
  readonly mode: Mode;
  readonly extension: Extension | undefined;
  readonly language: Language;
  readonly showsMore: boolean;
  /** The learner follows a speaker who is at this step. */
  readonly isFollowing: boolean;
  readonly holdsClock: boolean;
  /** Whether the time of a `sleep` is passing; undefined where the learner types it. */
  readonly isWatching: boolean | undefined;
  /** The solution as it was fitted to the learner's cluster. */
  readonly fitted: readonly string[] | undefined;
  readonly newTerms: readonly string[] | undefined;
  /** The lines from before this visit, or from before the last edit of the lesson. */
  readonly typedEarlier: readonly string[];
  /** For the author, above the text. Markdown. */
  readonly warning: string;
  readonly ending: PlayReport;
  readonly endPage: EndPage | undefined;
  readonly recheck: Recheck | undefined;
}

const lastNeed = memoizeLast<boolean>();

export function wholeViewOf(facts: ViewFacts): LessonView {
  const { extension, holdsClock, isWatching, language, mode, newTerms = [], run, state, warning } = facts;
  const ofRun = viewOf(run, state.farthest, language, facts.fitted);
  const isChained = mode.policy.chainsCommands && !ofRun.ranBefore?.length;
  const place = { lesson: run.lesson, stepIndex: ofRun.stepIndex, language, isSecret: ofRun.isSecret === true };
  const step = {
    ...(facts.isFollowing || run.timeline.experiment ? withoutAnswers(ofRun) : ofRun),
    ...(holdsClock && { holdsClock }),
    ...(isWatching !== undefined && { isWatching, nextParts: nextPartsOf(ofRun, run) }),
    ...(isChained && { ranBefore: commandsRunAt(run, facts.typedEarlier) }),
    ...(mode.policy.composes === 'everyTask' && {
      needsKeyboard: lastNeed([run.lesson, place.stepIndex, language, place.isSecret], () => needsKeyboard(place)),
    }),
    newTerms,
  };
  const end = { ...facts.ending, page: facts.endPage, recheck: facts.recheck };
  const { text, ...rest } = framed(step, run, language, facts.showsMore, end);
  const view = { ...rest, mode, text: warning === '' ? text : `> ${warning}\n\n${text}` };
  const hasBegun = run.prepared.shell.history().length > 0 || run.hasOwnChange();
  return extension?.viewOf(view, language, { ...facts, hasBegun }) ?? view;
}

/** The run follows only the commands whose progress it tells, and only in the lesson's own cluster. */
function nextPartsOf({ commands, progress = [] }: StepView, run: LessonPlay): (NextPart | undefined)[] {
  // Dividing a command loads the shell, which the first screen must not wait for.
  const hasSleep = (index: number) => commands[index]?.includes('sleep ') === true;
  return run.timeline.isAway ? [] : progress.map((_, index) => (hasSleep(index) ? run.nextPartOf(index) : undefined));
}
