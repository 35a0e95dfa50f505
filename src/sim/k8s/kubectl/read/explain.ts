/**
 * `kubectl explain`: fields and types of a kind from the server's OpenAPI document, so it works for custom resources, too.
 * @source staging/src/k8s.io/kubectl/pkg/explain/v2/templates/plaintext.tmpl
 */

import { objects, text, texts } from '../../../lib/fields.ts';
import type { JsonObject } from '../../../lib/is-record.ts';
import { pathOf, type Resource } from '../discovery.ts';
import { KubectlError, RawExit } from '../errors.ts';
import type { Flags } from '../flags.ts';
import type { Session } from '../session.ts';
import type { Subcommand } from '../subcommand.ts';
import { catching, type Task } from '../task.ts';
import { explainPlain } from './explain-plain.ts';
import { at, dereferenced, entries, properties, structOf, typeText, within } from './explain-schema.ts';

const OLD = 'plaintext-openapiv2';

export function* explain(session: Session): Task<undefined> {
  const { flags } = session;
  const [target, ...more] = flags.args;
  if (target === undefined) {
    throw new KubectlError(
      'You must specify the type of resource to explain. Use "kubectl api-resources" for a complete list of supported resources.',
    );
  }
  if (more.length > 0) throw new KubectlError('We accept only this format: explain RESOURCE');
  const depth = depthOf(flags);
  const output = flags.text('output');
  if (output !== 'plaintext' && output !== OLD) throw new KubectlError(`unrecognized format: ${output}`);
  const { resource, path } = yield* resolve(session, target);
  const { document, schema } = yield* schemaOf(session, resource);
  if (output === OLD) {
    const description = explainPlain(document, resource, schema, path, depth);
    if (description === undefined) throw new KubectlError(`field "${path.at(-1) ?? ''}" does not exist`);
    session.out(description);
    return undefined;
  }
  const group = resource.group === '' ? '' : `GROUP:      ${resource.group}\n`;
  session.out(`${group}KIND:       ${resource.kind}\nVERSION:    ${resource.version}\n\n`);
  const explained = describe({ document, depth }, schema, path, new Set());
  if (explained === '') throw new KubectlError(`field "${path.at(-1) ?? ''}" does not exist`);
  session.out(`${explained}\n`);
  return undefined;
}

/** @returns how many levels of fields --recursive lists; undefined without that flag */
function depthOf(flags: Flags): number | undefined {
  const depth = flags.number('max-depth');
  if (depth > 0 && !flags.is('recursive')) throw new KubectlError('--max-depth requires --recursive');
  if (depth < 0) throw new KubectlError('--max-depth must be non-negative');
  return flags.is('recursive') ? depth || Number.POSITIVE_INFINITY : undefined;
}

/** @returns completions of a field path such as `pods.spec.co` */
export function* fieldPaths(session: Session, typed: string): Task<string[]> {
  const parent = typed.slice(0, typed.lastIndexOf('.'));
  const { resource, path } = yield* resolve(session, parent);
  const { document, schema } = yield* schemaOf(session, resource);
  let at: JsonObject | undefined = structOf(document, schema);
  for (const name of path) {
    const property: JsonObject | undefined = properties(at).find(([each]) => each === name)?.[1];
    at = property === undefined ? undefined : structOf(document, property);
  }
  return properties(at).map(([name]) => `${parent}.${name}`);
}

/** Splits `pods.spec.containers` or `deployments.apps.spec` into resource and field path; --api-version selects the version. */
function* resolve(session: Session, target: string): Task<{ resource: Resource; path: string[] }> {
  const words = target.split('.');
  const version = session.flags.text('api-version');
  const discovery = yield* session.discovery();
  for (let length = words.length; length > 0; length--) {
    const word = words.slice(0, length).join('.');
    const found = discovery.find(word);
    if (found === undefined) continue;
    if (version === '') return { resource: found, path: words.slice(length) };
    const slash = version.lastIndexOf('/');
    const elsewhere = { ...found, group: version.slice(0, Math.max(slash, 0)), version: version.slice(slash + 1) };
    return { resource: discovery.byKind(version, found.kind) ?? elsewhere, path: words.slice(length) };
  }
  const resource = yield* catching(session.mapping(words[0] ?? ''), (error: unknown) => {
    // The real `explain` prints this error without the prefix `error: `.
    throw error instanceof KubectlError ? new RawExit(error.message) : error;
  });
  return { resource, path: words.slice(1) };
}

interface ExplainedField {
  readonly document: JsonObject;
  readonly schema: JsonObject;
}

/** The OpenAPI document of the resource's group and version, and the schema of its kind. */
function* schemaOf(session: Session, resource: Resource): Task<ExplainedField> {
  const index = yield* session.object({ method: 'GET', path: '/openapi/v3' });
  const root = pathOf({ ...resource, name: '' }, '').replace(/^\/|\/$/g, '');
  const url = text(index, 'paths', root, 'serverRelativeURL');
  const { group, version, kind } = resource;
  const wanted = `${group}/${version}, Resource=${resource.name}`;
  if (url === '') throw new KubectlError(`couldn't find resource for "${wanted}"`);
  const [path = '', hash = ''] = url.split('?hash=');
  const document = yield* session.object({ method: 'GET', path, query: { hash } });
  for (const [, schema] of entries(at(document, 'components', 'schemas'))) {
    const mine = objects(schema, 'x-kubernetes-group-version-kind').some(
      (gvk) => text(gvk, 'group') === group && text(gvk, 'version') === version && text(gvk, 'kind') === kind,
    );
    if (mine) return { document, schema };
  }
  throw new KubectlError(`GVR (${wanted}) not found in OpenAPI schema`);
}

interface Context {
  readonly document: JsonObject;
  /** How many levels of fields are listed, without descriptions. Undefined: one level, with descriptions. */
  readonly depth: number | undefined;
}

/** The field at the end of a path, with its description and the fields below it; empty if the field does not exist. */
function describe(context: Context, schema: JsonObject, path: readonly string[], seen: ReadonlySet<string>): string {
  const ref = text(schema, '$ref');
  const resolved = dereferenced(context.document, schema);
  const [name, ...rest] = path;
  if (name === undefined) {
    const prose = descriptionOf(context.document, resolved) || '<empty>';
    const fields = listing(context, resolved, 1, new Set());
    return `DESCRIPTION:\n${indented(wrapped(prose, 76), 4)}\n${externalDocs(resolved, 0, 76)}${fields === '' ? '' : `FIELDS:\n${fields}`}`;
  }
  if (ref !== '' && seen.has(ref)) return '';
  const property = at(resolved, 'properties', name);
  if (property !== undefined) {
    const below = describe(context, property, rest, new Set());
    if (rest.length > 0 || below === '') return below;
    return `FIELD: ${name} <${typeText(context.document, property)}>\n${choices(property)}\n\n${below}`;
  }
  for (const inner of within(resolved)) {
    const below = describe(context, inner, path, new Set([...seen, ref]));
    if (below !== '') return below;
  }
  return '';
}

/** The fields of a struct. With --recursive, only names and types, including nested fields. */
function listing(context: Context, schema: JsonObject, level: number, seen: ReadonlySet<string>): string {
  const ref = text(schema, '$ref');
  if (ref !== '' && seen.has(ref)) return '';
  const next = new Set([...seen, ref]);
  const resolved = dereferenced(context.document, schema);
  const required = texts(resolved, 'required');
  const own = properties(resolved).map(([name, property]) => {
    const line = `${name}\t<${typeText(context.document, property)}>${required.includes(name) ? ' -required-' : ''}`;
    const indent = level * 2;
    const head = `${indented(line, indent)}${shortChoices(property, indent)}\n`;
    if (context.depth !== undefined)
      return level < context.depth ? head + listing(context, property, level + 1, next) : head;
    const prose = text(property, 'description') || '<no description>';
    return `${head}${indented(wrapped(prose, 78 - indent), indent + 2)}\n${externalDocs(property, indent + 2, 76 - indent)}\n`;
  });
  return [...own, ...within(resolved).map((inner) => listing(context, inner, level, next))].join('');
}

/** The link that a custom resource's schema may give for a field. */
function externalDocs(schema: JsonObject, indent: number, width: number): string {
  const prose = text(schema, 'externalDocs', 'description');
  const url = text(schema, 'externalDocs', 'url');
  const lines = [wrapped(prose, width), url && `URL: ${url}`].filter((line) => line !== '');
  if (lines.length === 0) return '';
  return `\n${indented('EXTERNAL DOCS:', indent)}\n${indented(lines.join('\n'), Math.max(indent + 2, 4))}\n`;
}

/** Descriptions of the schema and of its parts, one per line. */
function descriptionOf(document: JsonObject, schema: JsonObject): string {
  const resolved = dereferenced(document, schema);
  const own = text(resolved, 'description');
  return [own === '' ? '' : `${own}\n`, ...within(resolved).map((inner) => descriptionOf(document, inner))].join('');
}

function choices(schema: JsonObject): string {
  const values = valuesOf(schema);
  return values.length === 0 ? '' : `ENUM:${values.map((value) => `\n    ${value}`).join('')}`;
}

function shortChoices(schema: JsonObject, indent: number): string {
  const values = valuesOf(schema);
  if (values.length === 0) return '';
  const more = values.length > 4 ? ', ....' : '';
  return `\n${' '.repeat(indent)}enum: ${values.slice(0, 4).join(', ')}${more}`;
}

function valuesOf(schema: JsonObject): string[] {
  const values = schema['enum'];
  return Array.isArray(values) ? values.map((value: unknown) => (value === '' ? '""' : String(value))) : [];
}

/** Wraps at spaces. Extra spaces stay except at a line break, and a word longer than the line is not split. */
function wrapped(prose: string, width: number): string {
  return prose.replace(/[^\n]+/g, (line) => {
    let length = 0;
    return line.replace(/( *)([^ ]*)/g, (all, _spaces: string, word: string) => {
      const isBroken = length + all.length - word.length + Math.min(word.length, width - 1) > width;
      length = isBroken ? word.length : length + all.length;
      return isBroken ? `${word === '' ? '' : '\n'}${word}` : all;
    });
  });
}

function indented(lines: string, amount: number): string {
  const pad = ' '.repeat(amount);
  return pad + lines.replaceAll('\n', `\n${pad}`);
}

export const explainCommand: Subcommand = {
  name: 'explain',
  short: 'Get documentation for a resource',
  usage:
    'kubectl explain TYPE [--recursive=FALSE|TRUE] [--api-version=api-version-group] [-o|--output=plaintext|plaintext-openapiv2] [options]',
  examples: [
    ['Read what a field means and what it contains', 'kubectl explain pod.spec.containers.readinessProbe'],
    ['List the names of all fields below one', 'kubectl explain networkpolicy.spec --recursive'],
    ['List only two levels of fields', 'kubectl explain deployment.spec -R --max-depth=2'],
    ['Choose the API version', 'kubectl explain hpa.spec --api-version=autoscaling/v2'],
  ],
  flags: ["api-version=''", 'max-depth=0', "o output='plaintext'", 'R recursive=false'],
  flagHelp: {
    'api-version': 'Explain the resource in this API version (group/version).',
    'max-depth': 'With --recursive: how many levels of fields to list; 0 is all.',
    recursive: 'List the fields of fields too, without descriptions.',
  },
  completes: 'field',
  run: explain,
};
