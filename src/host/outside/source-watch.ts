/** Notices that the learner has saved their program. It polls, which works with every editor and file system. */
import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { readdir, stat } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { pipeline } from 'node:stream/promises';

const LOOK_EVERY_MS = 700;
/** The folder may be the home, so only its nearest entries are looked at. */
const MAX_ENTRIES = 2_000;
/** Logs and other data must not count, because the program itself may write them. */
const SOURCE = /\.([cm]?[jt]s|go|py|rs|java|kt|scala|cs|fs|rb|php|exs?|hs|swift|c|cc|cpp|h|lua|pl|sh|ps1)$|\bgo\.mod$/;
const NOT_SOURCES = /^(\..*|node_modules|vendor|venv|target|build|dist|bin|obj|__pycache__)$/;
const EXECUTABLE = 0o111;

interface SeenFile {
  /** Its size and time. The content is read only when these change. */
  readonly stamp: string;
  readonly hash: string;
}

type SeenFiles = ReadonlyMap<string, SeenFile>;

/**
 * Watches the source files in the folder, and the programs that the line names. It compares contents, so a command that builds the same files
 * at each start does not restart itself for ever.
 * @returns a function that stops watching
 */
export function watchSources(folder: string, line: string, onSaved: () => void, everyMs = LOOK_EVERY_MS): () => void {
  let isStopped = false;
  async function look(before?: SeenFiles): Promise<void> {
    const now = await readSources(folder, line, before);
    if (isStopped) return;
    if (before && !haveSameContent(before, now)) onSaved();
    setTimeout(() => void look(now), everyMs).unref();
  }
  void look();
  return () => {
    isStopped = true;
  };
}

function haveSameContent(one: SeenFiles, other: SeenFiles): boolean {
  return one.size === other.size && [...one].every(([path, { hash }]) => other.get(path)?.hash === hash);
}

async function readSources(folder: string, line: string, before: SeenFiles | undefined): Promise<SeenFiles> {
  const named = line.split(/[\s"';&|]+/).map((word) => resolve(folder, word));
  const seen = new Map<string, SeenFile>();
  for (const path of new Set([...named, ...(await sourcesIn(folder))])) {
    // A file that is gone for a moment, as during a build, counts as unchanged.
    const file = await readSource(path, before?.get(path)).catch(() => before?.get(path));
    if (file) seen.set(path, file);
  }
  return seen;
}

async function readSource(path: string, before: SeenFile | undefined): Promise<SeenFile | undefined> {
  const found = await stat(path);
  const isProgram = SOURCE.test(path) || path.endsWith('.exe') || (found.mode & EXECUTABLE) !== 0;
  if (!found.isFile() || !isProgram) return undefined;
  const stamp = `${found.size} ${found.mtimeMs}`;
  if (stamp === before?.stamp) return before;
  const hash = createHash('sha256');
  await pipeline(createReadStream(path), hash);
  return { stamp, hash: hash.digest('hex') };
}

async function sourcesIn(root: string): Promise<string[]> {
  const [folders, sources]: [string[], string[]] = [[root], []];
  let left = MAX_ENTRIES;
  for (const folder of folders) {
    const entries = await readdir(folder, { withFileTypes: true }).catch(() => []);
    for (const entry of entries.slice(0, left).filter(({ name }) => !NOT_SOURCES.test(name))) {
      if (entry.isDirectory()) folders.push(join(folder, entry.name));
      else if (SOURCE.test(entry.name)) sources.push(join(folder, entry.name));
    }
    left -= entries.length;
    if (left <= 0) break;
  }
  return sources;
}
