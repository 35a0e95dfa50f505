/** Tells from a command line that its author has stopped an earlier command with Ctrl-C, although the demo does not say so. */

interface Need {
  readonly port?: string;
  readonly pod?: string;
}

/** Only flags may stand before the verb. */
const PROXY = /\b(?:kubectl|k)(?: +-\S+(?: +[^\s-]\S*)?)* +proxy(?: |$)/;
const PROXY_PORT = '8001';
const LAPTOP_PROGRAM = /(?:^|[\s;&|("'])(?:kubectl|helm|minikube|kind) |^k /;

/** Whether a line is meant for the laptop, and not for the shell in a pod. */
export function isForLaptop(line: string): boolean {
  return LAPTOP_PROGRAM.test(line);
}

/** Whether both lines need the same local port, or create the same pod. */
export function conflicts(running: string, line: string): boolean {
  const held = needsOf(running);
  return needsOf(line).some((need) => held.some((each) => each.port === need.port && each.pod === need.pod));
}

export function podsCreatedBy(line: string): string[] {
  return needsOf(line).flatMap(({ pod }) => pod ?? []);
}

function needsOf(line: string): Need[] {
  const commands = line.replaceAll('\\\n', ' ').split(/[;&|\n]| -- | \d?>/);
  return commands.filter((command) => isForLaptop(command.trim())).flatMap(needsOfKubectl);
}

function needsOfKubectl(command: string): Need[] {
  const words = command.replace(/["']/g, '').trim().split(/\s+/);
  const after = (verb: string) => words.slice(words.indexOf(verb) + 1);
  if (PROXY.test(command)) return [{ port: / (?:--port|-p)[= ]?(\S+)/.exec(command)?.[1] ?? PROXY_PORT }];
  if (words.includes('port-forward'))
    return after('port-forward').flatMap((word) => {
      const [port] = /^\d+$|^(?:\d+|\$\S+?)(?=:)/.exec(word) ?? [];
      return port === undefined ? [] : [{ port }];
    });
  if (!words.includes('run')) return [];
  const takesValue = (word = '') => /^(?:-[nl]|--(?:namespace|image|restart|env|labels|port))$/.test(word);
  const name = after('run').find((word, at, all) => !word.startsWith('-') && !takesValue(all[at - 1]));
  return name === undefined ? [] : [{ pod: name }];
}
