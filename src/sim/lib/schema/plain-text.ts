/** Removes characters that could control the terminal or hide text, for every output of a lesson that is no screen of the tutor. */

/** Colours, control characters except tab and line feed, and bidirectional formatting characters. */
const harmful = /\x1b\[[\d;]*m|[\x00-\x08\x0b-\x1f\x7f-\x9f\u202a-\u202e\u2066-\u2069]/g;

export function plainText(text: string): string {
  return text.replace(harmful, '');
}

/** For HTML, also inside a quoted attribute. */
export function escaped(text: string): string {
  return plainText(text).replace(/[&<>"]/g, (character) => `&#${character.charCodeAt(0)};`);
}
