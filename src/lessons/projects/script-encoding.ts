/** Finds a script that bash cannot run because of how an editor has saved it. Bash's own errors do not name that cause. */
import { isUtf16 } from '../../sim/lib/bytes.ts';
import { baseName } from '../../sim/lib/paths.ts';
import type { PlacedText, Project, ProjectFiles, Stage } from '../format/lesson/project.ts';
import { pathOf } from './sources.ts';
import { saidOfFile } from './words.ts';

export function encodingMistake(file: string, text: string): PlacedText | undefined {
  if (isUtf16(text)) return saidOfFile(file, (words) => words.utf16(file));
  if (text.includes('\r\n')) return saidOfFile(file, (words) => words.windowsLineEnds(file));
  return text.startsWith('\uFEFF') ? saidOfFile(file, (words) => words.byteOrderMark(file)) : undefined;
}

/** Looks at the scripts that the project, the trial or a program names, and at those that these name. A program itself is checked before it starts. */
export function encodingMistakeIn(
  files: ProjectFiles,
  { programs, start }: Project,
  { trial }: Stage,
): PlacedText | undefined {
  const scripts = new Map(
    Object.entries(files).filter(([path, text]) => /\.(ba)?sh$/.test(path) || /^\uFEFF?#!/.test(text)),
  );
  const paths = programs.map(pathOf);
  for (const path of paths) scripts.delete(path);
  const callers = [start ?? '', ...trial.map(({ run = '' }) => run), ...paths.map((path) => files[path] ?? '')];
  for (const caller of callers)
    for (const [path, text] of scripts) {
      if (!caller.includes(baseName(path))) continue;
      const mistake = encodingMistake(path, text);
      if (mistake) return mistake;
      scripts.delete(path);
      callers.push(text);
    }
  return undefined;
}
