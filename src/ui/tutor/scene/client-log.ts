/** The client that a lesson names in `requests` logs a line for each, which begins with `ok` or `failed`. Its node has the log also while the API is down. */
import { visitorsLog } from '../../../lessons/incidents/system-world.ts';
import { partsOfTarget } from '../../../sim/cluster/observe/objects.ts';
import type { World } from '../../../sim/cluster/world.ts';

export interface ClientLog {
  /** Whether each of its last requests was answered, oldest first. */
  readonly answered: readonly boolean[];
  /** The number of lines in its log. */
  readonly count: number;
  readonly lastUs: number;
}

/** @param client  a pod as `NAME` or `NAMESPACE/NAME`, or `laptop` for the visitors of an incident */
export function clientLogOf(world: World, client: string, most: number): ClientLog {
  const logs = client === 'laptop' ? [visitorsLog(world)] : logsOfPod(world, client);
  const lines = logs
    .flatMap((log) => log.slice(-2 * most))
    .filter(({ text }) => /^(ok|failed)\b/.test(text))
    .sort((a, b) => a.at - b.at)
    .slice(-most);
  return {
    answered: lines.map(({ text }) => text.startsWith('ok')),
    count: logs.reduce((sum, log) => sum + log.length, 0),
    lastUs: lines.at(-1)?.at ?? 0,
  };
}

function logsOfPod({ kernel }: World, pod: string) {
  const { namespace, name } = partsOfTarget(`pod/${pod}`);
  return [...kernel.state.hosts.values()].flatMap(({ logs }) =>
    [...logs].flatMap(([path, log]) => (path.startsWith(`/var/log/pods/${namespace}_${name}_`) ? [log] : [])),
  );
}
