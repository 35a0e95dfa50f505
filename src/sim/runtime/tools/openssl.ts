/** The parts of `openssl` that scripts in containers use: certificates, random numbers and checksums. */

import { md5, sha1 } from '@noble/hashes/legacy.js';
import { sha256, sha512 } from '@noble/hashes/sha2.js';
import { base64ToBytes, bytesToBase64 } from '../../api/base64.ts';
import { bytesOf, textOf } from '../../api/bytes.ts';
import { parseCertificates, verify } from '../../api/certificate.ts';
import { certificatePart, nameText, pemOf, serverText } from '../../api/certificate-text.ts';
import { checkLimit } from '../../api/limit.ts';
import { readText } from '../shell/files.ts';
import { read, write } from '../shell/streams.ts';
import type { Run, Wait } from '../shell/task.ts';
import { INPUT, type Tool } from '../shell/tool.ts';
import type { Fetch, FetchResult } from './http-client.ts';
import { fail, notSimulated } from './options.ts';

interface Working {
  readonly command: string;
  readonly args: readonly string[];
  /** Standard input, if it reads that. */
  text: string;
  fetch: Fetch | undefined;
}

/** @param serverName  the name for which the server chooses its certificate */
type Connect = (run: Run, host: string, port: number, serverName: string) => Fetch;

/** Options that take a value. */
const WITH_VALUE =
  /^-(in|out|inform|outform|ext|checkend|nameopt|certopt|connect|servername|CAfile|CApath|cert|key|starttls|alpn|verify|verify_hostname|proxy|host|port|hmac|untrusted|A)$/;

function optionValue(args: readonly string[], name: string): string | undefined {
  const at = args.indexOf(name);
  return at < 0 ? undefined : args[at + 1];
}

/** Arguments that are neither options nor their values. */
function wordsOf(args: readonly string[]): string[] {
  return args.filter((arg, index) => !arg.startsWith('-') && !WITH_VALUE.test(args[index - 1] ?? ''));
}

const DIGESTS: Readonly<Record<string, readonly [name: string, digest: (bytes: Uint8Array) => Uint8Array]>> = {
  md5: ['MD5', md5],
  sha1: ['SHA1', sha1],
  sha256: ['SHA2-256', sha256],
  sha512: ['SHA2-512', sha512],
};

const VERSION = 'OpenSSL 3.5.1 1 Jul 2025 (Library: OpenSSL 3.5.1 1 Jul 2025)\n';

/** @param connect  starts a request for the certificate of a server */
export function opensslTool(connect: Connect): Tool<Working> {
  return {
    start(run, [command = '', ...args]) {
      switch (command) {
        case 'version':
          write(run, VERSION);
          return 0;
        case 'rand':
          return random(run, args);
        case 's_client': {
          const target =
            optionValue(args, '-connect') ??
            wordsOf(args)[0] ??
            `${optionValue(args, '-host')}:${optionValue(args, '-port')}`;
          const [, host = '', port = ''] = /^\[?(.*?)\]?:(\d+)$/.exec(target) ?? [];
          if (host === '') return fail(run, `s_client: -connect argument or target parameter malformed or ambiguous`);
          return {
            command,
            args,
            text: '',
            fetch: connect(run, host, Number(port), optionValue(args, '-servername') ?? host),
          };
        }
        case 'verify':
          return verifyFiles(run, args);
        case 'x509':
          if (args.includes('-req')) return notSimulated(run, 'openssl x509 -req in a container');
          return { command, args, text: '', fetch: undefined };
        case 'base64':
        case 'enc':
        case 'dgst':
        case 'md5':
        case 'sha1':
        case 'sha256':
        case 'sha512':
          return { command, args, text: '', fetch: undefined };
        default:
          return notSimulated(run, `openssl ${command} in a container`);
      }
    },
    go(run, state) {
      if (state.fetch !== undefined) {
        const { result } = state.fetch;
        return result === undefined ? { k: 'fetch', fetch: state.fetch } : showServer(run, state.args, result);
      }
      const wait = readInput(run, state);
      if (wait !== undefined) return wait;
      if (state.command === 'x509') return showCertificate(run, state.args, state.text);
      return state.command === 'enc' || state.command === 'base64' ? encode(run, state) : digest(run, state);
    },
  };
}

/** Reads standard input if no file is given. @returns what to wait for */
function readInput(run: Run, state: Working): Wait | undefined {
  const { command, args } = state;
  const isFile =
    optionValue(args, '-in') !== undefined || (command !== 'x509' && command !== 'enc' && wordsOf(args).length > 0);
  for (let text = isFile ? undefined : read(run); text !== undefined; text = read(run)) {
    if (text === null) return INPUT;
    state.text += text;
  }
  return undefined;
}

export const MOST_RANDOM_BYTES = 1_000_000;

function random(run: Run, args: readonly string[]): number {
  const count = Number(wordsOf(args)[0] ?? 0);
  checkLimit(count, MOST_RANDOM_BYTES, 'bytes in openssl rand');
  const bytes = Uint8Array.from({ length: count }, () => Math.floor(run.io.random() * 256));
  if (args.includes('-hex')) write(run, `${hexOf(bytes)}\n`);
  else if (args.includes('-base64')) write(run, bytesToBase64(bytes).replace(/.{1,64}/g, '$&\n'));
  else write(run, textOf(bytes));
  return 0;
}

function hexOf(bytes: Uint8Array): string {
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');
}

function encode(run: Run, { args, command, text }: Working): number {
  if (command === 'enc' && !args.includes('-base64') && !args.includes('-a'))
    return notSimulated(run, `openssl enc ${args.join(' ')}`);
  const file = optionValue(args, '-in');
  const given = file === undefined ? text : (readText(run, file) ?? '');
  if (args.includes('-d')) {
    const bytes = base64ToBytes(given.replace(/\s+/g, ''));
    write(run, bytes === undefined ? '' : textOf(bytes));
  } else {
    const encoded = bytesToBase64(bytesOf(given));
    write(run, args.includes('-A') ? encoded : encoded.replace(/.{1,64}/g, '$&\n'));
  }
  return 0;
}

function digest(run: Run, { args, command, text }: Working): number {
  const kind =
    command === 'dgst'
      ? (args.map((arg) => arg.slice(1)).find((arg) => DIGESTS[arg] !== undefined) ?? 'sha256')
      : command;
  if (args.includes('-hmac') || args.includes('-sign')) return notSimulated(run, 'openssl dgst with a key');
  const [name, compute] = DIGESTS[kind]!;
  const files = wordsOf(args);
  let status = 0;
  for (const file of files.length === 0 ? [undefined] : files) {
    const content = file === undefined ? text : readText(run, file);
    if (content === undefined) {
      status = fail(run, `${file}: No such file or directory`);
      continue;
    }
    const sum = hexOf(compute(bytesOf(content)));
    write(run, args.includes('-r') ? `${sum} *${file ?? 'stdin'}\n` : `${name}(${file ?? 'stdin'})= ${sum}\n`);
  }
  return status;
}

function showCertificate(run: Run, args: readonly string[], input: string): number {
  const file = optionValue(args, '-in');
  const text = file === undefined ? input : readText(run, file);
  if (text === undefined) {
    write(run, `Could not open file or uri for loading certificate from ${file}: No such file or directory\n`, 2);
    return fail(run, 'Unable to load certificate');
  }
  const [certificate] = parseCertificates(text);
  if (certificate === undefined) {
    write(run, `Could not read certificate from ${file ?? '<stdin>'}\n`, 2);
    return fail(run, 'Unable to load certificate');
  }
  const pem = pemOf(text);
  for (const [index, arg] of args.entries()) {
    if (WITH_VALUE.test(args[index - 1] ?? '') || (arg === '-sha256' && !args.includes('-fingerprint'))) continue;
    if (arg === '-fingerprint' && args.includes('-sha256')) continue;
    write(run, certificatePart(arg === '-ext' ? `-ext ${args[index + 1] ?? ''}` : arg, certificate, pem) ?? '');
  }
  const seconds = optionValue(args, '-checkend');
  const expires = seconds !== undefined && certificate.notAfter < run.io.wallMs() + Number(seconds) * 1_000;
  if (seconds !== undefined) write(run, `Certificate will ${expires ? '' : 'not '}expire\n`);
  if (!args.includes('-noout')) write(run, pem);
  return expires ? 1 : 0;
}

function rootsOf(run: Run, args: readonly string[]): string {
  return readText(run, optionValue(args, '-CAfile') ?? '/etc/ssl/certs/ca-certificates.crt') ?? '';
}

function showServer(run: Run, args: readonly string[], { status, err = '', certificate }: FetchResult): number {
  if (status !== 0) {
    write(run, err, 2);
    return status;
  }
  if (certificate === undefined) {
    write(run, 'CONNECTED(00000003)\n---\nno peer certificate available\n---\n');
    return fail(run, 'error:0A00010B:SSL routines:tls_validate_record_header:wrong version number');
  }
  const isBrief = args.includes('-brief') || args.includes('-quiet');
  const shown = serverText(certificate, {
    roots: rootsOf(run, args),
    nowMs: run.io.wallMs(),
    showsAll: args.includes('-showcerts'),
  });
  write(run, shown.err, 2);
  if (shown.code !== 0 && args.includes('-verify_return_error')) return 1;
  write(run, isBrief ? '' : shown.out);
  write(run, 'DONE\n', 2);
  return 0;
}

function verifyFiles(run: Run, args: readonly string[]): number {
  let status = 0;
  for (const path of wordsOf(args)) {
    const text = readText(run, path) ?? '';
    const problem = verify(text, { roots: rootsOf(run, args), nowMs: run.io.wallMs() });
    if (problem === undefined) {
      write(run, `${path}: OK\n`);
      continue;
    }
    const [code, why] = problem.includes('expired')
      ? [10, 'certificate has expired']
      : [20, 'unable to get local issuer certificate'];
    const subject = parseCertificates(text)[0]?.subject;
    if (subject !== undefined) write(run, `${nameText(subject)}\n`, 2);
    write(run, `error ${code} at 0 depth lookup: ${why}\n`, 2);
    status = fail(run, `error ${path}: verification failed`, 2);
  }
  return status;
}
