/** Reads a component's configuration: the flags it runs with, differing flags in its manifest, and the files it uses. */

import { type Retired, retiredFlags } from '../../../shell/why/retired/then-and-now.ts';
import { parseKubeconfig } from '../../../sim/cluster/observe/machines.ts';
import { type Host, type Kernel, type Process, wallMs } from '../../../sim/cluster/world.ts';
import { type Certificate, parseCertificates, privateKeyIdOf } from '../../../sim/lib/certificates/certificate.ts';

export interface ConfigTab {
  readonly kind: 'config';
  /** File that defines it: a static pod's manifest or a unit file; empty if it is defined by an API object. */
  readonly source: string;
  readonly flags: readonly FlagView[];
  readonly files: readonly FileView[];
}

export interface FlagView {
  readonly name: string;
  readonly value: string;
  /** The manifest's current value if it differs, because the component was not restarted since. */
  readonly written: string | undefined;
  /** Set if the flag was retired. */
  readonly retired?: Retired;
}

export interface FileView {
  readonly path: string;
  readonly kind: 'certificate' | 'key' | 'kubeconfig' | 'missing' | 'text' | 'unreadable';
  /** The server's URL of a kubeconfig, the full text, or why it cannot be read. */
  readonly content: string;
  readonly certificates: readonly CertificateView[];
}

export interface CertificateView {
  readonly subject: string;
  readonly issuer: string;
  readonly isCa: boolean;
  /** By the machine's clock; negative if expired. */
  readonly expiresInUs: number;
}

const manifestOf = (program: string) => `/etc/kubernetes/manifests/${program}.yaml`;
const unitOf = (program: string) => `/usr/lib/systemd/system/${program}.service`;
/** Maximum length of a displayed file, in characters. */
const textLimit = 4_000;

export function configTabOf(kernel: Kernel, host: Host, program: string, process: Process | undefined): ConfigTab {
  const source = [manifestOf(program), unitOf(program)].find((path) => host.files.has(path)) ?? '';
  const written = writtenFlags(host.files.get(manifestOf(program))?.content);
  const running = process ? flagsOf(process.args) : written;
  const names = [...new Set([...running.keys(), ...written.keys()])];
  const flags = names.map((name): FlagView => {
    const value = running.get(name) ?? '';
    const now = written.get(name) ?? '';
    const [retired] = retiredFlags(program, `${name}=${value}`);
    return { name, value, written: written.size === 0 || now === value ? undefined : now, ...(retired && { retired }) };
  });
  const read = (path: string) => (process ? kernel.files.read(process, path) : host.files.get(path)?.content);
  const nowMs = wallMs(kernel.state, host.name);
  const paths = new Set(flags.flatMap(({ value }) => value.split(',').filter((part) => part.startsWith('/'))));
  const files = [...paths].filter((path) => !isDirectory(host, path)).map((path) => fileView(path, read(path), nowMs));
  return { kind: 'config', source, flags, files };
}

function flagsOf(args: readonly string[]): Map<string, string> {
  const flags = new Map<string, string>();
  for (const arg of args) {
    const [name = '', value = 'true'] = splitOnce(arg);
    if (arg.startsWith('-')) flags.set(name, value);
    else flags.set(arg, '');
  }
  return flags;
}

function splitOnce(text: string): string[] {
  const at = text.indexOf('=');
  return at < 0 ? [text] : [text.slice(0, at), text.slice(at + 1)];
}

/** `    - --bind-address=127.0.0.1` */
function writtenFlags(manifest = ''): Map<string, string> {
  const args = [...manifest.matchAll(/^\s*- +(['"]?)(--.+?)\1\s*$/gm)].map(([, , flag = '']) => flag);
  return flagsOf(args);
}

function isDirectory({ files, disks }: Host, path: string): boolean {
  if (files.has(path)) return false;
  if (disks.has(path)) return true;
  for (const name of files.keys()) if (name.startsWith(`${path.replace(/\/$/, '')}/`)) return true;
  return false;
}

function fileView(path: string, content: string | undefined, nowMs: number): FileView {
  const file = (kind: FileView['kind'], text = '', certificates: readonly Certificate[] = []): FileView => ({
    path,
    kind,
    content: text,
    certificates: certificates.map((certificate) => certificateView(certificate, nowMs)),
  });
  if (content === undefined) return file('missing');
  const certificates = parseCertificates(content);
  if (certificates.length > 0) return file('certificate', '', certificates);
  if (privateKeyIdOf(content) !== undefined || content.includes('PRIVATE KEY')) return file('key');
  if (/^kind: Config$/m.test(content)) {
    const parsed = parseKubeconfig(content, path);
    if (!parsed.ok) return file('unreadable', parsed.error);
    const { server, tls } = parsed;
    return file('kubeconfig', server, parseCertificates(tls.certificate ?? ''));
  }
  return file('text', content.slice(0, textLimit));
}

function certificateView({ subject, issuer, isCa, notAfter }: Certificate, nowMs: number): CertificateView {
  return { subject: subject.cn, issuer: issuer.cn, isCa, expiresInUs: (notAfter - nowMs) * 1_000 };
}
