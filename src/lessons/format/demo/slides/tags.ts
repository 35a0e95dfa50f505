/**
 * Turns HTML and components into Markdown, or leaves them out. A word in angle brackets is a tag only if it has a partner, closes itself
 * or has an attribute, so `<pod-name>` and `<none>` stay text.
 */
import { decodeHTMLStrict } from 'entities/decode';
import { plainText } from '../../../../sim/lib/schema/plain-text.ts';
import { fenceAround } from '../code-blocks.ts';
import { imageLink } from '../images/image-links.ts';
import { attributeOf } from './attributes.ts';
import { LINE_BREAK, PARAGRAPH_BREAK, type ProseText } from './prose-text.ts';
import type { Report } from './report.ts';

const ATTRIBUTES = `(?:[^<>=\\n]|\\n(?!\\n)|=(?!["'])|="[^"]{0,4000}"|='[^']{0,4000}'){0,2000}`;
/** Its groups are the slash of a closing one, the name and the attributes. */
export const TAG = new RegExp(`<(/?)([a-z][\\w.-]*(?::[a-z][\\w.-]*)?)((?:\\s${ATTRIBUTES})?/?)>`, 'gi');
/** What follows the name of an element. It ends at the next opening tag of that name, so `<code>` as a placeholder takes nothing along. */
const REST = `(?:\\s${ATTRIBUTES})?(?<!/)>((?:(?!<\\1[\\s>])[\\s\\S])*?)</\\1\\s*>`;
/** The groups of each are the name and the content. */
const ELEMENTS = {
  pre: new RegExp(`<(pre)${REST}`, 'gi'),
  code: new RegExp(`<(code)${REST}`, 'gi'),
  unseen: new RegExp(`<(style|script)${REST}`, 'gi'),
  media: new RegExp(`<(svg|iframe|video|audio|canvas|object)${REST}`, 'gi'),
  heading: new RegExp(`<(h[1-6])${REST}`, 'gi'),
  row: new RegExp(`<(tr)${REST}`, 'gi'),
};
/** HTML lets these go without a closing tag, and nobody uses them as placeholders. */
const UNPAIRED = /^(?:br|hr|p|li|div|center|details|td|th|tr|v-[\w-]+)$/;
const BLOCK =
  /^(?:div|p|hr|section|article|aside|header|footer|center|details|summary|figure|figcaption|blockquote|ul|ol|dl|dt|dd|table|template|v-clicks)$/;
/** What is missed if these are left out is no content. */
const DECORATION =
  /^(?:source|link|meta|input|col|wbr|a|i|span|v-[\w-]+|(?:carbon|mdi|logos|twemoji|uim|ph|ri)-.*|.*:.*)$/;
const REVEALS = /^v-?(?:clicks?|after|switch)$/;

export function rewriteTags(prose: ProseText, report: Report): void {
  rewriteElements(prose, report);
  const closed = new Set(Array.from(prose.text.matchAll(/<\/([\w.:-]+)\s*>/g), ([, name = '']) => name.toLowerCase()));
  prose.rewrite(/<li(?:\s[^<>]{0,999})?>(?:\s*(?![\s#]))?/gi, () => `${LINE_BREAK}- `);
  prose.rewrite(TAG, ([, slash, written = '', attributes = ''], line) => {
    const name = written.toLowerCase();
    const isAlone = attributes.endsWith('/') || (!closed.has(name) && /=["'{]/.test(attributes));
    const src = attributeOf(attributes, 'src');
    if (/^(?:img|image)$/.test(name) && src !== '') return imageLink(attributeOf(attributes, 'alt'), src, line);
    if (!(slash || isAlone || closed.has(name) || UNPAIRED.test(name))) return undefined;
    if (REVEALS.test(name) || /\sv-click/.test(attributes)) report.pause(line, 'v-click');
    if (BLOCK.test(name)) return PARAGRAPH_BREAK;
    if (name === 'tr') return slash ? '' : `${LINE_BREAK}- `;
    if (name === 'br') return ' ';
    if (isAlone && !DECORATION.test(name)) report.note(line, (words) => words.leftOut(`<${written}>`));
    return '';
  });
}

/** The elements whose content is no ordinary prose. */
function rewriteElements(prose: ProseText, report: Report): void {
  prose.rewrite(ELEMENTS.pre, ([, , content = '']) => {
    const code = decoded(content.replace(/<\/?(?:code|span|b)\b[^<>]*>/g, '')).replace(/^\n+|\s+$/g, '');
    const fence = fenceAround(prose.restored(code).split('\n'));
    return `${LINE_BREAK}${prose.keep([`${fence}text`, code, fence].join('\n'))}${LINE_BREAK}`;
  });
  prose.rewrite(ELEMENTS.code, ([, , content = '']) => {
    const code = decoded(prose.restored(content)).replace(/\s+/g, ' ');
    return prose.keep(code.includes('`') ? code : `\`${code}\``);
  });
  prose.rewrite(ELEMENTS.unseen, () => '');
  prose.rewrite(ELEMENTS.media, ([, name], line) => {
    report.note(line, (words) => words.leftOut(`<${name}>`));
    return '';
  });
  prose.rewrite(ELEMENTS.heading, ([, name = '', content = '']) => {
    return `${LINE_BREAK}${'#'.repeat(Number(name[1]))} ${content.trim().replace(/\s+/g, ' ')}${LINE_BREAK}`;
  });
  // A row becomes an item of a list, because its cells may hold more than those of a Markdown table can.
  prose.rewrite(ELEMENTS.row, ([, , content = '']) => {
    const cells = content.split(/<\/t[dh]>\s*(?=<t[dh]\b)/i).map((cell) => cell.trim().replace(/\s+/g, ' '));
    return prose.restored(content).includes('```') ? undefined : `${LINE_BREAK}- ${cells.join(' · ')}`;
  });
}

function decoded(html: string): string {
  return html.replace(/&#?\w+;/g, (entity) => plainText(decodeHTMLStrict(entity)));
}
