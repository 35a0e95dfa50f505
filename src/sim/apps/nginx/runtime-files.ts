/**
 * The pid file and the directories for temporary files, which nginx creates when it loads a configuration.
 * @source nginx src/core/ngx_cycle.c (ngx_create_pidfile), src/core/ngx_file.c (ngx_create_paths)
 */

import type { Io } from '../../kernel/io.ts';
import { resolvePath } from '../../lib/paths.ts';
import { containerFiles } from '../shared/container-files.ts';
import { allDirectives, type Directive } from './config.ts';
import { failedCall } from './logs.ts';
import { BITNAMI_HOME, type NginxMemory, runOf, WORKER } from './memory.ts';

/** The paths with which each build is compiled. */
const OFFICIAL = { prefix: '/etc/nginx', pid: '/run/nginx.pid', temporary: '/var/cache/nginx' };
const BITNAMI = { prefix: '/opt/bitnami/nginx', pid: 'tmp/nginx.pid', temporary: 'tmp' };

/** Modules with a directory for temporary files, in the order in which nginx creates them. */
const MODULES = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'];

const buildOf = ({ home }: NginxMemory) => (home === BITNAMI_HOME ? BITNAMI : OFFICIAL);

export function pidPath(me: NginxMemory, directives: readonly Directive[]): string {
  const { prefix, pid } = buildOf(me);
  return resolvePath(prefix, mainSetting(me, directives, 'pid') ?? pid);
}

/** Writes the pid file, and removes that of the configuration before. @returns the error */
export function writePid(me: NginxMemory, io: Io, directives: readonly Directive[]): string | undefined {
  const path = pidPath(me, directives);
  if (path === me.pidFile) return undefined;
  const problem = containerFiles(runOf(me, io)).write(path, `${me.config?.pid ?? 1}\n`);
  if (problem !== undefined) return failedCall(`open() "${path}"`, problem);
  removePid(me, io);
  me.pidFile = path;
  return undefined;
}

/** `nginx -t` opens the pid file for writing, but keeps its content. @returns the error */
export function testPid(me: NginxMemory, io: Io, directives: readonly Directive[]): string | undefined {
  const path = pidPath(me, directives);
  const files = containerFiles(runOf(me, io));
  const problem = files.write(path, files.read(path) ?? '');
  return problem && failedCall(`open() "${path}"`, problem);
}

export function removePid(me: NginxMemory, io: Io): void {
  if (me.pidFile !== undefined) containerFiles(runOf(me, io)).remove(me.pidFile);
}

/** As root, nginx also gives the directories to the user of its workers. @returns the first error */
export function createDirectories(me: NginxMemory, io: Io, directives: readonly Directive[]): string | undefined {
  const files = containerFiles(runOf(me, io));
  const isRoot = (me.config?.user?.uid ?? 0) === 0;
  const owner = mainSetting(me, directives, 'user') === 'root' ? 0 : WORKER.uid;
  for (const path of directoriesOf(me, directives)) {
    const problem = files.makeDirectory(path, 0o700);
    if (problem !== undefined && problem !== 'File exists') return failedCall(`mkdir() "${path}"`, problem);
    const refused = isRoot && files.stat(path)?.uid !== owner ? files.chown(path, owner) : undefined;
    if (refused !== undefined) return failedCall(`chown("${path}", ${owner})`, refused);
  }
  return undefined;
}

/** Those that the configuration names, then the default of each module for which some server has none. */
function directoriesOf(me: NginxMemory, directives: readonly Directive[]): string[] {
  const { prefix, temporary } = buildOf(me);
  const http = directives.find(({ name }) => name === 'http')?.block ?? [];
  const servers = http.filter(({ name }) => name === 'server');
  const named = allDirectives(http).flatMap(({ name, args }) =>
    /_(temp|cache)_path$/.test(name) ? args.slice(0, 1) : [],
  );
  const defaults = MODULES.filter((module) =>
    servers.some(({ block = [] }) => ![...http, ...block].some(({ name }) => name === `${module}_temp_path`)),
  ).map((module) => `${temporary}/${module.replace('_body', '')}_temp`);
  return [...named, ...defaults].map((path) => resolvePath(prefix, path));
}

/** The value of a directive of the top level, from the file or from the option `-g`. */
function mainSetting({ args }: NginxMemory, directives: readonly Directive[], wanted: string): string | undefined {
  const given = args.includes('-g') ? (args[args.indexOf('-g') + 1] ?? '') : '';
  const statements = given.split(';').map((statement) => statement.trim().split(/\s+/));
  return directives.find(({ name }) => name === wanted)?.args[0] ?? statements.find(([name]) => name === wanted)?.[1];
}
