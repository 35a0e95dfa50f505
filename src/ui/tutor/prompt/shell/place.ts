/** The machine that a command belongs to, and how to get there. */

import { isAtShell, type ShellPlace } from '../../../../shell/laptop/terminals/place.ts';

export const LAPTOP = 'laptop';
export const HOME = '/root';

/** @returns the machine on which a line runs, which may be the target of its `ssh`, and the command there */
export function targetOf(
  line: string,
  place: ShellPlace,
): { readonly host: string | undefined; readonly command: string } {
  const [, host, rest] = /^ssh (?:-t )?(?:\w+@)?([\w.-]+) +['"]?(.*)/.exec(line) ?? [];
  return {
    host: host ?? (place.kind === 'machine' ? place.host : undefined),
    command: (rest ?? line).replace(/^sudo +/, ''),
  };
}

/** @returns the machine of the shell after these lines; undefined inside a container */
export function hostAfter(lines: readonly string[]): string | undefined {
  const hosts: (string | undefined)[] = [LAPTOP];
  for (const line of lines) {
    const [, host] = /^ssh (?:\w+@)?([\w.-]+)$/.exec(line) ?? [];
    if (host !== undefined) hosts.push(host);
    else if (/^sudo (-i|-s|su( -)?)$/.test(line)) hosts.push(hosts.at(-1));
    else if (/^kubectl .* -(it|ti) (.* )?(\/bin\/)?(ba)?sh$/.test(line)) hosts.push(undefined);
    else if (line === 'exit' && hosts.length > 1) hosts.pop();
  }
  return hosts.at(-1);
}

/** @returns the line that leads towards this machine; undefined if the shell is there */
export function wayTo(host: string | undefined, place: ShellPlace): string | undefined {
  if (host === undefined || !isAtShell(place)) return undefined;
  if (place.kind !== 'machine') return 'exit';
  if (place.host === host) return undefined;
  return place.host === LAPTOP ? `ssh ${host}` : 'exit';
}
