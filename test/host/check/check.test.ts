/** What `check` says to manifests. Each cluster answers for many cases, because it takes a second. */
import { beforeAll, describe, expect, it } from 'vitest';
import { check } from '../../../src/host/check/check.ts';
import { objectsIn } from '../../../src/host/check/documents.ts';
import type { Report } from '../../../src/host/check/verdict.ts';
import { bootedWorld } from '../../../src/shell/boot/booted-world.ts';
import { knownUrl } from '../../../src/shell/laptop/network/urls/known-urls.ts';
import { copyCluster } from '../../../src/sim/cluster/copy/copy-cluster.ts';
import { type ClusterSpec, NAMED_CLUSTERS } from '../../../src/sim/cluster/world.ts';

let report: Report;

function checking(
  documents: readonly (object | string)[],
  namespace?: string,
  cluster = (): ClusterSpec => NAMED_CLUSTERS.small,
): void {
  beforeAll(async () => {
    const text = documents.map((each) => (typeof each === 'string' ? each : JSON.stringify(each))).join('\n---\n');
    const world = await bootedWorld(cluster(), 1);
    report = await check(world, objectsIn({ file: 'all.yaml', text, isFound: false }), namespace);
    expect(world.crashes).toEqual([]);
  });
}

/** The verdict on the last object with this name, with the messages. */
function said(name: string): string {
  const { verdict, refusal, warnings = [] } = report.results.findLast((result) => result.name === name) ?? {};
  return [verdict, refusal?.dependent, refusal?.message, refusal?.hint, ...warnings].filter(Boolean).join(' | ');
}

const object = (apiVersion: string, kind: string, path: string, rest: object = {}, labels: object = {}) => {
  const [name, namespace] = path.split('/').reverse();
  return { apiVersion, kind, metadata: { name, namespace, labels }, ...rest };
};
const template = (spec: object = {}) => ({
  metadata: { labels: { app: 'a' } },
  spec: { containers: [{ name: 'a', image: 'registry.example/a:1' }], ...spec },
});
const workload = (kind: string, path: string, spec: object = {}, pod: object = {}) =>
  object('apps/v1', kind, path, {
    spec: { selector: { matchLabels: { app: 'a' } }, template: template(pod), ...spec },
  });
const pod = (path: string, spec: object = {}) => object('v1', 'Pod', path, { spec: template(spec).spec });
const quota = (path: string, hard: object, more: object = {}) =>
  object('v1', 'ResourceQuota', path, { spec: { hard, ...more } });
const rule = (resource: string, group = '') => ({
  apiGroups: [group],
  apiVersions: ['*'],
  operations: ['CREATE', 'UPDATE'],
  resources: [resource],
});
const ADMISSION = 'admissionregistration.k8s.io/v1';
const policy = (name: string, resource: object, expression: string, spec: object = {}, binding: object = {}) => [
  object(ADMISSION, 'ValidatingAdmissionPolicyBinding', name, {
    spec: { policyName: name, validationActions: ['Deny'], ...binding },
  }),
  object(ADMISSION, 'ValidatingAdmissionPolicy', name, {
    spec: { matchConstraints: { resourceRules: [resource] }, validations: [{ expression, message: name }], ...spec },
  }),
];
const definition = (kind: string, more: object = {}, versions = ['v1']) => {
  const plural = `${kind.toLowerCase()}s`;
  const schema = { openAPIV3Schema: { type: 'object', properties: { size: { type: 'integer', maximum: 10 } } } };
  return object('apiextensions.k8s.io/v1', 'CustomResourceDefinition', `${plural}.example.com`, {
    spec: {
      group: 'example.com',
      scope: 'Namespaced',
      names: { plural, kind },
      versions: versions.map((name) => ({ name, served: true, storage: name === 'v1', schema })),
      ...more,
    },
  });
};

describe('workloads, which come before their namespaces and quotas in the file', () => {
  const job = { template: template({ restartPolicy: 'Never', hostNetwork: true }) };
  const claim = {
    metadata: { name: 'data' },
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '4Gi' } } },
  };
  checking([
    object('batch/v1', 'CronJob', 'strict/nightly', { spec: { schedule: '0 3 * * *', jobTemplate: { spec: job } } }),
    object('batch/v1', 'Job', 'strict/once', { spec: job }),
    workload('StatefulSet', 'strict/db', { replicas: 3, volumeClaimTemplates: [claim] }),
    workload('DaemonSet', 'strict/agent', {}, { serviceAccountName: 'nobody' }),
    workload('DaemonSet', 'strict/fine', {}, { serviceAccountName: 'late' }),
    workload('Deployment', 'huge', { replicas: 1_000_000 }),
    workload('Deployment', 'tight/first', { replicas: 2 }),
    workload('Deployment', 'tight/first', { replicas: 3 }),
    workload('Deployment', 'tight/changed', { replicas: 1 }),
    workload('Deployment', 'tight/changed', { replicas: 1 }, { hostname: 'b' }),
    workload('Deployment', 'tight/second'),
    pod('scoped/plain'),
    pod('scoped/urgent', { priorityClassName: 'high' }),
    object('v1', 'ServiceAccount', 'strict/late'),
    quota('strict/disks', { 'requests.storage': '10Gi' }),
    quota('tight/four', { pods: 4 }),
    quota(
      'scoped/none',
      { pods: 0 },
      { scopeSelector: { matchExpressions: [{ scopeName: 'PriorityClass', operator: 'In', values: ['high'] }] } },
    ),
    object('scheduling.k8s.io/v1', 'PriorityClass', 'high', { value: 10 }),
    object('v1', 'Namespace', 'strict', {}, { 'pod-security.kubernetes.io/enforce': 'baseline' }),
    object('v1', 'Namespace', 'tight'),
    object('v1', 'Namespace', 'scoped'),
  ]);

  it('are refused if their pods or claims would be', () => {
    for (const name of ['nightly', 'once'])
      expect(said(name)).toMatch(/^refused \| Pod \| .*violates PodSecurity "baseline:latest": host namespaces/);
    expect(said('db')).toMatch(
      /^refused \| PersistentVolumeClaim \| .*"data-db-2" is forbidden: exceeded quota: disks/,
    );
    expect(said('agent')).toMatch(/^refused \| Pod \| .*serviceaccount "nobody" not found \| .*--skip ServiceAccount$/);
    expect([said('fine'), said('huge')]).toEqual(['accepted', 'accepted']);
  });

  it('share a quota, in which an update counts only the pods that it adds', () => {
    expect(said('first')).toBe('accepted | it is also defined at all.yaml:13, and was checked as an update of that');
    expect(said('changed')).toMatch(/^accepted .* a new Pod has no room beside the old ones/);
    expect(said('second')).toMatch(/^refused \| Pod \| .*used: pods=4, limited: pods=4$/);
  });

  it('count towards a quota only if its scopeSelector matches', () => {
    expect(said('plain')).toBe('accepted');
    expect(said('urgent')).toMatch(/^refused .*exceeded quota: none/);
  });
});

describe('policies and custom resources', () => {
  const conversion = {
    strategy: 'Webhook',
    webhook: { conversionReviewVersions: ['v1'], clientConfig: { service: { name: 'absent', namespace: 'default' } } },
  };
  checking(
    [
      object('example.com/v1', 'Widget', 'big', { size: 11 }),
      object('example.com/v1', 'Widget', 'over-the-parameter', { size: 6 }),
      object('example.com/v1', 'Widget', 'small', { size: 1 }),
      object('example.com/v2', 'Gadget', 'converted', { size: 1 }),
      object('example.com/v1', 'Gizmo', 'undefined'),
      object('batch/v1beta1', 'CronJob', 'old'),
      object('v1', 'ConfigMap', 'typo', { dta: {} }),
      object('v1', 'ConfigMap', 'nowhere/lost'),
      object('v1', 'Secret', 'warned'),
      workload('Deployment', 'by-controller'),
      ...policy(
        'size',
        rule('widgets', 'example.com'),
        'object.size <= int(params.data.most)',
        { paramKind: { apiVersion: 'v1', kind: 'ConfigMap' } },
        { paramRef: { name: 'limits', namespace: 'rules', parameterNotFoundAction: 'Deny' } },
      ),
      ...policy('owner', rule('namespaces'), "'owner' in object.metadata.labels"),
      ...policy('no-secrets', rule('secrets'), 'false', {}, { validationActions: ['Warn'] }),
      ...policy('no-bare-pods', rule('pods'), "request.userInfo.username.endsWith(':replicaset-controller')"),
      pod('bare'),
      ...policy('unbound', rule('pods'), 'false', {}, { policyName: 'misspelt' }),
      object('v1', 'ConfigMap', 'rules/limits', { data: { most: '5' } }),
      object('v1', 'Namespace', 'rules'),
      object('v1', 'Namespace', 'ownerless'),
      definition('Widget'),
      definition('Gadget', { conversion }, ['v1', 'v2']),
    ],
    'mine',
  );

  it('apply with their schemas and parameters, wherever these stand', () => {
    expect(said('big')).toMatch(/^refused .*size in body should be less than or equal to 10$/);
    expect(said('over-the-parameter')).toMatch(/^refused .*denied request: size$/);
    expect(report.results.find(({ name }) => name === 'small')).toMatchObject({
      verdict: 'accepted',
      namespace: 'mine',
    });
    expect(said('warned')).toMatch(/^accepted \| Validation failed for .*no-secrets$/);
  });

  it('also apply to the objects that had to be created before them', () => {
    for (const name of ['rules', 'ownerless']) expect(said(name)).toMatch(/^refused .*denied request: owner$/);
  });

  it('get a warning if they have no effect', () => {
    expect(report.results.filter(({ name }) => name === 'unbound').flatMap(({ warnings }) => warnings)).toEqual([
      'it has no effect, because there is no policy misspelt',
      'it has no effect, because no ValidatingAdmissionPolicyBinding names it',
    ]);
  });

  it('see a controller as the user who creates its pods', () => {
    expect(said('by-controller')).toBe('accepted');
    expect(said('bare')).toMatch(/^refused .*no-bare-pods$/);
  });

  it('say what is missing or unknown', () => {
    expect(said('undefined')).toMatch(/^refused \| no matches for kind "Gizmo" .* add its CustomResourceDefinition/);
    expect(said('old')).toMatch(/removed \(v1.25\): use batch\/v1$/);
    expect(said('typo')).toMatch(/unknown field "dta"$/);
    expect(said('lost')).toMatch(/^refused \| namespaces "nowhere" not found \| add a Namespace/);
    expect(said('converted')).toMatch(/^accepted \| not simulated: the conversion webhook/);
  });
});

describe('webhooks', () => {
  const ingress = (name: string) => {
    const paths = [{ path: '/', pathType: 'Prefix', backend: { service: { name, port: { number: 80 } } } }];
    return object('networking.k8s.io/v1', 'Ingress', name, {
      spec: { ingressClassName: 'nginx', rules: [{ host: 'shop.example', http: { paths } }] },
    });
  };
  const hook = {
    name: 'inject.example.com',
    clientConfig: { url: 'https://mesh.example' },
    namespaceSelector: { matchLabels: { mesh: 'on' } },
    rules: [rule('pods')],
    sideEffects: 'None',
    admissionReviewVersions: ['v1'],
  };
  checking([
    ingress('one'),
    ingress('same-path'),
    workload('Deployment', 'meshed/inside'),
    workload('Deployment', 'outside'),
    object('v1', 'Namespace', 'meshed', {}, { mesh: 'on' }),
    object(ADMISSION, 'MutatingWebhookConfiguration', 'mesh', { webhooks: [hook] }),
    knownUrl(
      'https://raw.githubusercontent.com/kubernetes/ingress-nginx/controller-v1.15.1/deploy/static/provider/baremetal/deploy.yaml',
    ) ?? '',
  ]);

  it('are started and called if their program is simulated', () => {
    expect(report.results.filter(({ verdict }) => verdict === 'refused').map(({ name }) => name)).toEqual([
      'same-path',
    ]);
    expect(said('same-path')).toContain('admission webhook "validate.nginx.ingress.kubernetes.io" denied the request');
  });

  it('are named otherwise, at each object that they would see', () => {
    expect(report.notes).toEqual([
      expect.stringMatching(/^not simulated: the webhook inject.example.com of MutatingWebhookConfiguration mesh/),
    ]);
    expect(said('inside')).toBe(
      'accepted | its Pod: not simulated: the webhook inject.example.com has no program here; it could change or refuse this object',
    );
    expect(said('outside')).toBe('accepted');
  });
});

describe('the dump of a cluster', () => {
  const labels = { app: 'guard' };
  const hook = {
    name: 'guard.example.com',
    clientConfig: { service: { namespace: 'default', name: 'guard' } },
    rules: [rule('secrets')],
    sideEffects: 'None',
    admissionReviewVersions: ['v1'],
  };
  const items = [
    workload('Deployment', 'default/guard', {
      selector: { matchLabels: labels },
      template: { ...template(), metadata: { labels } },
    }),
    object('v1', 'Service', 'default/guard', { spec: { selector: labels, ports: [{ port: 443 }] } }),
    object(ADMISSION, 'ValidatingWebhookConfiguration', 'guard', { webhooks: [hook] }),
    workload('Deployment', 'default/web', { replicas: 2 }),
    quota('default/four', { pods: '4' }),
  ];
  checking(
    [workload('Deployment', 'web', { replicas: 3 }), pod('fifth'), object('v1', 'Secret', 'guarded')],
    undefined,
    () => {
      const copy = copyCluster(JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
      if (!copy.ok) throw new Error(copy.errors.join());
      return copy.spec;
    },
  );

  it('brings its quotas with their usage, and its webhooks, whose stand-ins are no programs', () => {
    expect(said('web')).toBe('accepted');
    expect(said('fifth')).toMatch(/^refused .*used: pods=4, limited: pods=4$/);
    expect(said('guarded')).toMatch(/^accepted \| not simulated: the webhook guard.example.com/);
  });

  it('gets a note for the rules that it lacks', () => {
    expect(report.notes[0]).toMatch(/^the dump has no admission policies, no limit ranges, no Pod Security labels;/);
  });
});
