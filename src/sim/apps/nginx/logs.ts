/** Writes nginx's access and error logs. In the images they are links to the container's output, unless a volume hides these links. */

import type { Io } from '../../kernel/io.ts';
import { memoizeLast } from '../../lib/memoize-last.ts';
import { isWithin, parentOf } from '../../lib/paths.ts';
import { formatDate } from '../../lib/time/strftime.ts';
import { containerHost } from '../../linux/container/container-host.ts';
import { containerFiles } from '../shared/container-files.ts';
import type { Directive } from './config.ts';
import { type NginxMemory, runOf } from './memory.ts';

const DIRECTORY = '/var/log/nginx';
export const DEFAULT_ERROR_LOG = `${DIRECTORY}/error.log`;
const DEFAULT_ACCESS_LOG = `${DIRECTORY}/access.log`;

/** Bitnami's chart copies the links of its image into its volume. */
const OUTPUT =
  /^(stderr|\/dev\/(std(out|err)|fd\/[12])|\/proc\/(1|self)\/fd\/[12]|\/opt\/bitnami\/nginx\/logs\/(access|error)\.log)$/;
const NOWHERE = /^(off|\/dev\/null|(syslog|memory):.*|.*\$.*)$/;

/** @returns the path of the file, or where else the lines go */
function destinationOf(me: NginxMemory, io: Io, given: string): string {
  const node = given.startsWith('/') ? io.readNode(given) : undefined;
  const path = node?.kind === 'link' ? node.target : given;
  const isImageLink = (path === DEFAULT_ACCESS_LOG || path === DEFAULT_ERROR_LOG) && !isOnVolume(me, path);
  if ((isImageLink && node === undefined) || OUTPUT.test(path)) return 'output';
  if (NOWHERE.test(path)) return 'nowhere';
  return path.startsWith('/') ? path : `${me.home}/${path}`;
}

function isOnVolume({ mounts }: NginxMemory, path: string): boolean {
  return mounts.some((mount) => isWithin(path, mount));
}

function pathsIn(directives: readonly Directive[]): readonly string[] {
  return directives.flatMap(({ name, args: [path = ''], block = [] }) =>
    name === 'access_log' || name === 'error_log' ? [path] : pathsIn(block),
  );
}

const ERRNO: Readonly<Record<string, number>> = {
  'Operation not permitted': 1,
  'No such file or directory': 2,
  'No such process': 3,
  'Permission denied': 13,
  'Not a directory': 20,
  'Is a directory': 21,
  'No space left on device': 28,
  'Read-only file system': 30,
};

export function failedCall(call: string, problem: string): string {
  return `${call} failed (${ERRNO[problem] ?? 5}: ${problem})`;
}

/** Creates the log files of a configuration. @returns the error of one that cannot be opened */
export function openLogs(me: NginxMemory, io: Io, directives: readonly Directive[]): string | undefined {
  const errorLog = directives.find(({ name }) => name === 'error_log')?.args[0] ?? DEFAULT_ERROR_LOG;
  const http = directives.find(({ name }) => name === 'http')?.block;
  const hasDefault = http !== undefined && !http.some(({ name }) => name === 'access_log');
  for (const given of [errorLog, ...pathsIn(directives), ...(hasDefault ? [DEFAULT_ACCESS_LOG] : [])]) {
    const path = destinationOf(me, io, given);
    const problem = path.startsWith('/') && io.readFile(path) === undefined ? create(me, io, path) : undefined;
    if (problem !== undefined) return failedCall(`open() "${path}"`, problem);
  }
  me.errorLog = errorLog;
  return undefined;
}

function create(me: NginxMemory, io: Io, path: string): string | undefined {
  const isInImage = parentOf(path) === DIRECTORY && !isOnVolume(me, path);
  if (!isInImage) return containerFiles(runOf(me, io)).write(path, '');
  return io.writeFile(path, '') === 'read-only file system' ? 'Read-only file system' : undefined;
}

function write(me: NginxMemory, io: Io, given: string, line: string): void {
  const destination = destinationOf(me, io, given);
  if (destination === 'output') io.log(line);
  else if (destination !== 'nowhere') containerHost(io).appendFile(destination, `${line}\n`);
}

export function logAccess(
  me: NginxMemory,
  io: Io,
  line: string,
  paths: readonly string[] = [DEFAULT_ACCESS_LOG],
): void {
  if (!paths.includes('off')) for (const path of paths) write(me, io, path, line);
}

export function logError(me: NginxMemory, io: Io, text: string, path = me.errorLog): void {
  write(me, io, path, `${errorLogTime(io)} ${text}`);
}

export function notice(me: NginxMemory, io: Io, text: string): void {
  logError(me, io, `[notice] 1#1: ${text}`);
}

/** Like nginx, it formats the time once a second. */
function clock(format: string): (io: Io) => string {
  const last = memoizeLast<string>();
  return (io) => last([Math.floor(io.wallMs() / 1_000)], () => formatDate(io.wallMs(), format));
}

export const errorLogTime = clock('%Y/%m/%d %T');
export const accessLogTime = clock('%d/%b/%Y:%T %z');
