/** Where a picture has no control for a task, the learner can compose the command by tapping. Like a control, that proves no skill. */
import { startOf } from '../../prompt/shell/composing.ts';
import type { Tutor } from '../tutor.ts';
import type { ViewModel } from '../view-model.ts';

export function canCompose({ lesson, policy }: ViewModel): boolean {
  return policy.hasControls && !policy.isScripted && lesson !== undefined && !lesson.isSecret;
}

/** Elsewhere the command only goes to the prompt, with its placeholders. */
export function compose(tutor: Tutor, command: string): void {
  const commands = canCompose(tutor.model()) ? tutor.run?.commands?.(tutor.state.language) : undefined;
  if (commands) tutor.shell?.compose(startOf(command), commands);
  else tutor.shell?.suggest(`${command} `);
}
