/** `ssh-keygen`: creates key pairs, and shows their public keys and fingerprints. */

import { md5 } from '@noble/hashes/legacy.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { hashText } from '../../../../sim/kernel/hash.ts';
import type { GivenFlags } from '../../../../sim/lib/flags/read-flags.ts';
import type { Support } from '../../../../sim/lib/flags/support.ts';
import { resolvePath } from '../../../../sim/lib/paths.ts';
import { type CommandIo, fail, type ShellCommand } from '../../context/command.ts';
import { commandFlags } from '../shared/command-flags.ts';
import { optionProblem } from './ssh.ts';

/** Type → name in the public key, default bits, and bytes of the public key. */
const TYPES: Readonly<Record<string, readonly [name: string, bits: number, bytes: number]>> = {
  rsa: ['ssh-rsa', 3_072, 407],
  ed25519: ['ssh-ed25519', 256, 51],
  ecdsa: ['ecdsa-sha2-nistp256', 256, 104],
};

export const SSH_KEYGEN_FLAGS: Support = {
  works: '-t: -b: -C: -f: -q -y -l -E:',
  harmless: { 'nothing reads a private key, so its passphrase and format do not matter': '-N: -P: -a: -m: -o' },
  ignored: '-v',
  notSimulated: '-A -B -c -D -e -F -g -H -h -I -i -K -k -L -M -n -O -p -Q -R -r -s -U -u -V -w -X -x -Y -Z -z',
};

export const sshKeygen: ShellCommand = {
  name: 'ssh-keygen',
  async run(args, io) {
    const options = commandFlags(io, 'ssh-keygen', SSH_KEYGEN_FLAGS, args, { refusal: optionProblem });
    if (typeof options === 'number') return options;
    if (options.operands.length > 0) return fail(io, 'Too many arguments.');
    const hash = options.get('-E');
    if (!/^(md5|sha256)$/i.test(hash ?? 'sha256')) return fail(io, `Invalid hash algorithm "${hash}"`, 255);
    return options.has('-y') || options.has('-l') ? show(options, io) : create(options, io);
  },
};

async function create(options: GivenFlags, io: CommandIo): Promise<number> {
  const type = options.get('-t') ?? 'ed25519';
  const kind = TYPES[type];
  if (kind === undefined) return fail(io, `unknown key type ${type}`);
  const [name, usualBits, usualBytes] = kind;
  const bits = Number(options.get('-b') ?? usualBits);
  const isQuiet = options.has('-q');
  const say = (text: string) => {
    if (!isQuiet) io.stdout(`${text}\n`);
  };
  const path = options.get('-f') ?? `${io.env.get('HOME') ?? '/root'}/.ssh/id_${type}`;
  const full = resolvePath(io.cwd, path);
  say(`Generating public/private ${type} key pair.`);
  if (await io.fs.exists(full)) {
    io.stdout(`${path} already exists.\nOverwrite (y/n)? `);
    if (!/^y/i.test(await io.readStdin())) return 1;
  }
  await io.fs.mkdir(full.slice(0, full.lastIndexOf('/')) || '/', { recursive: true });
  const bytes = type === 'rsa' ? Math.round(usualBytes * (bits / usualBits)) : usualBytes;
  const body = bytesFor(`${io.gateway.world.now} ${io.host} ${full}`, bytes, name);
  const comment = options.get('-C') ?? `${io.user}@${io.host}`;
  const key = `${name} ${body}`;
  const secret = bytesFor(key, bytes * 4, 'openssh-key-v1').replace(/.{1,70}/g, '$&\n');
  await io.fs.writeFile(full, `-----BEGIN OPENSSH PRIVATE KEY-----\n${secret}-----END OPENSSH PRIVATE KEY-----\n`);
  await io.fs.chmod(full, 0o600);
  await io.fs.writeFile(`${full}.pub`, `${key} ${comment}\n`);
  say(`Your identification has been saved in ${path}\nYour public key has been saved in ${path}.pub`);
  say(`The key fingerprint is:\n${fingerprint(body, options)} ${comment}`);
  say(`The key's randomart image is:\n${picture(body, `${type.toUpperCase()} ${bits}`)}`);
  return 0;
}

/** `-y` prints the public key of a private one, `-l` its fingerprint. */
async function show(options: GivenFlags, io: CommandIo): Promise<number> {
  const path = options.get('-f') ?? `${io.env.get('HOME') ?? '/root'}/.ssh/id_ed25519`;
  const full = resolvePath(io.cwd, path.replace(/\.pub$/, ''));
  if (!(await io.fs.exists(`${full}.pub`))) return fail(io, `${path}: No such file or directory`, 255);
  const line = (await io.fs.readFile(`${full}.pub`)).trim();
  const [name = '', body = '', ...comment] = line.split(' ');
  const [type = '', [, bits] = []] = Object.entries(TYPES).find(([, [known]]) => known === name) ?? [];
  if (options.has('-y')) io.stdout(`${line}\n`);
  else io.stdout(`${bits} ${fingerprint(body, options)} ${comment.join(' ')} (${type.toUpperCase()})\n`);
  return 0;
}

/** Base64 of a key whose bytes follow from a seed, after its name as in a real key. */
function bytesFor(seed: string, count: number, name: string): string {
  const bytes = Buffer.alloc(count);
  bytes.writeUInt32BE(name.length);
  bytes.write(name, 4);
  for (let i = 4 + name.length; i < count; i++) bytes[i] = hashText(`${seed} ${i}`) & 0xff;
  return bytes.toString('base64');
}

function fingerprint(body: string, options: GivenFlags): string {
  if (options.get('-E')?.toLowerCase() === 'md5')
    return `MD5:${bytesToHex(md5(Buffer.from(body, 'base64'))).replace(/..(?=.)/g, '$&:')}`;
  return `SHA256:${Buffer.from(sha256(Buffer.from(body, 'base64')))
    .toString('base64')
    .replace(/=+$/, '')}`;
}

/** The "drunken bishop" walks over a board of 17 × 9 fields. @source openssh sshkey.c fingerprint_randomart */
function picture(body: string, title: string): string {
  const [columns, rows, marks] = [17, 9, ' .o+=*BOX@%&#/^SE'];
  const board = Array.from({ length: rows }, () => Array.from({ length: columns }, () => 0));
  let [x, y] = [8, 4];
  for (const byte of sha256(Buffer.from(body, 'base64')))
    for (let step = 0; step < 4; step++) {
      const move = byte >> (2 * step);
      x = Math.min(columns - 1, Math.max(0, x + ((move & 1) === 1 ? 1 : -1)));
      y = Math.min(rows - 1, Math.max(0, y + ((move & 2) === 2 ? 1 : -1)));
      const row = board[y]!;
      row[x] = Math.min(marks.length - 3, row[x]! + 1);
    }
  board[4]![8] = marks.length - 2;
  board[y]![x] = marks.length - 1;
  const border = (text: string) => {
    const left = Math.floor((columns - text.length) / 2);
    return `+${'-'.repeat(left)}${text}${'-'.repeat(columns - left - text.length)}+`;
  };
  const lines = board.map((row) => `|${row.map((count) => marks[count]).join('')}|`);
  return [border(`[${title}]`), ...lines, border('[SHA256]')].join('\n');
}
