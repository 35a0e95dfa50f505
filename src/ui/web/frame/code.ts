/** What a tap on a command, a file, a pattern or a new term in a lesson's text does. */
import { isCommand } from '../../../lessons/texts/commands-in-prose.ts';
import { lessonIdIn } from '../../tutor/prompt/learn-command.ts';

export type Use =
  | { readonly kind: 'term'; readonly term: string }
  | { readonly kind: 'open'; readonly path: string; readonly mayCreate: boolean }
  /** The command that opens a lesson in a terminal. */
  | { readonly kind: 'lesson'; readonly id: string }
  /** A command that only opens the editor or the X-ray. */
  | { readonly kind: 'run'; readonly line: string }
  /** Any other command goes to the prompt, because a sentence may name only its beginning, or warn of it. */
  | { readonly kind: 'type'; readonly line: string }
  /** @param path  the file that the step is about */
  | { readonly kind: 'pattern'; readonly text: string; readonly path: string | undefined };

const editorCommand = /^(?:nano|vim?) ([\w./~-]*[a-z][\w./-]*)$/;
const fileName = /^[\w./][\w./-]*\.(ya?ml|json|conf|sh)$/;

export function meaningOf(code: string): Use | undefined {
  const path = editorCommand.exec(code)?.[1];
  if (path !== undefined) return { kind: 'open', path, mayCreate: true };
  const id = lessonIdIn(code);
  if (id !== undefined) return { kind: 'lesson', id };
  if (fileName.test(code)) return { kind: 'open', path: code, mayCreate: false };
  if (/^kubectl edit [a-z]+[ /][a-z][a-z\d.-]*( -n [a-z\d-]+)?$/.test(code)) return { kind: 'run', line: code };
  if (/^(xray|radiografía) [a-z][a-z\d/-]*$/.test(code)) return { kind: 'run', line: code };
  return isCommand(code) || code === 'hint' || code === 'pista' ? { kind: 'type', line: code } : undefined;
}

/**
 * @param markdown  the whole text, whose prose names the file
 * @returns the file that the text tells the learner to open. A few fields may also go into a file that it only names
 */
export function fileFor(pattern: string, markdown: string): string | undefined {
  // Its comments give each part to another file.
  if (new Set(pattern.match(/\S+\.ya?ml\b/g)).size > 1) return undefined;
  const files = [...markdown.matchAll(/`([^`\n]+)`/g)].flatMap(([, code = '']) => {
    const use = meaningOf(code);
    return use?.kind === 'open' && /\.ya?ml$/.test(use.path) ? use : [];
  });
  return (files.find(({ mayCreate }) => mayCreate) ?? (/^kind:/m.test(pattern) ? undefined : files[0]))?.path;
}
