/** Reads the logs of pods from their nodes. */
import type { World } from '../../sim/cluster/world.ts';

/** Also of containers that have ended. @param pods  see `logDirectory` */
export function logsOf({ kernel }: World, pods: string) {
  return [...kernel.state.hosts.values()].flatMap((host) =>
    [...host.logs].filter(([name]) => name.startsWith(logDirectory(pods))).map(([, lines]) => lines),
  );
}

export function newestLine(logs: ReturnType<typeof logsOf>): string | undefined {
  const lasts = logs.flatMap((lines) => lines.findLast(({ text }) => text.trim() !== '') ?? []);
  return lasts.sort((a, b) => b.at - a.at)[0]?.text;
}

/** Where the nodes keep the logs of pods with this name prefix: `default/web-`. */
export function logDirectory(pods: string): string {
  return `/var/log/pods/${pods.replace('/', '_')}`;
}
