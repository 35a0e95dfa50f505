/** The user's own editor, for `kubectl edit`. */
import type { SaveEdited, Vimrc } from './edit.ts';

/**
 * Why nothing was edited: the editor does not exist, failed, or returned at once (as graphical editors do), or the temporary copy could not
 * be written. `noNano` says why vi opens instead. After `refused` and `leftOut`, the machine has not taken the text, and the copy stays.
 */
export type EditorProblem = 'failed' | 'instant' | 'leftOut' | 'missing' | 'noCopy' | 'noNano' | 'refused';

export interface OutsideEditor {
  /** Releases the terminal while `action` runs; set once there is a terminal. */
  handOver: (action: () => Promise<void>) => Promise<void>;
  /** Shows why nothing was edited; set once the UI is ready. The subject is the editor's command, the copy, or its folder. */
  tell: (problem: EditorProblem, subject: string) => void;
  /** Shown once before vi opens for users who have not chosen an editor: newcomers do not know how to quit it. */
  aboutVi: () => string;
  /**
   * @param asked  the shell's command: `vi`, `vim`, `nano`, `edit`, or `editor`, which is the default of `kubectl edit`
   * @returns true if the user's own editor must open rather than a built-in one
   */
  wants(asked: string | undefined): boolean;
  /**
   * @param asked  as for `wants`; nano is used if it is asked for and installed
   * @returns the saved text; undefined if the editor failed
   */
  edit(text: string, path: string, asked?: string, save?: SaveEdited, vimrc?: Vimrc): Promise<string | undefined>;
  /** @returns the command of the editor that the user has chosen, or else of the computer's vi; undefined if there is neither */
  chosenOrVi(): string | undefined;
  /** Takes what the open editor has saved so far, and ends it. */
  close(): void;
}
