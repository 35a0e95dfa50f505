/** Makes the files of a demo's folder private that hold notes or hidden slides: the demo, its copies and links, and the other talks beside it. */
import { decodeText } from '../../../platform/decode-text.ts';
import type { ReadOnlyFolder, SharedFile } from '../../../platform/shared-folder.ts';
import { bytesOf } from '../../../sim/lib/bytes.ts';
import { blocksIn } from './code-blocks.ts';
import { withoutCommentedCommands } from './commented-commands.ts';
import { isMarkdownName } from './file-names.ts';
import { linesOfDemo } from './markdown-lines.ts';
import { linesWithoutComments } from './notes/comments.ts';
import { readScript } from './read-script.lazy.ts';
import { publicLinesOf } from './slides/read-deck.ts';
import { reportTo } from './slides/report.ts';

/** What an editor or a person adds to the name of a copy: `talk.md~`, `talk.md.bak`, `#talk.md#`. */
const COPY_ENDING = /(?:[~#]|\.(?:bak|old|orig|save|txt|\d+))+$/i;
const USES_MAGIC = /demo-?magic|^\s*(?:p|pei?|desc) /m;
const FRONT_MATTER = /^---\n([\s\S]*?)\n---$/m;

/** @param ownText  the demo's text, whatever its file is called */
export function withPrivateNotes(folder: ReadOnlyFolder, ownText: string | undefined): ReadOnlyFolder {
  const judged = new WeakMap<SharedFile, SharedFile>();
  const judge = (path: string, file: SharedFile) => {
    const known = judged.get(file) ?? (!file.isPrivate && hasNotes(path, file, ownText) ? privateCopyOf(file) : file);
    judged.set(file, known);
    return known;
  };
  return {
    ...folder,
    read() {
      const content = folder.read();
      if ('cause' in content) return content;
      return { ...content, files: new Map([...content.files].map(([path, file]) => [path, judge(path, file)])) };
    },
  };
}

/** Decodes the file as a demo is decoded, whichever editor has saved it. */
export function decodedTextOf({ text }: SharedFile): string {
  return decodeText(bytesOf(text));
}

function privateCopyOf(file: SharedFile): SharedFile {
  return { ...file, isPrivate: true, hasNotes: true };
}

function hasNotes(path: string, file: SharedFile, ownText: string | undefined): boolean {
  const text = decodedTextOf(file);
  const isMarkdown = isMarkdownName(path.replace(COPY_ENDING, '')) || (text === ownText && !text.startsWith('#!'));
  if (!isMarkdown && !/```|~~~/.test(text) && !USES_MAGIC.test(text)) return false;
  const lines = linesOfDemo(text);
  const ignore = () => {};
  if (USES_MAGIC.test(text) && !isMarkdownName(path) && readScript(lines, ignore).some(({ kind }) => kind === 'note'))
    return true;
  // A manifest may quote Markdown, but then its blocks are indented.
  const isDemo = isMarkdown || blocksIn(lines).some(({ isShell, start }) => isShell && /^\S/.test(lines[start] ?? ''));
  if (!isDemo) return false;
  const matter = FRONT_MATTER.exec(text);
  if (matter?.index === 0 && /^[\w-]+:/m.test(matter[1] ?? '') && /(^|\s)#\s/.test(matter[1] ?? '')) return true;
  return hasPrivateParts(lines, matter?.index === 0 ? matter[0].split('\n').length : 0);
}

function hasPrivateParts(file: readonly string[], from: number): boolean {
  const ignore = () => {};
  const hidden: number[] = [];
  const lines = publicLinesOf(file, from, ignore, { ...reportTo(ignore), hidden: (line) => void hidden.push(line) });
  const scripts = blocksIn(file).flatMap((block) => (block.isShell || !block.language ? block.lines.join('\n') : []));
  return (
    hidden.length > 0 ||
    scripts.some((script) => withoutCommentedCommands(script) !== script) ||
    [...lines, ...linesWithoutComments(file, 0, ignore)].some(({ marks }) =>
      marks.some(({ kind }) => kind === 'note' || kind === 'offstage'),
    )
  );
}
