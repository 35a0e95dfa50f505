import { expect, test } from 'vitest';
import { keyName } from '../../../../src/ui/web/view/parts/key-name.ts';

test.each([
  ['Option-W on a Mac', { key: '∑', code: 'KeyW' }, 'alt+w'],
  ['Option-4 on a Mac', { key: '¢', code: 'Digit4' }, 'alt+4'],
  ['Option-/ on a Mac', { key: '÷', code: 'Slash' }, 'alt+/'],
  ['Option-. on a Mac', { key: '≥', code: 'Period' }, 'alt+.'],
  ['Alt-W on a French PC', { key: 'w', code: 'KeyZ' }, 'alt+w'],
  ['the pipe on a Spanish Mac', { key: '|', code: 'Digit1' }, 'alt+|'],
  ['the opening question mark on an American Mac', { key: '¿', code: 'Slash', shiftKey: true }, 'alt+¿'],
  ['AltGr-E', { key: '€', code: 'KeyE', ctrlKey: true }, 'ctrl+alt+€'],
  ['Option-←', { key: 'ArrowLeft', code: 'ArrowLeft' }, 'alt+left'],
  ['a letter without Alt', { key: 'ñ', code: 'KeyN', altKey: false }, 'ñ'],
])('%s', (_name, event, name) => {
  expect(keyName({ altKey: true, ctrlKey: false, metaKey: false, shiftKey: false, ...event })).toBe(name);
});
