/** `--help`, in kubectl's layout. */
import { commandAt, flagsOf, SECTIONS, subcommandsOf } from './commands.ts';
import { usageOf } from './flag-usage.ts';
import { type FlagSpec, globalFlags, parseSpecs } from './flags.ts';

export function rootHelp(): string {
  const lines = ['kubectl controls the Kubernetes cluster manager.', ''];
  lines.push(' Find more information at: https://kubernetes.io/docs/reference/kubectl/', '');
  for (const { title, commands } of SECTIONS) {
    lines.push(title);
    for (const { name, short } of commands) lines.push(`  ${name.padEnd(15)} ${short}`);
    lines.push('');
  }
  lines.push('Usage:', '  kubectl [flags] [options]', '');
  lines.push('Use "kubectl <command> --help" for more information about a given command.', globalHint);
  return `${lines.join('\n')}\n`;
}

const globalHint = 'Use "kubectl options" for a list of global command-line options (applies to all commands).';

export function commandHelp(path: string): string {
  if (path === '') return rootHelp();
  const facts = commandAt(path);
  const parts: string[] = [`${facts?.short ?? ''}.`, ''];
  if (facts?.aliases !== undefined) {
    parts.push('Aliases:', [facts.name, ...facts.aliases].join(', '), '');
  }
  const examples = facts?.examples.map(([purpose, line]) => `  # ${purpose}\n  ${line}`) ?? [];
  if (examples.length > 0) parts.push('Examples:', examples.join('\n  \n'), '');
  const children = subcommandsOf(path).sort();
  if (children.length > 0) {
    const width = Math.max(11, ...children.map((child) => child.length)) + 2;
    parts.push('Available Commands:');
    for (const child of children) parts.push(`  ${child.padEnd(width)} ${commandAt(`${path} ${child}`)?.short ?? ''}`);
    parts.push('');
  }
  const specs = flagsOf(path).filter((spec) => !spec.hidden);
  if (specs.length > 0) parts.push('Options:', ...optionLines(specs, facts?.flagHelp));
  parts.push('Usage:', `  ${facts?.usage ?? `kubectl ${path} [options]`}`, '');
  if (children.length > 0)
    parts.push(`Use "kubectl ${path} <command> --help" for more information about a given command.`);
  parts.push(globalHint);
  return `${parts.join('\n')}\n`;
}

export function optionsHelp(): string {
  const specs = parseSpecs(globalFlags).filter((spec) => spec.name !== 'help');
  return `${['The following options can be passed to any command:', '', ...optionLines(specs)].join('\n')}\n`;
}

function optionLines(specs: readonly FlagSpec[], own: Readonly<Record<string, string>> = {}): string[] {
  const sorted = [...specs].sort((a, b) => (a.name < b.name ? -1 : 1));
  return sorted.flatMap((spec) => {
    const short = spec.short === '' ? '' : `-${spec.short}, `;
    return [`    ${short}--${spec.name}=${spec.initial}:`, `\t${own[spec.name] ?? usageOf(spec.name)}`, ''];
  });
}
