/** Default settings of the servers. */

/** @source https://dev.mysql.com/doc/refman/9.4/en/server-system-variables.html */
export const MYSQL_SETTINGS: Readonly<Record<string, string>> = {
  autocommit: 'ON',
  bind_address: '*',
  character_set_server: 'utf8mb4',
  collation_server: 'utf8mb4_0900_ai_ci',
  datadir: '/var/lib/mysql/',
  foreign_key_checks: 'ON',
  general_log: 'OFF',
  gtid_mode: 'OFF',
  innodb_buffer_pool_size: '134217728',
  log_bin: 'ON',
  lower_case_table_names: '0',
  max_allowed_packet: '67108864',
  max_connections: '151',
  max_user_connections: '0',
  port: '3306',
  read_only: 'OFF',
  server_id: '1',
  socket: '/var/run/mysqld/mysqld.sock',
  sql_mode:
    'ONLY_FULL_GROUP_BY,STRICT_TRANS_TABLES,NO_ZERO_IN_DATE,NO_ZERO_DATE,ERROR_FOR_DIVISION_BY_ZERO,NO_ENGINE_SUBSTITUTION',
  super_read_only: 'OFF',
  time_zone: 'SYSTEM',
  wait_timeout: '28800',
};

/** @source https://www.postgresql.org/docs/18/runtime-config.html */
export const POSTGRES_SETTINGS: Readonly<Record<string, string>> = {
  client_encoding: 'UTF8',
  effective_cache_size: '4GB',
  idle_session_timeout: '0',
  listen_addresses: '*',
  max_connections: '100',
  port: '5432',
  search_path: '"$user", public',
  server_encoding: 'UTF8',
  shared_buffers: '128MB',
  ssl: 'off',
  superuser_reserved_connections: '3',
  timezone: 'Etc/UTC',
  wal_level: 'replica',
  work_mem: '4MB',
};

/** Settings that change a result or who is let in → the values with which the simulated servers are right. */
const SIMULATED_VALUES: ReadonlyMap<string, RegExp> = new Map(
  Object.entries({
    autocommit: /^(on|1|true)$/i,
    default_password_lifetime: /^0$/,
    default_time_zone: /^(system|utc|\+0?0:00)$/i,
    foreign_key_checks: /^(on|1|true)$/i,
    init_connect: /^$/,
    init_file: /^$/,
    lower_case_table_names: /^0$/,
    search_path: /^(public|\$user|)$/i,
    skip_grant_tables: /^(off|0|false)$/i,
    skip_networking: /^(off|0|false)$/i,
    sql_mode: /STRICT_|TRADITIONAL/i,
    time_zone: /^(system|utc|\+0?0:00)$/i,
  }),
);

export function changesResults(name: string, value: string): boolean {
  return value.toUpperCase() !== 'DEFAULT' && SIMULATED_VALUES.get(name)?.test(value) === false;
}

interface ClientSetting {
  readonly least: number;
  readonly most: number;
  readonly needsRestart: boolean;
  readonly isDuration?: true;
}

/** PostgreSQL's settings about clients. ALTER SYSTEM sets only these. @source postgres src/backend/utils/misc/guc_tables.c */
export const CLIENT_SETTINGS: ReadonlyMap<string, ClientSetting> = new Map([
  ['max_connections', { least: 1, most: 262_143, needsRestart: true }],
  ['superuser_reserved_connections', { least: 0, most: 262_143, needsRestart: true }],
  ['idle_session_timeout', { least: 0, most: 2_147_483_647, needsRestart: false, isDuration: true }],
]);

const UNITS_MS: ReadonlyMap<string, number> = new Map(
  Object.entries({ '': 1, ms: 1, s: 1_000, min: 60_000, h: 3_600_000, d: 86_400_000 }),
);

/** @returns NaN if it is no number; a duration in milliseconds */
export function postgresNumber(name: string, text: string | undefined): number {
  const [, digits, unit = ''] = /^(-?\d+) ?([a-z]*)$/.exec(text ?? POSTGRES_SETTINGS[name] ?? '') ?? [];
  const factor = unit === '' || CLIENT_SETTINGS.get(name)?.isDuration ? UNITS_MS.get(unit) : undefined;
  return Number(digits) * (factor ?? Number.NaN);
}

export function postgresSettingProblem(name: string, text: string): string | undefined {
  const [value, setting] = [postgresNumber(name, text), CLIENT_SETTINGS.get(name)];
  if (setting === undefined || (value >= setting.least && value <= setting.most)) return undefined;
  if (Number.isNaN(value)) return `invalid value for parameter "${name}": "${text}"`;
  return `${value} is outside the valid range for parameter "${name}" (${setting.least} .. ${setting.most})`;
}

const MYSQL_MAXIMA: ReadonlyMap<string, number> = new Map([
  ['max_connections', 100_000],
  ['wait_timeout', 31_536_000],
]);

/** MySQL moves a number into its range. @returns undefined if a setting about clients is no number */
export function mysqlLimit(name: string, text: string): string | undefined {
  const most = MYSQL_MAXIMA.get(name);
  if (most === undefined) return text;
  return /^-?\d+$/.test(text) ? String(Math.min(most, Math.max(1, Number(text)))) : undefined;
}
