/**
 * Reads a Markdown file as a demo. It goes line by line, because each command needs its line number, and because Killercoda's
 * ```{{exec}} closes no block for a Markdown parser.
 */
import { commandsIn } from '../texts/commands-in.ts';
import type { Piece, Warn } from './pieces.ts';
import { looksLikeCommands, mayBeCommands, piecesOfBlock } from './shell-text.ts';

const SCRIPTS = ['sh', 'bash', 'shell', 'zsh'];
const SESSIONS = ['console', 'shell-session', 'shellsession', 'sh-session', 'terminal'];
/** Directly below commands, such a block is their pasted output. */
const OUTPUTS = ['', 'text', 'txt', 'plain', 'plaintext', 'output', 'none', ...SCRIPTS, ...SESSIONS];
const NOT_PLAYED = 'this block looks like commands, but is not played; to play it, put it between ```sh and ```';
const ONLY_OUTPUT = 'this block is taken for output, and is not played; to play a line, put $ before it';

/** Its groups are the indentation with the signs of quotes and lists, the fence, and the language. */
const OPENING = /^([\s>]*(?:(?:[-*+]|\d+[.)]) +)?)(`{3,}(?!.*`)|~{3,})\s*\{?\.?([\w-]*)/;
const CLOSING = /^[\s>]*(`{3,}|~{3,})\s*(?:\{\{[^{}]*\}\})?$/;
const HEADING = /^ {0,3}(#{1,6})\s+(.*)$/;
/** Closing signs, or an anchor. */
const HEADING_END = / (?:#+|\{#[\w-]+\})$/;
const UNDERLINE = /^ {0,3}(?:={3,}|-{3,})$/;
const RULE = /^ {0,3}(?:-{3,}|\*{3,}|_{3,})$/;
const BOX = /^\s*(?:[-*+]|\d+[.)]) +\[([ xX])\] +(.+)$/;
const EXEC = /\{\{exec(?:ute)?\b[^{}]*\}\}/;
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
    const [opening, before = '', fence = '', label = ''] = OPENING.exec(this.#line) ?? [];
    if (opening === undefined) return false;
    const line = this.#at + 1;
    const indent = before.includes('>') ? /^[\s>]*/ : /^\s*/;
    const unindented = (text: string) => text.slice(0, before.length).replace(indent, '') + text.slice(before.length);
    const isClosed = () => CLOSING.exec(this.#line)?.[1]?.startsWith(fence) === true;
    const lines: string[] = [];
    for (this.#at++; this.#at < this.#lines.length && !isClosed(); this.#at++) lines.push(unindented(this.#line));
    if (this.#at === this.#lines.length) this.#warn(line, `this block has no end; close it with ${fence}`);
    const isExecuted = EXEC.test(this.#line);
    this.#at++;
    const language = label.toLowerCase();
    const isSession = SESSIONS.includes(language);
    const isShell =
      isExecuted || isSession || SCRIPTS.includes(language) || (language === '' && looksLikeCommands(lines));
    const pieces = isShell ? piecesOfBlock({ lines, firstLine: line + 1 }, isSession, this.#warn) : [];
    if (pieces.some(({ kind }) => kind === 'command')) this.#addCommands(pieces);
    else {
      const isLeftOut = OUTPUTS.includes(language) ? mayBeCommands(lines) : looksLikeCommands(lines);
      if (isLeftOut) this.#warn(line, isShell ? ONLY_OUTPUT : NOT_PLAYED);
      this.#addCode(lines, fence, language, isShell);
    }
    return true;
  }

  #addCode(lines: readonly string[], fence: string, language: string, isShell: boolean): void {
    this.#endProse();
    const isOutput = OUTPUTS.includes(language) && !mayBeCommands(lines);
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
