/** A limit of the simulator is never hidden: the shell names it once, and `why` begins with it. */
import { describe, expect, test } from 'vitest';
import { createGateway } from '../../../src/shell/laptop/gateway/gateway.ts';
import { createShell } from '../../../src/shell/laptop/prompt/shell.ts';
import { sessionFromJson } from '../../../src/shell/laptop/sessions/session-text.ts';
import { type World, worldFromSavedState } from '../../../src/sim/cluster/world.ts';
import { limitIn } from '../../../src/sim/lib/limit.ts';
import { openLaptop, say } from '../laptop/transcript.ts';
import { SLOW } from './told.ts';

const laptop = () => openLaptop({ cluster: 'single', seed: 1, bootSeconds: 60 });
const shellIn = (world: World) => createShell(createGateway(world));
const firstLine = (text: string) => text.split('\n')[0];
const answer = async (world: World, question: string) => (await shellIn(world).runScript(question)).stdout;

const nginx = (directives: string) =>
  `kubectl create configmap site --from-literal=default.conf='server { listen 80; location / { ${directives} root /usr/share/nginx/html; } }' --dry-run=client -o yaml | kubectl apply -f - >/dev/null`;
const MIRRORED = `${nginx('mirror /copy;')}
kubectl apply -f - >/dev/null <<END
apiVersion: v1
kind: Pod
metadata: {name: web, labels: {app: web}}
spec:
  volumes: [{name: site, configMap: {name: site}}]
  containers:
  - name: web
    image: nginx:1.27
    volumeMounts: [{name: site, mountPath: /etc/nginx/conf.d}]
    livenessProbe: {httpGet: {path: /, port: 80}}
END
kubectl expose pod web --port 80 >/dev/null; sleep 20`;
const MIRROR = 'Simulator limit (pod/web): not simulated: "mirror" in /etc/nginx/conf.d/default.conf:1';

const IMAGE = 'ghcr.io/example-school/course-frontend:release';
const pod = (name: string, script: string) =>
  `kubectl run ${name} --image=busybox:1.36 --restart=Never -- sh -c '${script}' >/dev/null`;

describe('a directive of nginx without effect', { timeout: SLOW }, () => {
  test('is named once, after the command that met it, on standard error', async () => {
    const { shell } = laptop();
    const order: string[] = [];
    const screen = {
      out: (text: string) => order.push(`out ${text}`),
      err: (text: string) => order.push(`err ${text}`),
    };
    const { exitCode } = await shell.runScript(`${MIRRORED}; echo next; sleep 20; (exit 3)`, { screen });
    expect(order).toEqual([`err ${MIRROR}\n`, 'out next\n']);
    expect(exitCode).toBe(3);
  });

  test('begins the answers that it touches, until nginx has loaded another configuration', async () => {
    const { shell, world } = laptop();
    await shell.runScript(
      `${pod('other', 'sleep 999')}; ${pod('client', 'while sleep 5; do wget -qO- web; done')}; ${MIRRORED}`,
    );
    for (const subject of ['', 'pod/web', 'service/web', 'configmap/site', 'pod/client', 'http://web --from other'])
      expect(firstLine(await answer(world, `why ${subject}`)), subject).toBe(MIRROR);
    for (const subject of ['pod/other', 'etcd'])
      expect(await answer(world, `why ${subject}`), subject).not.toContain('not simulated');
    await shell.runScript(`${nginx('')}; sleep 100; kubectl exec web -- nginx -s reload; sleep 1`);
    expect(await answer(world, 'why pod/web')).not.toContain('Simulator limit');
  });

  test('stays in a fork and in a saved cluster, and goes with a rewind', async () => {
    const { shell, world } = laptop();
    const before = world.now;
    await shell.runScript(MIRRORED);
    expect(sessionFromJson(JSON.stringify(world.save())).ok).toBe(true);
    const opened = worldFromSavedState(world.spec, world.seed, JSON.parse(JSON.stringify(world.save().image))).world;
    for (const copy of [world.fork(), opened]) expect(firstLine(await answer(copy, 'why pod/web'))).toBe(MIRROR);
    expect(await say(shellIn(opened), 'sleep 1')).toBe('');
    world.rewind(before);
    expect(world.kernel.state.limits.size).toBe(0);
  });
});

describe('an image that is not simulated', { timeout: SLOW }, () => {
  test('is named by the shell and by why, with all its words, as long as the pod wants it', async () => {
    const { shell, world } = laptop();
    const notice = `Simulator limit (pod/p): not simulated: image ${IMAGE}. \`k8s-descompuesto images\` lists those that can be pulled; describe your own under \`images\` in the cluster file`;
    expect(await say(shell, `kubectl run p --image=${IMAGE}; sleep 30`)).toBe(`pod/p created\n${notice}`);
    const said = await answer(world, 'why pod/p');
    expect(firstLine(said)).toBe(notice);
    expect(said).not.toContain('not …');
    expect(await say(shell, 'sleep 60; kubectl set image pod/p p=nginx:1.27; sleep 30')).toBe('pod/p image updated');
    expect(await answer(world, 'why')).not.toContain('Simulator limit');
  });

  test('is named once for all replicas, in Spanish too, and not after they are gone', async () => {
    const { world } = laptop();
    const shell = createShell(createGateway(world), { language: () => 'es' });
    const said = await say(shell, `kubectl create deployment web --image=${IMAGE} --replicas=3; sleep 30`);
    expect(said.match(/^Límite del simulador \(pod\/web-\S+\): not simulated: image/gm)).toHaveLength(1);
    expect((await answer(world, 'why deployment/web')).match(/^Simulator limit/gm)).toHaveLength(1);
    await say(shell, 'kubectl delete deployment web; sleep 30');
    expect(await answer(world, 'why')).not.toContain('not simulated');
  });
});

describe('scripts', { timeout: SLOW }, () => {
  test('a limit counts although its message was thrown away, and is never printed into a redirection', async () => {
    const { shell } = laptop();
    const script = `${pod('quiet', 'cat /proc/slabinfo 2>/dev/null')}; x=$({ sleep 20; echo a; echo b; } 2>&1); echo "[$x]"`;
    expect(await shell.runScript(script)).toEqual({
      stdout: '[a\nb]\n',
      stderr: 'Simulator limit (pod/quiet): not simulated: /proc/slabinfo\n',
      exitCode: 0,
    });
    expect(await say(laptop().shell, 'cat /proc/buddyinfo 2>/dev/null; true')).toBe(
      'Simulator limit (laptop): not simulated: /proc/buddyinfo',
    );
  });

  test('a message that the command has printed is not repeated', async () => {
    const { shell } = laptop();
    await say(shell, `${pod('box', 'sleep 999')}; sleep 20`);
    expect((await say(shell, 'kubectl exec box -- cat /proc/slabinfo')).match(/not simulated/g)).toHaveLength(1);
  });

  test("a user's own words are no limit", async () => {
    const { shell, world } = laptop();
    const words = 'n=not; echo "$n simulated: a"; echo "$n simulated: b" >&2; cat "not simulated: c"';
    const python = `kubectl run py --image=python:3.12 -- python -c 'print("not " + "simulated: d")' >/dev/null`;
    expect(await say(shell, `${pod('own', words)}; ${python}; sleep 40`)).toBe('');
    expect(await say(shell, 'kubectl logs own; kubectl logs py')).toMatch(/simulated: a.*simulated: d/s);
    expect(world.kernel.state.limits.size).toBe(0);
  });

  test("what a lesson's setup has met is not the learner's", async () => {
    const { shell } = laptop();
    await shell.runScript(`kubectl run p --image=${IMAGE}; sleep 20`);
    shell.forgetHistory();
    expect(await say(shell, 'sleep 60')).toBe('');
  });
});

test('a stand-in that an add-on brings is named only when the question is about it', { timeout: SLOW }, async () => {
  const { shell, world } = laptop();
  expect(await say(shell, 'kubectl run ui --image=longhornio/longhorn-ui:v1.10.1 >/dev/null; sleep 40')).toBe('');
  expect(await answer(world, 'why')).not.toContain('not simulated');
  expect(await answer(world, 'why pod/ui')).toMatch(/^Simulator limit \(pod\/ui\): not simulated: longhorn-ui\. /);
});

test('a sentence that quotes a command line does not show a Secret', { timeout: SLOW }, async () => {
  const script = `kubectl create secret generic login --from-literal=password=open-sesame
kubectl run tool --image=python:3.12 --restart=Never --overrides='{"spec":{"containers":[{"name":"tool","image":"python:3.12","command":["python","-m","$(password)"],"envFrom":[{"secretRef":{"name":"login"}}]}]}}'
sleep 40`;
  expect((await laptop().shell.runScript(script)).stderr).toBe(
    'Simulator limit (pod/tool): not simulated: python -m ***\n',
  );
});

test('a flood of limits displaces only its own', () => {
  const { kernel } = laptop().world;
  const [quiet, loud] = ['kubelet', 'etcd'].map((name) =>
    [...kernel.state.processes.values()].find(({ program }) => program === name),
  );
  kernel.as(quiet!, (io) => io.log('not simulated: one thing'));
  for (let i = 0; i < 600; i++) kernel.as(loud!, (io) => io.log(`not simulated: thing ${i}`));
  const texts = [...kernel.state.limits.values()].map(({ text }) => text);
  expect([texts.length, texts[0], texts.at(-1)]).toEqual([500, 'not simulated: one thing', 'not simulated: thing 599']);
});

test.each([
  ['Failed to pull image "a": rpc error: not simulated: image a\nmore', 'not simulated: image a'],
  ['"Failed" err="sync \\"a\\": not simulated: the plugin \\"b\\"" pod="c"', 'not simulated: the plugin "b"'],
  ['{"level":"warn","msg":"not simulated: a field","b":1}', 'not simulated: a field'],
  ['10.0.0.1 "GET / HTTP/1.1" 200 "-" "not simulated: my agent"', undefined],
])('the limit in %j', (line, limit) => expect(limitIn(line)).toBe(limit));
