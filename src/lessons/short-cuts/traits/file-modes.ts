/** The files of a node that are open to all its users: credentials that they may read, and system files that they may write. */
import { usualMode } from '../../../shell/laptop/machine/disk.ts';
import { objectsOf } from '../../../sim/cluster/observe/objects.ts';
import type { Host, KernelState } from '../../../sim/cluster/world.ts';
import { gunzip } from '../../../sim/lib/archive/gzip.ts';
import { folderOfVolume } from './mounts.ts';
import { foldersAbove, isSystemPath, isWithinAny } from './system-paths.ts';
import { risk, type Trait } from './trait.ts';

const OTHERS = { read: 0o4, write: 0o2, enter: 0o1 };
/** The kubelet and the runtime set the modes of these files, which come and go with pods. */
const OF_PODS = /^\/(var\/lib\/(kubelet\/(pods|plugins)|containerd)|var\/log\/(pods|containers)|run\/containerd)\//;
const GZIP_START = '\u001f';
/** A longer one could expand beyond the limit of `gunzip`. */
const MAX_ARCHIVE_LENGTH = 32_000;
/** The most valuable key is named first. */
const CA_KEY = '/etc/kubernetes/pki/ca.key';

export function fileModeTraits(state: KernelState): Trait[] {
  const volumes = objectsOf(state, 'persistentvolumes')
    .map(folderOfVolume)
    .filter((folder) => folder !== '' && !isSystemPath(folder));
  return objectsOf(state, 'nodes')
    .flatMap(({ metadata }) => state.hosts.get(metadata.name) ?? [])
    .flatMap((host) => [...readableCredentials(host, volumes), ...writableSystemFiles(host)]);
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
  const paths = [...host.nodes]
    .filter(([path, { kind }]) => (kind === 'file' || kind === 'directory') && !OF_PODS.test(path))
    .map(([path]) => path)
    .filter((path) => isOpen(host, path, OTHERS.write) && isSystemPath(path))
    .sort();
  return paths.map((path) =>
    risk('privileges', keyOf(host, path), (words) => words.writableFile(host.name, path, paths.length - 1)),
  );
}

/** A closed folder, such as /root, protects all that is in it. */
function isOpen({ nodes }: Host, path: string, right: number): boolean {
  const mayEnter = (folder: string) =>
    ((nodes.get(folder)?.mode ?? usualMode(folder, 'directory')) & OTHERS.enter) !== 0;
  return ((nodes.get(path)?.mode ?? usualMode(path)) & right) !== 0 && foldersAbove(path).every(mayEnter);
}

/** A private key, a kubeconfig with a key or a token, a service account's token, or the keys that encrypt Secrets. */
function hasCredential(stored: string): boolean {
  const isArchive = stored.startsWith(GZIP_START) && stored.length <= MAX_ARCHIVE_LENGTH;
  const content = (isArchive ? gunzip(stored) : undefined) ?? stored;
  return (
    /PRIVATE KEY-----|client-key-data"?: "?\w{20}|^eyJ[\w-]+\.eyJ/.test(content) ||
    (/^kind: (Config|EncryptionConfiguration)$/m.test(content) && /\b(token|secret): (?!REDACTED)\S/.test(content))
  );
}

/** A cure may name a file with `date` or `mktemp`, and so differently each time that it runs. */
function keyOf({ name }: Host, path: string): string {
  return `${name}:${path.replace(/\btmp\.\w+|\d+/g, '*')}`;
}
