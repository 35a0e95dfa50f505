/** The kube-proxy of node-1 in a test cluster, started with flags, and ways to look at its node. */

import { noteText } from '../../../../src/sim/cluster/observe/note-words.ts';
import type { KubeObject } from '../../../../src/sim/k8s/api/types.ts';
import { type NetworkCommand, runNetworkCommand } from '../../../../src/sim/linux/netfilter/iptables.machine.ts';
import { networkOf } from '../../../../src/sim/linux/network/connection-routing.ts';
import { ProxyWorld } from './proxy-world.ts';

export const NODE_IP = '192.168.56.21';

/** @param prepare  changes the cluster before kube-proxy starts */
export function oneProxy(flags: string, objects: readonly KubeObject[] = [], prepare?: (world: ProxyWorld) => void) {
  const world = new ProxyWorld();
  const { state } = world.kernel;
  prepare?.(world);
  world.put(...objects);
  const start = (text: string) => {
    world.proxy('node-1', `--kubeconfig=/var/lib/kube-proxy/kubeconfig.conf ${text}`.trim().split(' '));
    world.advance(3);
  };
  start(flags);
  return {
    world,
    network: networkOf(state, 'node-1'),
    log: () => world.log('node-1', 'kube-proxy').join('\n'),
    restart(text: string) {
      world.kernel.processes.signal('node-1/kube-proxy', 'SIGKILL');
      start(text);
    },
    /** Changes objects, and waits for the sync. */
    put(...changed: readonly KubeObject[]) {
      world.put(...changed);
      world.advance(2);
    },
    run: (name: NetworkCommand, ...args: string[]) =>
      runNetworkCommand(world.kernel, state.processes.get('node-1/caller')!, name, args, '').stdout,
    /** A request from the node to one of its ports; the answer is `status body`, or the error. */
    get(port: number, path = '/', ip = '127.0.0.1'): string {
      const answer = world.call('node-1/caller', `${ip}:${port}`, { method: 'GET', path });
      return typeof answer === 'object' && answer !== null
        ? `${Reflect.get(answer, 'status')} ${Reflect.get(answer, 'body')}`
        : String(answer);
    },
    /** What kube-proxy has said about its syncs since a time. */
    notes: (sinceUs = 0) =>
      world.kernel.trace.rows
        .filter(({ row }) => row.to === 'node-1/kube-proxy' && row.at >= sinceUs)
        .flatMap(({ notes }) => notes.map((note) => noteText(note)))
        .filter((note) => note.startsWith('writes')),
  };
}
