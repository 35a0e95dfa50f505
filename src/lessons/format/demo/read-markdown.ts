/**
 * Reads a Markdown file as a demo. It goes line by line, because each command needs its line number, and because Killercoda's
 * ```{{exec}} closes no block for a Markdown parser. Notes and the markup of other tools are taken out first, so the reader
 * cannot show them.
 */

import { opensCommands } from '../../texts/commands-in.ts';
import { blockAt, type CodeBlock } from './code-blocks.ts';
import { type OwnNames, ownNamesIn } from './command-or-output.ts';
import { withoutCommentedCommands } from './commented-commands.ts';
import { fileCommandIn, withPastedFiles } from './file-blocks/file-commands.ts';
import { type FoundFile, findFiles } from './file-blocks/find-files.ts';
import { BOX, CODE_SPAN, HEADING, INLINE_EXEC, RULE } from './markdown-lines.ts';
import { type PublicLine, withNotesApart } from './notes/comments.ts';
import { warnOfDirectivesInCode } from './notes/directives.ts';
import type { Command, Piece, Warn } from './pieces.ts';
import { addOutput, looksLikeCommands, mayBeCommands, piecesOfBlock } from './shell-text.ts';
import { readDeck } from './slides/read-deck.ts';
import { inBoth } from './words.ts';

/** Closing signs, or an anchor. */
const HEADING_END = / (?:#+|\{#[\w-]+\})$/;
const UNDERLINE = /^ {0,3}(?:={3,}|-{3,})$/;
/** Code with one of Killercoda's marks behind it, or without. Its groups are the backticks and the code. */
const MARKED_CODE = new RegExp(`${CODE_SPAN.source}(?:\\{\\{[^{}]*\\}\\})?`, 'g');
/** The target of a link. */
const WORDLESS = /^\[[^\]^]+\]: +\S+$/;
const MAX_OPTIONS = 9;
const ANNOUNCES_OUTPUT =
  /\b(?:output|results?|respon[ds]|returns?|prints?|shows?|see|get|looks?|similar|error|fail|salida|resultado|respuesta|devuelve|muestra|ver[áe]|obt[ei]|falla)/i;
/** A text that names an error which only some readers get, or that has a block of its own. */
const NOT_CERTAIN = /\b(?:if|unless|otherwise|might|in case|si|en caso|podría)\b|\bmay (?:see|get)\b|```|~~~/i;

/** @param from  the index of the first line below the front matter */
export function readMarkdown(lines: readonly string[], from: number, warn: Warn): Piece[] {
  return readDeck(lines, from, warn, (plain) => new MarkdownReader(plain, warn).read());
}

class MarkdownReader {
  readonly #source: readonly PublicLine[];
  readonly #lines: readonly string[];
  readonly #warn: Warn;
  readonly #own: OwnNames;
  readonly #files: ReadonlyMap<number, FoundFile>;
  readonly #pieces: Piece[] = [];
  /** The index of the line that is read next. */
  #at = 0;
  /** The lines of prose since the last piece. */
  #prose: string[] = [];
  /** The notes and directives inside that prose. They follow it, so that they split no list or table. */
  #inProse: Piece[] = [];
  /** A comment has said that the next commands run unseen. It counts below a heading only if it stands directly above that. */
  #offstage: { readonly line: number; passed: 'nothing' | 'text' | 'block' } | undefined;

  constructor(source: readonly PublicLine[], warn: Warn) {
    this.#source = source;
    this.#lines = source.map(({ text }) => text);
    this.#warn = warn;
    this.#own = ownNamesIn(this.#lines);
    this.#files = findFiles(source, warn);
  }

  read(): Piece[] {
    while (this.#at < this.#lines.length) {
      const first = this.#at;
      const isHeading = this.#heading();
      if (isHeading) this.#offstageAtHeading();
      this.#takeOffstage(first, first + 1);
      if (!(isHeading || this.#block() || this.#vote())) this.#proseLine();
      this.#takeOffstage(first + 1, this.#at);
      const marks = this.#source.slice(first, this.#at).flatMap((line) => line.marks);
      this.#inProse.push(...marks.filter((mark) => mark.kind !== 'offstage'));
      if (this.#prose.length === 0 || (this.#lines[first] === '' && this.#inProse.length > 0)) this.#endProse();
    }
    this.#endProse();
    this.#endOffstage();
    return withPastedFiles(this.#pieces, this.#warn);
  }

  /** The number in the file of the line that is read next. */
  get #number(): number {
    return this.#source[this.#at]?.number ?? 0;
  }

  get #line(): string {
    return this.#lines[this.#at] ?? '';
  }

  #add(...pieces: readonly Piece[]): void {
    this.#endProse();
    this.#pieces.push(...pieces);
  }

  #addCommands(pieces: readonly Piece[]): void {
    const isOffstage = this.#offstage !== undefined;
    this.#offstage = undefined;
    if (isOffstage) this.#add(...pieces.flatMap((piece) => (piece.kind === 'command' ? { ...piece, isOffstage } : [])));
    else this.#add(...withNotesApart(pieces));
  }

  #takeOffstage(from: number, to: number): void {
    for (const mark of this.#source.slice(from, to).flatMap(({ marks }) => marks))
      if (mark.kind === 'offstage') this.#offstage = { line: mark.line, passed: 'nothing' };
  }

  #offstageAtHeading(): void {
    if (this.#offstage?.passed === 'nothing')
      this.#warn(
        this.#offstage.line,
        inBoth((words) => words.aboveHeading),
      );
    else this.#endOffstage();
  }

  #endOffstage(): void {
    if (this.#offstage && this.#offstage.passed !== 'block')
      this.#warn(
        this.#offstage.line,
        inBoth((words) => words.hidesNothing),
      );
    this.#offstage = undefined;
  }

  #endProse(): void {
    // Prose below a block in a list is indented, and would be code without its list.
    const indent = /^ */.exec(this.#prose.find((line) => line !== '') ?? '')?.[0] ?? '';
    const markdown = this.#prose.map((line) => (line.startsWith(indent) ? line.slice(indent.length) : line)).join('\n');
    if (/[^\s>]/.test(markdown)) this.#pieces.push({ kind: 'text', markdown: markdown.trim() });
    this.#pieces.push(...this.#inProse.splice(0));
    this.#prose = [];
  }

  #block(): boolean {
    const block = blockAt(this.#lines, this.#at);
    if (!block) return false;
    const { end, isExecuted, isSession, isShell, lines, mayBeOutput, start } = block;
    const line = this.#number;
    const firstLine = this.#source[start + 1]?.number ?? line + 1;
    this.#at = end + 1;
    const found = this.#offstage ? undefined : this.#files.get(start);
    if (found) {
      this.#addFile(block, found);
      return true;
    }
    if (isShell) warnOfDirectivesInCode(lines, firstLine, this.#warn);
    this.#endProse();
    const setting = { isExecuted, isSession, own: this.#own, below: this.#awaitingOutput() };
    const pieces = isShell ? piecesOfBlock({ lines, firstLine }, setting, this.#warn) : [];
    if (pieces.some(({ kind }) => kind === 'command')) this.#addCommands(pieces);
    else if (this.#offstage) {
      if (this.#offstage.passed !== 'block')
        this.#warn(
          this.#offstage.line,
          inBoth((words) => words.onlyHidden),
        );
      this.#offstage.passed = 'block';
    } else {
      const isLeftOut = mayBeOutput ? mayBeCommands(lines, this.#own) : looksLikeCommands(lines);
      if (isLeftOut && !isShell && !this.#opensEditorOnly(lines))
        this.#warn(
          line,
          inBoth((words) => words.notPlayed),
        );
      this.#addCode(block);
    }
    return true;
  }

  /** A block below does the editor's work. */
  #opensEditorOnly([first = '', ...others]: readonly string[]): boolean {
    const command = fileCommandIn(first);
    return (
      !others.some(Boolean) &&
      [...this.#files.values()].some(({ file }) => command?.isEditor && file.path === command.path)
    );
  }

  #addFile(block: CodeBlock, { file, needsCaption }: FoundFile): void {
    if (needsCaption) this.#add({ kind: 'text', markdown: `\`${file.path}\`` });
    this.#show(block);
    this.#add(file);
  }

  #addCode(block: CodeBlock): void {
    const { language, lines, mayBeOutput } = block;
    const last = this.#pieces.at(-1);
    const isOutput = mayBeOutput && !mayBeCommands(lines, this.#own);
    const isPrinted = last?.kind === 'command' && fileCommandIn(last.text)?.isEditor === false;
    if (isPrinted || ((isOutput || language === 'json') && this.#awaitingOutput())) addOutput(this.#pieces, lines);
    if (!isOutput || last?.kind !== 'command') this.#show(block);
  }

  #show({ fence, isShell, language, lines: written }: CodeBlock): void {
    const lines = isShell || language === '' ? withoutCommentedCommands(written.join('\n')).split('\n') : written;
    if (lines.every((line) => line === '')) return;
    // The player would find the commands of a block that this one only quotes.
    const quoted = lines.some(opensCommands) ? lines.map((line) => line && `    ${line}`) : lines;
    this.#add({ kind: 'text', markdown: [fence + (isShell ? '' : language), ...quoted, fence].join('\n') });
  }

  /** @returns the last command, if nothing has followed it but a text that announces what it prints */
  #awaitingOutput(): Command | undefined {
    const [before, last] = [this.#pieces.at(-2), this.#pieces.at(-1)];
    const isAnnounced =
      last?.kind === 'text' && ANNOUNCES_OUTPUT.test(last.markdown) && !NOT_CERTAIN.test(last.markdown);
    const piece = isAnnounced ? before : last;
    return piece?.kind === 'command' ? piece : undefined;
  }

  #heading(): boolean {
    const [, signs, text = ''] = HEADING.exec(this.#line) ?? [];
    const below = this.#lines[this.#at + 1] ?? '';
    const isUnderlined = UNDERLINE.test(below) && /^(?!```|~~~)[^\s>|*+-]/.test(this.#line) && !this.#prose.at(-1);
    if (signs !== undefined) {
      this.#add({
        kind: 'heading',
        depth: signs.length,
        text: text.replace(HEADING_END, '').replace(MARKED_CODE, '$1$2$1').trim(),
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
    const [first, line] = [this.#at, this.#number];
    const items: { isTicked: boolean; text: string }[] = [];
    for (; this.#at < this.#lines.length; this.#at++) {
      const [, box, text = ''] = BOX.exec(this.#line) ?? [];
      const item = items.at(-1);
      if (this.#separatesVotes(items)) break;
      if (box !== undefined) items.push({ isTicked: box !== ' ', text });
      else if (item && /^\s+[^\s`~<]/.test(this.#line)) item.text += ` ${this.#line.trim()}`;
      else if (this.#line !== '') break;
    }
    const ticked = items.filter(({ isTicked }) => isTicked).length;
    if (ticked === 1 && items.length > 1 && items.length <= MAX_OPTIONS) {
      const options = items.map(({ text }) => text.trim());
      this.#add({ kind: 'vote', options, answer: items.findIndex(({ isTicked }) => isTicked) });
    } else {
      this.#warn(
        line,
        inBoth((words) => words.noVote(MAX_OPTIONS)),
      );
      this.#prose.push(...this.#lines.slice(first, this.#at));
    }
    return true;
  }

  /** A comment between two lists keeps them apart, unless the second has no answer of its own. */
  #separatesVotes(items: readonly { readonly isTicked: boolean }[]): boolean {
    if (this.#line !== '' || !this.#source[this.#at]?.marks.length) return false;
    const below = this.#lines.slice(this.#at);
    const end = below.findIndex((text) => text !== '' && !BOX.test(text));
    const boxes = (end < 0 ? below : below.slice(0, end)).flatMap((text) => BOX.exec(text)?.[1] ?? []);
    return boxes.length === 0 || (items.some(({ isTicked }) => isTicked) && boxes.some((box) => box !== ' '));
  }

  #proseLine(): void {
    const [written, line] = [this.#line, this.#number];
    this.#at++;
    if (written !== '' && this.#offstage?.passed === 'nothing') this.#offstage.passed = 'text';
    if (WORDLESS.test(written)) return;
    const isIndentedCode = /^(?: {4}|\t)/.test(written) && !this.#prose.at(-1);
    if (isIndentedCode && looksLikeCommands([written]))
      this.#warn(
        line,
        inBoth((words) => words.notPlayed),
      );
    const executed = [...written.matchAll(INLINE_EXEC)].map(([, text = '']) => text);
    if (executed.length === 0 || written.replace(INLINE_EXEC, '').trim() !== '')
      this.#prose.push(written.replace(MARKED_CODE, '$1$2$1').trimEnd());
    if (executed.length > 0) this.#addCommands(executed.map((text) => ({ kind: 'command', text, line })));
  }
}
