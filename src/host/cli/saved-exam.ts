/** Saves and continues the plain exam of a person at a terminal. */

import type { ExamLibrary } from '../../lessons/exam/library.ts';
import type { ExamPlan } from '../../lessons/exam/plan.ts';
import { enter } from '../../lessons/start/prepare.ts';
import type { Text } from '../../ui/tutor/app/text/text.ts';
import { readWord } from '../../ui/tutor/core/tutor-words.ts';
import { describeExamNotice, describeSitting } from '../../ui/tutor/modes/exam/sentences.ts';
import type { ExamStore } from '../../ui/tutor/saving/exam/exam-store.ts';
import { isContinuedBy, isGraded } from '../../ui/tutor/saving/exam/sitting-file.ts';
import { beginSaved, openSaved, type SittingSaver } from '../../ui/tutor/saving/exam/sitting-saver.ts';
import { exitOnSignals } from '../nodejs/conversation.ts';
import { ask } from './ask.ts';
import { exitStatus } from './command.ts';
import type { ShellHost } from './interactive-shell.ts';

const checkEveryMs = 200;

export interface SavedExamContext {
  readonly store: ExamStore;
  readonly text: Text;
  readonly say: (...lines: readonly string[]) => void;
}

/** Asks before it replaces the last sitting. @returns undefined after Ctrl-C or Ctrl-D, or if it cannot be opened */
export async function chooseSitting(
  plan: ExamPlan,
  library: ExamLibrary,
  { say, store, text }: SavedExamContext,
): Promise<SittingSaver | undefined> {
  const last = store.refresh();
  if (!last) return beginSaved(store, library, plan);
  if (isContinuedBy(last, plan)) return openSaved(store, library);
  say(describeSitting(last, text.exam));
  const answer = await ask(isGraded(last) ? text.exam.askToOpen : text.exam.askToReplace);
  if (answer === undefined) return undefined;
  // Another tutor may have begun an exam while the question was open.
  if (store.refresh()?.id !== last.id) return chooseSitting(plan, library, { say, store, text });
  const isYes = /^(y|yes|s|s[ií])$/i.test(answer.trim());
  const opensLast = isGraded(last) ? isYes : !isYes;
  return opensLast ? openSaved(store, library) : beginSaved(store, library, plan);
}

/** Saves the sitting from now on, also when a signal ends the process. @returns the host, which also knows `quit` */
export function withSaving(host: ShellHost, saver: SittingSaver, context: SavedExamContext): ShellHost {
  const saveIfDue = () => {
    saver.saveIfDue();
    sayNotices(context);
  };
  exitOnSignals();
  process.once('exit', (status) => status === exitStatus.bug || saver.save());
  setInterval(saveIfDue, checkEveryMs).unref();
  return {
    ...host,
    take(line, isOutermost) {
      const isQuit = isOutermost && readWord(line)?.word.command === 'quit';
      return isQuit || saver.isTaken ? Promise.resolve('leave') : host.take(line, isOutermost);
    },
    enter(world, options) {
      const cluster = saver.sitting.tasks.find((task) => task.cluster?.prepared.world === world)?.cluster;
      const earlier = cluster && { history: cluster.prepared.shell.history(), inputsBefore: cluster.inputsBefore };
      const prepared = enter(world, { ...options, earlier });
      if (cluster) cluster.prepared = prepared;
      return prepared;
    },
    afterCommand() {
      saver.noticeCommand();
      saveIfDue();
    },
  };
}

export function sayNotices({ say, store, text }: SavedExamContext): void {
  for (const notice of store.notices.splice(0)) say(describeExamNotice(notice, text.language));
}
