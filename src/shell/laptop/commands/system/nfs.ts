/** `exportfs`: the directories that a machine shares by NFS. */
import { EXPORTS, type Export, parseExports } from '../../../../sim/addons/nfs-server/exports.ts';
import { memoryOf } from '../../../../sim/cluster/observe/processes.ts';
import { unitStatus } from '../../../../sim/linux/systemd/systemd-units.ts';
import { type CommandIo, notSimulated, type ShellCommand } from '../../context/command.ts';
import { machineOf, processesOf } from '../../context/machine-state.ts';

const UNIT = 'nfs-server.service';
const DEFAULTS = ['sync', 'wdelay', 'hide', 'no_subtree_check', 'sec=sys'];

const exportfs: ShellCommand = {
  name: 'exportfs',
  on: 'nodes',
  async run(args, io) {
    const letters = args.join('').replaceAll('-', '');
    if (args.some((word) => !/^-[arv]+$/.test(word))) return notSimulated(io, `exportfs ${args.join(' ')}`);
    const wantsReload = /[ar]/.test(letters);
    if (wantsReload) await reload(io);
    const shown = wantsReload && !letters.includes('v') ? [] : exportsOf(io);
    io.stdout(shown.map((one) => rowsOf(one, letters.includes('v'))).join(''));
    return 0;
  },
};

/** What the running server exports, which may differ from the file. */
function exportsOf(io: CommandIo): readonly Export[] {
  const server = processesOf(io).find(({ program }) => program === 'rpc.nfsd');
  return memoryOf(server, 'rpc.nfsd')?.exports ?? [];
}

async function reload(io: CommandIo): Promise<void> {
  const { files } = machineOf(io);
  for (const { path } of parseExports(files.get(EXPORTS)?.content ?? ''))
    if (!(await io.fs.exists(path))) io.stderr(`exportfs: Failed to stat ${path}: No such file or directory\n`);
  if (unitStatus(io.gateway.world.kernel, io.host, UNIT)?.active.startsWith('active') !== true) return;
  io.gateway.inject({ type: 'unit', host: io.host, verb: 'reload', unit: UNIT });
  await io.gateway.sleep(50, io.signal);
}

/** @source nfs-utils:utils/exportfs/exportfs.c dump */
function rowsOf({ path, clients }: Export, isVerbose: boolean): string {
  const place = path.length > 14 ? `${path}\n\t\t` : `${path.padEnd(14)}\t`;
  const rows = clients.map(({ who, options }) => {
    const has = (option: string) => options.includes(option);
    const access = [has('rw') ? 'rw' : 'ro', 'secure', has('no_root_squash') ? 'no_root_squash' : 'root_squash'];
    const details = isVerbose ? `(${[...DEFAULTS, ...access, 'no_all_squash'].join()})` : '';
    return `${place}${who === '*' ? '<world>' : who}${details}\n`;
  });
  return rows.join('');
}

export const nfsCommands: readonly ShellCommand[] = [exportfs];
