/** The API server does not start with wrong flags or files, and says what is wrong. */

import { describe, expect, it } from 'vitest';
import { readAuthorizationConfiguration } from '../../../../src/sim/k8s/apiserver/start/authorization-configuration.ts';
import { parseOptions } from '../../../../src/sim/k8s/apiserver/start/options.ts';
import { KUBERNETES_VERSION } from '../../../../src/sim/lib/versions/releases.ts';
import { flagsWith } from './requests.ts';
import { createWorld } from './world.ts';

const parse = (flags: string) => parseOptions(flagsWith(...flags.split(' ')), '192.168.56.11', KUBERNETES_VERSION);

describe('flags', () => {
  it.each([
    ['--bind-address=cp-1', 'failed to parse IP: "cp-1"'],
    ['--service-node-port-range=2-1', 'end port cannot be less than start port'],
    ['--service-node-port-range=1-65536', 'cannot be greater than 65535'],
    ['--service-node-port-range=1-2+3', 'unable to parse port range'],
    ['--service-node-port-range=1-x', 'parsing "x": invalid syntax'],
    ['--feature-gates=Unheard=true', 'Unheard'],
    ['--service-cluster-ip-range=10.96.0.0', 'service-cluster-ip-range[0] is not a valid cidr'],
    ['--service-cluster-ip-range=10.96.0.0/30', 'must be at least 8 IP addresses'],
    ['--service-cluster-ip-range=10.96.0.0/24,x', 'service-cluster-ip-range[1] is not an ip net'],
    ['--service-cluster-ip-range=10.96.0.0/24,10.97.0.0/24', 'must be of different IP family'],
    ['--service-cluster-ip-range=10.96.0.0/24,fd00::/112,fd01::/112', 'must not contain more than two entries'],
    ['--service-cluster-ip-range=fd00::/112 -advertise-address', 'must match public address family "192.168.56.11"'],
    ['--service-account-max-token-expiration=59m', 'must be between 1 hour and 2^32 seconds'],
    ['--service-account-max-token-expiration=4294967297s', 'must be between 1 hour and 2^32 seconds'],
    ['--request-timeout=-1s', '--request-timeout can not be negative value'],
    ['--encryption-provider-config-automatic-reload=true', 'must be set with --encryption-provider-config'],
    ['--runtime-config=api/ga=false', 'conflicts with --enable-priority-and-fairness=true'],
    ['--runtime-config=api/all=false', 'invalid runtime-config with only api/all=false'],
    ['--runtime-config=batch=false', 'runtime-config invalid key batch'],
    ['--runtime-config=z/v1,a/v1', 'unknown api groups a/v1,z/v1'],
    ['--secure-port=0', 'must be between 1 and 65535'],
    ['--secure-port=65536', 'must be between 1 and 65535'],
    ['--service-account-issuer=a --service-account-issuer=a', '"a" is already specified'],
    ['--service-account-issuer=:a', "contained a ':' but was not a valid URL"],
    ['--service-account-jwks-uri=http://example.com', 'requires https scheme'],
    ['-service-account-signing-key-file', 'should be specified together'],
    ['-service-account-issuer', 'should be specified together'],
    ['-service-account-signing-key-file -service-account-issuer --api-audiences=a', 'should be specified together'],
    ['--authorization-config=/a', 'can not be specified when --authorization-mode'],
    ['--authorization-mode=rbac', '"rbac" is not a valid mode'],
    ['--authorization-mode=ABAC', 'authorization policy file not passed'],
    ['--authorization-mode=Webhook', 'authorization config file not passed'],
    ['--authorization-mode=RBAC,RBAC', 'has mode specified more than once'],
    ['--authorization-policy-file=/p', 'without mode ABAC'],
    ['--authorization-webhook-config-file=/w', 'without mode Webhook'],
    ['--audit-log-path=- --audit-log-mode=fast', 'invalid audit log mode fast'],
    ['--audit-log-path=- --audit-log-format=yaml', 'invalid audit log format yaml'],
    ['--audit-log-path=- --audit-log-maxage=-1', "--audit-log-maxage -1 can't be a negative number"],
    ['--disable-admission-plugins=NodeRestriction', '[NodeRestriction] in enable-admission-plugins and disable-admission-plugins overlapped'],
    ['--kubernetes-service-node-port=-1', 'must be between 0 and 65535'],
    ['--kubernetes-service-node-port=65536', 'must be between 0 and 65535'],
    ['--kubernetes-service-node-port=29999', "30000-32767 doesn't contain 29999"],
    ['--kubernetes-service-node-port=32768', "30000-32767 doesn't contain 32768"],
    ['--apiserver-count=0', 'should be a positive number'],
  ])('%s is refused', (flags, error) => {
    expect(parse(flags)).toMatchObject({ ok: false, error: expect.stringContaining(error) });
  }); // biome-ignore format: a table

  it.each<[string, object]>([
    ['-authorization-mode', { authorizationModes: ['AlwaysAllow'] }],
    ['-authorization-mode --authorization-config=/a', { authorizationConfigFile: '/a' }],
    ['--authorization-mode=Webhook --authorization-webhook-config-file=/w', { authorizationModes: ['Webhook'] }],
    ['-service-cluster-ip-range', { serviceClusterIpRanges: ['10.0.0.0/24'] }],
    ['--service-cluster-ip-range=fd00::/112 --advertise-address=fd01::1', { advertiseAddress: 'fd01::1' }],
    ['--service-cluster-ip-range=fd00::/112 --endpoint-reconciler-type=none', { endpointReconciler: 'none' }],
    ['--service-node-port-range=65000+535 --kubernetes-service-node-port=65535', { nodePorts: { from: 65_000, to: 65_535 } }],
    ['--service-node-port-range=80 --kubernetes-service-node-port=80', { nodePorts: { from: 80, to: 80 } }],
    ['--secure-port=1', { securePort: 1 }],
    ['--secure-port=65535', { securePort: 65_535 }],
    ['--service-account-max-token-expiration=1h', { maxTokenSeconds: 3_600 }],
    ['--service-account-max-token-expiration=4294967296s', { maxTokenSeconds: 2 ** 32 }],
    ['--service-account-jwks-uri=https://example.com', { jwksUri: 'https://example.com' }],
    ['--runtime-config=api/all=false,v1=true --enable-priority-and-fairness=false', { fairness: false }],
    ['--runtime-config=api/legacy=false', { runtimeConfig: new Map() }],
  ])('%s is accepted', (flags, options) => {
    expect(parse(flags)).toMatchObject({ ok: true, options });
  }); // biome-ignore format: a table
});

describe('files', () => {
  const PKI = '/etc/kubernetes/pki';
  const LOST = 'open /lost: no such file or directory';
  const lost = (flag: string): [string, string] => [`--${flag}=/lost`, LOST];

  it.each([
    ...[
      'tls-cert-file',
      'tls-private-key-file',
      'service-account-signing-key-file',
      'requestheader-client-ca-file',
    ].map(lost),
    ...['etcd-cafile', 'etcd-certfile', 'etcd-keyfile', 'proxy-client-cert-file', 'kubelet-client-key'].map(lost),
    ...['token-auth-file', 'encryption-provider-config', 'admission-control-config-file'].map(lost),
    ['-authorization-mode --authorization-config=/lost', LOST],
    ['--authorization-mode=ABAC --authorization-policy-file=/lost', LOST],
    [`--proxy-client-cert-file=${PKI}/apiserver.crt --proxy-client-key-file=/lost`, LOST],
    [`--client-ca-file=${PKI}/sa.pub`, 'does not contain any valid RSA or ECDSA certificates'],
    [`--service-account-signing-key-file=${PKI}/sa.pub`, 'does not contain a valid RSA or ECDSA private key'],
    [`--tls-private-key-file=${PKI}/sa.key`, 'private key does not match public key'],
    [`--etcd-certfile=${PKI}/apiserver.crt --etcd-keyfile=${PKI}/sa.key`, 'private key does not match public key'],
  ])('%s ends the process', (flags, error) => {
    const world = createWorld(flagsWith(...flags.split(' ')), false);
    world.run(1);
    expect(world.log().at(-1)).toContain(error);
    expect(world.kernel.state.processes.has('cp-1/kube-apiserver')).toBe(false);
  });
});

describe('the file of --authorization-config', () => {
  const read = (...authorizers: object[]) =>
    readAuthorizationConfiguration(
      '/a',
      JSON.stringify({ apiVersion: 'apiserver.config.k8s.io/v1', kind: 'AuthorizationConfiguration', authorizers }),
    );
  const rbac = { type: 'RBAC', name: 'rbac' };
  const hook = (name: string) => ({ type: 'Webhook', name, webhook: { timeout: '1s' } });

  it('gives the authorizers in their order; only webhooks may repeat', () => {
    expect(read(hook('a'), hook('b'), rbac)).toMatchObject({ modes: ['Webhook', 'Webhook', 'RBAC'] });
  });

  it.each<[object[], string]>([
    [[], 'at least one authorization mode must be defined'],
    [[{ name: 'a' }], 'authorizers[0].type: Required value'],
    [[{ type: 'rbac', name: 'a' }], 'authorizers[0].type: Unsupported value: "rbac"'],
    [[hook('a'), rbac, rbac], 'authorizers[2].type: Duplicate value: "RBAC"'],
    [[{ type: 'RBAC' }], 'authorizers[0].name: Required value'],
    [[hook('a'), hook('a')], 'authorizers[1].name: Duplicate value: "a"'],
    [[hook('A')], 'authorizer name is invalid'],
    [[{ type: 'Webhook', name: 'a' }], 'required when type=Webhook'],
    [[{ ...hook('a'), ...rbac }], 'may only be specified when type=Webhook'],
    [[{ type: 'Node', name: 'nodes' }], 'expected name node for authorizer Node instead of nodes'],
  ])('is refused with %j', (authorizers, error) => {
    expect(read(...authorizers)).toEqual(expect.stringContaining(error));
  });
});
