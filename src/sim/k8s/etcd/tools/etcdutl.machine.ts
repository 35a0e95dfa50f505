/** `etcdutl snapshot restore` in a container: restores a saved snapshot into a data directory. @source etcd:etcdutl/etcdutl/snapshot_command.go */

import type { SystemEvent } from '../../../kernel/events.ts';
import type { Io } from '../../../kernel/io.ts';
import type { Program } from '../../../kernel/kernel.ts';
import { plainServer } from '../../../kernel/statechart.ts';
import { readSnapshot } from '../../api/protocols/etcd-maintenance.ts';
import { versionLines } from '../../api/protocols/etcd-version.ts';
import { imageTagOf } from '../../client/settings/program-version.ts';
import { restoredDisk } from '../start/restore.ts';

interface Etcdutl {
  readonly args: readonly string[];
  readonly imageTag?: string;
}

export const etcdutlMachine = plainServer<Etcdutl, SystemEvent>({
  id: 'etcdutl',
  description: 'Restores a snapshot into a new data directory, and exits.',
  state: 'running',
  start: ({ context: { me, io } }) => run(me, io),
});

export const etcdutlProgram: Program = {
  name: 'etcdutl',
  machine: etcdutlMachine,
  init: ({ args, config }): Etcdutl => ({ args, imageTag: imageTagOf(config) }),
};

function run({ args, imageTag }: Etcdutl, io: Io): void {
  if (args[0] === 'version') {
    for (const line of versionLines('etcdutl', imageTag)) io.log(line);
    io.exit(0);
    return;
  }
  const [path = ''] = args.slice(2).filter((arg) => !arg.startsWith('-'));
  const directory = args.find((arg) => arg.startsWith('--data-dir='))?.slice('--data-dir='.length);
  if (args[0] !== 'snapshot' || args[1] !== 'restore' || directory === undefined) {
    io.log(`not simulated: etcdutl ${args.slice(0, 2).join(' ')} in a container, without --data-dir=`);
    io.exit(64);
    return;
  }
  const text = io.readFile(path);
  const blob = text === undefined ? undefined : readSnapshot(text);
  if (blob === undefined) {
    io.log(`Error: ${text === undefined ? `stat ${path}: no such file or directory` : 'invalid database'}`);
    io.exit(1);
    return;
  }
  io.disk(directory, () => restoredDisk(blob, { bumpRevision: 0, markCompacted: false }));
  io.note(`Restored a snapshot of revision ${blob.revision} to ${directory}`);
  io.exit(0);
}
