/** Finds the commands in shell text as people write it: with or without prompts, between comments and pasted output. */
import { isTooDeep, isUnfinished, parses } from '../../../sim/sh/parse/parse.ts';
import { aboutBlock } from './block-words.ts';
import { NO_NAMES, type OwnNames, type Verdict, verdictOn } from './command-or-output.ts';
import { commentedOutIn, withoutCommentedCommands } from './commented-commands.ts';
import type { Command, Piece, Prose, Warn } from './pieces.ts';
import { inBoth } from './words.ts';

/** `$ `, `% `, `❯ `, `ana@laptop:~$ `, `[root@node ~]# `, `[node1 ~]$ `, `mac:~ ana$ `, `controlplane $ `, and `/ # ` in a pod */
const PROMPT =
  /^\s*(?:\([\w-]+\) )?(?:[$%❯➜]|\[?[\w.-]+@[\w.-]+[^$#]{0,60}[$#]|\[[\w.-]+ [^\s\]]+\][$#]|[\w.-]*:~\S*\$|[\w.-]+(?::\S+ \w+| )\$|[/~][\w/.-]* [$#])(?:\s+|$)/;
/** `$kubectl`, `> kubectl` and `PS C:\> kubectl`. These are prompts only before a usual program. */
const UNSURE_PROMPT = /^\s*(?:\$(?=\w\w)|(?:PS [^>]*|\$)?> *)/;
/** Programs that tutorials use often. One of them marks a block as commands where its label does not say so. */
const USUAL_PROGRAM =
  /^(?:sudo +)?(?:kubectl|k|helm|kustomize|kubeadm|crictl|etcdctl|minikube|kind|docker|git|curl|wget|ssh|cat|echo|export|source|cd|ls|tree|more|head|tail|grep|sed|diff|jq|cp|mv|rm|touch|chmod|mkdir|sleep|watch|systemctl|journalctl|openssl|fault|why)(?: +[^\s:=]|$)/;
/** Without such a command, `#` among the prompts `$` begins a comment. */
const LOGS_IN = /^\$ .*\b(?:su|sudo +-[is]|ssh|exec|debug|chroot|nsenter|bash|sh)(?: |$)/;
/** The parser reads a command again with each of its lines, so their number has a limit. */
const MAX_COMMAND_LINES = 1_000;

export interface ShellText {
  readonly lines: readonly string[];
  /** The number of the first line in the file. */
  readonly firstLine: number;
}

/** What the label of a block and the rest of its demo say about it. */
interface BlockSetting {
  /** It is a `console`, where `#` may be root's prompt. */
  readonly isSession: boolean;
  /** Killercoda would run all of it. */
  readonly isExecuted: boolean;
  readonly own: OwnNames;
  /** The command of an earlier block, if this one may be its output. */
  readonly below: Command | undefined;
}

/** Whether a block that does not name its language holds commands. */
export function looksLikeCommands(lines: readonly string[]): boolean {
  const first = withUsualPrompt(firstCode(lines), false);
  return PROMPT.test(first) || USUAL_PROGRAM.test(first) || /^(?:[A-Z_]+=.*\$|\.\/\S+\.sh)/.test(first);
}

/** Like `looksLikeCommands`, but less sure: enough for a warning, and too little to run the block. */
export function mayBeCommands(lines: readonly string[], own = NO_NAMES): boolean {
  const first = firstCode(lines);
  const verdict = verdictOn(first, { own, command: '', isBelowOutput: true, next: firstCode(lines.slice(1)) });
  const isCommand = (line: string) => /^\$ /.test(line) || USUAL_PROGRAM.test(line);
  const isScript = lines.length === 1 && /^[\w-]+\.sh$/.test(first);
  return looksLikeCommands(lines) || isScript || isPlayed(verdict) || (verdict === 'doubtful' && lines.some(isCommand));
}

/** Reads a script, in which each line is a command or a comment. */
export function piecesOfScript(text: ShellText, warn: Warn): (Command | Prose)[] {
  return piecesOf(text, (at) => commandAt(text, at, text.lines[at]?.trim() ?? ''), warn);
}

/** Reads a block of a Markdown file. It leaves out pasted output, and names the lines of it that could be commands. */
export function piecesOfBlock({ firstLine, lines }: ShellText, setting: BlockSetting, warn: Warn): (Command | Prose)[] {
  const mayBeRoot =
    setting.isSession && (!lines.some((line) => /^\$ /.test(line)) || lines.some((line) => LOGS_IN.test(line)));
  const text = { firstLine, lines: lines.map((line) => withUsualPrompt(line, mayBeRoot)) };
  const hasPrompts = text.lines.some((line) => PROMPT.test(line));
  const runsAll = setting.isExecuted && !hasPrompts;
  /** In a block whose first command has a prompt, all commands have one. */
  let needsPrompt: boolean | undefined;
  const doubts: Doubt[] = [];
  const read: ReadCommand = (at, above) => {
    const line = text.lines[at]?.trim() ?? '';
    if (PROMPT.test(line)) {
      needsPrompt ??= true;
      return commandAt(text, at, line.replace(PROMPT, ''));
    }
    const command = above.command ?? (needsPrompt === undefined ? setting.below : undefined);
    const verdict = verdictAt(text.lines, at, { ...above, command }, setting.own);
    const isSure = verdict === 'command' || (runsAll && (verdict !== 'output' || !(above.command || /:/.test(line))));
    const found = (isSure || verdict === 'likely') && !needsPrompt ? commandAt(text, at, line) : undefined;
    if (found && (isSure || (found === 'endless' ? !above.isBelowOutput : parses(found.join('\n'))))) {
      needsPrompt = false;
      return found;
    }
    const cause = causeOf(line, verdict, { ...above, command }, hasPrompts && needsPrompt !== false);
    if (verdict !== 'output' || runsAll) addDoubt(doubts, { first: at, last: at, cause });
    return 'output';
  };
  const pieces = piecesOf(text, read, warn);
  for (const doubt of doubts) tell(doubt, text, warn);
  return pieces;
}

/** Lines that are left out, by their indexes. */
interface Doubt {
  readonly first: number;
  last: number;
  /** `prompt`: a command whose prompt may have been forgotten. Only `output` is no reason for a warning. */
  readonly cause: 'output' | 'prompt' | 'unknown' | 'syntax';
}

function causeOf(
  line: string,
  verdict: Verdict,
  { command, hasOutput, isBelowOutput }: Above,
  hasPrompts: boolean,
): Doubt['cause'] {
  if (isBelowOutput) return 'output';
  if (hasPrompts)
    return verdict === 'command' && USUAL_PROGRAM.test(line) && !/\bcat /.test(command?.text ?? '')
      ? 'prompt'
      : 'output';
  if (verdict === 'likely') return 'syntax';
  return command || hasOutput || !/^[^\s=]+ /.test(line) ? 'output' : 'unknown';
}

function addDoubt(doubts: Doubt[], doubt: Doubt): void {
  const before = doubts.at(-1);
  if (before?.last === doubt.first - 1 && doubt.cause === 'output') before.last = doubt.last;
  else doubts.push(doubt);
}

function tell({ cause, first, last }: Doubt, { firstLine, lines }: ShellText, warn: Warn): void {
  const [name = ''] = lines[first]?.trim().split(' ') ?? [];
  const message = aboutBlock((words) => {
    if (first === last && cause === 'unknown') return words.unknownCommand(name);
    if (first === last && cause === 'syntax') return words.noValidCommand;
    return words.takenForOutput(firstLine + first, firstLine + last);
  });
  warn(firstLine + first, message, cause === 'output' ? 'note' : undefined);
}

function verdictAt(
  lines: readonly string[],
  at: number,
  { command, indent, isBelowOutput, hasOutput }: Above,
  own: OwnNames,
): Verdict {
  const line = lines[at] ?? '';
  const next = firstCode(lines.slice(at + 1, at + 10));
  const verdict = verdictOn(line.trim(), { own, command: command?.text, isBelowOutput, next });
  // helm and kubeadm print commands, and indent them.
  if (!hasOutput || indentOf(line) <= indent) return verdict;
  return isPlayed(verdict) ? 'doubtful' : 'output';
}

function isPlayed(verdict: Verdict): boolean {
  return verdict === 'command' || verdict === 'likely';
}

function indentOf(line: string): number {
  return line.length - line.trimStart().length;
}

function firstCode(lines: readonly string[]): string {
  return lines.find((line) => !/^\s*(#|$)/.test(line))?.trim() ?? '';
}

function withUsualPrompt(line: string, mayBeRoot: boolean): string {
  const rest = line.replace(mayBeRoot && /^# /.test(line) ? '# ' : UNSURE_PROMPT, '');
  return rest !== line && USUAL_PROGRAM.test(rest) ? `$ ${rest}` : line;
}

/** What stands above a line. */
interface Above {
  /** The last command, unless an empty line or a comment has followed it. */
  readonly command: Command | undefined;
  /** Of the last command. */
  readonly indent: number;
  /** The last command has output. */
  readonly hasOutput: boolean;
  readonly isBelowOutput: boolean;
}

/** @returns the lines of the command that begins at this index */
type ReadCommand = (at: number, above: Above) => readonly string[] | 'output' | 'endless';

function piecesOf({ lines, firstLine }: ShellText, read: ReadCommand, warn: Warn): (Command | Prose)[] {
  const pieces: (Command | Prose)[] = [];
  let comments: string[] = [];
  const endComments = () => {
    const markdown = comments.join('\n').trim();
    if (markdown !== '') pieces.push({ kind: 'text', markdown });
    comments = [];
  };
  let above: Above = { command: undefined, indent: Number.POSITIVE_INFINITY, hasOutput: false, isBelowOutput: false };
  const commentedOut = commentedOutIn(lines);
  const tellCommentedOut = (at: number) =>
    warn(
      firstLine + at,
      aboutBlock((words) => words.commentedOut),
      'note',
    );
  for (let at = 0; at < lines.length; at++) {
    const written = lines[at]?.trim() ?? '';
    if (commentedOut.has(at) && !above.isBelowOutput) {
      if (!commentedOut.has(at - 1)) tellCommentedOut(at);
      above = { ...above, command: undefined };
      continue;
    }
    // Output can have comments too, as a printed manifest does.
    const found =
      written.startsWith('#') && above.isBelowOutput ? 'output' : /^(#|$)/.test(written) ? [written] : read(at, above);
    if (found === 'endless') {
      warnOfEndless({ lines, firstLine }, at, warn);
      break;
    }
    if (found === 'output') {
      above = { ...above, hasOutput: true, isBelowOutput: true };
      addOutput(pieces, [lines[at] ?? '']);
      continue;
    }
    const text = found.join('\n');
    if (/^(#|$)/.test(text)) {
      above = { ...above, command: undefined, isBelowOutput: false };
      comments.push(textOfComment(text));
      continue;
    }
    endComments();
    const command: Command = { kind: 'command', text: withoutCommentedCommands(text), line: firstLine + at };
    if (command.text !== text) tellCommentedOut(at);
    above = { command, indent: indentOf(lines[at] ?? ''), hasOutput: false, isBelowOutput: false };
    if (command.text.trim() !== '') pieces.push(command);
    at += found.length - 1;
  }
  endComments();
  return pieces;
}

function warnOfEndless({ lines, firstLine }: ShellText, at: number, warn: Warn): void {
  const command = `${lines.slice(at, at + MAX_COMMAND_LINES).join('\n')}\n`;
  warn(
    firstLine + at,
    inBoth((words) => (isTooDeep(command) ? words.commandTooDeep : words.commandWithoutEnd)),
  );
  const lost = lines.findIndex((line, index) => index > at && looksLikeCommands([line]));
  if (lost >= 0)
    warn(
      firstLine + lost,
      aboutBlock((words) => words.afterEndless),
    );
}

/** Adds the lines to the output of the last command among the pieces. */
export function addOutput(pieces: Piece[], lines: readonly string[]): void {
  const at = pieces.findLastIndex(({ kind }) => kind === 'command');
  const command = pieces[at];
  if (command?.kind === 'command') pieces[at] = { ...command, output: [command.output ?? [], lines].flat().join('\n') };
}

/** @returns the comment without its `#`, and without the signs that only decorate it */
export function textOfComment(line: string): string {
  if (/^#(!| *shellcheck )/.test(line)) return '';
  return line.replace(/^#+[\s#]*(?:[=*~-]{2,}\s*)?|\s(?:[#=*~-]{2,}|#)$/g, '').trimEnd();
}

/**
 * @param first  the line at this index, without its prompt
 * @returns      it, with as many of the following lines as the shell would ask for
 */
function commandAt({ lines }: ShellText, at: number, first: string): string[] | 'endless' {
  const following = lines.slice(at + 1, at + MAX_COMMAND_LINES);
  // A pasted session has the shell's second prompt before each further line.
  const isPasted = first !== lines[at]?.trim() && /^>( |$)/.test(following[0] ?? '');
  const command = [first];
  for (const line of following) {
    if (!isUnfinished(`${command.join('\n')}\n`)) break;
    command.push(isPasted ? line.replace(/^> ?/, '') : line);
  }
  const text = `${command.join('\n')}\n`;
  return isUnfinished(text) || (command.length > 1 && isTooDeep(text)) ? 'endless' : command;
}
