/** The kernel parameters that a container sees. */
import {
  isOfMachine,
  parameterPath,
  SYSCTL,
  TUNABLE_PARAMETERS,
  USUAL_PARAMETERS,
} from '../../../lib/linux/kernel-parameters.ts';
import { ShellError } from '../../../sh/task.ts';
import { CONTAINERD_DISK, type ContainerdDisk } from '../../containerd/containerd-state.ts';
import type { ContainerContext } from '../container-run.ts';
import { containerOf } from './container-image.ts';

/** Those of a fresh machine, and what containerd sets for a pod. */
export const USUAL_SYSCTLS: ReadonlyMap<string, string> = new Map([
  ...USUAL_PARAMETERS,
  ['kernel.hostname', ''],
  ['net.ipv4.ip_forward', '1'],
  ['net.ipv4.ip_unprivileged_port_start', '0'],
  ['net.ipv4.ping_group_range', '0\t2147483647'],
]);

/** The pod's own value, or the usual one. */
export function sysctlValue(run: ContainerContext, name: string): string | undefined {
  if (name === 'kernel.hostname') return run.io.hostname;
  if (isOfMachine(name)) return run.io.readFile(parameterPath(name))?.trim() ?? USUAL_SYSCTLS.get(name);
  const own = { ...containerOf(run)?.config.security?.sysctls, ...sandboxOf(run)?.sysctls };
  return Object.hasOwn(own, name) ? own[name] : USUAL_SYSCTLS.get(name);
}

function sandboxOf(run: ContainerContext) {
  return run.io.machineDisk<ContainerdDisk>(CONTAINERD_DISK)?.sandboxes.get(containerOf(run)?.sandboxId ?? '');
}

function changeProblem(run: ContainerContext): string | undefined {
  if (containerOf(run)?.config.security?.privileged !== true) return 'Read-only file system';
  return (run.me.config?.user?.uid ?? 0) === 0 ? undefined : 'Permission denied';
}

/** All containers of the pod read the new value, or all of the node if it has only one. @returns an error message */
export function setSysctlValue(run: ContainerContext, name: string, value: string): string | undefined {
  const [problem, sandbox] = [changeProblem(run), sandboxOf(run)];
  if (problem !== undefined || sandbox === undefined) return problem;
  if (isOfMachine(name)) return run.io.writeFile(parameterPath(name), `${value}\n`);
  const isShared = sandbox.config.hostNetwork && name.startsWith('net.');
  if (isShared || (!TUNABLE_PARAMETERS.has(name) && value !== sysctlValue(run, name)))
    run.io.meetLimit(`not simulated: the effect of ${name}=${value}; only this pod reads the new value`);
  sandbox.sysctls = { ...sandbox.sysctls, [name]: value };
  return undefined;
}

/** The kubelet passes the effects of these values on to the runtime. */
const EFFECTIVE = /^net\.ipv4\.(ip_unprivileged_port_start=(0|1024)|ping_group_range=(1\s+0|0\s+2147483647))$/;

/** @returns the limit of the simulator, if a sysctl of a pod would change what its programs can do */
export function uncheckedSysctl(name: string, value: string): string | undefined {
  const isHarmless = TUNABLE_PARAMETERS.has(name) || value.replace(/\s+/g, '\t') === USUAL_SYSCTLS.get(name);
  return isHarmless || EFFECTIVE.test(`${name}=${value}`) ? undefined : `not simulated: the effect of ${name}=${value}`;
}

/** Why a file below /proc/sys cannot be written; undefined for other paths. */
export function sysctlFileProblem(run: ContainerContext, path: string): string | undefined {
  if (!path.startsWith(SYSCTL)) return undefined;
  const problem = changeProblem(run);
  if (problem === undefined)
    throw new ShellError(`not simulated: writing to ${path} in a container; use sysctl -w`, 64);
  return problem;
}
