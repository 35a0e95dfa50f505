/** `openssl passwd` and `htpasswd`: hashes of passwords, as web servers and ingress controllers read them. */
import { apacheHash, LETTERS, shaHash } from '../../sim/addons/apache-password.ts';
import { fnv32a } from '../../sim/api/hash.ts';
import { type CommandIo, fail, notSimulated, type ShellCommand } from '../command.ts';

export function hashPasswords(args: readonly string[], io: CommandIo): number {
  const at = args.indexOf('-salt');
  const kind = args.find((word) => /^-(1|5|6|aixmd5)$/.test(word));
  if (kind !== undefined || !args.includes('-apr1')) return notSimulated(io, 'openssl passwd without -apr1');
  const given = args.filter((word, i) => !word.startsWith('-') && (at < 0 || i !== at + 1));
  const passwords = args.includes('-stdin') ? io.stdin.split('\n').filter((line) => line !== '') : given;
  if (passwords.length === 0) return notSimulated(io, 'openssl passwd asking for a password');
  for (const password of passwords)
    io.stdout(`${apacheHash(password, at < 0 ? randomSalt(io) : (args[at + 1] ?? '').slice(0, 8))}\n`);
  return 0;
}

function randomSalt(io: CommandIo): string {
  const seed = `${io.gateway.world.now}/${io.host}/${io.memory.nextPid++}`;
  return Array.from({ length: 8 }, (_, i) => LETTERS[(fnv32a(`${i}/${seed}`) >>> 24) % 64]).join('');
}

/** `htpasswd -bc FILE USER PASSWORD`, or `htpasswd -nb USER PASSWORD` to print the line. */
export const htpasswd: ShellCommand = {
  name: 'htpasswd',
  async run(args, io) {
    const flags = args.filter((word) => word.startsWith('-')).join('');
    const words = args.filter((word) => !word.startsWith('-'));
    const file = flags.includes('n') ? undefined : words.shift();
    const [user, password] = words;
    if (/[^-bcnms]/.test(flags) || !flags.includes('b') || user === undefined || password === undefined)
      return notSimulated(io, 'htpasswd other than htpasswd -b[cms] FILE USER PASSWORD and htpasswd -nb USER PASSWORD');
    const line = `${user}:${flags.includes('s') ? shaHash(password) : apacheHash(password, randomSalt(io))}`;
    if (file === undefined) {
      io.stdout(`${line}\n\n`);
      return 0;
    }
    const path = io.fs.resolvePath(io.cwd, file);
    const isNew = flags.includes('c');
    if (!isNew && !(await io.fs.exists(path)))
      return fail(io, `htpasswd: cannot modify file ${file}; use '-c' to create it`);
    const old = isNew ? [] : (await io.fs.readFile(path)).split('\n').filter((each) => each !== '');
    const others = old.filter((each) => !each.startsWith(`${user}:`));
    await io.fs.writeFile(path, `${[...others, line].join('\n')}\n`);
    io.stderr(`${others.length < old.length ? 'Updating' : 'Adding'} password for user ${user}\n`);
    return 0;
  },
};
