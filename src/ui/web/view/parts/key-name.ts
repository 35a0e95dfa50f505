const names: Readonly<Record<string, string>> = { ' ': 'space', Escape: 'esc' };
const signs: Readonly<Record<string, string>> = { Period: '.', Slash: '/' };

/** The fields of a `KeyboardEvent` that name a key. Autofill sends events without `key`. */
interface PressedKey extends Readonly<Record<'altKey' | 'ctrlKey' | 'metaKey' | 'shiftKey', boolean>> {
  readonly code: string;
  readonly key?: string;
}

/** @returns the key as the tutor's keymap names it, such as `ctrl+r`; empty for keys of the system */
export function keyName(event: PressedKey): string {
  const { altKey, ctrlKey, metaKey, shiftKey } = event;
  if (metaKey) return '';
  const key = withoutOption(event);
  const isLetter = key.length === 1;
  const name = names[key] ?? (isLetter ? key : key.replace('Arrow', '').toLowerCase());
  return `${ctrlKey ? 'ctrl+' : ''}${altKey ? 'alt+' : ''}${shiftKey && !isLetter ? 'shift+' : ''}${name}`;
}

/**
 * On a Mac, Option changes the character: Option-W is `∑`. The key's position then names it. ASCII stays, because many layouts type `|` or `@`
 * with Option, and so does what Shift or AltGr (Ctrl with Alt) type, such as `¿`.
 */
function withoutOption({ altKey, code, ctrlKey, key = '', shiftKey }: PressedKey): string {
  if (!altKey || ctrlKey || shiftKey || /^[ -~]$/.test(key)) return key;
  return signs[code] ?? /^(?:Key|Digit)(.)$/.exec(code)?.[1]?.toLowerCase() ?? key;
}
