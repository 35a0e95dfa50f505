/** Lesson actions: answer, hint, next and previous step, insert a command from the text. */

import { lastChange } from '../../tutor/cluster/trace-scroll.ts';
import { neutralise } from '../../tutor/line.ts';
import type { Session } from '../../tutor/session.ts';
import type { LessonRun } from '../../tutor/view.ts';
import { nextOffered, offerFromStart } from '../command-offer.ts';
import { type ActionId, shownAs, shownKey } from '../input/keymap.ts';
import { describeUndone } from '../parts/lesson-text.ts';

export function lessonActions(session: Session) {
  const { state } = session;
  /** Asks to press the key again. The shell loses focus first (the palette can be opened from there), so that it does not receive the second press. */
  const isMeant = (action: ActionId, question: string): boolean => {
    if (state.focus === 'shell') session.leaveShell();
    return session.confirms(action, question);
  };
  /** @returns the question to ask before skipping something on this step; empty when nothing is skipped */
  const whyStay = (key: string): string => {
    const view = session.run?.view(state.language);
    if (!view) return '';
    const { skipCommands, skipQuestion, skipTask } = session.text().learning.ask;
    if (view.missing.length > 0) return skipCommands(view.missing.join(', '), key);
    if (view.question?.isOpen && view.question.chosen === undefined) return skipQuestion(key);
    // A goal that already holds is also checked on the next step.
    const isOpen = view.kind === 'do' && !view.isStepDone && view.goals.some((goal) => /open|failed/.test(goal.state));
    return isOpen ? skipTask(key) : '';
  };
  /** When this reveals a solution, offer its commands from the first one. */
  const help = (run: LessonRun, ask: () => void) => {
    const before = run.view(state.language).solution.length;
    ask();
    state.scroll.lesson = 'help';
    if (run.view(state.language).solution.length !== before) state.commandOffer = offerFromStart(state.terminal.editor);
  };
  return {
    answer(key: string) {
      const option = session.run?.view(state.language).question?.options[Number(key) - 1];
      if (!option) return;
      session.run?.answer(option.id);
      state.scroll.lesson = 'reply';
    },
    hint() {
      const { run } = session;
      if (!run) return;
      const { canHint, hintInSeconds } = run.view(state.language);
      const { hintPause, noHint } = session.text().lesson;
      if (!canHint) return session.say(hintInSeconds === undefined ? noHint : hintPause(hintInSeconds));
      help(run, run.hint);
    },
    peek(key: string) {
      const { run } = session;
      if (!run) return;
      const { ask, otherWay, peeked } = session.text().learning;
      const { isSolved, kind, solution } = run.view(state.language);
      if (isSolved && kind !== 'do') return session.say(otherWay(shownKey('previousStep', 'lesson')));
      if (!isSolved && solution.length === 0 && !isMeant('peek', ask.peek(shownAs(key)))) return;
      help(run, run.peek);
      if (!isSolved) session.say(peeked);
    },
    undo() {
      const { cluster, shell } = session;
      const { isPaused } = cluster.clock();
      shell?.interrupt();
      const command = cluster.undo();
      if (!command) return session.say(session.text().learning.nothingToUndo);
      cluster.setPaused(isPaused);
      session.say(neutralise(describeUndone(command, session.text())));
    },
    nextStep(key: string) {
      const question = whyStay(shownAs(key));
      if (question === '' || session.confirms('nextStep', question)) turnPage(session, 'next');
    },
    previousStep: () => turnPage(session, 'back'),
    restart(key: string) {
      if (isMeant('restart', session.text().learning.ask.restart(shownAs(key)))) session.restart();
    },
    takeCommand() {
      const { lastCommand, noCommand } = session.text().lesson;
      const commands = session.run?.view(state.language).commands ?? [];
      const { editor } = state.terminal;
      const next = nextOffered(commands, state.commandOffer, editor);
      const command = commands[next];
      if (command === undefined) return session.say(commands.length === 0 ? noCommand : lastCommand);
      state.commandOffer = { count: next + 1, historyLength: editor.history.length };
      session.shell?.suggest(command);
      state.focus = 'shell';
    },
  };
}

export function turnPage(session: Session, direction: 'back' | 'next'): void {
  const { run, state } = session;
  if (!run) return;
  run[direction]();
  state.scroll.lesson = 0;
  if (run.saveProblem) session.say(session.text().save.problem(run.saveProblem));
  // Focus the text of the new step; typed letters go to the shell again.
  if (state.focus === 'shell') state.focus = 'lesson';
  state.areLettersKeys = false;
  state.commandOffer = offerFromStart(state.terminal.editor);
  state.terminal.longestOutput = 0;
  // For a step about the trace, scroll the trace to the learner's last change.
  const isAboutTrace = run.view(state.language).show.includes('trace');
  state.scroll.trace = isAboutTrace ? lastChange(session.cluster) : undefined;
}
