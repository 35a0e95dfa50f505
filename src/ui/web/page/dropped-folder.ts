/** Reads the files and folders that are dropped on the page. */
import type { Dropped } from '../frame/messages.ts';

/** `pageWords.folder.refused` names these limits. */
const mostDropped = { files: 500, bytes: 2_000_000 };

/** @param onDrop  gets undefined if they are too many or too large, or cannot be read */
export function listenForDrops(onDrop: (dropped: Dropped | undefined) => void): void {
  // A file field takes its own files.
  const isOurs = ({ dataTransfer, target }: DragEvent) =>
    dataTransfer?.types.includes('Files') === true && !(target instanceof HTMLInputElement);
  addEventListener('dragover', (event) => isOurs(event) && event.preventDefault());
  addEventListener('drop', (event) => {
    if (!isOurs(event)) return;
    event.preventDefault();
    const items = [...(event.dataTransfer?.items ?? [])];
    const entries = items.flatMap((item) => item.webkitGetAsEntry() ?? []);
    const loose = items.flatMap((item) => (item.webkitGetAsEntry() ? [] : (item.getAsFile() ?? [])));
    readAll(entries, loose).then(onDrop, () => onDrop(undefined));
  });
}

/** A single folder is the project itself, so its name is no part of the paths. */
async function readAll(entries: readonly FileSystemEntry[], loose: readonly File[]): Promise<Dropped | undefined> {
  const [first] = entries;
  const top = entries.length === 1 && first && isFolder(first) ? first.fullPath : '';
  const found = loose.map((file): [string, File] => [file.name, file]);
  const open = [...entries];
  for (let entry = open.pop(); entry; entry = open.pop()) {
    const isHidden = entry.name.startsWith('.') && entry.name !== '.gitignore';
    if (entry !== first && (isHidden || entry.name === 'node_modules')) continue;
    if (isFolder(entry)) open.push(...(await entriesIn(entry)));
    else if (isFile(entry)) found.push([entry.fullPath.slice(top.length + 1), await fileOf(entry)]);
    if (found.length > mostDropped.files) return undefined;
  }
  if (found.reduce((sum, [, { size }]) => sum + size, 0) > mostDropped.bytes) return undefined;
  return Promise.all(found.map(async ([path, file]) => [path, new Uint8Array(await file.arrayBuffer())] as const));
}

const isFolder = (entry: FileSystemEntry): entry is FileSystemDirectoryEntry => entry.isDirectory;
const isFile = (entry: FileSystemEntry): entry is FileSystemFileEntry => entry.isFile;
const fileOf = (entry: FileSystemFileEntry) => new Promise<File>((resolve, reject) => entry.file(resolve, reject));

/** A reader gives about a hundred entries at a time. */
async function entriesIn(folder: FileSystemDirectoryEntry): Promise<FileSystemEntry[]> {
  const reader = folder.createReader();
  const all: FileSystemEntry[] = [];
  for (;;) {
    const some = await new Promise<FileSystemEntry[]>((resolve, reject) => reader.readEntries(resolve, reject));
    if (some.length === 0) return all;
    all.push(...some);
  }
}
