/** `lsmod`, `modprobe` and `rmmod` on the nodes. @source kmod tools/modprobe.c, tools/rmmod.c */
import { ignoredNotices, type Support } from '../../../../sim/lib/flags/support.ts';
import {
  BOOT_MODULES,
  isLoadable,
  isRealModule,
  MODULES,
  readModules,
  withModules,
  withoutModule,
} from '../../../../sim/lib/linux/kernel-modules.ts';
import { columns } from '../../../../sim/lib/text-columns.ts';
import { SYSCTLS } from '../../../../sim/linux/network/host.ts';
import { type CommandIo, fail, notSimulated, type ShellCommand } from '../../context/command.ts';
import { machineOf } from '../../context/machine-state.ts';
import { commandFlags } from '../shared/command-flags.ts';

export const MODPROBE_FLAGS: Support = {
  works: '-a|--all -r|--remove -n|--dry-run|--show -q|--quiet --first-time -R|--resolve-alias -V|--version -h|--help',
  harmless: {
    'there is no blacklist and no install command': '-b|--use-blacklist -i|--ignore-install|--ignore-remove',
  },
  ignored:
    '-v|--verbose -f|--force --force-modversion --force-vermagic --remove-holders -w|--wait: -C|--config: -d|--dirname: -S|--set-version: -s|--syslog',
  notSimulated: '-D|--show-depends -c|--show-config|--showconfig --show-modversions|--dump-modversions --show-exports',
};

export const RMMOD_FLAGS: Support = {
  works: '-V|--version -h|--help',
  ignored: '-f|--force -s|--syslog -v|--verbose',
};

const listOf = (io: CommandIo) => machineOf(io).files.get(MODULES)?.content ?? BOOT_MODULES;
const loaded = (io: CommandIo, name: string) => readModules(listOf(io)).find((module) => module.name === name);

/** Without br_netfilter, packets that a bridge passes on skip netfilter. */
function change(io: CommandIo, name: string, isLoaded: boolean): void {
  const { gateway, host } = io;
  const content = isLoaded ? withModules(listOf(io), [name]) : withoutModule(listOf(io), name);
  gateway.inject({ type: 'write-file', host, path: MODULES, content });
  if (name !== 'br_netfilter') return;
  const args = Object.values(SYSCTLS).map(({ bridgeCallsNetfilter }) => `${bridgeCallsNetfilter}=${Number(isLoaded)}`);
  gateway.inject({ type: 'run', host, program: 'sysctl', args, stdin: '' });
}

function printVersion(io: CommandIo): number {
  io.stdout('kmod version 34.2\n');
  return 0;
}

const lsmod: ShellCommand = {
  name: 'lsmod',
  on: 'nodes',
  run(args, io) {
    if (args.length > 0) return fail(io, 'Usage: lsmod');
    const rows = readModules(listOf(io)).map(({ name, bytes, uses, usedBy }) => [
      name,
      String(bytes),
      `${uses} ${usedBy.join()}`.trim(),
    ]);
    io.stdout(columns([['Module', 'Size', 'Used by'], ...rows], 2));
    return 0;
  },
};

const modprobe: ShellCommand = {
  name: 'modprobe',
  on: 'nodes',
  run(args, io) {
    const flags = commandFlags(io, 'modprobe', MODPROBE_FLAGS, args);
    if (typeof flags === 'number') return flags;
    if (flags.has('--version')) return printVersion(io);
    const { operands } = flags;
    const removes = flags.has('--remove');
    if (operands.length === 0) return fail(io, 'modprobe: ERROR: missing parameters. See -h.');
    io.stderr(
      ignoredNotices(
        'modprobe',
        operands.flatMap((word) => /^[^=]*=/.exec(word)?.[0] ?? []),
      ),
    );
    const level = flags.has('--all') ? 'WARNING' : 'FATAL';
    const refuse = (problem: string) => (flags.has('--quiet') ? 1 : fail(io, `modprobe: ${problem}`));
    // Further words are parameters of the first module.
    const statuses = (removes || flags.has('--all') ? operands : operands.slice(0, 1)).map((given) => {
      const name = given.replaceAll('-', '_');
      const module = loaded(io, name);
      if (module === undefined && !isLoadable(name)) {
        if (isRealModule(name)) return notSimulated(io, `the kernel module ${name}`);
        const place = removes ? '.' : ' in directory /lib/modules/6.12.48+deb13-amd64';
        return refuse(`${level}: Module ${given} not found${place}`);
      }
      if (flags.has('--resolve-alias')) {
        io.stdout(`${name}\n`);
        return 0;
      }
      if (removes && module !== undefined && module.uses > 0) return refuse(`FATAL: Module ${name} is in use.`);
      if (removes === (module !== undefined)) {
        if (!flags.has('--dry-run')) change(io, name, !removes);
      } else if (flags.has('--first-time'))
        return refuse(
          removes
            ? `FATAL: Module ${name} is not in kernel.`
            : `ERROR: could not insert '${name}': Module already in kernel`,
        );
      return 0;
    });
    return Math.max(...statuses);
  },
};

const rmmod: ShellCommand = {
  name: 'rmmod',
  on: 'nodes',
  run(args, io) {
    const flags = commandFlags(io, 'rmmod', RMMOD_FLAGS, args);
    if (typeof flags === 'number') return flags;
    if (flags.has('--version')) return printVersion(io);
    if (flags.operands.length === 0) return fail(io, 'rmmod: ERROR: missing module name.');
    const statuses = flags.operands.map((given) => {
      const name = given.replaceAll('-', '_');
      const module = loaded(io, name);
      if (module === undefined) return fail(io, `rmmod: ERROR: Module ${name} is not currently loaded`);
      const users = module.usedBy.length === 0 ? '' : ` by: ${module.usedBy.join(' ')}`;
      if (module.uses > 0) return fail(io, `rmmod: ERROR: Module ${name} is in use${users}`);
      change(io, name, false);
      return 0;
    });
    return Math.max(...statuses);
  },
};

export const moduleCommands: readonly ShellCommand[] = [lsmod, modprobe, rmmod];
