/** A strip of signs in Markdown, for visits or for the lessons of a chapter: a block of code whose first line says in words what its signs show. Each medium draws it in its own way. */

/** The outcome of a request. */
export type Visit = 'failed' | 'ok' | 'slow';

export const STRIP_SIGNS = {
  ok: '■',
  slow: '▲',
  failed: '✗',
  unknown: '·',
  change: '↑',
  back: '✓',
  done: '●',
} as const;

const LANGUAGE = 'strip ';
const STATES = new Map<string, Visit>([
  [STRIP_SIGNS.ok, 'ok'],
  [STRIP_SIGNS.back, 'ok'],
  [STRIP_SIGNS.done, 'ok'],
  [STRIP_SIGNS.slow, 'slow'],
  [STRIP_SIGNS.failed, 'failed'],
]);

export function stripBlock(rows: readonly string[], spoken: string): string {
  return `\`\`\`${LANGUAGE}${spoken}\n${rows.join('\n')}\n\`\`\``;
}

/** @param info  what follows the opening fence of a block of code. @returns undefined if the block is no strip */
export function spokenStrip(info: string | undefined): string | undefined {
  return info?.startsWith(LANGUAGE) ? info.slice(LANGUAGE.length) : undefined;
}

/** Splits a row by the state that gives each part its colour. */
export function partsOfStrip(row: string): { readonly text: string; readonly visit: Visit | undefined }[] {
  return (row.match(/■+|▲+|✗+|●+|✓|[^■▲✗●✓]+/g) ?? []).map((text) => ({ text, visit: STATES.get(text.charAt(0)) }));
}
