/** The files in which redis keeps its data: a dump of all of it, and with `appendonly` a journal of every change. */
import type { Io } from '../../kernel/io.ts';
import { containerHost } from '../../linux/container/container-host.ts';
import { makeDirectory, writeData } from '../shared/databases/data-files.ts';
import { type Commands, dumpRedis, replay } from './commands.ts';
import type { RedisStore } from './store.ts';

const dumpPath = ({ settings }: RedisStore) => `${settings.get('dir')}/${settings.get('dbfilename') ?? 'dump.rdb'}`;
const journalDirectory = ({ settings }: RedisStore) => `${settings.get('dir')}/appendonlydir`;
const journalPath = (store: RedisStore) => `${journalDirectory(store)}/appendonly.aof.1.incr.aof`;

/** A longer journal is replaced by the data that it leads to. */
const MAX_JOURNAL_BYTES = 4_000_000;

export function saveDump(store: RedisStore, io: Io): void {
  writeData(io, dumpPath(store), JSON.stringify(dumpRedis(store, io.wallMs())));
}

/** A line of the journal has a time, from which expiries count, and commands. */
export function addToJournal(store: RedisStore, io: Io, commands: Commands): void {
  if (store.settings.get('appendonly') !== 'yes') return;
  const lineOf = (each: Commands) => `${JSON.stringify([io.wallMs(), each])}\n`;
  const path = journalPath(store);
  const size = io.readFile(path)?.length;
  if (size === undefined)
    makeDirectory(io, journalDirectory(store), io.readNode(store.settings.get('dir') ?? '')?.uid ?? 0);
  if (size !== undefined && size < MAX_JOURNAL_BYTES) containerHost(io).appendFile(path, lineOf(commands));
  else writeData(io, path, lineOf(dumpRedis(store, io.wallMs())));
}

/** @returns false if a file is not one of this simulation */
export function loadData(store: RedisStore, io: Io): boolean {
  const journal = store.settings.get('appendonly') === 'yes' ? io.readFile(journalPath(store)) : undefined;
  const lines = journal?.split('\n').filter(Boolean) ?? [`[${io.wallMs()},${io.readFile(dumpPath(store)) ?? '[]'}]`];
  try {
    for (const line of lines) {
      const [atMs, commands]: [number, unknown[][]] = JSON.parse(line);
      replay(
        store,
        commands.map((command) => command.map(String)),
        atMs,
      );
    }
    return true;
  } catch {
    return false;
  }
}
