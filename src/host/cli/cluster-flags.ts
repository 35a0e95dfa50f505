/** Reads `--cluster` and `--with-secrets`. */

import type { ClusterSpec } from '../../sim/cluster/world.ts';
import { decideLanguage } from '../../ui/words/decide-language.ts';
import { clusterFor } from '../library/cluster-for.ts';
import type { CommandContext } from './command.ts';
import type { Parsed } from './flags.ts';

/**
 * For a dump, prints to stderr what its copy lacks.
 * @param startMs  when the copy of a dump boots
 * @returns        the cluster, or an error message
 */
export function clusterFromFlags(
  { values, switches }: Parsed,
  { environment, stderr }: CommandContext,
  startMs?: number,
): ClusterSpec | string {
  return clusterFor(values.get('cluster') ?? 'small', {
    startMs,
    withSecrets: switches.has('with-secrets'),
    language: decideLanguage(values.get('lang'), environment),
    onDump: collectGarbageSooner,
    onNotice: (notice) => stderr.write(notice),
    onWarning: (warning) => stderr.write(`k8s-descompuesto: ${warning}\n`),
  });
}

/** By default, V8 lets the heap grow to four times what is in use. With a large dump, that is most of the process's memory. */
function collectGarbageSooner(): void {
  process.getBuiltinModule('node:v8').setFlagsFromString('--heap-growing-percent=30');
}
