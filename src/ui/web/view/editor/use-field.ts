/** Puts a text field into an element: a plain one at once, so that no key is lost, and CodeMirror as soon as it has loaded. */
import { type RefObject, useEffect, useEffectEvent, useState } from 'react';
import type { Editing } from '../../frame/messages.ts';
import { type FieldOptions, plainField, type TextField } from './text-field.ts';

let codeField: typeof plainField | undefined;
/** The text survives if the page moves the editor to another screen. */
let lastTyped: { readonly id: number; readonly text: string } | undefined;

export function useField(parent: RefObject<HTMLElement | null>, editing: Editing, onChange: FieldOptions['onChange']) {
  const [field, setField] = useState<TextField>();
  const [hasFailed, setHasFailed] = useState(false);
  const changed = useEffectEvent((text: string) => {
    lastTyped = { id: editing.id, text };
    onChange(text);
  });
  const create = useEffectEvent((element: HTMLElement, earlier?: TextField) => {
    const { id, isYaml, path } = editing;
    const text = lastTyped?.id === id ? lastTyped.text : editing.text;
    const selection = earlier?.selection() ?? { anchor: 0, head: 0 };
    if (!earlier && text !== editing.text) onChange(text);
    const created = (codeField ?? plainField)(element, { label: path, text, selection, isYaml, onChange: changed });
    setField(created);
    return created;
  });

  useEffect(() => {
    const element = parent.current;
    if (!element) return;
    let current = create(element);
    let isRemoved = false;
    const upgrade = (loaded: { readonly codeField: typeof plainField }) => {
      ({ codeField } = loaded);
      if (isRemoved) return;
      const [plain, hasFocus] = [current, element.contains(document.activeElement)];
      current = create(element, plain);
      if (hasFocus) current.focus();
      plain.remove();
    };
    if (!codeField) import('./code-mirror.ts').then(upgrade, () => setHasFailed(true));
    return () => {
      isRemoved = true;
      current.remove();
    };
  }, [parent]);

  return { field, hasFailed };
}
