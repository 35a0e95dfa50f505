/** The real kube-apiserver, controller manager and scheduler from PATH, on loopback. There is no kubelet, so no pod runs. */
import { spawn } from 'node:child_process';
import { type RealServer, startRealApiServer } from '../../../src/host/dev/bench/real-servers.ts';
import { findProgram } from '../../../src/host/nodejs/find-program.ts';
import { writeKubeconfig } from '../../../src/host/serve/kubeconfig.ts';

const CONTROLLERS = ['kube-controller-manager', 'kube-scheduler'];
/** On a busy machine the scheduler may retry a pod before its cache has the change. It then tries again within 30 s, instead of after 5 minutes. */
const SCHEDULER_FLAGS = ['--pod-max-in-unschedulable-pods-duration=1s'];

export const hasRealControlPlane = ['etcd', 'kube-apiserver', ...CONTROLLERS].every(
  (name) => findProgram(name) !== undefined,
);

/** Writes a kubeconfig with the context `k8s-descompuesto`. */
export async function startRealControlPlane(
  kubeconfig: string,
  managerFlags: readonly string[] = [],
): Promise<RealServer> {
  const server = await startRealApiServer({ 'feature-gates': 'ClearingNominatedNodeNameAfterBinding=true' });
  if (typeof server === 'string') throw new Error(server);
  const { ca, cert: certificate, key } = server.tls;
  writeKubeconfig(kubeconfig, { server: server.url, ca, certificate, key });
  const flags = [`--kubeconfig=${kubeconfig}`, '--secure-port=0', '--leader-elect=false'];
  const children = CONTROLLERS.map((name) =>
    spawn(name, [...flags, ...(name === 'kube-scheduler' ? SCHEDULER_FLAGS : managerFlags)], { stdio: 'ignore' }),
  );
  return {
    ...server,
    end() {
      for (const child of children) child.kill('SIGKILL');
      server.end();
    },
  };
}
