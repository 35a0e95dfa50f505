/**
 * The audit log file (--audit-log-path): one event per line, rotated by size; and how requests fail when an event cannot be written.
 * @source staging/src/k8s.io/apiserver/pkg/server/options/audit.go, plugin/pkg/audit/log/backend.go, pkg/audit/{format,metrics}.go
 */

import { goQuote } from '../../../lib/go-quote.ts';
import { formatTime, parseTime } from '../../../lib/time/time.ts';
import { goJson } from '../../api/field-error.ts';
import { klog } from '../../client/klog.ts';
import type { Server } from '../memory.ts';
import type { ServerOptions } from '../start/options.ts';
import type { Audit, AuditEvent } from './audit.ts';
import { readAuditPolicy } from './audit-policy.ts';

const MEGABYTE = 1024 * 1024;
/** The log files are kept in memory, so these limits override larger values of the flags. */
const MAX_MEGABYTES = 8;
const MAX_BACKUPS = 8;
const DAY_MS = 24 * 3_600_000;

/** Opens the audit log as the flags say. @returns an error text when the server cannot start; undefined when audit logging is off */
export function openAudit({ io }: Server, options: ServerOptions): Audit | string | undefined {
  const { policyFile, logPath, mode, format, maxMegabytes, maxBackups, maxAgeDays } = options.audit;
  const read = policyFile === '' ? undefined : readAuditPolicy(policyFile, io.readFile(policyFile));
  if (read?.ok === false) return `loading audit policy file: ${read.error}`;
  if (read !== undefined && read.warning !== '') klog(io, 'W', 'reader.go:79', read.warning);
  if (logPath === '') return undefined;
  const error = logPath === '-' ? undefined : ensureLogFile(io, logPath);
  if (error !== undefined) return `ensureLogFile: open ${logPath}: ${error}`;
  // Without a policy nothing is logged; the real server mentions it only with -v=2.
  if (read === undefined) return undefined;
  return {
    policy: read.policy,
    path: logPath,
    mode,
    isLegacyFormat: format === 'legacy',
    maxBytes: Math.min(maxMegabytes || MAX_MEGABYTES, MAX_MEGABYTES) * MEGABYTE,
    maxBackups: Math.min(maxBackups || MAX_BACKUPS, MAX_BACKUPS),
    maxAgeDays,
    streams: new Map(),
  };
}

/** @returns why the file cannot be opened for writing */
function ensureLogFile(io: Server['io'], path: string): string | undefined {
  if (io.readFile(path) !== undefined) return io.touchFile(path, io.modifiedMs(path));
  return io.isDirectory(path) ? 'is a directory' : io.writeFile(path, '');
}

/** False: writing failed and --audit-log-mode=blocking-strict requires the request to fail. */
export function writeAuditEvent(server: Server, audit: Audit, event: AuditEvent): boolean {
  const { io } = server;
  const line = `${audit.isLegacyFormat ? eventText(event) : goJson(event)}\n`;
  if (audit.path === '-') {
    io.log(line.slice(0, -1));
    return true;
  }
  const error = append(server, audit, line);
  if (error === undefined) return true;
  const text = `Error in audit plugin 'log' affecting 1 audit events: write ${audit.path}: ${error}`;
  klog(io, 'E', 'metrics.go:110', text);
  io.log('Impacted events:');
  io.log(eventText(event));
  return audit.mode !== 'blocking-strict';
}

function append({ io }: Server, { path, maxBytes, maxBackups, maxAgeDays }: Audit, line: string): string | undefined {
  const written = io.readFile(path) ?? '';
  if (written.length + line.length <= maxBytes) return io.writeFile(path, written + line);
  // File names as lumberjack makes them: audit-2026-01-01T09-00-00.000.log
  const [, stem = path, extension = ''] = /^(.*?)(\.[^./]*)?$/.exec(path) ?? [];
  const nowMs = io.wallMs();
  const stamp = `${formatTime(nowMs).slice(0, -1).replaceAll(':', '-')}.${String(nowMs % 1_000).padStart(3, '0')}`;
  io.renameFile(path, `${stem}-${stamp}${extension}`);
  const backups = io
    .listFiles(path.slice(0, path.lastIndexOf('/')))
    .filter((file) => file.startsWith(`${stem}-`) && file.endsWith(extension))
    .reverse();
  backups.forEach((file, i) => {
    const time = file.slice(stem.length + 1, stem.length + 20).replace(/T(\d\d)-(\d\d)-/, 'T$1:$2:');
    const isOld = maxAgeDays > 0 && nowMs - (parseTime(`${time}Z`) ?? nowMs) > maxAgeDays * DAY_MS;
    if (isOld || i >= maxBackups) io.removeFile(file);
  });
  return io.writeFile(path, line);
}

/** One line in the `legacy` format, which error messages use too. */
function eventText(event: AuditEvent): string {
  const { user, impersonatedUser: other, objectRef, responseStatus } = event;
  const list = (groups: readonly string[] | undefined) => groups?.map(goQuote).join(',');
  const fields = {
    id: event.auditID,
    stage: event.stage,
    ip: event.sourceIPs[0] ?? '<unknown>',
    method: event.verb,
    user: user.username ?? '<none>',
    groups: list(user.groups) ?? '<none>',
    as: other === undefined ? '<self>' : (other.username ?? ''),
    asgroups: list(other?.groups) ?? '<lookup>',
    'user-agent': event.userAgent ?? '',
    namespace: objectRef?.['namespace'] ?? '<none>',
    uri: event.requestURI,
    response: String(responseStatus?.code ?? '<deferred>'),
  };
  const text = Object.entries(fields).map(([name, value]) => `${name}=${goQuote(value)}`);
  return `${event.requestReceivedTimestamp} AUDIT: ${text.join(' ')}`;
}
