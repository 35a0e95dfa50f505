/** Options of `mysqld` from `my.cnf`, `conf.d` and its arguments, which take precedence. */
import { containerFiles } from '../shared/container-files.ts';
import { writeData } from '../shared/databases/data-files.ts';
import type { DatabaseServer } from '../shared/databases/server.ts';
import type { ServerRun } from '../shared/server.ts';
import type { Session } from '../sql/session.ts';
import { changesResults, mysqlLimit } from '../sql/settings.ts';
import { CONFIG_FILES, optionParts, optionsIn } from './my-cnf.ts';

const SECTIONS = /^(mysqld|server|mariadb|mariadbd)(-[\d.]+)?$/;
const DIRECTORIES = ['/etc/mysql/conf.d', '/etc/mysql/mariadb.conf.d', '/etc/my.cnf.d'];

/** @returns the server's error message for an invalid option */
export function mysqlConfig(run: ServerRun<DatabaseServer & { readonly isMaria: boolean }>): string | undefined {
  const { me, state } = run;
  const files = containerFiles(run);
  const included = DIRECTORIES.flatMap((directory) =>
    files
      .names(directory)
      .filter((name) => name.endsWith('.cnf'))
      .map((name) => `${directory}/${name}`),
  );
  const lines = [...CONFIG_FILES, ...included].flatMap((path) => optionsIn(files.read(path) ?? '', SECTIONS));
  const given = me.args.filter((arg) => arg.startsWith('--')).map((arg) => arg.slice(2));
  for (const option of [...lines, ...given]) {
    const [name, value] = optionParts(option);
    const problem = set(state, name, value, option);
    if (problem !== undefined) return problem;
    if (changesResults(name, value)) run.io.meetLimit(`not simulated: the effect of ${name}`);
  }
  state.directory = state.facts.settings.get('datadir')?.replace(/(.)\/+$/, '$1') ?? state.directory;
  for (const [name, value] of Object.entries(persisted(run))) set(state, name, value, name);
  return undefined;
}

const autoFile = ({ state }: ServerRun<DatabaseServer>) => `${state.directory}/mysqld-auto.cnf`;

/** The settings of SET PERSIST, which take precedence even over the arguments. */
function persisted(run: ServerRun<DatabaseServer>): Record<string, string> {
  const found = (run.io.readFile(autoFile(run)) ?? '').matchAll(/"(\w+)":\{"Value":"([^"]*)"/g);
  return Object.fromEntries(Array.from(found, ([, name = '', value = '']) => [name, value]));
}

export function writeAutoFile(run: ServerRun<DatabaseServer>, changes: NonNullable<Session['persists']>): void {
  const all = Object.entries({ ...persisted(run), ...Object.fromEntries(changes) });
  const variables = Object.fromEntries(all.map(([name, Value]) => [name, { Value }]));
  writeData(run.io, autoFile(run), JSON.stringify({ Version: 2, mysql_dynamic_variables: variables }));
}

const SWITCHES: Readonly<Record<string, string>> = {
  '1': 'ON',
  '0': 'OFF',
  on: 'ON',
  off: 'OFF',
  true: 'ON',
  false: 'OFF',
};

function set(
  { facts, isMaria }: DatabaseServer & { readonly isMaria: boolean },
  name: string,
  value: string,
  option: string,
): string | undefined {
  const { settings, version } = facts;
  const [major = 0, minor = 0] = version.split('.').map((part) => Number.parseInt(part, 10));
  const isGone = !isMaria && (major > 8 || (major === 8 && minor >= 4)) && name === 'default_authentication_plugin';
  if (isGone)
    return `[ERROR] [MY-000067] [Server] unknown variable '${option}'.\n\t[ERROR] [MY-010119] [Server] Aborting`;
  const limited = mysqlLimit(name, value);
  if (limited === undefined)
    return `[ERROR] [MY-000077] [Server] mysqld: Error while setting value '${value}' to '${name}'.`;
  if (name === 'log_bin' && !/^(on|off|0|1)$/i.test(value)) settings.set(name, 'ON');
  else
    settings.set(
      name.replace(/^skip_log_bin$/, 'log_bin'),
      name === 'skip_log_bin'
        ? 'OFF'
        : settings.get(name) === 'ON' || settings.get(name) === 'OFF'
          ? (SWITCHES[value.toLowerCase()] ?? value)
          : limited,
    );
  if (name === 'super_read_only' && settings.get(name) === 'ON') settings.set('read_only', 'ON');
  return undefined;
}
