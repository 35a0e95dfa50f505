/** Runs commands in running containers (`kubectl exec`, probes, hooks) and forwards input, also for `kubectl attach`. */

import type { CriRequestOf, ExecOutput, StreamInput } from '../../k8s/api/protocols/cri.ts';
import type { CallId, Io } from '../../kernel/io.ts';
import type { Piece } from '../../kernel/pipe.ts';
import type { KernelEvent } from '../../kernel/queue.ts';
import { MILLISECOND } from '../../lib/units.ts';
import { confinementOf, mayStart } from '../container/confinement.ts';
import { resolveIn } from '../container/scripts.ts';
import type { ContainerdEvent, ContainerdMemory } from './containerd.machine.ts';
import { containerdDisk, findImage } from './containerd-state.ts';
import { failed, ok } from './cri-responses.ts';
import { imageRegistry } from './images.ts';
import type { ShimEvent } from './shim.machine.ts';
import { programLimits } from './start-limits.ts';

/** The real end of an attachment races with the output that its input causes. Here, what is printed at once arrives. */
const DETACH_US = 100 * MILLISECOND;

/** A pending Exec or ExecSync call. */
export interface ExecCall {
  readonly call: CallId;
  /** Output of an ExecSync call; undefined for Exec, which streams it. */
  readonly collected: { stdout: string; stderr: string } | undefined;
  readonly tty: boolean;
  readonly container: string;
}

export interface Attached {
  readonly container: string;
  /** Whether the end of the client's input closes the container's standard input. */
  readonly ends: boolean;
}

export function exec(
  me: ContainerdMemory,
  io: Io,
  call: CallId,
  request: CriRequestOf<'Exec'> | CriRequestOf<'ExecSync'>,
): void {
  const { id, command, stdin } = request;
  const disk = containerdDisk(io);
  const container = disk.containers.get(id);
  if (container === undefined) {
    failed(io, call, 'NotFound', `an error occurred when try to find container "${id}": not found`);
    return;
  }
  if (container.state !== 'CONTAINER_RUNNING') {
    failed(io, call, 'Unknown', `failed to exec in container: container is in ${container.state} state`);
    return;
  }
  const stored = findImage(disk, container.config.imageRef);
  const found = stored === undefined ? undefined : imageRegistry(io).lookUp(stored.name);
  const [name = ''] = command;
  const resolved =
    found?.ok !== true
      ? ({ ok: false, error: 'image not found' } as const)
      : mayStart(confinementOf(io, container.config), name)
        ? resolveIn(io, container, found.image, command)
        : ({ ok: false, error: `exec: "${name}": permission denied` } as const);
  if (!resolved.ok) {
    if (found?.ok === true) for (const text of programLimits(found.image, name, resolved.error)) io.meetLimit(text);
    const runc = 'OCI runtime exec failed: exec failed: unable to start container process';
    failed(
      io,
      call,
      'Unknown',
      `failed to exec in container: failed to start exec: ${runc}: ${resolved.error}: unknown`,
    );
    return;
  }
  const number = me.nextExec++;
  const isSync = request.method === 'ExecSync';
  const collected = isSync ? { stdout: '', stderr: '' } : undefined;
  const tty = !isSync && request.tty;
  me.execs.set(number, { call, collected, tty, container: id });
  const shim = disk.sandboxes.get(container.sandboxId)?.shim ?? '';
  const { program, args } = resolved;
  const keepsStdin = !isSync && request.keepsStdin === true;
  const execSpec = { program, args, stdin, keepsStdin, tty, ...(isSync && { isProbe: true as const }) };
  io.send(shim, { type: 'EXEC', id: number, container: id, ...execSpec } satisfies ShimEvent);
  if (keepsStdin) io.takeInput(call);
}

export function attach(me: ContainerdMemory, io: Io, call: CallId, request: CriRequestOf<'Attach'>): void {
  const { id, stdin, keepsStdin, ends } = request;
  const container = containerdDisk(io).containers.get(id);
  if (container?.state !== 'CONTAINER_RUNNING') {
    failed(io, call, 'Unknown', `failed to attach to container "${id}": container is not running`);
    return;
  }
  me.attached.set(call, { container: id, ends });
  io.takeInput(call);
  typeInto(me, io, call, { stdin });
  // A client without any input to give keeps reading.
  if (keepsStdin !== true && (ends || stdin !== '')) typeInto(me, io, call, { ends: true });
}

/** Forwards input to a command or an attached container. */
export function typeInto(me: ContainerdMemory, io: Io, call: CallId, input: StreamInput): void {
  const attached = me.attached.get(call);
  if (attached !== undefined) {
    if (!('ends' in input) || attached.ends) tellShim(io, attached.container, { type: 'TYPED', input });
    else if (containerdDisk(io).containers.get(attached.container)?.config.stdin === true)
      io.setTimer(`detach/${call}`, DETACH_US, { type: 'DETACH', call } satisfies ContainerdEvent);
    return;
  }
  for (const [exec, { call: candidate, container }] of me.execs)
    if (candidate === call) tellShim(io, container, { type: 'TYPED', input, exec });
}

/**
 * The client's input has ended while the container's stays open, which ends the attachment.
 * @source containerd internal/cri/io/container_io.go Attach
 */
export function endAttachment(me: ContainerdMemory, io: Io, call: CallId): void {
  if (me.attached.delete(call)) ok(io, call, { exitCode: 0, isDetached: true });
}

/** The client disconnected: end its input, and send SIGHUP if the command has a terminal. */
export function hangUp(me: ContainerdMemory, io: Io, call: CallId): void {
  typeInto(me, io, call, { ends: true });
  me.attached.delete(call);
  for (const [exec, { call: candidate, container, tty }] of me.execs)
    if (candidate === call && tty) tellShim(io, container, { type: 'HANG_UP', exec });
}

function tellShim(io: Io, container: string, event: KernelEvent): void {
  const disk = containerdDisk(io);
  const shim = disk.sandboxes.get(disk.containers.get(container)?.sandboxId ?? '')?.shim;
  if (shim !== undefined) io.send(shim, { ...event, container });
}

export function attachedOutput(me: ContainerdMemory, io: Io, container: string, pieces: readonly Piece[]): void {
  for (const [call, attached] of me.attached)
    if (attached.container === container) for (const { text } of pieces) io.push(call, { stdout: text });
}

/** The container exited: end the Attach calls to it. */
export function detach(me: ContainerdMemory, io: Io, container: string): void {
  for (const [call, attached] of me.attached) {
    if (attached.container !== container) continue;
    me.attached.delete(call);
    ok(io, call, { exitCode: 0 });
  }
}

export function execOutput(me: ContainerdMemory, io: Io, id: number, pieces: readonly Piece[]): void {
  const waiting = me.execs.get(id);
  if (waiting === undefined) return;
  for (const { stream, text } of pieces) {
    const item: ExecOutput = stream === 'stdout' || waiting.tty ? { stdout: text } : { stderr: text };
    if (waiting.collected === undefined) io.push(waiting.call, item);
    else waiting.collected[stream] += text;
  }
}

export function execDone(me: ContainerdMemory, io: Io, id: number, exitCode: number): void {
  const waiting = me.execs.get(id);
  me.execs.delete(id);
  if (waiting !== undefined) ok(io, waiting.call, { ...waiting.collected, exitCode });
}
