/** Loads the skills that the build has put together. */
import type { Files } from '../../platform/files.ts';
import { joinPath } from '../../platform/path.ts';
import { didYouMean } from '../../sim/lib/schema/did-you-mean.ts';
import type { SchemaError } from '../../sim/lib/schema/yaml-position.ts';
import type { WrittenLesson } from '../format/lesson/lesson.ts';
import { readBuildOutput } from '../format/load/build-output.ts';
import type { Skill } from './skill.ts';

export const SKILLS_ASSET = 'skills.json';

/** @returns none in a source tree without a build, see `readSkills` */
export function loadSkills(files: Files): readonly Skill[] {
  return (readBuildOutput(files, SKILLS_ASSET) as readonly Skill[] | undefined) ?? [];
}

export function unknownSkills(
  lessons: readonly Pick<WrittenLesson, 'folder' | 'skills'>[],
  skills: readonly Pick<Skill, 'id'>[],
): SchemaError[] {
  return lessons.flatMap((lesson) => unknownIn(joinPath(lesson.folder, 'lesson.yaml'), lesson.skills, skills));
}

export function unknownIn(file: string, named: readonly string[], skills: readonly Pick<Skill, 'id'>[]): SchemaError[] {
  const ids = skills.map(({ id }) => id);
  return named
    .filter((id) => !ids.includes(id))
    .map((id) => ({ file, line: 1, field: 'skills', message: `there is no skill '${id}'${didYouMean(id, ids)}` }));
}
