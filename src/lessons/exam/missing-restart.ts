/** Finds a node that is NotReady only because its kubelet has not read a corrected file. */
import { isTrue, objectNamed } from '../../sim/cluster/observe/objects.ts';
import { type World, wallMs } from '../../sim/cluster/world.ts';
import { localized } from '../goals/findings.ts';
import { check } from '../goals/goals.ts';
import type { LocalizedText } from '../texts/localized-text.ts';

const READ_AT_START = [
  '/var/lib/kubelet/config.yaml',
  '/var/lib/kubelet/kubeadm-flags.env',
  '/etc/default/kubelet',
  '/etc/kubernetes/kubelet.conf',
];

/** Tries the restart in a copy of the world, because a changed file may still be wrong. */
export async function missingRestart(world: World): Promise<LocalizedText | undefined> {
  const { state } = world.kernel;
  for (const { program, host, startedAt, exitCode } of state.processes.values()) {
    const node = program === 'kubelet' && exitCode === undefined ? objectNamed(state, `node/${host}`) : undefined;
    if (node === undefined || isTrue(node, 'Ready')) continue;
    const startedMs = wallMs(state, host) - Math.floor((state.now - startedAt) / 1_000);
    const path = READ_AT_START.find((each) => (state.hosts.get(host)?.files.get(each)?.modifiedMs ?? 0) > startedMs);
    if (path === undefined) continue;
    const script = `ssh ${host} systemctl restart kubelet && kubectl wait node/${host} --for=condition=Ready --timeout=25s`;
    if ((await check(world, { kind: 'succeeds', script })).met)
      return localized((words) => words.notRestarted(host, path));
  }
  return undefined;
}
