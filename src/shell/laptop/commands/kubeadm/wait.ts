/**
 * Waiting for the kubelet and the control plane.
 * @source cmd/kubeadm/app/util/apiclient/wait.go
 */

import { KubectlError } from '../../../../sim/k8s/kubectl/errors.ts';
import { formatGoDuration } from '../../../../sim/lib/time/time.ts';
import type { CommandIo } from '../../context/command.ts';
import type { ClusterClient } from './cluster-client.ts';
import { until } from './until.ts';

const TIMEOUT_MS = 240_000;
const RETRY_MS = 500;
export const KUBELET_HELP = `
Unfortunately, an error has occurred, likely caused by:
\t- The kubelet is not running
\t- The kubelet is unhealthy due to a misconfiguration of the node in some way (required cgroups disabled)

If you are on a systemd-powered system, you can try to troubleshoot the error with the following commands:
\t- 'systemctl status kubelet'
\t- 'journalctl -xeu kubelet'

`;
const SOCKET = 'unix:///var/run/containerd/containerd.sock';
const CONTROL_PLANE_HELP = `
A control plane component may have crashed or exited when started by the container runtime.
To troubleshoot, list all containers using your preferred container runtimes CLI.
Here is one example how you may list all running Kubernetes containers by using crictl:
\t- 'crictl --runtime-endpoint ${SOCKET} ps -a | grep kube | grep -v pause'
\tOnce you have found the failing container, you can inspect its logs with:
\t- 'crictl --runtime-endpoint ${SOCKET} logs CONTAINERID'

`;

export async function waitForKubelet(io: CommandIo): Promise<void> {
  const url = 'http://127.0.0.1:10248/healthz';
  io.stdout(`[kubelet-check] Waiting for a healthy kubelet at ${url}. This can take up to 4m0s\n`);
  const fromUs = io.gateway.world.now;
  const tookMs = await until(io, TIMEOUT_MS, RETRY_MS, async () => (await io.run(`curl -sf ${url}`)).exitCode === 0);
  if (tookMs === undefined) {
    io.stdout(`[kubelet-check] The kubelet is not healthy after 4m0s\n${KUBELET_HELP}`);
    throw new KubectlError(
      `failed while waiting for the kubelet to start: The HTTP call equal to 'curl -sSL ${url}' returned error: Get "${url}": dial tcp 127.0.0.1:10248: connect: connection refused\n`,
    );
  }
  io.stdout(`[kubelet-check] The kubelet is healthy after ${since(io, fromUs)}\n`);
}

/** @param address  of the machine's own API server, `host:port` */
export async function waitForControlPlane(io: CommandIo, address: string, client: ClusterClient): Promise<void> {
  const isServing = async (url: string) => (await io.run(`curl -skf ${url}`)).exitCode === 0;
  const waiting = new Map<string, { readonly url: string; isHealthy(url: string): Promise<boolean> }>([
    [
      'kube-apiserver',
      {
        url: `https://${address}/livez`,
        isHealthy: () => client.request({ method: 'GET', path: '/livez' }).then(Boolean, () => false),
      },
    ],
    ['kube-controller-manager', { url: 'https://127.0.0.1:10257/healthz', isHealthy: isServing }],
    ['kube-scheduler', { url: 'https://127.0.0.1:10259/livez', isHealthy: isServing }],
  ]);
  io.stdout('[control-plane-check] Waiting for healthy control plane components. This can take up to 4m0s\n');
  for (const [name, { url }] of waiting) io.stdout(`[control-plane-check] Checking ${name} at ${url}\n`);
  const fromUs = io.gateway.world.now;
  const tookMs = await until(io, TIMEOUT_MS, RETRY_MS, async () => {
    for (const [name, { url, isHealthy }] of waiting) {
      if (!(await isHealthy(url))) continue;
      waiting.delete(name);
      const took = since(io, fromUs);
      io.stdout(`[control-plane-check] ${name} is healthy after ${took}\n`);
    }
    return waiting.size === 0;
  });
  if (tookMs !== undefined) return;
  for (const name of waiting.keys()) io.stdout(`[control-plane-check] ${name} is not healthy after 4m0s\n`);
  io.stdout(CONTROL_PLANE_HELP);
  const problems = [...waiting].map(([name, { url }]) => `${name} check failed at ${url}`);
  const all = problems.length === 1 ? problems[0] : `[${problems.join(', ')}]`;
  throw new KubectlError(`failed while waiting for the control plane to start: ${all}`);
}

/** Time that has passed, in whole milliseconds. */
function since(io: CommandIo, fromUs: number): string {
  return formatGoDuration(Math.ceil((io.gateway.world.now - fromUs) / 1_000) * 1_000);
}
