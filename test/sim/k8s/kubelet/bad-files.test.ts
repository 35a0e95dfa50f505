/** The errors with which the kubelet refuses its configuration and static pods. The texts are those in the source of v1.36. */
import { expect, it } from 'vitest';
import { readConfig } from '../../../../src/sim/k8s/kubelet/config/config.ts';
import { readDropIns } from '../../../../src/sim/k8s/kubelet/config/config-files.ts';
import { readManifest } from '../../../../src/sim/k8s/kubelet/pods/static-pods.ts';

const HEAD = 'apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\n';

function configError(text: string, ...flags: string[]): string | undefined {
  const read = readConfig(['--config=/c', ...flags], {
    hostname: 'node',
    ip: '192.168.0.1',
    readFile: () => text,
    sourceOf: (path) => path,
    listFiles: () => [],
    isDirectory: () => false,
  });
  return read.ok ? undefined : read.error;
}

// biome-ignore format: one line for each case
it.each([
  ['maxPods: -1', 'invalid configuration: maxPods (--max-pods) -1 must not be a negative number'],
  ['nodeLeaseDurationSeconds: -1', 'nodeLeaseDurationSeconds must be greater than 0'],
  ['nodeStatusUpdateFrequency: 1ms', 'not simulated: a nodeStatusUpdateFrequency below 100ms'],
  ['topologyManagerPolicy: near', '"near" must be one of: ["none" "best-effort" "restricted" "single-numa-node"]'],
  ['crashLoopBackOff: {maxContainerRestartPeriod: 10m}', '(got: 600 seconds) must be set between 1s and 300s'],
  ['maxParallelImagePulls: -1', 'maxParallelImagePulls -1 must be a positive number'],
  ['maxParallelImagePulls: 2\nserializeImagePulls: true', 'maxParallelImagePulls cannot be larger than 1 unless SerializeImagePulls'],
  ['evictionMinimumReclaim: {memory.available: much}', 'failed to create kubelet: quantities must match the regular expression'],
  ['evictionMinimumReclaim: {memory.available: -1Mi}', 'failed to create kubelet: negative eviction minimum reclaim specified for memory.available'],
  ['evictionMinimumReclaim: {nodefs.available: 0%}', 'eviction percentage minimum reclaim nodefs.available must be positive: 0%'],
  ['evictionMinimumReclaim: {cpu: 1%}', 'failed to create kubelet: unsupported eviction signal cpu'],
  ['evictionHard: {nodefs.available: -1%}', 'eviction percentage threshold nodefs.available must be >= 0%: -1%'],
  ['evictionHard: {memory.available: much}', 'failed to run Kubelet: quantities must match the regular expression'],
  ['evictionHard: {memory.available: 0Mi}', 'failed to run Kubelet: eviction threshold memory.available must be positive: 0'],
  ['evictionHard: {nodefs.available: 120%}', 'eviction percentage threshold nodefs.available must be <= 100%: 120%'],
  ['evictionSoft: {cpu: 1%}', 'failed to create kubelet: unsupported eviction signal cpu'],
  ['evictionSoft: {memory.available: 1Gi}\nevictionSoftGracePeriod: {memory.available: soon}', 'failed to create kubelet: time: invalid duration "soon"'],
])('refuses the configuration %j', (text, error) => {
  expect(configError(HEAD + text)).toContain(error);
});

it.each([
  ['maxPods: 1', "Object 'Kind' is missing in 'maxPods: 1'"],
  ['kind: KubeletConfiguration', "Object 'apiVersion' is missing in"],
  ['apiVersion: v2\nkind: KubeletConfiguration', 'no kind "KubeletConfiguration" is registered for version "v2"'],
  ['', 'kubelet config file "/c" was empty'],
  [`${HEAD}systemReserved: {cpu: 1}`, 'number into Go struct field KubeletConfiguration.systemReserved of type string'],
  [HEAD, 'unknown command start', 'start'],
  [HEAD, 'lstat /none: no such file or directory', '--config-dir=/none'],
])('cannot load the configuration %j: %s', (text, error, ...flags) => {
  expect(configError(text, ...flags)).toContain(error);
});

const pod = (fields: string) =>
  `--- {apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {containers: [{name: c, image: x}], ${fields}}}`;

// biome-ignore format: one line for each case
it.each([
  ['[a]', 'cannot unmarshal array into Go value of type struct'],
  ['true', 'cannot unmarshal bool into Go value of type struct'],
  [pod('serviceAccountName: a'), 'may not reference serviceaccounts'],
  [pod('resourceClaims: [{name: a, resourceClaimName: a}]'), 'may not reference resourceclaims'],
  ['{kind: Pod}', "json parse error: invalid character 'k'"],
  ['kind: Pod', "Object 'apiVersion' is missing in"],
  [pod('hostNetwork: often'), 'cannot unmarshal string into Go struct field PodSpec.spec.hostNetwork of type bool'],
  ['apiVersion: v1\nkind: Pod', 'invalid pod: name is needed for the pod'],
  [pod('restartPolicy: Often'), 'invalid pod: [spec.restartPolicy: Unsupported value: "Often"'],
  [pod('volumes: [{name: v, configMap: {name: a}}]'), 'static pods may not reference configmaps'],
  [pod('imagePullSecrets: [{name: a}], volumes: [{name: v, configMap: {name: a}}]'), 'may not reference secrets'],
  [pod('initContainers: [{name: i, image: x, envFrom: [{secretRef: {name: a}}]}]'), 'may not reference secrets'],
  [pod('volumes: [{name: v, persistentVolumeClaim: {claimName: a}}]'), 'may not reference persistentvolumeclaims'],
  [pod('volumes: [{name: v, csi: {driver: a}}]'), 'may not reference csidrivers (via CSI volumes)'],
])('refuses the static pod %s', (text, error) => {
  expect(readManifest('/m.yaml', text, 'node')).toEqual({ ok: false, error: expect.stringContaining(error) });
});

it('reads `yes` as true in a static pod, and takes the last of two equal keys', () => {
  expect(readManifest('/m.yaml', pod('hostNetwork: no, hostNetwork: yes'), 'node')).toMatchObject({
    pod: { spec: { hostNetwork: true } },
  });
});

it.each([
  [`${HEAD}maxPods: 1\nmaxPods: 2`, 'line 4: key "maxPods" already set in map'],
  ['maxPods: 1', "error: Object 'Kind' is missing"],
  ['kind: KubeletConfiguration', 'unknown apiVersion/kind: /, Kind=KubeletConfiguration'],
  ['', 'was empty'],
])('refuses the drop-in %j', (text, error) => {
  expect(
    readDropIns('/d', { isDirectory: () => true, listFiles: () => ['/d/a.conf'], readFile: () => text }),
  ).toContain(error);
});
