/** Parses the expression of `find`. */

import { stat } from '../../files.ts';
import { ShellError, type ShellRun } from '../../task.ts';
import { hasCoreutils } from '../coreutils.ts';
import { localeQuoted, NO_FILE } from '../files/file-messages.ts';
import { changedMode } from '../files/permissions.ts';
import { idOf } from '../system/accounts.ts';
import { readGnuDate } from '../time/parse-gnu-date.ts';
import { regexOf } from './regex.ts';

/** Tagged by `k`, which saved sessions contain. */
export type FindTest =
  | { readonly k: 'and' | 'or'; readonly parts: readonly FindTest[] }
  | { readonly k: 'not'; readonly part: FindTest }
  | { readonly k: 'test'; readonly name: string; readonly value: string; readonly isExtended?: boolean }
  /** `isWhole`: `-exec … +`. `isLocal`: `-execdir`. */
  | { readonly k: 'exec'; readonly argv: readonly string[]; readonly isWhole: boolean; readonly isLocal?: boolean };

export interface Expression {
  readonly test: FindTest;
  /** It has no action of its own. */
  readonly prints: boolean;
  /** Options that apply to the whole search, such as `-maxdepth`. */
  readonly settings: ReadonlyMap<string, string>;
}

/** A real test or action that is not simulated. */
export class Unsimulated extends Error {}

const names = (list: string) => new Set(list.split(' ').map((name) => `-${name}`));
const WITH_VALUE = names(
  'name iname path ipath wholename iwholename regex type perm mtime ctime mmin cmin newer user group size links inum samefile',
);
const GNU_WITH_VALUE = names('iregex lname xtype uid gid cnewer newermt newerct printf');
const PLAIN = names('print print0 delete empty prune quit true false executable readable writable ls');
const GNU_PLAIN = names('nouser nogroup');
const SETTINGS = names('depth xdev mount follow noleaf nowarn warn ignore_readdir_race');
const UNSIMULATED = names(
  'ok atime amin anewer newerat okdir daystart fls fprint fprint0 fprintf fstype used context ilname files0-from D',
);
export const ACTIONS = names('print print0 printf delete quit ls');
const ALWAYS: FindTest = { k: 'and', parts: [] };
const MAX_NESTING = 200;

interface Parser {
  readonly run: ShellRun;
  readonly args: readonly string[];
  at: number;
  nesting: number;
  acts: boolean;
  readonly settings: Map<string, string>;
}

/** @throws ShellError or Unsimulated */
export function parseExpression(run: ShellRun, args: readonly string[]): Expression {
  const parser: Parser = { run, args, at: 0, nesting: 0, acts: false, settings: new Map() };
  const test = alternatives(parser);
  if (parser.at < args.length) throw syntaxError(parser, "you have too many ')'", 'unrecognized: )');
  return { test, prints: !parser.acts, settings: parser.settings };
}

function syntaxError({ run }: Parser, gnu: string, busybox = gnu): ShellError {
  return new ShellError(hasCoreutils(run) ? gnu : busybox);
}

const isOr = (word: string | undefined) => word === '-o' || word === '-or';

function alternatives(parser: Parser): FindTest {
  const parts = [sequence(parser)];
  while (isOr(parser.args[parser.at])) {
    const word = parser.args[parser.at++];
    if (parser.at === parser.args.length) throw syntaxError(parser, `expected an expression after '${word}'`);
    parts.push(sequence(parser));
  }
  return { k: 'or', parts };
}

function sequence(parser: Parser): FindTest {
  const parts: FindTest[] = [];
  for (
    let word = parser.args[parser.at];
    word !== undefined && word !== ')' && !isOr(word);
    word = parser.args[parser.at]
  ) {
    if (word === '-a' || word === '-and') parser.at++;
    else parts.push(primary(parser));
  }
  return { k: 'and', parts };
}

function primary(parser: Parser): FindTest {
  const { run, args, settings } = parser;
  const word = args[parser.at++];
  if (word === undefined) throw syntaxError(parser, `expected an expression after '${args.at(-1)}'`);
  if (word === '!' || word === '-not' || word === '(') return nested(parser, word);
  const isGnu = hasCoreutils(run);
  if (word === '-exec' || (isGnu && word === '-execdir')) return command(parser, word);
  if (SETTINGS.has(word)) {
    settings.set(word, '');
    return ALWAYS;
  }
  parser.acts ||= ACTIONS.has(word) && word !== '-quit';
  if (word === '-delete') settings.set('-depth', '');
  if (PLAIN.has(word) || (isGnu && GNU_PLAIN.has(word))) return { k: 'test', name: word, value: '' };
  const isSetting = word === '-maxdepth' || word === '-mindepth' || (isGnu && word === '-regextype');
  if (UNSIMULATED.has(word) && (isGnu || /^-(ok|atime|amin)$/.test(word))) throw new Unsimulated(`find ${word}`);
  if (!isSetting && !WITH_VALUE.has(word) && !(isGnu && GNU_WITH_VALUE.has(word))) {
    const hint =
      stat(run, word) === undefined
        ? ''
        : `\nfind: possible unquoted pattern after predicate \`${args[parser.at - 3]}'?`;
    const problem = word.startsWith('-')
      ? `unknown predicate \`${word}'`
      : `paths must precede expression: \`${word}'${hint}`;
    throw syntaxError(parser, problem, `unrecognized: ${word}`);
  }
  const value = args[parser.at++];
  if (value === undefined) throw syntaxError(parser, `missing argument to \`${word}'`, `${word} requires an argument`);
  if (!isSetting) return testOf(parser, word, value);
  if (word !== '-regextype' && !/^\d+$/.test(value)) {
    const problem = `Expected a positive decimal integer argument to ${word}, but got ${localeQuoted(run, value)}`;
    throw syntaxError(parser, problem, `invalid number '${value}'`);
  }
  settings.set(word, value);
  return ALWAYS;
}

function nested(parser: Parser, word: string): FindTest {
  if (++parser.nesting > MAX_NESTING) throw new Unsimulated(`find with more than ${MAX_NESTING} levels of operators`);
  const test: FindTest = word === '(' ? alternatives(parser) : { k: 'not', part: primary(parser) };
  if (word === '(' && parser.args[parser.at++] !== ')')
    throw syntaxError(
      parser,
      "invalid expression; I was expecting to find a ')' somewhere but did not see one.",
      "unpaired '('",
    );
  parser.nesting--;
  return test;
}

function command(parser: Parser, word: string): FindTest {
  const { args, at } = parser;
  const end = args.findIndex((arg, index) => index >= at && (arg === ';' || (arg === '+' && args[index - 1] === '{}')));
  if (end <= at) throw syntaxError(parser, `missing argument to \`${word}'`, `${word} requires an argument`);
  parser.at = end + 1;
  parser.acts = true;
  const isLocal = word === '-execdir';
  return { k: 'exec', argv: args.slice(at, end), isWhole: args[end] === '+' && !isLocal, isLocal };
}

/** Checks the value, and replaces dates and the names of accounts by numbers. */
function testOf(parser: Parser, name: string, value: string): FindTest {
  const { run } = parser;
  const quoted = localeQuoted(run, value);
  if (name === '-regex' || name === '-iregex') return regexTest(parser, name, value);
  if (name === '-user' || name === '-group') {
    const id = idOf(run, value, name === '-user' ? '/etc/passwd' : '/etc/group');
    const account = name === '-user' ? 'a known user' : 'an existing group';
    if (id === undefined)
      throw syntaxError(parser, `${quoted} is not the name of ${account}`, `unknown ${name.slice(1)} ${value}`);
    return { k: 'test', name, value: String(id) };
  }
  if (/^-newer.t$/.test(name)) {
    const ms = readGnuDate(value, run.io.wallMs());
    if (ms === undefined) throw syntaxError(parser, `I cannot figure out how to interpret ${quoted} as a date or time`);
    return { k: 'test', name: '-newermt', value: String(ms) };
  }
  if (/newer$|samefile/.test(name) && stat(run, value) === undefined)
    throw syntaxError(parser, `${quoted}: ${NO_FILE}`, `can't stat '${value}': ${NO_FILE}`);
  if (name.endsWith('type') && !/^[fdlcbps](,[fdlcbps])*$/.test(value))
    throw syntaxError(parser, `Unknown argument to ${name}: ${value}`, `invalid argument '${value}' to '${name}'`);
  if (name === '-perm' && changedMode(0, value.replace(/^[-+/]/, ''), false) === undefined)
    throw syntaxError(parser, `invalid mode ${quoted}`);
  if (name === '-size' && !/^[-+]?\d+[bcwkMG]?$/.test(value)) {
    const problem = /^[-+]?\d+\D$/.test(value)
      ? `invalid -size type \`${value.at(-1)}'`
      : `Invalid argument \`${value}' to -size`;
    throw syntaxError(parser, problem, `invalid number '${value}'`);
  }
  if (/(time|min|links|inum|id)$/.test(name) && !/^[-+]?(\d+(\.\d*)?|\.\d+)$/.test(value))
    throw syntaxError(parser, `invalid argument \`${value}' to \`${name}'`, `invalid number '${value}'`);
  return { k: 'test', name, value };
}

function regexTest({ run, settings }: Parser, name: string, given: string): FindTest {
  const dialect = settings.get('-regextype') ?? (hasCoreutils(run) ? 'emacs' : 'posix-basic');
  const isExtended = /extended|egrep|awk/.test(dialect);
  // Emacs writes `+` and `?` without the backslash of basic expressions.
  const swapped = (part: string) =>
    /^[+?]$/.test(part) ? `\\${part}` : /^\\[+?{}]$/.test(part) ? part.slice(1) : part;
  const pattern = dialect === 'emacs' ? given.replace(/\[\^?\]?[^\]]*\]|\\.|[+?]/g, swapped) : given;
  const value = isExtended
    ? `(${pattern})`
    : pattern.includes('\\|')
      ? `\\(${pattern}\\)`
      : pattern.replace(/^\^|(?<!\\)\$$/g, '');
  regexOf(value, isExtended);
  return { k: 'test', name, value, isExtended };
}
