/** Flags and files with which kube-apiserver does not start. Each real start is slow, so a case has as many mistakes as one message can name. */

export interface Case {
  /** Part of the error. */
  readonly says: string;
  /** Separated by spaces. They replace the usual flags of the same name; a name without a value only removes one. */
  readonly flags: string;
  /** The content of `/pki/file`. */
  readonly file?: string;
  /** Words of 1.34, and what 1.36 says instead. */
  readonly reword?: readonly [real: string, ours: string];
}

const flags = (says: string, words: string): Case => ({ says, flags: words });
const missing = (flag: string, more = '') => flags('/pki/none', `--${flag}=/pki/none ${more}`.trim());
const fileOf =
  (words: string, header = '') =>
  (says: string, content: string): Case => ({ says, flags: words, file: header + content });
const withContent = (flag: string, says: string, content: string) => fileOf(`--${flag}=/pki/file`)(says, content);
const header = (kind: string, group = 'apiserver.config.k8s.io') => `apiVersion: ${group}/v1\nkind: ${kind}\n`;

const authentication = fileOf('--authentication-config=/pki/file', header('AuthenticationConfiguration'));
const AUTHORIZATION = '--authorization-mode --authorization-config=/pki/file';
const authorization = fileOf(AUTHORIZATION, header('AuthorizationConfiguration'));
const admission = fileOf('--admission-control-config-file=/pki/file', header('AdmissionConfiguration'));
const podSecurity = (says: string, fields: string) =>
  admission(
    says,
    `plugins: [{name: PodSecurity, configuration: {apiVersion: pod-security.admission.config.k8s.io/v1, kind: PodSecurityConfiguration, ${fields}}}]`,
  );
const audit = fileOf('--audit-policy-file=/pki/file', header('Policy', 'audit.k8s.io'));
const encryption = fileOf('--encryption-provider-config=/pki/file', header('EncryptionConfiguration'));
const IDENTITY = 'providers: [{identity: {}}]';
const BAD_YAML = 'a: b\nc: d: e\n';

export const CASES: readonly Case[] = [
  flags('failed to parse IP', '--bind-address=x'),
  flags('failed to parse IP', '--advertise-address=1.2.3'),
  flags('strconv.Atoi', '--service-node-port-range=1-x'),
  flags('unable to parse port range', '--service-node-port-range=1-2+3'),
  flags('greater than 65535', '--service-node-port-range=65000+1000'),
  flags('less than start port', '--service-node-port-range=2-1'),
  flags('missing bool value', '--feature-gates=A'),
  flags('strconv.ParseBool', '--feature-gates=A=x'),
  flags('unrecognized feature gate', '--feature-gates=A=true'),
  flags('[0] is not a valid cidr', '--service-cluster-ip-range=10.0.0.0'),
  flags('[1] is not an ip net', '--service-cluster-ip-range=10.0.0.0/24,x'),
  flags('at least 8 IP addresses', '--service-cluster-ip-range=10.0.0.0/30'),
  flags('between 1 hour', '--service-account-max-token-expiration=1m'),
  {
    reword: ['invalid key with', 'invalid runtime-config with'],
    ...flags(
      'can not be negative value',
      `--etcd-servers --storage-backend=etcd2 --encryption-provider-config-automatic-reload=true --secure-port=0 --apiserver-count=-1
    --max-requests-inflight=-1 --max-mutating-requests-inflight=-1 --request-timeout=-1s --min-request-timeout=-1 --shutdown-delay-duration=-1s
    --service-account-issuer --service-account-signing-key-file --service-account-key-file --runtime-config=api/all=false
    --service-cluster-ip-range=10.0.0.0/8,11.0.0.0/24,12.0.0.0/24 --kubernetes-service-node-port=70000 --authorization-mode=`,
    ),
  },
  {
    reword: ['groups example.com', 'groups example.com/v1'],
    ...flags(
      'overlapped',
      `--admission-control=A --enable-admission-plugins=B,Priority,LimitRanger --disable-admission-plugins=C,Priority,LimitRanger
    --authorization-mode=ABAC,Webhook,rbac,Node,Node --audit-log-path=- --audit-log-mode=x --audit-log-format=x --audit-log-maxage=-1
    --audit-log-maxbackup=-1 --audit-log-maxsize=-1 --runtime-config=example.com/v1=true,api/v1=true,api/legacy=true --service-account-signing-key-file`,
    ),
  },
  flags(
    'without mode ABAC',
    `--authorization-policy-file=/pki/none --authorization-webhook-config-file=/pki/none --runtime-config=apps=false
    --service-account-issuer=a --service-account-issuer=a --service-account-issuer=:a --service-account-jwks-uri=http://localhost/keys
    --service-cluster-ip-range=fd00::/112 --endpoint-reconciler-type=lease`,
  ),
  flags('can not be specified when', '--authorization-config=/pki/none'),
  missing('client-ca-file'),
  missing('requestheader-client-ca-file'),
  missing('service-account-key-file'),
  missing('service-account-signing-key-file'),
  missing('tls-cert-file'),
  missing('kubelet-certificate-authority'),
  missing('kubelet-client-certificate', '--kubelet-client-key=/pki/server.key'),
  missing('proxy-client-cert-file', '--proxy-client-key-file=/pki/server.key'),
  missing('proxy-client-key-file', '--proxy-client-cert-file=/pki/server.crt'),
  missing('etcd-cafile'),
  flags('is a directory', '--audit-log-path=/pki'),
  flags('does not match public key', '--etcd-keyfile=/pki/server.key'),
  missing('token-auth-file'),
  missing('authentication-config'),
  missing('authorization-config', '--authorization-mode'),
  missing('authorization-policy-file', '--authorization-mode=ABAC'),
  missing('admission-control-config-file'),
  missing('audit-policy-file'),
  missing('encryption-provider-config'),
  flags('does not match public key', '--tls-private-key-file=/pki/etcd.key'),
  withContent('requestheader-client-ca-file', 'valid RSA or ECDSA certificates', 'x'),
  withContent('client-ca-file', 'valid RSA or ECDSA certificates', 'x'),
  withContent('service-account-key-file', 'valid RSA or ECDSA public keys', 'x'),
  withContent('service-account-signing-key-file', 'valid RSA or ECDSA private key', 'x'),
  withContent('token-auth-file', 'at least 3 columns', 'token,jane\n'),
  fileOf('--authorization-mode=ABAC --authorization-policy-file=/pki/file')('line 2', '# a\n{"a": \n'),

  withContent('authentication-config', 'empty config data', ''),
  withContent('authentication-config', "'Kind' is missing", 'a: b\n'),
  withContent('authentication-config', 'no kind', header('A')),
  withContent('authentication-config', 'mapping values', BAD_YAML),
  authentication('unknown field', 'anonymus: {}'),
  authentication('cannot unmarshal', 'anonymous: {enabled: x}'),
  authentication('should be set to true', 'anonymous: {conditions: [{path: /livez}]}'),
  {
    ...authentication('cannot be set', 'anonymous: {}'),
    flags: '--authentication-config=/pki/file --anonymous-auth=true',
  },

  fileOf(AUTHORIZATION)("'apiVersion' is missing", 'kind: AuthorizationConfiguration\n'),
  authorization('unknown field', 'authorizers: [{typ: RBAC}]'),
  authorization('at least one', 'authorizers: []'),
  authorization(
    'Duplicate value',
    'authorizers: [{}, {type: a}, {type: RBAC}, {type: RBAC}, {type: Node, name: A, webhook: {}}, {type: Webhook, name: A}]',
  ),
  authorization('expected name', 'authorizers: [{type: RBAC, name: a}, {type: Node, name: b}]'),

  withContent('admission-control-config-file', 'no kind', header('A')),
  admission('unknown field', 'plugin: []'),
  admission('/pki/none', 'plugins: [{name: PodSecurity, path: none}]'),
  admission("'Kind' is missing", 'plugins: [{name: PodSecurity, configuration: {defaults: {}}}]'),
  podSecurity('unknown field', 'default: {}'),
  podSecurity('must be one of', 'defaults: {enforce: a, warn: b, audit-version: c}'),
  podSecurity('Duplicate value', `exemptions: {namespaces: [A, a, a], runtimeClasses: [A], usernames: ['']}`),

  withContent('audit-policy-file', 'unknown group version', 'a: b\n'),
  withContent('audit-policy-file', 'no kind', header('A', 'audit.k8s.io')),
  withContent('audit-policy-file', 'mapping values', BAD_YAML),
  withContent('audit-policy-file', 'json parse error', '{kind: Policy}'),
  audit('cannot unmarshal', 'rules: a'),
  audit('0 rules', 'rules: []'),
  audit(
    'allowed stages',
    `omitStages: [a]\nrules: [{}, {level: a, nonResourceURLs: [a, /*/a, '*'], resources: [{group: A, resourceNames: [a]}], omitStages: [b]}, {level: None, nonResourceURLs: [/a], namespaces: [a]}]`,
  ),

  withContent('encryption-provider-config', 'is empty', ''),
  withContent('encryption-provider-config', "'Kind' is missing", 'a: b\n'),
  withContent('encryption-provider-config', "'apiVersion' is missing", 'kind: A\n'),
  withContent('encryption-provider-config', 'no kind', header('A')),
  withContent('encryption-provider-config', 'mapping values', BAD_YAML),
  encryption('unknown field', 'resources: [{provider: []}]'),
  encryption('cannot unmarshal', 'resources: [{providers: {}}]'),
  encryption('at least one', 'resources: []'),
  encryption('masked by', `resources: [{resources: ['*.'], ${IDENTITY}}, {resources: [secrets], ${IDENTITY}}]`),
  encryption(
    'capital letters',
    `resources: [{}, {resources: [a, a, A, '*', '*.', apiserveripinfo, a.events.k8s.io, a.extensions, a.*], ${IDENTITY}}]`,
  ),
  encryption(
    'expected length',
    `resources: [{resources: [a], providers: [{}, {identity: {}, aesgcm: {}}, {aescbc: {}, aesgcm: {keys: [{name: a}]}}, {aescbc: {}}, {secretbox: {keys: [{}, {name: a, secret: '!'}, {name: a, secret: YQ==}]}}]}]`,
  ),
];
