/** Gives demos other files than those beside them. */

import type { Lesson } from '../../lessons/format/lesson/lesson.ts';
import type { Files } from '../../platform/files.ts';
import { InputError } from '../../platform/input-error.ts';
import { type CommandContext, exitStatus } from './command.ts';

/** @returns the folder that `--files` names @throws InputError if none of these lessons is a demo */
export function givenDemoFolder({ platform }: CommandContext, lessons: readonly Lesson[]): string | undefined {
  if (platform.sharedFolder && !lessons.some(({ demo }) => demo))
    throw new InputError('--files is the folder of a demo: name a Markdown file, or leave it out.', exitStatus.usage);
  return platform.sharedFolder?.path;
}

/** With `--files`, that folder is the demos', and not that of the sandbox or of a project. */
export function withGivenDemoFolder(context: CommandContext, lessons: readonly Lesson[]): CommandContext {
  const path = givenDemoFolder(context, lessons);
  const { openDemoFolder } = context.platform.files;
  return path !== undefined && openDemoFolder
    ? withDemoFolderOpener(context, (_own, file) => openDemoFolder(path, file))
    : context;
}

export function withDemoFolderOpener(
  context: CommandContext,
  openDemoFolder: NonNullable<Files['openDemoFolder']>,
): CommandContext {
  const { platform } = context;
  const files = { ...platform.files, openDemoFolder };
  return { ...context, platform: { ...platform, files, sharedFolder: undefined } };
}
