/**
 * The button that answers the tutor's question before something is lost. On the page, only this button does: the button that has asked keeps the
 * focus and stays under the pointer, so a second Enter or a double click would press it again.
 */
import type { TutorState } from '../../tutor/app/statechart/state.ts';
import type { Button } from '../frame/controls.ts';
import { pageWords } from '../words/page-words.ts';

const commands = ['discard', 'examClose', 'examEnd', 'next', 'restart', 'solution'] as const;

/** @returns the command that waits for this button, if any */
export function commandToConfirm({ asking }: TutorState): (typeof commands)[number] | undefined {
  return commands.find((command) => command === asking);
}

export function confirmButton(state: TutorState): Button | undefined {
  const command = commandToConfirm(state);
  return command && { label: pageWords[state.language].confirm[command], action: { kind: 'confirm' }, isPrimary: true };
}
