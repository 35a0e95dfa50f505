/**
 * The step between the pieces of a demo and its steps that takes out what is meant for the author's own machine: making a cluster,
 * installing tools, fetching the demo. It works on the text, so the audience never sees such a command, and each gets a note.
 */
import type { PipelineNode, Statement } from 'unbash';
import { nameOf } from '../../../texts/quoted.ts';
import type { Command, Piece, Warn } from '../pieces.ts';
import { statementsOf } from '../script/syntax.ts';
import { commandsOf, pipelinesIn, pipelinesOf } from './calls.ts';
import type { OwnFolder } from './folders.ts';
import { type Change, Judge, type Verdict } from './judge.ts';
import { inBoth } from './words.ts';

/** A pipeline of a line, or a loop or a condition. */
interface Part {
  readonly verdict: Verdict;
  /** As it is played. */
  readonly text: string;
  /** Its here-documents, each with a line break before it. */
  readonly documents: string;
  /** What joins it to the part before. */
  readonly operator: '&&' | '||' | ';';
  readonly isBackground: boolean;
}

interface Reading {
  readonly command: Command;
  readonly judge: Judge;
  readonly warn: Warn;
}

/** `<your name>` is no redirection. It is read as a word of the same length, so that all positions stay. */
const PLACEHOLDER = /(?<!<)<[a-z](?:[\w .-]{0,60}\w)?>/gi;
const CHECK = /^(?:! )?(?:\[|(?:test|command -v|which|type|hash) )/;

export function withoutOwnMachine(pieces: readonly Piece[], folder: OwnFolder, warn: Warn): Piece[] {
  const commands = pieces.filter((piece) => piece.kind === 'command');
  const judge = new Judge(folder, commands.findLast(({ text }) => /\b(?:kubectl|k) /.test(text))?.line ?? 0, warn);
  const played = pieces.flatMap((piece): Piece[] =>
    piece.kind === 'command' ? commandsFor({ command: piece, judge, warn }) : [piece],
  );
  const { needed } = judge.contexts;
  if (!needed) return played;
  warn(
    needed.line,
    inBoth((words) => words.renamed(needed.name)),
    'note',
  );
  const text = `kubectl config rename-context "$(kubectl config current-context)" ${needed.name}`;
  // It comes first, before the demo changes to any other context.
  const first = played.findIndex(({ kind }) => kind === 'command');
  return played.toSpliced(first, 0, { kind: 'command', text, line: needed.line, isOffstage: true });
}

/** @returns what is played instead of the command */
function commandsFor(reading: Reading): Command[] {
  const { command } = reading;
  const parts = statementsWithPlaceholders(command.text).flatMap((statement) => partsOf(statement, reading));
  if (parts.every(({ verdict }) => verdict.kind === 'played')) return [command];
  const groups: Part[][] = [];
  for (const part of parts.filter(({ verdict }) => verdict.kind !== 'skipped')) {
    const last = groups.at(-1);
    if (last?.[0] && isOffstage(last[0]) === isOffstage(part)) last.push(part);
    else groups.push([part]);
  }
  return groups.map((group) =>
    group.some(isOffstage)
      ? { kind: 'command', text: textOf(group), line: command.line, isOffstage: true }
      : { ...command, text: textOf(group), word: undefined },
  );
}

/** @returns none if the shell will refuse the text */
function statementsWithPlaceholders(text: string): readonly Statement[] {
  return statementsOf(text.replace(PLACEHOLDER, ({ length }) => '_'.repeat(length))) ?? [];
}

function partsOf(statement: Statement, reading: Reading): Part[] {
  const { background, command } = statement;
  const nodes = pipelinesOf(statement);
  const parts: Part[] = [];
  for (const [at, node] of nodes.entries()) {
    const operator = (command.type === 'AndOr' && command.operators[at - 1]) || ';';
    const before = parts.at(-1);
    // What is not played counts as a success, so its `|| exit 1` goes with it.
    if (operator === '||' && before && parts.every(isUnseen)) continue;
    const part = { ...judged(node, reading), documents: documentsOf(node, reading.command.text) };
    const verdict = part.verdict;
    // So does the check in `command -v helm || brew install helm`.
    if (verdict.kind === 'skipped' && before && isAside(before.verdict) && CHECK.test(before.text)) parts.pop();
    const isFirst = parts.every((each) => each.verdict.kind === 'skipped');
    const isBackground = background === true && at === nodes.length - 1 && verdict.kind !== 'offstage';
    parts.push({ ...part, operator: isFirst ? ';' : operator, isBackground });
  }
  return parts;
}

function judged(node: PipelineNode, reading: Reading): Pick<Part, 'text' | 'verdict'> {
  const { command, judge, warn } = reading;
  const source = command.text.slice(node.pos, node.end);
  if (pipelinesIn(node).length > 0) return judgedInside(node, reading);
  const verdict = judge.verdictOn(commandsOf(node), source, command.line);
  if (verdict.kind !== 'played') warn(command.line, noteOn(source, verdict), 'note');
  return { verdict, text: 'text' in verdict ? verdict.text : source };
}

/** A loop, a condition or a function cannot lose a command, so `true` takes the place of a skipped one. */
function judgedInside(node: PipelineNode, reading: Reading): Pick<Part, 'text' | 'verdict'> {
  const { command, judge } = reading;
  const { current } = judge.folders;
  const verdicts: Verdict[] = [];
  let text = '';
  let from = node.pos;
  for (const inner of pipelinesIn(node)) {
    const { text: own, verdict } = judged(inner, reading);
    verdicts.push(verdict);
    if (verdict.kind === 'played') continue;
    const redirects = hereDocumentsOf(inner).map(({ end, pos }) => command.text.slice(pos, end));
    const success = [own.startsWith('!') ? '! true' : 'true', ...redirects].join(' ');
    const instead = { skipped: success, offstage: `{ ${own}; } >/dev/null 2>&1 || true`, changed: own }[verdict.kind];
    text += command.text.slice(from, inner.pos) + instead;
    from = inner.end;
  }
  text += command.text.slice(from, node.end);
  if (node.type === 'Subshell' || node.type === 'Function') judge.folders.current = current;
  const changed = verdicts.find((verdict) => verdict.kind !== 'played');
  if (!changed) return { text, verdict: { kind: 'played', isAside: verdicts.every(isAside) } };
  const { reason } = changed;
  const isCondition = node.type === 'If' || node.type === 'While';
  const rest = verdicts.filter((verdict) => verdict.kind !== 'skipped' && !(isCondition && isAside(verdict)));
  if (node.type === 'Function' || rest.some(({ kind }) => kind !== 'offstage'))
    return { text, verdict: { kind: 'changed', reason, text } };
  return { text, verdict: rest.length > 0 ? { kind: 'offstage', reason, text } : { kind: 'skipped', reason } };
}

function noteOn(source: string, verdict: Change) {
  const name = nameOf(source);
  return inBoth((words) => {
    const reason = words.reasons[verdict.reason];
    if (verdict.kind === 'skipped') return `${words.skipped(name)}: ${reason}`;
    if (verdict.text === source) return `${words.offstage(name)}: ${reason}`;
    return `${(verdict.kind === 'changed' ? words.playedAs : words.offstageAs)(name, nameOf(verdict.text))}: ${reason}`;
  });
}

function textOf(parts: readonly Part[]): string {
  const line = parts.map(({ isBackground, operator, text }, at) => {
    const joint = at === 0 ? '' : parts[at - 1]?.isBackground ? ' ' : operator === ';' ? '; ' : ` ${operator} `;
    return `${joint}${text}${isBackground ? ' &' : ''}`;
  });
  return [...line, ...parts.map(({ documents }) => documents)].join('');
}

/** The here-documents that follow the line of this pipeline. */
function hereDocumentsOf(node: PipelineNode) {
  return commandsOf(node)
    .flatMap(({ redirects }) => redirects)
    .filter((each) => each.type === 'HereDoc')
    .filter(({ body }) => body.pos >= node.end);
}

function documentsOf(node: PipelineNode, text: string): string {
  return hereDocumentsOf(node)
    .map(({ body, closing }) => `\n${text.slice(body.pos, (closing ?? body).end)}`)
    .join('');
}

function isOffstage({ verdict }: Part): boolean {
  return verdict.kind === 'offstage';
}

function isUnseen({ verdict }: Part): boolean {
  return verdict.kind === 'skipped' || verdict.kind === 'offstage';
}

function isAside(verdict: Verdict): boolean {
  return verdict.kind === 'played' && verdict.isAside;
}
