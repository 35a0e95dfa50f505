/** Admission policies: which requests they see, what their expressions can read, and what a failure does. */
import { afterEach, describe, expect, it } from 'vitest';
import type { Pod } from '../../../../src/sim/k8s/api/types.ts';
import { CONTAINER, CORE, create, createNamespace, DRY, objectOf, pod, verdict, worldWith } from './requests.ts';

const API = '/apis/admissionregistration.k8s.io/v1';
const world = worldWith();
const TEAM = createNamespace(world, 'team', { tier: 'gold' });
const RULE = { apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE', 'UPDATE'], resources: ['pods'] };
const installed: string[] = [];

function install(type: 'validating' | 'mutating', name: string, policy: object, binding: object): void {
  const [policies, bindings] = [`${API}/${type}admissionpolicies`, `${API}/${type}admissionpolicybindings`];
  create(world, policies, { metadata: { name }, spec: { matchConstraints: { resourceRules: [RULE] }, ...policy } });
  create(world, bindings, { metadata: { name }, spec: { policyName: name, ...binding } });
  installed.push(`${bindings}/${name}`, `${policies}/${name}`);
}

afterEach(() => {
  for (const path of installed.splice(0)) world.delete(path);
});

const post = () => world.post(`${TEAM}/pods`, pod('web', {}, { labels: { app: 'web' } }), DRY);
const BROKEN = 'object.spec.nothing == 1';
const when = (...expressions: string[]) => ({
  matchConditions: expressions.map((expression, i) => ({ name: `c${i}`, expression })),
});

describe('a validating policy', () => {
  const checks = (expression: string, more: object = {}) => ({ validations: [{ expression, ...more }] });
  const NEVER = checks('false', { message: 'no' });
  function judge(policy: object, binding: object = {}, request = post): string {
    install('validating', 'p', policy, { validationActions: ['Deny'], ...binding });
    return verdict(request()).replace("ValidatingAdmissionPolicy 'p' with binding 'p' denied request: ", '');
  }

  it.each([
    "namespaceObject.metadata.labels.tier == 'gold'",
    "request.name == 'web' && request.namespace == 'team' && request.dryRun && !has(request.subResource)",
    "request.operation == 'CREATE' && request.options.kind == 'CreateOptions' && oldObject == null",
    "authorizer.group('').resource('nodes').check('delete').allowed()",
    "!authorizer.serviceAccount('team', 'default').group('').resource('nodes').check('delete').allowed()",
  ])('can see that %s', (expression) => {
    expect(judge(checks(expression))).toBe('ok');
  });

  const CHECK = "authorizer.path('/healthz').check('get').allowed()";
  const times = (count: number) => Array.from({ length: count }, () => CHECK);
  const validations = (count: number) => ({ validations: times(count).map((expression) => ({ expression })) });
  it.each([
    [2, 'one expression', checks(times(2).join(' && ')), /^ok$/],
    [3, 'one expression', checks(times(3).join(' && ')), /actual cost limit exceeded/],
    [7, 'its conditions', { ...checks('true'), ...when(...times(7)) }, /^ok$/],
    [8, 'its conditions', { ...checks('true'), ...when(...times(8)) }, /running out of cost budget/],
    [28, 'its validations', validations(28), /^ok$/],
    [29, 'its validations', validations(29), /running out of cost budget/],
  ])('pays for %i permission checks in %s', (_, __, policy, answer) => {
    expect(judge(policy)).toMatch(answer);
  });

  it.each<[object, string]>([
    [{}, '422 failed expression: false'],
    [{ message: 'no', reason: 'Forbidden' }, '403 no'],
    [{ message: 'no', messageExpression: "'not ' + object.metadata.name" }, '422 not web'],
    [{ message: 'no', messageExpression: "' '" }, '422 no'],
    [{ message: 'no', messageExpression: "'a\\nb'" }, '422 no'],
    [{ message: 'no', messageExpression: 'string(object.spec.nothing)' }, '422 no'],
  ])('words the refusal of a validation with %j', (more, expected) => {
    expect(judge(checks('false', more))).toBe(expected);
  });

  const ignore = { failurePolicy: 'Ignore' };
  const annotating = { auditAnnotations: [{ key: 'k', valueExpression: 'string(object.spec.nothing)' }] };
  const unknownParams = { ...NEVER, paramKind: { apiVersion: 'example.com/v1', kind: 'Lamp' } };
  it.each<[string, object, RegExp]>([
    ['a validation', checks(BROKEN), /^422 expression '.*' resulted in error: no such key: nothing$/],
    ['a match condition', { ...NEVER, ...when('true', BROKEN) }, /^422 expression .* no such key: nothing$/],
    ['two match conditions', { ...NEVER, ...when(BROKEN, `${BROKEN}0`) }, /^422 \[expression .*, expression .*\]$/],
    ['an annotation', annotating, /^422 expression .* no such key: nothing$/],
    ['the kind of its parameters', unknownParams, /^422 ValidatingAdmissionPolicy 'p' denied request: failed to configure policy/],
  ])('refuses after an error in %s, unless its failure policy is Ignore', (_what, policy, expected) => {
    expect(judge(policy)).toMatch(expected);
    world.patch(`${API}/validatingadmissionpolicies/p`, { spec: ignore });
    expect(verdict(post())).toBe('ok');
  }); // biome-ignore format: a table

  it.each([
    [['true', 'true'], '422 no'],
    [['true', 'false'], 'ok'],
    [[BROKEN, 'false'], 'ok'],
  ])('is skipped if any match condition is false: %j', (conditions, expected) => {
    expect(judge({ ...NEVER, ...when(...conditions) })).toBe(expected);
  });

  const rules = (rule: object) => ({ resourceRules: [{ ...RULE, ...rule }] });
  it.each<[object, boolean]>([
    [{ namespaceSelector: { matchLabels: { tier: 'gold' } } }, true],
    [{ namespaceSelector: { matchLabels: { tier: 'tin' } } }, false],
    [{ objectSelector: { matchLabels: { app: 'web' } } }, true],
    [{ objectSelector: { matchLabels: { app: 'db' } } }, false],
    [{ excludeResourceRules: [RULE] }, false],
    [rules({ apiGroups: ['*'], resources: ['*'], scope: 'Namespaced' }), true],
    [rules({ scope: 'Cluster' }), false],
    [rules({ resources: ['pods/*'] }), true],
    [rules({ resources: ['pods/status'] }), false],
    [rules({ operations: ['DELETE'] }), false],
    [rules({ resourceNames: ['web'] }), true],
    [rules({ resourceNames: ['db'] }), false],
  ])('with a binding for %j applies to the pod: %s', (matchResources, applies) => {
    expect(judge(NEVER, { matchResources })).toBe(applies ? '422 no' : 'ok');
  });

  it('selects a namespace by its own labels, and other objects without a namespace always', () => {
    const matchConstraints = {
      ...rules({ resources: ['namespaces', 'nodes'] }),
      namespaceSelector: { matchLabels: { tier: 'gold' } },
    };
    const made = (plural: string, tier: string) =>
      world.post(`/api/v1/${plural}`, { metadata: { name: 'n', labels: { tier } } }, DRY);
    expect(judge({ ...NEVER, matchConstraints }, {}, () => made('namespaces', 'gold'))).toBe('422 no');
    expect([made('namespaces', 'tin').status, made('nodes', 'tin').status]).toEqual([201, 422]);
  });

  it.each([
    ['Equivalent', '422 autoscaling/v1 70'],
    ['Exact', 'ok'],
  ])('with the match policy %s, for another version of the resource', (matchPolicy, expected) => {
    const matchConstraints = {
      matchPolicy,
      ...rules({ apiGroups: ['autoscaling'], resources: ['horizontalpodautoscalers'] }),
    };
    const policy = checks('false', {
      messageExpression:
        "request.kind.group + '/' + request.kind.version + ' ' + string(object.spec.targetCPUUtilizationPercentage)",
    });
    const metrics = [
      { type: 'Resource', resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization: 70 } } },
    ];
    const body = {
      metadata: { name: 'h' },
      spec: { scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'd' }, maxReplicas: 2, metrics },
    };
    const request = () => world.post('/apis/autoscaling/v2/namespaces/team/horizontalpodautoscalers', body, DRY);
    expect(judge({ ...policy, matchConstraints }, {}, request)).toBe(expected);
  });

  it('sees a Scale for the subresource scale', () => {
    const controllers = `${TEAM}/replicationcontrollers`;
    create(world, controllers, { metadata: { name: 'rc' }, spec: { template: pod('', {}, { labels: { a: 'b' } }) } });
    const policy = checks('false', {
      messageExpression: "object.kind + ' ' + request.subResource + ' ' + request.options.kind",
    });
    const request = () => world.patch(`${controllers}/rc/scale`, { spec: { replicas: 9 } });
    expect(judge({ ...policy, matchConstraints: rules({ resources: ['*/scale'] }) }, {}, request)).toBe(
      '422 Scale scale UpdateOptions',
    );
  });

  describe('with parameters', () => {
    create(world, `${TEAM}/configmaps`, { metadata: { name: 'a' }, data: { says: 'team a' } });
    create(world, `${TEAM}/configmaps`, { metadata: { name: 'b', labels: { use: 'yes' } }, data: { says: 'team b' } });
    create(world, `${CORE}/configmaps`, { metadata: { name: 'a' }, data: { says: 'default a' } });
    const UNUSABLE = '422 failed to configure binding:';
    it.each<[string, object, string]>([
      ['ConfigMap', { name: 'b' }, '422 team b'],
      ['ConfigMap', { name: 'a', namespace: 'default' }, '422 default a'],
      ['ConfigMap', { selector: { matchLabels: { use: 'yes' } } }, '422 team b'],
      ['ConfigMap', { name: 'gone' }, `${UNUSABLE} no params found for policy binding with \`Deny\` parameterNotFoundAction`],
      ['ConfigMap', { name: 'gone', parameterNotFoundAction: 'Allow' }, 'ok'],
      ['Namespace', { name: 'default' }, '422 no'],
      ['Namespace', { name: 'default', namespace: 'team' }, `${UNUSABLE} paramRef.namespace must not be provided for a cluster-scoped \`paramKind\``],
    ])('finds the %s %j', (kind, reference, expected) => {
      const policy = { ...checks('false', { message: 'no', messageExpression: 'string(params.data.says)' }), paramKind: { apiVersion: 'v1', kind } };
      expect(judge(policy, { paramRef: { parameterNotFoundAction: 'Deny', ...reference } })).toBe(expected);
    }); // biome-ignore format: a table
  });
});

describe('a mutating policy', () => {
  const patches = (...operations: string[]) => ({
    mutations: [
      {
        patchType: 'JSONPatch',
        jsonPatch: { expression: `[${operations.map((each) => `JSONPatch{${each}}`).join(', ')}]` },
      },
    ],
  });
  const applies = (fields: string) => ({
    mutations: [{ patchType: 'ApplyConfiguration', applyConfiguration: { expression: `Object{${fields}}` } }],
  });
  const label = (name: string, value = "'x'") => `op: 'add', path: '/metadata/labels/${name}', value: ${value}`;
  const mutating = (name: string, policy: object) =>
    install('mutating', name, { reinvocationPolicy: 'Never', ...policy }, {});
  const labels = () => objectOf(post()).metadata.labels;

  it.each<[string, object, object]>([
    ['a JSON patch', patches(label('a'), label('b')), { a: 'x', b: 'x' }],
    [
      'a JSON patch whose test holds',
      patches("op: 'test', path: '/metadata/name', value: 'web'", label('a')),
      { a: 'x' },
    ],
    ['a JSON patch whose test fails', patches(label('a'), "op: 'test', path: '/metadata/name', value: 'db'"), {}],
    ['an apply configuration', applies("metadata: Object.metadata{labels: {'a': 'x'}}"), { a: 'x' }],
    ['a false match condition', { ...patches(label('a')), ...when('false') }, {}],
  ])('with %s', (_what, policy, added) => {
    mutating('p', policy);
    expect(labels()).toEqual({ app: 'web', ...added });
  });

  it('fails if the type of a literal is not the path of its field', () => {
    mutating('p', applies("spec: Object.spec{containers: [Object.spec.container{name: 'side'}]}"));
    expect(verdict(post())).toContain(
      'unexpected type name "Object.spec.container", expected "Object.spec.containers"',
    );
  });

  it('merges lists by their keys, and what it adds gets defaults', () => {
    mutating(
      'p',
      applies(
        "spec: Object.spec{activeDeadlineSeconds: 5, containers: [Object.spec.containers{name: 'side', image: 's:1'}]}",
      ),
    );
    const { spec } = objectOf<Pod>(post());
    expect(spec.activeDeadlineSeconds).toBe(5);
    expect(spec.containers.toSorted((a, b) => a.name.localeCompare(b.name))).toMatchObject([
      CONTAINER,
      { name: 'side', imagePullPolicy: 'IfNotPresent' },
    ]);
  });

  it.each<[string, object]>([
    ['doc is missing path: "/spec/no/where"', patches("op: 'add', path: '/spec/no/where', value: 1")],
    ['cannot unmarshal number', patches(label('a', '1'))],
    ['no such key: nothing', patches(label('a', 'object.spec.nothing'))],
    ['no such key: nothing', { ...patches(label('a')), ...when(BROKEN) }],
    ['failed to convert patch object to typed object', applies('spec: Object.spec{nothing: 1}')],
    ['may not mutate atomic arrays, maps or structs: .spec.nodeSelector', applies("spec: Object.spec{nodeSelector: {'a': 'b'}}")],
    ['may not mutate atomic arrays, maps or structs: .spec.containers[0].args', applies("spec: Object.spec{containers: [Object.spec.containers{name: 'c', args: ['a']}]}")],
  ])('refuses with "%s", unless its failure policy is Ignore', (error, policy) => {
    mutating('p', policy);
    expect(verdict(post())).toContain(error);
    world.patch(`${API}/mutatingadmissionpolicies/p`, { spec: { failurePolicy: 'Ignore' } });
    expect(labels()).toEqual({ app: 'web' });
  }); // biome-ignore format: a table

  it.each([
    ['Never', 'false'],
    ['IfNeeded', 'true'],
  ])('with the reinvocation policy %s sees what a later policy added: %s', (reinvocationPolicy, saw) => {
    mutating('first', { ...patches(label('saw', "string('late' in object.metadata.labels)")), reinvocationPolicy });
    mutating('second', patches(label('late')));
    expect(labels()).toEqual({ app: 'web', saw, late: 'x' });
  });
});
