/** The editor's place. It stays mounted while it is hidden, so that no text is lost. */
import { useEffect } from 'react';
import type { Editing } from '../frame/messages.ts';
import { EditorView } from './editor/editor.tsx';

export function EditorSlot({ editing, isHidden = false }: { readonly editing: Editing; readonly isHidden?: boolean }) {
  useEffect(() => focusPrompt, []);
  return (
    <div className="editor-slot" hidden={isHidden}>
      <EditorView editing={editing} />
    </div>
  );
}

/** On a phone, the focus would open the keyboard. */
function focusPrompt(): void {
  if (document.activeElement === document.body && !matchMedia('(pointer: coarse)').matches)
    document.querySelector<HTMLElement>('.prompt textarea')?.focus({ preventScroll: true });
}
