/** Tells the commands that an author has commented out from the comments that explain something. */
import { isUnfinished } from '../../../sim/sh/parse/parse.ts';
import { isKnownCommand } from './known-commands.ts';
import { lineBreaksIn } from './markdown-lines.ts';
import { splitShellComments } from './shell-comments.ts';

/** With the prompt that the command may have had. */
const COMMENT_SIGN = /^\s*#+[\s#]*(?:\$ +)?/;
/** Authors comment out many lines by giving them to `:`, which does nothing. */
const IGNORED_TEXT = /^[ \t]*(?:: +'[^']*'|:? *<<-? *['"\\]?(\w+)['"]?\n[\s\S]*?^\t*\1)$/gm;
/** What may stand before the program: sudo with its flags, a test, or the bracket of a subshell. */
const PREFIX = /^(?:sudo +(?:-[ug] \S+ +|-\w+ +)*|\[\[? [^\]]*\]\]? *(?:&&|\|\|) *|\( *(?=cd ))/;
const QUOTED = /"[^"]*"|(?<!\p{L})'[^']*'|`[^`]*`/gu;
/** Sentences have these words, in English or in Spanish, and commands hardly do. */
const SMALL_WORD =
  /^(?:the|an?|to|is|are|was|of|for|with|and|or|in|on|from|by|we|it|its|you|your|our|this|that|not|will|can|has|does|\w+['’](?:s|t|re|ll)|el|la|los|las|del?|que|para|con|una?|en|es|y|se|no)[,.:]?$/i;
/** A flag, an assignment, a variable, a pipe, a redirection, an address, a quoted word or a further line. */
const SHELL_SIGN = /\s(?:--?[a-zA-Z]|[|>]|&&|<<|["'])|\w=\S|\$[\w({]|:\/\/|\s\\$/;
/** An assignment, a loop, a condition, a function, a program's path, or the flag of a longer command. */
const SHELL_SYNTAX =
  /^(?:(?:export +)?[A-Za-z_]\w*=\S|(?:for|while|until|if) .*; *(?:do|then)\b|for \w+ in |(?:if|while) \[|[\w-]+ *\(\) *\{|[.~]{1,2}\/\S|\/\S+ +-|--[a-z][\w-]*(?:=\S| \S+(?: \\)?$)|-[a-zA-Z] \S+(?: \\)?$|(?:pei?|p) ["']|"?\$\{?[A-Z_]+\}?"? [a-z]+ )/;
/** `watch pods` and `install nginx` are as likely to be sentences. */
const ALSO_VERB =
  /^(?:at|clear|cloud|code|command|complete|cut|edit|enable|expand|explain|export|file|find|go|help|host|install|join|kill|link|local|login|look|make|more|mount|node|open|paste|patch|read|reset|return|route|script|service|set|share|sort|source|split|sync|test|time|trace|type|view|wait|watch|which|who|why)$/;
const MAX_COMMAND_LINES = 200;

/** @returns the indexes of the lines that are commands behind a `#`, with all lines of a longer one */
export function commentedOutIn(lines: readonly string[]): Set<number> {
  const found = new Set<number>();
  const isComment = (at: number) => COMMENT_SIGN.test(lines[at] ?? '');
  const textAt = (at: number) => lines[at]?.replace(COMMENT_SIGN, '') ?? '';
  for (let at = 0; at < lines.length; at++) {
    if (!isComment(at) || !isCommand(textAt(at))) continue;
    const command = [textAt(at)];
    found.add(at);
    while (isComment(at + 1) || lines[at + 1] === '') {
      if (command.length < MAX_COMMAND_LINES && !isUnfinished(`${command.join('\n')}\n`)) break;
      command.push(textAt(++at));
      found.add(at);
    }
  }
  return found;
}

/** Also takes them from the ends of lines. The lines keep their numbers, and here-documents stay as they are. */
export function withoutCommentedCommands(written: string): string {
  const script = written.replace(IGNORED_TEXT, (block) =>
    block.split(/\n|^\s*: +'/).some((line) => isCommand(line.trim())) ? '\n'.repeat(lineBreaksIn(block)) : block,
  );
  if (!script.includes('#')) return script;
  const whole = commentedOutIn(script.split('\n'));
  const isCommentedOut = (comment: string, offset: number) =>
    whole.has(lineBreaksIn(script.slice(0, offset))) || isCommand(comment.replace(COMMENT_SIGN, ''));
  return splitShellComments(script, isCommentedOut).text;
}

function isCommand(text: string): boolean {
  const line = text.replace(PREFIX, '').replace(/\s+# .*/, '');
  const [name = '', ...others] = line.replace(QUOTED, '""').trim().split(/\s+/);
  if (SHELL_SYNTAX.test(line)) return /[=;\\]/.test(line) || !hasSmallWord(others.slice(name === 'for' ? 2 : 0));
  if (others.length === 0 || !/^[a-z][\w./-]*$/.test(name)) return false;
  const isProgram = isKnownCommand(name) && !ALSO_VERB.test(name);
  if (SHELL_SIGN.test(line.replace(/`[^`]*`/g, '')))
    return isProgram
      ? !hasSmallWord(others.slice(0, 1)) || /\w=\S|&&/.test(line)
      : !hasSmallWord(others) && (isKnownCommand(name) || /\s--?[a-zA-Z]|\w=\S/.test(line));
  // The name of an object may be such a word, but no sentence ends with one.
  if (hasSmallWord(others.slice(0, -1)) || /[,.:!?]$/.test(line)) return false;
  return isProgram || (isKnownCommand(name) && /[\d./]|^\S+ (?:kubectl|k) /.test(line));
}

function hasSmallWord(words: readonly string[]): boolean {
  return words.some((word) => SMALL_WORD.test(word));
}
