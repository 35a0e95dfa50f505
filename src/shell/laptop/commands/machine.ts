/** Small commands about the machine itself: its name, power and editors. */

import type { SaveEdited, Vimrc } from '../../../platform/edit.ts';
import { copyPathOf } from '../../../platform/path.ts';
import { HOSTNAME_FILE, hostnameOf } from '../../../sim/kernel/hosts.ts';
import { isUtf16, textOf, withoutByteOrderMark } from '../../../sim/lib/bytes.ts';
import { ignoredNotices, type Support } from '../../../sim/lib/flags/support.ts';
import { parentOf, resolvePath } from '../../../sim/lib/paths.ts';
import { type CommandIo, fail, notSimulated, type ShellCommand } from '../context/command.ts';
import { machineOf } from '../context/machine-state.ts';
import { nameList } from '../text/name-list.ts';
import { ownWords } from '../text/own-words.ts';
import { commandFlags } from './shared/command-flags.ts';

export const HOSTNAMECTL_FLAGS: Support = {
  works: '--static -h|--help',
  harmless: { 'there are no passwords': '--no-ask-password' },
  notSimulated: '--transient --pretty --json -j -H|--host -M|--machine --version',
};

export const REBOOT_FLAGS: Support = {
  works: '--halt -p|--poweroff --reboot -w|--wtmp-only --help',
  harmless: {
    'a machine always stops at once, and nobody else is logged in': '-f|--force -n|--no-sync -d|--no-wtmp --no-wall',
  },
};

export const hostnamectl: ShellCommand = {
  name: 'hostnamectl',
  on: 'cluster',
  async run(args, io) {
    const flags = commandFlags(io, 'hostnamectl', HOSTNAMECTL_FLAGS, args);
    if (typeof flags === 'number') return flags;
    const [verb = 'status', name] = flags.operands;
    const read = (path: string) => machineOf(io).files.get(path)?.content.trim() ?? '';
    if (name !== undefined && (verb === 'set-hostname' || verb === 'hostname'))
      await io.fs.writeFile(HOSTNAME_FILE, `${name}\n`);
    else if (verb === 'hostname' || (verb === 'status' && flags.has('--static')))
      io.stdout(`${hostnameOf(machineOf(io))}\n`);
    else if (verb !== 'status') return notSimulated(io, `hostnamectl ${verb}`);
    else
      io.stdout(` Static hostname: ${hostnameOf(machineOf(io))}
       Icon name: computer-vm
         Chassis: vm
      Machine ID: ${read('/etc/machine-id')}
         Boot ID: ${read('/proc/sys/kernel/random/boot_id').replaceAll('-', '')}
  Virtualization: kvm
Operating System: ${/^PRETTY_NAME="(.*)"$/m.exec(read('/etc/os-release'))?.[1] ?? 'Debian GNU/Linux'}
          Kernel: Linux ${read('/proc/sys/kernel/osrelease')}
    Architecture: x86-64
`);
    return 0;
  },
};

/** The flags of either command can ask for the other one. */
const shutDown = (name: 'reboot' | 'poweroff'): ShellCommand => ({
  name,
  async run(args, io) {
    const flags = commandFlags(io, name, REBOOT_FLAGS, args);
    if (typeof flags === 'number') return flags;
    if (flags.has('--wtmp-only')) return 0;
    if (io.host === 'laptop') return notSimulated(io, `${name} of the laptop`);
    const fault = { kind: 'power', host: io.host } as const;
    io.gateway.inject({ type: 'fault', fault, heal: false });
    if (name === 'reboot' ? !flags.has('--halt') && !flags.has('--poweroff') : flags.has('--reboot')) {
      await io.gateway.sleep(15_000, io.signal);
      io.gateway.inject({ type: 'fault', fault, heal: true });
    }
    return hangUp(io);
  },
});

function hangUp(io: CommandIo): number {
  io.memory.shutDown = io.host;
  io.stderr(`Connection to ${io.host} closed by remote host.\n`);
  return 255;
}

const clear = (name: string): ShellCommand => ({
  name,
  run([option], io) {
    if (option === '-T') io.stderr(ignoredNotices(name, [option]));
    else if (option !== undefined && option !== '-x') return notSimulated(io, `${name} ${option}`);
    if (io.isTerminal) io.memory.clearScreen();
    return 0;
  },
});

/**
 * Saves under other names while one editor is open. A real editor cannot see that the machine has a file of such a name, and so has not
 * warned the user. That file stays as it is.
 */
function createSaveAs({ cwd, fs, memory, stderr }: CommandIo): (path: string, text: string) => string | undefined {
  const written = new Map<string, string>();
  const otherTextAt = (path: string) => {
    const text = fs.readNow(resolvePath(cwd, path));
    return text === written.get(path) ? undefined : text;
  };
  return (path, text) => {
    const target = (otherTextAt(path) ?? text) === text ? path : copyPathOf(path, 'mine', text, otherTextAt);
    const isOwn = otherTextAt(target) === undefined;
    const problem = fs.writeNow(resolvePath(cwd, target), text);
    if (problem !== undefined) return problem;
    if (target !== path && !written.has(target)) stderr(`${ownWords(memory.language()).savedAs(path, target)}\n`);
    if (isOwn) written.set(target, text);
    return undefined;
  };
}

const MAX_NAMED_LINES = 12;

function vimrcOf({ env, fs, memory, stderr }: CommandIo): Vimrc {
  const language = memory.language();
  return {
    text: withoutByteOrderMark(fs.readNow(resolvePath(env.get('HOME') ?? '/root', '.vimrc')) ?? ''),
    onLeftOut: (parts) => stderr(`${ownWords(language).vimrcLeftOut(nameList(parts, language, MAX_NAMED_LINES))}\n`),
  };
}

const editor = (name: string): ShellCommand => ({
  name,
  async run(args, io) {
    // `+N` only places the cursor.
    const option = args.find((word) => /^(-|\+\D)/.test(word));
    if (option !== undefined) return notSimulated(io, `${name} ${option}`);
    const path = args.findLast((word) => !word.startsWith('+'));
    if (path === undefined) return fail(io, `${name}: say which file: ${name} FILE`);
    const full = resolvePath(io.cwd, path);
    const isDirectory = async (each: string) => (await io.fs.exists(each)) && (await io.fs.stat(each)).isDirectory;
    if (await isDirectory(full)) return fail(io, `${name}: ${path}: Is a directory`);
    if (!(await isDirectory(parentOf(full)))) return fail(io, `${name}: ${parentOf(full)}: No such directory`);
    if (io.memory.edit === undefined)
      return notSimulated(io, `${name} without a terminal; change the file with sed -i or a here-document`);
    const file = (await io.fs.exists(full)) ? await io.fs.readFile(full) : '';
    // Like vim, it hides a byte order mark, and saves the file in the encoding that it had.
    const before = withoutByteOrderMark(file);
    let written = before;
    const saveAs = createSaveAs(io);
    const save: SaveEdited = (text, otherPath) => {
      if (otherPath !== undefined) return saveAs(otherPath, text);
      const problem = io.fs.writeNow(full, encodedLike(file, text));
      if (problem === undefined) written = text;
      return problem;
    };
    io.expect(() => 'endless');
    const after = await io.gateway.waitOutside(io.memory.edit(before, full, name, save, vimrcOf(io)));
    // As after vi's `:cq`, the file keeps what was saved, but `kubectl edit` must not apply it.
    if (after === undefined) return written === before ? 0 : 1;
    if (after !== written) await io.fs.writeFile(full, encodedLike(file, after));
    return 0;
  },
});

export const machineCommands: readonly ShellCommand[] = [
  shutDown('reboot'),
  shutDown('poweroff'),
  ...['clear', 'reset'].map(clear),
  ...['vi', 'vim', 'nano', 'edit', 'editor'].map(editor),
];

/** The reverse of `withoutByteOrderMark`: gives a text the mark and the encoding of the original. */
function encodedLike(original: string, text: string): string {
  if (!isUtf16(original)) return original.startsWith('\uFEFF') ? `\uFEFF${text}` : text;
  const bytes = Buffer.from(`\uFEFF${text}`, 'utf16le');
  return textOf(original.startsWith('\udcff') ? bytes : bytes.swap16());
}
