/** Loads a demo: one Markdown file or shell script, which becomes an ordinary lesson without goals. */

import { decodeText } from '../../../platform/decode-text.ts';
import type { Files } from '../../../platform/files.ts';
import { fileNameOf, folderOf } from '../../../platform/path.ts';
import { hashText } from '../../../sim/kernel/hash.ts';
import { base64ToBytes } from '../../../sim/lib/base64.ts';
import { isBinary } from '../../../sim/lib/bytes.ts';
import type { SchemaError } from '../../../sim/lib/schema/yaml-position.ts';
import { hasImage } from '../../texts/images.ts';
import type { LocalizedText } from '../../texts/localized-text.ts';
import type { DemoWarning, WrittenLesson, WrittenText } from '../lesson/lesson.ts';
import { minutesOf } from '../lesson/minutes.ts';
import { DEMO_SEED } from '../lesson/seeds.ts';
import { emptyWorld } from '../task/task.ts';
import { isMarkdownName, isScriptName } from './file-names.ts';
import { readFrontMatter } from './front-matter.ts';
import { withoutEmbeddedImages } from './images/embedded-images.ts';
import { numberImages, withImageNotices } from './images/number-images.ts';
import { withInterrupts } from './interrupts.ts';
import { linesOfDemo } from './markdown-lines.ts';
import { withoutComments } from './notes/comments.ts';
import { ownFolderOf } from './own-machine/folders.ts';
import { withoutOwnMachine } from './own-machine/own-machine.ts';
import type { Piece, Warn } from './pieces.ts';
import { withQuietCommandsMoved } from './quiet-commands.ts';
import { readMarkdown } from './read-markdown.ts';
import { readScript } from './read-script.lazy.ts';
import type { ScriptFile } from './read-script.ts';
import { splitShellComments } from './shell-comments.ts';
import { idOf, stepsOf } from './steps.ts';
import { warnOfTypography } from './typography.ts';
import { inBoth } from './words.ts';

/** Without its embedded images. */
const MAX_TEXT_LENGTH = 256 * 1024;
const TOO_LARGE = inBoth((words) => words.tooLarge(MAX_TEXT_LENGTH / 1024));
/** With them. It is well above the limit for images, so that one which is too large is named with its line. */
const MAX_DEMO_BYTES = 128 * 2 ** 20;
/** Reading takes more than linear time in both. */
const MAX_LINES = 5_000;
const MAX_LINE_LENGTH = 20_000;
/** More text below the title does not fit the title's slide, and becomes a step. */
const MAX_SUMMARY_LENGTH = 240;
const SHOWN: readonly Piece['kind'][] = ['heading', 'text', 'command', 'vote'];

/** It keeps the file's ending, so that `scheduler.md` does not take the place of the lesson `scheduler`. */
function idOfDemo(file: string): string {
  const name = fileNameOf(file);
  // Many folders have a README.md, and one site or talk may have several of them.
  const id = idOf(/^(readme|index|en|es)\./i.test(name) ? `${fileNameOf(folderOf(file))} ${name}` : name);
  return /^[a-z].*-/.test(id) ? id : `demo-${id}`;
}

/** @returns the id of a demo whose own id is taken: it begins with the name of its folder, and may end with a number */
export function otherIdOf({ id, folder }: WrittenLesson, files: Files, isTaken: (id: string) => boolean): string {
  const name = idOf(fileNameOf(files.absolutePath?.(folder) ?? folder));
  const wanted = name === '' || id.startsWith(`${name}-`) ? id : `${/^[a-z]/.test(name) ? '' : 'demo-'}${name}-${id}`;
  let free = wanted;
  for (let number = 2; isTaken(free); number++) free = `${wanted}-${number}`;
  return free;
}

export function loadDemo(files: Files, file: string, complaints: SchemaError[]): WrittenLesson | undefined {
  const fail = (message: LocalizedText) => void complaints.push(complaintOf(file, 0, message, files));
  if ((files.stat(file)?.bytes ?? 0) > MAX_DEMO_BYTES)
    return fail(inBoth((words) => words.tooLargeWithImages(MAX_DEMO_BYTES / 2 ** 20)));
  const text = files.read(file);
  if (text === undefined) return fail(inBoth((words) => words.unreadable));
  if (isBinary(text) || !(isScript(file, text) || isMarkdownName(file))) return fail(inBoth((words) => words.noDemo));
  const lesson = readDemo(file, text, complaints, files);
  const pathHash = hashText(files.absolutePath?.(file) ?? file).toString(16);
  return lesson && onCluster({ ...lesson, savedName: `${lesson.id}-${pathHash}` }, files.demoFlags?.cluster);
}

/** On another cluster a demo is saved under another name, so that it never continues in the wrong one. */
function onCluster(lesson: WrittenLesson, cluster = lesson.world.cluster): WrittenLesson {
  if (cluster === lesson.world.cluster) return lesson;
  const savedName = `${lesson.savedName}-${hashText(cluster).toString(16)}`;
  return { ...lesson, savedName, world: { ...lesson.world, cluster } };
}

export function readDemo(
  file: string,
  text: string,
  complaints: SchemaError[],
  files?: Files,
): WrittenLesson | undefined {
  const written = linesOfDemo(text);
  const fail = (line: number, message: LocalizedText) => void complaints.push(complaintOf(file, line, message, files));
  if (written.length > MAX_LINES)
    return fail(
      0,
      inBoth((words) => words.tooManyLines(MAX_LINES)),
    );
  const isScriptFile = isScript(file, text);
  const { embedded, lines } = withoutEmbeddedImages(written, isScriptFile);
  if (lines.join('\n').length > MAX_TEXT_LENGTH) return fail(0, TOO_LARGE);
  const long = lines.findIndex(({ length }) => length > MAX_LINE_LENGTH);
  if (long >= 0)
    return fail(
      long + 1,
      inBoth((words) => words.lineTooLong(MAX_LINE_LENGTH)),
    );
  const warnings: DemoWarning[] = [];
  const warn: Warn = (line, message, level) =>
    void warnings.push({ file, line, message, ...(level && { isNote: true }) });
  const matter = readFrontMatter(file, lines, complaints, warn);
  if (matter === undefined) return undefined;
  const read = isScriptFile
    ? readScript(lines, warn, scriptFileOf(file, files))
    : withInterrupts(readMarkdown(lines, matter.lineCount, warn), lines);
  const played = withQuietCommandsMoved(withoutOwnMachine(read, ownFolderOf(file, files), warn)).map(
    withoutUnseenComments,
  );
  const { images, pieces } = numberImages(played, embedded);
  if (pieces.every(({ kind }) => !SHOWN.includes(kind)))
    return fail(warnings[0]?.line ?? 0, warnings[0]?.message ?? inBoth((words) => words.empty));
  warnOfTypography(pieces, text.split(/\r\n?|\n/), warn);
  const { title, summary, body } = splitTitle(pieces, matter.title && withoutComments(matter.title).text);
  const { steps, texts, checkpoints, commandLines, outputs, blockFiles } = stepsOf(body, title ?? '', warn);
  const named = { title: title ?? body.find((piece) => piece.kind === 'heading')?.text ?? fileNameOf(file), summary };
  const words: WrittenText = { ...named, subject: '', success: '', hints: {}, goals: {}, weak: {}, ...texts };
  const lesson = {
    id: idOfDemo(file),
    track: 'demos',
    level: 1,
    mode: 'learn',
    folder: folderOf(file),
    demo: {
      file,
      ...(images.length > 0 && { images }),
      ...(isScriptFile && { isScript: true }),
      commandLines,
      outputs,
      ...(pieces.some(({ kind }) => kind === 'file') && { blockFiles }),
      warnings: warnings.sort((a, b) => a.line - b.line),
    },
    world: emptyWorld(matter.cluster, DEMO_SEED),
    picture: ['stage'],
    steps,
    texts: images.length > 0 ? withImageNotices(words) : { en: words, es: words },
    presenter: { notes: Object.keys(texts.notes).length > 0, checkpoints },
    goals: {},
    solutions: [],
    decoys: [],
    hints: [],
    weak: [],
    forbid: [],
    changeLog: [],
    prerequisites: [],
    concepts: [],
    skills: [],
    certs: [],
    sources: [],
    teaches: { commands: [], terms: [] },
    needs: { commands: [], terms: [] },
  } satisfies Omit<WrittenLesson, 'minutes'>;
  return { ...lesson, minutes: minutesOf(lesson) };
}

/** The audience needs the commands that run unseen, but not their comments. */
function withoutUnseenComments(piece: Piece): Piece {
  const isUnseen = piece.kind === 'command' && (piece.isOffstage || piece.isQuiet);
  return isUnseen ? { ...piece, text: splitShellComments(piece.text).text } : piece;
}

function complaintOf(file: string, line: number, message: LocalizedText, files: Files | undefined): SchemaError {
  return { file, line, field: '', message: message[files?.demoFlags?.language ?? 'en'] };
}

/** What a helper says becomes part of the demo, so a private one is left to the shell of the talk. */
function scriptFileOf(file: string, files: Files | undefined): ScriptFile {
  const read = files?.openPublicFiles?.(files.demoFlags?.folder ?? folderOf(file));
  const readHelper = (path: string) => {
    const found = path.startsWith('/') ? undefined : read?.(path);
    const bytes = typeof found === 'object' ? base64ToBytes(found.base64) : undefined;
    return bytes && decodeText(bytes);
  };
  return { name: fileNameOf(file), readHelper };
}

function isScript(file: string, text: string): boolean {
  return isScriptName(file) || /^#!.*sh\b/.test(text);
}

/** The title is the first heading, if nothing stands above it and it is a `#`. A short text below it is the summary. */
function splitTitle(pieces: readonly Piece[], given: string | undefined) {
  const [first, second, third] = pieces.filter(({ kind }) => SHOWN.includes(kind));
  if (first?.kind !== 'heading' || first.depth > 1 || !second || (given ?? first.text) !== first.text)
    return { title: given, summary: '', body: pieces };
  // A file needs a step, and so does the text that shows it.
  const hasFile = pieces.slice(0, third && pieces.indexOf(third)).some(({ kind }) => kind === 'file');
  const isSummary =
    !hasFile &&
    second.kind === 'text' &&
    third?.kind === 'heading' &&
    second.markdown.length <= MAX_SUMMARY_LENGTH &&
    !hasImage(second.markdown);
  const body = pieces.filter((piece) => piece !== first && !(isSummary && piece === second));
  return { title: first.text, summary: isSummary ? second.markdown : '', body };
}
