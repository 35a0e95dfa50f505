/** The tutor's one prompt: Enter alone, a digit and the tutor's words go to the tutor, and everything else to the shell. */

import { plainLetters } from '../../../lessons/texts/plain-letters.ts';
import { isOutermost } from '../../../shell/laptop/terminals/place.ts';
import type { ClockView } from '../../cluster/time/cluster-clock.ts';
import type { TutorShell } from '../../cluster/tutor-shell.ts';
import { readWord, type WordCommand, wordsOf } from '../core/tutor-words.ts';
import type { Coach } from '../modes/lesson/notes/coach.ts';
import type { LessonRun } from '../modes/lesson/open/open-lesson.ts';
import { commandRunBy } from '../modes/lesson/step.ts';
import { controlsOf } from '../modes/project/project-view.ts';
import { endPagedInput, pressInPager, takePaged } from '../prompt/paging.ts';
import type { LongOutput } from '../prompt/shell/long-output.ts';
import { type ShellHost, ShellPane } from '../prompt/shell/shell-pane.ts';
import { saveWords } from '../saving/save-words.ts';
import type { Replays } from './commands/slowly.ts';
import { pagerKeyOf } from './views/keymap.ts';
import type { AppChannel } from './views/view-model.ts';

/** The parts that a prompt works with. Those that are functions change while the tutor runs. */
export interface PromptParts {
  readonly openShell: () => ShellPane | undefined;
  readonly run: () => LessonRun | undefined;
  readonly coach: Coach | undefined;
  readonly longOutput: LongOutput;
  readonly echo: ShellHost['echo'];
  /** False if the medium has no pager, or the lesson plays by itself. */
  readonly hasPager: () => boolean;
  readonly replays: Replays;
}

export function openPrompt(
  tutor: AppChannel,
  parts: PromptParts,
  shell: TutorShell,
  history: readonly string[],
): ShellPane {
  const { coach, longOutput, openShell, run } = parts;
  let clockBefore: ClockView | undefined;
  let changesBefore = 0;
  /** The step's command that is running. */
  let running: { readonly step: number | undefined; readonly index: number | undefined } | undefined;

  /** The step names it in one language, and the learner may type it in the other. */
  const onOffer = (command: WordCommand) =>
    tutor.state.lesson?.commands.find((line) => readWord(line, [command])?.word.command === command);

  /** `exit` leaves the cluster of a trial or of a graded task, as it leaves `ssh`. */
  const isVisit = () => controlsOf(run())?.isLooking || tutor.model().policy.isAfterExam;

  const obey = (line: string): boolean => {
    const { lesson, policy, text, textPage } = tutor.model();
    const typed = line.trim();
    if (typed === '') {
      tutor.send({ type: 'enter.pressed' });
      return !policy.isScripted;
    }
    tutor.cluster.slowly?.stop();
    if (/^\d$/.test(typed) && (lesson || textPage)) {
      tutor.give('answer', typed);
      return true;
    }
    if (isVisit() && /^(exit|logout)$/.test(typed) && isOutermost(shell.place())) {
      tutor.give(policy.isAfterExam ? 'endReview' : 'endLook');
      return true;
    }
    if (policy.isAfterExam && /^exam(\s|$)/.test(typed)) {
      tutor.say(text.review.examIsOver);
      return true;
    }
    const { word, argument = '' } = readWord(line, policy.words) ?? {};
    if (!word) return false;
    const [name = ''] = typed.split(/\s/, 1);
    // A step may offer these words like commands.
    if (word.command === 'slowly' || word.command === 'try')
      tutor.send({ type: 'command.entered', line: onOffer(word.command) ?? line });
    if (policy.words.includes(word.command)) tutor.give(word.command, name, argument);
    else tutor.say(text.prompt.notHere(name));
    return true;
  };

  const pane: ShellPane = new ShellPane(withHelp(shell), history, {
    language: () => tutor.state.language,
    firstLine: shell.lost?.length ? saveWords[tutor.state.language].notCarriedOver(shell.lost) : undefined,
    echo: parts.echo,
    onChange: tutor.onChange,
    obey,
    available: () => tutor.model().policy.words,
    page(piece) {
      const { isImprovising, policy } = tutor.model();
      const hasReader = parts.hasPager() && (!policy.isScripted || isImprovising) && openShell() === pane;
      if (hasReader) takePaged(tutor, pane, piece);
      return hasReader;
    },
    pressInPager: (key, text) => pressInPager(tutor, openShell(), pagerKeyOf(key, text)),
    onCancel() {
      const wasPlaying = tutor.cluster.slowly?.skip() === true;
      if (wasPlaying || !controlsOf(run())?.isTrying) return wasPlaying;
      tutor.give('stopTry');
      return true;
    },
    onLeave() {
      if (tutor.model().policy.grading === 'atEnd' || isVisit()) pane.submit('exit');
      else tutor.give('quit', 'ctrl+d');
    },
    words: (start) =>
      wordsOf(tutor.model().policy).flatMap(
        (word) =>
          [word[tutor.state.language], word.en].find((name) => plainLetters(name).startsWith(plainLetters(start))) ??
          [],
      ),
    onRun(line, isTouched) {
      clockBefore = tutor.cluster.clock();
      changesBefore = tutor.cluster.history.changeCount;
      // The choices come from the lesson's solutions too.
      if (pane.terminal.choices) run()?.noteOffer(line);
      coach?.watchers.commandBegan(line);
      parts.replays.expect(isTouched);
      // A line within an unfinished command does not run.
      const isRead = pane.terminal.place.kind !== 'unfinished';
      const { commands, stepIndex } = tutor.state.lesson ?? {};
      const index = isRead ? commandRunBy(tutor.state, line, tutor.cluster.facts) : undefined;
      running = { step: stepIndex, index };
      // The statechart cannot look into the cluster, so it gets the line in the step's spelling.
      tutor.send({ type: 'command.entered', line: isRead ? (commands?.[index ?? -1] ?? line) : '' });
    },
    onEnd(ended) {
      endPagedInput(tutor, pane);
      if (openShell() !== pane) return;
      parts.replays.playIfExpected();
      const { atUs, isPaused } = tutor.cluster.clock();
      const ranUs = clockBefore?.isPaused && isPaused ? atUs - clockBefore.atUs : 0;
      // A paused clock runs for a command that needs time. The usual milliseconds are not worth a line.
      if (ranUs >= 1_000_000 && tutor.model().policy.hasNotes)
        tutor.say(tutor.model().text.clock.ranFor(Math.round(ranUs / 1_000_000)));
      const index = running?.step === tutor.state.lesson?.stepIndex ? running?.index : undefined;
      if (coach) coach.watchers.commandEnded({ ...ended, index });
      else tutor.refresh();
      // What a command changes is seen in the picture, and so is what a step tells the learner to watch.
      const isWatched = index !== undefined && tutor.state.lesson?.isToWatch === true;
      const hasChanged = ended.exitCode === 0 && tutor.cluster.history.changeCount > changesBefore;
      if (isWatched || hasChanged) longOutput.showPicture();
      else longOutput.makeRoom();
    },
  });
  return pane;
}

/** `help` alone is the tutor's word, so the shell's own list needs another line. */
function withHelp(shell: TutorShell): TutorShell {
  return {
    ...shell,
    run: (line, write, signal) =>
      shell.run(/^\s*(help commands|ayuda comandos)\s*$/.test(line) ? 'help' : line, write, signal),
  };
}
