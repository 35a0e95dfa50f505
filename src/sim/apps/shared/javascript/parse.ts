import { type Program, parse } from 'acorn';
import { deepFreeze } from '../../../kernel/clone.ts';
import { checkDepth, isStackOverflow, TooDeepError } from '../../../lib/engine/stack-overflow.ts';
import { memoByText } from '../../../lib/memo.ts';

export type ParsedScript =
  | { readonly ok: true; readonly program: Program }
  | { readonly ok: false; readonly message: string; readonly line: number; readonly column: number };

/** The message for a script that is beyond our limits. It is no syntax error. */
export const TOO_DEEP = 'so much nesting in the text of a script';

interface SourcePosition {
  readonly line: number;
  readonly column: number;
}

function isAtEnd(text: string, place: SourcePosition | undefined): boolean {
  const lines = text.trimEnd().split('\n');
  return (
    place !== undefined &&
    (place.line > lines.length || (place.line === lines.length && place.column >= lines.at(-1)!.length))
  );
}

/** JSON cannot hold them; their nodes keep the digits in `bigint`. */
const withoutBigInts = (_key: string, value: unknown) => (typeof value === 'bigint' ? null : value);

const MAX_BRACKETS = 100;
const MAX_TREE_DEPTH = 500;

/** Cached, because all pods of a Deployment run the same script. */
export const parseJavaScript = memoByText(256, (text): ParsedScript => {
  let brackets = 0;
  try {
    const program = parse(text, {
      ecmaVersion: 'latest',
      locations: true,
      allowHashBang: true,
      allowReturnOutsideFunction: true,
      allowAwaitOutsideFunction: true,
      allowImportExportEverywhere: true,
      onToken({ type: { label } }) {
        if (/[([{]$/.test(label) && ++brackets > MAX_BRACKETS) throw new TooDeepError();
        if (/^[)\]}]$/.test(label)) brackets--;
      },
    });
    checkDepth(program, MAX_TREE_DEPTH);
    // Removes the parser's classes, so that the syntax tree is plain data.
    return { ok: true, program: deepFreeze(JSON.parse(JSON.stringify(program, withoutBigInts)) as Program) };
  } catch (problem) {
    // The parser turns a stack overflow into an error of its own.
    if (isStackOverflow(problem) || (problem instanceof SyntaxError && problem.message.startsWith('Not enough stack')))
      return { ok: false, message: TOO_DEEP, line: 1, column: 0 };
    if (!(problem instanceof SyntaxError)) throw problem;
    const { loc } = problem as SyntaxError & { readonly loc?: SourcePosition };
    return {
      ok: false,
      message: isAtEnd(text, loc) ? 'Unexpected end of input' : problem.message.replace(/ \(\d+:\d+\)$/, ''),
      line: loc?.line ?? 1,
      column: loc?.column ?? 0,
    };
  }
});
