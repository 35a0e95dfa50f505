import { describe, expect, it } from 'vitest';
import { oomScoreAdjust } from '../../../../src/sim/k8s/kubelet/containers/oom-score.ts';
import { refusalIn, withRefusal } from '../../../../src/sim/k8s/kubelet/containers/refusals.ts';
import { rootProblem, securityFields } from '../../../../src/sim/k8s/kubelet/containers/security-context.ts';
import { expectedOf } from '../../../../src/sim/k8s/kubelet/containers/stand-in-behaviour.ts';
import { forbiddenSysctl, sysctlValueProblem } from '../../../../src/sim/k8s/kubelet/pods/sysctls.ts';
import { imageNamed, POD_IP } from './fake-runtime.ts';
import { containerOf, GI, LoneKubelet, objectOf, podOf } from './lone-kubelet.ts';

const sysctl = (name: string, value = '1') => ({ securityContext: { sysctls: [{ name, value }] } });

describe('the security context', () => {
  const profile = (type: string) => ({ type, localhostProfile: 'own' });
  const ofPod = (securityContext: object) => ({ securityContext });

  // biome-ignore format: one line for each case
  it.each<[object, object, object, boolean?]>([
    [{}, {}, {}],
    [{ privileged: false, allowPrivilegeEscalation: true, readOnlyRootFilesystem: false, procMount: 'Default' }, { hostUsers: true }, {}],
    [{ runAsUser: 0 }, ofPod({ runAsUser: 5, runAsGroup: 6 }), { user: { uid: 0, gid: 6, groups: [] } }],
    [{}, ofPod({ fsGroup: 7, supplementalGroups: [8] }), { user: { groups: [8, 7] } }],
    [{}, ofPod({ supplementalGroups: [8] }), { user: { groups: [8] } }],
    [{ runAsGroup: 6 }, {}, { user: { gid: 6, groups: [] } }],
    [{}, ofPod({ supplementalGroupsPolicy: 'Strict' }), { user: { groups: [], isStrict: true } }],
    [{ readOnlyRootFilesystem: true, allowPrivilegeEscalation: false }, {}, { readOnlyRoot: true, security: { noNewPrivs: true } }],
    [{ capabilities: { add: ['NET_ADMIN'], drop: ['ALL'] } }, {}, { security: { addCapabilities: ['NET_ADMIN'], dropCapabilities: ['ALL'] } }],
    [{ procMount: 'Unmasked' }, { hostUsers: false }, { security: { isProcUnmasked: true, firstHostUser: expect.any(Number) } }],
    [{}, {}, { security: { hasDefaultSeccomp: true } }, true],
    [{ seccompProfile: profile('Unconfined') }, ofPod({ seccompProfile: profile('Localhost') }), {}, true],
    [{}, ofPod({ seccompProfile: profile('Localhost') }), { seccompProfile: '/var/lib/kubelet/seccomp/own' }],
    [{ privileged: true, seccompProfile: profile('Localhost') }, {}, { security: { privileged: true } }],
    [{ privileged: true }, {}, { security: { privileged: true } }, true],
    [{ appArmorProfile: profile('Unconfined') }, {}, { security: { appArmorProfile: 'unconfined' } }],
    [{}, ofPod({ appArmorProfile: profile('Localhost') }), { security: { appArmorProfile: 'own' } }],
    [{ appArmorProfile: profile('RuntimeDefault') }, {}, {}],
    [{}, { hostNetwork: true }, { security: { guardsPorts: true, guardsPings: true } }],
    [{}, sysctl('net/ipv4/ip_unprivileged_port_start'), { security: { guardsPorts: true, sysctls: { 'net.ipv4.ip_unprivileged_port_start': '1' } } }],
    [{}, sysctl('net.ipv4.ping_group_range', '1 0'), { security: { guardsPings: true, sysctls: { 'net.ipv4.ping_group_range': '1 0' } } }],
  ])('%j in the pod %j gives the runtime %j', (securityContext, spec, expected, hasSeccompDefault = false) => {
    const pod = podOf('web', { securityContext }, spec);
    expect(securityFields(pod, pod.spec.containers[0]!, hasSeccompDefault, [])).toStrictEqual(expected);
  });

  // biome-ignore format: one line for each case
  it.each([
    [{}, '', 'container has runAsNonRoot and image will run as root'], [{}, '0', 'container has runAsNonRoot and image will run as root'],
    [{}, 'www', 'container has runAsNonRoot and image has non-numeric user (www), cannot verify user is non-root'],
    [{ runAsUser: 0 }, '101', "container's runAsUser breaks non-root policy"],
    [{}, '101', undefined], [{ runAsUser: 1 }, '', undefined], [{ runAsNonRoot: false }, '', undefined],
  ])('with runAsNonRoot checks %j against the image user %j', (securityContext, user, problem) => {
    const pod = podOf('web', { securityContext }, ofPod({ runAsNonRoot: true }));
    expect(rootProblem(pod, pod.spec.containers[0]!, imageNamed('app', { user }))).toBe(
      problem && `${problem} (pod: "web_default(web)", container: web)`,
    );
  });
});

// biome-ignore format: one line for each case
it.each([
  ['net.ipv4.tcp_syncookies', [], false, undefined], ['kernel.msgmax', [], false, 'not allowlisted'],
  ['kernel.msgmax', ['net.*', 'kernel.msg*'], false, undefined], ['kernel.msgmax', ['kernel.msgmax'], false, undefined],
  ['kernel.msgmax', ['kernel.msgmaz', 'net.*'], false, 'not allowlisted'],
  ['kernel.msgmax', ['kernel.*'], true, 'not allowed with host IPC enabled'], ['net.ipv4.tcp_syncookies', [], true, undefined],
])('the sysctl %s, with %j allowed and hostIPC %s, is refused as: %s', (name, allowed, hostIPC, why) => {
  expect(forbiddenSysctl(podOf('web', {}, { ...sysctl(name), hostIPC }), allowed)).toBe(why && `forbidden sysctl: "${name}" ${why}`);
});

it.each([
  ['net.ipv4.ping_group_range', '0 100', false],
  ['net.ipv4.ping_group_range', '0-100', true],
  ['net.core.somaxconn', 'many', true],
  ['kernel.domainname', 'many', false],
])('the sysctl %s=%s lacks its numbers: %s', (name, value, isWrong) => {
  expect(sysctlValueProblem(podOf('web', {}, sysctl(name, value))) !== undefined).toBe(isWrong);
});

describe('the OOM score on a node with 1000 GiB', () => {
  const requests = (memory: string) => ({ resources: { requests: { memory } } });
  const all = { cpu: '1', memory: '1Gi' };
  const beside = (own: object) => ({
    containers: [containerOf('a', requests('300Gi')), containerOf('b', requests('200Gi'))],
    initContainers: [containerOf('first', own)],
  });

  // biome-ignore format: one line for each case
  it.each([
    ['a Guaranteed pod', { resources: { requests: all, limits: all } }, {}, -997],
    ['a node-critical pod', {}, { priorityClassName: 'system-node-critical' }, -997],
    ['a BestEffort pod', {}, {}, 1_000],
    ['a Burstable pod', requests('100Gi'), {}, 900], ['a tiny request', requests('1Mi'), {}, 999], ['the whole node', requests('1000Gi'), {}, 3],
    ['an init container', {}, beside(requests('100Gi')), 900],
    ['a small sidecar', {}, beside({ ...requests('100Gi'), restartPolicy: 'Always' }), 800],
    ['a share of what only the pod requests', {}, { ...beside(requests('100Gi')), ...requests('800Gi') }, 800],
  ])('of %s', (_, container, spec, score) => {
    const pod = podOf('web', container, spec);
    expect(oomScoreAdjust(pod, (pod.spec.initContainers ?? pod.spec.containers)[0]!, 1_000 * GI)).toBe(score);
  });
});

describe('the sandbox of a pod', () => {
  const config = { clusterDomain: 'cluster.local' };
  const hosts = (node: LoneKubelet) => node.read('/var/lib/kubelet/pods/web/etc-hosts')!;
  const LONG = 'db.sub.default.svc.cluster.local';

  it.each([
    [{}, 'web', 'web'],
    [{ hostname: 'db', subdomain: 'sub' }, 'db', `${LONG}\tdb`],
    [{ hostname: 'db', subdomain: 'sub', setHostnameAsFQDN: true }, LONG, `${LONG}\tdb`],
    [{ hostnameOverride: 'own', subdomain: 'sub' }, 'own', 'own'],
    [{ hostname: `${'a'.repeat(62)}-b` }, 'a'.repeat(62), 'a'.repeat(62)],
  ])('with %j has its host name, also in /etc/hosts', (spec, hostname, names) => {
    const node = new LoneKubelet({ config }).start({}, spec);
    expect(node.calls('RunPodSandbox')[0]?.config.hostname).toBe(hostname);
    expect(hosts(node).split('\n').slice(-2)).toEqual([`${POD_IP}\t${names}`, '']);
  });

  it("shares the node's namespaces and host names only on demand", () => {
    const node = new LoneKubelet({ files: { '/etc/hosts': '10.0.0.2 node\n' } });
    const hostAliases = [{ ip: '192.0.2.5', hostnames: ['a', 'b'] }];
    node.put(podOf('plain'), podOf('shared', {}, { shareProcessNamespace: true }));
    node.start({ tty: true, stdin: true }, { hostNetwork: true, hostPID: true, hostIPC: true, hostAliases });
    const [plain, , host] = node.calls('RunPodSandbox').map((call) => call.config);
    expect(host).toMatchObject({ hostname: 'node', hostNetwork: true, hostPid: true, hostIpc: true });
    expect([plain?.hostNetwork, plain?.hostPid, plain?.hostIpc]).toEqual([false, undefined, undefined]);
    expect(hosts(node)).toBe(
      '# Kubernetes-managed hosts file (host network).\n10.0.0.2 node\n\n# Entries added by HostAliases.\n192.0.2.5\ta\tb\n',
    );
    const shown = (name: string) => {
      const { pids, stdin, tty, mounts } = node.container(name).config;
      return [pids, stdin, tty, mounts.map(({ containerPath }) => containerPath).join(' ')];
    };
    expect(shown('plain')).toEqual([undefined, false, undefined, '/etc/hosts /dev/termination-log']);
    expect(shown('web')).toEqual(['NODE', true, true, '/etc/hosts /dev/shm /dev/termination-log']);
    expect(shown('shared')[0]).toBe('POD');
  });

  const fqdn = (length: number) => ({ hostname: 'a'.repeat(length - 30), subdomain: 'sub', setHostnameAsFQDN: true });
  // biome-ignore format: one line for each case
  it.each<[object, object, string?]>([
    [fqdn(64), {}], [fqdn(65), {}, 'is too long (64 characters is the max, 65 characters requested)'],
    [{ runtimeClassName: 'none' }, {}, 'Failed to create pod sandbox: RuntimeClass "none" not found'],
    [{}, { resolvConf: '/none' }, 'Failed to create pod sandbox: open /none: no such file or directory'], [{}, { resolvConf: '' }],
    [sysctl('net.ipv4.tcp_syncookies', 'yes'), {}, 'this sysctl takes numbers'],
    [{ resourceClaims: [{ name: 'gpu', resourceClaimName: 'gpu' }] }, {}, 'FailedPrepareDynamicResources'],
  ])('with %j and the settings %j fails with: %s', (spec, own, problem) => {
    const node = new LoneKubelet({ config: { ...config, ...own } }).start({}, spec);
    expect(node.warnings()).toEqual(problem ? [expect.stringContaining(problem)] : []);
    expect(node.running()).toEqual(problem ? [] : ['web']);
  });

  it('gets the handler of a RuntimeClass that is created later', () => {
    const node = new LoneKubelet().start({}, { runtimeClassName: 'safe' });
    node.put(objectOf('RuntimeClass', 'safe', { handler: 'runsc' })).run(30);
    expect(node.calls('RunPodSandbox')).toMatchObject([{ config: { runtimeHandler: 'runsc' } }]);
  });
});

it('expands variables in the command and the arguments, and checks the user of the image', () => {
  const env = [{ name: 'IP', valueFrom: { fieldRef: { fieldPath: 'status.podIP' } } }];
  const node = new LoneKubelet({ prepare: ({ runtime }) => runtime.images.push(imageNamed('safe:1', { user: '7' })) });
  const securityContext = { runAsNonRoot: true };
  const own = { command: ['run', '$(IP)'], args: ['$(IP)/$(NO)'], workingDir: '/srv', image: 'safe:1' };
  node.put(podOf('root', { securityContext })).start({ env, securityContext, terminationMessagePath: '/end', ...own });
  expect(node.container().config).toMatchObject({ ...own, command: ['run', POD_IP], args: [`${POD_IP}/$(NO)`] });
  expect(node.container().config.mounts.at(-1)?.containerPath).toBe('/end');
  expect(node.summary('root')).toBe('Pending root=CreateContainerConfigError');
});

describe('a program that is not simulated', () => {
  const ports = [
    { containerPort: 80, name: 'http' },
    { containerPort: 53, protocol: 'UDP' },
  ];
  const probes = {
    startupProbe: { httpGet: { port: 'http' } },
    readinessProbe: { tcpSocket: { port: 81 } },
    livenessProbe: { grpc: { port: 82 } },
  };

  it.each([
    [{ ports, ...probes }, 'main', 'ReplicaSet', { ports: [80, 81, 82], ends: undefined }],
    [{}, 'init', 'ReplicaSet', { ports: [], ends: 'init' }],
    [{}, 'main', 'Job', { ports: [], ends: 'job' }],
    [{ readinessProbe: { tcpSocket: { port: 'none' } } }, 'sidecar', 'Job', undefined],
  ] as const)(
    'serves the ports of %j, and ends only where a %s container of a %s must',
    (container, kind, owner, expected) => {
      const pod = podOf('web', container, {}, { ownerReferences: [{ kind: 'Other' }, { kind: owner }] });
      expect(expectedOf(pod, pod.spec.containers[0]!, kind).expected).toEqual(expected);
    },
  );

  it('is named in one event, not for each restart', () => {
    const node = new LoneKubelet().start();
    const mark = () =>
      node.act((io) => node.runtime.change(io, node.container().id, { notSimulated: 'not simulated: x' }));
    for (const exitCode of [1, 1]) {
      mark();
      node.run(1.5).exit('web', exitCode);
    }
    expect(node.events('NotSimulated')).toEqual(['not simulated: x']);
  });

  it('has its last refusal repeated, but no mere notice', () => {
    const output = 'sh: not simulated: a\nsh: not simulated: b\nnot simulated: c. A stand-in runs\nbye';
    expect([refusalIn(output), withRefusal('failed', output)]).toEqual([
      'not simulated: b',
      'failed (not simulated: b)',
    ]);
  });
});
