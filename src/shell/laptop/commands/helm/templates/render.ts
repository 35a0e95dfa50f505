/**
 * Renders the templates of a chart, with helm's error messages.
 * @source helm pkg/engine/engine.go
 */

import { errorMessage } from '../../../../../sim/lib/engine/error-message.ts';
import { descend, type Recursion } from '../../../../../sim/lib/engine/recursion.ts';
import { compareText } from '../../../../../sim/lib/fields.ts';
import { goQuote } from '../../../../../sim/lib/go-quote.ts';
import { Budget } from '../../../../../sim/lib/go-template/budget.ts';
import {
  executeTemplate,
  Interruption,
  includeTemplate,
  TemplateError,
  type TemplateSet,
} from '../../../../../sim/lib/go-template/execute.ts';
import { functionsOf, refused } from '../../../../../sim/lib/go-template/function-table.ts';
import { isEmpty, type Source, type Template } from '../../../../../sim/lib/go-template/nodes.ts';
import { TemplateSyntaxError } from '../../../../../sim/lib/go-template/parse.ts';
import { parseWith } from '../../../../../sim/lib/go-template/run.ts';
import type { Functions } from '../../../../../sim/lib/go-template/values.ts';
import type { JsonObject } from '../../../../../sim/lib/is-record.ts';
import { checkLimit, LimitError } from '../../../../../sim/lib/limit.ts';
import { steadyRegex } from '../../../../../sim/lib/regex/steady-regex.ts';
import { HelmError, NotSimulated } from '../errors.ts';
import type { Warn } from '../values.ts';
import { dataFunctions } from './data-functions.ts';
import { formatFunctions, type TemplateEnvironment } from './format-functions.ts';
import { asValues, type TemplateFile } from './template-data.ts';
import { textFunctions } from './text-functions.ts';

/** `apiVersion`, `kind`, `namespace` and `name` of an object that a template looks up. */
export type LookupKey = readonly [apiVersion: string, kind: string, namespace: string, name: string];

export interface RenderOptions {
  /** Creates a new clock and random generator for each rendering, so that a repeated rendering gives the same result. */
  environment(): TemplateEnvironment;
  /** Absent without a cluster: every lookup finds nothing. */
  lookup?: ((wanted: LookupKey) => Promise<JsonObject>) | undefined;
  /** Set by `lint`: missing `required` values are warnings instead of errors. */
  readonly warn?: Warn;
}

/** Functions of the real helm that are not simulated. */
const absent = refused(
  'abbrevboth b32dec b32enc bcrypt buildCustomCert decryptAES derivePassword durationRound encryptAES fromToml genCAWithKey ' +
    'genSelfSignedCertWithKey genSignedCertWithKey htpasswd mustToDate shuffle toDate toToml toYamlPretty urlJoin urlParse wrap wrapWith',
);

class Unavailable extends Interruption {}

/** Stops the rendering at a `lookup`, because templates are synchronous; it restarts with the cluster's response. */
class LookupNeeded extends Interruption {
  readonly wanted: LookupKey;
  constructor(wanted: LookupKey) {
    super();
    this.wanted = wanted;
  }
}

/** An error raised by a template through `required` or `fail`. */
class TemplateFailure extends Error {}

/**
 * @param fill  creates the templates and their data; called again for each rendering, because templates may modify the data
 * @returns the text of each file by its name
 * @throws HelmError
 */
export async function renderTemplates(
  fill: () => readonly TemplateFile[],
  options: RenderOptions,
): Promise<Map<string, string>> {
  const answers: LookupResults = new Map();
  for (;;) {
    try {
      return renderOnce(fill(), options, answers);
    } catch (error) {
      if (error instanceof Unavailable) throw new NotSimulated(error.message);
      if (!(error instanceof LookupNeeded)) throw error;
      const { wanted } = error;
      answers.set(String(wanted), await lookUp(options, wanted));
    }
  }
}

/** Results of lookups: objects or errors. */
type LookupResults = Map<string, JsonObject | Error>;

async function lookUp({ lookup }: RenderOptions, wanted: LookupKey): Promise<JsonObject | Error> {
  try {
    return (await lookup?.(wanted)) ?? {};
  } catch (error) {
    return new Error(errorMessage(error));
  }
}

const depthOf = (name: string): number => name.split('/').length;

function renderOnce(
  files: readonly TemplateFile[],
  { environment, lookup, warn }: RenderOptions,
  answers: LookupResults,
): Map<string, string> {
  const templates = new Map<string, Template>();
  const functions: Functions = {
    ...absent,
    ...textFunctions,
    ...dataFunctions,
    ...formatFunctions(environment()),
    ...functionsOf({
      getHostByName: ['s', () => ''],
      lookup: [
        'ssss',
        (...wanted: LookupKey) => {
          if (lookup === undefined) return {};
          const answer = answers.get(String(wanted));
          if (answer === undefined) throw new LookupNeeded(wanted);
          if (answer instanceof Error) throw answer;
          return answer;
        },
      ],
      required: [
        'sa',
        (message: string, value: unknown) => {
          if (value !== null && value !== undefined && value !== '') return value;
          if (warn === undefined) throw new TemplateFailure(message);
          warn(`missing required value${value === '' ? 's' : ''}`, { message }, 'WARN');
          return '';
        },
      ],
      fail: [
        's',
        (message: string) => {
          // Built-in charts refuse what they cannot do.
          const absent = /^not simulated: (.*)/.exec(message)?.[1];
          if (warn === undefined && absent !== undefined) throw new Unavailable(absent);
          if (warn === undefined) throw new TemplateFailure(message);
          warn('funcMap fail', { message });
          return '';
        },
      ],
    }),
  };
  const set = including({ templates, functions, missing: 'zero', budget: new Budget() }, new Map(), 0);
  const sorted = [...files].sort((a, b) => depthOf(b.name) - depthOf(a.name) || compareText(b.name, a.name));
  for (const { name, text } of sorted) {
    try {
      addTemplates(set, templates, { name, text });
    } catch (error) {
      if (error instanceof LimitError) throw new NotSimulated(`${error.what} (${name})`);
      throw new HelmError(parseProblem(errorMessage(error)));
    }
  }
  const rendered = new Map<string, string>();
  for (const { name, data } of sorted) {
    if (/(^|\/)_[^/]*$/.test(name)) continue;
    data['Template'] = asValues({ Name: name, BasePath: name.replace(/\/templates\/.*$/, '/templates') });
    try {
      rendered.set(name, executeTemplate(set, name, data).replaceAll('<no value>', ''));
    } catch (error) {
      if (error instanceof LimitError) throw new NotSimulated(`${error.what} (${name})`);
      if (!(error instanceof TemplateError)) throw error;
      throw new HelmError(problemOf(error));
    }
  }
  return rendered;
}

function addTemplates({ functions }: TemplateSet, templates: Map<string, Template>, source: Source): void {
  for (const [name, template] of parseWith(functions, source))
    if (!templates.has(name) || !isEmpty(template)) templates.set(name, template);
}

/** Helm's limit for one name. */
const MAX_INCLUSIONS = 1_000;
/** Helm has no limit for `tpl`; endless recursion crashes it. */
const MAX_TPL_CALLS = 2_000;

/**
 * Adds `include` and `tpl`, which run templates of the same set.
 * @param running  how many inclusions of each name have not ended
 */
function including(given: TemplateSet, running: Map<string, number>, tplCalls: number): TemplateSet {
  function* include(name: string, data: unknown): Recursion<string> {
    const count = running.get(name) ?? 0;
    if (count > MAX_INCLUSIONS)
      throw new Error(`rendering template has a nested reference name: ${name}: unable to execute template`);
    running.set(name, count + 1);
    const text = yield* includeTemplate(set, name, data);
    running.set(name, count);
    return text;
  }
  function* tpl(text: string, data: unknown): Recursion<string> {
    checkLimit(tplCalls + 1, MAX_TPL_CALLS, 'nested calls of tpl');
    given.budget.spend(text.length / 8);
    const templates = new Map(given.templates);
    const inner = including({ ...given, templates }, running, tplCalls + 1);
    const name = 'gotpl';
    try {
      templates.delete(name);
      addTemplates(inner, templates, { name, text });
    } catch (error) {
      if (!(error instanceof TemplateSyntaxError)) throw error;
      throw new Error(`cannot parse template ${goQuote(text)}: ${error.message}`, { cause: error });
    }
    try {
      return (yield* includeTemplate(inner, name, data)).replaceAll('<no value>', '');
    } catch (error) {
      if (!(error instanceof TemplateError)) throw error;
      throw new Error(`error during tpl function execution for ${goQuote(text)}: ${error.message}`, { cause: error });
    }
  }
  const set: TemplateSet = {
    ...given,
    functions: {
      ...given.functions,
      ...functionsOf({
        include: ['sa', (name: string, data: unknown) => descend(include(name, data))],
        tpl: ['sa', (text: string, data: unknown) => descend(tpl(text, data))],
      }),
    },
  };
  return set;
}

function parseProblem(message: string): string {
  const parts = message.split(': ');
  return `parse error at (${parts[1]}): ${parts.at(-1)}`;
}

/** Formats an error: a trace of template positions, or a single line for `required` and `fail`. */
function problemOf(error: TemplateError): string {
  const chain: Error[] = [];
  for (let each: unknown = error; each instanceof Error; each = each.cause) chain.push(each);
  const complaint = chain.find((each) => each instanceof TemplateFailure);
  if (complaint !== undefined) return `execution error at (${error.message.split(': ')[1]}): ${complaint.message}`;
  const steps = chain.map((each) => traced(ownMessage(each)));
  if (steps.includes(undefined)) return error.message;
  return steps
    .filter((step, i) => step !== steps[i - 1])
    .join('')
    .trim();
}

/** Each message of a chain ends with the next one, and a chain can have 1,000 of them. */
function ownMessage({ message, cause }: Error): string {
  return cause instanceof TemplateError ? message.slice(0, -cause.message.length - 1) : message;
}

const EXECUTION_ERROR = steadyRegex(/^template: (.*?): executing "(.*?)" at <(.*?)>: (.*)$/s);

/** One line of the trace: position, template and message. */
function traced(message: string): string | undefined {
  if (message.startsWith('template: no template ')) return `${message}\n`;
  const [, place, name, expression, problem = ''] = EXECUTION_ERROR.exec(message) ?? [];
  if (place === undefined) return undefined;
  return `${place}\n  executing "${name}" at <${expression}>:\n    ${problem.replace(/ template:.*$/s, '')}\n`;
}
