/** Runs the command of a control in the shell, where the user sees it and `undo` takes it back. */

import { buttonsOf } from '../../../pictures/controls/control.ts';
import { controlWords } from '../../../pictures/controls/words.ts';
import { isAtPrompt } from '../../core/common-state.ts';
import { interruptTalk } from '../../modes/talk/commands.ts';
import type { Tutor } from '../tutor.ts';
import { offeredControls } from '../views/offered-controls.ts';

/** The command is chosen when the shell is free, so it fits the cluster that the earlier commands have left. */
export function touch(tutor: Tutor, key: string): void {
  if (lineOf(tutor, key) === undefined) return;
  // The talk's next key takes the change back, like any other that the speaker makes by hand.
  if (tutor.model().policy.isScripted && interruptTalk(tutor.talk)) tutor.talk?.send({ type: 'shell.opened' });
  if (!isAtPrompt(tutor.model())) return;
  tutor.shell?.runForUser(({ isAtHome }) => {
    const line = isAtHome ? lineOf(tutor, key) : undefined;
    if (!isAtHome) tutor.say(controlWords[tutor.state.language].awayFromLaptop);
    if (line !== undefined) tutor.run?.noteOffer(line);
    return line;
  });
}

function lineOf(tutor: Tutor, key: string): string | undefined {
  return offeredControls(tutor.model())
    .flatMap(buttonsOf)
    .find((button) => button.key === key)?.line;
}
