/** Runs a `kubectl` process that forwards connections to the cluster, prints its output and stops it. */

import { memoryOf } from '../../../sim/cluster/observe/processes.ts';
import type { ForwarderOutput } from '../../../sim/k8s/kubectl/client.ts';
import type { ProxyConfig } from '../../../sim/linux/forwarding/api-proxy.machine.ts';
import type { ForwardConfig } from '../../../sim/linux/forwarding/port-forward.machine.ts';
import type { Gateway } from '../gateway/gateway.ts';

/** Longest wait for the process to exit. */
const EXIT_TIMEOUT_US = 1_000_000;

interface ForwardingOptions {
  readonly gateway: Gateway;
  readonly host: string;
  readonly signal: AbortSignal;
  readonly config: ForwardConfig | ProxyConfig;
}

/** @returns the error that ended it; undefined if it was stopped */
export async function runForwarder(
  { args, stdout, stderr }: ForwarderOutput,
  { gateway, host, signal, config }: ForwardingOptions,
): Promise<string | undefined> {
  const started = gateway.inject({ type: 'start', host, program: 'kubectl', args, config });
  if (!started.ok) return started.error;
  const { process = '' } = started;
  // Looked up each time, because a rewind replaces or removes the process.
  const memory = () => {
    const running = gateway.world.kernel.state.processes.get(process);
    return memoryOf(running, 'kubectl port-forward') ?? memoryOf(running, 'kubectl proxy');
  };
  let read = 0;
  for (;;) {
    const hasNews = () => {
      const me = memory();
      return me === undefined || me.said.length !== read || me.problem !== undefined;
    };
    const isOn = await gateway.wait(hasNews, signal);
    const me = memory();
    for (const { text, isError } of me?.said.slice(read) ?? []) (isError ? stderr : stdout)(text);
    read = me?.said.length ?? 0;
    if (isOn && me !== undefined && me.problem === undefined) continue;
    if (me !== undefined) gateway.inject({ type: 'signal', process, signal: 'SIGTERM' });
    // Its port is closed when the command ends.
    const until = gateway.world.now + EXIT_TIMEOUT_US;
    await gateway.wait(() => memory() === undefined || gateway.world.now > until);
    return me?.problem;
  }
}
