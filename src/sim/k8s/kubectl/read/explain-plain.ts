/**
 * `kubectl explain --output=plaintext-openapiv2`, the format before v1.27.
 * @source staging/src/k8s.io/kubectl/pkg/explain/model_printer.go, formatter.go
 */

import { text, texts } from '../../../lib/fields.ts';
import type { JsonObject } from '../../../lib/is-record.ts';
import type { Resource } from '../discovery.ts';
import { dereferenced, properties, structOf, typeText, within } from './explain-schema.ts';

const WIDTH = 80;

/**
 * @param depth  how many levels of fields are listed, without descriptions; undefined: one level, with descriptions
 * @returns undefined if the field does not exist
 */
export function explainPlain(
  document: JsonObject,
  { kind, group, version }: Resource,
  root: JsonObject,
  path: readonly string[],
  depth: number | undefined,
): string | undefined {
  let schema = root;
  for (const name of path) {
    const next = properties(structOf(document, schema)).find(([each]) => each === name)?.[1];
    if (next === undefined) return undefined;
    schema = next;
  }
  const struct = structOf(document, schema);
  const type = plainType(document, schema);
  const head = `KIND:     ${kind}\nVERSION:  ${group === '' ? '' : `${group}/`}${version}\n\n`;
  const name =
    path.length === 0 ? '' : `${struct === undefined ? 'FIELD:   ' : 'RESOURCE:'} ${path.at(-1)} <${type}>\n\n`;
  const prose = proseOf(document, schema).map((each) => wrapped(each, 5));
  const description = `DESCRIPTION:\n${prose.length === 0 ? '     <empty>\n' : prose.join('\n')}`;
  if (struct === undefined) return head + name + description;
  return `${head}${name}${description}\nFIELDS:\n${fields(document, struct, 3, depth, [])}`;
}

function fields(
  document: JsonObject,
  struct: JsonObject,
  indent: number,
  depth: number | undefined,
  seen: readonly JsonObject[],
): string {
  const pad = ' '.repeat(indent);
  const lines = properties(struct).map(([name, property]) => {
    const line = `${pad}${name}\t<${plainType(document, property)}>`;
    const inner = structOf(document, property);
    if (depth !== undefined)
      return `${line}\n${depth === 1 || inner === undefined || seen.includes(inner) ? '' : fields(document, inner, indent + 3, depth - 1, [...seen, inner])}`;
    const mark = texts(struct, 'required').includes(name) ? ' -required-' : '';
    return `${line}${mark}\n${wrapped(text(property, 'description'), indent + 2)}\n`;
  });
  return lines.join('');
}

/** This format prints every struct type as `Object`. */
function plainType(document: JsonObject, schema: JsonObject): string {
  const type = typeText(document, schema);
  return structOf(document, schema) === undefined ? type : type.replace(/[^\]]+$/, 'Object');
}

/** Descriptions of the field and of its type. */
function proseOf(document: JsonObject, schema: JsonObject): string[] {
  const resolved = dereferenced(document, schema);
  return [text(resolved, 'description'), ...within(resolved).flatMap((inner) => proseOf(document, inner))].filter(
    Boolean,
  );
}

/** Rewraps paragraphs; the line breaks of lists and code stay. */
function wrapped(prose: string, indent: number): string {
  const lines: string[] = [];
  let line = '';
  const flush = () => {
    if (line !== '') lines.push(line);
    line = '';
  };
  for (const given of prose.split('\n')) {
    const isKept = given.startsWith('    ') || (given.trim() === '' && lines.length > 0);
    if (isKept || line.endsWith(':') || /^\s*((\d+\.?|-|\*)\s|$)/.test(given)) flush();
    if (isKept) lines.push(given.trim() === '' ? '' : given);
    else
      for (const word of given.split(/\s+/).filter(Boolean)) {
        if (line !== '' && line.length + 1 + word.length > WIDTH - indent) flush();
        line = line === '' ? word : `${line} ${word}`;
      }
  }
  flush();
  return lines.map((each) => (each === '' ? '\n' : `${' '.repeat(indent)}${each}\n`)).join('');
}
