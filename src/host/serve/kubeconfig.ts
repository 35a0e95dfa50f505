/** Writes the kubeconfig for real clients. In an existing file, only our own entries change. */

import { isUtf8 } from 'node:buffer';
import { existsSync, readFileSync, statSync } from 'node:fs';
import { dump, YAMLException } from 'js-yaml';
import { decodeCharacters } from '../../platform/decode-text.ts';
import { explainSaveProblem, type SaveProblem } from '../../platform/save-problem.ts';
import { saveFile } from '../nodejs/save-file.ts';
import { isSystemError } from '../nodejs/system-error.ts';
import { ENTRY_NAME } from './context-name.ts';
import { configOf, currentOf, type Entries, entryOf, isBlank, withEntries, withoutEntries } from './kubeconfig-text.ts';

export interface Access {
  /** `https://127.0.0.1:16443` */
  readonly server: string;
  /** PEM texts. */
  readonly ca: string;
  readonly certificate: string;
  readonly key: string;
  /** The path of the key, for an existing kubeconfig that others may read. */
  readonly keyFile?: string;
}

export interface WrittenKubeconfig {
  /**
   * Removes the keys when the cluster ends. A kubeconfig that had other clusters loses our entries, but its current context keeps our name, so that
   * a command meant for the simulation fails and reaches no real cluster. Any other keeps the address of the closed port, because without it
   * kubectl would connect to localhost:8080.
   * @returns the context that was current before ours, if the user now has to choose one; empty if there was none
   */
  retire(): string | undefined;
}

/** Without credentials, kubectl would prompt for a user name and a password. */
const NOBODY = { token: 'the-cluster-has-ended' };

/** Writes the file, or our entries into it. @returns an error message on failure; then the file is unchanged */
export function writeKubeconfig(path: string, access: Access): WrittenKubeconfig | string {
  let old = '';
  let changed: string | undefined;
  let previous = '';
  let hadClusters = false;
  try {
    const bytes = existsSync(path) ? readFileSync(path) : Buffer.alloc(0);
    // The file is written back, so it is not converted like others.
    if (!isUtf8(bytes) || bytes.includes(0))
      return `${path} is in UTF-16 or another encoding than UTF-8, so it stays as it is; save it as UTF-8, or name another file.`;
    old = decodeCharacters(bytes);
    const config = configOf(old);
    if (config === undefined ? !isBlank(old) : (config['kind'] ?? 'Config') !== 'Config')
      return `${path} is there but is no kubeconfig, so it stays as it is; name another file.`;
    previous = previousContext(old);
    hadClusters = hasOtherClusters(config);
    changed = withAccess(old, access, previous, isReadByOthers(path));
  } catch (error) {
    if (!isSystemError(error) && !(error instanceof YAMLException)) throw error;
    return `${path} is there but cannot be read as a kubeconfig, so it stays as it is: ${firstLine(error)}`;
  }
  if (changed === undefined) return `${path} cannot be changed without touching what is yours; name another file.`;
  const problem = save(path, changed);
  if (problem !== undefined) return explainSaveProblem(problem);
  return {
    retire() {
      try {
        const now = readFileSync(path, 'utf8');
        if (serverOf(now) !== access.server) return undefined;
        save(path, (hadClusters ? withoutEntries(now, ENTRY_NAME) : undefined) ?? withoutKeys(now));
        return hadClusters && currentOf(now) === ENTRY_NAME ? previous : undefined;
      } catch {
        // The file was deleted or is no longer writable: nothing to restore.
        return undefined;
      }
    },
  };
}

/** Removes the keys from the kubeconfig of a process that was killed. */
export function retireKubeconfig(path: string): void {
  save(path, withoutKeys(readFileSync(path, 'utf8')));
}

/** Windows has no such permissions. */
function isReadByOthers(path: string): boolean {
  return process.platform !== 'win32' && ((statSync(path, { throwIfNoEntry: false })?.mode ?? 0) & 0o044) !== 0;
}

function withAccess(old: string, access: Access, previous: string, isPublic: boolean): string | undefined {
  const { server, ca, certificate, key, keyFile } = access;
  const cluster = { 'certificate-authority-data': base64(ca), server };
  const ownKey = isPublic && keyFile !== undefined ? { 'client-key': keyFile } : { 'client-key-data': base64(key) };
  const user = { 'client-certificate-data': base64(certificate), ...ownKey };
  if (!isBlank(old)) {
    // Saved in the file, so that it can be named even if this process is killed.
    const extensions = [{ name: ENTRY_NAME, extension: { 'previous-context': previous } }];
    return withEntries(old, { name: ENTRY_NAME, cluster, user, context: { extensions } });
  }
  const name = ENTRY_NAME;
  return `${old}${dump({
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [{ name, cluster }],
    contexts: [{ name, context: { cluster: name, user: name } }],
    'current-context': name,
    users: [{ name, user }],
  })}`;
}

/** The current context before ours. */
function previousContext(text: string): string {
  const current = currentOf(text);
  if (current !== ENTRY_NAME) return current;
  const { context } = (entryOf(text, 'contexts', ENTRY_NAME) ?? {}) as {
    context?: { extensions?: readonly { name?: string; extension?: { 'previous-context'?: string } }[] };
  };
  return context?.extensions?.find(({ name }) => name === ENTRY_NAME)?.extension?.['previous-context'] ?? '';
}

function withoutKeys(text: string): string {
  const cluster = (entryOf(text, 'clusters', ENTRY_NAME)?.['cluster'] ?? {}) as object;
  const entries: Entries = { name: ENTRY_NAME, cluster, user: NOBODY, context: {} };
  const changed = withEntries(text, entries, currentOf(text));
  if (changed !== undefined) return changed;
  const { user } = (entryOf(text, 'users', ENTRY_NAME) ?? {}) as { user?: Readonly<Record<string, unknown>> };
  return text.replaceAll(String(user?.['client-key-data'] ?? '\0'), '');
}

function serverOf(text: string): unknown {
  return (entryOf(text, 'clusters', ENTRY_NAME)?.['cluster'] as { server?: unknown } | undefined)?.server;
}

function hasOtherClusters(config: Readonly<Record<string, unknown>> | undefined): boolean {
  const clusters: unknown = config?.['clusters'];
  return (
    Array.isArray(clusters) &&
    clusters.some((item: { name?: unknown } | null) => (item?.name ?? ENTRY_NAME) !== ENTRY_NAME)
  );
}

function base64(text: string): string {
  return Buffer.from(text).toString('base64');
}

function save(path: string, content: string): SaveProblem | undefined {
  return saveFile(path, content, { mode: 0o600, makesFolders: true });
}

function firstLine(error: unknown): string {
  return error instanceof Error ? (error.message.split('\n')[0] ?? '') : String(error);
}
