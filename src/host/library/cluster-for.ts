/** Reads the value of `--cluster` and of the option `cluster`: a name, a cluster file, or the dump of a real cluster. */

import { createHash } from 'node:crypto';
import { statSync } from 'node:fs';
import { relative } from 'node:path';
import { copyCluster } from '../../sim/cluster/copy/copy.lazy.ts';
import type { CopyOptions } from '../../sim/cluster/copy/copy-cluster.ts';
import { type DumpFolder, isDump } from '../../sim/cluster/copy/read-dump.ts';
import { type ClusterSpec, NAMED_CLUSTERS, parseClusterSpec } from '../../sim/cluster/world.ts';
import { didYouMean } from '../../sim/lib/schema/did-you-mean.ts';
import { formatSchemaError } from '../../sim/lib/schema/yaml-position.ts';
import { readSettings } from '../../sim/lib/yaml/settings.ts';
import { attempt } from '../nodejs/attempt.ts';
import { objectFilesAt } from '../nodejs/object-files.ts';
import { readText } from '../nodejs/read-text.ts';
import { isSystemError } from '../nodejs/system-error.ts';

export interface DumpOptions extends CopyOptions {
  /** Called before a dump is copied. */
  readonly onDump?: () => void;
  /** Gets the short notice about what the copy lacks. */
  readonly onNotice?: (notice: string) => void;
  /** Gets a sentence for each field of a cluster file that has no effect. */
  readonly onWarning?: (warning: string) => void;
}

/** @returns the cluster, or an error message */
export function clusterFor(nameOrFile: string, options: DumpOptions = {}): ClusterSpec | string {
  const read = contentOf(nameOrFile);
  if (typeof read === 'string') return read;
  const { content } = read;
  if (typeof content === 'string' && !isDump(content)) return specOf(content, nameOrFile, options);
  options.onDump?.();
  const copy = copyCluster(content, options);
  if (!copy.ok) return `${nameOrFile}: ${copy.errors.join('; ')}.`.replace(/\?\.$/, '?');
  options.onNotice?.(copy.notice);
  return copy.spec;
}

/**
 * The cluster as a lesson's `world.cluster` has it. The comments of a file are left out, because an audience gets this text.
 * @returns an error message; undefined for a dump
 */
export function clusterTextFor(
  nameOrFile: string,
  onWarning: (warning: string) => void,
): { readonly text: string } | string | undefined {
  const read = contentOf(nameOrFile);
  if (typeof read === 'string') return read;
  const { content } = read;
  if (typeof content !== 'string' || isDump(content)) return undefined;
  const spec = specOf(content, nameOrFile, { onWarning });
  if (typeof spec === 'string') return spec;
  const settings = readSettings(content);
  const value = (settings.ok && settings.value) || {};
  return { text: typeof value === 'string' ? value : JSON.stringify(value) };
}

/** Changes when the file does. @returns undefined if it cannot be read, or only once, as a pipe */
export function checksumOfCluster(nameOrFile: string): string | undefined {
  const isPipe = attempt(() => statSync(nameOrFile).isFIFO()) === true;
  const read = isPipe ? '' : contentOf(nameOrFile);
  return typeof read === 'string' ? undefined : createHash('sha256').update(JSON.stringify(read.content)).digest('hex');
}

/** A name is its own content. @returns an error message if there is neither such a name nor such a file */
function contentOf(nameOrFile: string): { readonly content: string | DumpFolder } | string {
  const names = Object.keys(NAMED_CLUSTERS);
  if (names.includes(nameOrFile)) return { content: nameOrFile };
  try {
    return { content: statSync(nameOrFile).isDirectory() ? readFolder(nameOrFile) : readText(nameOrFile) };
  } catch (error) {
    if (!isSystemError(error)) throw error;
    const hint = didYouMean(nameOrFile, names);
    return `there is no cluster and no file ${JSON.stringify(nameOrFile)}${hint || `; clusters are ${names.join(', ')}.`}`;
  }
}

function readFolder(folder: string): DumpFolder {
  return Object.fromEntries(objectFilesAt(folder).map((path) => [relative(folder, path), readText(path)]));
}

function specOf(text: string, name: string, { onWarning }: DumpOptions): ClusterSpec | string {
  const result = parseClusterSpec(text);
  if (!result.ok)
    return result.complaints.map((complaint) => formatSchemaError({ ...complaint, file: name })).join('\n');
  for (const warning of result.warnings) onWarning?.(`${name}: ${warning}.`);
  return result.spec;
}
