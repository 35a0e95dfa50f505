/** What differs between the user's operating systems: where the language comes from, and how a shell sets a variable. */
import { quote } from '../../shell/laptop/text/bash-text.ts';
import type { ShellCommands } from '../../ui/tutor/live-cluster/cluster-provider.ts';
import { homeFolder } from '../nodejs/state-folder.ts';
import type { CommandContext } from './command.ts';

type Environment = CommandContext['environment'];

/** Windows sets no LANG, so it is taken from the system's locale. */
export function withSystemLocale(
  environment: Environment,
  system = process.platform,
  locale = () => Intl.DateTimeFormat().resolvedOptions().locale,
): Environment {
  if (system !== 'win32' || environment['LANG']) return environment;
  return { ...environment, LANG: `${locale().replaceAll('-', '_')}.UTF-8` };
}

/**
 * The commands that set variables in another terminal. On Windows its shell cannot be known, and PowerShell accepts the command of cmd.exe
 * without setting anything, so each shell gets its own.
 */
export function setVariables(
  variables: Readonly<Record<string, string>>,
  environment: Environment,
  system = process.platform,
): ShellCommands[] {
  const each = (set: (name: string, value: string) => string) =>
    Object.entries(variables).map(([name, value]) => set(name, value));
  const exports = each((name, value) => `export ${name}=${quote(value)}`);
  if (system !== 'win32') return [{ commands: exports }];
  return [
    // PowerShell also ends a string at typographic quotes.
    { shell: 'PowerShell', commands: each((name, value) => `$env:${name} = '${value.replace(/['‘-‛]/g, '$&$&')}'`) },
    { shell: 'cmd.exe', commands: each((name, value) => `set "${name}=${value}"`) },
    ...(environment['SHELL'] ? [{ shell: 'Git Bash', commands: exports }] : []),
  ];
}

/** The same for one path, which is shorter with `~` for the home directory. */
export function setPathVariable(
  name: string,
  path: string,
  environment: Environment,
  system = process.platform,
): ShellCommands[] {
  const home = `${homeFolder()}/`;
  if (system === 'win32' || !path.startsWith(home)) return setVariables({ [name]: path }, environment, system);
  return [{ commands: [`export ${name}=~/${quote(path.slice(home.length))}`] }];
}
