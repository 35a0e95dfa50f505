/** Pod Security applies the checks of the version that a namespace or the API server's configuration names. */
import { describe, expect, it } from 'vitest';
import { createCluster } from '../../../../src/host/library/create-cluster.lazy.ts';
import { type Level, violations } from '../../../../src/sim/k8s/api/pods/pod-security-checks.ts';
import type { PodSpec } from '../../../../src/sim/k8s/api/types.ts';

const HARDENED = {
  allowPrivilegeEscalation: false,
  capabilities: { drop: ['ALL'] },
  runAsNonRoot: true,
  seccompProfile: { type: 'RuntimeDefault' },
};
/** A pod that passes every check, except for these changes. */
const pod = (context: object = {}, spec: object = {}, container: object = {}): PodSpec => ({
  containers: [{ name: 'a', image: 'nginx', securityContext: { ...HARDENED, ...context }, ...container }],
  ...spec,
});
const withSysctl = (name: string) => pod({}, { securityContext: { sysctls: [{ name, value: '1' }] } });
const withProbeHost = pod({}, {}, { readinessProbe: { httpGet: { host: 'localhost', port: 80 } } });
const reasons = (spec: PodSpec, level: Level, version: string, annotations = {}) =>
  violations({ annotations, spec }, { level, version }).map(({ reason }) => reason);

describe('a check', () => {
  it.each<[string, Level, number, PodSpec]>([
    ['allowPrivilegeEscalation != false', 'restricted', 8, pod({ allowPrivilegeEscalation: true })],
    ['seccompProfile', 'baseline', 19, pod({ seccompProfile: { type: 'Unconfined' } })],
    ['seccompProfile', 'restricted', 19, pod({ seccompProfile: undefined })],
    ['unrestricted capabilities', 'restricted', 22, pod({ capabilities: { add: ['CHOWN'] } })],
    ['runAsUser=0', 'restricted', 23, pod({ runAsUser: 0 })],
    ['probe or lifecycle host', 'baseline', 34, withProbeHost],
    ['probe or lifecycle host', 'restricted', 34, withProbeHost],
  ])('%s is part of %s from v1.%i on', (reason, level, minor, spec) => {
    const versions = [`v1.${minor - 1}`, `v1.${minor}`, 'v1.99', 'latest'];
    expect(versions.map((version) => reasons(spec, level, version))).toEqual([[], [reason], [reason], [reason]]);
  });

  const windows = { os: { name: 'windows' } };
  const ownUsers = { hostUsers: false };
  it.each<[string, Level, number, PodSpec]>([
    ['allowPrivilegeEscalation != false', 'restricted', 25, pod({ allowPrivilegeEscalation: undefined }, windows)],
    ['unrestricted capabilities', 'restricted', 25, pod({ capabilities: undefined }, windows)],
    ['seccompProfile', 'restricted', 25, pod({ seccompProfile: undefined }, windows)],
    ['forbidden sysctls', 'baseline', 27, withSysctl('net.ipv4.ip_local_reserved_ports')],
    ['forbidden sysctls', 'baseline', 29, withSysctl('net.ipv4.tcp_keepalive_time')],
    ['seLinuxOptions', 'baseline', 31, pod({ seLinuxOptions: { type: 'container_engine_t' } })],
    ['forbidden sysctls', 'restricted', 32, withSysctl('net.ipv4.tcp_rmem')],
    ['procMount', 'baseline', 35, pod({ procMount: 'Unmasked' }, ownUsers)],
    ['runAsNonRoot != true', 'restricted', 35, pod({ runAsNonRoot: false }, ownUsers)],
    ['runAsUser=0', 'restricted', 35, pod({ runAsUser: 0 }, ownUsers)],
    ['forbidden sysctls', 'baseline', 37, withSysctl('net.ipv4.tcp_notsent_lowat')],
    ['forbidden sysctls', 'restricted', 37, withSysctl('net.ipv4.tcp_slow_start_after_idle')],
  ])('%s of %s allows more from v1.%i on', (reason, level, minor, spec) => {
    const versions = [`v1.${minor - 1}`, `v1.${minor}`, 'latest'];
    expect(versions.map((version) => reasons(spec, level, version))).toEqual([[reason], [], []]);
  });

  it('of baseline holds in restricted until a stricter one replaces it', () => {
    const spec = pod({ capabilities: { add: ['SYS_ADMIN'] }, procMount: 'Unmasked' }, ownUsers);
    expect(['v1.21', 'v1.34', 'v1.35'].map((version) => reasons(spec, 'restricted', version))).toEqual([
      ['non-default capabilities', 'procMount'],
      ['procMount', 'unrestricted capabilities'],
      ['unrestricted capabilities', 'procMount'],
    ]);
  });

  it('reads the seccomp annotations before v1.19', () => {
    const annotations = { 'container.seccomp.security.alpha.kubernetes.io/a': 'unconfined' };
    expect(reasons(pod(), 'baseline', 'v1.18', annotations)).toEqual(['seccompProfile']);
    expect(reasons(pod(), 'baseline', 'v1.19', annotations)).toEqual([]);
  });

  it('refuses Windows host processes', () => {
    expect(reasons(pod({ windowsOptions: { hostProcess: true } }), 'baseline', 'v1.0')).toEqual(['hostProcess']);
  });
});

it('each mode has its own version, from a label or from the configuration', async () => {
  const cluster = await createCluster();
  const settings = {
    apiVersion: 'apiserver.config.k8s.io/v1',
    kind: 'AdmissionConfiguration',
    plugins: [
      {
        name: 'PodSecurity',
        configuration: {
          apiVersion: 'pod-security.admission.config.k8s.io/v1',
          kind: 'PodSecurityConfiguration',
          defaults: { enforce: 'baseline', 'enforce-version': 'v1.33', warn: 'baseline', 'warn-version': 'v1.34' },
          exemptions: { namespaces: ['kube-system'] },
        },
      },
    ],
  };
  await cluster.run(`
    echo '${JSON.stringify(settings)}' | ssh cp-1 tee /etc/kubernetes/pki/pss.yaml
    ssh cp-1 "sed -i 's|^    - kube-apiserver$|&\\n    - --admission-control-config-file=/etc/kubernetes/pki/pss.yaml|' /etc/kubernetes/manifests/kube-apiserver.yaml"
    sleep 60`);
  const apply = (name: string) =>
    cluster.apply({ apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec: withProbeHost });
  const label = async (namespace: string, text: string) =>
    (await cluster.run(`kubectl label namespace ${namespace} pod-security.kubernetes.io/${text}; sleep 1`)).stderr;

  expect((await apply('a')).warnings).toEqual([expect.stringContaining('would violate PodSecurity "baseline:v1.34"')]);
  await label('default', 'warn-version=v1.33');
  expect((await apply('b')).warnings).toEqual([]);
  expect(await label('default', 'enforce-version=v1.34')).toContain('a (and 1 other pod): probe or lifecycle host');
  await expect(apply('c')).rejects.toThrow('violates PodSecurity "baseline:v1.34": probe or lifecycle host');
  expect(await label('kube-system', 'enforce=restricted')).toContain(
    'is exempt from Pod Security, and the policy (enforce=restricted:v1.33) will be ignored',
  );
  await cluster.close();
});
