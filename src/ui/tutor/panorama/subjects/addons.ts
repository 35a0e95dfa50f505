/** The add-ons: the workloads in the namespaces of the system. */
import { isOver } from '../../../../sim/cluster/observe/objects.ts';
import type { Card } from '../panorama.ts';
import { isOfSystem } from '../tiles.ts';
import { card, good, idOf, off, type PictureContext, targetOf, warning } from './context.ts';
import { groupOf, podState, workloadsIn } from './workloads.ts';

export function addonCards(context: PictureContext): Card[] {
  const { isSecret, words } = context;
  return workloadsIn(context)
    .filter(({ kind, metadata }) => !kind.endsWith('Job') && isOfSystem(metadata.namespace ?? ''))
    .map((workload) => {
      const key = targetOf(workload);
      const pods = groupOf(context, key).pods.filter((pod) => !isOver(pod) && !pod.metadata.deletionTimestamp);
      const ready = pods.filter((pod) => podState(context, pod).health === 'good').length;
      const state =
        pods.length === 0
          ? { ...off(words.removed), isRemoved: true }
          : ready < pods.length
            ? warning(words.readyOf(ready, pods.length))
            : good(words.pods(ready));
      return card('tag', '', workload.metadata.name, { key, id: idOf(workload), ...(!isSecret && state) });
    });
}
