/** Reads the errors that `kubectl edit` writes as a comment above a refused object, and finds the line that each is about. */

import { kindOf } from '../../../sim/k8s/api/kinds.ts';
import { unconvertible } from '../../../sim/k8s/api/patch/patch-errors.ts';
import { text as textAt } from '../../../sim/lib/fields.ts';
import { isRecord } from '../../../sim/lib/is-record.ts';
import { YamlError } from '../../../sim/lib/yaml/cursor.ts';
import { parseYaml } from '../../../sim/lib/yaml/values.ts';
import { type Problem, syntaxErrorAt } from './syntax.ts';
import { type YamlField, yamlFields } from './yaml-lines.ts';

const headerEnd = '# reopened with the relevant failures.\n#\n';
/** Parts of a message that repeat the object or name no field. */
const noise =
  /^(patch|<nil>): Invalid value: "(\\.|[^"\\])*": (strict decoding error: )?|^The edited file had a syntax error: (unable to decode "edited-file": )?/;
const quantity = /^["']?[+-]?[\d.]+([KMGTPE]i|[numkMGTPE]|[eE][+-]?\d+)?["']?$/;

export function findProblems(text: string): Problem[] {
  const start = text.search(/^(?!#)/m);
  const reasons = text.slice(0, start).split(headerEnd)[1]?.replace(/^# ?/gm, '').trim() ?? '';
  if (reasons === '') return [];
  const [head = '', ...causes] = reasons.split('\n* ');
  const messages = (causes.length > 0 ? causes : [head]).flatMap(messagesOf);
  const body = text.slice(start);
  const fields = yamlFields(body);
  return [...new Set(messages)].map((message) => {
    const at = syntaxErrorAt(body, message) ?? fieldOf(message, fields, body)?.at;
    // The parser does not count the comment, so its line number would contradict the number in the editor's margin.
    return { message: message.replace(/^.*yaml: line \d+/, 'YAML'), at: at === undefined ? undefined : start + at };
  });
}

export function messagesOf(cause: string): string[] {
  return cause.replace(noise, '').split(/, (?=unknown field)/);
}

/** @returns the field that one cause of the API server's refusal is about */
export function fieldOf(message: string, fields: readonly YamlField[], body: string): YamlField | undefined {
  if (/^(unrecognized type|cannot (convert|restore)|json: cannot unmarshal)/.test(message))
    return mistyped(fields, body);
  if (/^(quantities must|unable to parse quantity)/.test(message))
    return fields.find(
      ({ path, value }) =>
        /(^|\.)(limits|requests|hard|capacity|sizeLimit)(\.|$)/.test(path.join('.')) &&
        !['', '{}'].includes(value) &&
        !quantity.test(value),
    );
  const named = /^unknown field "(.*)"/.exec(message)?.[1] ?? message.split(': ', 1)[0] ?? '';
  const wanted = `${named.replace(/\[([^\]]*)\]/g, '.$1')}.`;
  const dotted = ({ path }: YamlField) => `${path.join('.')}.`;
  // An error about a map, such as the labels, quotes the key or the value that is wrong.
  const quoted = /^\S+ Invalid value: "(.+?)":/.exec(message)?.[1];
  const entry = fields.find(
    (field) =>
      quoted !== undefined &&
      dotted(field).startsWith(wanted) &&
      [field.path.at(-1), field.value.replace(/^["']|["']$/g, '')].includes(quoted),
  );
  // A missing field is reported at the nearest parent.
  return entry ?? fields.findLast((field) => wanted.startsWith(dotted(field)));
}

/** The API server does not say which field has the wrong type, so each is checked alone. */
function mistyped(fields: readonly YamlField[], body: string): YamlField | undefined {
  try {
    const object = parseYaml(body);
    const schema = kindOf(textAt(object, 'apiVersion'), textAt(object, 'kind'))?.schema;
    if (schema === undefined) return undefined;
    return fields.find(({ path }) => unconvertible(schema, only(object, path)) !== undefined);
  } catch (error) {
    if (error instanceof YamlError) return undefined;
    throw error;
  }
}

/** @returns `value` with nothing but the field at `path`, which is emptied if it is a list or a map */
function only(value: unknown, [step, ...rest]: YamlField['path']): unknown {
  if (Array.isArray(value)) return step === undefined ? [] : [only(value[Number(step)], rest)];
  if (isRecord(value)) return step === undefined ? {} : { [step]: only(value[step], rest) };
  return value;
}
