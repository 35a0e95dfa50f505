/** Whether the cluster below a system is whole: its nodes, its own workloads, and what happens to a new pod. */
import { isTrue, objectNamed, objectsOf } from '../../../sim/cluster/observe/objects.ts';
import { hostsOf } from '../../../sim/cluster/spec/hosts.ts';
import type { World } from '../../../sim/cluster/world.ts';
import type { KubeObject } from '../../../sim/k8s/api/types.ts';
import { integer } from '../../../sim/lib/fields.ts';
import { isCordoned } from '../../goals/cluster-view.ts';
import { letPass, runIn } from '../../start/unseen.ts';
import type { Shortfall } from '../failure.ts';
import type { Draft, System } from '../incident.ts';
import { doorOf } from '../system-world.ts';
import { openFence, podsOf } from '../visit.ts';
import { failureOf } from './service.ts';
import { localized } from './words.ts';

const STRANGER = 'night-watch';
const START_LIMIT_SECONDS = 60;

/** The machines that must work. One whose hardware has failed may stay out of service. */
export function machinesInService(world: World, { causes }: Draft): string[] {
  const hasFailed = (name: string) =>
    causes.some(({ develops, subject }) => develops && subject === `Node/${name}`) &&
    world.broken().some(({ fault }) => Object.values(fault).flat().includes(name));
  const isTakenOut = (name: string) => {
    const node = objectNamed(world.kernel.state, `node/${name}`);
    return node === undefined || isCordoned(node);
  };
  return hostsOf(world.spec)
    .filter(({ role, isSpare }) => (role === 'controlPlane' || role === 'worker') && !isSpare)
    .map(({ name }) => name)
    .filter((name) => !(hasFailed(name) && isTakenOut(name)));
}

/** The first node, component of the control plane or workload of an add-on that does not work. */
export function clusterTrouble(world: World, draft: Draft): Shortfall | undefined {
  const { state } = world.kernel;
  const machines = machinesInService(world, draft);
  const down = machines.find((name) => {
    const node = objectNamed(state, `node/${name}`);
    return node === undefined || !isTrue(node, 'Ready') || isCordoned(node);
  });
  if (down !== undefined) return trouble((words) => words.outOfService(down));
  const spared = objectsOf(state, 'nodes').filter(({ metadata }) => !machines.includes(metadata.name)).length;
  const lacksPods = (workload: KubeObject) =>
    workload.kind === 'DaemonSet'
      ? integer(workload, 'status', 'numberReady') + spared < integer(workload, 'status', 'desiredNumberScheduled')
      : integer(workload, 'status', 'readyReplicas') < integer(workload, 'spec', 'replicas');
  const isOfCluster = ({ metadata: { namespace = '' } }: KubeObject) =>
    /^kube-|-system$/.test(namespace) || namespace === doorOf(draft.system).namespace;
  const unready =
    podsOf(world, 'kube-system', 'tier=control-plane').find((pod) => !isTrue(pod, 'Ready')) ??
    ['daemonsets', 'deployments'].flatMap((kind) => objectsOf(state, kind).filter(isOfCluster)).find(lacksPods);
  return unready && trouble((words) => words.notReady(unready.metadata.name));
}

function trouble(sentence: Parameters<typeof localized>[0]): Shortfall {
  return { check: 'cluster', demand: 'cluster', detail: localized(sentence) };
}

/** Starts a pod without labels in `default` and one in the system's namespace, and tries the fences from both. */
export async function strangerTrouble(world: World, system: System): Promise<Shortfall | undefined> {
  const namespaces = [...new Set(['default', system.namespace])];
  const script = namespaces.map((namespace) => `kubectl -n ${namespace} create -f - <<< '${STRANGER_POD}'`);
  await runIn(world, script.join('\n'));
  const strangers = () =>
    namespaces.flatMap((each) => podsOf(world, each).filter(({ metadata }) => metadata.name === STRANGER));
  // The system's own namespace may refuse a pod for a good reason, such as a quota.
  const areRunning = () =>
    strangers()[0]?.metadata.namespace === 'default' && strangers().every((pod) => isTrue(pod, 'Ready'));
  for (let seconds = 0; !areRunning(); seconds++) {
    if (seconds === START_LIMIT_SECONDS) return { ...trouble((words) => words.noNewPod), demand: 'strangers' };
    await letPass(world, 1);
  }
  for (const stranger of strangers()) {
    const fence = await openFence(world, system, stranger);
    if (fence) return { ...failureOf({ kind: 'open', of: fence }), demand: 'strangers' };
  }
  await runIn(world, namespaces.map((each) => `kubectl -n ${each} delete pod ${STRANGER} --wait=false`).join('\n'));
  return undefined;
}

/** This pod asks for so little that no taint, quota or level of Pod Security has a reason to refuse it. */
const STRANGER_POD = JSON.stringify({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: STRANGER },
  spec: {
    terminationGracePeriodSeconds: 0,
    tolerations: [{ key: 'node-role.kubernetes.io/control-plane', operator: 'Exists' }],
    securityContext: { runAsNonRoot: true, runAsUser: 65_535, seccompProfile: { type: 'RuntimeDefault' } },
    containers: [
      {
        name: 'pause',
        image: 'registry.k8s.io/pause:3.10',
        resources: { limits: { cpu: '10m', memory: '16Mi' } },
        securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } },
      },
    ],
  },
});
