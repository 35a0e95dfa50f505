/** Explains a node that evicts pods and takes no new ones, because it has run out of disk or memory. */

import { latest } from '../../../../sim/diagnosis/finding.ts';
import { machineRef } from '../../../../sim/diagnosis/refs.ts';
import type { Node } from '../../../../sim/k8s/api/types.ts';
import { isKubeletConfigFile, lastChangeToFile, lastMachineFault } from '../../changes/past-inputs.ts';
import { type Finding, finding, type Investigation, processOf } from '../../core/finding.ts';
import { isLow, whoTakesMemory } from '../memory/memory.ts';

const LARGE_FILE_BYTES = 2 ** 30;

export function whyPressure(context: Investigation, host: string, node: Node): Finding | undefined {
  const pressure = node.status?.conditions?.find(({ type, status }) => type.endsWith('Pressure') && status === 'True');
  if (pressure === undefined) return undefined;
  const files = context.state.hosts.get(host)?.files;
  const isLarge = (path: string) => (files?.get(path)?.size ?? 0) >= LARGE_FILE_BYTES;
  const isMemory = pressure.type === 'MemoryPressure';
  const transitionMs = processOf(context, host, 'kubelet')?.memory.config?.pressureTransitionMs;
  const isOver = transitionMs !== undefined && !isLow(context, host, isMemory ? 'memory' : 'ephemeral-storage');
  return finding(
    {
      kind: 'nodePressure',
      subject: machineRef(host),
      error: pressure.message ?? pressure.type,
      condition: pressure.type,
      lingerSeconds: isOver ? transitionMs / 1_000 : undefined,
    },
    ...(isMemory ? whoTakesMemory(context, host) : []),
    latest(
      lastMachineFault(context, host),
      lastChangeToFile(context, host, (path) => isLarge(path) || isKubeletConfigFile(path)),
    ),
  );
}
