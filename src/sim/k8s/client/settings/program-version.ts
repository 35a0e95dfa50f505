/** Finds the release of a component, which decides the gates and flags that it accepts. */
import type { Io } from '../../../kernel/io.ts';
import { text } from '../../../lib/fields.ts';
import type { FlagTable } from '../../../lib/flags/flag-table.ts';
import { installedVersion } from '../../../lib/linux/packages.ts';
import { memoByText } from '../../../lib/memo.ts';
import { isKnownTo } from '../../../lib/versions/releases.ts';

/** @param config  that of the process @returns '' outside a container */
export function imageTagOf(config: unknown): string {
  return text(config, 'tag');
}

/** A component in a container has the version of its image, and a binary on a machine has that of the machine's kubelet. */
export function programVersion(imageTag: string, { readFile }: Pick<Io, 'readFile'>): string {
  return /^v\d+\.\d+\.\d+$/.test(imageTag) ? imageTag : installedVersion(readFile, 'kubelet');
}

/** @param all  the flags of all releases @returns for a version, those that it knows */
export function flagsByVersion(all: FlagTable): (version: string) => FlagTable {
  return memoByText(20, (version) =>
    Object.fromEntries(Object.entries(all).filter(([name]) => isKnownTo(version, `--${name}`))),
  );
}
