/**
 * `-o`: JSON, YAML, names, JSONPath, Go templates, custom columns; and the `TYPE/NAME verbed` lines of commands that change objects.
 * @source staging/src/k8s.io/cli-runtime/pkg/genericclioptions/print_flags.go
 */

import { at, nameOf, objects, text, withField } from '../../../lib/fields.ts';
import { goQuote } from '../../../lib/go-quote.ts';
import { goSyntax, goText } from '../../../lib/go-template/format.ts';
import { isRecord, type JsonObject } from '../../../lib/is-record.ts';
import { compactJson, goEscape, toJson } from '../../../lib/json-text.ts';
import { alignTabs, terminalSafe } from '../../../lib/tabwriter.ts';
import { JsonPathError, parseJsonPath, relaxedPath } from '../../api/json-path/json-path.ts';
import { findResults, IndexOfNothing, printResult } from '../../api/json-path/json-path-eval.ts';
import { kindName, type Resource } from '../discovery.ts';
import { KubectlError, notSimulated } from '../errors.ts';
import { resolvePath } from '../paths.ts';
import type { Session } from '../session.ts';
import type { Task } from '../task.ts';
import { fillGoTemplate } from './go-template.ts';
import { toKyaml } from './kyaml.ts';
import { toYaml } from './yaml.ts';

export type Printer = (object: JsonObject, resource?: Resource) => string;

const templateFormats =
  'go-template,go-template-file,json,jsonpath,jsonpath-as-json,jsonpath-file,kyaml,name,template,templatefile,yaml';

interface PrinterOptions {
  /** Also accept custom-columns and wide, like `get`. */
  readonly columns?: boolean;
  /** Keep the order of the fields instead of sorting them (`create --dry-run=client`). */
  readonly typed?: boolean;
}

/** The printer for --output; undefined if the command prints its own output. */
export function* outputPrinter(session: Session, options: PrinterOptions = {}): Task<Printer | undefined> {
  const { flags } = session;
  const output = flags.text('output');
  const template = flags.text('template');
  if (output === '' && template === '') return undefined;
  const format = output === '' ? 'go-template' : output;
  const equals = format.indexOf('=');
  const name = equals === -1 ? format : format.slice(0, equals);
  const argument = equals === -1 ? template : format.slice(equals + 1);
  const missingKeys = flags.text('allow-missing-template-keys') !== 'false';
  const clean = (object: JsonObject): JsonObject =>
    flags.is('show-managed-fields') ? object : withoutManagedFields(object);
  switch (name) {
    case 'json':
      return (object) =>
        options.typed === true
          ? `${goEscape(JSON.stringify(typeFirst(clean(object)), null, 4))}\n`
          : toJson(clean(object));
    case 'yaml':
      return yamlPrinter(clean);
    case 'kyaml':
      return (object) =>
        options.typed === true ? toKyaml(typeFirst(clean(object)), Object.entries) : toKyaml(clean(object));
    case 'name':
      return namePrinter;
    case 'jsonpath':
    case 'jsonpath-as-json':
    case 'jsonpath-file': {
      const path = yield* templateOf(session, name, argument, 'jsonpath');
      // The real kubectl has floats in an object that it has built itself, and cannot compare them with integers.
      if (options.typed === true && /[=<>]\s*-?\d+\s*\)\]/.test(path))
        throw notSimulated('with a JSONPath that compares numbers in an object that no server has returned');
      return jsonPathPrinter(session, name, path, missingKeys);
    }
    case 'go-template':
    case 'template':
    case 'go-template-file':
    case 'templatefile':
      return goTemplatePrinter(session, yield* templateOf(session, name, argument, 'go-template'), missingKeys);
    case 'custom-columns':
    case 'custom-columns-file':
      if (options.columns === true)
        return customColumns(session, yield* templateOf(session, name, argument, 'custom-columns'), name);
      break;
    case 'wide':
      if (options.columns === true) return undefined;
      break;
  }
  const allowed = options.columns === true ? `custom-columns,custom-columns-file,${templateFormats}` : templateFormats;
  const formats = options.columns === true ? allowed.replace(',yaml', ',wide,yaml') : allowed;
  throw new KubectlError(
    `unable to match a printer suitable for the output format "${format}", allowed formats are: ${formats}`,
  );
}

function* templateOf(session: Session, format: string, argument: string, flag: string): Task<string> {
  if (argument === '') {
    if (flag === 'custom-columns')
      throw new KubectlError('custom-columns format specified but no custom columns given');
    throw new KubectlError(`template format specified but no template given`);
  }
  if (!format.endsWith('file')) return argument;
  const path = resolvePath(session.context, argument);
  if (!(yield* session.context.fs.exists(path))) {
    const subject = `error reading ${flag === 'custom-columns' ? '' : '--'}template ${argument}, `;
    throw new KubectlError(`${subject}open ${argument}: no such file or directory\n`);
  }
  return yield* session.context.fs.readFile(path);
}

/** Removes managedFields, also from the items of a List. */
export function withoutManagedFields(object: JsonObject): JsonObject {
  if (Array.isArray(object['items'])) {
    return { ...object, items: object['items'].map((item) => (isRecord(item) ? withoutManagedFields(item) : item)) };
  }
  return at(object, 'metadata', 'managedFields') === undefined
    ? object
    : withField(object, ['metadata', 'managedFields'], undefined);
}

/** Order of the Go struct: kind before apiVersion, the rest as built. */
function typeFirst({ kind, apiVersion, ...rest }: JsonObject): JsonObject {
  return { kind, apiVersion, ...rest };
}

function yamlPrinter(clean: (object: JsonObject) => JsonObject): Printer {
  let printed = 0;
  return (object) => {
    printed++;
    return `${printed > 1 ? '---\n' : ''}${toYaml(clean(object))}`;
  };
}

const namePrinter: Printer = (object, resource) => {
  if (Array.isArray(object['items']))
    return objects(object, 'items')
      .map((item) => namePrinter(item, resource))
      .join('');
  return `${typeAndName(object, resource)}\n`;
};

/** `pod/web`, `deployment.apps/web`. */
export function typeAndName(object: JsonObject, resource?: Resource): string {
  const group = text(object, 'apiVersion').includes('/') ? `.${text(object, 'apiVersion').split('/')[0]}` : '';
  const kind = text(object, 'kind');
  const type = kind === '' && resource !== undefined ? kindName(resource) : kind.toLowerCase() + group;
  return `${type}/${nameOf(object) || '<unknown>'}`;
}

/** These commands print all their objects with one parsed template, which a `{range}` damages in the real kubectl. */
const WITH_ONE_PRINTER = /^kubectl (create|events|expose|get|replace|scale|set|wait)\b/;

function jsonPathPrinter({ command }: Session, format: string, template: string, missingKeys: boolean): Printer {
  try {
    parseJsonPath(template);
  } catch (error) {
    if (!(error instanceof JsonPathError)) throw error;
    throw new KubectlError(`error parsing jsonpath ${template}, ${error.message}\n`);
  }
  let isUsed = false;
  return (object) => {
    if (isUsed && WITH_ONE_PRINTER.test(command) && /\{\s*range\b/.test(template))
      throw notSimulated('with {range} in a JSONPath for a second object');
    isUsed = true;
    try {
      return findResults(template, object, missingKeys)
        .map((values) => (format === 'jsonpath-as-json' ? toJson(values) : values.map(printResult).join(' ')))
        .join('');
    } catch (error) {
      if (error instanceof IndexOfNothing)
        throw notSimulated('with an index in an empty {range}, on which the real one panics');
      if (!(error instanceof JsonPathError)) throw error;
      throw new KubectlError(
        `error executing jsonpath ${goQuote(template)}: Error executing template: ${error.message}. Printing more information for debugging the template:\n` +
          `\ttemplate was:\n\t\t${template}\n\tobject given to jsonpath engine was:\n\t\t${goSyntax(object)}\n\n\n`,
      );
    }
  };
}

function goTemplatePrinter(session: Session, template: string, missingKeys: boolean): Printer {
  return (object) => {
    const { text: filled, error } = fillGoTemplate(template, object, missingKeys);
    if (error === undefined) return filled;
    session.out(
      `${filled}Error executing template: ${error.message}. Printing more information for debugging the template:\n` +
        `\ttemplate was:\n\t\t${template}\n\traw data was:\n\t\t${compactJson(object)}\n` +
        `\tobject given to template engine was:\n\t\t${goText(object)}\n\n`,
    );
    throw new KubectlError(`error executing template ${JSON.stringify(template)}: ${error.message}`);
  };
}

function customColumns(session: Session, spec: string, format: string): Printer {
  const columns = format === 'custom-columns-file' ? columnsOfFile(spec) : columnsOfSpec(spec);
  const headers = session.flags.is('no-headers') ? [] : [columns.map(([header]) => header).join('\t')];
  const table = (rows: readonly string[]) => (rows.length === 0 ? '' : `${alignTabs(rows.join('\n'))}\n`);
  return (object) => {
    const items = Array.isArray(object['items']) ? objects(object, 'items') : [object];
    // A watch prints the headers only once.
    const rows = headers.splice(0);
    try {
      for (const [, path] of columns) parseJsonPath(path);
      for (const item of items) rows.push(columns.map(([, path]) => columnText(item, path)).join('\t'));
    } catch (error) {
      // kubectl has printed the headers and the earlier rows by now.
      session.out(table(rows));
      throw error instanceof JsonPathError ? new KubectlError(error.message) : error;
    }
    return table(rows);
  };
}

function columnText(item: JsonObject, path: string): string {
  const found = findResults(path, item, true).flat();
  return found.length === 0 ? '<none>' : found.map((value) => terminalSafe(goText(value))).join(',');
}

function columnsOfSpec(spec: string): [string, string][] {
  return spec.split(',').map((part) => {
    const colon = part.indexOf(':');
    if (colon === -1)
      throw new KubectlError(`unexpected custom-columns spec: ${part}, expected <header>:<json-path-expr>`);
    return [part.slice(0, colon), columnPath(part.slice(colon + 1))];
  });
}

function columnPath(expression: string): string {
  return withPathErrors(() => relaxedPath(expression));
}

/** Reports an error in a JSONPath expression as kubectl's own. */
export function withPathErrors<T>(action: () => T): T {
  try {
    return action();
  } catch (error) {
    if (error instanceof JsonPathError) throw new KubectlError(error.message);
    throw error;
  }
}

function columnsOfFile(content: string): [string, string][] {
  const [headers, specs] = (content.match(/[^\n]*\n|[^\n]+/g) ?? []).map((line): string[] => line.match(/\S+/g) ?? []);
  if (headers === undefined || specs === undefined) {
    throw new KubectlError(
      `invalid template, missing ${headers === undefined ? 'header' : 'spec'} line. Expected format is one line of space separated headers, one line of space separated column specs.`,
    );
  }
  if (headers.length !== specs.length) {
    throw new KubectlError(
      `number of headers (${headers.length}) and field specifications (${specs.length}) don't match`,
    );
  }
  return headers.map((header, i) => [header, columnPath(specs[i] ?? '')]);
}
