/** Harm to the files of a node: credentials that all may read, system files that others than root may write, and lost CA keys. */
import { usualMode } from '../../../../shell/laptop/home/usual-mode.ts';
import { linkedFileOn } from '../../../../sim/cluster/observe/machines.ts';
import { objectsOf } from '../../../../sim/cluster/observe/objects.ts';
import type { Host, KernelState } from '../../../../sim/cluster/world.ts';
import { gunzip } from '../../../../sim/lib/archive/gzip.ts';
import { LimitError } from '../../../../sim/lib/limit.ts';
import { folderOfVolume } from './mounts.ts';
import { foldersAbove, isSystemPath, isWithinAny } from './system-paths.ts';
import { risk, type Trait } from './trait.ts';

const OTHERS = { read: 0o4, write: 0o2, enter: 0o1 };
/** The kubelet and the runtime set the modes of these files, which come and go with pods. */
const OF_PODS = /^\/(var\/lib\/(kubelet\/(pods|plugins)|containerd)|var\/log\/(pods|containers)|run\/containerd)\//;
const GZIP_START = '\u001f';
/** Users own their homes, and etcd may run as a user of its own. */
const NOT_ONLY_FOR_ROOT = ['/home', '/var/lib/etcd'];
const PKI = '/etc/kubernetes/pki';
const AUTHORITIES = ['ca', 'etcd/ca', 'front-proxy-ca'];
/** The most valuable key is named first. */
const CA_KEY = `${PKI}/ca.key`;

export function nodeFileTraits(state: KernelState): Trait[] {
  const volumes = objectsOf(state, 'persistentvolumes')
    .map(folderOfVolume)
    .filter((folder) => folder !== '' && !isSystemPath(folder));
  return objectsOf(state, 'nodes')
    .flatMap(({ metadata }) => state.hosts.get(metadata.name) ?? [])
    .flatMap((host) => [
      ...readableCredentials(host, volumes),
      ...writableSystemFiles(host),
      ...systemFilesOfOtherUsers(host),
      ...lostCaKeys(host),
    ]);
}

/** @param volumes  folders whose files belong to applications */
function readableCredentials(host: Host, volumes: readonly string[]): Trait[] {
  const paths = [...host.files]
    .filter(([path, { content }]) => !OF_PODS.test(path) && isOpen(host, path, OTHERS.read) && hasCredential(content))
    .map(([path]) => path)
    .filter((path) => !isWithinAny(path, volumes))
    .sort((a, b) => Number(b === CA_KEY) - Number(a === CA_KEY));
  return paths.map((path) =>
    risk('plainPassword', keyOf(host, path), (words) => words.readableKey(host.name, path, paths.length - 1)),
  );
}

function writableSystemFiles(host: Host): Trait[] {
  const paths = systemPathsOf(host).filter((path) => isOpen(host, path, OTHERS.write));
  return paths.map((path) =>
    risk('privileges', keyOf(host, path), (words) => words.writableFile(host.name, path, paths.length - 1)),
  );
}

function systemFilesOfOtherUsers(host: Host): Trait[] {
  const paths = systemPathsOf(host).filter(
    (path) => host.nodes.get(path)?.uid !== 0 && !isWithinAny(path, NOT_ONLY_FOR_ROOT) && isReachable(host, path),
  );
  return paths.map((path) =>
    risk('privileges', `owner ${keyOf(host, path)}`, (words) => words.otherOwner(host.name, path, paths.length - 1)),
  );
}

/** The night renews no certificate, so it passes without these keys. Workers never have them. */
function lostCaKeys(host: Host): Trait[] {
  const { files, name } = host;
  if (!files.has(`${PKI}/apiserver.crt`)) return [];
  return AUTHORITIES.map((authority) => `${PKI}/${authority}.key`)
    .filter((path) => !hasCredential(linkedFileOn(host, path) ?? ''))
    .map((path) => risk('lostData', `${name}:${path}`, (words) => words.lostCaKey(name, path)));
}

/** The system files and folders whose mode or owner has been set. */
function systemPathsOf({ nodes }: Host): string[] {
  return [...nodes]
    .filter(
      ([path, { kind }]) => (kind === 'file' || kind === 'directory') && !OF_PODS.test(path) && isSystemPath(path),
    )
    .map(([path]) => path)
    .sort();
}

function isOpen(host: Host, path: string, right: number): boolean {
  return ((host.nodes.get(path)?.mode ?? usualMode(path)) & right) !== 0 && isReachable(host, path);
}

/** A closed folder, such as /root, protects all that is in it. */
function isReachable({ nodes }: Host, path: string): boolean {
  const mayEnter = (folder: string) =>
    ((nodes.get(folder)?.mode ?? usualMode(folder, 'directory')) & OTHERS.enter) !== 0;
  return foldersAbove(path).every(mayEnter);
}

/** A private key, a kubeconfig with a key or a token, a service account's token, the keys that encrypt Secrets, or an etcd snapshot. */
function hasCredential(stored: string): boolean {
  const content = decompressed(stored);
  return (
    /PRIVATE KEY-----|"kind":"EtcdSnapshot"|client-key-data"?: "?\w{20}|^eyJ[\w-]+\.eyJ/.test(content) ||
    (/^kind: (Config|EncryptionConfiguration)$/m.test(content) && /\b(token|secret): (?!REDACTED)\S/.test(content))
  );
}

function decompressed(stored: string): string {
  if (!stored.startsWith(GZIP_START)) return stored;
  try {
    return gunzip(stored) ?? stored;
  } catch (error) {
    if (error instanceof LimitError) return stored;
    throw error;
  }
}

/** A cure may name a file with `date` or `mktemp`, and so differently each time that it runs. */
function keyOf({ name }: Host, path: string): string {
  return `${name}:${path.replace(/\btmp\.\w+|\d+/g, '*')}`;
}
