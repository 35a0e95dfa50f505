/** Reads a shell script as a demo: its comments are the text. It also knows the functions of demo-magic. */
import { parse } from 'unbash';
import { withNotesApart } from './notes/comments.ts';
import { warnOfDirectivesInCode } from './notes/directives.ts';
import { splitShellComments } from './notes/shell-comments.ts';
import type { Command, Piece, Prose, Warn } from './pieces.ts';
import { piecesOfScript, textOfComment } from './shell-text.ts';

/** The player waits for a click and lays out the screen itself, and a command that fails must not end the demo. */
const DONE_BY_PLAYER =
  /^(?:set +[-+][\w +-]+|clear|wait|echo(?: *; *echo)*|echo (?:""|'')|read(?: +-\w+(?: +(?:"[^"]*"|'[^']*'|\d+))?)*|exit(?: 0)?)$/;
const LOADS_MAGIC = /^(?:\.|source) .*demo-magic/;
const MAGIC_SETTING =
  /^(?:cmd|repl|(?:export )?(?:TYPE_SPEED|NO_WAIT|PROMPT_TIMEOUT|SHOW_CMD_NUMS|DEMO_PROMPT|DEMO_(?:CMD|COMMENT)_COLOR)=.*)$/;
/** `p` prints its argument; `pe` and `pei` also run it. */
const MAGIC_CALL = /^(p|pei?)(?:\s|$)/;
/** Such a call inside a loop, a condition or a function can be made only by the shell, so the shell gets the functions. */
const INNER_CALL = /(?:^|[;&|{]|\b(?:do|then|else))[ \t]*(?:p|pei?) /m;
const MAGIC_FUNCTIONS = 'p() { echo "$*"; }; pe() { echo "$ $*"; eval "$@"; }; pei() { pe "$@"; }';
const DEFINITION = /^(?:function +([\w-]+)|([\w-]+) *\(\))/;

export function readScript(lines: readonly string[], warn: Warn): Piece[] {
  const all = piecesOfScript({ lines, firstLine: 1 }, warn);
  warnOfDirectivesInCode(lines, 1, warn);
  const isMagic = all.some(
    (piece) => piece.kind === 'command' && (LOADS_MAGIC.test(piece.text) || MAGIC_CALL.test(piece.text)),
  );
  const pieces = (isMagic ? all.flatMap(withCommentsApart) : all).filter(
    (piece) => piece.kind === 'text' || !isNeedless(piece.text),
  );
  return withNotesApart(isMagic ? piecesOfMagic(pieces) : pieces);
}

/** The comments behind a command and inside it follow it as text. */
function withCommentsApart(piece: Command | Prose): (Command | Prose)[] {
  if (piece.kind === 'text') return [piece];
  const { comments, text } = splitShellComments(piece.text);
  const prose = comments.map((comment): Prose => ({ kind: 'text', markdown: comment.trim() }));
  return [...(text === '' ? [] : [{ ...piece, text }]), ...prose.filter(({ markdown }) => markdown !== '')];
}

function isNeedless(command: string): boolean {
  return [DONE_BY_PLAYER, LOADS_MAGIC, MAGIC_SETTING].some((pattern) => pattern.test(command));
}

/** demo-magic shows only what its functions print, so comments are the author's notes, and other commands are hidden. */
function piecesOfMagic(pieces: readonly (Command | Prose)[]): Piece[] {
  /** The script's functions that print. */
  const printing = new Set<string>();
  const first = pieces.find((piece) => piece.kind === 'command' && !callIn(piece) && INNER_CALL.test(piece.text));
  return pieces.flatMap((piece): Piece[] => {
    if (piece.kind === 'text') return [{ kind: 'note', text: piece.markdown }];
    const call = callIn(piece);
    if (call) return call;
    const [definition, ...names] = DEFINITION.exec(piece.text) ?? [];
    const prints = INNER_CALL.test(piece.text) || piece.text.split(/[\s;]+/).some((word) => printing.has(word));
    if (definition && prints) printing.add(names.join(''));
    const command = prints && !definition ? piece : { ...piece, isOffstage: true };
    return piece === first ? [{ ...piece, text: MAGIC_FUNCTIONS, isOffstage: true }, command] : [command];
  });
}

/** @returns what a call of `p` or `pe` shows; undefined for any other command */
function callIn(command: Command): Piece[] | undefined {
  const name = MAGIC_CALL.exec(command.text)?.[1];
  const argument = name === undefined ? undefined : argumentOf(command.text)?.trim();
  if (argument === undefined) return undefined;
  if (argument === '' || argument === 'clear') return [];
  if (argument.startsWith('#')) return [{ kind: 'text', markdown: textOfComment(argument) }];
  return [name === 'p' ? { kind: 'text', markdown: argument } : { ...command, text: argument }];
}

/** @returns the arguments without their quotes; undefined if the line is more than one call */
function argumentOf(line: string): string | undefined {
  const [statement, ...others] = parse(line).commands;
  if (statement?.command.type !== 'Command' || others.length > 0) return undefined;
  return statement.command.suffix.flatMap((word) => (word.type === 'Word' ? word.value : [])).join(' ');
}
