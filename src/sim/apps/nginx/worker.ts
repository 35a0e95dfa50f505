/** Gives nginx's work on a request its files, its clock and its error log. */

import type { Io } from '../../kernel/io.ts';
import { newKeyId } from '../../lib/certificates/certificate.ts';
import { matchesGlob } from '../../lib/regex/glob.ts';
import { containerFiles, workerFiles } from '../shared/container-files.ts';
import { headerOf } from '../shared/http-text.ts';
import { logError } from './logs.ts';
import { type NginxMemory, runOf, WORKER } from './memory.ts';
import { setting } from './scopes.ts';
import type { SiteFiles, Worker } from './visit.ts';

export function workerOf(me: NginxMemory, io: Io): Worker {
  let files: SiteFiles | undefined;
  return {
    me,
    get files() {
      files ??= filesOf(me, io, workerFiles(runOf(me, io), WORKER));
      return files;
    },
    ip: io.ip,
    wallMs: io.wallMs(),
    standsFor: io.standsFor,
    newId: () => newKeyId(() => io.random()) + newKeyId(() => io.random()),
    logError({ ip, server, request, scopes }, text, upstream) {
      const about = [
        `client: ${ip}`,
        `server: ${server.names[0] ?? ''}`,
        `request: "${request.method} ${request.path} HTTP/1.1"`,
        ...(upstream === undefined ? [] : [`upstream: "${upstream}"`]),
        `host: "${headerOf(request, 'Host') ?? ''}"`,
      ];
      logError(me, io, `[error] 29#29: *${me.connections} ${text}, ${about.join(', ')}`, setting(scopes, 'error_log'));
    },
  };
}

export function filesOf(me: NginxMemory, io: Io, files = containerFiles(runOf(me, io))): SiteFiles {
  return {
    read: (path) => files.read(path),
    isForbidden: (path) => files.isForbidden(path),
    isDirectory: (path) => files.stat(path.replace(/(.)\/+$/, '$1'))?.kind === 'directory',
    match: (pattern) => {
      const directory = pattern.slice(0, pattern.lastIndexOf('/'));
      const names = files.names(directory).filter((name) => matchesGlob(pattern.slice(directory.length + 1), name));
      return names.map((name) => `${directory}/${name}`);
    },
  };
}
