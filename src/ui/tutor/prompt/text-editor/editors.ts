/** Chooses the editor for a shell's command: the tutor's editor, or the user's own. */
import type { Edit, SaveEdited } from '../../../../platform/edit.ts';
import type { OutsideEditor } from '../../../../platform/outside-editor.ts';

export class Editors {
  /** The page's editor, or the terminal's once it has started. */
  inside: Edit | undefined;
  /** Called each time that any editor has written a file. */
  onSave: (() => void) | undefined;
  /** In a talk, a script's command gets no editor while it runs unseen, and never the user's own, which a clicker could not leave. */
  allowed: () => 'any' | 'inside' | 'none' = () => 'any';
  readonly #outside: OutsideEditor | undefined;

  constructor(inside: Edit | undefined, outside: OutsideEditor | undefined) {
    this.inside = inside;
    this.#outside = outside;
  }

  readonly edit: Edit = async (text, path, command, save, vimrc) => {
    const allowed = this.allowed();
    if (allowed === 'none') return undefined;
    const editor =
      this.inside && (allowed === 'inside' || !this.#outside?.wants(command)) ? this.inside : this.#outside?.edit;
    const saveAndKeep: SaveEdited = (edited, otherPath) => {
      const problem = save(edited, otherPath);
      if (problem === undefined) this.onSave?.();
      return problem;
    };
    return editor?.(text, path, command, saveAndKeep, vimrc);
  };

  /** As in the real exam, the default editor is vi. */
  readonly editInExam: Edit = (text, path, command, ...rest) =>
    this.edit(text, path, command === 'editor' && this.examEditor() ? 'vi' : command, ...rest);

  /** @returns the command that `kubectl edit` opens in an exam; undefined for the built-in editor */
  examEditor(): string | undefined {
    return this.#outside?.chosenOrVi();
  }

  /** Takes what the user's own editor has saved so far, and ends it. */
  closeOutside(): void {
    this.#outside?.close();
  }
}
