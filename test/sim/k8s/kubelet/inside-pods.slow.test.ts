/** What programs in a pod see: the network, their files and their own names. Each case is a pod that prints its findings. */
import { describe, expect, it } from 'vitest';
import { simplePod, testCluster } from './cluster.ts';

const AGNHOST = 'registry.k8s.io/e2e-test-images/agnhost:2.63.0';
const cluster = testCluster();
let pods = 0;

function start(container: object, spec: object = {}): string {
  const name = `p${++pods}`;
  cluster.create(
    simplePod(name, { image: AGNHOST, ...container }, { nodeName: 'node-1', restartPolicy: 'Never', ...spec }),
  );
  cluster.run(15);
  return name;
}

const statusOf = (name: string) => cluster.pod(name)?.status?.containerStatuses?.[0]?.state;
const logOf = (name: string) => cluster.ask('GET', `/api/v1/namespaces/default/pods/${name}/log`).body;
const addressOf = (container: object) => cluster.pod(start(container))?.status?.podIP;
const script = (text: string, container: object = {}, spec: object = {}) =>
  start({ command: ['/bin/sh', '-c', text], ...container }, spec);
const output = (text: string, container: object = {}, spec: object = {}) => logOf(script(text, container, spec));

describe('the network', () => {
  it('keeps the ports of TCP and UDP apart', () => {
    const ip = addressOf({ args: ['netexec'] });
    expect(output(`echo echo hi | nc -u -w 1 ${ip} 8081; echo " $?"; echo echo hi | nc -u -w 1 ${ip} 8080`)).toBe(
      'hi 0\n',
    );
    expect(output(`for p in 8080 8081; do nc -z ${ip} $p; echo tcp $?; nc -zu -w 1 ${ip} $p; echo udp $?; done`)).toBe(
      'tcp 0\nudp 1\ntcp 1\nudp 0\n',
    );
  });

  it('has web servers that answer 400 to a line that is no request', () => {
    for (const ip of [addressOf({ args: ['test-webserver'] }), addressOf({ image: 'nginx:1.27' })])
      expect(output(`echo hi | nc -t -w 2 ${ip} 80 | head -1`)).toBe('HTTP/1.1 400 Bad Request\r\n');
  });

  it('has a name server for both protocols', () => {
    expect(output('for p in tcp notcp; do dig +$p +short +search kubernetes; done')).toBe('10.96.0.1\n10.96.0.1\n');
  });

  it('asks the next name server if the first does not answer', () => {
    const dns = { dnsPolicy: 'None', dnsConfig: { nameservers: ['192.168.56.21', '10.96.0.10'] } };
    expect(output('dig +short kubernetes.default.svc.cluster.local', {}, dns)).toBe('10.96.0.1\n');
  });

  it('gives each address of a node its own host ports', () => {
    const phase = (hostIP: string) =>
      cluster.pod(start({ args: ['netexec'], ports: [{ containerPort: 8080, hostPort: 4000, hostIP }] }))?.status
        ?.phase;
    expect(['127.0.0.1', '192.168.56.21', '0.0.0.0'].map(phase)).toEqual(['Running', 'Running', 'Failed']);
  });

  it('lets nettest count who has posted to it', () => {
    const ip = addressOf({ args: ['nettest'] });
    const read = output(`curl -so /dev/null -d '{"Source":"me"}' ${ip}:8080/write; curl -s ${ip}:8080/read`);
    expect(JSON.parse(String(read)).Received).toEqual({ me: 1 });
  });

  it("lets a pod verify a token with the issuer's published keys", () => {
    const volumes = [{ name: 't', projected: { sources: [{ serviceAccountToken: { path: 't', audience: 'shop' } }] } }];
    const verify = (audience: string) => {
      const args = ['test-service-account-issuer-discovery', '--token-path=/t/t', `--audience=${audience}`];
      return logOf(start({ args, volumeMounts: [{ name: 't', mountPath: '/t' }] }, { volumes }));
    };
    expect(verify('shop')).toContain('OK: Validated signature on JWT');
    expect(verify('bank')).toContain('oidc: expected audience "bank" got ["shop"]');
  });
});

describe('a container', () => {
  it('knows the name by which its program was called', () => {
    expect(output('echo $0; echo a > /x', { securityContext: { readOnlyRootFilesystem: true } })).toBe(
      "/bin/sh\n/bin/sh: can't create /x: Read-only file system\n",
    );
    expect(logOf(start({ command: ['/agnhost-2', 'entrypoint-tester'] }))).toBe('[/agnhost-2 entrypoint-tester]\n');
  });

  it('lists its mounts by type', () => {
    expect(output('mount -t cgroup2')).toMatch(/^cgroup on \/sys\/fs\/cgroup type cgroup2 \(ro,.*\)\n$/);
  });

  it('is the more likely to be killed for memory, the less it requests', () => {
    const score = (resources: object) => output('cat /proc/1/oom_score_adj', { resources });
    const sizes = [{}, { requests: { memory: '1Gi' } }, { limits: { cpu: '100m', memory: '64Mi' } }];
    expect(sizes.map(score)).toEqual(['1000\n', '875\n', '-997\n']);
  });

  it('runs a setuid program as root, unless privilege escalation is forbidden', () => {
    const image = 'registry.k8s.io/e2e-test-images/nonewprivs:1.4';
    const run = (allowPrivilegeEscalation: boolean) =>
      logOf(start({ image, securityContext: { runAsUser: 7, allowPrivilegeEscalation } }));
    expect([run(true), run(false)]).toEqual(['Effective uid: 0\n', 'Effective uid: 7\n']);
  });

  it('leaves a termination message as any user, or by the end of its log', () => {
    const written = script('echo -n bye > /dev/last', {
      terminationMessagePath: '/dev/last',
      securityContext: { runAsUser: 7 },
    });
    const logged = script('echo -n bye; exit 1', { terminationMessagePolicy: 'FallbackToLogsOnError' });
    for (const name of [written, logged]) expect(statusOf(name)?.terminated?.message).toBe('bye');
  });

  it.each([
    ['..', "unable to provision SubPath `..`: must not contain '..'"],
    ['/etc', 'error SubPath `/etc` must not be an absolute path'],
    ['', 'missing value for D'],
  ])('is not created if its subPathExpr expands to "%s"', (value, message) => {
    const container = {
      env: [{ name: 'D', value }],
      volumeMounts: [{ name: 'v', mountPath: '/v', subPathExpr: '$(D)' }],
    };
    const name = start(container, { volumes: [{ name: 'v', emptyDir: {} }] });
    expect(statusOf(name)?.waiting).toEqual({ reason: 'CreateContainerConfigError', message });
  });

  it('is not created if its subPath is a link to the outside of the volume', () => {
    const volumeMounts = [{ name: 'v', mountPath: '/v' }];
    const initContainers = [{ name: 'link', image: AGNHOST, command: ['ln', '-s', '/etc', '/v/l'], volumeMounts }];
    const name = start(
      { volumeMounts: [{ ...volumeMounts[0], subPath: 'l' }] },
      { initContainers, volumes: [{ name: 'v', emptyDir: {} }] },
    );
    cluster.run(15);
    expect(statusOf(name)?.waiting?.message).toBe('failed to prepare subPath for volumeMount "v" of container "main"');
  });

  it('has 64 MiB in /dev/shm, which it shares with its pod', () => {
    const initContainers = [{ name: 'first', image: AGNHOST, command: ['sh', '-c', 'echo hi > /dev/shm/x'] }];
    const securityContext = { runAsUser: 7, readOnlyRootFilesystem: true };
    const text =
      'cat /dev/shm/x; for n in 60 70; do dd if=/dev/zero of=/dev/shm/y bs=1M count=$n 2>/dev/null; echo $?; done';
    expect(output(text, { securityContext }, { initContainers })).toBe('hi\n0\n1\n');
  });

  it("has the primary group that the image's /etc/passwd gives its user", () => {
    expect([1000, 7].map((runAsUser) => output('id -g', { securityContext: { runAsUser } }))).toEqual([
      '1000\n',
      '0\n',
    ]);
  });

  it('has the limits of its pod, or else what the node can allocate', () => {
    const env = ['memory', 'ephemeral-storage'].map((name, at) => ({
      name: `L${at}`,
      valueFrom: { resourceFieldRef: { resource: `limits.${name}` } },
    }));
    const disk = cluster.node('node-1').status?.allocatable?.['ephemeral-storage'];
    expect(
      output('echo $L0 $L1; cat /sys/fs/cgroup/memory.max', { env }, { resources: { limits: { memory: '64Mi' } } }),
    ).toBe(`67108864 ${disk}\n67108864\n`);
  });

  it('finds its names in /etc/hosts', () => {
    expect(
      output('tail -1 /etc/hosts | cut -f2-', {}, { hostname: 'a', subdomain: 'b', hostnameOverride: 'c.d' }),
    ).toBe('c.d\n');
    const hostAliases = [{ ip: '10.1.2.3', hostnames: ['shop'] }];
    expect(output('tail -1 /etc/hosts', {}, { hostNetwork: true, hostAliases })).toBe('10.1.2.3\tshop\n');
  });

  it('reads the binary data of a ConfigMap', () => {
    cluster.create({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'bytes' }, binaryData: { x: '/v8A' } });
    const volumes = [{ name: 'v', configMap: { name: 'bytes' } }];
    expect(output('xxd -p /v/x', { volumeMounts: [{ name: 'v', mountPath: '/v' }] }, { volumes })).toBe('feff00\n');
  });
});

describe('the kubelet', () => {
  it('rejects a pod for another operating system', () => {
    expect(cluster.pod(start({}, { os: { name: 'windows' } }))?.status?.reason).toBe('PodOSNotSupported');
  });

  it('cannot give a pod a host name of more than 64 characters', () => {
    const name = start({}, { hostname: 'x'.repeat(40), subdomain: 'b', setHostnameAsFQDN: true });
    expect(cluster.events(name)).toContainEqual(
      expect.stringMatching(/^FailedCreatePodSandBox: .* is too long \(64 .* 68 /),
    );
  });

  it("follows a probe's redirects on the same host only", () => {
    const probed = (path: string) => {
      const name = start({ args: ['netexec'], readinessProbe: { httpGet: { port: 8080, path }, periodSeconds: 2 } });
      const warnings = cluster.events(name).filter((text) => text.includes(' probe '));
      return [cluster.pod(name)?.status?.containerStatuses?.[0]?.ready, warnings.at(-1)?.split(', ')[0]];
    };
    expect(probed('redirect?location=/healthz')).toEqual([true, undefined]);
    expect(probed('/redirect?location=/echo%3Fcode=500')).toEqual([
      false,
      'Unhealthy: Readiness probe failed: HTTP probe failed with statuscode: 500',
    ]);
    expect(probed('/redirect?location=http://shop.example/')).toEqual([
      true,
      'ProbeWarning: Readiness probe warning: Probe terminated redirects',
    ]);
  });

  it('does not lower a memory limit below what is in use', () => {
    const sized = (memory: string) => ({ requests: { memory: '1Mi' }, limits: { memory } });
    const name = start({ resources: sized('100Mi') });
    const resize = (memory: string) => {
      const patch = { spec: { containers: [{ name: 'main', resources: sized(memory) }] } };
      cluster.ask(
        'PATCH',
        `/api/v1/namespaces/default/pods/${name}/resize`,
        patch,
        'application/strategic-merge-patch+json',
      );
      cluster.run(2);
      const { conditions, containerStatuses } = cluster.pod(name)?.status ?? {};
      return [
        conditions?.find(({ type }) => type === 'PodResizeInProgress')?.reason,
        containerStatuses?.[0]?.['resources'],
      ];
    };
    expect(resize('8Mi')).toEqual(['Error', sized('100Mi')]);
    expect(resize('50Mi')).toEqual([undefined, sized('50Mi')]);
  });

  it('does not publish a --node-ip that its machine lacks', () => {
    const { world, run, node } = testCluster();
    const content = 'KUBELET_EXTRA_ARGS=--node-ip=192.168.56.99\n';
    world.inject({ type: 'write-file', host: 'node-1', path: '/etc/default/kubelet', content });
    world.inject({ type: 'signal', process: 'node-1/kubelet', signal: 'SIGKILL' });
    run(30);
    expect(node('node-1').status?.addresses?.[0]?.address).toBe('192.168.56.21');
    expect(
      world.kernel.state.hosts
        .get('node-1')
        ?.logs.get('kubelet.service')
        ?.map(({ text }) => text)
        .join(),
    ).toContain('failed to validate nodeIP');
  });
});
