/** The text of --help, generated from the tables of commands and flags. */
import { cells, wrap } from '../../ui/words/line.ts';
import { type Command, exitStatus, type ListedCommand } from './command.ts';
import type { Flag } from './flags.ts';

const WIDTH = 80;
/** The text of a wider name begins on the next line. */
const NAME_WIDTH = 22;

const help: Flag = { name: 'help', short: 'h', about: 'print this help' };
const version: Flag = { name: 'version', short: 'V', about: 'print the version' };

const headings: Readonly<Record<ListedCommand['group'], string>> = {
  learn: 'Learn',
  present: 'Present (start a talk with `learn LESSON --present`, or with a FILE of yours)',
  test: 'Test',
  write: 'Write lessons',
};

const variables: readonly Row[] = [
  ['K8SD_LANG', 'language: es or en'],
  ['K8SD_LESSONS', 'folders with your own lessons, like --lessons'],
  ['K8SD_EXAMPLES', 'default for --examples'],
  ['K8SD_ASCII=1', 'draw with ASCII characters only'],
  ['NO_COLOR=1', 'draw without colours'],
];

const statuses: readonly Row[] = [
  [`${exitStatus.good}`, 'success'],
  [`${exitStatus.failed}`, 'what you asked for failed, such as a check or a trial'],
  [`${exitStatus.usage}`, 'the command line is wrong, or the cluster or session cannot be opened'],
  [`${exitStatus.notSimulated}`, 'shell: the script used something that is not simulated'],
  [`${exitStatus.bug}`, 'a bug in this program'],
  [`${exitStatus.interrupted}`, 'interrupted with Ctrl-C'],
  [`${exitStatus.brokenPipe}`, "shell: the script's output pipe was closed"],
];

export function generalHelp(commands: readonly ListedCommand[]): string {
  const widest = Math.max(...commands.map(({ name }) => name.length));
  const groups = Object.entries(headings).map(([group, heading]) => {
    const rows = commands
      .filter((command) => command.group === group)
      .map(({ name, about, summary = about }): Row => [name.padEnd(widest), summary]);
    return `${heading}:\n${table(rows)}`;
  });
  return `Kubernetes, taken apart: a simulated cluster to watch, break and fix.

Usage: k8s-descompuesto [--lang es|en] [--screen-reader]    open the tutor
       k8s-descompuesto COMMAND [FLAGS]

${groups.join('\n')}
COMMAND --help  the flags of a command, and an example
--help tutor    the tutor's flags, environment variables, exit statuses, files
--version       the version
`;
}

/** @param tutor  the command that runs when none is named */
export function tutorHelp(tutor: Command): string {
  return `Usage: k8s-descompuesto [FLAGS]    ${tutor.about}

${table([...tutor.flags, { ...help, about: 'list the commands' }, version].map(rowOf))}
Environment variables:
${table(variables)}
Exit statuses of all commands:
${table(statuses)}
Progress is saved in $XDG_STATE_HOME/k8s-descompuesto (default:
~/.local/state/k8s-descompuesto). Booted clusters and lessons are cached;
doctor shows the folder, and K8SD_NO_CACHE=1 turns the cache off. Apart from
these and Node's cache of compiled code, no file is written unless you ask for
it, and nothing is sent over the network.

Example: ${tutor.example}
`;
}

export async function commandHelp({ name, about, operands, flags, more, example }: Command): Promise<string> {
  return `${wrap(`${about[0]?.toUpperCase()}${about.slice(1)}.`, WIDTH).join('\n')}

Usage: k8s-descompuesto ${[name, operands, '[FLAGS]'].filter((word) => word !== '').join(' ')}

${table([...flags, help].map(rowOf))}${more === undefined ? '' : `\n${more.title}:\n${table(await more.rows())}`}
Example: ${example}
`;
}

type Row = readonly [name: string, about: string];

function rowOf(flag: Flag): Row {
  const value = flag.value === undefined ? '' : ` ${flag.choices?.join('|') ?? flag.value}`;
  const short = flag.short === undefined || flag.short === flag.name ? '' : `-${flag.short}, `;
  return [`${short}${nameOf(flag)}${value}`, flag.about];
}

function nameOf({ name }: Flag): string {
  return `${name.length === 1 ? '-' : '--'}${name}`;
}

function table(rows: readonly Row[]): string {
  const widest = Math.max(...rows.map(([name]) => cells(name)).filter((width) => width <= NAME_WIDTH));
  const indent = ' '.repeat(widest + 4);
  const lines = rows.flatMap(([name, about]) => {
    const [first = '', ...rest] = wrap(about, WIDTH - indent.length);
    return cells(name) > widest
      ? [`  ${name}`, ...[first, ...rest].map((line) => indent + line)]
      : [`  ${name}${' '.repeat(widest - cells(name))}  ${first}`, ...rest.map((line) => indent + line)];
  });
  return `${lines.join('\n')}\n`;
}
