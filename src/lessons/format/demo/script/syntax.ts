/** The parts of a script, each with its text and its line. */
import { type Command, type Function as FunctionNode, parse, type Statement, type SyntaxNode } from 'unbash';
import { isStackOverflow } from '../../../../sim/lib/engine/stack-overflow.ts';
import { lineBreaksIn } from '../markdown-lines.ts';

/** A text that has been parsed. */
export interface Source {
  readonly text: string;
  /** The line of the demo's file at which it begins. */
  readonly line: number;
  /** False for a helper or a trap, all of which counts as the line that runs it. */
  readonly isOwn: boolean;
}

export interface Span {
  readonly pos: number;
  readonly end: number;
}

export interface DefinedFunction {
  readonly node: FunctionNode;
  readonly source: Source;
}

/** @returns undefined if the text has a syntax error, or too much nesting */
export function statementsOf(text: string): readonly Statement[] | undefined {
  try {
    const { commands, errors = [] } = parse(`${text}\n`);
    return errors.length > 0 ? undefined : commands;
  } catch (error) {
    if (!isStackOverflow(error)) throw error;
    return undefined;
  }
}

export function lineOf({ isOwn, line, text }: Source, { pos }: Span): number {
  return isOwn ? line + lineBreaksIn(text.slice(0, pos)) : line;
}

/** With the bodies of its here-documents, which lie behind its end, and without the indentation of its block. */
export function textOf({ text }: Source, node: Span, parts: unknown = node): string {
  const own = text.slice(node.pos, node.end).replace(/\s*(?<![\\;]);$/, '');
  if (!own.includes('<<')) return own;
  const bodies = nodesIn(parts).flatMap((each) =>
    each.type === 'HereDoc' && each.closing && each.closing.end > node.end
      ? text.slice(each.body.pos, each.closing.end)
      : [],
  );
  return [own, ...bodies].join('\n');
}

/** @returns the node and all below it, without derived fields such as `args` */
export function nodesIn(root: unknown): SyntaxNode[] {
  const nodes: SyntaxNode[] = [];
  JSON.stringify(root, (_key, value) => {
    if (typeof value?.type === 'string') nodes.push(value);
    return value;
  });
  return nodes;
}

export function nameOf(node: Statement['command']): string | undefined {
  return node.type === 'Command' ? node.name?.value : undefined;
}

/** @returns the arguments as they are written */
export function argumentsOf(source: Source, { args }: Command): string {
  return args.map(({ pos, end }) => source.text.slice(pos, end)).join(' ');
}

/** @returns the comments on the lines directly above the statement */
export function commentsAbove({ text }: Source, { pos }: Span, from: number): string[] {
  const lines = text.slice(from, pos).split('\n').slice(1, -1);
  return lines.slice(lines.findLastIndex((line) => !/^\s*(?:#|$)/.test(line)) + 1).map((line) => line.trim());
}
