/** Creates, boots and removes machines. */

import { deleteFile, filesBelow, putFile } from '../kernel/files/disk-files.ts';
import { SWAPS, swapsOf } from '../kernel/files/swap.ts';
import { hashText } from '../kernel/hash.ts';
import { wallMs } from '../kernel/hosts.ts';
import type { MachineChange } from '../kernel/io.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { Host, KernelState } from '../kernel/state.ts';
import { BOOT_MODULES, listedModules, MODULES, withModules } from '../lib/linux/kernel-modules.ts';
import { parameterAt, parameterPath, TUNABLE_PARAMETERS } from '../lib/linux/kernel-parameters.ts';
import { sysctlFiles, sysctlSettings } from '../lib/linux/sysctl-files.ts';
import { SUBNET_FILE } from '../linux/cni/flannel.ts';
import { setSysctl } from '../linux/netfilter/iptables-restore.ts';
import { networkOf } from '../linux/network/connection-routing.ts';
import { kubeadmFiles } from './bootstrap/files.ts';
import { wireNetwork } from './network.ts';
import { clustersOf, firstControlPlane } from './spec/hosts.ts';
import type { ClusterSpec } from './spec/spec.ts';

const UNITS = ['kubelet.service', 'haproxy.service', 'dnsmasq.service', 'cloud-api.service'];

/** Applies the settings that a boot reads from /etc, and starts systemd, which starts the enabled units. */
export function powerOn(kernel: Kernel, host: string): void {
  const files = kernel.state.hosts.get(host)?.files;
  if (files !== undefined) configureKernel(kernel, host, files);
  const hasUnits = UNITS.some((unit) => files?.has(`/usr/lib/systemd/system/${unit}`) === true);
  if (hasUnits) {
    kernel.processes.spawn(host, { name: 'systemd', program: 'systemd', args: [], log: 'systemd' });
  }
}

/** Switches on the swap space of /etc/fstab, loads the modules of /etc/modules-load.d and sets the parameters of /etc/sysctl.d. */
function configureKernel(kernel: Kernel, host: string, files: Host['files']): void {
  const read = (path: string) => files.get(path)?.content ?? '';
  const put = (path: string, content: string) => putFile(files, path, Object.freeze({ content, modifiedMs: 0 }));
  if (files.has('/etc/fstab')) put(SWAPS, swapsOf(read('/etc/fstab')));
  for (const path of filesBelow(files, '/proc'))
    if (path === MODULES || TUNABLE_PARAMETERS.has(parameterAt(path))) deleteFile(files, path);
  const lists = filesBelow(files, '/etc/modules-load.d').filter((path) => path.endsWith('.conf'));
  const modules = withModules(BOOT_MODULES, listedModules(lists.sort().map(read)));
  if (modules !== BOOT_MODULES) put(MODULES, modules);
  for (const [name, value] of sysctlFiles(files.keys()).map(read).flatMap(sysctlSettings)) {
    const network = networkOf(kernel.state, host);
    if (network.sysctls.has(name)) setSysctl(network, name, Number(value));
    else if (TUNABLE_PARAMETERS.has(name)) put(parameterPath(name), `${value}\n`);
  }
}

/** Runs `kubeadm init` on the first control plane of each cluster. */
export function startKubeadm(kernel: Kernel, spec: ClusterSpec): void {
  for (const config of clustersOf(spec))
    kernel.processes.spawn(firstControlPlane(config), {
      name: 'kubeadm',
      program: 'kubeadm',
      args: ['init'],
      log: 'kubeadm',
      config,
    });
}

/** Writes the files that a machine has at its first boot. */
export function installFiles({ hosts }: KernelState, spec: ClusterSpec, name: string, modifiedMs = 0): void {
  const host = hosts.get(name);
  if (host === undefined) return;
  for (const [path, content] of Object.entries(kubeadmFiles(spec).get(name) ?? {}))
    putFile(host.files, path, Object.freeze({ content, modifiedMs }));
}

/** A machine that the cloud has not created, or has deleted, has no disk. */
export function exists(host: Host | undefined): boolean {
  return host !== undefined && host.files.size > 0;
}

function wipe(host: Host): void {
  for (const path of [...host.files.keys()]) deleteFile(host.files, path);
  for (const data of [host.nodes, host.disks, host.logs, host.smallDisks]) data.clear();
  host.diskFull = false;
  host.clockSkewMs = 0;
}

/** For `KernelHooks.changeMachine`. */
export function changeMachine(kernel: Kernel, spec: ClusterSpec, name: string, change: MachineChange): void {
  const { state, processes } = kernel;
  const host = state.hosts.get(name);
  if (host === undefined) return;
  if (host.powered && change !== 'start') processes.powerOff(name);
  if (change === 'create' || change === 'delete') wipe(host);
  if (change === 'create') installFiles(state, spec, name, wallMs(state, name));
  if (host.powered || change === 'delete' || change === 'stop' || !exists(host)) return;
  // /run is in memory, so flannel's file is gone after a boot.
  deleteFile(host.files, SUBNET_FILE);
  if (change !== 'create') renewBootId(host);
  processes.powerOn(name);
  wireNetwork(kernel, spec, name);
  powerOn(kernel, name);
}

const BOOT_ID = '/proc/sys/kernel/random/boot_id';

/** Each boot has another ID, which follows from the last one, so that it draws no random number. */
function renewBootId({ files }: Host): void {
  const last = files.get(BOOT_ID)?.content;
  const content = last?.replace(/[\da-f]/g, (_digit, at) => ((hashText(`${at} ${last}`) >>> 8) % 16).toString(16));
  if (content !== undefined) putFile(files, BOOT_ID, Object.freeze({ content, modifiedMs: 0 }));
}
