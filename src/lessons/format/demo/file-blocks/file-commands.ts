/** Authors also name a file with a command: they paste its text below `cat app.yaml` or `vi app.yaml`. */
import { baseName } from '../../../../sim/lib/paths.ts';
import { aboutBlock } from '../block-words.ts';
import { fenceAround } from '../code-blocks.ts';
import type { Command, Piece, Warn } from '../pieces.ts';
import { fitsName, isManifest, isPart } from './contents.ts';
import { isFileName } from './naming.ts';

/** Its groups are an editor, and the file. `cat >` reads the text from the keyboard. */
const FILE_COMMAND = /^(?:.*[$#] +|\s*)(?:sudo +)?(?:(vim?|nano|emacs|code|cat *>) *|cat +)(?<=[ >])(\S+)(?: +#.*)?$/;

export function fileCommandIn(line: string): { readonly path: string; readonly isEditor: boolean } | undefined {
  const [, editor, path = ''] = FILE_COMMAND.exec(line) ?? [];
  return isFileName(path) ? { path, isEditor: editor !== undefined } : undefined;
}

/** Adds the manifests that are pasted below such commands as files, and leaves out the editors whose work a block does. */
export function withPastedFiles(given: readonly Piece[], warn: Warn): Piece[] {
  const pieces = given.flatMap((piece) => (piece.kind === 'command' ? withPastedFile(piece) : piece));
  return pieces.filter((piece, at) => {
    if (piece.kind !== 'command') return true;
    const command = fileCommandIn(piece.text);
    if (!command?.isEditor) return true;
    const next = pieces.find(({ kind }, index) => index > at && (kind === 'command' || kind === 'file'));
    if (next?.kind !== 'file' || baseName(next.path) !== baseName(command.path)) return true;
    warn(
      piece.line,
      aboutBlock((words) => words.editorLeftOut(next.path)),
      'note',
    );
    return false;
  });
}

/** @returns Markdown in which the block is that file */
export function captionedBlock(path: string, text: string): string {
  const fence = fenceAround(text.split('\n'));
  return `\`${path}\`\n\n${fence}${path.endsWith('.json') ? 'json' : 'yaml'}\n${text}${fence}`;
}

function withPastedFile(command: Command): Piece[] {
  const { isEditor, path } = fileCommandIn(command.text) ?? {};
  const lines = command.output?.split('\n') ?? [];
  if (path === undefined || command.isOffstage || !isManifest(lines) || !fitsName(path, '', lines)) return [command];
  if (isPart({ path, how: 'mention' }, '', lines)) return [command];
  const text = `${command.output}\n`;
  const file: Piece = {
    kind: 'file',
    path,
    text,
    line: command.line + 1,
    replaces: isEditor === true,
    isGuessed: false,
  };
  return isEditor ? [command, { kind: 'text', markdown: captionedBlock(path, text) }, file] : [file, command];
}
