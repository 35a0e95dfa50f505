/** What the built-in admission plugins add to a pod, and which pods they refuse. */
import { describe, expect, it } from 'vitest';
import type { Pod } from '../../../../src/sim/k8s/api/types.ts';
import { CONTAINER, CORE, create, DRY, objectOf, pod, verdict, worldWith } from './requests.ts';

const world = worldWith(['--enable-admission-plugins=AlwaysPullImages']);
const PODS = `${CORE}/pods`;
const tried = (spec: object) => world.post(PODS, pod('web', spec), DRY);
const admitted = (spec: object) => objectOf<Pod>(tried(spec)).spec;

describe('RuntimeClass', () => {
  const CLASSES = '/apis/node.k8s.io/v1/runtimeclasses';
  const overhead = { cpu: '250m' };
  const sandbox = { key: 'sandbox', operator: 'Equal', value: 'on', effect: 'NoExecute', tolerationSeconds: 60 };
  const scheduling = { nodeSelector: { runtime: 'kata' }, tolerations: [sandbox] };
  create(world, CLASSES, { metadata: { name: 'kata' }, handler: 'kata', overhead: { podFixed: overhead }, scheduling });
  create(world, CLASSES, { metadata: { name: 'plain' }, handler: 'runc' });

  it('adds its overhead and its node selector to the pod', () => {
    const spec = admitted({ runtimeClassName: 'kata', nodeSelector: { disk: 'ssd' } });
    expect([spec.overhead, spec.nodeSelector]).toEqual([overhead, { disk: 'ssd', runtime: 'kata' }]);
    const plain = admitted({ runtimeClassName: 'plain' });
    expect([plain.overhead, plain.nodeSelector, plain.tolerations?.length]).toEqual([undefined, undefined, 2]);
  });

  const UNDEFINED = '403 pod rejected: Pod Overhead set without corresponding RuntimeClass defined Overhead';
  it.each<[object, string]>([
    [{ runtimeClassName: 'kata', overhead, nodeSelector: { runtime: 'kata' } }, 'ok'],
    [{ runtimeClassName: 'kata', overhead: { cpu: '1' } }, "403 pod rejected: Pod's Overhead doesn't match RuntimeClass's defined Overhead"],
    [{ runtimeClassName: 'kata', nodeSelector: { runtime: 'runc' } }, '403 conflict: runtimeClass.scheduling.nodeSelector[runtime] = kata; pod.spec.nodeSelector[runtime] = runc'],
    [{ runtimeClassName: 'gone' }, '403 pod rejected: RuntimeClass "gone" not found'],
    [{ runtimeClassName: '' }, '500 resource name may not be empty'],
    [{ runtimeClassName: 'a/b' }, `500 invalid resource name "a/b": [may not contain '/']`],
    [{ runtimeClassName: 'plain', overhead }, UNDEFINED],
    [{ overhead }, UNDEFINED],
  ])('judges a pod with %j', (spec, expected) => {
    expect(verdict(tried(spec))).toBe(expected);
  }); // biome-ignore format: a table

  it.each<[object, 'own' | 'class' | 'both']>([
    [sandbox, 'own'],
    [{ operator: 'Exists' }, 'own'],
    [{ key: 'sandbox', operator: 'Exists' }, 'own'],
    [{ ...sandbox, tolerationSeconds: 61 }, 'own'],
    [{ key: 'sandbox', operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 60 }, 'own'],
    [{ ...sandbox, tolerationSeconds: 59 }, 'class'],
    [{ ...sandbox, value: 'off' }, 'both'],
    [{ ...sandbox, key: 'other' }, 'both'],
    [{ key: 'sandbox', operator: 'Exists', effect: 'NoSchedule' }, 'both'],
    [{ key: 'sandbox', operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 59 }, 'both'],
  ])('drops a toleration that another one includes: with %j it keeps %s', (own, kept) => {
    const { tolerations = [] } = admitted({ runtimeClassName: 'kata', tolerations: [own] });
    expect(tolerations.filter(({ key }) => !key?.startsWith('node.'))).toEqual(
      { own: [own], class: [sandbox], both: [own, sandbox] }[kept],
    );
  });
});

describe('ServiceAccount', () => {
  const ACCOUNTS = `${CORE}/serviceaccounts`;
  const imagePullSecrets = [{ name: 'registry' }];
  create(world, ACCOUNTS, { metadata: { name: 'puller' }, imagePullSecrets, automountServiceAccountToken: false });
  const annotations = { 'kubernetes.io/enforce-mountable-secrets': 'true' };
  const secrets = [{ name: 'listed' }, { name: 'spare' }];
  create(world, ACCOUNTS, {
    metadata: { name: 'strict', annotations },
    secrets,
    imagePullSecrets: [...imagePullSecrets, { name: 'mirror' }],
  });

  it('gives its image pull secrets only to a pod that has none', () => {
    expect(admitted({ serviceAccountName: 'puller' }).imagePullSecrets).toEqual(imagePullSecrets);
    expect(admitted({ serviceAccountName: 'puller', imagePullSecrets: [{ name: 'own' }] }).imagePullSecrets).toEqual([
      { name: 'own' },
    ]);
    expect(admitted({}).imagePullSecrets).toBeUndefined();
  });

  it.each([
    ['default', undefined, 1],
    ['default', false, 0],
    ['puller', undefined, 0],
    ['puller', true, 1],
  ])(
    '%s, with automountServiceAccountToken %s in the pod, mounts %i tokens',
    (serviceAccountName, automountServiceAccountToken, count) => {
      expect(admitted({ serviceAccountName, automountServiceAccountToken }).volumes ?? []).toHaveLength(count);
    },
  );

  it('mounts the token in each container that has nothing at its path, and reuses a token volume', () => {
    const mountPath = '/var/run/secrets/kubernetes.io/serviceaccount';
    const volumes = [
      { name: 'own', emptyDir: {} },
      { name: 'kube-api-access-x', emptyDir: {} },
    ];
    const containers = [
      {
        ...CONTAINER,
        volumeMounts: [
          { name: 'own', mountPath: '/data' },
          { name: 'own', mountPath },
        ],
      },
    ];
    const spec = admitted({ volumes, containers, initContainers: [{ name: 'init', image: 'i' }] });
    expect(spec.volumes).toEqual(volumes);
    expect(spec.containers[0]?.volumeMounts).toEqual(containers[0]?.volumeMounts);
    expect(spec.initContainers?.[0]?.volumeMounts).toEqual([{ name: 'kube-api-access-x', mountPath, readOnly: true }]);
    expect(admitted({ volumes: volumes.slice(0, 1), containers }).volumes).toHaveLength(1);
  });

  const BECAUSE = 'is not allowed because service account strict does not reference that';
  const env = [{ name: 'E', valueFrom: { secretKeyRef: { name: 'other', key: 'k' } } }];
  it.each<[object, string]>([
    [{ volumes: [{ name: 'v', secret: { secretName: 'listed' } }], imagePullSecrets }, 'ok'],
    [{ volumes: [{ name: 'v', secret: { secretName: 'other' } }] }, `403 volume with secret.secretName="other" ${BECAUSE} secret`],
    [{ containers: [{ ...CONTAINER, env }] }, `403 container c with envVar E referencing secret.secretName="other" ${BECAUSE} secret`],
    [{ initContainers: [{ name: 'i', image: 'i', envFrom: [{ secretRef: { name: 'other' } }] }] }, `403 init container i with envFrom referencing secret.secretName="other" ${BECAUSE} secret`],
    [{ imagePullSecrets: [{ name: 'other' }] }, `403 imagePullSecrets[0].name="other" ${BECAUSE} imagePullSecret`],
  ])('that enforces mountable secrets judges a pod with %j', (spec, expected) => {
    expect(verdict(tried({ serviceAccountName: 'strict', ...spec }))).toBe(expected);
  }); // biome-ignore format: a table

  it('also limits the secrets of ephemeral containers, and must still exist for them', () => {
    create(world, PODS, pod('debugged', { serviceAccountName: 'strict' }));
    const debug = (more: object) =>
      world.patch(`${PODS}/debugged/ephemeralcontainers`, {
        spec: { ephemeralContainers: [{ name: 'e', image: 'i', ...more }] },
      });
    expect(verdict(debug({ env }))).toContain(
      `ephemeral container e with envVar E referencing secret.secretName="other" ${BECAUSE}`,
    );
    world.delete(`${ACCOUNTS}/strict`);
    expect(verdict(debug({}))).toBe(
      '403 error looking up service account default/strict: serviceaccount "strict" not found',
    );
  });
});

describe('Priority', () => {
  const CLASSES = '/apis/scheduling.k8s.io/v1/priorityclasses';
  create(world, CLASSES, { metadata: { name: 'patient' }, value: 5, preemptionPolicy: 'Never' });

  it.each<[object, unknown]>([
    [{ priority: 5, preemptionPolicy: 'Never' }, 'ok'],
    [{ priority: 6 }, expect.stringMatching(/^403 the integer value of priority \(6\) must not be provided .* computed 5 /)],
    [{ preemptionPolicy: 'PreemptLowerPriority' }, expect.stringMatching(/^403 the string value of PreemptionPolicy .* computed Never /)],
  ])('a pod may only repeat the values of its class: %j', (spec, expected) => {
    expect(verdict(tried({ priorityClassName: 'patient', ...spec }))).toEqual(expected);
  }); // biome-ignore format: a table

  it('a pod without a class gets the one default class, and keeps its priority in updates', () => {
    expect(admitted({}).priority).toBe(0);
    create(world, CLASSES, { metadata: { name: 'usual' }, value: 7, globalDefault: true });
    expect(create(world, PODS, pod('ranked'))['spec']).toMatchObject({ priority: 7, priorityClassName: 'usual' });
    for (const spec of [{ priority: null }, { preemptionPolicy: null }])
      expect(world.patch(`${PODS}/ranked`, { spec }).body).toMatchObject({
        spec: { priority: 7, preemptionPolicy: 'PreemptLowerPriority' },
      });
    expect(verdict(world.patch(`${CLASSES}/usual`, { description: 'for all' }))).toBe('ok');
    expect(verdict(world.patch(`${CLASSES}/patient`, { globalDefault: true }))).toBe(
      '403 PriorityClass usual is already marked as default. Only one default can exist',
    );
  });

  it('only the system classes cannot be deleted', () => {
    expect(verdict(world.delete(`${CLASSES}/system-node-critical`))).toBe(
      '403 this is a system priority class and cannot be deleted',
    );
    expect(verdict(world.delete(`${CLASSES}/patient`, { dryRun: ['All'] }))).toBe('ok');
  });
});

it.each<[object, string[]]>([
  [{ key: 'node.kubernetes.io/not-ready', operator: 'Exists' }, ['unreachable']],
  [{ key: 'node.kubernetes.io/unreachable', operator: 'Exists', effect: 'NoExecute' }, ['not-ready']],
  [{ key: 'node.kubernetes.io/not-ready', operator: 'Exists', effect: 'NoSchedule' }, ['not-ready', 'unreachable']],
  [{ key: 'other', operator: 'Exists' }, ['not-ready', 'unreachable']],
  [{ operator: 'Exists' }, []],
])('a pod that tolerates %j also gets 300 seconds for %j', (own, added) => {
  const defaults = added.map((key) => ({
    key: `node.kubernetes.io/${key}`,
    operator: 'Exists',
    effect: 'NoExecute',
    tolerationSeconds: 300,
  }));
  expect(admitted({ tolerations: [own] }).tolerations).toEqual([own, ...defaults]);
});

it('AlwaysPullImages overrides the pull policy of every container', () => {
  const never = { image: 'i:1', imagePullPolicy: 'Never' };
  const always = [{ imagePullPolicy: 'Always' }];
  expect(admitted({ containers: [{ name: 'c', ...never }], initContainers: [{ name: 'i', ...never }] })).toMatchObject({
    containers: always,
    initContainers: always,
  });
});

it('AlwaysPullImages leaves an update alone unless it brings a new image', () => {
  const pulled = create(world, PODS, pod('pulled', { initContainers: [{ name: 'i', image: 'init' }] }));
  const updated = (initContainers: object[]) => {
    const spec = { ...(pulled as Pod).spec, initContainers };
    return verdict(world.ask({ method: 'PUT', path: `${PODS}/pulled`, body: { ...pulled, spec }, query: DRY }));
  };
  const init = { ...(pulled as Pod).spec.initContainers?.[0], imagePullPolicy: 'Never' };
  expect(updated([init])).toMatch(/^422 spec: Forbidden: pod updates may not change fields/);
  expect(updated([{ ...init, image: 'new' }])).toBe('ok');
});

describe('a resize', () => {
  const resources = (cpu: string) => ({ containers: [{ ...CONTAINER, resources: { requests: { cpu } } }] });
  const node = (name: string, system: string) =>
    create(
      world,
      '/api/v1/nodes',
      { metadata: { name, labels: { 'kubernetes.io/os': system } } },
      { allocatable: { cpu: '2', memory: '1Gi' } },
    );
  node('linux', 'linux');
  node('windows', 'windows');
  it.each([
    ['linux', '2', 'ok'],
    ['linux', '2001m', "403 node didn't have enough allocatable resources: cpu, requested: 2001, allocatable: 2000"],
    ['windows', '2', '403 pod resize is only supported on linux nodes, node "windows" is "windows"'],
    ['windows', '1', 'ok'],
    ['gone', '2', '403 node "gone" not found'],
    ['', '9', 'ok'],
  ])('on the node "%s" from 1 to %s CPUs', (nodeName, cpu, expected) => {
    const name = `resized-${nodeName}${cpu}`;
    create(world, PODS, pod(name, { nodeName, ...resources('1') }));
    const answer = world.patch(
      `${PODS}/${name}/resize`,
      { spec: resources(cpu) },
      'application/strategic-merge-patch+json',
    );
    expect(verdict(answer)).toBe(expected);
  });
});
