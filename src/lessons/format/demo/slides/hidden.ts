/** Takes out what a browser or a tool for slides would not show: hidden slides, elements and spans, and footnotes that nothing refers to. */
import { blockAt, blocksIn, isInBlock } from '../code-blocks.ts';
import { CODE_SPAN, HEADING, RULE } from '../markdown-lines.ts';
import type { PublicLine } from '../notes/comments.ts';
import { attributeOf } from './attributes.ts';
import type { Report } from './report.ts';
import { TAG } from './tags.ts';

/** The offsets of a part of the masked text. */
interface Cut {
  readonly start: number;
  readonly end: number;
  /** What should have closed it, if nothing does. */
  readonly missing?: string;
}

const HIDDEN_CLASS = /^(?:hidden|invisible|d-none)$/;
const HIDDEN_STYLE =
  /\b(?:display\s*:\s*none|visibility\s*:\s*(?:hidden|collapse)|(?:opacity|font-size)\s*:\s*0(?![.\d]))/i;
/** The formats of Quarto that a demo stands for. */
const OWN_FORMAT = /html|revealjs/;

const VOID = /^(?:img|input|br|hr|source|embed)$/;
/** HTML needs no closing tag for these. */
const PARAGRAPH_LIKE = /^(?:p|li|dt|dd|tr|td|th)$/;
/** Such an element ends with its paragraph, or at the next one of its name. */
const UNCLOSED = /^<(\w+)[\s\S]*?(?=\n\n|<\1[\s>]|$)/i;
/** Without its closing tag, any other name in angle brackets is a placeholder. */
const ELEMENT = /^(?:div|section|span|aside|article|details|pre|ul|ol|h[1-6])$/;
const INSTRUCTION = /<\?(?:php\b|=|\s|xml\b)|<!\[CDATA\[/gi;
const DIV_LINE = /^[ \t>]*:{3,} *(.*?)[ :]*$/gm;
const SPAN_END = /\]\{([^{}\n]{1,999})\}/g;
const HEADING_ATTRIBUTES = /\{([^{}\n]{1,999})\}[ #]*$/;
const UNDERLINE = /^ {0,3}(?:={3,}|-{3,})$/;
/** Its group is the label of a footnote, or of a link with a title. */
const DEFINITION = /^[ >]{0,3}\[(\^[^[\]]+(?=\]:)|[^[\]^]+(?=\]: *\S+\s+["'(].*["')]$))\]:/;

export function withoutHidden(source: readonly PublicLine[], report: Report): PublicLine[] {
  const masked = new MaskedText(source);
  const finders = [slidesIn, elementsIn, instructionsIn, divsIn, spansIn, blocksHiddenIn];
  return masked.without(
    finders.flatMap((find) => find(masked)),
    report,
  );
}

/** Call it when all else that is private has gone, because a reference from there does not count. */
export function withoutUnusedDefinitions(source: readonly PublicLine[], report: Report): PublicLine[] {
  const masked = new MaskedText(source);
  let unused = masked.lines.flatMap((text, at) => {
    const label = DEFINITION.exec(text)?.[1]?.toLowerCase();
    if (label === undefined) return [];
    const last = label.startsWith('^') ? endOfFootnote(masked, at) : at;
    return { label, ...masked.cutOfLines(at, last) };
  });
  const textOf = (start: number, end?: number) => masked.text.slice(start, end).toLowerCase();
  let shown = [...unused, undefined].map((cut, at) => textOf(unused[at - 1]?.end ?? 0, cut?.start)).join('\n');
  while (shown !== '') {
    const used = unused.filter(({ label }) => shown.includes(`[${label}]`));
    unused = unused.filter((each) => !used.includes(each));
    shown = used.map(({ end, start }) => textOf(start, end)).join('\n');
  }
  return masked.without(unused, report);
}

/** The lines as one text, in which code and escaped signs are blanked. */
class MaskedText {
  readonly source: readonly PublicLine[];
  /** The lines as they are written. */
  readonly texts: readonly string[];
  readonly lines: readonly string[];
  readonly text: string;
  /** By line. */
  readonly #starts: number[] = [];

  constructor(source: readonly PublicLine[]) {
    const texts = source.map(({ text }) => text);
    const blocks = blocksIn(texts);
    const blank = ({ length }: string) => '\0'.repeat(Math.max(1, length));
    this.source = source;
    this.texts = texts;
    this.lines = texts.map((text, at) =>
      isInBlock(blocks, at) ? blank(text) : text.replace(CODE_SPAN, blank).replace(/\\[<[{]/g, blank),
    );
    this.text = this.lines.join('\n');
    let start = 0;
    for (const { length } of this.lines) {
      this.#starts.push(start);
      start += length + 1;
    }
  }

  cutOfLines(first: number, last: number): Cut {
    return { start: this.#starts[first] ?? 0, end: (this.#starts[last] ?? 0) + (this.lines[last]?.length ?? 0) };
  }

  without(cuts: readonly Cut[], report: Report): PublicLine[] {
    const lines = [...this.source];
    // From the end, so that the offsets of the others stay right.
    for (const { end, missing, start } of merged(cuts).reverse()) {
      const [first = 0, last = 0] = [start, end].map((offset) => this.#starts.findLastIndex((each) => each <= offset));
      const lastText = this.lines.findLastIndex((text, at) => at <= last && text !== '');
      for (const [index, { marks, number, text }] of lines.slice(first, last + 1).entries()) {
        const [at, offset] = [first + index, this.#starts[first + index] ?? 0];
        const rest = text.slice(0, Math.max(0, start - offset)) + text.slice(end - offset);
        const isGone = /^[\s>]*(?:[-*+]|\d+[.)])?\s*$/.test(rest);
        // `offstage` below the hidden text is about the block after it.
        const kept = marks.filter(({ kind }) => !isGone || (kind === 'offstage' && at >= lastText));
        lines[at] = { number, text: isGone ? '' : rest.trimEnd(), marks: kept };
      }
      report.hidden(lines[first]?.number ?? 0, (words) => words.hiddenText);
      if (missing) report.warning(lines[first]?.number ?? 0, (words) => words.hiddenWithoutEnd(missing));
    }
    return lines;
  }
}

function merged(cuts: readonly Cut[]): Cut[] {
  const result: Cut[] = [];
  for (const cut of cuts.toSorted((a, b) => a.start - b.start)) {
    const last = result.at(-1);
    if (last && cut.start < last.end) result[result.length - 1] = { ...cut, ...last, end: Math.max(last.end, cut.end) };
    else result.push(cut);
  }
  return result;
}

/** @param attributes  of a tag, or Pandoc's, without their braces */
function hides(attributes: string): boolean {
  const value = (name: string) => attributeOf(attributes, name);
  const words = attributes.replace(/=\s*(?:"[^"]*"|'[^']*'|\S*)/g, ' ').split(/[\s/]+/);
  const names = [...words.map((word) => word.replace(/^\./, '')), ...value('class').split(/\s+/)];
  const [when, unless] = [value('when-format'), value('unless-format')];
  const isForOthers = (when !== '' && !OWN_FORMAT.test(when)) || OWN_FORMAT.test(unless);
  return (
    names.some((name) => HIDDEN_CLASS.test(name.toLowerCase())) ||
    [value('visibility'), value('data-visibility')].includes('hidden') ||
    [value('v-if'), value('v-show')].includes('false') ||
    HIDDEN_STYLE.test(value('style')) ||
    (names.includes('content-hidden') && !isForOthers) ||
    (names.includes('content-visible') && (isForOthers || /\bwhen-(?:profile|meta)=/.test(attributes)))
  );
}

/** A hidden heading takes along all up to the next rule, or the next heading that is not below it. */
function slidesIn(masked: MaskedText): Cut[] {
  const { lines } = masked;
  const isUnderlined = (at: number) => Boolean(lines[at]) && !lines[at - 1] && UNDERLINE.test(lines[at + 1] ?? '');
  const depths = lines.map((text, at) => {
    const ofUnderline = /^[^\0<:]/.test(text) && isUnderlined(at) ? (lines[at + 1]?.includes('=') ? 1 : 2) : undefined;
    return HEADING.exec(text)?.[1]?.length ?? ofUnderline;
  });
  const isRule = (at: number) => RULE.test(lines[at] ?? '') && (!depths[at - 1] || HEADING.test(lines[at - 1] ?? ''));
  return depths.flatMap((depth, at) => {
    if (depth === undefined || !hides(HEADING_ATTRIBUTES.exec(lines[at] ?? '')?.[1] ?? '')) return [];
    const next = depths.findIndex((other = 7, line) => line > at && (other <= depth || isRule(line)));
    return masked.cutOfLines(at, (next < 0 ? lines.length : next) - 1);
  });
}

function elementsIn({ text }: MaskedText): Cut[] {
  const cuts: Cut[] = [];
  const open = new Map<string, { readonly start: number; readonly isHidden: boolean }[]>();
  for (const { 0: tag, 1: slash, 2: written = '', 3: attributes = '', index: start } of text.matchAll(TAG)) {
    const [name, end] = [written.toLowerCase(), start + tag.length];
    const others = open.get(name) ?? [];
    open.set(name, others);
    // Slidev shows a template that fills a slot.
    const isHidden = hides(attributes) || (name === 'template' && !/\s(?:v-|#)/.test(attributes));
    if (slash) {
      const opening = others.pop();
      if (opening?.isHidden) cuts.push({ start: opening.start, end });
    } else if (!VOID.test(name) && !attributes.endsWith('/')) others.push({ start, isHidden });
    else if (isHidden) cuts.push({ start, end });
  }
  for (const [name, unclosed] of open)
    for (const { start } of unclosed.filter(({ isHidden }) => isHidden)) {
      if (PARAGRAPH_LIKE.test(name))
        cuts.push({ start, end: start + (UNCLOSED.exec(text.slice(start))?.[0].length ?? 0) });
      else if (ELEMENT.test(name)) cuts.push({ start, end: text.length, missing: `</${name}>` });
    }
  return cuts;
}

function instructionsIn({ text }: MaskedText): Cut[] {
  return Array.from(text.matchAll(INSTRUCTION), ({ 0: opening, index: start }) => {
    const closer = opening.startsWith('<?') ? '?>' : ']]>';
    const end = text.indexOf(closer, start);
    return end < 0 ? { start, end: text.length, missing: closer } : { start, end: end + closer.length };
  });
}

/** Pandoc's and Quarto's. */
function divsIn({ text }: MaskedText): Cut[] {
  const cuts: Cut[] = [];
  const open: (number | undefined)[] = [];
  for (const { 0: line, 1: attributes = '', index } of text.matchAll(DIV_LINE)) {
    // The words after the name of a box of Docusaurus are its title.
    const own = /\{(.*)\}/.exec(attributes)?.[1] ?? attributes.replace(/[ [].*/, '');
    const start = attributes === '' ? open.pop() : void open.push(hides(own) ? index : undefined);
    if (start !== undefined) cuts.push({ start, end: index + line.length });
  }
  return [
    ...cuts,
    ...open.flatMap((start) => (start === undefined ? [] : { start, end: text.length, missing: ':::' })),
  ];
}

/** `[text]{.content-hidden}` */
function spansIn({ text }: MaskedText): Cut[] {
  const hidden = [...text.matchAll(SPAN_END)].filter(([, attributes = '']) => hides(attributes));
  if (hidden.length === 0) return [];
  const open: number[] = [];
  const starts = new Map<number, number | undefined>();
  for (const { 0: bracket, index } of text.matchAll(/[[\]]/g))
    if (bracket === '[') open.push(index);
    else starts.set(index, open.pop());
  return hidden.map(({ 0: written, index }) => ({ start: starts.get(index) ?? index, end: index + written.length }));
}

function blocksHiddenIn(masked: MaskedText): Cut[] {
  return blocksIn(masked.texts)
    .filter(({ info }) => hides(/\{(.*)\}/.exec(info)?.[1] ?? ''))
    .map(({ end, start }) => masked.cutOfLines(start, end));
}

/** @returns the index of its last line. It has the rest of its paragraph, and all that is indented below it */
function endOfFootnote({ lines, source, texts }: MaskedText, first: number): number {
  let last = first;
  for (let at = first + 1; at < source.length; at++) {
    const [text, written] = [lines[at] ?? '', source[at]?.outline ?? texts[at] ?? ''];
    if (text === '') continue;
    const block = blockAt(texts, at);
    const continuesParagraph = at === last + 1 && !block && ![HEADING, RULE].some((other) => other.test(text));
    if (DEFINITION.test(text) || !(continuesParagraph || /^(?: {2}|\t)/.test(written))) break;
    at = block?.end ?? at;
    last = at;
  }
  return last;
}
