/**
 * The canonical form of a command line: lines that differ only in their spelling have the same one. It is for comparing, not for showing or running.
 * What cannot be read, such as a syntax error or an unknown flag, is compared as written.
 */
import { matchesSelector, parseSelector } from '../../../sim/k8s/api/selector.ts';
import { isRecord } from '../../../sim/lib/is-record.ts';
import { parseScript } from '../../../sim/sh/parse/parse.ts';
import type {
  CommandNode,
  RedirectionNode,
  SimpleCommandNode,
  StatementNode,
  WordNode,
  WordPart,
} from '../../../sim/sh/parse/tree.ts';
import { ALIASES } from '../machine/bashrc.ts';
import { quote } from '../text/bash-text.ts';
import { type Call, EXPANSION, plainPath, type Surroundings, wordsOfCall } from './call.ts';
import { programCall } from './program-call.ts';

export interface CanonicalLine {
  readonly text: string;
  /** Also those in substitutions and loops, after `ssh` and after kubectl's `--`. */
  readonly calls: readonly Call[];
}

interface Reading {
  readonly around: Surroundings;
  readonly calls: Call[];
  /** Only the shell at the prompt has aliases. */
  readonly hasAliases: boolean;
}

/** No lesson offers a longer line, and the limit also bounds the depth of `ssh a ssh b …`. */
const LONGEST_LINE = 2_000;
/** Fields of the syntax tree that repeat the source. */
const SOURCE_FIELDS = ['line', 'sourceText', 'targetText'];

export function canonicalLine(line: string, around: Surroundings = {}): CanonicalLine {
  const calls: Call[] = [];
  return { text: lineText(line, { around, calls, hasAliases: true }), calls };
}

/** @returns the commands of `a && b; c`, as they are written. A line that cannot be typed in pieces stays whole */
export function splitLine(line: string): string[] {
  const statements = line.includes('\n') ? undefined : statementsOf(line);
  if (!statements || statements.some(({ background }) => background)) return [line];
  return statements.flatMap(({ operators, sourceText = '' }) => {
    const text = sourceText.replace(/(?<!\\);\s*$/, '');
    if (operators.some((operator) => operator !== '&&')) return text.trim();
    const pieces: string[] = [];
    let open: string | undefined;
    for (const part of text.split('&&')) {
      open = open === undefined ? part : `${open}&&${part}`;
      // Otherwise the `&&` stands within quotes or a loop.
      if (!statementsOf(open)) continue;
      pieces.push(open.trim());
      open = undefined;
    }
    return pieces.length === operators.length + 1 ? pieces : text.trim();
  });
}

function lineText(line: string, reading: Reading): string {
  const statements = statementsOf(line);
  return statements ? listText(statements, reading) : line.trim();
}

/** @returns undefined if the line cannot be read */
function statementsOf(line: string): readonly StatementNode[] | undefined {
  const parsed = line.length > LONGEST_LINE ? undefined : parseScript(line, true);
  const isValid = parsed && !parsed.isUnfinished && parsed.statements.every(({ deferredError }) => !deferredError);
  return isValid ? parsed.statements : undefined;
}

function listText(statements: readonly StatementNode[], reading: Reading): string {
  const statementText = ({ background, operators, pipelines }: StatementNode) =>
    pipelines.map(({ commands, negated, pipeStderr, timed }, at) => {
      const piped = commands.map((each, index) => `${commandText(each, reading)}${pipeStderr?.[index] ? ' 2>&1' : ''}`);
      const end = operators[at] ?? (background ? '&' : '');
      return `${timed ? 'time ' : ''}${negated ? '! ' : ''}${piped.join(' | ')}${end && ` ${end}`}`;
    });
  return statements.map((statement) => statementText(statement).join(' ')).join('; ');
}

function commandText(node: CommandNode, reading: Reading): string {
  if (node.type === 'Coprocess') return treeText(node, reading);
  const redirections = node.redirections.map((redirection) => redirectionText(redirection, reading));
  if (!isSimple(node)) return [treeText({ ...node, redirections: [] }, reading), ...redirections].join(' ');
  const words = [...(node.name ? [node.name] : []), ...node.args].map((word) => wordText(word, reading));
  return [
    ...node.assignments.map((assignment) => treeText(assignment, reading)),
    ...(words.length > 0 ? [callText(words, reading)] : []),
    ...redirections,
  ].join(' ');
}

/** Any other node as JSON, with its commands and words in their canonical form. */
function treeText(node: unknown, reading: Reading): string {
  return JSON.stringify(node, (key, value: unknown) => {
    if (SOURCE_FIELDS.includes(key)) return undefined;
    if (isSimple(value)) return commandText(value, reading);
    return isWord(value) ? wordText(value, reading) : value;
  });
}

const isSimple = (node: unknown): node is SimpleCommandNode => isRecord(node) && node['type'] === 'SimpleCommand';
const isWord = (node: unknown): node is WordNode => isRecord(node) && node['type'] === 'Word' && 'parts' in node;

function redirectionText(node: RedirectionNode, reading: Reading): string {
  const { fd, fdVariable, operator, target } = node;
  if (target.type === 'HereDoc' || fdVariable !== undefined) return treeText(node, reading);
  const text = wordText(target, reading);
  return `${fd ?? (operator.startsWith('<') ? 0 : 1)}${operator}${quote(operator === '<<<' ? text : plainPath(text))}`;
}

function callText([name = '', ...args]: readonly string[], reading: Reading): string {
  // The learner is root on every machine.
  if (name === 'sudo' && /^\w/.test(args[0] ?? '')) return callText(args, { ...reading, hasAliases: false });
  const [option, line = ''] = args;
  // Another shell may have another kubeconfig.
  const elsewhere = { around: {}, calls: reading.calls, hasAliases: false };
  if (/^(ba)?sh$/.test(name) && option === '-c' && args.length === 2 && !line.includes(EXPANSION))
    return `${name} -c (${lineText(line, elsewhere)})`;
  const call = programCall((reading.hasAliases ? ALIASES.get(name) : undefined) ?? name, args, reading.around);
  reading.calls.push(call);
  return [...wordsOfCall(call), ...(call.inner ? ['--', callText(call.inner, elsewhere)] : [])].join(' ');
}

/** The word without its quotes. */
function wordText({ parts }: WordNode, reading: Reading): string {
  // A pattern that matches no file stays as it is, and no file is named like `jsonpath={.items[*]}`.
  const isText = parts.some((part) => part.type === 'Literal' && part.value.includes('='));
  const partText = (part: WordPart, isQuoted: boolean): string => {
    if ('value' in part) return part.value;
    if (part.type === 'DoubleQuoted') return part.parts.map((each) => partText(each, true)).join('');
    if (part.type === 'Glob' && isText) return part.pattern;
    const first = reading.calls.length;
    const text =
      part.type === 'CommandSubstitution' ? listText(part.body.statements, reading) : treeText(part, reading);
    const pod =
      part.type === 'CommandSubstitution' ? podFoundBy(reading.calls.slice(first), reading.around) : undefined;
    return pod ?? `${EXPANSION}${isQuoted ? '"' : '$'}(${text})${EXPANSION}`;
  };
  return parts.map((part) => partText(part, false)).join('');
}

/** @returns what a substitution prints that picks any one pod by its labels, if one of the known pods has them */
function podFoundBy([get, ...filters]: readonly Call[], { namespace, pods = [] }: Surroundings): string | undefined {
  if (get?.program !== 'kubectl' || get.subcommand !== 'get' || get.operands.join() !== 'pods') return undefined;
  const flags = new Map(get.flags.map(([name, value = '']) => [name, value]));
  const output = flags.get('--output') ?? '';
  const filter = filters.flatMap(wordsOfCall).join(' ');
  const isFirstLine = output === 'name' && /^(head|tail) -n=1$/.test(filter);
  const isFirstItem = /^jsonpath=\{\.items\[0\]\.metadata\.name\}$/.test(output) && filter === '';
  const labels = parseSelector(flags.get('--selector') ?? '');
  const hasOtherFlag = [...flags.keys()].some((name) => !['--output', '--selector', '--namespace'].includes(name));
  if (!(isFirstLine || isFirstItem) || !labels.ok || hasOtherFlag) return undefined;
  const pod = pods.find(
    ({ metadata }) =>
      metadata.namespace === (flags.get('--namespace') ?? namespace) &&
      matchesSelector(labels.selector, metadata.labels),
  );
  return pod && `${isFirstLine ? 'pod/' : ''}${pod.metadata.name}`;
}
