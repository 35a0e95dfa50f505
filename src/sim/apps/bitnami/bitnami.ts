/**
 * Bitnami's images contain the same servers as the official ones, but their setup scripts use other variables, paths and messages.
 * @source bitnami/containers: rootfs/opt/bitnami/scripts
 */

import { formatDate } from '../../lib/time/strftime.ts';
import { containerFiles } from '../shared/container-files.ts';
import { variableOf } from '../shared/databases/entrypoint.ts';
import { print, type ServerRun } from '../shared/server.ts';

/** `BITNAMI_APP_NAME` → title in messages. */
const TITLES: Readonly<Record<string, string>> = {
  mariadb: 'MariaDB',
  mongodb: 'MongoDB',
  mysql: 'MySQL',
  postgresql: 'PostgreSQL',
  redis: 'Redis',
};

export function isBitnami({ me }: Pick<ServerRun, 'me'>): boolean {
  return me.env['BITNAMI_APP_NAME'] !== undefined;
}

const nameOf = ({ me }: Pick<ServerRun, 'me'>) => me.env['BITNAMI_APP_NAME'] ?? '';
const titleOf = (run: Pick<ServerRun, 'me'>) => TITLES[nameOf(run)] ?? '';

export function bitnamiLine(name: string, nowMs: number, text: string, level = 'INFO '): string {
  const hundredths = String(Math.floor((nowMs % 1_000) / 10)).padStart(2, '0');
  return `${name} ${formatDate(nowMs, '%T')}.${hundredths} ${level} ==> ${text}`;
}

/** Logs in Bitnami's format, without its colours. */
export function bitnamiLog(run: ServerRun, text: string, level: 'INFO ' | 'WARN ' | 'ERROR' = 'INFO '): void {
  if (isBitnami(run)) print(run, `${bitnamiLine(nameOf(run), run.io.wallMs(), text, level)}\n`, 'stderr');
}

export function welcome(name: string, title: string): readonly string[] {
  const address = 'https://github.com/bitnami/containers';
  return [
    '',
    `Welcome to the Bitnami ${name} container`,
    `Subscribe to project updates by watching ${address}`,
    `Submit issues and feature requests at ${address}/issues`,
    '',
    `** Starting ${title} setup **`,
  ];
}

/** Prints a message of the official entrypoint, which Bitnami's does not have. */
export function printUnlessBitnami(run: ServerRun, text: string, stream: 'stdout' | 'stderr' = 'stdout'): void {
  if (!isBitnami(run)) print(run, text, stream);
}

export function beginSetup(run: ServerRun, checks: string): void {
  for (const line of welcome(nameOf(run), titleOf(run))) bitnamiLog(run, line);
  bitnamiLog(run, `Validating settings in ${checks}`);
}

/** @returns the variable that asks for a replica of a database. Such a server starts with data of its own. */
export function replicaVariable(run: Pick<ServerRun, 'me'>): string | undefined {
  const isReplica = ([name, value]: readonly [string, string]) =>
    /_REPLICA(TION|_SET)_MODE$/.test(name) && /^(slave|secondary|hidden|arbiter)$/.test(value);
  return isBitnami(run) ? Object.entries(run.me.env).find(isReplica)?.[0] : undefined;
}

/** A replica answers only what the probes of its chart ask. */
export function replicaLimit(run: Pick<ServerRun, 'me'>, statements: readonly string[]): string | undefined {
  const variable = replicaVariable(run);
  const isProbe = statements.every((statement) => /^\s*(select 1|show status)\s*;?\s*$/i.test(statement));
  return variable === undefined || isProbe ? undefined : `not simulated: replication by ${variable}`;
}

/** Creates the file that probes of Bitnami's charts check. */
export function endSetup(run: ServerRun): void {
  if (!isBitnami(run)) return;
  if (replicaVariable(run) !== undefined) run.io.log(`not simulated: replication by ${replicaVariable(run)}`);
  containerFiles(run).write(`/opt/bitnami/${nameOf(run)}/tmp/.initialized`, '');
  bitnamiLog(run, `** ${titleOf(run)} setup finished! **`);
  bitnamiLog(run, '');
  bitnamiLog(run, `** Starting ${titleOf(run)} **`);
}

/** Value of the first variable that is set, directly or as `<NAME>_FILE`. */
export function firstOf(run: ServerRun, names: readonly string[]): string {
  return names.map((name) => variableOf(run, name)).find((value) => value !== '') ?? '';
}

export function allowsEmptyPassword({ me }: { readonly me: Pick<ServerRun['me'], 'env'> }): boolean {
  return /^(1|yes|true)$/i.test(me.env['ALLOW_EMPTY_PASSWORD'] ?? '');
}

export function emptyPassword(variable: string): string {
  return `The ${variable} environment variable is empty or not set. Set the environment variable ALLOW_EMPTY_PASSWORD=yes to allow the container to be started with blank passwords. This is recommended only for development.`;
}

/** @returns whether the setup may continue */
export function reportProblems(run: ServerRun, problems: readonly string[]): boolean {
  for (const problem of problems) bitnamiLog(run, problem, 'ERROR');
  if (problems.length > 0) run.io.exit(1);
  else if (allowsEmptyPassword(run))
    bitnamiLog(
      run,
      `You set the environment variable ALLOW_EMPTY_PASSWORD=${run.me.env['ALLOW_EMPTY_PASSWORD']}. For safety reasons, do not use this flag in a production environment.`,
      'WARN ',
    );
  return problems.length === 0;
}
