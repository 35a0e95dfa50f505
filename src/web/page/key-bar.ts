/** A row of buttons for the keys that a touch keyboard lacks or hides. */
import type { PageText } from '../../tutor/text/page.ts';
import { button, element } from './element.ts';

export interface KeyBar {
  readonly element: HTMLElement;
  /** Applies the Ctrl button to the next typed letter. */
  withModifier(text: string): string;
}

const keys: readonly (readonly [label: string, sequence: string])[] = [
  ['Esc', '\x1b'],
  ['Tab', '\t'],
  ['←', '\x1b[D'],
  ['↑', '\x1b[A'],
  ['↓', '\x1b[B'],
  ['→', '\x1b[C'],
  ['⏎', '\r'],
  ['⇧←', '\x1b[1;2D'],
  ['⇧→', '\x1b[1;2C'],
  ['^C', '\x03'],
  ['|', '|'],
  ['-', '-'],
  ['/', '/'],
];

export function createKeyBar(words: PageText, type: (text: string) => void, toggleKeyboard: () => void): KeyBar {
  const keyboard = button('⌨', toggleKeyboard);
  keyboard.ariaLabel = words.keyboard;
  const isControlOn = () => control.ariaPressed === 'true';
  const control: HTMLButtonElement = button('Ctrl', () => {
    control.ariaPressed = String(!isControlOn());
  });
  const buttons = keys.map(([label, sequence]) => button(label, () => type(sequence)));
  const bar = element('div', { className: 'keys' }, keyboard, ...buttons.slice(0, 7), control, ...buttons.slice(7));
  // The terminal keeps the focus, so that the keyboard stays open.
  bar.addEventListener('mousedown', (event) => event.preventDefault());
  return {
    element: bar,
    withModifier(text) {
      if (!isControlOn()) return text;
      control.ariaPressed = 'false';
      return /^[a-z]$/i.test(text) ? String.fromCharCode(text.charCodeAt(0) & 0x1f) : text;
    },
  };
}
