/** The pager as a dialog. The worker decides which rows it shows, as in the terminal. */
import { type KeyboardEvent, useRef } from 'react';
import type { PagerRow, PagerView } from '../../../tutor/prompt/pager/pager-view.ts';
import { pagerWords } from '../../../tutor/prompt/pager/words.ts';
import { capitalized } from '../../../words/capitalized.ts';
import { useHost, useLanguage } from '../parts/host.ts';
import { keyName } from '../parts/key-name.ts';
import { coloured } from '../parts/text.tsx';
import { Dialog } from '../sheet.tsx';
import { useGrid } from './use-grid.ts';

/** The browser keeps Tab, Esc and its short cuts. */
const pagerKeys = /^(.|space|enter|backspace|up|down|left|right|pageup|pagedown|home|end|ctrl\+c)$/;
/** The dialog has its own controls for these keys. */
const ownControls = ['q', '/'];

export function PagerDialog({ pager }: { readonly pager: PagerView }) {
  const { act } = useHost();
  const label = capitalized(pagerWords[useLanguage()].offers.search);
  const { box, probe, ...gestures } = useGrid();
  const field = useRef<HTMLInputElement>(null);
  const step = useRef<1 | -1>(1);
  const onKeyDown = (event: KeyboardEvent) => {
    const name = keyName(event);

    if (!pagerKeys.test(name) || (name === 'ctrl+c' && getSelection()?.isCollapsed === false)) return;
    event.preventDefault();
    if (name !== '/' && name !== '?') return act({ kind: 'key', name });
    step.current = name === '/' ? 1 : -1;
    field.current?.focus();
    field.current?.select();
  };
  const onFieldKey = (event: KeyboardEvent<HTMLInputElement>) => {
    if (event.nativeEvent.isComposing || (event.key !== 'Enter' && event.key !== 'Escape')) return;
    event.preventDefault();
    if (event.key === 'Enter') act({ kind: 'pagerSearch', pattern: event.currentTarget.value, step: step.current });
    step.current = 1;
    box.current?.focus();
  };
  return (
    <Dialog className="sheet pager" title={pager.title} onClose={() => act({ kind: 'command', command: 'close' })}>
      <div ref={box} className="content" role="document" tabIndex={0} onKeyDown={onKeyDown} {...gestures}>
        <span ref={probe} className="probe" aria-hidden="true" />
        {pager.rows.map((row, index) => (
          <Row key={index} {...row} />
        ))}
      </div>
      <p className={pager.notice ? 'where notice-text' : 'where'} role="status">
        {pager.typed || pager.notice || pager.position}
      </p>
      <div className="toolbar">
        <input
          ref={field}
          className="field"
          aria-label={label}
          placeholder={`/ ${label}`}
          enterKeyHint="search"
          autoCapitalize="off"
          autoCorrect="off"
          spellCheck={false}
          onKeyDown={onFieldKey}
        />
        {pager.offers
          .filter(({ keys }) => !keys.some((key) => ownControls.includes(key)))
          .map((offer) => (
            <button
              key={offer.shown}
              type="button"
              className="button"
              onClick={() => {
                // The button may be gone with the next frame, and the keys belong to the text.
                box.current?.focus();
                act({ kind: 'pagerKeys', names: offer.keys });
              }}
            >
              <kbd>{offer.shown}</kbd> {offer.label}
            </button>
          ))}
      </div>
    </Dialog>
  );
}

function Row({ isCommand, isCut, number, spans }: PagerRow) {
  return (
    <div className={isCommand ? 'pager-row sgr-1' : 'pager-row'}>
      {number && <span className="number">{number}</span>}
      {spans.map(({ isMatch, text }, index) =>
        isMatch ? <mark key={index}>{text}</mark> : <span key={index}>{coloured(text)}</span>,
      )}
      {isCut && <span className="cut">›</span>}
    </div>
  );
}
