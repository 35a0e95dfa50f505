import { readFileSync } from 'node:fs';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { GATES } from '../../../../src/sim/cluster/observe/close-ups/api-requests.ts';
import { apiServerCloseUp } from '../../../../src/ui/pictures/close-ups/api-server/api-server.ts';
import type { ApiServerCloseUp } from '../../../../src/ui/pictures/close-ups/api-server/data.ts';
import { apiServerMechanism } from '../../../../src/ui/pictures/close-ups/api-server/mechanism.ts';
import { apiServerWords } from '../../../../src/ui/pictures/close-ups/api-server/words.ts';
import { inspect } from '../../../../src/ui/pictures/xray/inspect.ts';
import { VARIATION } from '../../../support/sweep.ts';
import { booted, drawn, expectToFit, watch } from './watched-cluster.ts';

const small = booted('small');
const webhook = readFileSync('lessons-content/apiserver/03-absent-guard/rules.yaml', 'utf8');
const addWebhook = `kubectl apply -f - <<'END'\n${webhook}END`;
const addStranger = 'kubectl config set-credentials stranger --token=wrong';

async function after(...lines: string[]) {
  const cluster = watch(apiServerMechanism, small.fork());
  for (const line of lines) await cluster.type(line, 1);
  expectToFit(cluster.picture('en'));
  expectToFit(cluster.picture('es'));
  return cluster;
}

/** Revisions depend on everything that the cluster has done. */
const steady = (text: string) => text.replace(/(rev\.|revision|■) \d+/g, '$1 N').replace(/×\d+/g, '×N');
const shown = (picture: ApiServerCloseUp) => `\n${steady(drawn(picture))}\n`;

test('the gates are the first tab of the API server, and routine requests have no row', async () => {
  expect(inspect(small, 'cp-1/kube-apiserver')?.tabs[0]).toBe('closeUp');
  const idle = (await after('sleep 10')).picture('es');
  expect(idle.rows).toEqual([]);
  expect(`\n${drawn(idle, 66)}\n`).toMatchInlineSnapshot(`
    "
    API server ●       TLS┏━━authn━━┳authz┳muta━┳valida┳admite┓ etcd
                          ┃         ┃     ┃     ┃      ┃      ┃
                          ┃         ┃     ┃     ┃      ┃      ┃
                          ┃         ┃     ┃     ┃      ┃      ┃
    Cada petición de kubectl pasará por estas puertas, en orden.
    "
  `);
});

test('each request ends at the gate that refused it', async () => {
  const cluster = await after(
    addStranger,
    'kubectl get pods',
    'kubectl get pods --user stranger',
    'kubectl delete pod web --as robot',
    'kubectl create configmap Menu',
    'kubectl create configmap menu',
  );
  expect(shown(cluster.picture())).toMatchInlineSnapshot(`
    "
    API server ●  TLS┏authentication┳authorization┳mutate┳validation┳admit┓ etcd
    list pods       ✓┫✗ 401 invalid bearer token  ┃      ┃          ┃     ┃
    delete pod web  ✓╂── ✓ robot ───┫✗ 403 no role allows it        ┃     ┃
    create cm Menu  ✓╂── ✓ admin ───╂───── ✓ ─────╂─ ✓ ──┫✗ 422 metadata.name
    create cm menu  ✓╂── ✓ admin ───╂───── ✓ ─────╂─ ✓ ──╂─── ✓ ────╂─ ✓ ─╂■ N
    "
  `);
});

test('an old resourceVersion is refused by the storage, before validation', VARIATION, async () => {
  const cluster = await after(
    'kubectl create configmap menu -o yaml > old.yaml',
    'kubectl label configmap menu a=b',
    'kubectl replace -f old.yaml',
  );
  expect(shown(cluster.picture())).toMatchInlineSnapshot(`
    "
    API server ●  TLS┏authentication┳authorization┳mutate┳validation┳admit┓ etcd
    create cm menu  ✓╂── ✓ admin ───╂───── ✓ ─────╂─ ✓ ──╂─── ✓ ────╂─ ✓ ─╂■ N
    patch cm menu   ✓╂── ✓ admin ───╂───── ✓ ─────╂─ ✓ ──╂─── ✓ ────╂─ ✓ ─╂■ N
    update cm menu  ✓╂── ✓ admin ───╂───── ✓ ─────╂─ ✓ ──╂──────────╂─────┫✗ 409
    ╰ the object has been modified; please apply your changes to the latest …
    "
  `);
});

test('the refusals of a controller share one row, and its success follows', VARIATION, async () => {
  const cluster = await after(
    'kubectl create quota share --hard=limits.memory=1Gi',
    'kubectl create deployment songs --image=nginx:1.27',
  );
  expect(shown(cluster.picture())).toMatchInlineSnapshot(`
    "
    API server ●  TLS┏authentication┳authorization┳mutate┳validation┳admit┓ etcd
    create quota    ✓╂── ✓ admin ───╂───── ✓ ─────╂─ ✓ ──╂─── ✓ ────╂─ ✓ ─╂■ N
    create deploy   ✓╂── ✓ admin ───╂───── ✓ ─────╂─ ✓ ──╂─── ✓ ────╂─ ✓ ─╂■ N
    create pod      ✓╂ ✓ replicaset ╂───── ✓ ─────╂─ ✓+ ─╂─── ✓ ────┫✗ 403 ×N
    ╰ failed quota: share: must specify limits.memory for: nginx
    "
  `);
  expect(cluster.stills().at(-1)?.sentence).toBe('Then a request of replicaset-controller is refused.');
  await cluster.type('kubectl set resources deployment songs --limits=memory=64Mi', 1);
  expect(cluster.picture().rows.at(-1)).toMatchObject({ user: 'replicaset', end: { sign: '■' } });
});

test('a refused drain is explained by its eviction, not by the reads that follow', VARIATION, async () => {
  const cluster = await after(
    `for name in a b; do kubectl run $name --image=nginx:1.27 --overrides='{"spec":{"nodeName":"node-1"}}'; done`,
    'kubectl create pdb keep --selector=run=a --min-available=1; sleep 15',
    'kubectl drain node-1 --force --ignore-daemonsets --delete-emptydir-data --timeout=8s',
  );
  expect(cluster.picture().headline.text).toContain('PodDisruptionBudget');
  await cluster.type('kubectl get pods', 1);
  expect(cluster.picture().rows.find(({ rank }) => rank === 0)?.verb).toBe('list');
});

test('the 401 of a component goes when it restarts with a new certificate', VARIATION, async () => {
  const cluster = await after(
    'fault inject expire-certificate cp-1 /etc/kubernetes/scheduler.conf',
    'fault inject kill cp-1/kube-scheduler; sleep 40',
  );
  expect(drawn(cluster.picture())).toContain('401 kube-scheduler');
  await cluster.type('ssh cp-1 kubeadm certs renew scheduler.conf; fault inject kill cp-1/kube-scheduler', 60);
  expect(drawn(cluster.picture())).not.toContain('401 kube-scheduler');
});

test(
  'the headline explains the last row, also when a read follows the refusals of a controller',
  VARIATION,
  async () => {
    const { picture, type } = await after(
      'kubectl create quota none --hard=pods=0',
      'kubectl create deployment a --image=nginx',
    );
    await type('kubectl get pods');
    expect(picture().rows.at(-1)).toMatchObject({ rank: 0, verb: 'list' });
    expect(picture().headline.text).toMatch(/^A read/);
    await type('true', 10);
    expect(picture().rows.at(-1)).toMatchObject({ rank: 0, user: 'replicaset' });
    expect(picture().headline.health).toBe('broken');
  },
);

test('the buttons end at different gates, also when pressed again, and the switch of etcd closes the last one', async () => {
  const { controls, picture, type } = await after();
  const press = async (wanted: string, seconds = 1) => {
    await type(
      controls().flatMap((each) => (each.name === wanted && 'line' in each ? each.line : []))[0] ?? 'false',
      seconds,
    );
    const row = picture().rows.at(-1);
    return `${GATES[row?.marks.length ?? 0]} ${row?.end.sign}`;
  };
  const ends: string[] = [];
  for (const name of ['Read', 'Write', 'Write', 'No rights', 'Invalid']) ends.push(await press(name));
  expect(ends).toEqual(['storage ✓', 'storage ■', 'storage ■', 'authorization ✗', 'validation ✗']);
  await press('etcd', 8);
  expect(picture().storageFault).toBe('stopped');
  expect(await press('Write', 0)).toMatch(/✗$/);
});

test('NamespaceLifecycle refuses a deletion in the mutating phase', VARIATION, async () => {
  const { picture } = await after('kubectl delete namespace default');
  expect(picture().rows.at(-1)?.marks).toHaveLength(GATES.indexOf('mutation'));
});

test('a stopped API server keeps its rows', VARIATION, async () => {
  const cluster = await after(
    addWebhook,
    'kubectl run web --image=nginx:1.27',
    'fault inject power cp-1',
    'kubectl get pods',
  );
  expect(shown(cluster.picture())).toMatchInlineSnapshot(`
    "
    API ✗ stopped TLS┏authentication┳authorization┳mutate┳validation┳admit┓ etcd ✗
    create webhook  ✓╂── ✓ admin ───╂───── ✓ ─────╂─ ✓ ──╂─── ✓ ────╂─ ✓ ─╂■ N
    create pod web  ✓╂── ✓ admin ───╂───── ✓ ─────╂─ ✓+ ─╂─── ✓ ────┫✗ 500 webhook
    list pods       ✗ no route to host            ┃      ┃          ┃     ┃
    ╰ dial tcp 192.168.56.11:6443: connect: no route to host
    "
  `);
});

test('a replay passes gate by gate, and ends with the watches', async () => {
  const cluster = await after('kubectl run web --image=nginx:1.27');
  const stills = cluster.stills();
  expect(stills.map(({ sentence }) => steady(sentence))).toMatchInlineSnapshot(`
    [
      "The client connects to the API server on cp-1, with TLS encryption.",
      "The client’s certificate says who asks: kubernetes-admin.",
      "ClusterRoleBinding "kubeadm:cluster-admins" allows it.",
      "Mutating admission changes the object before it is checked.",
      "The object’s fields obey the rules of its kind.",
      "No quota, policy or webhook objects to it.",
      "etcd stores the change as revision N.",
      "Only now do those who watch this object hear of the change.",
    ]
  `);
  const stops = ['client', ...GATES, 'watches'];
  expect(stills.map(({ picture: { move } }) => [move?.from.key, move?.to[0]?.key])).toEqual(
    stops.slice(1).map((stop, at) => [stops[at], stop]),
  );
  const pictures = stills.map(({ picture }) => drawn(picture));
  expect(new Set(pictures).size).toBe(stills.length);
  expect(pictures.at(-1)).toContain('kube-scheduler');
  expect(`\n${drawn(stills[3]!.picture, 110, 14)}\n`).toMatchInlineSnapshot(`
    "
    API server ●          ┏━━TLS━━┓ ┏authentication┓ ┏authorization┓ ┏mutate━┓ ┏━validation━┓ ┏admit━┓  etcd
                          ┃secure?┃ ┃ who are you? ┃ ┃  may you?   ┃ ┃change?┃ ┃well formed?┃ ┃allow?┃
                          ┃       ┃ ┃              ┃ ┃             ┃ ┃       ┃ ┃            ┃ ┃      ┃
    create pod web        ╂── ✓ ──╂─╂── ✓ admin ───╂─╂───── ✓ ─────╂─╂✓+     ┃ ┃            ┃ ┃      ┃
                          ┃       ┃ ┃              ┃ ┃             ┃ ┃       ┃ ┃            ┃ ┃      ┃
                          ┃       ┃ ┃              ┃ ┃             ┃ ┃       ┃ ┃            ┃ ┃      ┃
                          ┃       ┃ ┃              ┃ ┃             ┃ ┃       ┃ ┃            ┃ ┃      ┃
                          ┃       ┃ ┃              ┃ ┃             ┃ ┃       ┃ ┃            ┃ ┃      ┃
                          ┃       ┃ ┃              ┃ ┃             ┃ ┃       ┃ ┃            ┃ ┃      ┃
                          ┃       ┃ ┃              ┃ ┃             ┃ ┃       ┃ ┃            ┃ ┃      ┃
                          ┃       ┃ ┃              ┃ ┃             ┃ ┃       ┃ ┃            ┃ ┃      ┃
                          ┃       ┃ ┃              ┃ ┃             ┃ ┃       ┃ ┃            ┃ ┃      ┃
    ╰ ServiceAccount set volumeMounts, serviceAccountName, volumes; Priority set priority, preemptionPolicy;
      DefaultTolerationSeconds set tolerations
    "
  `);
  for (const { picture } of cluster.stills('es')) expectToFit(picture);
  await cluster.type('fault inject power node-1');
  expect(cluster.stills()).toEqual([]);
});

test('the commands that have set up a lesson have no rows', VARIATION, async () => {
  const { world, type } = await after('kubectl create configmap early');
  const sinceUs = world.now;
  await type('kubectl create configmap late; kubectl get configmap early -o yaml');
  const { rows } = apiServerCloseUp(world.kernel.state, { sinceUs }, apiServerWords.en);
  expect(rows.map(({ verb, name }) => `${verb} ${name}`)).toEqual(['create late', 'get early']);
});

const gateByOutput = [
  [/Unauthorized|must be logged in/, 'authentication'],
  [/ cannot \w+ resource/, 'authorization'],
  [/no PriorityClass/, 'mutation'],
  [/is invalid/, 'validation'],
  [/quota|webhook|violates PodSecurity/, 'admission'],
  [/AlreadyExists|NotFound/, 'storage'],
  [/Unable to connect|was refused|x509/, 'connection'],
] as const;

const round = fc.record({
  trouble: fc.constantFrom(
    'true',
    'kubectl create quota few --hard=pods=1',
    'kubectl create rolebinding robot --clusterrole=edit --user=robot',
    'kubectl label namespace default pod-security.kubernetes.io/enforce=restricted',
    'kubectl label namespace default pod-security.kubernetes.io/enforce-',
    addWebhook,
    'kubectl delete validatingwebhookconfiguration guard',
    'fault inject expire-certificate cp-1 /etc/kubernetes/pki/apiserver.crt',
    'fault inject pause cp-1/kube-scheduler',
  ),
  who: fc.constantFrom('', '', '', '--as robot', '--user stranger'),
  request: fc.constantFrom(
    ['create', 'run a --image=nginx:1.27'],
    ['create', 'run b --image=nginx:1.27'],
    ['create', 'run Bad --image=nginx:1.27'],
    ['create', `run c --image=nginx:1.27 --overrides='{"spec":{"priorityClassName":"none"}}'`],
    ['get', 'get pod a'],
  ),
});

test.each([1, 2, 3])(
  'the row agrees with kubectl, can-i and the resourceVersion (seed %i)',
  VARIATION,
  async (seed) => {
    const cluster = await after(addStranger, 'kubectl get pods');
    for (const { trouble, who, request } of fc.sample(round, { seed, numRuns: 10, unbiased: true })) {
      const [verb, command] = request;
      await cluster.type(trouble, 0.2);
      const output = await cluster.type(`kubectl ${command} ${who} -o jsonpath={.metadata.resourceVersion}`, 0.2);
      const picture = cluster.picture();
      const { marks = [], end } = picture.rows.find(({ rank }) => rank === 0) ?? {};
      const context = `${command} ${who}\n${output}\n${drawn(picture)}`;
      const gate = gateByOutput.find(([pattern]) => pattern.test(output))?.[1];
      expect([GATES[marks.length], end?.health], context).toEqual(gate ? [gate, 'broken'] : ['storage', 'good']);
      if (!gate && verb === 'create') expect(end?.texts, context).toContain(output);
      const answer = await cluster.type(`kubectl auth can-i ${verb} pods ${who}`, 0.2);
      expect(marks.length > GATES.indexOf('authorization'), context).toBe(answer.trim() === 'yes');
      expectToFit(cluster.picture('es'));
      await cluster.type('fault heal all', 0.2);
    }
  },
);
