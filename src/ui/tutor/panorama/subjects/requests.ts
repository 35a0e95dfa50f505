/** The requests of a client pod, read from its log on its node, so that they are known also while the API is down. */
import { visitorsLog } from '../../../../lessons/incidents/system-world.ts';
import type { World } from '../../../../sim/cluster/world.ts';
import type { Requests } from '../panorama.ts';

const maxShown = 200;

/** @param pod  `NAMESPACE/NAME`, `NAME`, or `laptop` for the visitors of an incident. Its log has one line per request, which begins with `ok` or `failed` */
export function requestsOf(world: World, pod: string): Requests {
  const directory = `/var/log/pods/${pod.includes('/') ? pod.replace('/', '_') : `default_${pod}`}_`;
  const ofPod = [...world.kernel.state.hosts.values()].flatMap(({ logs: own }) =>
    [...own].flatMap(([name, log]) => (name.startsWith(directory) ? [log] : [])),
  );
  const logs = pod === 'laptop' ? [...ofPod, visitorsLog(world)] : ofPod;
  const lines = logs
    .flatMap((log) => log.slice(-maxShown))
    .sort((a, b) => a.at - b.at)
    .flatMap(({ text }) => {
      const [, outcome, caption = ''] = /^(ok|failed)\b *(.*)/.exec(text) ?? [];
      return outcome ? { isAnswered: outcome === 'ok', caption } : [];
    });
  return {
    name: pod.slice(pod.indexOf('/') + 1),
    answered: lines.slice(-maxShown).map(({ isAnswered }) => isAnswered),
    count: logs.reduce((sum, log) => sum + log.length, 0),
    caption: lines.at(-1)?.caption ?? '',
  };
}
