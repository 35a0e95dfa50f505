/** Follows a streaming call (a watch, `logs -f`, `exec`) through the API server, the kubelet and containerd. */

import { outlookOf, terminalReader } from '../../apps/apps.lazy.ts';
import { passedOnBy } from '../../k8s/apiserver/wait.ts';
import type { CallId } from '../../kernel/io.ts';
import type { KernelState, Process } from '../../kernel/state.ts';
import type { Outlook } from '../../lib/linux/outlook.ts';
import { containerConfigOf } from '../../linux/container/container-process.ts';
import { terminalOn } from '../../linux/container/terminal.ts';
import { CONTAINERD_DISK, type ContainerdDisk } from '../../linux/containerd/containerd-state.ts';
import { memoryOf, runs } from './processes.ts';

type InputReader = ReturnType<typeof terminalReader>;

/** Whether the server has accepted a watch or a request for logs, even if it has sent nothing yet. */
export function isAccepted(state: KernelState, call: CallId): boolean {
  if (memoryOf(state.calls.get(call)?.server, 'kube-apiserver')?.watchers.has(call) === true) return true;
  return servedByKubelet(state, call).some(({ log }) => log !== '');
}

/** What reads the input of an `exec` or `attach` at the other end; undefined while nothing waits for it. */
export function inputReaderOf(state: KernelState, call: CallId): InputReader {
  return readerIn(state, processAtEndOf(state, call));
}

/** Whether the command at the other end of an `exec` or `attach` will end by itself. */
export function outlookOfCall(state: KernelState, call: CallId, nowUs: number): Outlook {
  return outlookIn(state, processAtEndOf(state, call), nowUs);
}

function processAtEndOf(state: KernelState, call: CallId): Process | undefined {
  const runtimeCall = servedByKubelet(state, call)[0]?.runtimeCall ?? 0;
  const runtime = state.calls.get(runtimeCall)?.server;
  if (!runs(runtime, 'containerd')) return undefined;
  const { execs, attached } = runtime.memory;
  const exec = [...execs].find(([, one]) => one.call === runtimeCall);
  const container = exec?.[1].container ?? attached.get(runtimeCall)?.container ?? '';
  const disk = state.hosts.get(runtime.host)?.disks.get(CONTAINERD_DISK) as ContainerdDisk | undefined;
  const main = disk?.containers.get(container)?.process ?? '';
  return state.processes.get(exec === undefined ? main : `${main}/exec-${exec[0]}`);
}

function servedByKubelet({ calls }: KernelState, call: CallId) {
  const backend = passedOnBy(memoryOf(calls.get(call)?.server, 'kube-apiserver'), call);
  const served = memoryOf(calls.get(backend)?.server, 'kubelet')?.served.values() ?? [];
  return [...served].filter((one) => one.call === backend);
}

function outlookIn(state: KernelState, process: Process | undefined, nowUs: number): Outlook {
  if (process === undefined) return 'ends';
  // Another program may be a server or a batch job.
  if (!runs(process, 'busybox')) return 'polls';
  const { memory } = process;
  const first = memory.tasks.get(memory.first);
  if (first === undefined) return 'ends';
  return outlookOf(memory, first, nowUs, ({ wait }) =>
    wait?.k === 'process' ? outlookIn(state, state.processes.get(wait.process), nowUs) : 'ends',
  );
}

function readerIn(state: KernelState, process: Process | undefined): InputReader {
  const host = state.hosts.get(process?.host ?? '');
  if (process === undefined || host === undefined) return undefined;
  if (terminalOn(host, containerConfigOf(process.config)?.terminal)?.hasPrompt === true) return 'program';
  if (runs(process, 'kubectl')) {
    // `kubectl exec -it` in the container: its other end reads the input.
    const { session } = process.memory;
    return session === undefined ? undefined : inputReaderOf(state, session);
  }
  if (!runs(process, 'busybox')) return undefined;
  const inner = [...process.memory.tasks.values()].find(({ wait }) => wait?.k === 'process')?.wait;
  return (
    terminalReader(process.memory) ??
    (inner?.k === 'process' ? readerIn(state, state.processes.get(inner.process)) : undefined)
  );
}
