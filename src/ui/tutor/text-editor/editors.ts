/** Chooses the editor for a shell's command: the tutor's editor, or the user's own. */
import type { Edit } from '../../../platform/edit.ts';
import type { OutsideEditor } from '../../../platform/outside-editor.ts';

export class Editors {
  /** The page's editor, or the terminal's once it has started. */
  inside: Edit | undefined;
  /** Called each time that any editor has written a file. */
  onSave: (() => void) | undefined;
  readonly #outside: OutsideEditor | undefined;

  constructor(inside: Edit | undefined, outside: OutsideEditor | undefined) {
    this.inside = inside;
    this.#outside = outside;
  }

  readonly edit: Edit = async (text, path, command, save) => {
    const editor = this.inside && !this.#outside?.wants(command) ? this.inside : this.#outside?.edit;
    return editor?.(text, path, command, (edited, otherPath) => {
      const problem = save(edited, otherPath);
      if (problem === undefined) this.onSave?.();
      return problem;
    });
  };
}
