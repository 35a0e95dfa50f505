/** Writes nginx's access and error logs. In the images they are links to the container's output, unless a volume hides these links. */

import type { Io } from '../../kernel/io.ts';
import { byteLength } from '../../lib/bytes.ts';
import { LimitError } from '../../lib/limit.ts';
import type { AppResponse } from '../../lib/network/http.ts';
import { isWithin, parentOf } from '../../lib/paths.ts';
import { formatDate } from '../../lib/time/strftime.ts';
import { containerHost } from '../../linux/container/container-host.ts';
import { containerFiles } from '../shared/container-files.ts';
import type { Directive } from './config.ts';
import { type NginxMemory, runOf } from './memory.ts';
import { inherited, named, parameter } from './scopes.ts';
import { noteHeaders, VARIABLE, variable } from './variables.ts';
import type { Visit, Worker } from './visit.ts';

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

const COMBINED =
  '$remote_addr - $remote_user [$time_local] "$request" $status $body_bytes_sent "$http_referer" "$http_user_agent"';

export function logAccess(
  me: NginxMemory,
  io: Io,
  worker: Worker,
  visit: Visit,
  { status, headers, body }: AppResponse,
): void {
  const sent = visit.method === 'HEAD' || typeof body !== 'string' ? 0 : byteLength(body);
  visit.variables.set('status', String(status)).set('body_bytes_sent', String(sent));
  noteHeaders(visit, 'sent_http', headers);
  const logs = inherited(visit.scopes, 'access_log');
  if (logs.length === 0) write(me, io, DEFAULT_ACCESS_LOG, lineOf(worker, visit, [COMBINED]));
  if (logs.some(({ args }) => args[0] === 'off')) return;
  for (const log of logs) {
    const [path = '', name] = log.args;
    const condition = lineOf(worker, visit, ['escape=none', parameter(log, 'if') ?? '1']);
    const format = named(visit.scopes[0] ?? [], 'log_format')
      .find(({ args }) => args[0] === name)
      ?.args.slice(1);
    if (condition !== '' && condition !== '0') write(me, io, path, lineOf(worker, visit, format ?? [COMBINED]));
  }
}

/** A variable that is not simulated has no value in a log. @param format  the arguments of `log_format` after its name */
function lineOf(worker: Worker, visit: Visit, format: readonly string[]): string {
  const escaping = /^escape=(\w+)$/.exec(format[0] ?? '')?.[1];
  return format
    .slice(escaping === undefined ? 0 : 1)
    .join('')
    .replace(VARIABLE, (_, braced?: string, plain = '') => {
      let value = '';
      try {
        value = variable(worker, visit, braced ?? plain);
      } catch (error) {
        if (!(error instanceof LimitError)) throw error;
      }
      if (escaping === 'json') return JSON.stringify(value).slice(1, -1);
      return escaping === 'none'
        ? value
        : value.replaceAll('\\', '\\x5C').replaceAll('"', '\\x22').replaceAll('\n', '\\x0A') || '-';
    });
}

export function logError(me: NginxMemory, io: Io, text: string, path = me.errorLog): void {
  write(me, io, path, `${errorLogTime(io)} ${text}`);
}

export function notice(me: NginxMemory, io: Io, text: string): void {
  logError(me, io, `[notice] 1#1: ${text}`);
}

export const errorLogTime = (io: Io) => formatDate(io.wallMs(), '%Y/%m/%d %T');
