/** What the shell asks of an editor: the tutor's own, the page's, or the user's. */

/**
 * Writes the edited file at once.
 * @param otherPath  set if the user has saved the text under another, relative path, as with vi's `:w b.yaml`
 * @returns why the machine refused, such as `no space left on device`
 */
export type SaveEdited = (text: string, otherPath?: string) => string | undefined;

/** The simulated `~/.vimrc`. */
export interface Vimrc {
  readonly text: string;
  /** Gets the lines and options that vi was not given. */
  onLeftOut(parts: readonly string[]): void;
}

/**
 * @param asked  the shell's command: `vi`, `vim`, `nano`, `edit`, or `editor`, which is the default of `kubectl edit`
 * @returns the text as it was last saved; undefined if the editor failed or was taken away
 */
export type Edit = (
  text: string,
  path: string,
  asked: string,
  save: SaveEdited,
  vimrc?: Vimrc,
) => Promise<string | undefined>;
