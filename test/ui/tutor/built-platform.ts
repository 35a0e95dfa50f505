/** Node's platform with the lessons as the build has them. In a clone, each tutor would parse all lessons again, which takes a second or two. */
import { createNodePlatform } from '../../../src/host/nodejs/platform.ts';
import { lessonAssets } from '../../../src/lessons/format/load/build-output.ts';
import { lessons } from '../../lessons/all-lessons.ts';

const assets = lessonAssets(lessons);

/** It has no incidents, exercises or tasks of the exam. */
export function builtPlatform(environment: Readonly<Record<string, string>>) {
  const platform = createNodePlatform(environment);
  const asset = (name: string) => assets[name];
  return { ...platform, files: { ...platform.files, asset, lessonSources: undefined } };
}
