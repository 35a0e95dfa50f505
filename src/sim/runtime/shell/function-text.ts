/** The text of a function, as `declare -f name` prints it. */
import type { FunctionDefNode } from './syntax/tree.ts';

/** Commands inside the body keep their original formatting. */
export function functionText({ name, body }: FunctionDefNode): string {
  const statements = body.type === 'Group' ? body.body : [];
  const lines = statements.map(({ sourceText = '' }, index) => {
    const text = sourceText.trim().replace(/;$/, '');
    return `    ${text}${index < statements.length - 1 && !text.endsWith('&') && !text.includes('<<') ? ';' : ''}`;
  });
  return `${name} () \n{ \n${lines.join('\n')}\n}`;
}
