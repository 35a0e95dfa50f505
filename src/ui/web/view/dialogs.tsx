/** The page's own dialogs, for what a terminal does with flags, files and its window. */
import { type ComponentProps, type ReactNode, useMemo, useRef } from 'react';
import { decodeText } from '../../../platform/decode-text.ts';
import type { Tool } from '../frame/menu.ts';
import { addressOf } from '../link.ts';
import { Buttons } from './controls.tsx';
import { SiteLinks } from './header.tsx';
import { type Host, HostContext, type PageDialog, type PageState, useHost, useWords } from './host.ts';
import { Dialog } from './sheet.tsx';

interface MenuProps {
  readonly tools: readonly Tool[] | undefined;
  readonly state: PageState;
}

export function PageDialogView({ dialog, ...menu }: MenuProps & { readonly dialog: PageDialog }) {
  const { ask, copy, send } = useHost();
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
        </TextDialog>
      );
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
  readonly listeners?: Pick<ComponentProps<'textarea'>, 'onInput' | 'onKeyDown'>;
  readonly children?: ReactNode;
}

export function TextDialog({ accept, children, listeners, onEnd, text, title }: TextDialogProps) {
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
        {...listeners}
      />
      {children}
      <button type="button" className="button primary" onClick={() => onEnd(box.current?.value)}>
        {accept}
      </button>
    </Dialog>
  );
}

function Menu({ state: { frame, isEmbedded, plain }, tools }: MenuProps) {
  const host = useHost();
  const { act, ask, root, send, switchScreen } = host;
  const words = useWords();
  const closing = useMemo(
    (): Host => ({
      ...host,
      act(action) {
        host.ask(undefined);
        host.act(action);
      },
    }),
    [host],
  );
  const item = (label: string, choose: () => void) => (
    <button
      type="button"
      className="button"
      onClick={() => {
        ask(undefined);
        choose();
      }}
    >
      {label}
    </button>
  );
  const openNotes = () =>
    open(root + addressOf({ view: 'notes', lang: frame.language }), 'notes', 'popup,width=760,height=720');
  return (
    <Dialog className="menu" title={words.menu} onClose={() => ask(undefined)}>
      <HostContext value={closing}>
        <Buttons buttons={tools} />
        <div className="buttons">
          {frame.place?.present && item(words.speakerNotes, openNotes)}
          {!isEmbedded && !plain && <SiteLinks language={frame.language} className="button" />}
          {!plain && item(words.otherLanguage, () => act({ kind: 'command', command: 'language' }))}
          {item(plain ? words.fullScreenTutor : words.reader, switchScreen)}
          {document.fullscreenEnabled && item(words.fullScreen, enterFullScreen)}
        </div>
      </HostContext>
      {!isEmbedded && (
        <div className="buttons">
          {item(words.copyLink, () => send({ type: 'shareMoment' }))}
          {item(words.exportMoment, () => send({ type: 'exportMoment' }))}
          {item(words.exportProgress, () => send({ type: 'exportProgress' }))}
          {item(words.import, () => ask({ kind: 'import' }))}
        </div>
      )}
      <p className="remark">{words.privacy}</p>
    </Dialog>
  );
}

/** In full screen, Chromium lets a page have Ctrl-W and Esc. */
function enterFullScreen(): void {
  const { keyboard } = navigator as { keyboard?: { lock(): Promise<void> } };
  document.documentElement
    .requestFullscreen()
    .then(() => keyboard?.lock())
    .catch(() => {});
}
