/**
 * `scp`: copies files between the laptop and the machines, or between two machines. Connects as ssh does.
 * @source openssh-portable scp.c, which speaks SFTP since 9.0
 */

import type { Support } from '../../../../sim/lib/flags/support.ts';
import { baseName, parentOf, resolvePath } from '../../../../sim/lib/paths.ts';
import { matchesGlob } from '../../../../sim/lib/regex/glob.ts';
import { type CommandIo, fail, type ShellCommand } from '../../context/command.ts';
import { machineOf } from '../../context/machine-state.ts';
import { INTERRUPTED } from '../../terminals/ctrl-c.ts';
import { commandFlags } from '../shared/command-flags.ts';
import { optionProblem } from './ssh.ts';
import { connect, routeOf, type SshRoute, tellOfOtherUser } from './ssh-connection.ts';

const usage = `usage: scp [-346ABCOpqRrsTv] [-c cipher] [-D sftp_server_path] [-F ssh_config]
           [-i identity_file] [-J destination] [-l limit] [-o ssh_option]
           [-P port] [-S program] [-X sftp_option] source ... target`;
/** Home directory after login. */
const home = '/root';
/** Width of the file name in a terminal of 80 columns. */
const nameWidth = 45;

export const SCP_FLAGS: Support = {
  works: '-r -q -p -o: -P: -J:',
  harmless: {
    'every login is root, and needs no key': '-i: -A -B',
    'the files arrive the same by any protocol or route': '-3 -4 -c: -C -O -R -s -T',
  },
  ignored: '-6 -D: -F: -l: -S: -v -X:',
};

/** Source or destination of a copy. */
interface End {
  /** As typed. */
  readonly path: string;
  /** Name of the remote machine; undefined for the local one. */
  readonly remote: string | undefined;
  readonly fs: CommandIo['fs'];
  readonly full: string;
}

interface Copy {
  readonly io: CommandIo;
  readonly isRecursive: boolean;
  readonly isQuiet: boolean;
  readonly keepsTimes: boolean;
}

export const scp: ShellCommand = {
  name: 'scp',
  async run(args, io) {
    const flags = commandFlags(io, 'scp', SCP_FLAGS, args, { refusal: (error) => `${optionProblem(error)}\n${usage}` });
    if (typeof flags === 'number') return flags;
    const route = routeOf(io, 'scp', flags, flags.get('-P'));
    const how: Copy = { io, isRecursive: flags.has('-r'), isQuiet: flags.has('-q'), keepsTimes: flags.has('-p') };
    const ends: End[] = [];
    for (const name of flags.operands) {
      const end = await openEnd(io, name, route);
      if (typeof end === 'number') return end;
      ends.push(end);
    }
    const target = ends.pop();
    if (target === undefined || ends.length === 0) return fail(io, usage);
    const sources: End[] = [];
    for (const end of ends) sources.push(...(await expand(end)));
    // An upload of several files creates their directory.
    if (sources.length > 1 && target.remote !== undefined && !(await target.fs.exists(target.full)))
      await target.fs.mkdir(target.full, { recursive: true });
    const isFolder = await isDirectory(target);
    if (sources.length > 1 && !isFolder) return fail(io, `scp: ${target.path}: Not a directory`);
    let status = 0;
    for (const source of sources) {
      const full = isFolder ? `${target.full}/${source.full.split('/').at(-1) ?? ''}` : target.full;
      status = Math.max(status, await copy(how, source, { ...target, full }));
    }
    return status;
  },
  complete(words, io) {
    const word = words.at(-1) ?? '';
    return [...io.gateway.world.kernel.state.hosts.keys()]
      .filter((name) => name !== io.host && name.startsWith(word))
      .map((name) => `${name}:`);
  },
};

/** @returns the exit status if the machine is unreachable */
async function openEnd(io: CommandIo, name: string, route: SshRoute): Promise<End | number> {
  const [, user = route.user, target, path = ''] = /^(?:([^@/:]+)@)?([^/:]+):(.*)$/s.exec(name) ?? [];
  if (target === undefined) {
    const full = resolvePath(io.cwd, name);
    return { path: name, remote: undefined, fs: io.fs, full };
  }
  const reached = await connect(io, target, route);
  if (typeof reached === 'string') {
    fail(io, `${reached}\nscp: Connection closed`);
    return io.signal.aborted ? INTERRUPTED : 255;
  }
  const { host } = reached;
  if (host !== 'laptop') tellOfOtherUser(io, user);
  const { fs } = io.memory.open(host, host === 'laptop' ? 'kubernetes-admin' : 'root').io(io.signal);
  return { path, remote: host, fs, full: resolvePath(home, path.replace(/^~(\/|$)/, `${home}/`) || '.') };
}

/** The files that a pattern in the last part of a remote path matches; the pattern itself if there are none. */
async function expand(end: End): Promise<End[]> {
  const [directory, pattern] = [parentOf(end.full), baseName(end.full)];
  if (end.remote === undefined || !(await isDirectory({ ...end, full: directory }))) return [end];
  const names = (await end.fs.readdir(directory)).filter((name) => !name.startsWith('.') && matchesGlob(pattern, name));
  return names.length === 0 ? [end] : names.map((name) => ({ ...end, full: resolvePath(directory, name) }));
}

async function isDirectory({ fs, full }: Pick<End, 'fs' | 'full'>): Promise<boolean> {
  return (await fs.exists(full)) && (await fs.stat(full)).isDirectory;
}

async function copy(how: Copy, from: End, to: End): Promise<number> {
  const { io } = how;
  if (!(await from.fs.exists(from.full)))
    return from.remote === undefined
      ? fail(io, `scp: stat local "${from.path}": No such file or directory`, 255)
      : fail(io, `scp: ${from.full}: No such file or directory`);
  if (!(await isDirectory(from))) return copyFile(how, from, to);
  if (!how.isRecursive)
    return fail(
      io,
      from.remote === undefined
        ? `scp: local "${from.path}" is not a regular file\nscp: failed to upload file ${from.path} to ${to.path}`
        : `scp: download ${from.full}: not a regular file`,
    );
  await to.fs.mkdir(to.full, { recursive: true });
  let status = 0;
  for (const name of await from.fs.readdir(from.full)) {
    const below = (end: End): End => ({ ...end, path: `${end.path}/${name}`, full: `${end.full}/${name}` });
    status = Math.max(status, await copy(how, below(from), below(to)));
  }
  return status;
}

async function copyFile({ io, isQuiet, keepsTimes }: Copy, from: End, to: End): Promise<number> {
  const content = await from.fs.readFileBuffer(from.full);
  try {
    await to.fs.writeFile(to.full, content);
    await to.fs.chmod(to.full, (await from.fs.stat(from.full)).mode & 0o777);
  } catch (error) {
    const isFull = error instanceof Error && error.message.startsWith('ENOSPC');
    const why = isFull ? 'No space left on device' : 'No such file or directory';
    const where = to.remote === undefined ? `open local "${to.path}"` : `dest open "${to.full}"`;
    return fail(io, `scp: ${where}: ${why}`);
  }
  const modifiedMs = machineOf({ ...io, host: from.remote ?? io.host }).files.get(from.full)?.modifiedMs;
  if (keepsTimes && modifiedMs !== undefined)
    io.gateway.inject({ type: 'touch-file', host: to.remote ?? io.host, path: to.full, modifiedMs });
  if (io.isTerminal && !isQuiet)
    io.stdout(`${(from.full.split('/').at(-1) ?? '').padEnd(nameWidth)} 100% ${String(content.length).padStart(4)}\n`);
  return 0;
}
