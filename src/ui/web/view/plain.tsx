/** The screen of `?screen-reader`: the sentences of `--screen-reader` in a live region, and a field for the next line. */
import { useEffect, useRef } from 'react';
import { type PageState, useHost, useWords } from './parts/host.ts';
import { coloured } from './parts/text.tsx';

export function PlainView({
  log,
  prompt,
  takesFocus,
}: NonNullable<PageState['plain']> & { readonly takesFocus: boolean }) {
  const { print, send } = useHost();
  const words = useWords();
  const field = useRef<HTMLTextAreaElement>(null);
  const submit = () => {
    if (!field.current) return;
    for (const text of field.current.value.trimEnd().split('\n')) {
      print(`${prompt} ${text}\n`);
      send({ type: 'line', text });
    }
    field.current.value = '';
    send({ type: 'typing', isTyping: false });
  };
  useEffect(() => {
    if (takesFocus) field.current?.focus();
  }, [takesFocus]);
  return (
    <main className="shell plain">
      <h1 className="hidden">k8s-descompuesto</h1>
      <div className="output" role="log" aria-live="polite" aria-label={words.output} tabIndex={0}>
        <pre>
          {log.map(({ key, text }) => (
            <span key={key}>{coloured(text)}</span>
          ))}
        </pre>
      </div>
      <div className="prompt">
        <label htmlFor="line">{prompt}</label>
        <textarea
          ref={field}
          id="line"
          rows={1}
          autoCapitalize="off"
          spellCheck={false}
          onInput={({ currentTarget }) => send({ type: 'typing', isTyping: currentTarget.value !== '' })}
          onKeyDown={(event) => {
            if (event.key !== 'Enter') return;
            event.preventDefault();
            submit();
          }}
        />
        <button type="button" onClick={submit}>
          {words.send}
        </button>
        <button type="button" onClick={() => send({ type: 'interrupt' })}>
          {words.stop}
        </button>
      </div>
    </main>
  );
}
