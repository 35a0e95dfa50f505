/**
 * Pulling the images of a control plane.
 * @source cmd/kubeadm/app/preflight/checks.go (ImagePullCheck), app/util/runtime/runtime.go
 */
import { KubectlError } from '../../../../sim/k8s/kubectl/errors.ts';
import { logPrefix } from '../../../../sim/k8s/kubectl/request-log.ts';
import type { CommandIo } from '../../context/command.ts';
import { machineOf } from '../../context/machine-state.ts';
import { report } from './preflight.ts';

/** Pulls those that are not there yet, one after the other. @param phase  printed before each line */
export async function pullImages(
  io: CommandIo,
  images: readonly string[],
  ignored: readonly string[],
  phase = 'preflight',
): Promise<void> {
  io.stdout(`[${phase}] Pulling images required for setting up a Kubernetes cluster
[${phase}] This might take a minute or two, depending on the speed of your internet connection
[${phase}] You can also perform this action beforehand using 'kubeadm config images pull'
`);
  const wanted = images.find((image) => image.includes('/pause:'));
  const configuration = machineOf(io).files.get('/etc/containerd/config.toml')?.content ?? '';
  const sandbox = /^\s*sandbox(?:_image)?\s*=\s*['"](.*)['"]/m.exec(configuration)?.[1];
  if (sandbox !== undefined && sandbox !== wanted)
    io.stderr(
      `${logPrefix('W', io.gateway.now(io.host))} checks.go:827] detected that the sandbox image "${sandbox}" of the container runtime is inconsistent with that used by kubeadm. It is recommended to use "${wanted}" as the CRI sandbox image.\n`,
    );
  const problems: { name: string; error: string }[] = [];
  for (const image of images) {
    if ((await io.run(`crictl inspecti ${image}`)).exitCode === 0) continue;
    const error = await pullImage(io, image);
    if (error !== undefined) problems.push({ name: 'ImagePull', error: `failed to pull image ${image}: ${error}` });
  }
  report(io, problems, ignored);
}

export const WOULD_PULL = "Would pull the required images (like 'kubeadm config images pull')";

/** @returns the error message, if it failed */
export async function pullImage(io: CommandIo, image: string): Promise<string | undefined> {
  const { exitCode, stderr } = await io.run(`crictl pull ${image}`);
  if (io.signal.aborted) throw new KubectlError('interrupted');
  return exitCode === 0
    ? undefined
    : `failed to pull image ${image}: ${stderr.replace(/^.*?(rpc error)/s, '$1').trim()}`;
}
