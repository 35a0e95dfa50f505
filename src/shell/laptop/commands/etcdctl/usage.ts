/** Help texts of etcdctl and etcdutl, in cobra's form. @source etcd:etcdctl/ctlv3/command/groups.go, help_command.go */
import { commands, type EtcdCommand, GROUPS } from './commands.ts';
import { ETCDUTL_FLAGS, type FlagSpec, flag, GLOBAL_FLAGS } from './options.ts';

/** Flags stored as text here that are durations in Go. */
const DURATION = /time(out)?$/;
const SECTIONS = {
  'Key-value commands': 'compaction del get lease put txn watch',
  'Cluster maintenance commands': 'alarm defrag downgrade endpoint member move-leader snapshot',
  'Concurrency commands': 'elect lock',
  'Authentication commands': 'auth role user',
  'Utility commands': 'check make-mirror options version',
};
/** cobra pads the names of commands to at least this width. */
const NAME_COLUMNS = 11;
const SEE_OPTIONS = 'Use "etcdctl options" for a list of global command-line options (applies to all commands).\n';

export function commandHelp(command: EtcdCommand, program = 'etcdctl'): string {
  if (program === 'etcdctl') return `${command.about}\n\n${commandUsage(command)}${SEE_OPTIONS}`;
  return `${commandUsage(command, program)}\nGlobal Flags:\n${flagLines(withoutHelp(ETCDUTL_FLAGS))}`;
}

export function commandUsage({ usage, flags }: EtcdCommand, program = 'etcdctl'): string {
  return `Usage:\n  ${program} ${usage} [flags]\n\n${ownFlags(flags, usage.replace(/ [[<(].*/, ''))}`;
}

/** @param group  '' for etcdctl's top-level help */
export function groupHelp(group: string): string {
  return `${GROUPS[group] ?? 'A simple command line client for etcd3.'}\n\n${groupUsage(group)}${SEE_OPTIONS}`;
}

export function groupUsage(group: string): string {
  const path = `etcdctl ${group}`.trim();
  const own = Object.keys(commands).filter((name) => name.startsWith(`${group} `));
  const sections =
    group === ''
      ? Object.entries(SECTIONS).map(([title, names]) => `${title}\n${commandLines(names.split(' '))}`)
      : [`Available Commands:\n${commandLines(own.sort())}`, ownFlags([], group)];
  const more = `Use "${path} [command] --help" for more information about a command.\n`;
  return [`Usage:\n  ${path} [command]\n`, ...sections, more].join('\n');
}

export function globalOptions(): string {
  return `The following options can be passed to any command:\n\n${flagLines(withoutHelp(GLOBAL_FLAGS))}`;
}

function commandLines(names: readonly string[]): string {
  const width = Math.max(NAME_COLUMNS, ...names.map((name) => lastWord(name).length));
  const about = (name: string) =>
    commands[name]?.about ?? `${GROUPS[name]}. Use \`etcdctl ${name} --help\` to see subcommands`;
  return names.map((name) => `  ${lastWord(name).padEnd(width)} ${about(name)}\n`).join('');
}

const lastWord = (name: string) => name.replace(/.* /, '');
const withoutHelp = (flags: readonly FlagSpec[]) => flags.filter(({ name }) => name !== 'help');

function ownFlags(flags: readonly FlagSpec[], command: string): string {
  return `Flags:\n${flagLines([...withoutHelp(flags), flag('help', 'switch', 'false', `help for ${lastWord(command)}`, 'h')])}`;
}

function flagLines(flags: readonly FlagSpec[]): string {
  const rows = [...flags].sort((left, right) => (left.name < right.name ? -1 : 1)).map(flagRow);
  const width = Math.max(...rows.map(([names]) => names.length));
  return rows.map(([names, about]) => `${names.padEnd(width)}   ${about}\n`).join('');
}

function flagRow({ name, short, kind, fallback, about }: FlagSpec): [names: string, about: string] {
  const textType = name === 'endpoints' ? ' strings' : DURATION.test(name) ? ' duration' : ' string';
  const type = { switch: '', number: ' int', text: textType }[kind];
  const value = type === ' strings' ? `[${fallback}]` : type === ' string' ? JSON.stringify(fallback) : fallback;
  const isZero = fallback === { switch: 'false', number: '0', text: '' }[kind];
  return [
    `${short === undefined ? '     ' : `  -${short},`} --${name}${type}`,
    isZero ? about : `${about} (default ${value})`,
  ];
}
