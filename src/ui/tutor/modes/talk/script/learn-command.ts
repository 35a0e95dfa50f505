/** The command with which the audience of a talk opens its lesson. */
import type { WrittenLesson } from '../../../../../lessons/format/lesson/lesson.ts';
import { fileNameOf, joinPath, quotePath } from '../../../../../platform/path.ts';

export function learnCommandOf(lesson: WrittenLesson): string {
  const { demo, folder, id, isFromPack } = lesson;
  const pack = isFromPack ? ` --lessons ${quotePath(folder)}` : '';
  return `npx k8s-descompuesto learn ${demo ? quotePath(repeatedFileOf(lesson)) : id + pack}`;
}

/** The path under which a handout prints a demo, which is always Markdown there. */
export function repeatedFileOf({ demo }: WrittenLesson): string {
  const name = fileNameOf(demo?.file ?? '').replace(/^-+/, '');
  return joinPath(demo?.subfolder ?? '', /\.md$/i.test(name) ? name : `${name}.md`);
}
