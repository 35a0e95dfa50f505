/** Where the shell is, as its prompt tells, and how to get to where a command belongs. */

export const LAPTOP = 'laptop';
export const HOME = '/root';
/** bash's prompt for the rest of an unfinished command (PS2). */
export const continuedPrompt = '> ';
/** The prompt of a shell, unlike that of a program such as psql, which has its own `help` and `quit`. */
export const shellPrompt = /(^|@.*|:[~/]\S*| |^(ba)?sh-[\d.]+)[$#] $/;

export type Place =
  | { readonly kind: 'machine'; readonly host: string; readonly directory: string }
  /** `program`: something other than a shell reads the lines. */
  | { readonly kind: 'container' | 'program' };

export function placeOf(prompt: string, machines: readonly string[]): Place {
  if (!shellPrompt.test(prompt)) return { kind: 'program' };
  const [, host = '', directory = ''] = /@([^:]+):(.*)[$#] $/.exec(prompt) ?? [];
  return host === LAPTOP || machines.includes(host) ? { kind: 'machine', host, directory } : { kind: 'container' };
}

/** @returns the machine on which a line runs, which may be the target of its `ssh`, and the command there */
export function targetOf(line: string, place: Place): { readonly host: string | undefined; readonly command: string } {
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
export function wayTo(host: string | undefined, place: Place): string | undefined {
  if (host === undefined || place.kind === 'program') return undefined;
  if (place.kind !== 'machine') return 'exit';
  if (place.host === host) return undefined;
  return place.host === LAPTOP ? `ssh ${host}` : 'exit';
}
