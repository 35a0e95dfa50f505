/**
 * Marks what `less` and `more` print, so that a terminal with a pager can show it there. The mark is an operating system command, which
 * real terminals ignore. Each piece has its own marks, so a program that is killed leaves nothing open.
 */

export interface PagerCall {
  readonly program: 'less' | 'more';
  /** The letters of its options. */
  readonly options: string;
  /** What follows `+`: `G`, a line number or `/pattern`; otherwise empty. */
  readonly start: string;
}

export interface PagedPiece extends PagerCall {
  /** Empty for standard input. */
  readonly file: string;
  /** `first` begins a file. `last` says that the program has read all its input. */
  readonly order: 'first' | 'next' | 'last';
  readonly text: string;
}

const MARK = '\x1b]7368';
const CLOSE = `${MARK}\x07`;
const HEAD = /^;(less|more);(first|next|last);(\w*);([^;\x07]*);([^\x07]*)\x07/;

export function markPaged({ file, options, order, program, start, text }: PagedPiece): string {
  const head = [program, order, options, escaped(start), escaped(file)].join(';');
  return `${MARK};${head}\x07${text.replaceAll(MARK, `^[${MARK.slice(1)}`)}${CLOSE}`;
}

/** @returns the marked pieces and the text between them, in order */
export function splitPaged(output: string): (PagedPiece | string)[] {
  const [before = '', ...marked] = output.split(MARK);
  const parts = marked.map((part, index) => {
    const isClosing = part.startsWith('\x07') && HEAD.test(marked[index - 1] ?? '');
    return isClosing ? part.slice(1) : (pieceOf(part) ?? MARK + part);
  });
  return [before, ...parts].filter((part) => part !== '');
}

/** @returns the output as a terminal without a pager shows it */
export function withoutPaging(output: string): string {
  if (!output.includes(MARK)) return output;
  return splitPaged(output)
    .map((part) => (typeof part === 'string' ? part : part.text))
    .join('');
}

/** @returns the index after the last marked piece; 0 if there is none */
export function endOfPaged(output: string): number {
  const at = output.lastIndexOf(CLOSE);
  return at < 0 ? 0 : at + CLOSE.length;
}

function pieceOf(part: string): PagedPiece | undefined {
  const [head, program, order, options = '', start = '', file = ''] = HEAD.exec(part) ?? [];
  if (head === undefined) return undefined;
  return {
    program: program === 'more' ? 'more' : 'less',
    order: order === 'first' || order === 'last' ? order : 'next',
    options,
    start: unescaped(start),
    file: unescaped(file),
    text: part.slice(head.length),
  };
}

function escaped(field: string): string {
  return field.replace(/[\x00-\x1f;%]/g, (sign) => `%${sign.charCodeAt(0).toString(16).padStart(2, '0')}`);
}

function unescaped(field: string): string {
  return field.replace(/%([\da-f]{2})/g, (_, code: string) => String.fromCharCode(Number.parseInt(code, 16)));
}
