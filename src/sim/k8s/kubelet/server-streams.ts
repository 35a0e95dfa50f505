/** Streaming endpoints of the kubelet's server: followed logs, exec and attach. @source pkg/kubelet/server/server.go, pkg/kubelet/kuberuntime/logs */

import type { Io } from '../../kernel/io.ts';
import type { LogLine } from '../../kernel/state.ts';
import { byteLength, sliceBytes } from '../../lib/bytes.ts';
import { formatTime, parseTime } from '../../lib/time/time.ts';
import { type HttpRequest, type HttpResponse, isOn, readQuery } from '../api/http.ts';
import type { CriResult, ExecOutput } from '../api/protocols/cri.ts';
import { badRequest, internalError, success } from '../api/status.ts';
import { logDirectory } from './containers/container-config.ts';
import type { KubeletMemory, ServedCall } from './memory.ts';
import { type ContainerWorker, containerSpec, type PodWorker } from './pods/worker.ts';
import { criRequest, description } from './runtime.ts';

export function serveLog(
  me: KubeletMemory,
  io: Io,
  served: ServedCall,
  pod: PodWorker,
  container: ContainerWorker,
  request: HttpRequest,
): void {
  const query = request.query ?? {};
  const { name } = pod.pod.metadata;
  // While the status says that the container waits, the exited instance is both the current and the previous one.
  const waits = container.reportedWaiting !== undefined && container.current?.state === 'CONTAINER_EXITED';
  const instance = isOn(query, 'previous') && !waits ? container.previous : container.current;
  if (instance === undefined) {
    const message = isOn(query, 'previous')
      ? `previous terminated container "${container.name}" in pod "${name}" not found`
      : `container "${container.name}" in pod "${name}" ${pod.rejected ? 'is not available' : `is waiting to start: ${waitingText(pod, container)}`}`;
    finish(me, io, served, { status: 400, body: badRequest(message) });
    return;
  }
  const log = `${logDirectory(pod.pod)}/${instance.config.logPath}`;
  const lines = io.readLog(log);
  const text = logText(selected(lines, query, io.wallMs()), query);
  const limit = Number(query['limitBytes'] ?? 0);
  if (!isOn(query, 'follow') || instance.state !== 'CONTAINER_RUNNING') {
    finish(me, io, served, { status: 200, body: limit > 0 ? sliceBytes(text, 0, limit) : text });
    return;
  }
  served.log = log;
  served.sent = endOf(lines);
  if (limit > 0) served.bytesLeft = limit;
  io.watchFiles(log);
  if (text !== '') sendLog(me, io, served, text);
}

/** Sends a part of a followed log, and ends the answer at `limitBytes`. */
function sendLog(me: KubeletMemory, io: Io, served: ServedCall, text: string): void {
  const { bytesLeft } = served;
  io.push(served.call, bytesLeft === undefined ? text : sliceBytes(text, 0, bytesLeft));
  if (bytesLeft === undefined) return;
  served.bytesLeft = bytesLeft - byteLength(text);
  if (served.bytesLeft <= 0) finish(me, io, served, { status: 200, body: '' });
}

/** Sends new lines of a log to the clients that follow it. */
export function streamNewLogLines(me: KubeletMemory, io: Io, path: string): void {
  for (const served of me.served.values()) {
    if (served.log !== path) continue;
    const query = served.request.query ?? {};
    const lines = io.readLog(path);
    const fresh = linesAfter(lines, served.sent);
    if (fresh.length === 0) continue;
    served.sent = endOf(lines);
    if (served.request.path.startsWith('/attach/')) for (const line of fresh) sendAttached(io, served, line);
    else sendLog(me, io, served, logText(fresh, query));
  }
}

function sendAttached(io: Io, served: ServedCall, line: LogLine): void {
  const text = lineText(line, {});
  sendOutput(io, served, line.isError ? { stderr: text } : { stdout: text });
}

/** Ends followed logs when their container has exited. */
export function endFollowers(me: KubeletMemory, io: Io, pod: PodWorker): void {
  if (me.served.size === 0) return;
  for (const served of [...me.served.values()]) {
    if (!served.log.startsWith(`${logDirectory(pod.pod)}/`)) continue;
    const ended = pod.containers.some(
      ({ current }) =>
        current !== undefined &&
        served.log.endsWith(`/${current.config.logPath}`) &&
        current.state === 'CONTAINER_EXITED',
    );
    if (!ended) continue;
    endFollower(me, io, served);
  }
}

function endFollower(me: KubeletMemory, io: Io, served: ServedCall): void {
  streamNewLogLines(me, io, served.log);
  if (io.isOpen(served.call)) finish(me, io, served, { status: 200, body: '' });
}

/** The runtime has ended an attachment without a terminal. If the container has exited, its last state is awaited first. */
export function handleAttachReply(me: KubeletMemory, io: Io, id: number, result: CriResult<'Attach'>): void {
  const served = me.served.get(id);
  if (served !== undefined && result.ok && result.isDetached === true) endFollower(me, io, served);
}

/** Why an exec or attach finds no container that runs. @source pkg/kubelet/kubelet_pods.go GetExec, GetAttach */
export function missingContainer(verb: string, { pod }: PodWorker, { name }: ContainerWorker): string {
  const fullName = `${pod.metadata.name}_${pod.metadata.namespace}`;
  return verb === 'attach' ? `container ${name} not found in pod ${fullName}` : `container not found ("${name}")`;
}

/** Attaches to a container: streams its output from now on, and passes on input. */
export function serveAttach(
  me: KubeletMemory,
  io: Io,
  id: number,
  served: ServedCall,
  pod: PodWorker,
  container: ContainerWorker,
  request: HttpRequest,
): void {
  const { current } = container;
  const isRunning = current?.state === 'CONTAINER_RUNNING';
  // A container that has only just exited ends the attachment at once instead.
  if (!isRunning && container.waiting !== undefined) {
    finish(me, io, served, { status: 500, body: internalError(missingContainer('attach', pod, container)) });
    return;
  }
  const spec = containerSpec(pod.pod, container.name);
  // A terminal also shows an unfinished line.
  const hasTerminal = isRunning && spec?.['tty'] === true;
  if (!hasTerminal) serveLog(me, io, served, pod, container, { ...request, query: { follow: 'true', tailLines: '0' } });
  const { stdin, keepsStdin } = (request.body ?? {}) as StreamBody;
  if (!isRunning || (!hasTerminal && stdin === undefined && keepsStdin !== true)) return;
  const attach = {
    method: 'Attach',
    id: current.id,
    stdin: stdin ?? '',
    ...(keepsStdin && { keepsStdin }),
    ends: spec?.['stdinOnce'] === true && !isOn(request.query, 'tty'),
  } as const;
  served.runtimeCall = criRequest<'Attach'>(io, attach, { detail: `${hasTerminal ? 'serve' : 'attach'}/${id}` }, 0);
  io.takeInput(served.call, served.runtimeCall);
}

interface StreamBody {
  readonly command?: readonly string[];
  readonly stdin?: string;
  /** More input will follow. */
  readonly keepsStdin?: true;
}

export function serveExec(
  me: KubeletMemory,
  io: Io,
  id: number,
  served: ServedCall,
  container: ContainerWorker,
  request: HttpRequest,
): void {
  const body = (request.body ?? {}) as StreamBody;
  if (container.current?.state !== 'CONTAINER_RUNNING') {
    finish(me, io, served, { status: 500, body: internalError(`container not found ("${container.name}")`) });
    return;
  }
  const command = body.command ?? (request.query?.['command'] === undefined ? [] : [request.query['command']]);
  const { stdin, keepsStdin } = body;
  const exec = {
    method: 'Exec',
    id: container.current.id,
    command,
    tty: isOn(request.query, 'tty'),
    ...(stdin !== undefined && { stdin }),
    ...(keepsStdin && { keepsStdin }),
  } as const;
  served.runtimeCall = criRequest<'Exec'>(io, exec, { detail: `serve/${id}` }, 0);
  io.takeInput(served.call, served.runtimeCall);
}

/** `/run`: runs one command and returns its whole output. The command comes from the query or a form. */
export function serveRun(
  me: KubeletMemory,
  io: Io,
  id: number,
  served: ServedCall,
  container: ContainerWorker,
  { query = {}, body }: HttpRequest,
): void {
  if (container.current?.state !== 'CONTAINER_RUNNING') {
    finish(me, io, served, { status: 500, body: `container not found ("${container.name}")` });
    return;
  }
  const form = typeof body === 'string' ? readQuery(body) : {};
  const command = (form['cmd'] ?? query['cmd'] ?? '').split(' ');
  criRequest<'ExecSync'>(io, { method: 'ExecSync', id: container.current.id, command }, { detail: `run/${id}` }, 0);
}

export function handleRunReply(me: KubeletMemory, io: Io, id: number, result: CriResult<'ExecSync'>): void {
  const served = me.served.get(id);
  if (served === undefined) return;
  const { query = {}, body } = served.request;
  const command = (typeof body === 'string' ? readQuery(body)['cmd'] : undefined) ?? query['cmd'] ?? '';
  if (!result.ok) finish(me, io, served, { status: 500, body: result.error });
  else if (result.exitCode === 0) finish(me, io, served, { status: 200, body: result.stdout + result.stderr });
  else {
    const problem = `command '${command}' exited with ${result.exitCode}: ${result.stderr}`;
    finish(me, io, served, { status: 500, body: problem });
  }
}

/** Streams output to the client, without the streams that it did not request. */
export function streamExecOutput(me: KubeletMemory, io: Io, id: number, output: ExecOutput): void {
  const served = me.served.get(id);
  if (served !== undefined) sendOutput(io, served, output);
}

function sendOutput(io: Io, { call, request: { query } }: ServedCall, output: ExecOutput): void {
  const name = 'stdout' in output ? 'stdout' : 'stderr';
  if (query?.[name] === undefined || isOn(query, name)) io.push(call, output);
}

export function handleExecReply(me: KubeletMemory, io: Io, id: number, result: CriResult<'Exec'>): void {
  const served = me.served.get(id);
  if (served === undefined) return;
  if (!result.ok) {
    finish(me, io, served, {
      status: 500,
      body: internalError(
        `Internal error occurred: error executing command in container: ${description(result.error)}`,
      ),
    });
    return;
  }
  const { exitCode } = result;
  const body =
    exitCode === 0
      ? success()
      : {
          apiVersion: 'v1',
          kind: 'Status',
          metadata: {},
          status: 'Failure',
          message: `command terminated with non-zero exit code: command terminated with exit code ${exitCode}`,
          reason: 'NonZeroExitCode',
          details: { causes: [{ reason: 'ExitCode', message: String(exitCode) }] },
          code: 500,
        };
  finish(me, io, served, { status: 200, body });
}

export function finish(me: KubeletMemory, io: Io, served: ServedCall, response: HttpResponse): void {
  for (const [id, candidate] of me.served) if (candidate === served) me.served.delete(id);
  if (served.log !== '' && ![...me.served.values()].some(({ log }) => log === served.log)) io.unwatchFiles(served.log);
  io.reply(served.call, response);
}

/** @source pkg/kubelet/server/server.go */
export function podNotFound(verb: string, name: string): HttpResponse {
  return { status: 404, body: verb === 'containerLogs' ? `pod "${name}" does not exist` : 'pod does not exist' };
}

function waitingText(pod: PodWorker, { name }: ContainerWorker): string {
  const all = [...(pod.status?.containerStatuses ?? []), ...(pod.status?.initContainerStatuses ?? [])];
  const reason = all.find((status) => status.name === name)?.state?.waiting?.reason ?? 'ContainerCreating';
  if (reason === 'ErrImagePull') return "image can't be pulled";
  return reason === 'ImagePullBackOff' ? 'trying and failing to pull image' : reason;
}

function selected(
  lines: readonly LogLine[],
  query: Readonly<Record<string, string>>,
  nowMs: number,
): readonly LogLine[] {
  let result = lines;
  const since = query['sinceSeconds'] !== undefined ? nowMs - Number(query['sinceSeconds']) * 1_000 : undefined;
  if (since !== undefined) result = result.filter(({ wallMs }) => wallMs >= since);
  const time = parseTime(query['sinceTime']);
  if (time !== undefined) result = result.filter(({ wallMs }) => wallMs >= time);
  const tail = query['tailLines'];
  if (tail !== undefined) result = Number(tail) === 0 ? [] : result.slice(-Number(tail));
  return result;
}

/** A place in a log that stays valid when its oldest lines are removed. */
function endOf(lines: readonly LogLine[]): NonNullable<ServedCall['sent']> {
  const at = lines.at(-1)?.at ?? -1;
  return { at, count: lines.length - 1 - lines.findLastIndex((line) => line.at < at) };
}

function linesAfter(lines: readonly LogLine[], { at, count } = { at: -1, count: 0 }): readonly LogLine[] {
  const first = lines.findLastIndex((line) => line.at < at) + 1;
  return lines.slice(first).filter((line, index) => line.at > at || index >= count);
}

/** Only the first part of a long line gets a timestamp. */
function logText(lines: readonly LogLine[], query: Readonly<Record<string, string>>): string {
  return lines.map((line, index) => lineText(line, lines[index - 1]?.isPartial ? {} : query)).join('');
}

function lineText({ at, wallMs, text, isPartial }: LogLine, query: Readonly<Record<string, string>>): string {
  const line = isPartial ? text : `${text}\n`;
  if (!isOn(query, 'timestamps')) return line;
  const nanos = (((wallMs % 1_000) + 1_000) % 1_000) * 1_000_000 + (at % 1_000) * 1_000;
  return `${formatTime(wallMs).replace('Z', '')}.${String(nanos).padStart(9, '0')}Z ${line}`;
}
