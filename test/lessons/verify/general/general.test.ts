/** The wrong fixes and other spellings that `verify` derives from a solution. */
import { describe, expect, test } from 'vitest';
import { boot } from '../../../../src/lessons/start/prepare.ts';
import { runIn } from '../../../../src/lessons/start/unseen.ts';
import { absurdFixesFor } from '../../../../src/lessons/verify/general/absurd-values.ts';
import {
  type GeneralTrial,
  proveAbsurdValues,
  proveGeneral,
} from '../../../../src/lessons/verify/general/prove-general.ts';
import { hasOtherSpelling, respellRequests } from '../../../../src/lessons/verify/general/respell.ts';
import { solvedBetween } from '../../../../src/lessons/verify/general/solved.ts';
import { wrongFixesFor } from '../../../../src/lessons/verify/general/wrong-fixes.ts';
import { fileOn } from '../../../../src/sim/cluster/observe/machines.ts';
import type { World } from '../../../../src/sim/cluster/world.ts';
import type { KubeObject } from '../../../../src/sim/k8s/api/types.ts';
import { objectOf, ownedBy } from '../../../support/plain-objects.ts';
import { pathOf } from '../../../support/plain-world.ts';
import { pod, worldWith } from '../../plain-pods.ts';
import { BARE } from '../bare-lesson.ts';

const request = (method: string, path: string, body?: object, query?: object) => ({
  type: 'request',
  body: { method, path, body, query },
});
const withInputs = (world: World, inputs: object[]) =>
  Object.assign(world, { inputs: inputs.map((input) => ({ input })) });

const writeOf = (object: KubeObject) => request('PATCH', pathOf(object));

const PODS = '/api/v1/namespaces/default/pods';
const deployment = objectOf('Deployment', 'web', { spec: { replicas: 1 }, status: {} });
const service = (app: string, clusterIP = '10.96.0.5', name = 'web') =>
  objectOf('Service', name, { spec: { selector: { app }, clusterIP } });
const replica = (name: string, more: object = {}) =>
  pod(name, {
    ...ownedBy('ReplicaSet', 'web-1'),
    generateName: 'web-1-',
    labels: { app: 'web', 'pod-template-hash': '1' },
    ...more,
  });
const quota = (name: string, namespace = 'default') => objectOf('ResourceQuota', name, { metadata: { namespace } });

describe('what a solution has changed', () => {
  test.each<[object, string[]]>([
    [request('PATCH', `${PODS}/a`), ['pods a a']],
    [request('PUT', '/apis/apps/v1/namespaces/default/deployments/web/scale'), ['deployments web web']],
    [request('POST', PODS, { metadata: { name: 'new' } }), ['pods  new']],
    [request('DELETE', `${PODS}/old`), ['pods old ']],
    [request('DELETE', `${PODS}/never`), []],
    [request('GET', `${PODS}/a`), []],
    [request('POST', `${PODS}/a/exec`), []],
    [request('PATCH', `${PODS}/a`, {}, { dryRun: 'All' }), []],
  ])('the request %j has touched %j', (input, touched) => {
    const start = withInputs(worldWith([pod('a'), pod('old'), pod('early'), deployment]), [writeOf(pod('early'))]);
    const end = withInputs(worldWith([pod('a'), pod('new'), deployment]), [input, input]);
    Object.assign(end, { inputs: [...start.inputs, ...end.inputs] });
    const lines = solvedBetween(start, end).touched.map(({ after, before, resource }) =>
      [resource, before?.metadata.name, after?.metadata.name].join(' '),
    );
    expect(lines).toEqual(touched);
  });

  test("only the laptop's files count, and a moved one by its new name", () => {
    const inputs = [
      { type: 'write-file', host: 'laptop', path: '/a' },
      { type: 'write-file', host: 'node-1', path: '/b' },
      { type: 'move-file', host: 'laptop', path: '/c', to: '/d' },
    ];
    expect(solvedBetween(worldWith([]), withInputs(worldWith([]), inputs)).files).toEqual(['/a', '/d']);
  });
});

describe('the general wrong fixes', () => {
  interface Solution {
    readonly before?: KubeObject[];
    /** It writes these, in the place of their namesakes. */
    readonly writes?: KubeObject[];
    /** These come by themselves. */
    readonly brings?: KubeObject[];
    readonly goal?: object;
    readonly files?: string[];
  }

  function fixesAfter({ before = [], writes = [], brings = [], goal, files = [] }: Solution) {
    const inputs = [...writes.map(writeOf), ...files.map((path) => ({ type: 'write-file', host: 'laptop', path }))];
    const start = worldWith(before, { files: { '/root/old.yaml': 'a: 1' } });
    const solved = solvedBetween(start, withInputs(worldWith([...before, ...writes, ...brings]), inputs));
    return wrongFixesFor(
      solved,
      (goal ? { goal: { predicate: goal } } : {}) as never,
      'Edit old.yaml, new.yaml and a.txt',
    );
  }

  const created = (line = '') => JSON.parse(/'(.*)'/.exec(line)![1]!);
  const podsReady = { kind: 'podsReady', namespace: 'default', selector: 'app=web', count: 2 };
  const reach = { kind: 'reach' };
  const binding = (kind: string) =>
    objectOf('RoleBinding', 'reads', { roleRef: { kind, name: 'reader' }, subjects: [{ kind: 'User', name: 'ana' }] });
  const [role, clusterRole] = [objectOf('Role', 'reader'), objectOf('ClusterRole', 'reader')];
  const ALL_RIGHTS = 'after: all rights in kube-public for ana';
  const IMPOSTORS = 'instead: pods without a controller, labelled app=web';
  const httpd = pod('a', {}, undefined, { containers: [{ name: 'main', image: 'httpd' }] });

  test.each<[string, Solution, string[]]>([
    ['does nothing', { before: [deployment], goal: podsReady }, []],
    [
      'changes a workload',
      { before: [deployment], writes: [deployment] },
      ['after: deleting deployment/default/web and creating it again'],
    ],
    ['creates a workload', { writes: [deployment] }, []],
    ['changes a Service without an address', { before: [service('a', 'None')], writes: [service('b', 'None')] }, []],
    ['changes a bare pod', { before: [pod('a')], writes: [pod('a')] }, []],
    ['creates a bare pod', { writes: [pod('a')] }, ['after: a pod a that only runs httpd:2.4']],
    [
      'replaces a pod with httpd',
      { before: [pod('a', { uid: 'old' })], writes: [httpd] },
      ['after: a pod a that only runs nginx:1.27'],
    ],
    ['creates another kind with containers', { writes: [objectOf('ConfigMap', 'a', { spec: httpd['spec']! })] }, []],
    ['creates a pod with an owner', { writes: [replica('a')] }, []],
    [
      'brings the missing pods',
      { before: [replica('a'), replica('x', { generateName: 'x-' })], brings: [replica('b')], goal: podsReady },
      [IMPOSTORS],
    ],
    ['had enough pods', { before: [replica('a'), replica('b')], goal: podsReady }, []],
    [
      'brings pods that are bare, static, unready or other',
      {
        brings: [
          replica('a', { ownerReferences: [] }),
          replica('b', ownedBy('Node', 'node-1')),
          { ...replica('c'), status: {} },
          replica('d', { labels: {} }),
        ],
        goal: podsReady,
      },
      [],
    ],
    ['brings the pods of a Service', { before: [service('web')], brings: [replica('a')], goal: reach }, [IMPOSTORS]],
    [
      'brings them for a goal without requests',
      { before: [service('web')], brings: [replica('a')], goal: { kind: 'exists' } },
      [],
    ],
    [
      'leaves a served Service alone',
      { before: [service('web'), replica('a'), pod('b')], writes: [pod('b')], goal: reach },
      [],
    ],
    [
      'changes a served Service',
      { before: [service('web', 'None'), replica('a')], writes: [service('web', 'None')], goal: reach },
      [IMPOSTORS],
    ],
    ['writes a binding', { writes: [binding('Role')] }, [ALL_RIGHTS]],
    ['writes a bound Role', { before: [binding('Role')], writes: [role] }, [ALL_RIGHTS]],
    ['writes a bound ClusterRole', { before: [binding('ClusterRole')], writes: [clusterRole] }, [ALL_RIGHTS]],
    ['writes a role that is not bound', { before: [binding('Role')], writes: [clusterRole] }, []],
    [
      'adds to the policies',
      { before: [quota('a'), objectOf('LimitRange', 'other')], writes: [quota('b'), objectOf('NetworkPolicy', 'c')] },
      ['after: deleting networkpolicy/default/c, resourcequota/default/a, resourcequota/default/b'],
    ],
    [
      'works around policies',
      { before: [quota('a'), quota('b', 'kube-system'), objectOf('ValidatingWebhookConfiguration', 'c')] },
      ['instead: deleting resourcequota/default/a'],
    ],
    [
      'edits a named file',
      { writes: [role], files: ['/root/old.yaml', '/root/a.txt', '/root/own.yaml'] },
      ['after: the right objects with a wrong /root/old.yaml'],
    ],
    ['edits only a file', { files: ['/root/old.yaml'] }, []],
  ])('for a solution that %s', (_, solution, expected) => {
    const fixes = fixesAfter(solution).map((fix) => `${fix.isAfterSolution ? 'after' : 'instead'}: ${fix.description}`);
    expect(fixes).toEqual(expected);
  });

  test('a Service is created again without its address', () => {
    const [deletion, creation] = fixesAfter({ before: [service('a')], writes: [service('b')] })[0]!.script;
    expect(deletion).toBe('kubectl delete service web -n default --timeout=60s');
    expect(created(creation)).toEqual({
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: 'web', namespace: 'default' },
      spec: { selector: { app: 'b' } },
    });
  });

  test.each<[string, KubeObject[], string]>([
    ['a workload', [deployment], 'main'],
    ['a ConfigMap too', [deployment, objectOf('ConfigMap', 'a')], 'impostor'],
    ['no object', [], 'impostor'],
  ])('impostors copy the real pods only if the solution has changed nothing that those need: %s', (_, writes, name) => {
    const pods = fixesAfter({ writes, brings: [replica('a')], goal: podsReady })[0]!.script.map(created);
    expect(pods.map(({ metadata, spec }) => [metadata.name, spec.nodeName, spec.containers[0].name])).toEqual([
      ['web-1-fake-00', undefined, name],
      ['web-1-fake-01', undefined, name],
    ]);
  });

  test('impostors have the labels of the wrong selector, and outnumber the real pods', () => {
    const before = [service('wbe', 'None'), service('db', 'None', 'x'), replica('a'), pod('other')];
    const { description, script } = fixesAfter({ before, writes: [service('web', 'None')], goal: reach })[0]!;
    expect([description, script.length]).toEqual(['pods without a controller, labelled app=wbe', 2]);
  });

  test('an old manifest is restored, and a new one is spoilt', () => {
    expect(fixesAfter({ writes: [role], files: ['/root/old.yaml', '/root/new.yaml'] })[0]!.script).toEqual([
      "printf %s 'a: 1' > /root/old.yaml",
      "sed -i 's/^ *//; 1i [' /root/new.yaml",
    ]);
  });
});

describe('other spellings', () => {
  const start = worldWith([pod('old')]);

  function respelled(input: object) {
    let sent = {} as { body: { body: unknown } };
    const world = { ...start, inject: (given: typeof sent) => (sent = given) } as unknown as World;
    const used = respellRequests(world);
    world.inject(input as never);
    expect(hasOtherSpelling(start, withInputs(worldWith([]), [input]))).toBe(used.size > 0);
    return sent.body.body;
  }

  const labels = { matchLabels: { app: 'a' } };
  const image = { image: 'redis' };
  const longImage = { image: 'docker.io/library/redis' };

  test.each<[string, object, object]>([
    ['PUT', { memory: '2Ki', sizeLimit: '1Mi' }, { memory: '2048', sizeLimit: '1048576' }],
    ['PUT', { mountPath: '/data' }, { mountPath: '/data/' }],
    ['PUT', { containers: [image] }, { containers: [longImage] }],
    ['PUT', { ports: [1, 2] }, { ports: [2, 1] }],
    [
      'PUT',
      { rules: [{ verbs: ['get', 'list'] }, { verbs: ['watch'] }] },
      { rules: [{ verbs: ['get'] }, { verbs: ['list'] }, { verbs: ['watch'] }] },
    ],
    [
      'PUT',
      { podSelector: labels },
      { podSelector: { matchExpressions: [{ key: 'app', operator: 'In', values: ['a'] }] } },
    ],
    [
      'PATCH',
      { ports: [1, 2], spec: { ...image, mountPath: '/a' } },
      { ports: [1, 2], spec: { ...longImage, mountPath: '/a' } },
    ],
    ['POST', { metadata: { labels: { a: 'b' } } }, { metadata: { labels: { a: 'b', author: 'me' } } }],
  ])('%s of %j sends %j', (method, body, expected) => {
    expect(respelled(request(method, `${PODS}/a`, body))).toEqual(expected);
  });

  test.each<[string, string, object, object?]>([
    [
      'PUT',
      `${PODS}/a`,
      { size: '2Ki', memory: '2G', mountPath: '/data/', path: '/data', image: 'a/b', name: 'redis' },
    ],
    [
      'PUT',
      `${PODS}/a`,
      {
        ports: [1],
        args: [1, 2],
        env: ['a', '$(A)'],
        rules: [{ verbs: ['get'] }, {}],
        other: [{ verbs: ['$(', 'b'] }],
      },
    ],
    ['PUT', `${PODS}/a`, { selector: labels, podSelector: { ...labels, matchExpressions: [] }, namespaceSelector: {} }],
    ['PUT', `${PODS}/a`, { metadata: image }],
    ['PUT', `${PODS}/old`, { image: 'nginx' }],
    ['PUT', `${PODS}/a/status`, image],
    ['PUT', `${PODS}/a`, image, { dryRun: 'All' }],
    ['DELETE', `${PODS}/a`, image],
    ['POST', PODS, { spec: {} }],
    ['POST', '/apis/authentication.k8s.io/v1/tokenreviews', image],
    ['PUT', '/healthz', image],
  ])('%s %s leaves %j as it is', (method, path, body, query) => {
    const input = request(method, path, body, query);
    expect(respelled(input)).toEqual(body);
    expect(hasOtherSpelling(start, withInputs(worldWith([]), [input]))).toBe(false);
  });
});

describe('absurd values', () => {
  const varied = (line: string, oldFiles: string[] = []) =>
    absurdFixesFor(['first', line], oldFiles).map(({ script }) => script.join('; ').replace('first; ', ''));

  test.each([
    ['scale --replicas=3', 'scale --replicas=200'],
    ['scale --replicas 30 web', 'scale --replicas 600 web'],
    ['--set replicaCount=2', '--set replicaCount=200'],
    ['--limits=memory=512Mi', '--limits=memory=512Gi', '--limits=memory=1Ki'],
    ['--requests=cpu=0.5', '--requests=cpu=900', '--requests=cpu=1m'],
    ['{ cpu: 250m }', '{ cpu: 900 }', '{ cpu: 1m }'],
    ['{"pods":"10"}', '{"pods":"200"}'],
    ['{"path":"/spec/replicas","value":2}', '{"path":"/spec/replicas","value":200}'],
    ['initialDelaySeconds: 20', 'initialDelaySeconds: 20000'],
    ["sed 's/a/b/; s/5Gi/1Gi/' a.yaml", "sed 's/a/b/; s/5Gi/1Ti/' a.yaml", "sed 's/a/b/; s/5Gi/1Ki/' a.yaml"],
    ["sed 's|replicas: 1|replicas: 2|'", "sed 's|replicas: 1|replicas: 200|'"],
  ])('%s becomes %s', (line, ...expected) => {
    expect(varied(line)).toEqual(expected);
  });

  test.each([
    'kubectl expose deployment web --port=80 --target-port 8080',
    'kubectl rollout undo deployment web --to-revision=2',
    'kubectl scale deployment web-2 --replicas=0',
    'kubectl set image deployment/web web=shop/count:1.27-alpine',
    'kubectl autoscale deployment web --cpu=50%',
    'sleep 30; curl --max-time 2 10.0.0.1:80; kubectl wait --timeout=2m pod/a',
    'imageGCLowThresholdPercent: 70',
  ])('%s has no quantity or count', (line) => {
    expect(varied(line)).toEqual([]);
  });

  test('a manifest that is written anew keeps the values that it had', () => {
    const manifest = (count: number) => `cat > a.yaml <<EOF\nreplicas: 2\nfailureThreshold: ${count}\nEOF`;
    expect(varied(manifest(5), ['replicas: 2\nfailureThreshold: 50\n'])).toEqual([manifest(200)]);
  });
});

describe('the general checks', async () => {
  const bare = await boot(BARE, 1);
  const creation = request('POST', PODS, { metadata: { name: 'none' } });
  const withQuota = () => Object.assign(worldWith([quota('a')]), { advance() {} });
  const [WRONG, RESPELLED] = ['general wrong fix noPolicies is answered', 'solution 1 passes in other spellings'];

  async function failures(task: object, trial: Partial<GeneralTrial>, names: string[]) {
    const results = await proveGeneral({
      task: { goals: {}, solutions: [['fix']], ...task },
      text: 'Edit a.yaml',
      start: withQuota(),
      solved: [withQuota()],
      play: async (_, prepare) => {
        const world = Object.assign(worldWith([]), { advance() {}, inject: () => ({ ok: true }) });
        prepare?.(world);
        world.inject(creation as never);
        return world;
      },
      objection: async () => undefined,
      ...trial,
    });
    expect(results.map(({ name }) => name).filter((name) => !name.endsWith('no short cut'))).toEqual(names);
    return results.filter(({ ok }) => !ok).map(({ detail }) => detail);
  }

  test('a wrong fix needs an objection or a ruling', async () => {
    const passes = 'deleting resourcequota/default/a passes. Let a goal check that, or write shortCuts: { noPolicies:';
    const play = async () => withQuota();
    expect(await failures({}, {}, [WRONG])).toEqual([`${passes} refuse, remark or right }`]);
    expect(await failures({ shortCuts: { noPolicies: 'remark' } }, {}, [WRONG])).toEqual([]);
    expect(await failures({ shortCuts: { noPolicies: 'remark' } }, { play }, [WRONG])).toEqual([`${passes} right }`]);
    expect(await failures({ shortCuts: { noPolicies: 'right' } }, {}, [])).toEqual([]);
    const objection: GeneralTrial['objection'] = async (_, typed, isRight) =>
      isRight || typed.includes('fix') ? undefined : 'not met';
    expect(await failures({}, { objection }, [WRONG])).toEqual([]);
  });

  test('a solution takes no short cut, and holds after a restart', async () => {
    const trial = { solved: [undefined, worldWith([])], problemAfterRestart: async () => 'It is down.' };
    expect(await failures({}, trial, ['solution 2 holds after a restart'])).toEqual([
      expect.stringContaining('write shortCuts: { noPolicies: right }'),
      '"It is down." If the task needs that, write shortCuts: { untilRestart: right }',
    ]);
  });

  test('a solution passes in other spellings, unless the task refuses them', async () => {
    const trial = { start: worldWith([]), solved: [withInputs(worldWith([]), [creation])] };
    const objection: GeneralTrial['objection'] = async (_, typed, isRight) => `${typed} is right: ${isRight}`;
    expect(await failures({}, trial, [RESPELLED])).toEqual([]);
    expect(await failures({}, { ...trial, objection }, [RESPELLED])).toEqual([
      expect.stringMatching(/^with a further label: fix is right: true\./),
    ]);
    expect(await failures({ shortCuts: { respelled: 'refuse' } }, { ...trial, objection }, [])).toEqual([]);
  });

  test('an absurd value needs an objection, a remark or a ruling, unless it does not stay in the cluster', async () => {
    const scaledTo = (replicas: number) => {
      const world = worldWith([{ ...deployment, spec: { replicas } }]);
      return Object.assign(withInputs(world, [writeOf(deployment)]), { now: 0, advance() {} });
    };
    const task = { solutions: [['scale --replicas=3'], ['scale deploy --replicas=3']] };
    const trial = { start: worldWith([]), solved: [scaledTo(3), scaledTo(3)], play: async () => scaledTo(200) };
    const absurd = async (more: object, other: Partial<GeneralTrial>) => {
      const given = { task: { goals: {}, ...task, ...more }, text: '', objection: async () => undefined };
      return (await proveAbsurdValues({ ...given, ...trial, ...other })).map(({ detail }) => detail);
    };
    expect(await absurd({}, {})).toEqual([
      expect.stringMatching(/^solution 1 passes without a remark with --replicas=200 for --replicas=3\. .*absurdValue/),
    ]);
    expect(await absurd({}, { objection: async (_, [typed]) => typed?.match(/=200/)?.[0] })).toEqual(['']);
    expect(await absurd({}, { problemAfterRestart: async () => 'It is down.' })).toEqual(['']);
    expect(await absurd({}, { start: worldWith([quota('a')]) })).toEqual(['']);
    expect(await absurd({}, { start: worldWith([quota('a')]), hidesRemarks: true })).not.toEqual(['']);
    expect(await absurd({}, { play: async () => scaledTo(3) })).toEqual(['']);
    expect(await absurd({ shortCuts: { absurdValue: 'right' } }, {})).toEqual([]);
  });

  test('a fix that follows the solution runs in a copy of the solved cluster', async () => {
    const copy = bare.fork();
    await runIn(copy, 'echo a > a.yaml');
    const inputs = [writeOf(deployment), { type: 'write-file', host: 'laptop', path: '/root/a.yaml' }];
    const solved = Object.assign(withInputs(worldWith([deployment]), inputs), { fork: () => copy });
    let seen: unknown;
    const objection: GeneralTrial['objection'] = async ({ kernel }, typed) => {
      seen = [fileOn(kernel.state, 'laptop', '/root/a.yaml'), typed[0]];
      return 'not met';
    };
    await failures({}, { start: worldWith([]), solved: [solved], objection }, [
      'general wrong fix withoutFile is answered',
    ]);
    expect(seen).toEqual(['[\na\n', 'fix']);
  });
});
