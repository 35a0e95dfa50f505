/** Keys that are pressed while the rest of the program is still arriving, as on a slow network. Most keys may need that code, so they act once it has arrived. */
import { areLazyFilesLoaded, loadLazyFiles } from '../../../platform/lazy-files.ts';
import { isAtPrompt, type ViewModel } from '../../tutor/view-model.ts';
import type { Input } from './keys.ts';

/** @param release  gets the input that has waited */
export function createEarlyInput(
  look: () => ViewModel,
  release: (inputs: readonly Input[]) => void,
  onBug: (error: unknown) => void,
): { holds(input: Input): boolean } {
  const waiting: Input[] = [];
  const needsNothing = (input: Input) =>
    input.kind === 'key' &&
    (input.name === 'ctrl+c' ||
      input.name === 'ctrl+z' ||
      (waiting.length === 0 && /^[\w ./-]$/.test(input.text) && isAtPrompt(look())));
  return {
    holds(input) {
      if ((areLazyFilesLoaded() && waiting.length === 0) || needsNothing(input)) return false;
      if (waiting.push(input) === 1)
        loadLazyFiles()
          .then(() => release(waiting.splice(0)))
          .catch(onBug);
      return true;
    },
  };
}
