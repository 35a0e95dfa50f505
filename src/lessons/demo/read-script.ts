/** Reads a shell script as a demo: its comments are the text. It also knows the functions of demo-magic. */
import { parse } from 'unbash';
import type { Command, Piece, Warn } from './pieces.ts';
import { piecesOfScript, textOfComment } from './shell-text.ts';

/** The player waits for a click and clears the screen itself, and a command that fails must not end the demo. */
const DONE_BY_PLAYER = /^(?:set +[-+][\w +-]+|clear|wait|read(?: +-\w+(?: +(?:"[^"]*"|'[^']*'|\d+))?)*|exit(?: 0)?)$/;
const LOADS_MAGIC = /^(?:\.|source) .*demo-magic/;
const MAGIC_SETTING =
  /^(?:cmd|repl|(?:export )?(?:TYPE_SPEED|NO_WAIT|PROMPT_TIMEOUT|SHOW_CMD_NUMS|DEMO_PROMPT|DEMO_(?:CMD|COMMENT)_COLOR)=.*)$/;
/** `p` prints its argument; `pe` and `pei` also run it. */
const MAGIC_CALL = /^(p|pei?)(?:\s|$)/;

export function readScript(lines: readonly string[], warn: Warn): Piece[] {
  const pieces = piecesOfScript({ lines, firstLine: 1 }, warn);
  const isMagic = pieces.some((piece) => piece.kind === 'command' && MAGIC_CALL.test(piece.text));
  return pieces.flatMap((piece): Piece[] => {
    // demo-magic shows only what its functions print, so the comments are the author's notes.
    if (piece.kind === 'text') return [isMagic ? { kind: 'note', text: piece.markdown } : piece];
    if (DONE_BY_PLAYER.test(piece.text) || LOADS_MAGIC.test(piece.text) || MAGIC_SETTING.test(piece.text)) return [];
    return isMagic ? piecesOfMagic(piece, warn) : [piece];
  });
}

function piecesOfMagic(command: Command, warn: Warn): Piece[] {
  const name = MAGIC_CALL.exec(command.text)?.[1];
  const argument = name === undefined ? undefined : argumentOf(command.text)?.trim();
  if (argument === undefined) {
    if (/(?:^|[;&|{]|\bdo|\bthen)\s*(?:p|pei?) /m.test(command.text))
      warn(command.line, 'p and pe are played only on a line of their own, outside of functions and loops');
    return [{ ...command, isOffstage: true }];
  }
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
