/** The page's own dialogs, for what a terminal does with flags, files and its window. */
import { type ReactNode, useRef } from 'react';
import { decodeText } from '../../../platform/decode-text.ts';
import { addressOf } from '../site/link.ts';
import { Menu, type MenuProps } from './menu.tsx';
import { type PageDialog, useHost, useWords } from './parts/host.ts';
import { Dialog } from './sheet.tsx';

export function PageDialogView({ dialog, ...menu }: MenuProps & { readonly dialog: PageDialog }) {
  const { ask, copy, root, send } = useHost();
  const words = useWords();
  const close = () => ask(undefined);
  const take = (text: string | undefined) => {
    close();
    if (text) send({ type: 'import', text });
  };
  const copyLink = (address: string | undefined) => {
    if (address) copy(address);
    close();
  };
  const readFile = async (file: File | undefined) => file && take(decodeText(new Uint8Array(await file.arrayBuffer())));
  switch (dialog.kind) {
    case 'menu':
      return <Menu {...menu} />;
    case 'notice':
      return <Dialog className="notice" title={dialog.text} onClose={close} />;
    case 'link':
      return (
        <TextDialog title={words.copyLink} text={dialog.address} accept={words.copy} onEnd={copyLink}>
          <p>{words.linkReady}</p>
          {dialog.note && <p>{dialog.note}</p>}
        </TextDialog>
      );
    case 'stepLink': {
      const address = root + addressOf(dialog.link);
      const size = dialog.link.present === undefined ? 'width="680" height="420"' : 'width="1280" height="720"';
      return (
        <TextDialog title={words.stepLink.title} text={address} accept={words.copy} onEnd={copyLink}>
          <p>{words.stepLink.about}</p>
          <pre>{`<iframe src="${address.replace('#', '?embed#')}" ${size}></iframe>`}</pre>
        </TextDialog>
      );
    }
    case 'import':
      return (
        <TextDialog title={words.importHow} text="" accept={words.accept} onEnd={take}>
          <input type="file" aria-label={words.import} onChange={({ target }) => readFile(target.files?.[0])} />
        </TextDialog>
      );
  }
}

interface TextDialogProps {
  readonly title: string;
  readonly text: string;
  readonly accept: string;
  /** Gets undefined if the dialog was cancelled. */
  readonly onEnd: (text: string | undefined) => void;
  readonly children?: ReactNode;
}

function TextDialog({ accept, children, onEnd, text, title }: TextDialogProps) {
  const box = useRef<HTMLTextAreaElement>(null);
  return (
    <Dialog className="editor" title={title} onClose={() => onEnd(undefined)}>
      <textarea
        ref={box}
        defaultValue={text}
        aria-label={title}
        spellCheck={false}
        autoCapitalize="off"
        autoCorrect="off"
      />
      {children}
      <button type="button" className="button primary" onClick={() => onEnd(box.current?.value)}>
        {accept}
      </button>
    </Dialog>
  );
}
