/** Runs the node's commands that a pod starts after `chroot /host`, in a shell of that node, while kubectl is attached to the pod. */

import { memoryOf } from '../../../sim/cluster/observe/processes.ts';
import type { Call } from '../../../sim/kernel/state.ts';
import { isNodeCommand, type NodeCommand, type NodeItem, nodeCallOf } from '../../../sim/linux/container/node-call.ts';
import type { CommandIo } from '../context/command.ts';
import type { Screen } from '../context/machine-shell.ts';
import { quote } from '../text/bash-text.ts';

/** @param work  calls `attend` with `namespace/name` of the pod in which it runs a command */
export async function withNodeCommands<T>(
  { gateway, memory }: CommandIo,
  work: (attend: (pod: string) => void) => Promise<T>,
): Promise<T> {
  const running: Promise<void>[] = [];
  let attended: string | undefined;
  const stop = gateway.world.onShellCall((call) => {
    const { id, body, connected } = call;
    if (connected || !isNodeCommand(body) || body.pod !== attended) return;
    gateway.inject({ type: 'accept', call: id });
    running.push(gateway.runInTurn((own) => serve({ gateway: own, memory }, call, body, () => attended === undefined)));
  });
  try {
    return await work((pod) => {
      attended = pod;
    });
  } finally {
    stop();
    attended = undefined;
    if (running.length > 0) await gateway.waitOutside(Promise.all(running));
  }
}

/** @param hasLeft  whether kubectl has ended */
async function serve(
  { gateway, memory }: Pick<CommandIo, 'gateway' | 'memory'>,
  { id, caller, tag }: Call,
  command: NodeCommand,
  hasLeft: () => boolean,
): Promise<void> {
  const { kernel } = gateway.world;
  const isRewound = () => gateway.world.kernel !== kernel;
  const answer = (body: NodeItem | number) => {
    const part = typeof body !== 'number' && { isPart: true };
    if (!isRewound()) gateway.inject({ type: 'answer', call: id, answer: { ok: true, body, ...part } });
  };
  const screen: Screen = {
    out: (text) => answer({ fd: 1, text }),
    err: (text) => answer({ fd: 2, text }),
    follow: () => answer('follows'),
  };
  const isAwaited = () =>
    !caller.hasEnded && nodeCallOf(memoryOf(caller, 'busybox')?.tasks.get(Number(tag)))?.call === id;
  const interrupt = new AbortController();
  let isDone = false;
  const watcher = gateway.runInTurn(async (own) => {
    await own.wait(() => isDone || hasLeft() || isRewound() || !isAwaited());
    // `reboot` ends its own caller, and must go on.
    const isRebooting = command.words.includes('reboot') && !isRewound();
    if (!isRebooting) interrupt.abort();
  });
  try {
    const shell = memory.open(caller.host, 'root', gateway);
    answer((await shell.runScript(scriptOf(command), screen, interrupt.signal, command.stdin || undefined)).exitCode);
  } finally {
    isDone = true;
    await gateway.waitOutside(watcher);
  }
}

function scriptOf({ cwd, env, words }: NodeCommand): string {
  // The container has already found the program.
  const settings = env.filter(([name]) => name !== 'PATH').map(([name, value]) => `${name}=${value}`);
  return `cd ${quote(cwd)} && ${['env', ...settings, ...words].map(quote).join(' ')}`;
}
