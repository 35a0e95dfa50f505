/** The `openssl` commands that create keys, signing requests and certificates. All components of the cluster accept their signatures. */

import {
  issue,
  keyIdOf,
  newKeyId,
  parseSigningRequest,
  privateKeyIdOf,
  privateKeyPem,
  publicKeyDer,
  publicKeyIdsOf,
  publicKeyPem,
  sha256Hex,
  signingRequestPem,
} from '../../sim/api/certificate.ts';
import { nameText, requestText } from '../../sim/api/certificate-text.ts';
import { fnv32a } from '../../sim/api/hash.ts';
import { checkLimit } from '../../sim/api/limit.ts';
import { MOST_RANDOM_BYTES } from '../../sim/runtime/tools/openssl.ts';
import { type CommandIo, fail } from '../command.ts';
import { extensionsOf, type OpensslConfig, readOpensslConfig, type Section, settingOf } from './openssl-config.ts';

const DAY_MS = 24 * 3_600_000;
/** Options that take a value; all others are switches. */
const WITH_VALUE = new Set(
  [
    'out',
    'in',
    'outform',
    'key',
    'newkey',
    'keyout',
    'subj',
    'addext',
    'days',
    'CA',
    'CAkey',
    'extfile',
    'extensions',
    'algorithm',
    'pkeyopt',
    'CAserial',
    'set_serial',
    'config',
    'copy_extensions',
    'name',
    'signkey',
    'inform',
    'passin',
    'passout',
  ].map((name) => `-${name}`),
);

interface Options {
  readonly values: ReadonlyMap<string, string>;
  /** Values of `-addext`. */
  readonly extensions: Section;
  readonly switches: ReadonlySet<string>;
}

/** `genrsa`, `genpkey`, `ecparam -genkey` */
export async function makeKey(args: readonly string[], io: CommandIo): Promise<number> {
  // With `ecparam -genkey`, `-noout` leaves out only the parameters of the curve.
  return write(io, readOptions(args.filter((word) => word !== '-noout')), privateKeyPem(newKey(io, 0)));
}

/** `rsa -pubout`, `pkey -pubout`: prints the public key; without it, the key itself. With `-pubin` the input is a public key. */
export async function convertKey(args: readonly string[], io: CommandIo): Promise<number> {
  const options = readOptions(args);
  const { values, switches } = options;
  const text = (await read(io, values.get('-in'))) ?? '';
  const isPublic = switches.has('-pubin');
  const key = isPublic ? publicKeyIdsOf(text)[0] : privateKeyIdOf(text);
  if (key === undefined)
    return fail(io, `Could not find ${isPublic ? 'public' : 'private'} key from ${values.get('-in') ?? '<stdin>'}`);
  if (!isPublic && !switches.has('-pubout')) return write(io, options, privateKeyPem(key));
  return write(io, options, /^der$/i.test(values.get('-outform') ?? '') ? publicKeyDer(key) : publicKeyPem(key));
}

/** `dgst -sha256 [FILE]` */
export async function digest(args: readonly string[], io: CommandIo): Promise<number> {
  const [path] = args.filter((word) => !word.startsWith('-'));
  const unknown = args.find((word) => word.startsWith('-') && !['-sha256', '-hex', '-r'].includes(word));
  if (unknown !== undefined) return fail(io, `not simulated: openssl dgst ${unknown}`, 64);
  const hash = sha256Hex((await read(io, path)) ?? '');
  io.stdout(args.includes('-r') ? `${hash} *${path ?? 'stdin'}\n` : `SHA2-256(${path ?? 'stdin'})= ${hash}\n`);
  return 0;
}

/** `req -new` creates a signing request, `req -x509` a self-signed certificate. */
export async function makeRequest(args: readonly string[], io: CommandIo): Promise<number> {
  const options = readOptions(args);
  const { values, switches } = options;
  if (values.has('-in')) return showRequest(options, io);
  const config = await configOf(io, values.get('-config'));
  if (typeof config === 'number') return config;
  const settings = config.get('req');
  const named = config.get(settingOf(settings, 'distinguished_name') ?? '');
  const subject = subjectOf(values.get('-subj') ?? named?.map(([name, value]) => `/${name}=${value}`).join(''));
  if (subject === undefined) {
    return fail(io, 'not simulated: questions about the subject; say it with -subj "/O=group/CN=name"', 64);
  }
  let keyId: string;
  if (values.has('-key')) {
    const known = privateKeyIdOf((await read(io, values.get('-key'))) ?? '');
    if (known === undefined)
      return fail(io, `Could not open file or uri for loading private key from ${values.get('-key')}`);
    keyId = known;
  } else {
    keyId = newKey(io, 1);
    await io.fs.writeFile(io.fs.resolvePath(io.cwd, values.get('-keyout') ?? 'privkey.pem'), privateKeyPem(keyId));
  }
  const section =
    values.get('-extensions') ??
    settingOf(settings, switches.has('-x509') ? 'x509_extensions' : 'req_extensions') ??
    '';
  const { sans, usages, isCa } = extensionsOf([...(config.get(section) ?? []), ...options.extensions], config);
  if (!switches.has('-x509')) return write(io, options, signingRequestPem({ subject, sans, keyId }));
  const times = validity(io, values.get('-days') ?? '30');
  // A CA certificate by default, as in openssl's own configuration.
  return write(io, options, issue('self', { subject, keyId, sans, usages, isCa: isCa ?? true, ...times }));
}

/** `x509 -req`: signs a request with a CA. */
export async function signRequest(args: readonly string[], io: CommandIo): Promise<number> {
  const options = readOptions(args);
  const { values } = options;
  const request = parseSigningRequest((await read(io, values.get('-in'))) ?? '');
  if (request === undefined)
    return fail(io, `Could not read certificate request from ${values.get('-in') ?? '<stdin>'}`);
  const config = await configOf(io, values.get('-extfile'));
  if (typeof config === 'number') return config;
  const section = values.get('-extensions') ?? settingOf(config.get(''), 'extensions') ?? '';
  const { sans, usages, isCa } = extensionsOf(config.get(section) ?? [], config);
  const content = {
    ...request,
    sans: values.get('-copy_extensions')?.startsWith('copy') === true ? request.sans : sans,
    usages,
    isCa: isCa ?? false,
    ...validity(io, values.get('-days') ?? '30'),
  };
  const done = `Certificate request self-signature ok\nsubject=${nameText(request.subject)}\n`;
  const own = values.get('-signkey') ?? values.get('-key');
  if (own !== undefined) {
    if (privateKeyIdOf((await read(io, own)) ?? '') === undefined) return cannotOpen(io, 'private key', own);
    io.stderr(done);
    return write(io, options, issue('self', content));
  }
  const [caPath = '', keyPath = caPath] = [values.get('-CA'), values.get('-CAkey')];
  if (caPath === '') return fail(io, 'We need a private key to sign with');
  const certificate = await read(io, caPath);
  if (certificate === undefined) return cannotOpen(io, 'CA certificate', caPath);
  const key = await read(io, keyPath);
  if (key === undefined) return cannotOpen(io, 'CA private key', keyPath);
  if (keyIdOf(certificate) !== privateKeyIdOf(key ?? ''))
    return fail(io, 'CA certificate and CA private key do not match');
  io.stderr(done);
  return write(io, options, issue({ certificate, key }, content));
}

/** `req -in FILE -noout -text`: shows a signing request. */
async function showRequest(options: Options, io: CommandIo): Promise<number> {
  const { values, switches } = options;
  const text = await read(io, values.get('-in'));
  if (text === undefined) return cannotOpen(io, 'X509 request', values.get('-in') ?? '');
  const request = parseSigningRequest(text);
  if (request === undefined) return fail(io, 'Unable to load X509 request');
  if (switches.has('-verify')) io.stderr('Certificate request self-signature verify OK\n');
  if (switches.has('-text')) io.stdout(requestText(request));
  if (switches.has('-subject')) io.stdout(`subject=${nameText(request.subject)}\n`);
  return write(io, options, text);
}

/** `rand -hex 16`, `rand -base64 32` */
export async function random(args: readonly string[], io: CommandIo): Promise<number> {
  const options = readOptions(args);
  const count = Number(args.findLast((word) => /^\d+$/.test(word)));
  if (!(count > 0)) return fail(io, 'rand: Use -help for summary.');
  checkLimit(count, MOST_RANDOM_BYTES, 'bytes in openssl rand');
  const seed = `${io.gateway.world.now}/${io.host}/${args.join(' ')}/${io.memory.nextPid++}`;
  const bytes = Buffer.from(Array.from({ length: count }, (_, i) => fnv32a(`${i}/${seed}`) >>> 24));
  const lines = bytes.toString('base64').replace(/.{1,64}/g, '$&\n');
  const text = options.switches.has('-hex') ? `${bytes.toString('hex')}\n` : lines;
  return write(
    io,
    options,
    options.switches.has('-base64') || options.switches.has('-hex') ? text : bytes.toString('latin1'),
  );
}

function cannotOpen(io: CommandIo, what: string, path: string): number {
  return fail(io, `Could not open file or uri for loading ${what} from ${path}: No such file or directory`);
}

/** @returns the exit status if there is no such file */
async function configOf(io: CommandIo, path: string | undefined): Promise<OpensslConfig | number> {
  const text = path === undefined ? '' : await read(io, path);
  return text === undefined
    ? fail(io, `Can't open "${path}" for reading, No such file or directory`)
    : readOpensslConfig(text);
}

function settingIn(text: string): [string, string] {
  const at = text.indexOf('=');
  return [text.slice(0, at).trim(), text.slice(at + 1).trim()];
}

function readOptions(args: readonly string[]): Options {
  const values = new Map<string, string>();
  const extensions: [string, string][] = [];
  const switches = new Set<string>();
  for (let i = 0; i < args.length; i++) {
    const name = args[i] ?? '';
    if (!WITH_VALUE.has(name)) switches.add(name);
    else if (name === '-addext') extensions.push(settingIn(args[++i] ?? ''));
    else values.set(name, args[++i] ?? '');
  }
  return { values, extensions, switches };
}

/** `/O=devs/CN=jane` */
function subjectOf(text: string | undefined): { cn: string; o: string[] } | undefined {
  if (text === undefined) return undefined;
  const parts = text.split('/').map((part) => part.split('='));
  const all = (name: string) => parts.filter(([key]) => key === name).map(([, ...value]) => value.join('='));
  return { cn: all('CN')[0] ?? '', o: all('O') };
}

/** Derives a unique key from the virtual time and `salt`, without using the cluster's random numbers. */
function newKey({ gateway, host, cwd }: CommandIo, salt: number): string {
  let n = 0;
  return newKeyId(() => fnv32a(`${gateway.world.now}/${host}/${cwd}/${salt}/${n++}`) / 2 ** 32);
}

function validity({ gateway, host }: CommandIo, days: string): { notBefore: number; notAfter: number } {
  const notBefore = Math.floor(gateway.now(host) / 1_000) * 1_000;
  return { notBefore, notAfter: notBefore + Number(days) * DAY_MS };
}

async function read({ fs, cwd, stdin }: CommandIo, path: string | undefined): Promise<string | undefined> {
  if (path === undefined) return stdin === '' ? undefined : stdin;
  const full = fs.resolvePath(cwd, path);
  return (await fs.exists(full)) ? fs.readFile(full) : undefined;
}

async function write(io: CommandIo, { values, switches }: Options, text: string): Promise<number> {
  const path = values.get('-out');
  if (switches.has('-noout')) return 0;
  if (path === undefined) io.stdout(text);
  else await io.fs.writeFile(io.fs.resolvePath(io.cwd, path), text);
  return 0;
}
