/** The client that a lesson names in `requests` logs a line for each, which begins with `ok` or `failed`. Its node has the log also while the API is down. */
import { visitOf, visitorsLog } from '../../../../lessons/incidents/system-world.ts';
import type { Visit } from '../../../../lessons/texts/strip-block.ts';
import { partsOfTarget } from '../../../../sim/cluster/observe/objects.ts';
import type { World } from '../../../../sim/cluster/world.ts';

export interface ClientLog {
  /** The outcome of each of the client's last requests, oldest first. */
  readonly visits: readonly Visit[];
  /** The number of lines in its log. */
  readonly count: number;
  readonly lastUs: number;
}

export interface ClientLine {
  readonly at: number;
  readonly isAnswered: boolean;
  /** Only the visitors of an incident log how long they have waited. */
  readonly isSlow: boolean;
  /** Each start of a container has its own log. */
  readonly run: number;
}

/** @param client  a pod as `NAME` or `NAMESPACE/NAME`, or `laptop` for the visitors of an incident */
export function clientLogOf(world: World, client: string, most: number): ClientLog {
  const lines = clientLinesOf(world, client, most);
  return {
    visits: lines.map(({ isAnswered, isSlow }) => (isSlow ? 'slow' : isAnswered ? 'ok' : 'failed')),
    count: logsOf(world, client).reduce((sum, log) => sum + log.length, 0),
    lastUs: lines.at(-1)?.at ?? 0,
  };
}

/** Oldest first. */
export function clientLinesOf(world: World, client: string, most: number): ClientLine[] {
  return logsOf(world, client)
    .flatMap((log, run) =>
      log
        .slice(-2 * most)
        .filter(({ text }) => /^(ok|failed)\b/.test(text))
        .map(({ at, text }) => ({
          at,
          isAnswered: text.startsWith('ok'),
          isSlow: client === 'laptop' && visitOf(text) === 'slow',
          run,
        })),
    )
    .sort((a, b) => a.at - b.at)
    .slice(-most);
}

export function failuresLoggedBy(world: World, client: string, sinceUs: number): number {
  const isFailure = ({ at, text }: { at: number; text: string }) => at >= sinceUs && /^failed\b/.test(text);
  return logsOf(world, client).reduce((sum, log) => sum + log.filter(isFailure).length, 0);
}

function logsOf(world: World, client: string) {
  if (client === 'laptop') return [visitorsLog(world)];
  const directory = directoryOf(client);
  return [...world.kernel.state.hosts.values()].flatMap(({ logs }) =>
    [...logs].flatMap(([path, log]) => (path.startsWith(directory) ? [log] : [])),
  );
}

function directoryOf(pod: string): string {
  const { namespace, name } = partsOfTarget(`pod/${pod}`);
  return `/var/log/pods/${namespace}_${name}_`;
}
