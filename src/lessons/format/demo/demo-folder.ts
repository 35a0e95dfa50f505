/** Opens the folder whose files the commands of a demo use. */
import type { Files } from '../../../platform/files.ts';
import type { ReadOnlyFolder } from '../../../platform/shared-folder.ts';
import { createGateway } from '../../../shell/laptop/gateway/gateway.ts';
import { FolderCopy } from '../../../shell/laptop/home/folder-copy.ts';
import { LaptopHome } from '../../../shell/laptop/home/laptop-home.ts';
import type { World } from '../../../sim/cluster/world.ts';
import { commandsIn } from '../../texts/commands-in.ts';
import type { DemoSource, Lesson } from '../lesson/lesson.ts';
import { withPrivateNotes } from './files-with-notes.ts';

export type DemoSetting = Partial<Pick<Lesson, 'demo' | 'folder' | 'texts'>>;

export async function folderOfDemo(lesson: DemoSetting, files: Files | undefined): Promise<ReadOnlyFolder> {
  const { demo, folder = '.' } = lesson;
  if (!demo || demo.files || !files?.openDemoFolder) return folderInMemory(demo?.files);
  const opened = await files.openDemoFolder(folder, demo.file);
  opened.expect?.(scriptOfDemo(lesson));
  return withPrivateNotes(opened, files.read(demo.file));
}

export function folderInMemory(files: DemoSource['files']): ReadOnlyFolder {
  const content = { files: new Map(files), large: [], unreadable: [] };
  return { read: () => content };
}

/** @returns all its commands */
export function scriptOfDemo({ texts }: DemoSetting): string {
  return Object.values(texts?.en.steps ?? {})
    .flatMap(commandsIn)
    .join('\n');
}

export function copyFolderInto(world: World, folder: ReadOnlyFolder, script: string): void {
  const gateway = createGateway(world);
  const home = new LaptopHome(gateway);
  new FolderCopy(gateway, folder, { home, language: () => 'en' }, script);
  home.sync();
}
