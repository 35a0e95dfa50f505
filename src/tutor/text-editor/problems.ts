/** Reads the errors that `kubectl edit` writes as a comment above a refused object, and finds the line that each is about. */
import { type YamlField, yamlFields } from './yaml-lines.ts';

export interface Problem {
  readonly message: string;
  /** An index in the text, on the line that the message is about. */
  readonly at: number | undefined;
}

const headerEnd = '# reopened with the relevant failures.\n#\n';

export function findProblems(text: string): Problem[] {
  const comments = text.slice(0, text.search(/^(?!#)/m));
  const reasons = comments.split(headerEnd)[1]?.replace(/^# ?/gm, '').trim() ?? '';
  if (reasons === '') return [];
  const [head = '', ...causes] = reasons.split('\n* ');
  const fields = yamlFields(text);
  return (causes.length > 0 ? causes : [head]).map((message) => ({ message, at: fieldAt(fields, message) }));
}

function fieldAt(fields: readonly YamlField[], message: string): number | undefined {
  const path = (message.split(': ', 1)[0] ?? '').replace(/\[([^\]]*)\]/g, '.$1');
  return fields.findLast((field) => `${path}.`.startsWith(`${field.path}.`))?.at;
}
