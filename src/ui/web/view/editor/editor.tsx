/** The editor that `nano`, `vi` and `kubectl edit` open. The worker closes it, because the machine may refuse the file. */
import { type KeyboardEvent, useEffect, useEffectEvent, useRef, useState } from 'react';
import type { AfterSaving, Editing, Offer } from '../../frame/messages.ts';
import { keepFocus } from '../parts/controls.tsx';
import { useEditorWords, useHost } from '../parts/host.ts';
import { keyName } from '../parts/key-name.ts';
import { type Answer, type Confirmation, ConfirmationView } from './confirmation.tsx';
import { KeysView } from './keys.tsx';
import { findLines, isWhole } from './pattern.ts';
import { useField } from './use-field.ts';

export function EditorView({ editing }: { readonly editing: Editing }) {
  return <OpenEditor key={editing.id} editing={editing} />;
}

function OpenEditor({ editing }: { readonly editing: Editing }) {
  const { send } = useHost();
  const words = useEditorWords();
  const { calls, canApply, isApplying, name, path } = editing;
  const parent = useRef<HTMLDivElement>(null);
  const lastKey = useRef('');
  const [text, setText] = useState(editing.text);
  /** The worker's last notice and problems, until the learner types on. */
  const [news, setNews] = useState<Pick<Editing, 'notice' | 'problems'>>({});
  const [offers, setOffers] = useState<readonly Offer[]>([]);
  const [isLeaving, setIsLeaving] = useState(false);
  const [tabMovesFocus, setTabMovesFocus] = useState(false);
  const { field, hasFailed } = useField(parent, editing, (typed) => {
    setText(typed);
    setNews({});
    send({ type: 'edited', text: typed });
  });
  const isModified = text !== editing.text;
  const [offer] = offers;
  /** An empty file takes a pattern without confirmation. A step may also quote lines that the file has: the cursor goes there. */
  const quotedAt = offer?.kind === 'pattern' ? findLines(text, offer.text) : undefined;
  const isTakenUnasked = offer?.kind === 'pattern' && (text.trim() === '' || quotedAt !== undefined);

  const save = (after: AfterSaving) => send({ type: 'saveEdited', text: field?.text() ?? text, after });
  const finish = () => save(canApply ? 'apply' : 'close');
  // The key may come before the last change is rendered, so the field itself is asked.
  const leave = () => ((field?.text() ?? text) === editing.text ? send({ type: 'closeEdited' }) : setIsLeaving(true));
  const append = (pattern: string) => {
    field?.replaceFrom(text.trimEnd().length, isWhole(pattern) ? '\n---\n' : '\n');
    field?.replaceFrom(field.text().length, `${pattern}\n`, !isWhole(pattern));
    if (!isWhole(pattern)) setNews({ notice: words.appended });
  };
  const answer = (label: string, action?: () => void, ...keys: string[]): Answer => ({
    label,
    keys,
    choose() {
      if (isLeaving) setIsLeaving(false);
      else setOffers(offers.slice(1));
      action?.();
    },
  });
  const confirmationNow = (): Confirmation | undefined => {
    if (isLeaving)
      return {
        text: words.saveFirst,
        answers: [
          answer(words.save, () => save('close'), 'y', 's'),
          answer(words.discard, () => send({ type: 'closeEdited' }), 'n'),
          answer(words.keepEditing, undefined, 'escape'),
        ],
      };
    if (!offer || isTakenUnasked) return undefined;
    if (offer.kind === 'draft')
      return {
        text: words.hasDraft,
        answers: [
          answer(words.restore, () => field?.replaceFrom(0, offer.text)),
          answer(words.discard, () => send({ type: 'edited', text })),
        ],
      };
    return {
      text: words.hasText,
      answers: [
        answer(words.append, () => append(offer.text)),
        ...(isWhole(offer.text) ? [answer(words.replace, () => field?.replaceFrom(0, `${offer.text}\n`))] : []),
        answer(words.cancel, undefined, 'escape'),
      ],
    };
  };
  const confirmation = confirmationNow();
  const isLocked = confirmation !== undefined || isApplying === true;

  /** This handler runs before CodeMirror's own handler, which ignores a key whose default is prevented. */
  const onKey = (event: KeyboardEvent) => {
    const key = event.metaKey ? `meta+${event.key.toLowerCase()}` : keyName(event).toLowerCase();
    const isAfterWriteOut = lastKey.current === 'ctrl+o';
    lastKey.current = key;
    if (isLocked || event.nativeEvent.isComposing) return;
    if (/^(ctrl\+[so]|meta\+s)$/.test(key)) save('stay');
    else if (/^(ctrl|meta)\+enter$/.test(key)) finish();
    else if (key === 'esc' || (key === 'ctrl+x' && field?.selection().anchor === field?.selection().head)) leave();
    else if (key === 'ctrl+m') setTabMovesFocus(!tabMovesFocus);
    // nano asks for the file's name after Ctrl-O, so its users press Enter.
    else if (key !== 'enter' || !isAfterWriteOut) return;
    event.preventDefault();
    event.stopPropagation();
  };

  useEffect(() => {
    setNews(editing);
    setOffers((earlier) => [...earlier.filter(({ kind }) => kind === 'draft'), ...(editing.offers ?? [])]);
  }, [editing]);
  const takePattern = useEffectEvent(() => {
    setOffers(offers.slice(1));
    if (quotedAt === undefined) field?.replaceFrom(0, `${offer?.text}\n`);
    else field?.moveTo(quotedAt);
  });
  useEffect(() => {
    if (isTakenUnasked && field) takePattern();
  }, [isTakenUnasked, field]);
  useEffect(() => field?.tools?.mark(news.problems ?? []), [field, news.problems]);
  useEffect(() => field?.tools?.setTabMovesFocus(tabMovesFocus), [field, tabMovesFocus]);
  useEffect(() => {
    if (isLocked || calls === 0) return;
    // The pane may show the editor's tab only in this same update.
    const frame = requestAnimationFrame(() => field?.focus());
    field?.focus();
    return () => cancelAnimationFrame(frame);
  }, [calls, field, isLocked]);
  useEffect(() => {
    if (!isModified) return;
    // The draft is stored too, but a browser may refuse storage.
    const ask = (event: Event) => event.preventDefault();
    addEventListener('beforeunload', ask);
    return () => removeEventListener('beforeunload', ask);
  }, [isModified]);

  return (
    <section className="file-editor" aria-label={name} onKeyDownCapture={onKey}>
      <div className="file-bar" inert={isLocked} hidden={confirmation !== undefined}>
        <p title={path}>
          <code>
            <span className="folder">{path.slice(0, -name.length)}</span>
            {name}
          </code>{' '}
          {isModified && <small>● {words.modified}</small>}
        </p>
        <button type="button" className="button primary" onMouseDown={keepFocus} onClick={finish}>
          {canApply ? words.saveAndApply : words.saveAndClose}
        </button>
        <button type="button" className="button" onMouseDown={keepFocus} onClick={leave}>
          {words.close}
        </button>
      </div>
      {confirmation && <ConfirmationView key={confirmation.text} {...confirmation} />}
      <div ref={parent} className="file-text" inert={isLocked} />
      <div className="file-news" role="status">
        {hasFailed && <p>{words.notLoaded}</p>}
        {(isApplying || news.notice) && <p>{isApplying ? words.applying : news.notice}</p>}
        {news.problems?.map(({ at, message }) => (
          <p key={`${at} ${message}`} className={at !== undefined && field?.tools ? 'hidden' : 'refused'}>
            ✗ {at !== undefined && `${words.onLine(text.slice(0, at).split('\n').length)}: `}
            {message}
          </p>
        ))}
      </div>
      {!confirmation && <KeysView field={field} canApply={canApply} tabMovesFocus={tabMovesFocus} />}
    </section>
  );
}
