/** Says which place of the keymap applies, and whether typed text goes to the shell. */

import { isAtPrompt } from '../../core/common-state.ts';
import { isClusterOverlay } from '../../core/screens.ts';
import type { KeyContext } from './keymap.ts';
import type { ViewModel } from './view-model.ts';

/** @returns the place of the view on top, whether or not an input line is open */
export function screenContextOf({ isImprovising, overlay, screen, state, window }: ViewModel): KeyContext {
  if (window) return 'window';
  if (overlay && overlay !== 'map') return overlay;
  if (isImprovising) return 'improvising';
  if (screen === 'talk') return state.bigScreen.markedPart === undefined ? 'presented' : 'talkParts';
  return screen === 'lesson' || screen === 'textPage' || screen === 'sandbox' ? 'prompt' : screen;
}

/** @returns the place that gets the next key */
export function keyContextOf(model: ViewModel): KeyContext {
  const { asking } = model.state.find;
  if (asking) return asking.kind === 'palette' ? 'palette' : 'filter';
  return screenContextOf(hasViewBeside(model) ? { ...model, overlay: undefined } : model);
}

/** Whether the open view of the cluster leaves the keys to the prompt or the talk beside it. */
export function hasViewBeside(model: ViewModel): boolean {
  const { overlay, policy, state, window } = model;
  return isClusterOverlay(overlay) && !window && (isAtPrompt(model) || (policy.isScripted && state.hasViewsBeside));
}

/** Whether typed text goes to the shell. */
export function isTyping(model: ViewModel): boolean {
  return isAtPrompt(model) && !model.state.find.asking;
}
