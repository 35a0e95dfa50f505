/** Apart from `crash-report.ts`, because the first frame must not load the simulation. */

import type { Crash } from '../../sim/cluster/world.ts';
import { WHERE_TO_REPORT } from '../../sim/lib/project-address.ts';

/** @param repro  how to reproduce it */
export function crashText({ process, at, error }: Crash, repro: string): string {
  return `k8s-descompuesto: this is our bug, sorry: ${process} failed ${(at / 1e6).toFixed(3)} s after the cluster was made. Only that process ended: ${error}\nPlease report it ${WHERE_TO_REPORT} with what makes it happen again: ${repro}\n`;
}
