/** What the stand-ins of the catalogue and the programs of the user's own images have in common. */

import type { Io } from '../../kernel/io.ts';
import { writePipe } from '../../kernel/pipe.ts';
import type { AppRequest, AppResponse } from '../../lib/network/http.ts';
import { isRawText } from '../../lib/network/raw-text.ts';
import { formatTime } from '../../lib/time/time.ts';
import { type ContainerProcessConfig, mainProcessOf } from '../../linux/container/container-process.ts';
import { type IncomingRequest, isHttpRequest, isProbe } from '../shared/server.ts';

/** Exit status for features that are not simulated. */
export const NOT_SIMULATED = 64;

const USUAL_PORTS = [80, 443, 3000, 5000, 8000, 8080, 8443, 9090];

/** Ports of an unknown program: those that the pod declares or probes, else common ones. */
export function likelyPorts(config: ContainerProcessConfig | undefined): readonly number[] {
  const ports = config?.expected?.ports ?? [];
  return ports.length > 0 ? ports : USUAL_PORTS;
}

/** Whether it was started by `kubectl exec` instead of the container itself. */
export function isExec(io: Io): boolean {
  return mainProcessOf(io) !== io.self;
}

/** Whether it runs in a container of `kubectl debug`, whose user waits for the command's result. */
export function isDebugging(config: ContainerProcessConfig | undefined): boolean {
  return config?.expected?.ends === 'debug';
}

/** An admission webhook that is not simulated allows everything, with a notice. Otherwise it would block the creation of objects. */
export function allowReview(io: Io, image: string, request: AppRequest | undefined): AppResponse | undefined {
  const text = request?.method === 'POST' ? (request.body ?? '') : '';
  const uid = /"uid":"([\w-]+)"/.exec(text)?.[1];
  if (!text.includes('"kind":"AdmissionReview"') || uid === undefined) return undefined;
  io.meetLimit(`not simulated: the admission webhook of ${image}. A stand-in allows every request.`);
  const review = { apiVersion: 'admission.k8s.io/v1', kind: 'AdmissionReview', response: { uid, allowed: true } };
  return { status: 200, headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(review) };
}

/** Nothing says which of a program's ports are for UDP, so all of them accept datagrams. */
export function reportDatagram(io: Io, { body, port }: IncomingRequest): void {
  if (isRawText(body) && body.isDatagram === true)
    io.meetLimit(
      `not simulated: whether this program accepts UDP on port ${port}. A stand-in does, and never answers.`,
    );
}

export function contentTypeOf(body: string): string {
  const type = body.startsWith('<') ? 'text/html' : /^[[{]/.test(body) ? 'application/json' : 'text/plain';
  return `${type}; charset=utf-8`;
}

export function textResponse(status: number, body: string): AppResponse {
  return { status, headers: { 'Content-Type': contentTypeOf(body) }, body };
}

/** Prints lines to the pipe of whoever started the program, or else to the container's log. */
export function print(
  io: Io,
  config: ContainerProcessConfig | undefined,
  stream: 'stdout' | 'stderr',
  text: string,
): void {
  if (config?.output !== undefined) writePipe(io, config.output, { stream, text: text === '' ? '' : `${text}\n` });
  else if (text !== '') for (const line of text.split('\n')) io.log(line);
}

/** Logs an HTTP request when it arrives. Probes are left out, because they would displace all other lines. */
export function logIncoming(
  io: Io,
  config: ContainerProcessConfig | undefined,
  { body, fromIp, port }: IncomingRequest,
): void {
  if (!isHttpRequest(body) || isProbe(body)) return;
  print(
    io,
    config,
    'stdout',
    `${formatTime(io.wallMs())} "${body.method} ${body.path}" from ${fromIp} on port ${port}`,
  );
}

export function exitWith(io: Io, config: ContainerProcessConfig | undefined, status: number, text: string): void {
  print(io, config, status === 0 ? 'stdout' : 'stderr', text);
  io.exit(status);
}
