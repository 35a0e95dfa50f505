/** Only the gates and flags that a component accepts depend on its release. */
import { expect, test } from 'vitest';
import { parseClusterSpec } from '../../../../src/sim/cluster/world.ts';
import { checkGates } from '../../../../src/sim/k8s/client/settings/feature-gates.ts';
import { programVersion } from '../../../../src/sim/k8s/client/settings/program-version.ts';
import { controllerManagerFlags } from '../../../../src/sim/k8s/controllers/manager/flags.ts';
import { parseEtcdFlags } from '../../../../src/sim/k8s/etcd/start/flags.ts';
import { kubeletFlags } from '../../../../src/sim/k8s/kubelet/config/flags.ts';
import { writePackageList } from '../../../../src/sim/lib/linux/packages.ts';

test.each([
  ['SidecarContainers=true', 'v1.36.2', []],
  ['SidecarContainers=true', 'v1.37.3', 'unrecognized feature gate: SidecarContainers'],
  ['HPAGeneration=true', 'v1.36.2', 'unrecognized feature gate: HPAGeneration'],
  ['HPAGeneration=true', 'v1.37.0', []],
  ['HostnameOverride=false', 'v1.36.2', ['feature gate HostnameOverride']],
  ['HostnameOverride=false', 'v1.37.3', 'cannot set feature gate HostnameOverride to false, feature is locked to true'],
])('the gate %s in %s', (gate, version, answer) => {
  expect(checkGates([gate], version)).toEqual(answer);
});

test.each([
  ['containerd', kubeletFlags, [true, false]],
  ['housekeeping-interval', kubeletFlags, [true, true]],
  ['concurrent-service-syncs', controllerManagerFlags, [true, false]],
  ['concurrent-disruption-syncs', controllerManagerFlags, [false, true]],
])('the flag --%s in 1.36 and 1.37', (flag, flagsOf, isKnown) => {
  expect(['v1.36.2', 'v1.37.3'].map((version) => flag in flagsOf(version))).toEqual(isKnown);
});

test.each(['--experimental-initial-corrupt-check', '--discovery=http://10.0.0.1/x'])('etcd 3.7 has lost %s', (flag) => {
  expect(['3.6.8', '3.7.0'].map((version) => parseEtcdFlags([flag], version).ok)).toEqual([true, false]);
});

test('a component has the version of its image, and else that of its machine', () => {
  const machine = { readFile: () => writePackageList([{ name: 'kubelet', version: '1.36.2-1.1', isHeld: true }]) };
  expect(programVersion('v1.35.4', machine)).toBe('v1.35.4');
  expect(programVersion('', machine)).toBe('v1.36.2');
});

test.each([
  ['workers: 1', 'v1.37.3'],
  ['kubernetesVersion: 1.36', 'v1.36.2'],
  ['kubernetesVersion: v1.35.4', 'v1.35.4'],
  ['kubernetesVersion: 1.37.0', 'v1.37.0'],
  ['kubernetesVersion: v1.37.9', undefined],
  ['kubernetesVersion: v1.3', undefined],
])('the cluster file "%s" gives %s', (file, version) => {
  const parsed = parseClusterSpec(file);
  expect(parsed.ok ? parsed.spec.kubernetesVersion : undefined).toBe(version);
});
