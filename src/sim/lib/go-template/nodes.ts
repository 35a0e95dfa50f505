/** Syntax tree of a template. Nodes know their position and source text, because error messages contain both. */
import { goQuote } from '../go-quote.ts';

export interface Pipe {
  readonly kind: 'pipe';
  readonly at: number;
  readonly names: readonly string[];
  /** True for `$x = …`, which assigns a variable; `$x := …` declares one. */
  readonly assigns: boolean;
  readonly commands: readonly Command[];
}

export interface Command {
  readonly kind: 'command';
  readonly at: number;
  readonly args: readonly Operand[];
}

export type Operand =
  | Pipe
  | { readonly kind: 'field'; readonly at: number; readonly fields: readonly string[] }
  | { readonly kind: 'variable'; readonly at: number; readonly name: string; readonly fields: readonly string[] }
  | { readonly kind: 'chain'; readonly at: number; readonly inner: Operand; readonly fields: readonly string[] }
  | { readonly kind: 'function'; readonly at: number; readonly name: string }
  | {
      readonly kind: 'literal';
      readonly at: number;
      readonly text: string;
      readonly value: string | number | bigint | boolean;
    }
  | { readonly kind: 'dot' | 'nil'; readonly at: number };

export type Node =
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'action'; readonly pipe: Pipe }
  | Branch
  | { readonly kind: 'break' | 'continue' }
  | TemplateNode;

export interface Branch {
  readonly kind: 'if' | 'with' | 'range';
  readonly pipe: Pipe;
  readonly body: readonly Node[];
  readonly otherwise: readonly Node[] | undefined;
}

export interface TemplateNode {
  readonly kind: 'template';
  readonly at: number;
  readonly name: string;
  readonly pipe: Pipe | undefined;
}

export interface Template {
  readonly name: string;
  /** Name and text of the template file. */
  readonly source: Source;
  readonly nodes: readonly Node[];
}

export interface Source {
  readonly name: string;
  readonly text: string;
}

/** True if it contains only whitespace. An empty definition does not replace an existing one. */
export function isEmpty({ nodes }: Template): boolean {
  return nodes.every((node) => node.kind === 'text' && node.text.trim() === '');
}

/** Source text of a node, as Go prints it in error messages. */
export function sourceText(node: Operand | Command | TemplateNode): string {
  const dotted = (fields: readonly string[]) => fields.map((field) => `.${field}`).join('');
  const asArgument = (arg: Operand) => (arg.kind === 'pipe' ? `(${sourceText(arg)})` : sourceText(arg));
  switch (node.kind) {
    case 'pipe': {
      const names = node.names.length === 0 ? '' : `${node.names.join(', ')} ${node.assigns ? '=' : ':='} `;
      return names + node.commands.map(sourceText).join(' | ');
    }
    case 'command':
      return node.args.map(asArgument).join(' ');
    case 'field':
      return dotted(node.fields);
    case 'variable':
      return node.name + dotted(node.fields);
    case 'chain':
      return asArgument(node.inner) + dotted(node.fields);
    case 'function':
      return node.name;
    case 'literal':
      return node.text;
    case 'template':
      return `{{template ${goQuote(node.name)}${node.pipe === undefined ? '' : ` ${sourceText(node.pipe)}`}}}`;
    default:
      return node.kind === 'dot' ? '.' : 'nil';
  }
}

export const NESTING = 'levels of nesting in a template';
