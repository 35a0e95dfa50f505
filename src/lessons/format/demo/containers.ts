/**
 * Follows the quotes and list items of a Markdown file line by line. They decide whether a fence opens a block or is only quoted.
 * @source https://spec.commonmark.org/0.31.2/#appendix-a-parsing-strategy
 */

/** The part of a line that is not read yet. A tab reaches to the next multiple of four columns. */
export interface LineRest {
  readonly text: string;
  readonly column: number;
}

interface Indented {
  /** The columns that belong to it in each line; undefined until its first line has shown them. */
  width: number | undefined;
  /** An empty line ends a list item that has no content yet. */
  isEmpty: boolean;
}

/** From this indentation on, a line is code. */
export const CODE_INDENT = 4;

/** Each line is compared with all of them. Deeper ones are text. */
const MAX_CONTAINERS = 50;
const BREAK = /^([-*_])(?:[ \t]*\1){2,}$/;
const LEAF = /^(?:#{1,6}(?:\s|$)|`{3,}[^`]*$|~{3}|<!--)/;
const UNDERLINE = /^(?:=+|-+)$/;
const MARKER = /^(?:[-*+]|(\d{1,9})[.)])(?=[ \t]|$)/;
/** The boxes and tabs of MkDocs and the components of MDX indent their content, which is no code there. */
const INDENTS_CONTENT = /^(?:(?:!!!|\?\?\?\+?) +\w|===\+? +"|<[A-Z][a-z]\w*(?:\s[^<>]*)?(?<!\/)>$)/;

export class Containers {
  #open: ('quote' | Indented)[] = [];
  #isInParagraph = false;

  /** Reads the next line outside a block. @returns it without the signs and the indentation of its containers */
  enter(line: string): LineRest {
    let { count, rest } = this.#matched(line);
    const opened: ('quote' | Indented)[] = [];
    const continuesParagraph = () => this.#isInParagraph && opened.length === 0;
    const isLazy = count < this.#open.length;
    while (count + opened.length < MAX_CONTAINERS) {
      const next = containerAt(rest, continuesParagraph() && !isLazy);
      if (!next) break;
      opened.push(next.container);
      rest = next.rest;
    }
    const text = rest.text.trimStart();
    const isIndented = indentOf(rest) >= CODE_INDENT;
    const isUnderline = continuesParagraph() && !isLazy && UNDERLINE.test(text);
    const indents = !isIndented && INDENTS_CONTENT.test(text);
    const isLeaf = text === '' || indents || (!isIndented && (isUnderline || BREAK.test(text) || LEAF.test(text)));
    if (continuesParagraph() && !isLeaf) return rest;
    this.#open = [...this.#open.slice(0, count), ...opened, ...(indents ? [{ width: undefined, isEmpty: false }] : [])];
    this.#isInParagraph = !isLeaf && !isIndented;
    return rest;
  }

  /** For a line of a block. @returns undefined if it lies outside the containers, and so ends the block */
  inside(line: string): LineRest | undefined {
    const { count, rest } = this.#matched(line);
    if (rest.text === '') this.#isInParagraph = false;
    return count === this.#open.length ? rest : undefined;
  }

  #matched(line: string): { count: number; rest: LineRest } {
    let rest: LineRest = { text: line, column: 0 };
    for (const [count, container] of this.#open.entries()) {
      const inner = container === 'quote' ? insideQuote(rest) : insideIndented(rest, container);
      if (!inner) return { count, rest };
      rest = inner;
    }
    return { count: this.#open.length, rest };
  }
}

/** In columns. */
export function indentOf({ column, text }: LineRest): number {
  let end = column;
  for (let at = 0; text[at] === ' ' || text[at] === '\t'; at++) end += text[at] === ' ' ? 1 : 4 - (end % 4);
  return end - column;
}

/** Takes away up to so many columns of indentation. What is left of a tab becomes spaces. */
export function unindented({ column, text }: LineRest, columns: number): LineRest {
  const wanted = column + columns;
  let [at, end] = [0, column];
  for (; end < wanted && (text[at] === ' ' || text[at] === '\t'); at++) end += text[at] === ' ' ? 1 : 4 - (end % 4);
  return { text: ' '.repeat(Math.max(0, end - wanted)) + text.slice(at), column: Math.min(end, wanted) };
}

function containerAt(line: LineRest, interruptsParagraph: boolean) {
  const quoted = insideQuote(line);
  if (quoted) return { container: 'quote' as const, rest: quoted };
  const [indent, text] = [indentOf(line), line.text.trimStart()];
  const [marker, number = '1'] = MARKER.exec(text) ?? [];
  if (marker === undefined || indent >= CODE_INDENT || BREAK.test(text)) return undefined;
  const isEmpty = text === marker;
  if (interruptsParagraph && (isEmpty || Number(number) !== 1)) return undefined;
  const behind = { text: text.slice(marker.length), column: line.column + indent + marker.length };
  const spaces = isEmpty || indentOf(behind) > CODE_INDENT ? 1 : indentOf(behind);
  return { container: { width: indent + marker.length + spaces, isEmpty }, rest: unindented(behind, spaces) };
}

function insideQuote(line: LineRest): LineRest | undefined {
  const [indent, text] = [indentOf(line), line.text.trimStart()];
  if (indent >= CODE_INDENT || !text.startsWith('>')) return undefined;
  return unindented({ text: text.slice(1), column: line.column + indent + 1 }, 1);
}

function insideIndented(line: LineRest, container: Indented): LineRest | undefined {
  if (line.text === '') return container.isEmpty ? undefined : line;
  container.width ??= Math.max(1, indentOf(line));
  if (indentOf(line) < container.width) return undefined;
  container.isEmpty = false;
  return unindented(line, container.width);
}
