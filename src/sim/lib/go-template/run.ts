/** Runs a template that is a single text. Helm, whose templates include each other, calls the parser and the engine itself. */
import { Budget } from './budget.ts';
import { builtins } from './builtins.ts';
import { executeTemplate, type TemplateSet } from './execute.ts';
import type { Source, Template } from './nodes.ts';
import { parseTemplate } from './parse.ts';
import type { Functions } from './values.ts';

/** @throws TemplateSyntaxError */
export const parseWith = (functions: Functions, source: Source): Map<string, Template> =>
  parseTemplate(source, (name) => Object.hasOwn(functions, name) || Object.hasOwn(builtins, name));

/**
 * @param output  receives the output piece by piece, also that of a template that fails
 * @throws TemplateSyntaxError, TemplateError, LimitError
 */
export function runTemplate(
  source: Source,
  data: unknown,
  { functions, missing }: Pick<TemplateSet, 'functions' | 'missing'>,
  output?: string[],
): string {
  const templates = parseWith(functions, source);
  return executeTemplate({ templates, functions, missing, budget: new Budget() }, source.name, data, output);
}
