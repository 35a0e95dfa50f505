import { readFileSync } from 'node:fs';
import fc from 'fast-check';
import { beforeAll, describe, expect, test } from 'vitest';
import { type World, wallMs } from '../../../../src/sim/cluster/world.ts';
import type { KubeletCloseUp } from '../../../../src/ui/pictures/close-ups/kubelet/data.ts';
import { kubeletMechanism } from '../../../../src/ui/pictures/close-ups/kubelet/mechanism.ts';
import { buttonsOf } from '../../../../src/ui/pictures/controls/control.ts';
import { VARIATION } from '../../../support/sweep.ts';
import { booted, drawn, expectToFit, watch } from './watched-cluster.ts';

let website: World;

beforeAll(async () => {
  website = booted('small');
  const manifest = readFileSync('lessons-content/talk/01-descomponiendo/web.yaml', 'utf8');
  await watch(kubeletMechanism, website).type(`kubectl apply -f - <<'END'\n${manifest}\nEND`, 20);
});

const fresh = (...entries: string[]) => watch(kubeletMechanism, website.fork(), entries);
type Cluster = ReturnType<typeof fresh>;

const killNginx = "ssh node-1 'crictl stop -t 0 $(crictl ps -q --name nginx | head -1)'";

function run(name: string, container: object): string {
  const spec = { nodeName: 'node-1', containers: [{ name, image: 'nginx:1.27', ...container }] };
  return `kubectl run ${name} --image=nginx --overrides='${JSON.stringify({ spec })}'`;
}

function look(cluster: Cluster): string {
  expectToFit(cluster.picture());
  expectToFit(cluster.picture('es'));
  return drawn(cluster.picture());
}

/** The drawing in a large terminal. */
const large = (picture: KubeletCloseUp) => `\n${drawn(picture, 100, 19)}`;

function moveIn({ move }: KubeletCloseUp): string {
  return `${move?.label}: ${move?.from.name} ${move?.isLost ? '✗' : '→'} ${move?.to[0]?.name}`;
}

function replay(cluster: Cluster): string {
  const stills = cluster.stills();
  for (const [at, { picture, sentence }] of stills.entries()) {
    expectToFit(picture);
    expect(picture.move, sentence).toBeDefined();
    expect(sentence.length, sentence).toBeLessThanOrEqual(68);
    expect(picture).not.toEqual(stills[at - 1]?.picture);
  }
  return stills.map(({ picture, sentence }) => `${sentence} [${moveIn(picture)}]`).join('\n');
}

describe('a pod', () => {
  test('passes the stations on the node where it lands, and crashes into a back-off', async () => {
    const cluster = fresh();
    await cluster.type("kubectl run crash --image=busybox:1.37 -- sh -c 'exit 3'", 8);
    expect(look(cluster)).toMatchInlineSnapshot(`
      "kubelet on node-3  volumes sandbox network image init start probes
      crash              ✓ ───── ✓ ───── ✓ ───── ✓ ─── · ── ✗ exit 3 · 1 restart
                        CrashLoopBackOff 10 s: again in 4 s ╯
      web-…-h6xt6        ✓ ───── ✓ ───── ✓ ───── ✓ ─── · ── ✓ ─── ● Ready
      Lease renewed 2 s ago ─▸ node Ready                                     +1 pod"
    `);
    expect(replay(cluster)).toMatchInlineSnapshot(`
      "crash is bound to node-3. Nothing of it runs yet. [pod spec: API server → kubelet]
      The kubelet first mounts the volumes of crash. [volumes: kubelet → crash]
      It asks containerd for a sandbox, which the containers will share. [RunPodSandbox: kubelet → containerd]
      The CNI plugin gives the sandbox its address, 10.244.3.3. [10.244.3.3: containerd → crash]
      containerd pulls busybox:1.37 from its registry. [PullImage: kubelet → containerd]
      containerd creates the container in the sandbox, and starts it. [StartContainer: kubelet → containerd]
      The container's process ends (exit 3). [exit 3: containerd → kubelet]
      The kubelet starts a new container in the same pod. [StartContainer: kubelet → containerd]
      The container's process ends (exit 3). [exit 3: containerd → kubelet]
      It keeps ending, so the kubelet waits 10 s: CrashLoopBackOff. [CrashLoopBackOff: kubelet → API server]"
    `);
    await cluster.type('kubectl create configmap other');
    expect(replay(cluster)).toBe('');
  });

  test('gets a new container for one that was killed', VARIATION, async () => {
    const cluster = fresh();
    await cluster.type(killNginx, 5);
    expect(replay(cluster)).toMatchInlineSnapshot(`
      "The container's process ends (exit 137). [exit 137: containerd → kubelet]
      The kubelet starts a new container in the same pod. [StartContainer: kubelet → containerd]
      web-…-sd7cp runs, and waits for its readiness probe. [readiness?: kubelet → web-…-sd7cp]
      web-…-sd7cp has passed every station and is Ready. [Ready: kubelet → API server]"
    `);
  });

  test('is killed for its liveness probe, and not for its readiness probe', VARIATION, async () => {
    const cluster = fresh();
    const probe = { httpGet: { path: '/health', port: 80 }, periodSeconds: 2 };
    await cluster.type(run('shy', { readinessProbe: probe }), 10);
    expect(look(cluster)).toContain('readiness probe fails: no traffic, but no restart · HTTP 404');
    await cluster.type(run('sick', { command: ['sleep', '999'], livenessProbe: probe }), 12);
    expect(look(cluster)).toMatchInlineSnapshot(`
      "kubelet on node-1  volumes sandbox network image init start probes
      sick               ✓ ───── ✓ ───── ✓ ───── ✓ ─── · ── ▲ SIGTERM
      ╰ liveness probe failed · asked to stop: SIGKILL in 25 s
      shy                ✓ ───── ✓ ───── ✓ ───── ✓ ─── · ── ✓ ─── ✗ unready
      Lease renewed 6 s ago ─▸ node Ready                                    +2 pods"
    `);
  });

  test('is stopped with preStop, SIGTERM and SIGKILL', VARIATION, async () => {
    const cluster = fresh();
    await cluster.type(
      run('deaf', { command: ['sleep', '999'], lifecycle: { preStop: { sleep: { seconds: 2 } } } }),
      5,
    );
    await cluster.type('kubectl delete pod deaf --grace-period=5');
    expect(replay(cluster)).toMatchInlineSnapshot(`
      "The pod is deleted in the API. Only its kubelet can stop it. [deletion: API server → kubelet]
      The grace period begins, and the preStop hook runs first. [preStop: kubelet → deaf]
      The process gets SIGTERM, and may use the rest of its grace period. [SIGTERM: containerd → deaf]
      The process has not ended by itself: SIGKILL ends it (exit 137). [SIGKILL: containerd → deaf]
      Nothing of deaf is left on the node. [pod is gone: kubelet → API server]"
    `);
  });
});

test(
  'a pod on a node that is cut off stops being shown as Ready when the control plane marks it',
  VARIATION,
  async () => {
    const cluster = fresh('node/node-1');
    await cluster.type('ssh node-1 iptables -I OUTPUT -p tcp --dport 6443 -j DROP', 30);
    expect(look(cluster)).toMatch(/web-.*● Ready/);
    await cluster.type('sleep 40');
    expect(look(cluster)).toMatch(/web-.*● running/);
    await cluster.type('ssh node-1 iptables -D OUTPUT 1');
    for (let looks = 0; looks < 80; looks++) {
      cluster.world.advance(250_000);
      expect(drawn(cluster.picture())).not.toContain('still Ready');
    }
    expect(look(cluster)).toContain('node Ready');
  },
);

test('a pod that is deleted by force runs on without being called Ready', VARIATION, async () => {
  const cluster = fresh('node/node-1');
  await cluster.type('fault inject cut node-1 cp-1', 1);
  await cluster.type('kubectl delete pod -l app=web --force', 1);
  const orphan = cluster.picture().pods.items.find(({ stored }) => stored.health === 'off');
  expect(orphan).toMatchObject({ label: 'running', why: ['not in the API, but it still runs here'] });
});

test('the controls stop the kubelet and a container, while the API still says Running', async () => {
  const cluster = fresh('node/node-1');
  const press = async (name: RegExp) => {
    const control = cluster.controls().find((each) => name.test(each.name));
    await cluster.type(buttonsOf(control!)[0]!.line, 5);
  };
  await press(/^kubelet/);
  await press(/^stop/);
  expect(large(cluster.stills()[0]!.picture)).toMatchInlineSnapshot(`
    "
    ╭ API server ────────────╮  ╭ node-1 ──────────────────────────────────────────────────────────────╮
    │                        │  │                                                                      │
    │ Lease 9 s old          │  │                  ╭ kubelet ╌╌╌╌╮                     ╭ containerd ─╮ │
    │ node still Ready       │╌╌╌╌╌╌╌╌╌ ✗ ╌╌╌╌╌╌╌╌╌┆ ✗ stopped   ┆╌╌╌╌╌ ✗ exit 0 ╌╌╌╌╌╌│ ● running   │ │
    │                        │  │                  ╰╌╌╌╌╌╌╌╌╌╌╌╌╌╯                     ╰─────────────╯ │
    │                        │  │                                                                      │
    │                        │  │ volumes    sandbox    network    image    init    start    probes    │
    │ web-…-sd7cp            │  │    ✓ ━━━━━━━━ ✓ ━━━━━━━━ ✓ ━━━━━━━ ✓ ━━━━━ · ━━━━━━ ✗ ╌╌╌╌╌╌ ○       │
    │ ▲ 1/1 Running          │  │ web-…-sd7cp  ✗ exit 0                                                │
    │                        │  │ the API still says Running · nobody restarts it                      │
    │                        │  │                                                                      │
    │ kube-proxy-qmplk       │  │    ✓ ━━━━━━━━ ✓ ━━━━━━━━ ✓ ━━━━━━━ ✓ ━━━━━ · ━━━━━━ ● ╌╌╌╌╌╌ ○       │
    │ ● 1/1 Running          │  │ kube-proxy-qmplk  ● still running                                    │
    │                        │  │ nobody probes it, and nobody would restart it                        │
    │                        │  │                                                                      │
    │                        │  │                                                                      │
    │                        │  │                                                                      │
    │                        │  │                                                                      │
    ╰────────────────────────╯  ╰──────────────────────────────────────────────────────────────────────╯"
  `);
  await press(/^kubelet/);
  expect(cluster.picture().pods.items[0]?.briefFact).toBe('↺ 1');
  await press(/^node-1/);
  expect(large(cluster.picture('es'))).toMatchInlineSnapshot(`
    "
    ╭ API server ────────────╮  ╭ node-1 ✗ apagado ╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╮
    │                        │  ┆                                                                      ┆
    │ Lease de hace 9 s      │  ┆                  ╭ kubelet ╌╌╌╌╮                     ╭ containerd ╌╮ ┆
    │ nodo aún listo         │╌╌╌╌╌╌╌╌╌ ✗ ╌╌╌╌╌╌╌╌╌┆ ✗ detenido  ┆╌╌╌╌╌╌╌╌╌ ✗ ╌╌╌╌╌╌╌╌╌┆ ✗ detenido  ┆ ┆
    │                        │  ┆                  ╰╌╌╌╌╌╌╌╌╌╌╌╌╌╯                     ╰╌╌╌╌╌╌╌╌╌╌╌╌╌╯ ┆
    │                        │  ┆                                                                      ┆
    │                        │  ┆ volúmenes    sandbox    red    imagen    init    arranque    sondas  ┆
    │ web-…-sd7cp            │  ┆     ⊘ ╌╌╌╌╌╌╌╌╌ ✗ ╌╌╌╌╌╌ ○ ╌╌╌╌╌ ○ ╌╌╌╌╌╌ ○ ╌╌╌╌╌╌╌ ○ ╌╌╌╌╌╌╌╌ ○     ┆
    │ ▲ 1/1 Running          │  ┆ web-…-sd7cp  ✗ no corre nada · 1 reinicio                            ┆
    │                        │  ┆ la API aún dice Running                                              ┆
    │                        │  ┆                                                                      ┆
    │ kube-proxy-qmplk       │  ┆     ⊘ ╌╌╌╌╌╌╌╌╌ ✗ ╌╌╌╌╌╌ ○ ╌╌╌╌╌ ○ ╌╌╌╌╌╌ ○ ╌╌╌╌╌╌╌ ○ ╌╌╌╌╌╌╌╌ ○     ┆
    │ ▲ 1/1 Running          │  ┆ kube-proxy-qmplk  ✗ no corre nada                                    ┆
    │                        │  ┆ la API aún dice Running                                              ┆
    │                        │  ┆                                                                      ┆
    │                        │  ┆                                                                      ┆
    │                        │  ┆                                                                      ┆
    │                        │  ┆                                                                      ┆
    ╰────────────────────────╯  ╰╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╯"
  `);
});

test(
  'a kubelet that starts replaces a dead container at once, whichever of its lists arrives first',
  VARIATION,
  async () => {
    const cluster = fresh('node/node-1');
    for (let restarts = 1; restarts <= 6; restarts++) {
      await cluster.type(`ssh node-1 systemctl stop kubelet; ${killNginx}`, 5);
      await cluster.type('ssh node-1 systemctl start kubelet', 3);
      expect(cluster.picture().pods.items[0]?.briefFact).toBe(`↺ ${restarts}`);
    }
  },
);

test('without its kubelet, a pod runs on after its eviction, and stays dead once it is killed', VARIATION, async () => {
  const cluster = fresh();
  await cluster.type('ssh node-1 systemctl stop kubelet', 70);
  expect(replay(cluster)).toMatchInlineSnapshot(`
    "The kubelet on node-1 is down: nobody starts or restarts pods. [pod specs: API server ✗ kubelet]
    web-…-sd7cp runs on: a container needs no kubelet. [Running: containerd ✗ kubelet]
    The Lease is the node's heartbeat, and it is no longer renewed. [Lease: kubelet ✗ API server]
    Without a heartbeat, the controller manager marks the node NotReady. [NotReady: controller manager → node-1]
    A NoExecute taint evicts each pod when its toleration runs out. [NoExecute: API server → node-1]"
  `);
  expect(look(cluster)).toMatchInlineSnapshot(`
    "kubelet on node-1  volumes sandbox network image init start probes
    web-…-sd7cp        ✓ ───── ✓ ───── ✓ ───── ✓ ─── · ── ● still running
                    tolerates the taint: evicted in 284 s ╯
    kube-proxy-qmplk   ✓ ───── ✓ ───── ✓ ───── ✓ ─── · ── ● still running
    ✗ kubelet stopped  Lease 74 s old ─▸ NotReady ─▸ NoExecute taint"
  `);
  await cluster.type('sleep 300');
  expect(look(cluster)).toContain('evicted in the API, but it still runs here');
  await cluster.type(`${killNginx}; ${run('late', {})}`, 5);
  expect(look(cluster)).toMatchInlineSnapshot(`
    "kubelet on node-1  volumes sandbox network image init start probes
    late               ⊘ not begun
                       ╰ tolerates the taint: evicted in 295 s
    web-…-sd7cp        ✓ ───── ✓ ───── ✓ ───── ✓ ─── · ── ✗ exit 137
    ✗ kubelet stopped  Lease 379 s old ─▸ NotReady ─▸ NoExecute taint       +1 pod"
  `);
});

describe('after random faults, the picture agrees with crictl and the Lease', VARIATION, () => {
  const commands = fc.constantFrom(
    killNginx,
    "ssh node-1 'crictl stopp $(crictl pods -q --name web | head -1)'",
    'ssh node-1 systemctl stop kubelet',
    'ssh node-1 systemctl restart kubelet',
    'ssh node-1 systemctl restart containerd',
    'fault inject pause node-1/kubelet',
    'fault inject cut node-1 cp-1',
    'fault inject power node-1; sleep 3; fault heal power node-1; sleep 20',
    'kubectl delete pod -l app=web --wait=false',
    'kubectl delete pod -l run --force',
    run('crash', { command: ['sh', '-c', 'sleep 3; exit 1'] }),
    run('typo', { image: 'nginx:9.99' }),
  );
  const steps = fc.array(fc.tuple(commands, fc.integer({ min: 1, max: 15 })), { minLength: 8, maxLength: 8 });

  const pictured = ({ pods }: KubeletCloseUp) => ({
    running: pods.items
      .filter(({ containers }) => containers.some(({ state }) => state.text === 'Running'))
      .map(({ name }) => name)
      .sort(),
    tracks: pods.items.map(({ name, track, health }) => ({ name, sandbox: track[1], health })),
  });

  async function compare(cluster: Cluster): Promise<boolean> {
    const before = pictured(cluster.picture());
    const sandboxes = await cluster.type('ssh node-1 crictl pods');
    const containers = await cluster.type('ssh node-1 crictl ps -a');
    const renewed = await cluster.type('kubectl -n kube-node-lease get lease node-1 -o jsonpath={.spec.renewTime}');
    const picture = cluster.picture();
    const text = look(cluster);
    // The cluster runs on while the tools answer.
    if (JSON.stringify(before) !== JSON.stringify(pictured(picture)) || !containers.startsWith('CONTAINER'))
      return false;
    const running = containers
      .split('\n')
      .flatMap((line) => (line.includes(' Running ') ? (line.trim().split(/ +/).at(-2) ?? []) : []));
    expect(before.running, text).toEqual(running.sort());
    for (const { name, sandbox, health } of before.tracks) {
      if (sandbox) expect(new RegExp(` Ready +${name} `).test(sandboxes), text).toBe(sandbox === 'passed');
      if (health === 'good') expect(running, text).toContain(name);
    }
    const ageSeconds = (wallMs(cluster.world.kernel.state, 'node-1') - Date.parse(renewed)) / 1_000;
    expect(picture.heartbeat[0]?.text).toContain(` ${Math.floor(ageSeconds)} s`);
    return true;
  }

  test.each(fc.sample(steps, { seed: 1, numRuns: 3 }).map((lines) => ({ lines })))('run %#', async ({ lines }) => {
    const cluster = fresh('node/node-1');
    let compared = 0;
    for (const [line, seconds] of lines) {
      await cluster.type(line, seconds);
      if (await compare(cluster)) compared++;
    }
    expect(compared).toBeGreaterThan(lines.length / 2);
  });
});
