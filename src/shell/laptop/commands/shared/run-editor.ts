/** Lets the user change a text, for commands such as `kubectl edit`. */

import type { CommandIo } from '../../context/command.ts';
import { quote } from '../../text/bash-text.ts';

/**
 * The default is Debian's `editor` instead of `vi`, so that the tutor can tell it from a request for vi.
 * @param variable  the command's own variable, which takes precedence over EDITOR
 */
export function editorOf(io: CommandIo, variable: string): string {
  return io.env.get(variable) || io.env.get('EDITOR') || 'editor';
}

/**
 * @param wanted  the path of a temporary file. If an interrupted edit has left its text there, the file gets a number
 * @returns the saved text; undefined if the editor failed
 */
export async function runEditor(
  io: CommandIo,
  editor: string,
  text: string,
  wanted: string,
): Promise<string | undefined> {
  let path = wanted;
  for (let number = 2; await io.fs.exists(path); number++) path = wanted.replace(/(\.\w+)?$/, `-${number}$1`);
  await io.fs.writeFile(path, text);
  const exitCode = await io.runInPlace(`${editor} ${quote(path)}`);
  if (exitCode !== 0) return undefined;
  const saved = await io.fs.readFile(path);
  await io.fs.rm(path);
  return saved;
}
