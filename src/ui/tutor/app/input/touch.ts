/** Runs the command of a control in the shell, where the user sees it and `undo` takes it back. */

import { buttonsOf } from '../../../pictures/controls/control.ts';
import { controlWords } from '../../../pictures/controls/words.ts';
import { isAtPrompt } from '../../core/common-state.ts';
import type { LessonRun } from '../../modes/lesson/open/open-lesson.ts';
import { interruptTalk } from '../../modes/talk/commands.ts';
import type { TalkActor } from '../../modes/talk/talk.machine.ts';
import type { ShellPane } from '../../prompt/shell/shell-pane.ts';
import { presentControls } from '../views/offered-controls.ts';
import type { AppChannel } from '../views/view-model.ts';

interface Touched {
  readonly shell: ShellPane | undefined;
  readonly run: LessonRun | undefined;
  readonly talk: TalkActor | undefined;
}

/** The command is chosen when the shell is free, so it fits the cluster that the earlier commands have left. */
export function touch(tutor: AppChannel, key: string, { run, shell, talk }: Touched): void {
  if (lineOf(tutor, key) === undefined) return;
  // The talk's next key takes the change back, like any other that the speaker makes by hand.
  if (tutor.model().policy.isScripted && interruptTalk(talk)) talk?.send({ type: 'shell.opened' });
  if (!isAtPrompt(tutor.model())) return;
  shell?.runForUser(({ isAtHome }) => {
    const line = isAtHome ? lineOf(tutor, key) : undefined;
    if (!isAtHome) tutor.say(controlWords[tutor.state.language].awayFromLaptop);
    if (line !== undefined) run?.noteOffer(line);
    return line;
  });
}

function lineOf(tutor: AppChannel, key: string): string | undefined {
  return presentControls(tutor.model())
    .flatMap(buttonsOf)
    .find((button) => button.key === key)?.line;
}
