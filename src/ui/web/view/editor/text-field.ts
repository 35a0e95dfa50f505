/** What the editor needs from the field that holds its text, and the plain field that serves until CodeMirror has loaded. */
import type { Problem } from '../../../../lessons/run/manifests/syntax.ts';

export interface Selected {
  readonly anchor: number;
  readonly head: number;
}

export interface FieldOptions {
  readonly label: string;
  readonly text: string;
  readonly selection: Selected;
  readonly isYaml: boolean;
  readonly onChange: (text: string) => void;
}

export interface TextField {
  text(): string;
  selection(): Selected;
  /** Replaces the text from this index on, and puts the cursor at the end of its last line. */
  replaceFrom(from: number, text: string, selects?: boolean): void;
  /** Replaces the selection. */
  insert(text: string): void;
  moveTo(index: number): void;
  focus(): void;
  remove(): void;
  /** Only CodeMirror has these. */
  readonly tools?: FieldTools;
}

export interface FieldTools {
  /** Shows each problem below its line, and moves the cursor to the first. */
  mark(problems: readonly Problem[]): void;
  indent(): void;
  outdent(): void;
  undo(): void;
  setTabMovesFocus(moves: boolean): void;
}

export function plainField(parent: HTMLElement, { label, onChange, selection, text }: FieldOptions): TextField {
  const box = Object.assign(document.createElement('textarea'), { value: text, spellcheck: false });
  for (const name of ['autocapitalize', 'autocorrect']) box.setAttribute(name, 'off');
  box.setAttribute('aria-label', label);
  box.setSelectionRange(selection.anchor, selection.head);
  box.addEventListener('input', () => onChange(box.value));
  parent.append(box);
  return {
    text: () => box.value,
    selection: () => ({ anchor: box.selectionStart, head: box.selectionEnd }),
    replaceFrom(from, inserted, selects) {
      const head = from + inserted.trimEnd().length;
      box.setRangeText(inserted, from, box.value.length);
      box.setSelectionRange(selects ? from : head, head);
      onChange(box.value);
    },
    insert(inserted) {
      box.setRangeText(inserted, box.selectionStart, box.selectionEnd, 'end');
      onChange(box.value);
    },
    moveTo: (index) => box.setSelectionRange(index, index),
    focus: () => box.focus(),
    remove: () => box.remove(),
  };
}
