/** Gives demos other files than those beside them. */
import type { Files } from '../../platform/files.ts';
import type { CommandContext } from './command.ts';

/** For `--files`, which then is no folder of the sandbox or of a project. */
export function withDemoFolder(context: CommandContext, path: string): CommandContext {
  const { openDemoFolder } = context.platform.files;
  return openDemoFolder ? withDemoFolders(context, (_own, file) => openDemoFolder(path, file)) : context;
}

export function withDemoFolders(
  context: CommandContext,
  openDemoFolder: NonNullable<Files['openDemoFolder']>,
): CommandContext {
  const { platform } = context;
  const files = { ...platform.files, openDemoFolder };
  return { ...context, platform: { ...platform, files, sharedFolder: undefined } };
}
