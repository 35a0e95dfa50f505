/** Translates unbash's syntax errors to the messages of bash and ash. */
import { type ParseError, parse } from 'unbash';
import type { Source } from './source.ts';
import type { StatementNode } from './tree.ts';

export interface SyntaxProblem {
  readonly pos: number;
  /** More lines could complete the text. */
  readonly isUnfinished: boolean;
  /** Reports the error when it is run. */
  readonly statement: StatementNode;
}

/** A shell stops at the first error that it reads. */
export function firstError(source: Source): SyntaxProblem | undefined {
  const { text, isBash } = source;
  const errors = withInner(text, source.errors.toSorted((a, b) => a.pos - b.pos).slice(0, MAX_ERRORS), 0);
  const found = errors.map((error) => ({ ...error, ...tokenOf(text, error) })).sort((a, b) => a.at - b.at);
  const [first] = found;
  if (first === undefined) return undefined;
  // An open quote also leaves everything around it open; the innermost counts.
  const open = first.token === '' ? found.findLast(({ message }) => message.startsWith('unterminated')) : undefined;
  const wanted = found.flatMap(({ at, message }) =>
    at === first.at ? (/^expected '(.*?)'/.exec(message)?.[1] ?? []) : [],
  )[0];
  const quote = QUOTES[open?.message.slice('unterminated '.length) ?? ''];
  const other = OTHERS.find(([pattern]) => found.some(({ at, message }) => at === first.at && pattern.test(message)));
  const isOther = first.token !== '' || first.message.startsWith('maximum');
  const message = isOther ? other?.[isBash ? 1 : 2].replace('%s', () => first.token) : undefined;
  const isAtQuote = isBash && quote !== undefined && !/substitution/.test(open?.message ?? '');
  const pos = isAtQuote ? (open?.pos ?? 0) : first.at;
  const words =
    message ?? (isBash ? bashMessage(first.token, quote?.[0]) : ashMessage(first.token, wanted, quote?.[1]));
  const sourceLine = text.slice(text.lastIndexOf('\n', pos - 1) + 1).split('\n', 1)[0] ?? '';
  return {
    pos: Math.min(first.at, open?.pos ?? first.at),
    isUnfinished: first.token === '' && message === undefined,
    statement: errorStatement(source.lineAt(pos), { message: words, token: sourceLine }),
  };
}

const MAX_ERRORS = 300;
const MAX_LEVELS = 3;

/** Of a `$(` that is never closed, unbash reports nothing else; the cause is often an error inside. */
function withInner(text: string, errors: readonly ParseError[], level: number): readonly ParseError[] {
  const open = errors.find(({ message }) => /^unterminated \w+ substitution/.test(message));
  if (open === undefined || level === MAX_LEVELS) return errors;
  const start = open.pos + 2;
  const inner = (parse(text.slice(start)).errors ?? []).slice(0, MAX_ERRORS);
  return [
    ...errors,
    ...withInner(
      text,
      inner.map(({ message, pos }) => ({ message, pos: start + pos })),
      level + 1,
    ),
  ];
}

export function errorStatement(
  line: number,
  deferredError: NonNullable<StatementNode['deferredError']>,
): StatementNode {
  return { type: 'Statement', pipelines: [], operators: [], background: false, line, deferredError };
}

export const TOO_DEEP = 'not simulated: so much nesting in the text of a script';

/** Errors with a message of their own, in the words of bash and of ash. */
const OTHERS: readonly (readonly [RegExp, string, string])[] = [
  [/^maximum/, TOO_DEEP, TOO_DEEP],
  [/^expected binary/, 'conditional binary operator expected', 'missing ]]'],
  [/^expected operand/, "unexpected argument `%s' to conditional unary operator", 'missing ]]'],
  [/^expected ']]'/, 'syntax error in conditional expression', 'missing ]]'],
  [
    /^bad for loop|^expected three/,
    'syntax error: arithmetic expression required',
    'syntax error: bad for loop variable',
  ],
];

/** For each thing that can stay open: the character that bash looks for, and ash's message. */
const QUOTES: Readonly<Record<string, readonly [string, string]>> = {
  'single quote': ["'", 'unterminated quoted string'],
  'ANSI-C quote': ["'", 'unterminated quoted string'],
  'double quote': ['"', 'unterminated quoted string'],
  backtick: ['`', 'EOF in backquote substitution'],
  'parameter expansion': ['}', "missing '}'"],
  'array subscript': [']', 'unexpected end of file'],
  'arithmetic expansion': [')', "missing '))'"],
  'arithmetic command': [')', 'unexpected end of file (expecting ")")'],
  'arithmetic for header': [')', 'bad for loop variable'],
  'command substitution': [')', 'unexpected end of file (expecting ")")'],
  'process substitution': [')', 'unexpected end of file (expecting ")")'],
  'extended glob': [')', 'unexpected "("'],
};

function bashMessage(token: string, closing: string | undefined): string {
  if (closing !== undefined) return `unexpected EOF while looking for matching \`${closing}'`;
  if (token === '') return 'syntax error: unexpected end of file';
  return `syntax error near unexpected token \`${token === '\n' ? 'newline' : token}'`;
}

const NAMED_BY_ASH = /^(?:[;&|(){}!]+|if|then|elif|else|fi|for|while|until|do|done|case|in|esac)$/;

function ashMessage(token: string, wanted: string | undefined, open: string | undefined): string {
  if (open !== undefined) return `syntax error: ${open}`;
  const kind = token === '' ? 'end of file' : token === '\n' ? 'newline' : /^[<>]/.test(token) ? 'redirection' : 'word';
  // Where `esac` is missing, ash expects the `)` of another pattern.
  const expecting = wanted === undefined ? '' : ` (expecting "${wanted === 'esac' ? ')' : wanted}")`;
  return `syntax error: unexpected ${NAMED_BY_ASH.test(token) ? `"${token}"` : kind}${expecting}`;
}

const TOKEN = /;;&|;[;&]|&&|\|[|&]|&>>?|<<[<-]?|[<>]&|<>|>[>|]|[;&|()<>\n]|(?:"[^"]*"|'[^']*'|\\.|[^\s;&|()<>])+/y;

/** The token that an error is about; it is empty at the end of the text. */
function tokenOf(text: string, { message, pos }: ParseError): { readonly at: number; readonly token: string } {
  if (message.startsWith('unterminated')) return { at: text.length, token: '' };
  let at = pos;
  if (/^expected '(?!\)' after)/.test(message) && pos < text.length) {
    // unbash reports a missing keyword after the unexpected token.
    at -=
      /(?:;;&|;[;&]|&&|\|\||[;&|()<>\n]|[^\s;&|()<>]+)$/.exec(text.slice(Math.max(0, pos - 100), pos))?.[0].length ?? 0;
  } else {
    const blank = message.startsWith('expected command') ? /(?:\s|\\\n|#.*)*/y : /(?:[ \t]|\\\n)*(?:#.*)?/y;
    blank.lastIndex = message.startsWith('expected command in') ? pos + 1 : pos;
    at = blank.test(text) ? blank.lastIndex : text.length;
  }
  TOKEN.lastIndex = at;
  return { at, token: TOKEN.exec(text)?.[0] ?? '' };
}
