/** Markdown as a tree of a few harmless elements. Lessons may come from untrusted authors, so HTML in them stays text. */

import type { MarkedToken, Token, Tokens } from 'marked';
import { blockTokensOf, inlineTokensOf } from '../../../lessons/format/schema/markdown-tokens.ts';
import { entriesOfCode, hasCommands } from '../../../lessons/texts/commands-in.ts';
import { isCommand } from '../../../lessons/texts/commands-in-prose.ts';
import { isDemoImage } from '../../../lessons/texts/images.ts';
import { partsOfStrip, spokenStrip } from '../../../lessons/texts/strip-block.ts';
import { plainText } from '../../../sim/lib/schema/plain-text.ts';
import { splitYamlLine } from '../../tutor/prompt/text-editor/yaml-lines.ts';
import { decoded } from '../../words/markdown-lines.ts';
import { fileFor, meaningOf, type Use } from './code.ts';

export type Rich = string | RichElement | { readonly command: string; readonly hasRun?: boolean };

export interface RichElement {
  readonly tag: string;
  readonly children: readonly Rich[];
  readonly attributes?: Readonly<Record<string, number | string>>;
  /** What a tap on it does. */
  readonly use?: Use;
  /** The keys of the things in the picture that a code span names. */
  readonly things?: readonly string[];
  /** It is the description of the demo's image with this `href`, until `withImages` puts the image in its place. */
  readonly image?: string;
}

/** For our own docs, which have images, anchors and links to each other, and whose commands are for a real terminal. */
export interface DocsOptions {
  /** @returns undefined if the site has no such file */
  resolve(href: string): string | undefined;
}

export function richOf(markdown: string, docs?: DocsOptions): Rich[] {
  const tree = treeOf(blockTokensOf(plainText(markdown)), docs);
  return docs ? withUniqueIds(tree) : tree.map((node) => withUses(node, markdown));
}

/** Numbers the anchors of repeated headings as GitHub does: `fixed`, `fixed-1`, `fixed-2`. */
function withUniqueIds(nodes: readonly Rich[]): Rich[] {
  const counts = new Map<number | string, number>();
  return nodes.map((node) => {
    if (typeof node === 'string' || 'command' in node) return node;
    const id = node.attributes?.['id'];
    if (id === undefined) return node;
    const count = counts.get(id) ?? 0;
    counts.set(id, count + 1);
    return count === 0 ? node : { ...node, attributes: { ...node.attributes, id: `${id}-${count}` } };
  });
}

/** Inline text has none, because it may be the label of a button; nor has the label of a link. */
function withUses(node: Rich, markdown: string): Rich {
  if (typeof node === 'string' || 'command' in node || node.tag === 'a') return node;
  if (node.use?.kind === 'pattern') return { ...node, use: { ...node.use, path: fileFor(node.use.text, markdown) } };
  const use = node.tag === 'code' ? meaningOf(textOf(node.children)) : undefined;
  return use ? { ...node, use } : { ...node, children: node.children.map((child) => withUses(child, markdown)) };
}

export function inlineOf(markdown: string): Rich[] {
  return treeOf(inlineTokensOf(plainText(markdown)), undefined);
}

export function element(tag: string, ...children: readonly Rich[]): RichElement {
  return { tag, children };
}

export function definitions(entries: readonly (readonly [name: string, about: string, ...unknown[]])[]): Rich {
  return element(
    'dl',
    ...entries.flatMap(([name, about]) => [element('dt', plainText(name)), element('dd', ...inlineOf(about))]),
  );
}

/** @returns the text without any markup */
export function textOf(rich: readonly Rich[]): string {
  return rich
    .map((each) => (typeof each === 'string' ? each : 'command' in each ? each.command : textOf(each.children)))
    .join('');
}

function treeOf(tokens: readonly Token[], docs: DocsOptions | undefined): Rich[] {
  return tokens.flatMap((token) => nodesOf(token as MarkedToken, docs));
}

function nodesOf(token: MarkedToken, docs: DocsOptions | undefined): Rich | Rich[] {
  const inner = 'tokens' in token && token.tokens ? treeOf(token.tokens, docs) : undefined;
  const wrapped = (tag: string, attributes?: RichElement['attributes']) => ({
    tag,
    children: inner ?? [],
    ...(attributes && { attributes }),
  });
  switch (token.type) {
    case 'space':
    case 'def':
      return [];
    case 'heading':
      return docs ? wrapped(`h${token.depth}`, { id: anchorOf(textOf(inner ?? [])) }) : wrapped('h2');
    case 'paragraph':
      return wrapped('p');
    case 'blockquote':
    case 'strong':
    case 'em':
    case 'del':
    case 'br':
    case 'hr':
      return wrapped(token.type);
    case 'codespan':
      return element('code', token.text);
    case 'code':
      return docs ? codeBlock(token.text) : lessonCode(token.text, token.lang?.trim());
    case 'list': {
      const children = token.items.map((item) => element('li', ...treeOf(item.tokens, docs)));
      return token.ordered
        ? { tag: 'ol', children, attributes: { start: Number(token.start) || 1 } }
        : { tag: 'ul', children };
    }
    case 'table':
      return tableOf(token, docs);
    case 'link': {
      const href = /^https?:/.test(token.href) ? token.href : docs?.resolve(token.href);
      return href === undefined ? (inner ?? []) : wrapped('a', { href, ...(!docs && { target: '_blank' }) });
    }
    case 'image': {
      if (isDemoImage(token.href)) return { tag: 'span', children: [token.text], image: token.href };
      const src = docs?.resolve(token.href);
      return src === undefined ? token.text : { tag: 'img', children: [], attributes: { src, alt: token.text } };
    }
    case 'html':
      return token.text.startsWith('<!--') ? [] : token.text;
    default:
      return inner ?? decoded('text' in token ? token.text : token.raw);
  }
}

/** The keyboard must be able to focus an element that scrolls sideways. */
const scrollable = { tabIndex: 0 };

function codeBlock(text: string): Rich {
  return { tag: 'pre', children: [text], attributes: scrollable };
}

function lessonCode(text: string, language: string | undefined): Rich | Rich[] {
  const spoken = spokenStrip(language);
  if (spoken !== undefined) return stripOf(text, spoken);
  if (language === 'sh') return commandsOf(text);
  if (hasCommands(language))
    return entriesOfCode(text, language).map((entry) =>
      entry.startsWith('$ ') ? { command: entry.slice(2) } : codeBlock(entry),
    );
  if (language === 'yaml')
    return { tag: 'pre', children: commentedLines(text, true), use: { kind: 'pattern', text, path: undefined } };
  if (/ # /.test(text)) return element('pre', ...commentedLines(text, false));
  return text.split('\n').every(isCommand) ? exampleOf(text) : codeBlock(text);
}

/** A table scrolls, but a phone must show the whole of a command to copy from. It wraps between its words. */
function exampleOf(text: string): Rich {
  const parts = text
    .split(/(?<=\s)(-\S{1,30})(?=\s|$)/)
    .map((part, index) => (index % 2 === 0 ? part : span('flag', part)));
  return element('pre', span('code-line', span('code-part', ...parts)));
}

/** The rows of signs become grids, because a font gives the signs different widths. The last row is the legend. */
function stripOf(text: string, spoken: string): Rich {
  const rows = text.split('\n');
  const signsOf = (row: string) => partsOfStrip(row).map(({ text, visit }) => span(`visit-${visit ?? 'none'}`, text));
  const children = rows.map((row, index) =>
    index < rows.length - 1 ? span('visits-row', ...[...row].flatMap(signsOf)) : element('small', ...signsOf(row)),
  );
  return { tag: 'p', children, attributes: { className: 'visits', role: 'img', 'aria-label': spoken } };
}

/** Each line has its code and its comment as two parts, so that a comment wraps in its own column. */
function commentedLines(text: string, isYaml: boolean): Rich[] {
  return text.split('\n').map((line, index, all) => {
    const { comment, key, lead, value } = splitYamlLine(line);
    const code = isYaml ? [lead, span('yaml-key', key), span('yaml-value', value)] : [lead + key + value];
    const end = index < all.length - 1 ? '\n' : '';
    return comment === ''
      ? span('code-line', span('code-part', ...code, end))
      : span('code-line', span('code-part', ...code), span('code-comment', comment + end));
  });
}

function span(className: string, ...children: readonly Rich[]): RichElement {
  return { tag: 'span', children, attributes: { className } };
}

/** A command is one line, or reaches to the end of its here-document or quoted block. */
function commandsOf(code: string): Rich[] {
  return code.split(/\n(?=\$ )/).flatMap((part) => {
    if (!part.startsWith('$ ')) return codeBlock(part);
    const [command = '', ...rest] = part.slice(2).split('\n');
    if (/<<|\\$|^[^']* '$/.test(command) || rest.length === 0) return { command: part.slice(2) };
    return [{ command }, codeBlock(rest.join('\n'))];
  });
}

function tableOf({ header, rows }: Tokens.Table, docs: DocsOptions | undefined): Rich {
  const row = (cells: readonly Tokens.TableCell[]) =>
    element(
      'tr',
      ...cells.map((cell) => element(cell.header && cell.text !== '' ? 'th' : 'td', ...treeOf(cell.tokens, docs))),
    );
  const head = header.some(({ text }) => text !== '') ? [element('thead', row(header))] : [];
  return { tag: 'table', children: [...head, element('tbody', ...rows.map(row))], attributes: scrollable };
}

/** As GitHub makes it, for which the docs are written. */
function anchorOf(heading: string): string {
  return heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N} _-]/gu, '')
    .replaceAll(' ', '-');
}
