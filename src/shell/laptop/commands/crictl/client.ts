/** crictl's connection to containerd, the lookup of abbreviated ids, and its tables. */

import {
  CRI_PORT,
  type CriContainer,
  type CriFailure,
  type CriImage,
  type CriMethod,
  type CriMethods,
  type CriRequestOf,
  type CriResult,
  type Sandbox,
} from '../../../../sim/k8s/api/protocols/cri.ts';
import type { CallResult } from '../../../../sim/k8s/kubectl/connection.ts';
import { columns } from '../../../../sim/lib/text-columns.ts';
import type { CommandIo } from '../../context/command.ts';

/** With status 64, the message names what is not simulated. */
export class CrictlError extends Error {
  readonly status: number;
  constructor(message: string, status = 1) {
    super(message);
    this.status = status;
  }
}

/** @param hear  called with streamed items before the final response */
export async function callRuntime<M extends CriMethod>(
  io: Pick<CommandIo, 'gateway' | 'host' | 'signal'>,
  method: M,
  request: CriRequestOf<M>,
  hear?: (item: unknown) => void,
): Promise<CriMethods[M]['response']> {
  const options = { host: io.host, timeoutMs: hear === undefined ? 120_000 : 0, signal: io.signal };
  let answer: CallResult = { ok: false, error: 'EOF' };
  for await (const piece of io.gateway.stream(`127.0.0.1:${CRI_PORT}`, request, options)) {
    if ('end' in piece) answer = piece.end;
    else hear?.(piece.item);
  }
  const dial =
    'validate service connection: validate CRI v1 runtime API for endpoint "unix:///run/containerd/containerd.sock": rpc error: code = ';
  if (!answer.ok) {
    throw new CrictlError(
      /refused|EOF|lost/.test(answer.error)
        ? `${dial}Unavailable desc = connection error: desc = "transport: Error while dialing: dial unix /run/containerd/containerd.sock: connect: connection refused"`
        : `${dial}DeadlineExceeded desc = context deadline exceeded`,
    );
  }
  const result = answer.body as CriResult<M>;
  if (!isFailure(result)) return result;
  const doing = VERB_TEXTS[method] ?? method;
  throw new CrictlError(doing === '' ? result.error : `${doing}: ${result.error}`);
}

export function isFailure<M extends CriMethod>(result: CriResult<M>): result is CriFailure {
  return result.ok === false;
}

export const VERB_TEXTS: Partial<Record<CriMethod, string>> = {
  RunPodSandbox: 'run pod sandbox',
  CreateContainer: 'creating container',
  StartContainer: '',
  StopContainer: 'stopping the container',
  RemoveContainer: 'removing the container',
  Exec: 'execing command in container',
  PullImage: 'pulling image',
};

export const WIDTH = 20;

export function tableText(rows: readonly (readonly string[])[]): string {
  return columns(rows, 3, WIDTH);
}

export function short(id: string): string {
  return id.replace(/^sha256:/, '').slice(0, 13);
}

/** `2 minutes ago`, `About an hour ago`. @source github.com/docker/go-units HumanDuration */
export function ago(io: CommandIo, ms: number): string {
  const seconds = Math.floor((io.gateway.now(io.host) - ms) / 1_000);
  const minutes = Math.floor(seconds / 60);
  const hours = Math.round(seconds / 3_600);
  if (seconds < 1) return 'Less than a second ago';
  if (seconds === 1) return '1 second ago';
  if (seconds < 60) return `${seconds} seconds ago`;
  if (minutes === 1) return 'About a minute ago';
  if (minutes < 60) return `${minutes} minutes ago`;
  if (hours === 1) return 'About an hour ago';
  if (hours < 48) return `${hours} hours ago`;
  return `${Math.floor(hours / 24)} days ago`;
}

export async function allContainers(io: CommandIo): Promise<readonly CriContainer[]> {
  const { containers } = await callRuntime(io, 'ListContainers', { method: 'ListContainers' });
  return [...containers].sort((a, b) => b.createdAtMs - a.createdAtMs);
}

export async function allPods(io: CommandIo): Promise<readonly Sandbox[]> {
  const { items } = await callRuntime(io, 'ListPodSandbox', { method: 'ListPodSandbox' });
  return [...items].sort((a, b) => b.createdAtMs - a.createdAtMs);
}

export async function containerOf(id: string | undefined, io: CommandIo): Promise<CriContainer> {
  if (id === undefined) throw new CrictlError('ID cannot be empty');
  const found = (await allContainers(io)).filter((container) => container.id.startsWith(id));
  if (found.length === 0 || found[0] === undefined)
    throw new CrictlError(
      `getting the status of the container "${id}": rpc error: code = NotFound desc = an error occurred when try to find container "${id}": not found`,
    );
  if (found.length > 1) throw new CrictlError(`container ID "${id}" is ambiguous`);
  return found[0];
}

export async function podOf(id: string | undefined, io: CommandIo): Promise<Sandbox> {
  if (id === undefined) throw new CrictlError('ID cannot be empty');
  const found = (await allPods(io)).find((pod) => pod.id.startsWith(id));
  if (found === undefined)
    throw new CrictlError(
      `getting the pod sandbox status of "${id}": rpc error: code = NotFound desc = an error occurred when try to find sandbox: not found`,
    );
  return found;
}

/** Asks for one id after the other, as crictl does. */
export async function findEach<Found>(
  ids: readonly string[],
  find: (id: string, io: CommandIo) => Promise<Found>,
  io: CommandIo,
): Promise<Found[]> {
  const found: Found[] = [];
  for (const id of ids) found.push(await find(id, io));
  return found;
}

/** By its name, or by the beginning of its id. */
export async function imageNamed(name: string, io: CommandIo): Promise<CriImage | undefined> {
  const { image } = await callRuntime(io, 'ImageStatus', { method: 'ImageStatus', image: name });
  if (image !== undefined || name === '') return image;
  const { images } = await callRuntime(io, 'ListImages', { method: 'ListImages' });
  return images.find(({ id }) => id.startsWith(name) || id.startsWith(`sha256:${name}`));
}
