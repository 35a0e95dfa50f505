/** The screen of the full tutor: xterm.js shows the worker's output, and sends it keys, taps and the size. */
import { FitAddon } from '@xterm/addon-fit';
import { Terminal } from '@xterm/xterm';
import type { PageText } from '../../tutor/text/page.ts';
import type { ToWorker } from '../messages.ts';
import { copyText } from './clipboard.ts';
import { element } from './element.ts';
import { listenForGestures } from './gestures.ts';
import { createKeyBar } from './key-bar.ts';
import type { Screen } from './screen.ts';
import { avoidInlineStyles } from './strict-styles.ts';
import { keepUnchangedRows } from './unchanged-rows.ts';

const palette = {
  background: '#14161c',
  foreground: '#e4e7ee',
  black: '#000000',
  red: '#ff7b72',
  green: '#7ee787',
  yellow: '#f0c674',
  blue: '#79b8ff',
  cyan: '#6fdde6',
  brightWhite: '#ffffff',
};
/** Alternate screen, no cursor, bracketed paste, no wrapping: as `src/node/device.ts` sets up a terminal. */
const fullScreenModes = '\x1b[?1049h\x1b[?25l\x1b[?2004h\x1b[?7l';
const copySequence = 52;

export function openTerminal(parent: HTMLElement, words: PageText, send: (message: ToWorker) => void): Screen {
  const isTouch = matchMedia('(pointer: coarse)').matches;
  const area = element('div', { id: 'terminal' });
  avoidInlineStyles();
  const terminal = new Terminal({
    fontFamily: 'ui-monospace, Menlo, Consolas, "DejaVu Sans Mono", monospace',
    fontSize: innerWidth < 500 ? 13 : 15,
    scrollback: 0,
    theme: palette,
  });
  const type = (text: string) => send({ type: 'typed', text });
  const keyBar = createKeyBar(words, type, () => showKeyboard(terminal.textarea?.inputMode === 'none'));
  const showKeyboard = (isShown: boolean) => {
    if (!isTouch || !terminal.textarea) return;
    terminal.textarea.inputMode = isShown ? 'text' : 'none';
    // Phones read the input mode when the element gets the focus.
    terminal.blur();
    terminal.focus();
  };
  parent.append(area, ...(isTouch ? [keyBar.element] : []));
  const fit = new FitAddon();
  terminal.loadAddon(fit);
  terminal.open(area);
  keepUnchangedRows(terminal);
  terminal.textarea?.setAttribute('aria-label', words.terminal);
  fit.fit();
  showKeyboard(false);
  terminal.write(fullScreenModes);
  new ResizeObserver(() => fit.fit()).observe(area);
  terminal.onResize(({ cols, rows }) => send({ type: 'resize', width: cols, height: rows }));
  terminal.onData((text) => type(keyBar.withModifier(text)));
  terminal.attachCustomKeyEventHandler((event) => isForTerminal(event, terminal, type));
  terminal.parser.registerOscHandler(copySequence, (data) => {
    const bytes = Uint8Array.from(atob(data.slice(data.indexOf(';') + 1)), (character) => character.charCodeAt(0));
    copyText(new TextDecoder().decode(bytes));
    return true;
  });
  listenForGestures(terminal, {
    onScroll: (rows) => send({ type: 'scroll', rows }),
    onTap(row, column) {
      const line = terminal.buffer.active.getLine(row)?.translateToString() ?? '';
      // Phones open their keyboard only during the tap itself, so this cannot wait for the worker.
      if (/\S+@\S+[$#] /.test(line)) showKeyboard(true);
      send({ type: 'tap', row, column });
    },
  });
  guardAgainstClosing();
  return {
    size: () => ({ width: terminal.cols, height: terminal.rows }),
    // A terminal's driver would add the carriage returns.
    write: (text) => terminal.write(text.replaceAll('\n', '\r\n')),
    paste: (text) => terminal.paste(text),
    focus: () => terminal.focus(),
  };
}

/** @returns false for keys that the browser or the page handles: paste, copy, zoom, the menu, developer tools */
function isForTerminal(event: KeyboardEvent, terminal: Terminal, type: (text: string) => void): boolean {
  const { ctrlKey, key } = event;
  if (ctrlKey && key === 'Backspace') {
    if (event.type === 'keydown') type('\x17');
    event.preventDefault();
    return false;
  }
  if (ctrlKey && key === 'c') return !terminal.hasSelection();
  return !(ctrlKey ? ['v', 'V', '+', '-', '=', '0'] : ['F10', 'F11', 'F12']).includes(key);
}

/** Ctrl-W deletes a word in a shell, but closes the tab in a browser. A page cannot prevent that; it can only have the browser ask first. */
function guardAgainstClosing(): void {
  let isControlDown = false;
  const note = ({ ctrlKey }: KeyboardEvent) => {
    isControlDown = ctrlKey;
  };
  addEventListener('keydown', note, true);
  addEventListener('keyup', note, true);
  addEventListener('blur', () => {
    isControlDown = false;
  });
  addEventListener('beforeunload', (event) => {
    if (isControlDown) event.preventDefault();
  });
}
