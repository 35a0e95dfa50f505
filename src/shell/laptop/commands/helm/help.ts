/** Output of `--help` in helm's layout. */
import { type FlagSpec, parseSpecs } from '../../../../sim/k8s/kubectl/flags.ts';
import { verdictOf } from '../../../../sim/lib/flags/idle-flags.ts';
import { commandNamed, commands, commandsBelow, GLOBAL_FLAGS, HELM_IDLE_FLAGS } from './command-table.ts';
import { meaningOf } from './flag-meanings.ts';

const TYPES = { switch: '', text: ' string', list: ' strings', number: ' int', duration: ' duration' } as const;

const EMPTY_DEFAULTS = ['', "''", '[]', '0', 'false'];

export function helpFor(path: string): string {
  const facts = commands.get(path);
  const below = commandsBelow(path);
  const name = path === '' ? 'helm' : `helm ${path}`;
  const parts = [facts === undefined ? 'The Kubernetes package manager' : `${facts.short}.`, ''];
  parts.push('Usage:', `  ${usageOf(path)}`, '');
  const aliases = facts?.aliases.filter((each) => each !== '') ?? [];
  if (aliases.length > 0) parts.push('Aliases:', `  ${[path, ...aliases].join(', ')}`, '');
  if (below.length > 0) {
    const full = (child: string) => commands.get(path === '' ? child : `${path} ${child}`)?.short ?? '';
    parts.push('Available Commands:', ...below.map((child) => `  ${child.padEnd(11)} ${full(child)}`), '');
  }
  if (facts !== undefined && facts.flags.length > 0) parts.push('Flags:', ...flagLines(path, facts.flags), '');
  parts.push(facts === undefined ? 'Flags:' : 'Global Flags:', ...flagLines(path, parseSpecs(GLOBAL_FLAGS)));
  if (below.length > 0) parts.push('', `Use "${name} [command] --help" for more information about a command.`);
  return `${parts.join('\n')}\n`;
}

export function usageOf(path: string): string {
  const facts = commands.get(path);
  if (facts === undefined || commandsBelow(path).length > 0) return `helm ${path === '' ? '' : `${path} `}[command]`;
  return ['helm', path, facts.usage, '[flags]'].filter((part) => part !== '').join(' ');
}

/** `helm help status` */
export function topicOf(words: readonly string[]): string | undefined {
  let path = '';
  for (const word of words) {
    const found = commandNamed(path, word);
    if (found === undefined) return undefined;
    path = found;
  }
  return path;
}

function flagLines(path: string, specs: readonly FlagSpec[]): string[] {
  const rows = specs
    .filter(({ hidden }) => !hidden)
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .map((spec) => ({
      flag: `${spec.short === '' ? '    ' : `-${spec.short}, `}--${spec.name}${TYPES[spec.kind]}`,
      meaning: describeFlag(path, spec),
    }));
  const width = Math.max(...rows.map(({ flag }) => flag.length)) + 3;
  return rows.map(({ flag, meaning }) => `  ${flag.padEnd(width)}${meaning}`);
}

function describeFlag(path: string, { initial, name }: FlagSpec): string {
  const meaning = meaningOf(path, name) ?? '';
  if (verdictOf(HELM_IDLE_FLAGS, path, name) === 'notSimulated') return `${meaning} (not simulated)`;
  return EMPTY_DEFAULTS.includes(initial) ? meaning : `${meaning} (default ${initial.replaceAll("'", '"')})`;
}
