import { describe, expect, it } from 'vitest';
import { diskSpace } from '../../../../src/sim/kernel/files/disks.ts';
import { simplePod, type TestCluster, testCluster } from './cluster.ts';

const onNode = { nodeName: 'node-1' };
const first = (cluster: TestCluster, name: string) => cluster.pod(name)?.status?.containerStatuses?.[0];
const count = (texts: readonly string[], start: string) => texts.filter((text) => text.startsWith(start)).length;

function exec(cluster: TestCluster, name: string, command: readonly string[], query = ''): string {
  const { uid = '' } = cluster.pod(name)?.metadata ?? {};
  cluster.ask('POST', `/api/v1/namespaces/default/pods/${name}/exec${query}`, {
    command: ['sh', '-c', `${command.join(' ')} > /dev/termination-log`],
  });
  const files = [...(cluster.world.kernel.state.hosts.get('node-1')?.files ?? [])];
  const logs = files.filter(([path]) => path.startsWith(`/var/lib/kubelet/pods/${uid}/containers/main/`));
  return logs.at(-1)?.[1].content ?? '';
}

it('an init container is not ready before it has succeeded', () => {
  const cluster = testCluster();
  const waits = { name: 'waits', image: 'busybox:1.36', command: ['sleep', '20'] };
  cluster.create(simplePod('slow', {}, { ...onNode, initContainers: [waits] }));
  const seen = () => {
    const { initContainerStatuses, conditions } = cluster.pod('slow')?.status ?? {};
    return [initContainerStatuses?.[0]?.ready, conditions?.find(({ type }) => type === 'Initialized')?.status];
  };
  cluster.run(10);
  expect(seen()).toEqual([false, 'False']);
  cluster.run(20);
  expect(seen()).toEqual([true, 'True']);
});

it('a pod stays ready while its image is replaced, unless the new one cannot be pulled', () => {
  const cluster = testCluster();
  cluster.create(simplePod('web', { image: 'nginx:1.27', command: undefined }, onNode));
  const readiness = (image: string) => {
    cluster.run(20);
    const pod = cluster.pod('web');
    const containers = [{ ...pod?.spec.containers[0], image }];
    cluster.ask('PUT', '/api/v1/namespaces/default/pods/web', { ...pod, spec: { ...pod?.spec, containers } });
    const seen = new Set<boolean | undefined>();
    for (let i = 0; i < 100; i++) {
      cluster.run(0.2);
      seen.add(first(cluster, 'web')?.ready);
    }
    return [...seen];
  };
  expect(readiness('nginx:1.28')).toEqual([true]);
  expect(first(cluster, 'web')).toMatchObject({ restartCount: 1, image: 'docker.io/library/nginx:1.28' });
  expect(readiness('nginx:none').at(-1)).toBe(false);
});

describe('a probe', () => {
  const cluster = testCluster();
  const probed = (name: string, container: object) => cluster.create(simplePod(name, container, onNode));

  it('that cannot be run has no effect on the container', () => {
    probed('no-command', { livenessProbe: { exec: { command: ['/nope'] }, periodSeconds: 2 } });
    probed('no-port', { livenessProbe: { httpGet: { port: 'web' }, periodSeconds: 2 } });
    cluster.run(60);
    for (const name of ['no-command', 'no-port'])
      expect(first(cluster, name)).toMatchObject({ restartCount: 0, ready: true, state: { running: {} } });
    expect(cluster.events('no-command')).toContainEqual(
      expect.stringMatching(
        /^Unhealthy: Liveness probe errored and resulted in unknown state: rpc error: code = Unknown desc = failed to exec in container: .*stat \/nope: no such file/,
      ),
    );
    expect(cluster.events('no-port')).toContain(
      'Unhealthy: Liveness probe errored and resulted in unknown state: strconv.Atoi: parsing "web": invalid syntax',
    );
  });

  it('over gRPC succeeds for etcd, and fails if the server does not speak gRPC', () => {
    const command = [
      'etcd',
      '--listen-client-urls=http://0.0.0.0:2379',
      '--advertise-client-urls=http://127.0.0.1:2379',
    ];
    const probes = (port: number, service?: string) => ({
      livenessProbe: { grpc: { port, service }, periodSeconds: 2 },
      readinessProbe: { grpc: { port, service }, periodSeconds: 2 },
    });
    probed('etcd', { image: 'registry.k8s.io/etcd:3.6.8-0', command, ...probes(2379) });
    probed('other', { image: 'registry.k8s.io/etcd:3.6.8-0', command, ...probes(2379, 'kv') });
    probed('plain', probes(80));
    cluster.run(30);
    expect(first(cluster, 'etcd')).toMatchObject({ restartCount: 0, ready: true });
    expect(cluster.events('other')).toContain(
      'Unhealthy: Readiness probe failed: error: health rpc probe failed: rpc error: code = NotFound desc = unknown service',
    );
    expect(first(cluster, 'plain')).toMatchObject({ restartCount: expect.toSatisfy((n) => n > 0), ready: false });
    expect(cluster.events('plain')).toContainEqual(
      expect.stringMatching(
        /^Unhealthy: Liveness probe failed: timeout: failed to connect service "10\.[\d.]+:80" within 1s: context deadline exceeded$/,
      ),
    );
  });
});

describe('a postStart hook', () => {
  const cluster = testCluster();
  const hooked = (name: string, postStart: object, spec: object = {}) =>
    cluster.create(simplePod(name, { lifecycle: { postStart } }, { ...onNode, ...spec }));

  it('that fails gets the container killed after each start', () => {
    hooked('failing', { exec: { command: ['sh', '-c', 'exit 1'] } });
    hooked('refused', { httpGet: { port: 81 } });
    cluster.run(120);
    for (const name of ['failing', 'refused']) {
      expect(first(cluster, name)).toMatchObject({
        ready: false,
        state: { waiting: { reason: 'PostStartHookError' } },
      });
      const events = cluster.events(name);
      expect(events).toContain('FailedPostStartHook: PostStartHook failed');
      expect(events).toContain('Killing: FailedPostStartHook');
    }
  });

  it('delays the Running status and the start of later containers', () => {
    const second = { name: 'second', image: 'nginx:1.27', command: ['sleep', '1000'] };
    const main = { name: 'main', image: 'nginx:1.27', lifecycle: { postStart: { sleep: { seconds: 20 } } } };
    cluster.create(simplePod('slow', {}, { ...onNode, containers: [main, second], terminationGracePeriodSeconds: 30 }));
    cluster.run(12);
    const waiting = { ready: false, state: { waiting: { reason: 'ContainerCreating' } } };
    expect(cluster.pod('slow')?.status).toMatchObject({ phase: 'Pending', containerStatuses: [waiting, waiting] });
    expect(count(cluster.events('slow'), 'Started')).toBe(1);
    cluster.run(15);
    const running = { ready: true, state: { running: {} } };
    expect(cluster.pod('slow')?.status).toMatchObject({ phase: 'Running', containerStatuses: [running, running] });
  });

  it('does not delay the deletion of its pod', () => {
    hooked('gone', { exec: { command: ['sleep', '1000'] } });
    cluster.run(6);
    cluster.ask('DELETE', '/api/v1/namespaces/default/pods/gone');
    cluster.run(6);
    expect(cluster.pod('gone')).toBeUndefined();
  });
});

describe('a file of a ConfigMap', () => {
  it('mounted by subPath keeps its content until the container restarts', () => {
    const cluster = testCluster();
    cluster.create({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'v' }, data: { k: 'one' } });
    const volumeMounts = [
      { name: 'v', mountPath: '/s/k', subPath: 'k' },
      { name: 'v', mountPath: '/whole' },
    ];
    const volumes = [{ name: 'v', configMap: { name: 'v' } }];
    cluster.create(simplePod('reader', { volumeMounts }, { ...onNode, volumes }));
    cluster.run(8);
    const path = '/api/v1/namespaces/default/configmaps/v';
    cluster.ask('PATCH', path, { data: { k: 'two' } }, 'application/merge-patch+json');
    cluster.run(100);
    expect(exec(cluster, 'reader', ['cat', '/s/k', '/whole/k'])).toBe('onetwo');
    cluster.world.inject({ type: 'signal', process: 'node-1/default/reader/main', signal: 'SIGKILL' });
    cluster.run(10);
    expect(exec(cluster, 'reader', ['cat', '/s/k'])).toBe('two');
  });
});

describe('a pod', () => {
  const cluster = testCluster();

  it('terminates within two seconds when it is deleted', () => {
    cluster.create(simplePod('web', {}, onNode));
    cluster.run(8);
    cluster.ask('DELETE', '/api/v1/namespaces/default/pods/web');
    cluster.run(0.1);
    const list = cluster.ask('GET', '/api/v1/namespaces/default/pods').body;
    expect(list).toMatchObject({
      items: [{ metadata: { deletionGracePeriodSeconds: 3 }, status: { phase: 'Running' } }],
    });
    cluster.run(1.9);
    expect(cluster.pod('web')).toBeUndefined();
  });

  it('rejected by the kubelet has a reason and an event, but no container statuses', () => {
    cluster.create(simplePod('picky', {}, { ...onNode, nodeSelector: { disk: 'ssd' } }));
    cluster.run(3);
    const status = cluster.pod('picky')?.status;
    expect(status).toEqual({
      observedGeneration: 1,
      phase: 'Failed',
      reason: 'NodeAffinity',
      message: expect.stringMatching(/^Pod was rejected: Predicate NodeAffinity failed/),
      startTime: expect.any(String),
      qosClass: 'BestEffort',
    });
    expect(cluster.events('picky')).toEqual([expect.stringMatching(/^NodeAffinity: Predicate NodeAffinity failed/)]);
    cluster.world.inject({ type: 'signal', process: 'node-1/kubelet', signal: 'SIGKILL' });
    cluster.run(20);
    expect(cluster.pod('picky')?.status).toEqual(status);
  });
});

describe('the settings of a pod', () => {
  const cluster = testCluster();
  const sleeper = { image: 'busybox:1.36' };

  it('include its own name servers and DNS options', () => {
    const dnsConfig = {
      nameservers: ['10.0.0.1', '10.0.0.2', '10.0.0.3'],
      options: [{ name: 'ndots', value: '2' }, { name: 'edns0' }],
    };
    cluster.create(simplePod('names', {}, { ...onNode, dnsConfig }));
    cluster.run(6);
    expect(exec(cluster, 'names', ['cat', '/etc/resolv.conf'])).toMatch(
      /^search .*\nnameserver 10\.96\.0\.10\nnameserver 10\.0\.0\.1\nnameserver 10\.0\.0\.2\noptions ndots:2 edns0\n$/,
    );
    expect(cluster.events('names')).toContain(
      'DNSConfigForming: Nameserver limits were exceeded, some nameservers have been omitted, the applied nameserver line is: 10.96.0.10 10.0.0.1 10.0.0.2',
    );
  });

  it('include ephemeral-storage limits; a pod that exceeds them is evicted', () => {
    const write = (path: string) => ['sh', '-c', `seq 1 9000 > ${path}; sleep 1000`];
    const limits = { 'ephemeral-storage': '10Ki' };
    cluster.create(simplePod('files', { ...sleeper, command: write('/big'), resources: { limits } }, onNode));
    cluster.create(
      simplePod(
        'volume',
        { ...sleeper, command: write('/d/big'), volumeMounts: [{ name: 'd', mountPath: '/d' }] },
        { ...onNode, volumes: [{ name: 'd', emptyDir: { sizeLimit: '20Ki' } }] },
      ),
    );
    cluster.run(25);
    const evicted = (message: string) => ({ phase: 'Failed', reason: 'Evicted', message });
    expect(cluster.pod('files')?.status).toMatchObject(
      evicted('Pod ephemeral local storage usage exceeds the total limit of containers 10Ki. '),
    );
    expect(cluster.pod('volume')?.status).toMatchObject(
      evicted('Usage of EmptyDir volume "d" exceeds the limit "20Ki". '),
    );
  });

  it('include resources that can be resized in place, as soon as the node has enough', () => {
    const requests = (cpu: string) => ({ resources: { requests: { cpu } } });
    cluster.create(simplePod('grows', requests('100m'), onNode));
    cluster.create(simplePod('other', requests('2'), onNode));
    cluster.run(6);
    const resize = (cpu: string) =>
      cluster.ask(
        'PATCH',
        '/api/v1/namespaces/default/pods/grows/resize',
        { spec: { containers: [{ name: 'main', ...requests(cpu) }] } },
        'application/strategic-merge-patch+json',
      );
    expect(resize('900').body).toMatchObject({
      reason: 'Forbidden',
      message:
        'pods "grows" is forbidden: node didn\'t have enough allocatable resources: cpu, requested: 900000, allocatable: 4000',
    });
    resize('3');
    cluster.run(2);
    const pending = () => cluster.pod('grows')?.status?.conditions?.find(({ type }) => type === 'PodResizePending');
    expect(pending()).toMatchObject({
      status: 'True',
      reason: 'Deferred',
      message: expect.stringMatching(/resource: cpu, requested: 3000/),
    });
    expect(first(cluster, 'grows')).toMatchObject(requests('100m'));
    cluster.ask('DELETE', '/api/v1/namespaces/default/pods/other');
    cluster.run(15);
    expect(pending()).toBeUndefined();
    expect(first(cluster, 'grows')).toMatchObject({ ...requests('3'), restartCount: 0 });
    expect(cluster.events('grows').map((text) => text.slice(0, text.indexOf(':')))).toEqual(
      expect.arrayContaining(['ResizeDeferred', 'ResizeStarted', 'ResizeCompleted']),
    );
  });
});

describe('the kubelet', () => {
  const cluster = testCluster();

  it('attaches standard input, and closes it after the first client with stdinOnce', () => {
    const container = { image: 'busybox:1.36', command: ['cat'], stdin: true, stdinOnce: true };
    cluster.create(simplePod('reader', container, { ...onNode, restartPolicy: 'Never' }));
    cluster.run(6);
    cluster.ask('POST', '/api/v1/namespaces/default/pods/reader/attach', { stdin: 'hola\n' });
    cluster.run(3);
    expect(cluster.ask('GET', '/api/v1/namespaces/default/pods/reader/log').body).toBe('hola\n');
    expect(cluster.pod('reader')?.status?.phase).toBe('Succeeded');
  });

  it('starts programs in the workingDir of the container', () => {
    const command = ['sh', '-c', 'pwd; sleep 1000'];
    cluster.create(simplePod('there', { image: 'busybox:1.36', command, workingDir: '/srv' }, onNode));
    cluster.run(6);
    expect(cluster.ask('GET', '/api/v1/namespaces/default/pods/there/log').body).toBe('/srv\n');
    expect(exec(cluster, 'there', ['pwd'])).toBe('/srv\n');
  });

  it('starts programs with the environment of containerd, and TERM if there is a terminal', () => {
    const names = ['env | cut -d= -f1 | head -n 4 | xargs'];
    const own = { image: 'busybox:1.36', env: [{ name: 'OWN', value: '1' }], command: ['sleep', '1000'] };
    cluster.create(simplePod('plain', own, onNode));
    cluster.create(simplePod('terminal', { ...own, tty: true }, onNode));
    cluster.run(6);
    expect(exec(cluster, 'plain', names)).toMatch(/^PATH HOSTNAME KUBERNETES/);
    expect(exec(cluster, 'terminal', names)).toMatch(/^PATH TERM HOSTNAME KUBERNETES/);
    expect(exec(cluster, 'plain', ['echo $TERM'], '?tty=true')).toBe('xterm\n');
  });

  it('reports missing pull secrets, an exceeded deadline, and a command that does not exist', () => {
    cluster.create(simplePod('secret', { image: 'nosuch:1' }, { ...onNode, imagePullSecrets: [{ name: 'nope' }] }));
    cluster.create(simplePod('late', {}, { ...onNode, activeDeadlineSeconds: 5 }));
    cluster.create(simplePod('nosuch', { command: ['nosuch'] }, { ...onNode, restartPolicy: 'Never' }));
    cluster.run(12);
    expect(cluster.events('secret')).toContain(
      'FailedToRetrieveImagePullSecret: Unable to retrieve some image pull secrets (nope); attempting to pull the image may not succeed.',
    );
    expect(cluster.events('late')).toContain(
      'DeadlineExceeded: Pod was active on the node longer than the specified deadline',
    );
    expect(first(cluster, 'nosuch')?.state?.terminated).toMatchObject({
      reason: 'StartError',
      startedAt: '1970-01-01T00:00:00Z',
    });
  });

  it('restores a pod status that another client has overwritten', () => {
    cluster.create(simplePod('steady', {}, onNode));
    cluster.run(12);
    const ready = () => cluster.pod('steady')?.status?.conditions?.find(({ type }) => type === 'Ready')?.status;
    const conditions = [{ type: 'Ready', status: 'False' }];
    const path = '/api/v1/namespaces/default/pods/steady/status';
    const seen: (string | undefined)[] = [];
    for (let i = 0; i < 4; i++) {
      cluster.ask('PATCH', path, { status: { conditions } }, 'application/strategic-merge-patch+json');
      cluster.run(0.2);
      seen.push(ready());
      cluster.run(11);
      expect(ready()).toBe('True');
    }
    expect(seen).toContain('False');
  });

  it('accepts the command for /run in a form or in the query', () => {
    const path = '/api/v1/nodes/node-1/proxy/run/default/steady/main';
    expect(cluster.ask('POST', path, 'cmd=hostname', 'application/x-www-form-urlencoded').body).toBe('steady\n');
    expect(cluster.ask('POST', `${path}?cmd=hostname`).body).toBe('steady\n');
    expect(cluster.ask('POST', `${path}?cmd=nope`).status).toBe(500);
  });

  it('denies requests of the API server without the RBAC permission, with the real message', () => {
    const log = '/api/v1/namespaces/default/pods/steady/log';
    expect(cluster.ask('GET', log).status).toBe(200);
    cluster.ask('DELETE', '/apis/rbac.authorization.k8s.io/v1/clusterrolebindings/kubeadm:apiserver-kubelet-client');
    cluster.run(400);
    expect(cluster.ask('GET', log).body).toMatchObject({
      reason: 'Forbidden',
      message:
        'Forbidden (user=kube-apiserver-kubelet-client, verb=get, resource=nodes, subresource(s)=[proxy])\n ( pods/log steady)',
    });
    const exec = cluster.ask('POST', '/api/v1/namespaces/default/pods/steady/exec', { command: ['hostname'] });
    expect(exec).toMatchObject({
      status: 403,
      body: 'Forbidden (user=kube-apiserver-kubelet-client, verb=create, resource=nodes, subresource(s)=[proxy])\n',
    });
  });
});

describe('the scheduler', () => {
  const cluster = testCluster();

  it("uses its pod's name as leader identity if it runs in the pod network", () => {
    const args = ['--kubeconfig=/etc/kubernetes/scheduler.conf', '--leader-elect-resource-name=second'];
    const container = {
      image: 'registry.k8s.io/kube-scheduler:v1.36.2',
      command: ['kube-scheduler', ...args],
      volumeMounts: [{ name: 'config', mountPath: '/etc/kubernetes', readOnly: true }],
    };
    const volumes = [{ name: 'config', hostPath: { path: '/etc/kubernetes' } }];
    cluster.create(simplePod('second', container, { nodeName: 'cp-1', volumes }));
    cluster.run(10);
    const lease = cluster.ask('GET', '/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/second').body;
    expect(lease).toMatchObject({ spec: { holderIdentity: expect.stringMatching(/^second_/) } });
  });
});

describe('a volume on the node', () => {
  const cluster = testCluster();
  const mount = { volumeMounts: [{ name: 'data', mountPath: '/data' }] };

  it('of type local is mounted once its directory exists', () => {
    const node = { key: 'kubernetes.io/hostname', operator: 'In', values: ['node-1'] };
    const size = { storage: '1Gi' };
    cluster.ask('POST', '/api/v1/persistentvolumes', {
      apiVersion: 'v1',
      kind: 'PersistentVolume',
      metadata: { name: 'disk-1' },
      spec: {
        capacity: size,
        accessModes: ['ReadWriteOnce'],
        storageClassName: 'local',
        local: { path: '/mnt/disks/ssd1' },
        nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions: [node] }] } },
      },
    });
    cluster.create({
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: { name: 'data' },
      spec: { accessModes: ['ReadWriteOnce'], storageClassName: 'local', resources: { requests: size } },
    });
    const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }];
    cluster.create(simplePod('db', mount, { volumes }));
    cluster.run(20);
    expect(first(cluster, 'db')?.state).toEqual({ waiting: { reason: 'ContainerCreating' } });
    expect(cluster.events('db')).toContain(
      'FailedMount: MountVolume.NewMounter initialization failed for volume "disk-1" : path "/mnt/disks/ssd1" does not exist',
    );
    cluster.world.inject({ type: 'write-file', host: 'node-1', path: '/mnt/disks/ssd1/.keep', content: '' });
    cluster.run(40);
    expect(first(cluster, 'db')).toMatchObject({ ready: true });
  });

  it('of type hostPath is checked against its type', () => {
    const problem = (type: string, path: string) => {
      const name = type.toLowerCase();
      cluster.create(simplePod(name, mount, { ...onNode, volumes: [{ name: 'data', hostPath: { path, type } }] }));
      cluster.run(5);
      return cluster
        .events(name)
        .find((text) => text.startsWith('FailedMount'))
        ?.replace(/^.*? : /, '');
    };
    expect(problem('Directory', '/nope')).toBe('hostPath type check failed: /nope is not a directory');
    expect(problem('File', '/etc')).toBe('hostPath type check failed: /etc is not a file');
    expect(problem('Socket', '/etc/hostname')).toBe('hostPath type check failed: /etc/hostname is not a socket file');
    expect(problem('FileOrCreate', '/no/such/file')).toBe('open /no/such/file: no such file or directory');
    expect(problem('DirectoryOrCreate', '/no/such')).toBeUndefined();
  });
});

describe('a full disk', () => {
  const cluster = testCluster();

  it('evicts the pod that filled it, not the newest one', () => {
    const big = ['sh', '-c', 'dd if=/dev/zero of=/big bs=1G count=55; sleep 1000'];
    cluster.create(simplePod('writer', { image: 'busybox', command: big }, onNode));
    cluster.run(1);
    cluster.create(simplePod('newer', {}, onNode));
    cluster.run(150);
    expect(cluster.pod('writer')?.status).toMatchObject({
      phase: 'Failed',
      reason: 'Evicted',
      message: expect.stringMatching(
        /^The node was low on resource: ephemeral-storage\. Threshold quantity: \d+, available: \d+Ki\. Container main was using \d+\w?i?, request is 0, has larger consumption of ephemeral-storage\. $/,
      ),
    });
    expect(cluster.pod('newer')?.status?.phase).toBe('Running');
  });

  it('reports DiskPressure below 15 % of free space, because the images are on the same disk', () => {
    const { world, run, node } = testCluster();
    const host = world.kernel.state.hosts.get('node-1')!;
    const pressureWithFree = (share: number) => {
      host.smallDisks.clear();
      host.smallDisks.set('/', diskSpace(host, '/').usedBytes / (1 - share));
      run(25);
      return node('node-1').status?.conditions?.find(({ type }) => type === 'DiskPressure')?.status;
    };
    expect([0.17, 0.13].map(pressureWithFree)).toEqual(['False', 'True']);
  });
});
