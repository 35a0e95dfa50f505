/** What a new shell on a machine begins with. */
import type { Gateway } from '../gateway/gateway.ts';

/** Of interactive shells. Most Kubernetes administrators use `k`. */
export const ALIASES: ReadonlyMap<string, string> = new Map([['k', 'kubectl']]);

/** The variables that root's ~/.bashrc exports, which bash also reads for `ssh NODE command`. */
export function bashrcExports(gateway: Gateway, host: string): [string, string][] {
  return linesOf(gateway, host).flatMap((line) => {
    const [, name, , value = ''] = PLAIN_EXPORT.exec(line) ?? [];
    return name === undefined ? [] : [[name, value]];
  });
}

/** Whether ~/.bashrc has commands that only `source` runs. */
export function hasUnreadLines(gateway: Gateway, host: string): boolean {
  return linesOf(gateway, host).some((line) => !/^\s*(#|$)/.test(line) && !PLAIN_EXPORT.test(line));
}

/** Its value needs no expansion. */
const PLAIN_EXPORT = /^export ([A-Za-z_]\w*)=(?=['"]|\S*$)(['"]?)([^'"$`\\]*)\2$/;

function linesOf(gateway: Gateway, host: string): readonly string[] {
  return (gateway.world.kernel.state.hosts.get(host)?.files.get('/root/.bashrc')?.content ?? '').split('\n');
}

export function startEnvironment(gateway: Gateway, host: string, user: string): Map<string, string> {
  return new Map(
    Object.entries({
      HOME: '/root',
      PATH: '/usr/local/bin:/usr/bin:/bin',
      PWD: '/root',
      USER: user,
      LOGNAME: user,
      SHELL: '/bin/bash',
      TERM: 'xterm-256color',
      HOSTNAME: host,
      EDITOR: 'editor',
      LANG: 'C.UTF-8',
      ...Object.fromEntries(bashrcExports(gateway, host)),
    }),
  );
}
