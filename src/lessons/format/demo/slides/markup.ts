/** Takes the markup of other tools out of a deck's prose. Code stays as it is. */
import { decodeHTMLStrict } from 'entities/decode';
import { plainText } from '../../../../sim/lib/schema/plain-text.ts';
import { imageLink, WRITTEN_IMAGE } from '../images/image-links.ts';
import { BOX, HEADING, RULE } from '../markdown-lines.ts';
import type { PublicLine } from '../notes/comments.ts';
import { PARAGRAPH_BREAK, ProseText } from './prose-text.ts';
import type { Report } from './report.ts';
import { rewriteShortcodes } from './shortcodes.ts';
import { rewriteTags } from './tags.ts';

/** Markup that only arranges or styles text, with what takes its place. `$1` is the text that stays. */
const STYLING: readonly (readonly [RegExp, string])[] = [
  // Pandoc's title, with the author and the date below it
  [/^% (.*)(?:\n%(?: .*)?)*/g, '# $1'],
  // Slidev's slots
  [/^ *::(?:[\w.-]+::| *[\w.-]+ *::|[\w-]+\{.*\})?$/gm, ''],
  // Pandoc's and Quarto's divs, and the boxes of Docusaurus, which may have a title
  [/^ *:{3,} *(?:\{.*\}|[\w-]+(?:\[(.*)\]| +([^:\s].*))?)?[ :]*$/gm, `${PARAGRAPH_BREAK}$1$2${PARAGRAPH_BREAK}`],
  // The attributes of Pandoc, Slidev and kramdown
  [/\[([^[\]\n]{0,999})\]\{[.#][^{}\n]{0,999}\}/g, '$1'],
  [/(?<=\))\{:? *(?:[.#]|[\w-]+=)[^{}\n]{0,999}\}|^ *\{:.*\}$/gm, ''],
  [/^(#{1,6} .*) \{ ?(?:[.#][a-z][\w-]*(?: [^{}\n]*)?|[\w-]+=[^{}\n]*|-)\}$/gm, '$1'],
  // Deckset's commands, MDX's imports, and Jekyll's raw text
  [/^\[\.[a-z-]+(?::.*)?\]$|^import .+ from ['"].+['"];?$|\{%-? *(?:end)?raw *-?%\}/gm, ''],
  [/^(#{1,6} )\[fit\] */gm, '$1'],
  // GitHub's alerts
  [/^( *> *)\[!(\w+)\]/gm, '$1**$2**'],
];

const DEFINITION = /^ {0,3}\[([^[\]\n]{1,999})\]: *(?:<([^<>\n]*)>|(\S+)).*$/gm;
const DESCRIPTION = String.raw`!\[((?:[^[\]\n]|\[[^[\]\n]*\]){0,999})\]`;
const TARGET = String.raw`\(\s*(?:<([^<>\n]*)>|((?:[^\s()]|\([^\s()]*\)| (?=[^\s"'=)])){0,2000}))(?:\s+(?:"[^"\n]*"|'[^'\n]*'|=\w+))?\s*\)`;
/** Its groups are the description, the address with or without angle brackets, and the label of a definition. */
const IMAGE = new RegExp(`${DESCRIPTION}(?:${TARGET}|\\[([^[\\]\\n]{0,999})\\])?`, 'g');
/** A badge or a thumbnail. Nobody in a room can follow its link. */
const LINKED_IMAGE = new RegExp(`\\[\\s*(${WRITTEN_IMAGE.source})\\s*\\](?:\\([^()\\n]*\\)|\\[[^[\\]\\n]*\\])`, 'g');

/** Elsewhere, double braces are a template of Helm or a mark of Killercoda. */
const USES_VUE = /\sv-(?:for|if)=|<script setup/;
const EXPRESSION = /\{\{[^{}\n]*\}\}/g;
const SLIDEV_EXPRESSION = /\{\{ *\$(?:slidev|frontmatter|nav|page|clicks)\b[^{}\n]*\}\}/g;

export function withoutMarkup(source: readonly PublicLine[], report: Report): PublicLine[] {
  const prose = new ProseText(source);
  const expressions = USES_VUE.test(prose.text) ? EXPRESSION : SLIDEV_EXPRESSION;
  // Tags and shortcodes write images in their final form, so those of Markdown come first.
  rewriteImages(prose);
  rewriteShortcodes(prose, report);
  rewriteTags(prose, report);
  prose.rewrite(LINKED_IMAGE, ([, image]) => image);
  prose.rewrite(/^<<< .*/gm, (_, line) => {
    report.warning(line, (words) => words.included('<<<'));
    return '';
  });
  prose.rewrite(expressions, ([written], line) => {
    report.note(line, (words) => words.leftOut(prose.restored(written)));
    return '';
  });
  for (const [pattern, replacement] of STYLING)
    prose.rewrite(pattern, (found) => replacement.replace(/\$(\d)/g, (_, group: string) => found[Number(group)] ?? ''));
  rewriteClasses(prose);
  prose.rewrite(/(?<!\\)&#?\w+;/g, ([entity]) => textOfEntity(entity));
  return prose.lines(withImagesBelowHeadings);
}

/** A sign that could be taken for Markdown stays a reference, which every renderer knows. */
function textOfEntity(entity: string): string {
  const text = plainText(decodeHTMLStrict(entity)).replace(/\s/g, ' ');
  if (text === entity || /^&(?:lt|gt|amp|quot);$/.test(entity)) return entity;
  return text.replace(/[!-&(-/:-@[-`{-~]/g, (sign) => `&#${sign.charCodeAt(0)};`);
}

function rewriteImages(prose: ProseText): void {
  const keyOf = (label: string) => label.trim().toLowerCase();
  const definitions = new Map(
    Array.from(prose.text.matchAll(DEFINITION), ([, label = '', inner, bare = '']) => [keyOf(label), inner ?? bare]),
  );
  const used = new Set<string>();
  prose.rewrite(IMAGE, ([, description = '', inner, bare, label], line) => {
    const key = keyOf(label || description);
    const address = inner ?? bare ?? definitions.get(key);
    if (inner === undefined && bare === undefined) used.add(key);
    return address === undefined ? undefined : imageLink(prose.restored(description), prose.restored(address), line);
  });
  prose.rewrite(DEFINITION, ([, label = '']) => (used.has(keyOf(label)) ? '' : undefined));
}

/** remark wraps text in `.name[` and `]`, in one line or around many. */
function rewriteClasses(prose: ProseText): void {
  let depth = 0;
  prose.rewrite(/^ *(?:\.[a-z][\w-]*)+\[(.*)\]$/gm, ([, text = '']) => (/^[\d*]*$/.test(text) ? undefined : text));
  prose.rewrite(/^ *(?:((?:\.[a-z][\w-]*)+\[)|\])$/gm, ([, opening]) => {
    if (!opening && depth === 0) return undefined;
    depth += opening ? 1 : -1;
    return '';
  });
}

/** An image at the top of a slide, or in a heading, belongs to the step that the heading begins. An option of a vote is only text. */
function withImagesBelowHeadings(lines: readonly PublicLine[]): PublicLine[] {
  const result: PublicLine[] = [];
  /** The index in the result at which the slide begins, as long as it has only images. */
  let top: number | undefined = 0;
  for (const line of lines) {
    const words = line.text.replace(WRITTEN_IMAGE, '').trim();
    if (HEADING.test(line.text)) {
      const above = top === undefined ? [] : result.splice(top);
      const images = [...above, line].flatMap(({ text }) => text.match(WRITTEN_IMAGE) ?? []);
      const below = images.length > 0 ? [images.join(' '), ''] : [];
      result.push(
        ...above.map((each) => ({ ...each, text: '' })),
        { ...line, text: HEADING.test(words) ? words : '' },
        ...below.map((text) => ({ ...line, text, marks: [] })),
      );
    } else if (BOX.test(line.text)) result.push({ ...line, text: line.text.replace(WRITTEN_IMAGE, '$1') });
    else result.push(/^#{1,6}$/.test(line.text) ? { ...line, text: '' } : line);
    if (RULE.test(line.text)) top = result.length;
    else if (words !== '') top = undefined;
  }
  return result;
}
