/**
 * Reads a Markdown file as a demo. It goes line by line, because each command needs its line number, and because Killercoda's
 * ```{{exec}} closes no block for a Markdown parser.
 */
import { commandsIn } from '../texts/commands-in.ts';
import { blockAt, type CodeBlock } from './code-blocks.ts';
import type { Piece, Warn } from './pieces.ts';
import { looksLikeCommands, mayBeCommands, piecesOfBlock } from './shell-text.ts';

const NOT_PLAYED = 'this block looks like commands, but is not played; to play it, put it between ```sh and ```';
const ONLY_OUTPUT = 'this block is taken for output, and is not played; to play a line, put $ before it';

const HEADING = /^ {0,3}(#{1,6})\s+(.*)$/;
/** Closing signs, or an anchor. */
const HEADING_END = / (?:#+|\{#[\w-]+\})$/;
const UNDERLINE = /^ {0,3}(?:={3,}|-{3,})$/;
const RULE = /^ {0,3}(?:-{3,}|\*{3,}|_{3,})$/;
const BOX = /^\s*(?:[-*+]|\d+[.)]) +\[([ xX])\] +(.+)$/;
const INLINE_EXEC = /`([^`]+)`\{\{exec(?:ute)?\b[^{}]*\}\}/g;
/** Killercoda's marks behind code, and the tags that only fold, break or anchor text. Other HTML stays as text. */
const MARKUP = /(?<=`)\{\{[^{}]*\}\}|(?<!`)<\/?(?:details|summary|br|p)(?: open| ?\/)?>|<a (?:id|name)="[\w-]+"><\/a>/g;
/** A line that a terminal cannot show, and that has no words: a picture without a description, or the target of a link. */
const WORDLESS = /^(?:!\[\]\(\S+\)|\[[^\]^]+\]: +\S+)$/;
const MAX_OPTIONS = 9;

/** @param from  the index of the first line below the front matter */
export function readMarkdown(lines: readonly string[], from: number, warn: Warn): Piece[] {
  return new MarkdownReader(lines, from, warn).read();
}

class MarkdownReader {
  readonly #lines: string[];
  readonly #warn: Warn;
  readonly #pieces: Piece[] = [];
  /** The index of the line that is read next. */
  #at: number;
  /** The lines of prose since the last piece. */
  #prose: string[] = [];
  /** A comment has said that the next commands run unseen. */
  #isOffstage = false;

  constructor(lines: readonly string[], from: number, warn: Warn) {
    this.#lines = [...lines];
    this.#at = from;
    this.#warn = warn;
  }

  read(): Piece[] {
    while (this.#at < this.#lines.length)
      if (!(this.#block() || this.#comment() || this.#heading() || this.#vote())) this.#proseLine();
    this.#endProse();
    return this.#pieces;
  }

  get #line(): string {
    return this.#lines[this.#at] ?? '';
  }

  #add(...pieces: readonly Piece[]): void {
    this.#endProse();
    this.#pieces.push(...pieces);
  }

  #addCommands(pieces: readonly Piece[]): void {
    const isOffstage = this.#isOffstage;
    this.#isOffstage = false;
    if (isOffstage) this.#add(...pieces.flatMap((piece) => (piece.kind === 'command' ? { ...piece, isOffstage } : [])));
    else this.#add(...pieces);
  }

  #endProse(): void {
    // Prose below a block in a list is indented, and would be code without its list.
    const indent = /^ */.exec(this.#prose.find((line) => line !== '') ?? '')?.[0] ?? '';
    const markdown = this.#prose.map((line) => (line.startsWith(indent) ? line.slice(indent.length) : line)).join('\n');
    if (/[^\s>]/.test(markdown)) this.#pieces.push({ kind: 'text', markdown: markdown.trim() });
    this.#prose = [];
  }

  #block(): boolean {
    const block = blockAt(this.#lines, this.#at);
    if (!block) return false;
    const { end, fence, isSession, isShell, lines, mayBeOutput, start } = block;
    const line = start + 1;
    if (end === this.#lines.length) this.#warn(line, `this block has no end; close it with ${fence}`);
    this.#at = end + 1;
    const pieces = isShell ? piecesOfBlock({ lines, firstLine: line + 1 }, isSession, this.#warn) : [];
    if (pieces.some(({ kind }) => kind === 'command')) this.#addCommands(pieces);
    else {
      const isLeftOut = mayBeOutput ? mayBeCommands(lines) : looksLikeCommands(lines);
      if (isLeftOut) this.#warn(line, isShell ? ONLY_OUTPUT : NOT_PLAYED);
      this.#addCode(block);
    }
    return true;
  }

  #addCode({ fence, isShell, language, lines, mayBeOutput }: CodeBlock): void {
    this.#endProse();
    const isOutput = mayBeOutput && !mayBeCommands(lines);
    if (isOutput && this.#pieces.at(-1)?.kind === 'command') return;
    // The player would find the commands of a block that this one only quotes.
    const quoted = commandsIn(lines.join('\n')).length > 0 ? lines.map((line) => `    ${line}`) : lines;
    this.#add({ kind: 'text', markdown: [fence + (isShell ? '' : language), ...quoted, fence].join('\n') });
  }

  #comment(): boolean {
    const start = this.#line.replace(/`[^`]*`/g, (code) => ' '.repeat(code.length)).indexOf('<!--');
    if (start < 0) return false;
    const last = this.#lines.findIndex(
      (line, at) => at >= this.#at && line.includes('-->', at === this.#at ? start : 0),
    );
    if (last < 0) {
      this.#warn(this.#at + 1, 'this comment has no end, so the room sees it; close it with -->');
      return false;
    }
    const whole = this.#lines.slice(this.#at, last + 1).join('\n');
    const end = whole.indexOf('-->', start);
    const rest = (whole.slice(0, start) + whole.slice(end + '-->'.length)).trimEnd();
    const piece = this.#pieceOfComment(whole.slice(start + '<!--'.length, end).trim());
    this.#at = last;
    this.#lines[last] = rest;
    // A comment behind a heading belongs to that heading's step.
    if (rest === '') this.#at++;
    else this.#heading();
    if (piece) this.#add(piece);
    return true;
  }

  #pieceOfComment(text: string): Piece | undefined {
    const picture = /^picture: *\[?([^\]\n]+)\]?$/.exec(text)?.[1];
    if (picture !== undefined) return { kind: 'picture', entries: picture.trim().split(/[\s,]+/) };
    if (text === 'slowly') return { kind: 'slowly' };
    if (text === 'offstage') this.#isOffstage = true;
    else if (text !== '') return { kind: 'note', text };
    return undefined;
  }

  #heading(): boolean {
    const [, signs, text = ''] = HEADING.exec(this.#line) ?? [];
    const below = this.#lines[this.#at + 1] ?? '';
    const isUnderlined = UNDERLINE.test(below) && /^[^\s>|*+-]/.test(this.#line) && !this.#prose.at(-1);
    if (signs !== undefined) {
      this.#add({
        kind: 'heading',
        depth: signs.length,
        text: text.replace(HEADING_END, '').replace(MARKUP, '').trim(),
      });
    } else if (isUnderlined) {
      this.#add({ kind: 'heading', depth: below.includes('=') ? 1 : 2, text: this.#line });
      this.#at++;
    } else if (RULE.test(this.#line)) this.#add({ kind: 'rule' });
    else return false;
    this.#at++;
    return true;
  }

  #vote(): boolean {
    if (!BOX.test(this.#line)) return false;
    const first = this.#at;
    const items: { isTicked: boolean; text: string }[] = [];
    for (; this.#at < this.#lines.length; this.#at++) {
      const [, box, text = ''] = BOX.exec(this.#line) ?? [];
      const item = items.at(-1);
      if (box !== undefined) items.push({ isTicked: box !== ' ', text });
      else if (item && /^\s+[^\s`~<]/.test(this.#line)) item.text += ` ${this.#line.trim()}`;
      else if (this.#line !== '') break;
    }
    const ticked = items.filter(({ isTicked }) => isTicked).length;
    if (ticked === 1 && items.length > 1 && items.length <= MAX_OPTIONS) {
      const options = items.map(({ text }) => text.replace(/<!--.*-->/, '').trim());
      this.#add({ kind: 'vote', options, answer: items.findIndex(({ isTicked }) => isTicked) });
    } else {
      this.#warn(
        first + 1,
        `this list is shown as text; a vote has 2 to ${MAX_OPTIONS} boxes, and exactly one is ticked`,
      );
      this.#prose.push(...this.#lines.slice(first, this.#at));
    }
    return true;
  }

  #proseLine(): void {
    const written = this.#line;
    const line = ++this.#at;
    if (WORDLESS.test(written)) return;
    const isIndentedCode = /^(?: {4}|\t)/.test(written) && !this.#prose.at(-1);
    if (isIndentedCode && looksLikeCommands([written])) this.#warn(line, NOT_PLAYED);
    const executed = [...written.matchAll(INLINE_EXEC)].map(([, text = '']) => text);
    if (executed.length === 0 || written.replace(INLINE_EXEC, '').trim() !== '')
      this.#prose.push(written.replace(MARKUP, '').trimEnd());
    if (executed.length > 0) this.#addCommands(executed.map((text) => ({ kind: 'command', text, line })));
  }
}
