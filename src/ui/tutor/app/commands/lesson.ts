/** Effects on a lesson and its shell. `decisions/lesson.ts` says which word leads to which. */

import { movesShell } from '../../../../lessons/run/script/demonstration.ts';
import { commandsEqualTo } from '../../../../lessons/texts/same-command.ts';
import type { DifferenceView, UndoneCommand } from '../../../cluster/time/history-view.ts';
import { clip } from '../../../words/line.ts';
import { literal } from '../../../words/markdown.ts';
import { changesNote, solutionNote } from '../../modes/lesson/notes.ts';
import { commandOnOffer } from '../../modes/lesson/step.ts';
import { firstLineOf } from '../../prompt/shell/long-commands.ts';
import type { Text } from '../text/text.ts';
import type { Tutor } from '../tutor.ts';

/** Enough of a command to recognise it. */
const longestQuote = 60;

export function lessonCommands(tutor: Tutor) {
  const sayIfUnsaved = () => {
    const problem = tutor.run?.saveProblem;
    if (problem) tutor.say(tutor.text().save.problem(problem));
  };
  const goTo = (step: number | undefined) => {
    const { run } = tutor;
    const { stepIndex = 0 } = tutor.state.lesson ?? {};
    if (!run || step === undefined) return;
    run.cluster.slowly?.stop();
    for (let index = stepIndex; index < step; index++) run.next();
    for (let index = stepIndex; index > step; index--) run.back();
    sayIfUnsaved();
  };
  const stepBy = (steps: 1 | -1) => goTo((tutor.state.lesson?.stepIndex ?? 0) + steps);
  const open = (next: { readonly id: string } | undefined) => (next ? tutor.begin(next.id) : tutor.workspaces.leave());
  const withSolution = (show: () => void) => {
    const { run } = tutor;
    const trial = run?.prepareSolution?.();
    if (!trial) return show();
    const shown = trial.then(() => (tutor.run === run ? show() : undefined));
    void tutor.load(shown, tutor.text().learning.setback.trying);
  };

  return {
    tell: (_how: string, markdown: string) => tutor.folding.reply({ tone: 'info', markdown }),
    /** Replaces the note before it, so that asking again does not push the output away. */
    tellPause(_how: string, markdown: string) {
      tutor.shell?.takeBack('pause');
      tutor.shell?.tell({ key: 'pause', tone: 'info', markdown });
    },
    nextStep: () => stepBy(1),
    previousStep: () => stepBy(-1),
    skipRepaired: () => goTo(tutor.state.lesson?.stepAfterRepair),
    goToTask: () => goTo(tutor.state.lesson?.taskStep),
    /** After a stage, the route may lead back to the lessons. */
    goOn: () => (tutor.model().following ? open(tutor.model().following) : stepBy(1)),
    nextLesson: () => open(tutor.model().following),
    /** Passes by the stage of a project that the end of the lesson offers. */
    skipToLesson: () => open(tutor.state.lesson && tutor.lessonList.after(tutor.state.lesson, tutor.state)),
    openLesson: (_how: string, id: string) => tutor.begin(id),
    /** Opens the choice with this number, at the end of a page of text. */
    takeChoice(_how: string, number: string) {
      const { text, textPage } = tutor.model();
      const options = textPage?.choices?.options ?? [];
      const choice = options[Number(number) - 1];
      if (choice) open(choice);
      else tutor.say(options.length > 0 ? text.lesson.chooseFrom(options.length) : text.lesson.noQuestion);
    },
    skipExercise() {
      tutor.shell?.interrupt();
      tutor.run?.skip?.();
      sayIfUnsaved();
    },
    restartLesson: () => tutor.workspaces.restart(),
    takeExpectedCluster: () => tutor.workspaces.takeExpectedCluster(),
    takeCommand() {
      const command = commandOnOffer(tutor.model());
      if (command !== undefined) tutor.shell?.suggest(command);
      else if (tutor.run) tutor.say(tutor.text().lesson.noCommand);
    },
    chooseOption: (_how: string, id: string) => tutor.run?.answer(id),
    showHint(how: string) {
      const { run } = tutor;
      const examined = run?.prepareHint?.();
      if (!examined) return run?.hint();
      const { incident, learning } = tutor.text();
      void tutor
        .load(examined, tutor.state.lesson?.ticket ? incident.examining : learning.setback.examining)
        .then(() => {
          const isLeft = run?.view(tutor.state.language).hintInSeconds !== undefined;
          run?.hint();
          tutor.refresh();
          // The examination has found nothing, so the answer is that no hint is left.
          if (!isLeft) tutor.give('hint', how);
        });
    },
    noteView: () => tutor.run?.noteView?.(),
    showSolution: () => withSolution(() => tutor.run?.peek()),
    showMore: () => tutor.run?.showMore(),
    showLess: () => tutor.run?.showMore(false),
    printSolution: () =>
      withSolution(() => {
        const lesson = tutor.run?.view(tutor.state.language);
        if (lesson) tutor.announcer.reply(solutionNote(lesson, tutor.text()));
      }),
    printGoals() {
      const { allGoals = [], changeLog = [], goals: shown = [] } = tutor.state.lesson ?? {};
      const text = tutor.text();
      if (tutor.view.hasPageOfChanges) showBriefing(tutor);
      else if (changeLog.length > 0) tutor.shell?.tell(changesNote(changeLog, text));
      const withFinding = (goal: string) => {
        const { detail = '', state } = shown.find((each) => each.text === goal) ?? {};
        return state === 'open' && detail !== '' ? `${goal} ${text.lesson.now} ${literal(detail)}` : goal;
      };
      const goals = allGoals.map((goal) => `- ${withFinding(goal)}`).join('\n');
      const markdown = goals === '' ? text.lesson.noGoal : `**${text.lesson.goals}:**\n${goals}`;
      tutor.shell?.tell({ tone: 'info', markdown });
    },
    undo() {
      const { cluster, shell } = tutor;
      shell?.interrupt();
      tutor.project?.keep();
      const command = cluster.undo('asBefore');
      if (!command && tutor.workspaces.returnToOwnCluster()) return;
      if (!command) return tutor.say(tutor.text().learning.nothingToUndo);
      offerAgainFrom(command.line, tutor);
      const text = tutor.text();
      if (!tutor.project) return tutor.say(describeUndone(command, text));
      const changes = command.changes.filter(({ kind, subject }) => kind !== 'file' || !subject.includes('laptop'));
      tutor.say(describeUndone({ ...command, changes }, text));
      tutor.project.undoFiles().then(
        () => tutor.view.onChange(),
        (error) => tutor.fail(error),
      );
    },
  };
}

/** Makes an undone command of a solution or a demo due again, with those that ran after it. */
function offerAgainFrom(line: string, tutor: Tutor): void {
  const { lesson, reading } = tutor.state;
  const commands = (lesson?.mode.policy.chainsCommands ? lesson.commands : lesson?.solution) ?? [];
  const equal = commandsEqualTo(line, commands);
  const undone = reading.ran.findLastIndex((index) => equal.includes(commands[index] ?? ''));
  if (undone < 0) return;
  // `undo` leaves the shell where it is.
  for (const index of reading.ran.slice(undone))
    if (!movesShell(commands[index] ?? '')) tutor.send({ type: 'command.failed', index });
}

/** Brings back the text, and adds the recent changes to it. */
function showBriefing(tutor: Tutor): void {
  tutor.send({ type: 'zoom.changed', isZoomed: false });
  tutor.refresh();
  const { length } = tutor.state.reading.pages;
  tutor.send({ type: 'band.changed', band: 'briefing' });
  tutor.refresh();
  if (tutor.state.reading.pages.length > length) tutor.send({ type: 'page.turned', page: 0 });
}

/** @returns the undone command and its most important reverted change, if that is short */
function describeUndone({ line, changes }: UndoneCommand, text: Text): string {
  const change = changes.slice(0, 1).map(describeChange).join();
  return `${text.learning.undone(clip(firstLineOf(line), longestQuote))}${change === '' || change.length > longestQuote ? '' : ` (${change})`}`;
}

/** @returns for example `deployment default/web spec.replicas 0 → 3` */
function describeChange({ subject, change, fields }: DifferenceView): string {
  const [field] = fields;
  const sign = { added: '+', removed: '−', changed: '' }[change];
  return field ? `${subject} ${field.path} ${field.before} → ${field.after}` : `${sign}${subject}`;
}
