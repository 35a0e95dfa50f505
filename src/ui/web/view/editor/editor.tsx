/** The editor that `nano`, `vi` and `kubectl edit` open. */
import { type KeyboardEvent, useState } from 'react';
import type { Editing } from '../../messages.ts';
import { TextDialog } from '../dialogs.tsx';
import { useHost, useWords } from '../host.ts';
import { keyName } from '../key-name.ts';

/** The button saves and closes; Ctrl-S, Ctrl-O and ⌘S only save. The worker closes the dialog, because the machine may refuse the file. */
export function EditorView({ editing }: { readonly editing: Editing }) {
  const { send } = useHost();
  const words = useWords();
  /** The state in which the user has typed on: its notice no longer holds. */
  const [outdated, setOutdated] = useState<Editing>();
  const onKeyDown = (event: KeyboardEvent<HTMLTextAreaElement>) => {
    if (!/^ctrl\+[so]$/i.test(keyName(event)) && !(event.metaKey && event.key === 's')) return;
    event.preventDefault();
    send({ type: 'saveEdited', text: event.currentTarget.value, closes: false });
  };
  const isModified = editing === outdated;
  const onEnd = (text: string | undefined) =>
    send(text === undefined ? { type: 'closeEdited', isModified } : { type: 'saveEdited', text, closes: true });
  const listeners = { onKeyDown, onInput: () => setOutdated(editing) };
  return (
    <TextDialog title={editing.path} text={editing.text} accept={words.save} onEnd={onEnd} listeners={listeners}>
      <p className="status" role="status">
        {!isModified && editing.notice}
      </p>
    </TextDialog>
  );
}
