import { describe, expect, it } from 'vitest';
import { readConfig } from '../../../src/sim/addons/local-path-provisioner/config.ts';
import { helperPod, readHelperPod } from '../../../src/sim/addons/local-path-provisioner/helper-pod.ts';
import { directoryOf, planVolume } from '../../../src/sim/addons/local-path-provisioner/volume.ts';
import type { Node, PersistentVolumeClaim, StorageClass } from '../../../src/sim/k8s/api/types.ts';

const CONFIG = '{"nodePathMap": [{"node": "DEFAULT_PATH_FOR_NON_LISTED_NODES", "paths": ["/opt/"]}]}';
const TEMPLATE = 'metadata: {name: helper-pod}\nspec: {containers: [{name: helper-pod, image: busybox}]}';
const SETTINGS = { namespace: 'local-path-storage', account: 'provisioner', configMap: 'settings' };

const claim: PersistentVolumeClaim = {
  apiVersion: 'v1',
  kind: 'PersistentVolumeClaim',
  metadata: { name: 'data', namespace: 'default', uid: '1234' },
  spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
};
const node: Node = {
  apiVersion: 'v1',
  kind: 'Node',
  metadata: { name: 'node-1', labels: { 'kubernetes.io/hostname': 'node-1' } },
};

function storageClass(parameters: Record<string, string> = {}): StorageClass {
  return {
    apiVersion: 'storage.k8s.io/v1',
    kind: 'StorageClass',
    metadata: { name: 'local-path' },
    provisioner: 'rancher.io/local-path',
    reclaimPolicy: 'Delete',
    parameters,
  };
}

function configured(text = CONFIG) {
  const read = readConfig(text);
  if (!read.ok) throw new Error(read.error);
  return read.config;
}

describe('the configuration of local-path-provisioner', () => {
  it.each([
    ['{', 'unexpected end of JSON input'],
    ['{"nodePathMap": "/opt"}', 'json: cannot unmarshal string into Go struct field ConfigData.nodePathMap'],
    ['{"nodePathMap": [{"node": "a", "paths": ["opt"]}]}', /path must start with \/ for path opt on node a$/],
    ['{"nodePathMap": [{"node": "a", "paths": ["/"]}]}', /cannot use root \('\/'\) as path on node a$/],
    ['{"nodePathMap": [{"node": "a"}, {"node": "a"}]}', /duplicate node a$/],
  ])('rejects %s', (text, error) => {
    const read = readConfig(text);
    expect(read.ok ? '' : read.error).toMatch(error);
  });

  it('maps a claim to a directory on its node, and the volume back to the directory', () => {
    const config = configured();
    const plan = planVolume(config, claim, storageClass(), node, () => 0);
    if (!plan.ok) throw new Error(plan.error);
    expect(plan.directory).toMatchObject({ node: 'node-1', path: '/opt/pvc-1234_default_data', sizeBytes: 2 ** 30 });
    expect(directoryOf(config, plan.volume)).toEqual(plan.directory);
  });

  it.each([
    [{}, undefined, 'configuration error, no node was specified'],
    [{ nodePath: '/fast' }, node, "config doesn't contain path /fast on node node-1"],
    [{ pathPattern: 'x/{{ .PVC.Name }}' }, node, /pathPattern must start with .*: x\/data$/],
    [{ pathPattern: '{{ .PVC.Generation }}' }, node, 'not simulated: the template {{ .PVC.Generation }}'],
  ])('rejects a storage class with %j', (parameters, chosen, error) => {
    const plan = planVolume(configured(), claim, storageClass(parameters), chosen, () => 0);
    expect(plan.ok ? '' : plan.error).toMatch(error);
  });

  it('uses the pathPattern of the storage class', () => {
    const pathPattern = '{{ .PVC.Namespace }}/{{ .PVC.Name }}/{{ .PVName }}';
    const plan = planVolume(configured(), claim, storageClass({ pathPattern }), node, () => 0);
    expect(plan).toMatchObject({ directory: { path: '/opt/default/data/pvc-1234' } });
  });
});

describe('a helper pod', () => {
  const directory = {
    name: 'pvc-1',
    path: '/opt/x',
    node: 'node-1',
    mode: 'Filesystem',
    sizeBytes: 5,
    user: '',
    group: '',
    permissions: '',
  };

  it("mounts the directory and the ConfigMap's script", () => {
    const template = readHelperPod(TEMPLATE, false);
    if (!template.ok) throw new Error(template.error);
    expect(helperPod(template.pod, 'create', directory, configured(), SETTINGS)).toMatchObject({
      pod: {
        metadata: { name: 'helper-pod-create-pvc-1', namespace: 'local-path-storage' },
        spec: {
          nodeName: 'node-1',
          restartPolicy: 'Never',
          containers: [
            {
              command: ['/bin/sh', '/script/setup'],
              args: ['-p', '/opt/x', '-s', '5', '-m', 'Filesystem', '-a', 'create'],
            },
          ],
          volumes: [{ hostPath: { path: '/opt/' } }, { configMap: { name: 'settings' } }],
        },
      },
    });
  });

  it.each([
    ['spec: {}', 'helper pod template does not specify any container'],
    ['spec: {containers: [{name: a}, {name: b}]}', 'helper pod template must specify exactly one container'],
    [
      'spec: {hostNetwork: true, containers: [{name: a}]}',
      'helper pod template must not enable host namespaces unless allow-unsafe-helper-pod-template is enabled',
    ],
  ])('rejects the template %s', (text, error) => {
    expect(readHelperPod(text, false)).toEqual({ ok: false, error });
  });
});
