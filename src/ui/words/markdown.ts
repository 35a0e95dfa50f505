/** Writes text into Markdown. */

import { neutralise } from './line.ts';

/** @returns Markdown that shows exactly this text */
export function literal(text: string): string {
  return neutralise(text).replace(/[\\`*_[\]<>&~#|]|^[-+]|(?<=^\d+)[.)]/g, '\\$&');
}

export function quoted(line: string): string {
  return `\`${neutralise(line).replaceAll('`', "'")}\``;
}
