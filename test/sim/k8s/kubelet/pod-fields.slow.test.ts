/** What the kubelet and the runtime make of single fields of a pod, and what they report about the node. */
import { describe, expect, it } from 'vitest';
import { expandReferences } from '../../../../src/sim/k8s/kubelet/containers/environment.ts';
import { simplePod, testCluster } from './cluster.ts';

const cluster = testCluster();
const PATCH = 'application/strategic-merge-patch+json';
const pathOf = (name: string) => `/api/v1/namespaces/default/pods/${name}`;
const shell = (script: string) => ({ image: 'busybox:1.36', command: ['sh', '-c', script] });
const IDLE = shell('sleep 9999');
const statusOf = (name: string) => cluster.pod(name)?.status;
const mainOf = (name: string) => statusOf(name)?.containerStatuses?.[0];
const conditionOf = (name: string, type: string) => statusOf(name)?.conditions?.find((each) => each.type === type);
const logOf = (name: string) => String(cluster.ask('GET', `${pathOf(name)}/log?container=main`).body);
const eventsOf = (name: string) => cluster.events(name).join('\n');
const create = (kind: string, name: string, more: object) =>
  cluster.create({ apiVersion: 'v1', kind, metadata: { name }, ...more });
const rule = (action: string, code: number) => ({
  restartPolicy: 'Never',
  restartPolicyRules: [{ action, exitCodes: { operator: 'In', values: [code] } }],
});

function start(name: string, container: object, spec: object = {}, seconds = 6): void {
  cluster.create(simplePod(name, container, { nodeName: 'node-1', ...spec }));
  cluster.run(seconds);
}

let runs = 0;
function output(script: string, container: object = {}, spec: object = {}): string {
  const name = `script-${runs++}`;
  start(name, { ...shell(script), ...container }, { restartPolicy: 'Never', ...spec });
  return logOf(name);
}

describe('the environment', () => {
  it('does not expand a reference inside another one', () => {
    const lookUp = (name: string) => (name === 'A' ? '1' : undefined);
    expect(expandReferences('$(A) $(echo $(A)) $$(A) $(A', lookUp)).toBe('1 $(echo $(A)) $(A) $(A');
  });

  it("takes a missing or zero limit from the pod's limits", () => {
    const env = [{ name: 'M', valueFrom: { resourceFieldRef: { resource: 'limits.memory', divisor: '1Mi' } } }];
    const container = { env, resources: { limits: { memory: '0' } } };
    expect(output('echo $M', container, { resources: { limits: { memory: '64Mi' } } })).toBe('64\n');
  });

  it.each([
    [{ resourceFieldRef: { resource: 'limits.cpu', containerName: 'ghost' } }, 'container ghost not found'],
    [{ configMapKeyRef: { name: 'kube-root-ca.crt', key: 'constructor' } }, "couldn't find key constructor"],
  ])('refuses %j', (valueFrom, message) => {
    const name = `env-${runs++}`;
    start(name, { ...IDLE, env: [{ name: 'X', valueFrom }] });
    expect(mainOf(name)?.state?.waiting?.message).toContain(message);
  });
});

describe('persistent volumes', () => {
  const volumeMounts = [{ name: 'v', mountPath: '/v' }];
  const onNode = (node: string) => {
    const matchExpressions = [{ key: 'kubernetes.io/hostname', operator: 'In', values: [node] }];
    return { local: { path: '/mnt' }, nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions }] } } };
  };
  /** Binds a new claim to a volume. @returns the `volumes` of a pod that uses it */
  function bound(name: string, source: object, mode = 'ReadWriteOnce', readOnly = false): object[] {
    const [spec, size] = [{ accessModes: [mode], storageClassName: '' }, { storage: '1Gi' }];
    cluster.ask('POST', '/api/v1/persistentvolumes', {
      metadata: { name },
      spec: { ...spec, capacity: size, ...source },
    });
    create('PersistentVolumeClaim', name, { spec: { ...spec, volumeName: name, resources: { requests: size } } });
    cluster.run(1);
    return [{ name: 'v', persistentVolumeClaim: { claimName: name, readOnly } }];
  }

  it.each([
    ['far', onNode('node-9'), 'MountVolume.NodeAffinity check failed for volume "far" : no matching NodeSelectorTerms'],
    [
      'hard',
      { hostPath: { path: '/mnt' }, mountOptions: ['hard'] },
      'mount options are not supported for this volume type',
    ],
    ['file', { ...onNode('node-1'), local: { path: '/etc/hosts' } }, 'only directory and block device are supported'],
    ['disk', { ...onNode('node-1'), local: { path: '/dev/vda' } }, 'not simulated: block devices as local volumes'],
    ['fibre', { fc: { wwids: ['a'] } }, 'not simulated: persistent volumes other than'],
    ['noexec', { ...onNode('node-1'), mountOptions: ['noexec'] }, 'not simulated: the mount option noexec'],
  ])('does not mount the volume %s', (name, source, message) => {
    start(name, { ...IDLE, volumeMounts }, { volumes: bound(name, source) }, 2);
    expect(eventsOf(name)).toContain(message);
  });

  it.each([
    [
      'absent',
      undefined,
      'error processing PVC default/absent-v: failed to fetch PVC from API server: persistentvolumeclaims "absent-v" not found',
    ],
    ['foreign', {}, 'PVC default/foreign-v was not created for pod default/foreign (pod is not owner)'],
  ])('does not use the %s claim of a pod that has bypassed the scheduler', (name, source, message) => {
    const claimName = `${name}-v`;
    if (source !== undefined) bound(claimName, onNode('node-1'));
    const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
    const volume = source ? { ephemeral: { volumeClaimTemplate: { spec } } } : { persistentVolumeClaim: { claimName } };
    start(name, { ...IDLE, volumeMounts }, { volumes: [{ name: 'v', ...volume }] }, 2);
    const lists = 'unmounted volumes=[v], unattached volumes=[], failed to process volumes=[v]';
    expect(cluster.events(name)).toContain(`FailedMount: Unable to attach or mount volumes: ${lists}: ${message}`);
  });

  it('mounts read-only with the option ro', () => {
    const volumes = bound('ro', { ...onNode('node-1'), mountOptions: ['ro'] });
    expect(output('touch /v/x', { volumeMounts }, { volumes })).toContain('Read-only file system');
  });

  it('does not apply fsGroup to a read-only claim', () => {
    const volumes = bound('kept', onNode('node-1'), 'ReadWriteOnce', true);
    expect(output('stat -c %g /v', { volumeMounts }, { volumes, securityContext: { fsGroup: 7 } })).toBe('0\n');
  });

  it('gives a ReadWriteOncePod volume to one pod at a time', () => {
    const volumes = bound('once', onNode('node-1'), 'ReadWriteOncePod');
    for (const name of ['once-1', 'once-2']) start(name, { ...IDLE, volumeMounts }, { volumes }, 4);
    expect(eventsOf('once-2')).toContain('uses the ReadWriteOncePod access mode and is already in use by another pod');
    cluster.ask('DELETE', `${pathOf('once-1')}?gracePeriodSeconds=1`);
    cluster.run(20);
    expect(statusOf('once-2')?.phase).toBe('Running');
  });

  it('warns that a claim cannot change its attributes class', () => {
    bound('tuned', onNode('node-1'));
    const patch = { spec: { volumeAttributesClassName: 'gold' } };
    const answer = cluster.ask('PATCH', '/api/v1/namespaces/default/persistentvolumeclaims/tuned', patch, PATCH);
    expect(JSON.stringify(answer)).toContain('not simulated: changing a volume');
  });
});

it('starts no pod with a sysctl whose value is not numeric', () => {
  const range = (value: string) => ({
    securityContext: { sysctls: [{ name: 'net.ipv4.ip_local_port_range', value }] },
  });
  start('dashed', IDLE, range('2000-3000'), 2);
  expect(eventsOf('dashed')).toContain("not simulated: the runtime's error for net.ipv4.ip_local_port_range=2000-3000");
  expect(output('echo up', {}, range('2000 3000'))).toBe('up\n');
});

describe('volumes', () => {
  it.each([
    ['HostToContainer', '/host', false],
    ['Bidirectional', '/host', true],
    ['Bidirectional', '/var/lib/kubelet/pods', false],
    ['None', '/host', false],
  ])('warns of the mount propagation %s at %s: %s', (mountPropagation, mountPath, warns) => {
    const container = {
      securityContext: { privileged: true },
      volumeMounts: [{ name: 'v', mountPath, mountPropagation }],
    };
    const pod = simplePod('shared', container, { volumes: [{ name: 'v', hostPath: { path: '/mnt' } }] });
    const answer = cluster.ask('POST', '/api/v1/namespaces/default/pods?dryRun=All', pod);
    expect([answer.status, JSON.stringify(answer).includes('not simulated: mount propagation')]).toEqual([201, warns]);
  });

  it('does not wait for a volume that no container uses', () => {
    expect(output('echo up', {}, { volumes: [{ name: 'v', configMap: { name: 'absent' } }] })).toBe('up\n');
  });

  it('mounts a claim with readOnly so, whatever the mount says', () => {
    const spec = { accessModes: ['ReadWriteOnce'], storageClassName: '' };
    const hostPath = { path: '/srv/archive', type: 'DirectoryOrCreate' };
    const volume = { metadata: { name: 'archive' }, spec: { ...spec, capacity: { storage: '1Gi' }, hostPath } };
    cluster.ask('POST', '/api/v1/persistentvolumes', { apiVersion: 'v1', kind: 'PersistentVolume', ...volume });
    create('PersistentVolumeClaim', 'archive', { spec: { ...spec, resources: { requests: { storage: '1Gi' } } } });
    cluster.run(2);
    const volumes = [{ name: 'v', persistentVolumeClaim: { claimName: 'archive', readOnly: true } }];
    const volumeMounts = [{ name: 'v', mountPath: '/v' }];
    expect(output('touch /v/x', { volumeMounts }, { volumes })).toContain('Read-only file system');
  });

  it("mounts a relative path below the root, and sizes a volume in memory by the pod's limit", () => {
    const spec = {
      volumes: [{ name: 'v', emptyDir: { medium: 'Memory' } }],
      resources: { limits: { memory: '32Mi' } },
    };
    const volumeMounts = [{ name: 'v', mountPath: 'cache' }];
    expect(output('grep cache /proc/mounts', { volumeMounts }, spec)).toMatch(/^tmpfs \/cache .*size=32768k/);
  });

  it('names all missing sources of a projected volume', () => {
    const sources = [{ configMap: { name: 'a' } }, { secret: { name: 'b' } }];
    const volumeMounts = [{ name: 'v', mountPath: '/v' }];
    start('sources', { ...IDLE, volumeMounts }, { volumes: [{ name: 'v', projected: { sources } }] }, 2);
    expect(eventsOf('sources')).toContain('[configmap "a" not found, secret "b" not found]');
  });

  it('reports a recursive read-only mount, and updates a file of the downward API after a resize', () => {
    const items = [
      { path: 'm', resourceFieldRef: { containerName: 'main', resource: 'limits.memory', divisor: '1Mi' } },
    ];
    const resources = (memory: string) => ({ requests: { memory }, limits: { memory } });
    const volumeMounts = [{ name: 'v', mountPath: '/v', readOnly: true, recursiveReadOnly: 'IfPossible' }];
    const container = {
      ...shell('while true; do cat /v/m; echo; sleep 4; done'),
      volumeMounts,
      resources: resources('32Mi'),
    };
    start('resized', container, { volumes: [{ name: 'v', downwardAPI: { items } }] });
    expect(mainOf('resized')).toMatchObject({
      volumeMounts: [{ recursiveReadOnly: 'Enabled' }, { recursiveReadOnly: 'Disabled' }],
    });
    const containers = [{ name: 'main', resources: resources('48Mi') }];
    cluster.ask('PATCH', `${pathOf('resized')}/resize`, { spec: { containers } }, PATCH);
    cluster.run(6);
    expect(logOf('resized')).toMatch(/^32\n.*48\n$/s);
    cluster.ask('DELETE', pathOf('resized'));
  });

  it("gives a pod in the node's network a copy of /etc/hosts", () => {
    const script = 'echo 10.9.9.9 stray >> /etc/hosts; head -1 /etc/hosts';
    expect(output(script, {}, { hostNetwork: true })).toBe('# Kubernetes-managed hosts file (host network).\n');
    expect(cluster.world.kernel.state.hosts.get('node-1')?.files.get('/etc/hosts')?.content).not.toContain('stray');
  });
});

describe('the runtime', () => {
  it('masks files of /proc unless procMount is Unmasked', () => {
    const script = 'grep -c kcore /proc/mounts';
    expect(output(script)).toBe('1\n');
    expect(output(script, { securityContext: { procMount: 'Unmasked' } }, { hostUsers: false })).toBe('0\n');
  });

  it('keeps a kernel parameter that a privileged init container has set, and lets no other change it', () => {
    const init = { name: 'init', ...shell('sysctl -w net.core.somaxconn=77'), securityContext: { privileged: true } };
    const script = 'sysctl -n net.core.somaxconn; echo 1 > /proc/sys/net/core/somaxconn';
    expect(output(script, {}, { initContainers: [init] })).toMatch(/^77\n.*Read-only file system\n$/);
  });

  it('kills dd if its block exceeds the memory limit', () => {
    const container = { ...shell('dd if=/dev/zero of=/dev/null bs=40M'), resources: { limits: { memory: '30Mi' } } };
    start('block', container, { restartPolicy: 'Never' });
    expect(mainOf('block')?.state?.terminated).toMatchObject({ reason: 'OOMKilled', exitCode: 137 });
  });

  it('refuses a relative working directory', () => {
    start('relative', { ...IDLE, workingDir: 'app' }, { restartPolicy: 'Never' });
    expect(mainOf('relative')?.state?.terminated?.message).toContain('Cwd must be an absolute path');
  });
});

describe('images', () => {
  const change = (name: string, image: string) =>
    cluster.ask('PATCH', pathOf(name), { spec: { containers: [{ name: 'main', image }] } }, PATCH);

  it('refuses a malformed digest, and starts at once with a corrected image', () => {
    start('digest', { ...IDLE, image: 'busybox@sha256:abc' }, {}, 2);
    expect(mainOf('digest')?.state?.waiting?.reason).toBe('InvalidImageName');
    change('digest', IDLE.image);
    cluster.run(3);
    expect(mainOf('digest')?.state?.running).toBeDefined();
  });

  it('runs the new image if the pod changes during a pull', () => {
    start('swapped', { ...IDLE, image: 'alpine:3.20' }, {}, 0.6);
    change('swapped', IDLE.image);
    cluster.run(6);
    expect(mainOf('swapped')).toMatchObject({ image: 'docker.io/library/busybox:1.36', state: { running: {} } });
  });
});

describe('HTTP probes and hooks', () => {
  it('fails an HTTPS probe of a plain port, but repeats a hook without TLS', () => {
    const httpGet = { port: 80, scheme: 'HTTPS' };
    start('plain', { readinessProbe: { httpGet, periodSeconds: 2 }, lifecycle: { preStop: { httpGet } } }, {}, 15);
    expect(eventsOf('plain')).toContain('http: server gave HTTP response to HTTPS client');
    expect(mainOf('plain')?.ready).toBe(false);
    cluster.ask('DELETE', pathOf('plain'));
    cluster.run(3);
    expect(eventsOf('plain')).toContain('LifecycleHTTPFallback');
  });

  it('follows the redirects of a hook', () => {
    const site = 'server { listen 80; location = /old { return 302 /new; } location /new { return 302 /new; } }';
    create('ConfigMap', 'site', { data: { 'site.conf': site } });
    const volumeMounts = [{ name: 'v', mountPath: '/etc/nginx/conf.d' }];
    const lifecycle = { preStop: { httpGet: { port: 80, path: '/old' } } };
    start('moved', { volumeMounts, lifecycle }, { volumes: [{ name: 'v', configMap: { name: 'site' } }] });
    cluster.ask('DELETE', pathOf('moved'));
    cluster.run(3);
    expect(eventsOf('moved')).toContain('FailedPreStopHook');
  });
});

describe('the life of a pod', () => {
  it('goes on after a successful init container, even if a restart rule matches', () => {
    start('ruled', IDLE, { initContainers: [{ name: 'init', ...shell('true'), ...rule('Restart', 0) }] });
    expect(statusOf('ruled')).toMatchObject({ phase: 'Running', initContainerStatuses: [{ restartCount: 0 }] });
  });

  it('counts a restart of all containers at once, and stays initialized', () => {
    const initContainers = [{ name: 'init', ...shell('sleep 4') }];
    start('again', { ...shell('exit 7'), ...rule('RestartAllContainers', 7) }, { initContainers }, 9);
    expect(mainOf('again')).toMatchObject({
      restartCount: 1,
      state: { waiting: { reason: 'RestartingAllContainers' } },
    });
    expect(conditionOf('again', 'Initialized')?.status).toBe('True');
    cluster.ask('DELETE', pathOf('again'));
  });

  it('is removed at whatever moment of its start it is deleted', () => {
    const names = [0, 0.05, 0.1, 0.15, 0.2, 0.5, 1, 1.5, 2, 2.5].map((seconds, index) => {
      start(`brief-${index}`, IDLE, { initContainers: [{ name: 'init', ...shell('true') }] }, seconds);
      cluster.ask('DELETE', pathOf(`brief-${index}`));
      return `brief-${index}`;
    });
    cluster.run(8);
    expect(names.filter((name) => cluster.pod(name) !== undefined)).toEqual([]);
    expect([...cluster.world.kernel.state.processes.keys()].filter((id) => id.includes('/brief-'))).toEqual([]);
  });

  it('waits for a RuntimeClass that was deleted after its admission', () => {
    const classes = '/apis/node.k8s.io/v1/runtimeclasses';
    const object = { apiVersion: 'node.k8s.io/v1', kind: 'RuntimeClass', metadata: { name: 'usual' }, handler: 'runc' };
    cluster.ask('POST', classes, object);
    cluster.run(1);
    start(
      'classless',
      IDLE,
      { nodeName: undefined, runtimeClassName: 'usual', schedulingGates: [{ name: 'wait' }] },
      0,
    );
    cluster.ask('DELETE', `${classes}/usual`);
    cluster.ask('PATCH', pathOf('classless'), { spec: { schedulingGates: null } }, PATCH);
    cluster.run(3);
    expect(eventsOf('classless')).toContain('Failed to create pod sandbox: RuntimeClass "usual" not found');
    cluster.ask('POST', classes, object);
    cluster.run(33);
    expect(statusOf('classless')?.phase).toBe('Running');
  });

  it('runs neither an ephemeral nor a successful container again in a new sandbox', () => {
    const containers = [
      { name: 'main', ...shell('true') },
      { name: 'other', ...IDLE },
    ];
    const before = new Set(cluster.world.kernel.state.processes.keys());
    start('mixed', {}, { containers, restartPolicy: 'OnFailure' });
    const ephemeralContainers = [{ name: 'debug', ...IDLE }];
    cluster.ask('PATCH', `${pathOf('mixed')}/ephemeralcontainers`, { spec: { ephemeralContainers } }, PATCH);
    cluster.run(3);
    expect(statusOf('mixed')).toMatchObject({ ephemeralContainerStatuses: [{ ready: false, state: { running: {} } }] });
    const shim = [...cluster.world.kernel.state.processes.keys()].find(
      (id) => !before.has(id) && id.includes('/shim-'),
    );
    cluster.world.inject({ type: 'signal', process: shim ?? '', signal: 'SIGKILL' });
    cluster.run(20);
    expect(statusOf('mixed')).toMatchObject({
      containerStatuses: [{ restartCount: 0 }, { restartCount: 1, state: { running: {} } }],
      ephemeralContainerStatuses: [{ restartCount: 0, state: { terminated: {} } }],
    });
  });

  it('counts activeDeadlineSeconds from its start, across a restart of the kubelet', () => {
    start('late', IDLE, { activeDeadlineSeconds: 30 }, 20);
    cluster.world.inject({ type: 'unit', host: 'node-1', verb: 'restart', unit: 'kubelet' });
    cluster.run(8);
    expect(statusOf('late')?.phase).toBe('Running');
    cluster.run(9);
    expect(statusOf('late')).toMatchObject({ phase: 'Failed', reason: 'DeadlineExceeded' });
  });
});

describe('the node', () => {
  it('lists its runtime handlers, reports a cordon, and restores its labels and capacity', () => {
    const path = '/api/v1/nodes/node-1';
    const { capacity } = cluster.node('node-1').status ?? {};
    const labels = { 'kubernetes.io/os': null };
    cluster.ask('PATCH', path, { metadata: { labels }, spec: { unschedulable: true } }, PATCH);
    cluster.ask('PATCH', `${path}/status`, { status: { capacity: { cpu: '99' } } }, PATCH);
    cluster.run(12);
    const { metadata, status } = cluster.node('node-1');
    expect(metadata.labels?.['kubernetes.io/os']).toBe('linux');
    expect(status?.capacity).toEqual(capacity);
    expect(status?.['runtimeHandlers']).toContainEqual({
      name: 'runc',
      features: { recursiveReadOnlyMounts: true, userNamespaces: true },
    });
    expect(eventsOf('node-1')).toContain('Node node-1 status is now: NodeNotSchedulable');
  });
});
