/**
 * All external inputs of the simulation. An input is plain data and is logged with the step it preceded; seed, spec and input log reproduce
 * the whole session.
 */

import type { RestoreOptions } from '../k8s/etcd/start/restore.ts';
import { hostOf, wallMs } from '../kernel/hosts.ts';
import type { Address, CallId, ClientTls } from '../kernel/io.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { OutsideAnswer } from '../kernel/outside-calls.ts';
import { removeReservation } from '../linux/cni/reservation-files.ts';
import { type NetworkCommand, runNetworkCommand } from '../linux/netfilter/iptables.machine.ts';
import type { CommandResult } from '../linux/netfilter/tool-flags.ts';
import { networkOf } from '../linux/network/connection-routing.ts';
import { freshPort } from '../linux/network/host.ts';
import type { RouteOutcome } from '../linux/network/network.ts';
import { controlUnit, enableUnit, reloadUnits, type UnitVerb } from '../linux/systemd/systemd-units.ts';
import { restoreEtcd, storeEtcdFiles } from './etcd-directory.ts';
import { applyFault, type Fault } from './faults/faults.ts';
import { tracePacket } from './network.ts';
import type { ClusterSpec } from './spec/spec.ts';
import { terminal, terminalBeside } from './terminal.ts';

// Tagged by `type`, because saved sessions contain inputs.
export type Input =
  /** A request from a terminal of this host, or from a pod if `ip` is set. */
  | {
      readonly type: 'request';
      readonly host: string;
      readonly ip?: string | undefined;
      readonly address: Address;
      readonly body: unknown;
      readonly tls?: ClientTls | undefined;
      readonly timeoutMs?: number | undefined;
      readonly connectTimeoutMs?: number | undefined;
      readonly readTimeoutMs?: number | undefined;
      readonly handshakeMs?: number | undefined;
      /** A process in whose container the request begins. Only `why` sets it, in a copy of the world. */
      readonly beside?: string | undefined;
      readonly stopsAfter?: 'lookup' | 'connect' | undefined;
      readonly protocol?: 'tcp' | 'udp' | undefined;
      /**
       * Commands say whether they open a connection or keep that of the last request to this address, and netfilter counts them so. Without it,
       * the connection is new, and bypasses netfilter where no rule could affect it.
       */
      readonly connection?: 'new' | 'kept' | undefined;
      /** By default a free one. To conntrack, requests from one port are one connection. */
      readonly sourcePort?: number | undefined;
      readonly keepsOpen?: boolean | undefined;
    }
  /** More data for an open request, such as keystrokes for `exec`. */
  | { readonly type: 'feed'; readonly call: CallId; readonly item: unknown }
  | { readonly type: 'cancel'; readonly call: CallId }
  /** A server on the user's own machine, or a node's shell, takes a call that the cluster has offered, and later answers it. */
  | { readonly type: 'accept'; readonly call: CallId }
  | { readonly type: 'answer'; readonly call: CallId; readonly answer: OutsideAnswer }
  | {
      readonly type: 'write-file';
      readonly host: string;
      readonly path: string;
      readonly content: string;
      /** Size on disk, if larger than the content. */
      readonly size?: number;
      /** The program that wrote the file; absent = the user did. */
      readonly by?: 'kubeadm';
    }
  | { readonly type: 'remove-file'; readonly host: string; readonly path: string; readonly by?: 'kubeadm' }
  /** `echo … >> PATH` */
  | { readonly type: 'append-file'; readonly host: string; readonly path: string; readonly content: string }
  /** `mv PATH TO` of a file. */
  | { readonly type: 'rename-file'; readonly host: string; readonly path: string; readonly to: string }
  /** `ln TARGET PATH` */
  | { readonly type: 'hard-link'; readonly host: string; readonly path: string; readonly target: string }
  /** `mkfifo PATH` */
  | { readonly type: 'make-fifo'; readonly host: string; readonly path: string; readonly mode: number }
  /** `ln -s TARGET PATH` */
  | {
      readonly type: 'link-file';
      readonly host: string;
      readonly path: string;
      readonly target: string;
      /** `chown -h` or `touch -h` of a link that exists. */
      readonly status?: { readonly uid: number; readonly gid: number; readonly modifiedMs: number };
    }
  /** `touch PATH` of a file that exists. */
  | { readonly type: 'touch-file'; readonly host: string; readonly path: string; readonly modifiedMs: number }
  /** `chmod` or `chown` of a file or directory that exists. */
  | {
      readonly type: 'set-file-status';
      readonly host: string;
      readonly path: string;
      readonly kind: 'file' | 'directory';
      readonly mode: number;
      readonly uid: number;
      readonly gid: number;
    }
  /** `mkdir PATH` */
  | { readonly type: 'set-directory'; readonly host: string; readonly path: string; readonly mode: number }
  /** `rmdir PATH` of a directory that the machine came with. It leaves a mark, which also hides a private file of `--files`. */
  | { readonly type: 'remove-directory'; readonly host: string; readonly path: string }
  /** Deletes a data directory: `rm -rf /var/lib/etcd`. */
  | {
      readonly type: 'remove-disk';
      readonly host: string;
      readonly path: string;
      /** etcd's files stay as stored files, because a command changes them one by one. */
      readonly leavesFiles?: true;
    }
  /** `mv /var/lib/etcd /var/lib/etcd.old` */
  | { readonly type: 'move-disk'; readonly host: string; readonly path: string; readonly to: string }
  /** `etcdutl snapshot restore FILE --data-dir PATH` */
  | {
      readonly type: 'restore-etcd';
      readonly host: string;
      readonly file: string;
      readonly path: string;
      readonly options: RestoreOptions;
    }
  /** Runs a command that shows or changes a machine's network: `iptables -A …`, `ip route del …`. */
  | {
      readonly type: 'run';
      readonly host: string;
      /** Of the pod in whose network it runs. */
      readonly ip?: string | undefined;
      readonly program: NetworkCommand;
      readonly args: readonly string[];
      readonly stdin: string;
    }
  /** `systemctl` */
  | {
      readonly type: 'unit';
      readonly host: string;
      readonly verb: UnitVerb | 'enable' | 'disable' | 'daemon-reload';
      readonly unit: string;
    }
  /** Starts a program that keeps running: `kubectl port-forward`. */
  | {
      readonly type: 'start';
      readonly host: string;
      readonly program: string;
      readonly args: readonly string[];
      readonly config: unknown;
      /** Its working directory. */
      readonly directory?: string;
      readonly env?: Readonly<Record<string, string>>;
    }
  /** Closes the stdin of a process. */
  | { readonly type: 'end-input'; readonly process: string }
  | { readonly type: 'signal'; readonly process: string; readonly signal: Signal }
  /** Sends one packet and traces its route; for connections without a request, such as those of ping, ssh and `nc -z`. */
  | {
      readonly type: 'packet';
      readonly host: string;
      readonly ip?: string | undefined;
      readonly to: string;
      readonly port: number;
      readonly protocol: 'tcp' | 'udp' | 'icmp';
      /** Of an earlier packet that this one repeats. */
      readonly sourcePort?: number | undefined;
    }
  /** `number`: what the user was told. It is logged because a long history forgets the inputs from which it follows. */
  | { readonly type: 'fault'; readonly fault: Fault; readonly heal: boolean; readonly number?: number }
  /** Suspends all machines: afterwards their clocks are `ms` ahead, and nothing else has happened. */
  | { readonly type: 'sleep'; readonly ms: number };

export type Signal = 'SIGTERM' | 'SIGKILL' | 'SIGHUP' | 'SIGINT' | 'SIGSTOP' | 'SIGCONT';

/** A command that the user has typed. All its changes share it, including those of the commands that it runs itself. */
export interface TypedCommand {
  readonly host: string;
  readonly line: string;
  /** Virtual time of its start, microseconds. */
  readonly at: number;
  /** The file of the learner's program that has run it; absent if it was typed. */
  readonly program?: string;
}

export interface LoggedInput {
  /** Number of events executed before it. */
  readonly step: number;
  /** Virtual time of the input, microseconds. */
  readonly at: number;
  readonly input: Input;
  /** Set for a change that a command has made. It has no effect on the simulation. */
  readonly command?: TypedCommand;
  /** etcd's revision before a command's request that may change an object. It has no effect on the simulation. */
  readonly revision?: number;
  /** The input was rejected and had no effect. */
  readonly refused?: true;
}

/** Immediate result of an input: the call it opened, or why it was rejected. */
export type InputResult =
  | {
      readonly ok: true;
      readonly call?: CallId;
      /** Id of the started process. */
      readonly process?: string;
      readonly output?: CommandResult;
      readonly route?: RouteOutcome;
      /** Of the packet. */
      readonly sourcePort?: number;
    }
  | { readonly ok: false; readonly error: string };

export function applyInput(kernel: Kernel, spec: ClusterSpec, input: Input): InputResult {
  switch (input.type) {
    case 'request': {
      const from =
        input.beside === undefined ? terminal(kernel, input.host, input.ip) : terminalBeside(kernel, input.beside);
      if (from === undefined) return { ok: false, error: `no host ${input.host}` };
      const { address, body, tls, timeoutMs, connectTimeoutMs, readTimeoutMs, handshakeMs, protocol, stopsAfter } =
        input;
      const options = { tls, timeoutMs, connectTimeoutMs, readTimeoutMs, handshakeMs, protocol, stopsAfter };
      const isKept = input.connection === 'kept' && from.flows.has(address);
      if (!isKept) from.flows.delete(address);
      const isCounted = input.connection !== undefined && !isKept;
      const source = isCounted ? { sourcePort: input.sourcePort ?? freshPort(networkOf(kernel.state, from.host)) } : {};
      const kept = input.keepsOpen ? { keepsOpen: true } : {};
      return { ok: true, call: kernel.calls.request(from, address, body, { ...options, ...source, ...kept }) };
    }
    case 'feed': {
      const call = kernel.state.calls.get(input.call);
      if (call !== undefined) kernel.calls.feed(call.caller, input.call, input.item);
      return { ok: true };
    }
    case 'cancel': {
      const call = kernel.state.calls.get(input.call);
      if (call !== undefined) kernel.calls.cancel(call.caller, input.call);
      return { ok: true };
    }
    case 'accept':
      kernel.calls.outside.accept(input.call);
      return { ok: true };
    case 'answer':
      kernel.calls.outside.answer(input.call, input.answer);
      return { ok: true };
    case 'write-file':
    case 'append-file':
    case 'remove-file':
    case 'rename-file':
    case 'hard-link':
    case 'make-fifo':
    case 'link-file':
    case 'touch-file':
    case 'set-file-status':
    case 'remove-directory':
    case 'set-directory': {
      const error = kernel.state.hosts.has(input.host) ? changeFile(kernel, input) : `no host ${input.host}`;
      return error === undefined ? { ok: true } : { ok: false, error };
    }
    case 'remove-disk': {
      const host = kernel.state.hosts.get(input.host);
      if (host !== undefined && input.leavesFiles === true) storeEtcdFiles(kernel.state, host, input.path);
      host?.disks.delete(input.path);
      return { ok: true };
    }
    case 'move-disk': {
      const disks = kernel.state.hosts.get(input.host)?.disks;
      const disk = disks?.get(input.path);
      if (disks === undefined || disk === undefined) return { ok: false, error: 'No such file or directory' };
      disks.delete(input.path);
      disks.set(input.to, disk);
      return { ok: true };
    }
    case 'restore-etcd': {
      const host = kernel.state.hosts.get(input.host);
      const error =
        host === undefined
          ? `no host ${input.host}`
          : restoreEtcd(kernel.state, host, input.file, input.path, input.options);
      return error === undefined ? { ok: true } : { ok: false, error };
    }
    case 'run': {
      const from = terminal(kernel, input.host, input.ip);
      if (from === undefined) return { ok: false, error: `no host ${input.host}` };
      return { ok: true, output: runNetworkCommand(kernel, from, input.program, input.args, input.stdin) };
    }
    case 'unit': {
      const error = toUnit(kernel, input.host, input.verb, input.unit);
      return error === undefined ? { ok: true } : { ok: false, error };
    }
    case 'start': {
      const { host, program, args, config, directory, env } = input;
      if (!kernel.state.hosts.has(host)) return { ok: false, error: `no host ${host}` };
      const name = `${program}-${kernel.state.nextLife}`;
      return kernel.processes.spawn(host, { name, program, args, config, directory, env, log: name });
    }
    case 'signal': {
      const { processes, state } = kernel;
      if (!state.processes.has(input.process)) return { ok: false, error: 'No such process' };
      processes.signal(input.process, input.signal);
      return { ok: true };
    }
    case 'end-input':
      kernel.enqueue(0, input.process, { type: 'STDIN_EOF' });
      return { ok: true };
    case 'packet': {
      const { host, ip } = input;
      if (!kernel.state.hosts.has(host)) return { ok: false, error: `no host ${host}` };
      const from = { host, ip: ip ?? '', ownNetwork: ip !== undefined };
      const { sourcePort = freshPort(networkOf(kernel.state, host)) } = input;
      return {
        ok: true,
        route: tracePacket(kernel, from, input.to, input.port, input.protocol, sourcePort),
        sourcePort,
      };
    }
    case 'sleep':
      kernel.state.startMs += input.ms;
      return { ok: true };
    case 'fault':
      return applyFault(kernel, spec, input.fault, input.heal);
  }
}

type FileInput = Exclude<Extract<Input, { path: string }>, { type: 'remove-disk' | 'move-disk' | 'restore-etcd' }>;

/** @returns an error message, or undefined */
function changeFile(kernel: Kernel, input: FileInput): string | undefined {
  const { files, state } = kernel;
  const { host, path } = input;
  const user = () => terminal(kernel, host, undefined)!;
  const node = { uid: 0, gid: 0, target: '', modifiedMs: wallMs(state, host) };
  switch (input.type) {
    case 'write-file':
      return files.writeHost(host, path, input.content, input.size);
    case 'append-file': {
      const { content = '', size } = hostOf(state, host).files.get(path) ?? {};
      return files.writeHost(host, path, content + input.content, size && size + input.content.length);
    }
    case 'remove-file':
      files.removeHost(host, path);
      removeReservation(hostOf(state, host), path);
      return undefined;
    case 'rename-file':
      return files.rename(user(), path, input.to) ? undefined : 'no such file or directory';
    case 'hard-link':
      return files.link(user(), input.target, path);
    case 'make-fifo':
      return files.setNode(user(), path, { kind: 'fifo', mode: input.mode, ...node });
    case 'link-file':
      return files.setNode(user(), path, { kind: 'link', mode: 0o777, ...node, ...input.status, target: input.target });
    case 'touch-file':
      return files.touch(user(), path, input.modifiedMs);
    case 'set-file-status': {
      const { kind, mode, uid, gid } = input;
      const modifiedMs = hostOf(state, host).nodes.get(path)?.modifiedMs ?? 0;
      return files.setNode(user(), path, { kind, mode, uid, gid, target: '', modifiedMs });
    }
    case 'remove-directory':
      return files.setNode(user(), path, { kind: 'removed', mode: 0o755, ...node });
    case 'set-directory':
      return files.setNode(user(), path, { kind: 'directory', mode: input.mode, ...node });
  }
}

function toUnit(
  kernel: Kernel,
  host: string,
  verb: UnitVerb | 'enable' | 'disable' | 'daemon-reload',
  unit: string,
): string | undefined {
  switch (verb) {
    case 'daemon-reload':
      reloadUnits(kernel, host);
      return undefined;
    case 'enable':
    case 'disable':
      return enableUnit(kernel, host, unit, verb === 'enable');
    default:
      return controlUnit(kernel, host, verb, unit);
  }
}
