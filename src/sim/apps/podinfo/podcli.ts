/** podinfo's client, used by the probes in its manifests: `podcli check http localhost:9898/healthz`. @source github.com/stefanprodan/podinfo cmd/podcli */

import { healthProblem, healthRequest } from '../../k8s/api/protocols/grpc-health.ts';
import type { ReplyEvent } from '../../kernel/events.ts';
import { type FlagTable, flagInt, flagMs, flagText } from '../../lib/flags/flag-table.ts';
import type { AppResponse } from '../../lib/network/http.ts';
import { goClientError } from '../../lib/network/tls-errors.ts';
import { formatDate } from '../../lib/time/strftime.ts';
import { MILLISECOND } from '../../lib/units.ts';
import { cobraFlags, splitArguments } from '../shared/cobra.ts';
import { end, endNotSimulated, print, type Server, type ServerRun } from '../shared/server.ts';
import { podinfoVersion } from './podinfo.ts';

const FLAGS: FlagTable = {
  method: { type: 'string', default: 'GET' },
  body: { type: 'string', default: '' },
  retry: { type: 'int', default: '0' },
  delay: { type: 'duration', default: '1s' },
  timeout: { type: 'duration', default: '5s' },
  service: { type: 'string', default: '' },
};

interface Check {
  kind: string;
  address: string;
  method: string;
  body: string;
  service: string;
  retries: number;
  delayMs: number;
  timeoutMs: number;
}

export const podcli: Server<Check, unknown, AppResponse> = {
  init: () => ({
    kind: '',
    address: '',
    method: 'GET',
    body: '',
    service: '',
    retries: 0,
    delayMs: 0,
    timeoutMs: 0,
  }),
  start(run) {
    const { words, flags: given } = splitArguments(FLAGS, run.me.args);
    const [command = '', kind = '', address] = words;
    const flags = cobraFlags(run, FLAGS, given);
    if (flags === undefined) return;
    if (command === 'version') end(run, 0, podinfoVersion(run), 'stdout');
    else if (command !== 'check' || !['http', 'tcp', 'grpc'].includes(kind))
      endNotSimulated(run, `podcli ${words.join(' ')}`.trim());
    else if (address === undefined) end(run, 1, `Address is required! example: check ${kind} localhost:9898`);
    else {
      Object.assign(run.state, {
        kind,
        address: kind === 'http' && !/^https?:/.test(address) ? `http://${address}` : address,
        method: flagText(flags, 'method'),
        body: flagText(flags, 'body'),
        service: flagText(flags, 'service'),
        retries: flagInt(flags, 'retry'),
        delayMs: flagMs(flags, 'delay'),
        timeoutMs: flagMs(flags, 'timeout'),
      } satisfies Check);
      // It also waits before the first attempt.
      run.io.setTimer('try', run.state.delayMs * MILLISECOND, { type: 'TIMER', name: 'try' });
    }
  },
  onTimer: sendRequest,
  onReply,
};

function sendRequest({ io, state }: ServerRun<Check>): void {
  const { kind, address, method, body, service, timeoutMs } = state;
  if (kind === 'grpc') io.request(address, healthRequest(service), { timeoutMs });
  else if (kind === 'tcp') io.request(address, { text: '' }, { timeoutMs });
  else {
    const [, scheme, host = '', path = '/'] = /^(https?):\/\/([^/]+)(\/.*)?$/.exec(address) ?? [];
    const isSecure = scheme === 'https';
    const target = host.includes(':') ? host : `${host}:${isSecure ? 443 : 80}`;
    const headers = { Host: host, 'User-Agent': 'Go-http-client/1.1' };
    const tls = isSecure ? { serverName: host, isStrict: true } : undefined;
    io.request(target, { method, path, headers, ...(body !== '' && { body }) }, { timeoutMs, tls });
  }
}

function onReply(run: ServerRun<Check>, reply: ReplyEvent<unknown, AppResponse>): void {
  const { io, state } = run;
  const { kind, address, retries, delayMs, timeoutMs } = state;
  const problem = problemIn(reply, kind, address, timeoutMs);
  if (problem === undefined) {
    const answer = reply.body;
    const more =
      kind === 'http' && answer !== undefined
        ? { 'status code': answer.status, 'response size': `${answer.body.length} B` }
        : {};
    zapLog(run, 'check succeed', { address, ...more });
    io.exit(0);
    return;
  }
  zapLog(run, 'check failed', { address, ...problem });
  if (retries <= 0) io.exit(1);
  else {
    state.retries--;
    io.setTimer('try', delayMs * MILLISECOND, { type: 'TIMER', name: 'try' });
  }
}

function problemIn(
  { ok, body: answer, error }: ReplyEvent<unknown, AppResponse>,
  kind: string,
  address: string,
  timeoutMs: number,
): object | undefined {
  if (kind === 'tcp') return ok || !error.startsWith('dial ') ? undefined : { error };
  if (!ok) return { error: kind === 'http' ? `Get "${address}": ${goClientError(error)}` : error };
  if (kind === 'http')
    return answer.status >= 200 && answer.status < 400 ? undefined : { 'status code': answer.status };
  const problem = healthProblem(answer, address, timeoutMs / 1_000);
  return problem === undefined ? undefined : { error: problem };
}

/** Logs like zap's development logger. */
function zapLog(run: ServerRun, text: string, fields: object): void {
  const ms = run.io.wallMs();
  const when = `${formatDate(ms, '%FT%T')}.${String(Math.floor(ms) % 1_000).padStart(3, '0')}Z`;
  const more = JSON.stringify(fields, null, 1).replace(/\n */g, ' ').replace('{ ', '{').replace(/ \}$/, '}');
  print(run, `${when}\tINFO\tpodcli/check.go:133\t${text}\t${more}\n`, 'stderr');
}
