/** The effects on the open lesson and its shell. `decisions.ts` says which word leads to which. */

import { movesShell } from '../../../../lessons/run/script/demonstration.ts';
import { commandsEqualTo } from '../../../../lessons/texts/same-command.ts';
import { literal } from '../../../words/markdown.ts';
import type { Channel } from '../../core/channel.ts';
import type { Note } from '../../prompt/shell/scrollback.ts';
import type { ShellPane } from '../../prompt/shell/shell-pane.ts';
import { saveWords } from '../../saving/save-words.ts';
import type { LessonEvent } from './lesson.machine.ts';
import { changesNote, solutionNote } from './notes/notes.ts';
import type { LessonRun } from './open/open-lesson.ts';
import { commandOnOffer, dueCommand, duePart, type LessonModel } from './step.ts';
import { goOnVerified, returnToLesson } from './timeline-commands.ts';
import { learningWords } from './words/learning-words.ts';
import { lessonWords } from './words/lesson-words.ts';

type LessonChannel = Channel<LessonModel, LessonEvent>;

interface Parts {
  readonly run: () => LessonRun | undefined;
  readonly shell: () => ShellPane | undefined;
  /** Prints a note that the learner has asked for. */
  readonly reply: (note: Note) => void;
}

export function lessonCommands(tutor: LessonChannel, parts: Parts) {
  const setbackWords = () => learningWords[tutor.state.language].setback;
  const sayIfUnsaved = () => {
    const problem = parts.run()?.saveProblem;
    if (problem) tutor.say(saveWords[tutor.state.language].problem(problem));
  };
  const goTo = (step: number | undefined) => {
    const run = parts.run();
    const { stepIndex = 0 } = tutor.state.lesson ?? {};
    if (!run || step === undefined) return;
    run.cluster.slowly?.stop();
    // Another step may have another cluster.
    if (run.timeline.isOpen && (step < stepIndex || run.timeline.isAway)) parts.shell()?.interrupt();
    for (let index = stepIndex; index < step; index++) run.next();
    for (let index = stepIndex; index > step; index--) run.back();
    if (run.isFinished) void run.cluster.shell().second?.()?.endAll();
    sayIfUnsaved();
  };
  const stepBy = (steps: 1 | -1) => goTo((tutor.state.lesson?.stepIndex ?? 0) + steps);
  const withSolution = (show: () => void) => {
    const run = parts.run();
    const trial = run?.prepareSolution();
    if (!trial) return show();
    const shown = trial.then(() => (parts.run() === run ? show() : undefined));
    void tutor.load(shown, setbackWords().trying);
  };

  return {
    nextStep() {
      const run = parts.run();
      if (run) goOnVerified(tutor, run, parts.shell(), () => parts.run() === run && stepBy(1));
    },
    returnToLesson() {
      const run = parts.run();
      if (run) returnToLesson(tutor, run, parts.shell());
    },
    keepRepair: () => parts.run()?.keepRepair(),
    previousStep: () => stepBy(-1),
    skipRepaired: () => goTo(tutor.state.lesson?.stepAfterRepair),
    goToTask: () => goTo(tutor.state.lesson?.taskStep),
    skipExercise() {
      parts.shell()?.interrupt();
      parts.run()?.skip();
      sayIfUnsaved();
    },
    takeCommand() {
      const command = commandOnOffer(tutor.model());
      // A part of a command proves no skill either.
      if (command !== undefined && duePart(tutor.state)) parts.run()?.noteOffer(command);
      if (command !== undefined) parts.shell()?.suggest(command);
      else if (parts.run()) tutor.say(lessonWords[tutor.state.language].noCommand);
    },
    watch: () => parts.run()?.watch(dueCommand(tutor.state) ?? -1),
    skipWatch() {
      const run = parts.run();
      if (run) void tutor.load(run.skipWatch(), '');
    },
    chooseOption: (_how: string, id: string) => parts.run()?.answer(id),
    showHint(how: string) {
      const run = parts.run();
      const examined = run?.prepareHint();
      if (!examined) return run?.hint();
      void tutor
        .load(examined, setbackWords()[tutor.state.lesson?.ticket ? 'examiningIncident' : 'examining'])
        .then(() => {
          const isLeft = run?.view(tutor.state.language).hintInSeconds !== undefined;
          run?.hint();
          tutor.refresh();
          // The examination has found nothing, so the answer is that no hint is left.
          if (!isLeft) tutor.give('hint', how);
        });
    },
    noteView: () => parts.run()?.noteView(),
    showSolution: () => withSolution(() => parts.run()?.peek()),
    showMore: () => parts.run()?.showMore(),
    showLess: () => parts.run()?.showMore(false),
    printSolution: () =>
      withSolution(() => {
        const lesson = parts.run()?.view(tutor.state.language);
        if (lesson) parts.reply(solutionNote(lesson, tutor.state.language));
      }),
    printGoals() {
      const { allGoals = [], changeLog = [], goals: shown = [] } = tutor.state.lesson ?? {};
      const words = lessonWords[tutor.state.language];
      if (changeLog.length > 0) parts.shell()?.tell(changesNote(changeLog, tutor.state.language));
      const withLack = (goal: string) => {
        const { detail = '', state } = shown.find((each) => each.text === goal) ?? {};
        return state === 'open' && detail !== '' ? `${goal} ${words.now} ${literal(detail)}` : goal;
      };
      const goals = allGoals.map((goal) => `- ${withLack(goal)}`).join('\n');
      const markdown = goals === '' ? words.noGoal : `**${words.goals}:**\n${goals}`;
      parts.reply({ tone: 'info', markdown, continues: changeLog.length > 0 });
    },
  };
}

/** Makes an undone command of a solution or a demo due again, with those that ran after it. */
export function offerAgainFrom(line: string, tutor: LessonChannel): void {
  const { lesson, reading } = tutor.state;
  const commands = (lesson?.mode.policy.chainsCommands ? lesson.commands : lesson?.solution) ?? [];
  const equal = commandsEqualTo(line, commands);
  const undone = reading.ran.findLastIndex((index) => equal.includes(commands[index] ?? ''));
  if (undone < 0) return;
  // `undo` leaves the shell where it is.
  for (const index of reading.ran.slice(undone))
    if (!movesShell(commands[index] ?? '')) tutor.send({ type: 'command.failed', index });
}
