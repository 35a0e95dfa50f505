/** Reads the value of `--cluster` and of the option `cluster`: a name, a cluster file, or the dump of a real cluster. */
import { readFileSync } from 'node:fs';
import { didYouMean } from '../lessons/did-you-mean.ts';
import { decodeText } from '../node/decode-text.ts';
import { type CopyOptions, copyCluster } from '../sim/copy/copy-cluster.ts';
import { isDump } from '../sim/copy/read-dump.ts';
import { type ClusterSpec, NAMED_CLUSTERS, parseClusterSpec } from '../sim/world.ts';

export interface DumpOptions extends CopyOptions {
  /** Gets the short notice about what the copy lacks. */
  readonly onNotice?: (notice: string) => void;
}

/** @returns the cluster, or an error message */
export function clusterFor(nameOrFile: string, options: DumpOptions = {}): ClusterSpec | string {
  const names = Object.keys(NAMED_CLUSTERS);
  if (names.includes(nameOrFile)) return specOf(nameOrFile, nameOrFile);
  let text: string;
  try {
    text = decodeText(readFileSync(nameOrFile));
  } catch {
    const hint = didYouMean(nameOrFile, names);
    return `there is no cluster and no file ${JSON.stringify(nameOrFile)}${hint || `; clusters are ${names.join(', ')}.`}`;
  }
  if (!isDump(text)) return specOf(text, nameOrFile);
  const copy = copyCluster(text, options);
  if (!copy.ok) return `${nameOrFile}: ${copy.errors.join('; ')}.`;
  options.onNotice?.(copy.notice);
  return copy.spec;
}

function specOf(text: string, name: string): ClusterSpec | string {
  const result = parseClusterSpec(text);
  return result.ok ? result.spec : `${name}: ${result.errors.join('; ')}.`;
}
