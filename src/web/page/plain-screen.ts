/** The screen for screen readers: the sentences of `--screen-reader` in a live region, and a field for the next line. */
import type { PageText } from '../../tutor/text/page.ts';
import type { ToWorker } from '../messages.ts';
import { button, element } from './element.ts';
import type { Screen } from './screen.ts';

/** Older output is removed, because a long page slows screen readers down. */
const mostPieces = 2_000;

export function openPlainScreen(parent: HTMLElement, words: PageText, send: (message: ToWorker) => void): Screen {
  const log = element('div', { id: 'log', role: 'log', ariaLive: 'polite', tabIndex: 0 });
  const label = element('label', { htmlFor: 'line' }, '>');
  const field = element('input', { id: 'line', autocomplete: 'off', autocapitalize: 'off', spellcheck: false });
  const stop = button(words.stop, () => send({ type: 'interrupt' }));
  const form = element('form', { id: 'prompt' }, label, field, element('button', {}, words.send), stop);
  const write = (text: string) => {
    log.append(element('span', {}, text));
    if (log.childElementCount > mostPieces) log.firstElementChild?.remove();
    requestAnimationFrame(() => log.scrollTo(0, log.scrollHeight));
  };
  const sendLine = (text: string) => {
    write(`${label.textContent} ${text}\n`);
    send({ type: 'line', text });
  };
  field.addEventListener('input', () => send({ type: 'typing', isTyping: field.value !== '' }));
  form.addEventListener('submit', (event) => {
    event.preventDefault();
    sendLine(field.value);
    field.value = '';
    send({ type: 'typing', isTyping: false });
  });
  parent.append(log, form);
  return {
    size: () => ({ width: 80, height: 24 }),
    write,
    prompt(text) {
      label.textContent = text.trim();
    },
    paste: (text) => text.trimEnd().split('\n').forEach(sendLine),
    focus: () => field.focus(),
  };
}
