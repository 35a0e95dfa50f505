/** Cuts a page of the docs into the pieces of plain text that the search finds. */
import { type Rich, textOf } from '../../../../ui/web/frame/rich.ts';

interface Section {
  readonly anchor: string;
  readonly heading: string;
  text: string;
}

export function sectionsOf(page: readonly Rich[]): Section[] {
  let last: Section = { anchor: '', heading: '', text: '' };
  const sections = [last];
  for (const node of page) {
    if (typeof node !== 'string' && 'tag' in node && /^h\d$/.test(node.tag)) {
      last = { anchor: String(node.attributes?.['id']), heading: textOf(node.children), text: '' };
      sections.push(last);
    } else last.text += spaced(node);
  }
  return sections.map((section) => ({ ...section, text: section.text.replace(/\s+/g, ' ').trim() }));
}

/** Keeps the cells of a table and the items of a list apart. */
function spaced(node: Rich): string {
  if (typeof node === 'string' || !('tag' in node)) return textOf([node]);
  const after = /^t[dh]$/.test(node.tag) ? ' · ' : /^(p|pre|li)$/.test(node.tag) ? ' ' : '';
  return node.children.map(spaced).join('') + after;
}
