/** How the reader of a printed lesson opens it. */

import { textOfDemo } from '../../../lessons/format/demo/demo-text.ts';
import type { WrittenLesson } from '../../../lessons/format/lesson/lesson.ts';
import { joinPath, quotePath } from '../../../platform/path.ts';
import { bytesOf, isBinary, withoutByteOrderMark } from '../../../sim/lib/bytes.ts';
import type { Language } from '../../../sim/lib/language.ts';
import { textFor } from '../../../ui/tutor/app/text/text.ts';
import { learnCommandOf, repeatedFileOf } from '../../../ui/tutor/modes/talk/script/learn-command.ts';
import type { PrintedFile } from './html.ts';
import { codeSpan } from './markdown.ts';

export interface WayBack {
  readonly command: string;
  /** Markdown: the link to the web page, and what a pack's lesson or a demo needs. May be empty. */
  readonly remark: string;
  /** The files that the command needs: a demo, and those that its commands read. */
  readonly files: readonly PrintedFile[];
}

const ENCODED = '.base64';

/** @param site  address of a web page that has this lesson */
export function wayBack(lesson: WrittenLesson, language: Language, site: string | undefined): WayBack {
  const { demo, id, isFromPack } = lesson;
  const { inBrowser, needsFiles, needsFolder } = textFor(language).learning.wayBack;
  const link = site && `${site.replace(/#.*/, '').replace(/[<>]/g, encodeURIComponent)}#lesson=${id}&lang=${language}`;
  const files = demo ? printedFilesOf(lesson) : [];
  const needs = demo
    ? [needsFiles(files.map(({ path }) => codeSpan(path)).join(', '))]
    : isFromPack
      ? [needsFolder]
      : [];
  return {
    command: [...preparationsOf(lesson), `${learnCommandOf(lesson)} --lang ${language}`].join('; '),
    remark: [...needs, ...(link ? [`[${inBrowser}](<${link}>)`] : [])].join(' '),
    files,
  };
}

export function printedFilesOf(lesson: WrittenLesson): PrintedFile[] {
  const own = repeatedFileOf(lesson);
  const others = packedFilesOf(lesson).filter(([path]) => path !== own);
  return [
    { path: own, text: textOfDemo(lesson) },
    ...others.map(([path, { text }]) =>
      isBinary(text)
        ? { path: path + ENCODED, text: Buffer.from(bytesOf(text)).toString('base64').replace(/.{76}/g, '$&\n') }
        : { path, text: withoutByteOrderMark(text) },
    ),
  ];
}

function packedFilesOf({ demo }: WrittenLesson) {
  return (demo?.files ?? []).map(([path, file]) => [joinPath(demo?.subfolder ?? '', path), file] as const);
}

/** A printed file has lost its permissions, and a binary one is encoded. */
function preparationsOf(lesson: WrittenLesson): string[] {
  const files = packedFilesOf(lesson);
  const word = (path: string) => quotePath(`./${path}`);
  const binary = files.filter(([, { text }]) => isBinary(text)).map(([path]) => path);
  // On some disks, every file is executable.
  const programs = files.filter(([path, { mode }]) => (mode & 0o100) !== 0 && !/\.(ya?ml|json|tpl|txt)$/.test(path));
  return [
    ...binary.map((path) => `base64 -d < ${word(path + ENCODED)} > ${word(path)}`),
    ...(programs.length > 0 ? [`chmod +x ${programs.map(([path]) => word(path)).join(' ')}`] : []),
  ];
}
