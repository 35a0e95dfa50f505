/** Settings that are off by default: each has its effect, or the requests that it would change are refused. */
import { describe, expect, it } from 'vitest';
import { CONTAINER, CORE, create, DRY, objectOf, pod, verdict, worldWith } from './requests.ts';
import type { World } from './world.ts';

const withPlugins = (names: string) => worldWith([`--enable-admission-plugins=${names}`]);
const postPod = (world: World, spec: object = {}, path = CORE) => world.post(`${path}/pods`, pod('web', spec), DRY);
const file = (kind: string, fields: object) =>
  JSON.stringify({ apiVersion: 'apiserver.config.k8s.io/v1', kind, ...fields });
const jwt = (iss: string) =>
  `${[{ alg: 'RS256' }, { iss }].map((part) => Buffer.from(JSON.stringify(part)).toString('base64url')).join('.')}.AAAA`;

describe('admission plugins', () => {
  it('NamespaceAutoProvision creates the namespace, but not in a dry run', () => {
    const world = withPlugins('NamespaceAutoProvision');
    const post = (query = {}) =>
      world.post('/api/v1/namespaces/blue/configmaps', { metadata: { name: 'a' } }, query).status;
    expect([post(DRY), post(), world.get('/api/v1/namespaces/blue').status]).toEqual([404, 201, 200]);
  });

  it("PodNodeSelector adds the namespace's selector", () => {
    const world = withPlugins('PodNodeSelector');
    const annotations = { 'scheduler.alpha.kubernetes.io/node-selector': 'env=prod' };
    world.patch('/api/v1/namespaces/default', { metadata: { annotations } });
    world.run(1);
    expect(objectOf(postPod(world))).toMatchObject({ spec: { nodeSelector: { env: 'prod' } } });
    expect(verdict(postPod(world, { nodeSelector: { env: 'dev' } }))).toMatch(/^403 pod node label selector conflicts/);
  });

  it('OwnerReferencesPermissionEnforcement asks for the right to set finalizers', () => {
    const world = withPlugins('OwnerReferencesPermissionEnforcement');
    const subjects = [{ kind: 'User', name: 'jane' }];
    const binding = { metadata: { name: 'a' }, roleRef: { kind: 'ClusterRole', name: 'edit' }, subjects };
    create(world, '/apis/rbac.authorization.k8s.io/v1/clusterrolebindings', binding);
    const post = (blockOwnerDeletion: boolean) => {
      const ownerReferences = [{ apiVersion: 'v1', kind: 'Secret', name: 's', uid: '1', blockOwnerDeletion }];
      const body = { metadata: { name: 'a', ownerReferences } };
      return verdict(world.ask({ method: 'POST', path: `${CORE}/configmaps`, query: DRY, body }, 'jane'));
    };
    expect([post(false), post(true)]).toEqual(['ok', expect.stringMatching(/^403 cannot set blockOwnerDeletion/)]);
  });

  const asking = (name: string) => ({ containers: [{ ...CONTAINER, resources: { limits: { [name]: '1' } } }] });
  const apart = (topologyKey: string) => ({
    affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey }] } },
  });
  it.each([
    ['LimitPodHardAntiAffinityTopology', apart('kubernetes.io/hostname'), 201, apart('zone'), 403],
    ['ExtendedResourceToleration', asking('cpu'), 201, asking('example.com/gpu'), 501],
    ['PodTolerationRestriction', {}, 201, asking('cpu'), 501],
    ['ImagePolicyWebhook', { containers: [] }, 422, {}, 501],
  ])('%s tells two pods apart', (name, one, status, other, otherStatus) => {
    const world = withPlugins(name);
    expect([postPod(world, one).status, postPod(world, other).status]).toEqual([status, otherStatus]);
  });

  it('a configuration that is not simulated refuses only what its rules name', () => {
    const matchScopes = [{ scopeName: 'PriorityClass', operator: 'In', values: ['system-node-critical'] }];
    const plugins = [
      { name: 'ResourceQuota', configuration: { limitedResources: [{ resource: 'pods', matchScopes }] } },
      { name: 'ValidatingAdmissionPolicy', configuration: { staticManifestsDir: '/policies' } },
    ];
    const resourceRules = [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['secrets'] }];
    const world = worldWith(['--admission-control-config-file=/a'], {
      '/a': file('AdmissionConfiguration', { plugins }),
      '/policies/p.json': JSON.stringify({ spec: { matchConstraints: { resourceRules } } }),
    });
    const answers = [
      postPod(world),
      postPod(world, { priorityClassName: 'system-node-critical' }),
      world.post(`${CORE}/secrets`, { metadata: { name: 'a' } }),
    ];
    expect(answers.map(({ status }) => status)).toEqual([201, 501, 501]);
  });
});

describe('authentication', () => {
  const statusOf = (world: World, token?: string) => world.ask({ path: '/version', token }, '').status;

  it('refuses only the tokens that OIDC or a webhook would judge', () => {
    const oidc = worldWith(['--oidc-issuer-url=https://id', '--oidc-client-id=a']);
    expect([jwt('https://id'), jwt('https://other'), 'a'].map((token) => statusOf(oidc, token))).toEqual([
      501, 401, 401,
    ]);
    const webhook = worldWith(['--authentication-token-webhook-config-file=/w']);
    expect([statusOf(webhook, 'a'), statusOf(webhook)]).toEqual([501, 200]);
    expect(webhook.post('/apis/authentication.k8s.io/v1/tokenreviews', { spec: { token: 'a' } }).status).toBe(501);
  });

  it('lets nobody in anonymously under AlwaysAllow', () => {
    expect(statusOf(worldWith(['--authorization-mode=AlwaysAllow']))).toBe(401);
  });
});

describe('an authorization webhook', () => {
  const statuses = (world: World, user = 'jane') =>
    ['/version', `${CORE}/pods`].map((path) => world.ask({ path }, user).status);

  it('decides what the authorizers before it do not allow', () => {
    const world = worldWith(['--authorization-mode=RBAC,Webhook', '--authorization-webhook-config-file=/w']);
    expect(statuses(world)).toEqual([200, 501]);
    const spec = { user: 'jane', resourceAttributes: { verb: 'list', resource: 'pods' } };
    expect(world.post('/apis/authorization.k8s.io/v1/subjectaccessreviews', { spec }).status).toBe(501);
  });

  it('comes first after a reload, within its match conditions, but does not stop components', () => {
    const rbac = { type: 'RBAC', name: 'rbac' };
    const authorizers = (...all: object[]) => file('AuthorizationConfiguration', { authorizers: all });
    const world = worldWith(['-authorization-mode', '--authorization-config=/z'], { '/z': authorizers(rbac) });
    expect(statuses(world)).toEqual([200, 403]);
    const webhook = { matchConditions: [{ expression: 'has(request.resourceAttributes)' }] };
    world.kernel.files.writeHost('cp-1', '/z', authorizers({ type: 'Webhook', name: 'w', webhook }, rbac));
    world.run(2);
    expect([...statuses(world), ...statuses(world, 'system:kube-scheduler')]).toEqual([200, 501, 200, 200]);
  });
});

it('a version that --runtime-config switches on says so if it is not simulated', () => {
  const path = '/apis/resource.k8s.io/v1beta1/deviceclasses';
  const world = worldWith(['--runtime-config=resource.k8s.io/v1beta1=true']);
  expect([world.get(path).status, worldWith().get(path).status]).toEqual([501, 404]);
  expect(world.log()).toContain('not simulated: the API resource.k8s.io/v1beta1');
});
