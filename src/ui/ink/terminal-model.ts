/** What the terminal's screens are drawn from: the tutor's view model and a theme. */

import type { KeyContext } from '../tutor/input/keymap.ts';
import { isAtPrompt, type ViewModel } from '../tutor/view-model.ts';
import type { Theme } from './theme.ts';

export interface TerminalModel extends ViewModel {
  readonly theme: Theme;
}

/** @returns the place in the keymap that applies below an open input line */
export function screenContextOf(model: ViewModel): KeyContext {
  const { isImprovising, overlay, screen, window } = model;
  if (window) return 'window';
  if (overlay) return overlay;
  if (isImprovising) return 'improvising';
  if (screen === 'talk') return model.state.stage.markedPart === undefined ? 'presented' : 'talkParts';
  return screen === 'lesson' || screen === 'sandbox' ? 'prompt' : screen;
}

/** @returns the place in the keymap that applies now */
export function keyContextOf(model: ViewModel): KeyContext {
  const { asking } = model.state.find;
  return asking ? (asking.kind === 'palette' ? 'palette' : 'filter') : screenContextOf(model);
}

/** Whether typed text goes to the shell. */
export function isTyping(model: ViewModel): boolean {
  return isAtPrompt(model) && !model.state.find.asking;
}
