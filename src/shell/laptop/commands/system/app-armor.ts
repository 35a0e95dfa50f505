/** `apparmor_parser` and `aa-status` on the nodes, and `capsh --decode`. @source gitlab.com/apparmor parser/parser_main.c, binutils/aa_status.c */

import type { Support } from '../../../../sim/lib/flags/support.ts';
import { capabilitiesIn } from '../../../../sim/lib/linux/capabilities.ts';
import { resolvePath } from '../../../../sim/lib/paths.ts';
import {
  DEFAULT_PROFILE,
  FRESH,
  LOADED,
  loadedProfiles,
  type Mode,
  POLICIES,
  profilesIn,
} from '../../../../sim/linux/container/app-armor.ts';
import { containerConfigOf } from '../../../../sim/linux/container/container-process.ts';
import { capabilityList } from '../../../../sim/linux/container/tools/privileges.ts';
import { type CommandIo, fail, notSimulated, type ShellCommand } from '../../context/command.ts';
import { pidOf, processesOf } from '../../context/machine-state.ts';
import { commandFlags } from '../shared/command-flags.ts';

async function loaded({ fs }: CommandIo): Promise<Map<string, Mode>> {
  const text = (await fs.exists(LOADED)) ? await fs.readFile(LOADED) : FRESH;
  return new Map(loadedProfiles({ readFile: () => text }));
}

function writeKernelFile({ gateway, host }: CommandIo, path: string, content: string): void {
  gateway.inject({ type: 'write-file', host, path, content });
}

const policyFile = (name: string) => `${POLICIES}/${name.replaceAll('/', '.')}`;

export const APPARMOR_PARSER_FLAGS: Support = {
  works:
    '-a|--add -r|--replace -R|--remove -C|--Complain -Q|--skip-kernel-load -N|--names -p|--preprocess -V|--version -h|--help',
  harmless: {
    'there are no warnings and no cache':
      '-q|--quiet -K|--skip-cache -T|--skip-read-cache -W|--write-cache -L|--cache-loc:',
  },
  ignored: `-b|--base: -I|--Include: -f|--subdomainfs: -m|--match-string: -M|--features-file: -X|--readimpliesX -k|--show-cache --purge-cache
    -v|--verbose -D|--dump: -O|--Optimize: -j|--jobs: --warn: --config-file:`,
  notSimulated: '-B|--binary -S|--stdout -o|--ofile -n|--namespace -d|--debug',
};

const parser: ShellCommand = {
  name: 'apparmor_parser',
  on: 'nodes',
  readsStdin: (args) => args.every((arg) => arg.startsWith('-')),
  async run(args, io) {
    const flags = commandFlags(io, 'apparmor_parser', APPARMOR_PARSER_FLAGS, args);
    if (typeof flags === 'number') return flags;
    if (flags.has('--version')) {
      io.stdout('AppArmor parser version 4.1.0\n');
      return 0;
    }
    const change = flags.has('--add')
      ? 'add'
      : flags.has('--replace')
        ? 'replace'
        : flags.has('--remove')
          ? 'remove'
          : 'add';
    const isComplaining = flags.has('--Complain');
    const files = flags.operands;
    let status = 0;
    for (const file of files.length === 0 ? [''] : files) {
      const path = resolvePath(io.cwd, file);
      if (file !== '' && !(await io.fs.exists(path))) {
        status = fail(io, `File ${file} not found, skipping...`);
        continue;
      }
      const source = file === '' ? io.stdin : await io.fs.readFile(path);
      const profiles = profilesIn(source);
      const place = file === '' ? 'stdin' : file;
      if (typeof profiles === 'string') {
        status = fail(io, `AppArmor parser error for ${place} in ${place} at line 1: ${profiles}`);
        continue;
      }
      if (flags.has('--names')) io.stdout(profiles.map(({ name }) => `${name}\n`).join(''));
      else if (flags.has('--preprocess')) io.stdout(source);
      if (['--skip-kernel-load', '--names', '--preprocess'].some(flags.has) || profiles.length === 0) continue;
      const known = await loaded(io);
      for (const { name, mode, text } of profiles) {
        const isKnown = known.has(name);
        if (change === 'add' ? isKnown : change === 'remove' && !isKnown) {
          const why = isKnown ? 'Profile already exists' : "Profile doesn't exist";
          status = fail(io, `apparmor_parser: Unable to ${change} "${name}".  ${why}`, 254);
          continue;
        }
        if (change === 'remove') known.delete(name);
        else known.set(name, isComplaining ? 'complain' : mode);
        writeKernelFile(io, policyFile(name), change === 'remove' ? '' : text);
      }
      writeKernelFile(io, LOADED, Array.from(known, ([name, mode]) => `${name} (${mode})\n`).join(''));
    }
    return status;
  },
};

const status: ShellCommand = {
  name: 'aa-status',
  on: 'nodes',
  async run(args, io) {
    if (args.length > 0 && args[0] !== '--verbose') return notSimulated(io, `aa-status ${args.join(' ')}`);
    const profiles = [...(await loaded(io))].sort(([a], [b]) => (a < b ? -1 : 1));
    const processes = processesOf(io).flatMap((process) => {
      const config = containerConfigOf(process.config);
      const profile = config?.confinement?.appArmor;
      if (config?.isInit !== true || profile === 'unconfined') return [];
      const { name, mode } = profile ?? { name: DEFAULT_PROFILE, mode: 'enforce' as const };
      // Removing a profile frees the processes that it confined.
      if (!profiles.some(([known]) => known === name)) return [];
      return [{ text: `/${process.program} (${pidOf(io, process)}) ${name}`, mode }];
    });
    const lines = ['apparmor module is loaded.', `${profiles.length} profiles are loaded.`];
    for (const wanted of ['enforce', 'complain'] as const) {
      const names = profiles.flatMap(([name, mode]) => (mode === wanted ? [`   ${name}`] : []));
      lines.push(`${names.length} profiles are in ${wanted} mode.`, ...names);
    }
    lines.push(`${processes.length} processes have profiles defined.`);
    for (const wanted of ['enforce', 'complain'] as const) {
      const found = processes.flatMap(({ text, mode }) => (mode === wanted ? [`   ${text}`] : []));
      lines.push(`${found.length} processes are in ${wanted} mode.`, ...found);
    }
    io.stdout(`${lines.join('\n')}\n`);
    return 0;
  },
};

const capsh: ShellCommand = {
  name: 'capsh',
  run(args, io) {
    const mask = /^--decode=(.*)$/.exec(args[0] ?? '')?.[1];
    if (mask === undefined) return notSimulated(io, `capsh ${args.join(' ')}`);
    const names = capabilitiesIn(mask);
    if (names === undefined) return fail(io, `capsh: unable to parse [${mask}]`);
    io.stdout(`0x${mask.replace(/^0x/i, '').padStart(16, '0')}=${capabilityList(names)}\n`);
    return 0;
  },
};

export const securityCommands: readonly ShellCommand[] = [parser, status, capsh];
