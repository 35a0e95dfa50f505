import { beforeAll, expect, test } from 'vitest';
import { processOf } from '../../../../src/sim/cluster/observe/processes.ts';
import { runAllSteps, type World } from '../../../../src/sim/cluster/world.ts';
import { hashText } from '../../../../src/sim/kernel/hash.ts';
import { packetMechanism } from '../../../../src/ui/pictures/close-ups/packet/mechanism.ts';
import { packetWithout } from '../../../../src/ui/pictures/close-ups/packet/without.ts';
import { buttonsOf } from '../../../../src/ui/pictures/controls/control.ts';
import { VARIATION } from '../../../support/sweep.ts';
import { booted, drawn, expectToFit, watch } from './watched-cluster.ts';

const seeds = Number(process.env['SEEDS'] ?? 3);
const patch = (spec: object) => `kubectl patch service web -p '${JSON.stringify({ spec })}'`;
const stopProxy = `kubectl -n kube-system patch ds kube-proxy -p '{"spec":{"template":{"spec":{"nodeSelector":{"a":"b"}}}}}'`;
const deletePod = 'kubectl delete $(kubectl get pods -l app=web -o name | head -1) --wait=false';
let base: World;

beforeAll(async () => {
  base = booted('small');
  const { type } = watch(packetMechanism, base);
  await type('kubectl create deployment web --image=traefik/whoami --replicas=2');
  await type('kubectl create service clusterip web --tcp=80 --clusterip=10.96.0.80');
  await type(patch({ type: 'NodePort', ports: [{ port: 80, nodePort: 30080 }] }));
  await type(
    `kubectl run visitor --image=busybox:1.37 -- sh -c 'while sleep 1; do wget -qT1 -O- 10.96.0.80; done'`,
    20,
  );
});

function open(...entries: string[]) {
  const cluster = watch(packetMechanism, runAllSteps(base.forkInPieces(base.now)), entries);
  cluster.world.advance(1_000);
  const look = () => {
    for (const language of ['en', 'es'] as const) expectToFit(cluster.picture(language));
    return `\n${drawn(cluster.picture())}\n`;
  };
  const sentences = () =>
    cluster.stills().map(({ picture, sentence }) => {
      expect(picture.move, sentence).toBeDefined();
      return sentence;
    });
  const control = (name: string) => cluster.controls().find((each) => each.name === name);
  /** Presses the control's last button. */
  const press = (name: string, seconds: number) => cluster.type(buttonsOf(control(name)!).at(-1)!.line, seconds);
  return { ...cluster, control, look, press, sentences };
}

test("the user's packet is replayed, and stays lit while the same pod goes on calling", async () => {
  const { look, picture, sentences, stills, type, world } = open();
  await type('kubectl exec visitor -- wget -qO- web');
  expect(sentences()).toEqual([
    'visitor calls 10.96.0.80:80, where no program listens.',
    'The kernel looks for that address and port in KUBE-SERVICES.',
    'It jumps to the chain KUBE-SVC, which lists the Service’s pods.',
    'Chance decides, not load: this time it is 10.244.1.2:80.',
    'DNAT rewrites the packet’s destination to 10.244.1.2:80.',
    'It arrives (HTTP 200); conntrack undoes the DNAT for the reply.',
  ]);
  expect(stills().map(({ picture: { move } }) => `${move?.label} to ${move?.to[0]?.name}`)).toEqual([
    '10.96.0.80:80 to kernel',
    '10.96.0.80:80 to KUBE-SERVICES',
    '10.96.0.80:80 to KUBE-SVC',
    '10.96.0.80:80 to DNAT',
    '10.244.1.2:80 to zh6xt',
    'HTTP 200 to visitor',
  ]);
  expect(new Set(stills().map((still) => drawn(still.picture))).size).toBe(6);
  const { request } = picture().way!;
  world.advance(15_000_000);
  expect(picture().way?.request).toEqual(request);
  expect(look()).toBe(`
visitor ━▸ 10.96.0.80:80  ● HTTP 200      iptables of node-3, written 32 s ago
┗▸ KUBE-SERVICES    ┏━ 1/2  DNAT 10.244.1.2:80 ━▸ ● zh6xt   ■■■■■
   ┗▸ KUBE-SVC web ━┻─ rest DNAT 10.244.2.2:80 ─▸ ● fc4t5   ■■■■■

kube-proxy ● running                         by these odds, each pod gets 50 %
`);
  await type('kubectl create configmap other');
  expect(sentences()).toEqual([]);
});

test('a node port keeps its leftover rules while kube-proxy is stopped', VARIATION, async () => {
  const { look, sentences, type } = open();
  await type(stopProxy, 5);
  await type(deletePod, 8);
  expect(sentences()).toEqual([
    'fc4t5 is being deleted, but its rule still sends it connections.',
    'fc4t5 does not listen, yet a rule still leads to it.',
    'The EndpointSlice no longer lists fc4t5 as ready.',
    'A request takes the stale rule, and fails.',
    '5bc2x has an address, but gets no rule until it is Ready.',
    'The EndpointSlice marks 5bc2x as ready.',
    'kube-proxy is not running, so nobody rewrites the rules.',
  ]);
  await type('kubectl delete service,deployment web', 5);
  await type('curl -m 5 node-3:30080');
  expect(look()).toBe(`
laptop ━▸ node-3:30080  ✗ no route        iptables of node-3, written 38 s ago
┗▸ KUBE-NODEPORTS
 ┗▸ KUBE-EXT       ╭╌ 1/2  DNAT 10.244.1.2:80 ╌▸ ◌ no pod        stale rule
  ┗▸ KUBE-SVC web ━┻━ rest DNAT 10.244.2.2:80 ━▸ ◌ no pod  ✗     stale rule
kube-proxy ✗ stopped                  leftover rules: no Service has this port
`);
  await type('ssh node-3 kube-proxy --cleanup', 1);
  await type('curl -m 5 node-3:30080');
  expect(look()).toBe(`
laptop ━▸ node-3:30080  ✗ refused                           iptables of node-3
┗━━━━▸ ⊘ no DNAT  it is for node-3 itself
       rule gone 10.244.2.2:80    ◌ no pod                 ✗

kube-proxy ✗ stopped                      no Service has this address and port
`);
});

test('the policy Local drops packets on a node without a pod', async () => {
  const { look, picture, sentences, type } = open('laptop', 'service/web', 'node/cp-1');
  await type(patch({ externalTrafficPolicy: 'Local' }), 2);
  expect(sentences()).toEqual([
    'The policy is now Local: only this node’s pods should have rules.',
    'kube-proxy hears of it through its watch on the API server.',
    'With no endpoint to use, kube-proxy’s rules now say DROP.',
    'With these rules, new connections reach no pod from this node.',
  ]);
  await type('curl -m 1 cp-1:30080');
  expect(`\n${drawn(picture(), 100, 18)}`).toMatchInlineSnapshot(`
    "
    ╭ laptop ────────────╮              ╭ kube-proxy ──╮                    ╭ EndpointSlice ───────────╮
    │ ✗ dropped          │              │ ● running    │────────────────────│ 2 ready in the API       │
    ╰─────┳──────────────╯              ╰──────────────╯                    ╰──────────────────────────╯
          ┃ cp-1:30080                          ┆
          ┃                                     ▾ writes the rules
    ╭─────╋──────────────────────────────────────────────────────────────╮
    │ ╭───┻────────────────────╮                                         │
    │ │     KUBE-NODEPORTS     │                                         │
    │ ╰───┳────────────────────╯  ┏━━━━━━━━━━ ✗ DROP                     │
    │ ╭───┻────────────────────╮  ┃           the caller gets no answer  │
    │ │      KUBE-EXT web      │  ┃                                      │  ╭ node-1 ──────────────────╮
    │ ╰───┆────────────────────╯  ┃                     10.244.1.2:80    │  │ ● zh6xt   not local      │
    │ ╭───┆─ filter ───────────╮  ┃                                      │  ╰──────────────────────────╯
    │ │ KUBE-EXTERNAL-SERVICES ┣━━┛                                      │  ╭ node-2 ──────────────────╮
    │ ╰────────────────────────╯                        10.244.2.2:80    │  │ ● fc4t5   not local      │
    │                                                                    │  ╰──────────────────────────╯
    ╰─ kernel · iptables of cp-1, written 3 s ago ───────────────────────╯
      policy Local, and no pod on cp-1"
  `);
  expect(look()).toBe(`
laptop ━▸ cp-1:30080  ✗ dropped              iptables of cp-1, written 3 s ago
┗▸ KUBE-NODEPORTS                   not local 10.244.1.2:80    ● zh6xt
 ┗▸ KUBE-EXT web                    not local 10.244.2.2:80    ● fc4t5
⋯ filter KUBE-EXTERNAL-SERVICES ━━▸ ✗ DROP  the caller gets no answer
kube-proxy ● running                          policy Local, and no pod on cp-1
`);
});

test('the switch of kube-proxy follows a typed patch, and takes it back', VARIATION, async () => {
  const { control, picture, press, sentences, type } = open('service/web', 'pod/visitor');
  await type(stopProxy, 5);
  expect(control('kube-proxy')).toMatchObject({ isOn: false });
  await press('zh6xt', 8);
  await press('web', 8);
  await press('node-2', 1);
  expect(`\n${drawn(picture(), 110, 24)}`).toMatchInlineSnapshot(`
    "
    ╭ visitor ───────────╮                        ╭ kube-proxy ╌╌╮                    ╭ EndpointSlice ───────────╮
    │ ✗ no route         │                        ┆ ✗ stopped    ┆╌╌╌╌╌╌╌╌ ✗ ╌╌╌╌╌╌╌╌╌│ 3 ready in the API       │
    ╰─────┳──────────────╯                        ╰╌╌╌╌╌╌╌╌╌╌╌╌╌╌╯                    ╰──────────────────────────╯
          ┃ 10.96.0.80:80                                 ✗
          ┃
    ╭─────╋────────────────────────────────────────────────────────────────────╮
    │     ┃                                                                    │
    │     ┃                                                                    │      ╭ no pod ╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╮
    │ ╭───┻────────────────────╮  ┏━━━━━━━━━━━━━━━━ 1/2  DNAT 10.244.1.2:80 ━━━━━━━━━▸┆ ◌ no pod  stale rule ✗✗✗ ┆
    │ │     KUBE-SERVICES      │  ┃                                            │      ╰╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╯
    │ ╰───┳────────────────────╯  ┃                                            │      ╭ node-2 ✗ ╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╮
    │     ┃                       ┣──────────────── rest DNAT 10.244.2.2:80 ─────────▸┆ ✗ fc4t5   node is off ■■ ┆
    │     ┃                       ┃                                            │      ╰╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╯
    │ ╭───┻────────────────────╮  ┃                                            │      ╭ node-1 ──────────────────╮
    │ │      KUBE-SVC web      ┣━━┛                           10.244.1.3:80    │      │ ● zg8vg   no rule        │
    │ ╰────────────────────────╯                                               │      ╰──────────────────────────╯
    │                                                                          │      ╭ node-3 ──────────────────╮
    │                                                         10.244.3.3:80    │      │ ● 5bc2x   no rule        │
    │                                                                          │      ╰──────────────────────────╯
    ╰─ kernel · iptables of node-3, written 39 s ago ──────────────────────────╯
      the API has 2 endpoints with no rule"
  `);
  await press('node-2', 0);
  await press('kube-proxy', 15);
  expect(picture().proxy?.text).toBe('running');
  // Requests have failed since before this command, so its replay cannot count them.
  expect(sentences().at(-1)).not.toMatch(/\d/);
  await press('kube-proxy', 5);
  expect(picture().proxy?.text).toBe('stopped');
});

test('a ping is drawn as lost, in the place of the request before it', VARIATION, async () => {
  const { look, picture, press, type } = open('service/web', 'pod/visitor');
  expect(await press('Send', 1)).toContain('200 OK');
  await type('ssh node-1 ping -c 1 -W 1 10.96.0.80');
  expect(look()).toMatchInlineSnapshot(`
    "
    node-1 ─▸ ping 10.96.0.80                 iptables of node-1, written 19 s ago
    ╰▸ KUBE-SERVICES ──▸ ✗ no DNAT  no rule matches: the packet is lost


    kube-proxy ● running                  the rules match only a protocol and port
    "
  `);
  await press('Send', 1);
  expect(picture().way?.request?.text).toBe('HTTP 200');
});

test("the user's success gives way to the failures of the pod that it has reached", VARIATION, async () => {
  const { picture, press, type } = open('service/web', 'pod/visitor');
  await type(stopProxy, 5);
  expect(await press('Send', 1)).toContain('200 OK');
  await type('kubectl delete pods -l app=web', 12);
  expect(picture().way).toMatchObject({ caller: 'visitor', request: { health: 'broken' } });
});

/** Follows the jumps in the output of `iptables-save -t nat`. @returns `CHAIN CHAIN… target odds` for each DNAT rule */
function waysIn(saved: string, chain: string, isNodePort: boolean): string[] {
  const skipped = isNodePort ? / -[sd] |src-type|rcheck/ : / -d (?!10.96.0.80\/)|dst-type|rcheck/;
  const rules = saved.split('\n').filter((line) => line.startsWith(`-A ${chain} `) && !skipped.test(line));
  return rules.flatMap((rule) => {
    const [, next = '', target] = /-j (\S+)(?: --to-destination (\S+))?/.exec(rule) ?? [];
    const chance = /--probability (\S+)/.exec(rule)?.[1];
    const odds = chance ? ` 1/${Math.round(1 / Number(chance))}` : '';
    return target ?? waysIn(saved, next, isNodePort).map((way) => `${next} ${way}${odds}`);
  });
}

test.each(Array.from({ length: seeds }, (_, seed) => seed))(
  'the picture agrees with iptables-save and with the pod that answers, seed %i',
  VARIATION,
  async (seed) => {
    const { look, picture, type, world } = open();
    let draws = 0;
    const pick = <Item>(...items: Item[]) => items[(hashText(`${draws++} ${seed} draw`) >>> 8) % items.length]!;
    const node = pick('node-1', 'node-2', 'node-3');
    const nat = `ssh ${node} iptables -t nat`;
    const chain = (kind: string) => `$(${nat} -S | grep default/web | grep -o 'KUBE-${kind}-[A-Z0-9]*' | head -1)`;
    for (let round = 0; round < 6; round++) {
      const process = processOf(world.kernel.state, `${node}/kube-proxy`)?.id;
      if (process && pick(true, false, false, false, false, false))
        world.inject({ type: 'fault', fault: { kind: 'pause', process }, heal: false });
      const line = pick(
        `kubectl scale deployment web --replicas=${pick(0, 1, 3, 5)}`,
        deletePod,
        patch({ externalTrafficPolicy: pick('Local', 'Cluster'), sessionAffinity: pick('None', 'ClientIP') }),
        patch({ internalTrafficPolicy: pick('Local', 'Cluster') }),
        pick(stopProxy, 'kubectl -n kube-system delete pods -l k8s-app=kube-proxy', 'kubectl delete service web'),
        `${nat} ${pick('-F', '-F KUBE-NODEPORTS', `-F ${chain('SEP')}`, `-D ${chain('SVC')} ${pick(2, 3)}`)}`,
      );
      await type(line, 8);
      const isNodePort = pick(true, false);
      const page = await type(isNodePort ? `curl -sm 1 ${node}:30080` : `ssh ${node} curl -sm 1 10.96.0.80`);
      const [{ addresses, branches, caller, chains, request }, context] = [picture().way!, `${line}${look()}`];
      expect([caller, ...addresses], context).toEqual(
        isNodePort ? ['laptop', `${node}:30080`] : [node, '10.96.0.80:80'],
      );
      const ways = branches.items.map(({ chain: own, target, chance }) =>
        [...chains.map(({ name }) => name), own, target, ...(chance.includes('/') ? [chance] : [])].join(' '),
      );
      expect(ways, context).toEqual(waysIn(await type(`ssh ${node} iptables-save -t nat`), 'PREROUTING', isNodePort));
      const answering =
        request?.health === 'good' ? branches.items.find(({ isLit }) => isLit)?.pod.id.split('/')[2] : undefined;
      expect(answering, context).toBe(/Hostname: (\S+)/.exec(page)?.[1]);
    }
  },
);

test('the replay of a rollout ends with the number of requests that stale rules have lost', VARIATION, async () => {
  const { sentences, type } = open('service/web', 'pod/eager');
  await type(
    `kubectl run eager --image=busybox:1.37 -- sh -c 'while sleep 0.1; do wget -qT1 -O- 10.96.0.80; done'`,
    10,
  );
  await type('kubectl rollout restart deployment web', 15);
  expect(sentences().at(-1)).toMatch(/^The rules match the API again, but \d+ requests? failed meanwhile/);
  await type('kubectl scale deployment web --replicas=3', 10);
  expect(sentences().at(-1)).toBe('The rules match the API. From here on, the kernel does the work.');
});

test('a pod without a rule keeps its reason when that fills the column', VARIATION, async () => {
  const { picture, type } = open('service/web', 'laptop', 'node/node-1');
  await type(patch({ externalTrafficPolicy: 'Local' }), 3);
  const spanish = picture('es');
  expect(drawn(spanish)).toContain(`${spanish.way?.unreached.items[0]?.remark?.text} 10.244.2.2:80`);
});

test('a connection that stays open is drawn at its pod, once the lesson has introduced conntrack', async () => {
  const { look, picture, type } = open('service/web', 'pod/visitor');
  const requests = String.raw`while printf "GET / HTTP/1.1\r\nHost: web\r\n\r\n"; do sleep 3; done`;
  await type(`kubectl run chat --image=busybox:1.37 -- sh -c '${requests} | nc -w 10 10.96.0.80 80'`, 20);
  expect(look()).toMatch(/● (\w+) .*◂━ chat[\s\S]*chat skips the rules, and stays with \1/);
  const early = packetWithout(picture(), ['chains', 'endpoint-slice', 'conntrack'], 'en');
  expect(early.way?.endpoints).toBe('');
  expect([drawn(early), ...early.spoken].join()).not.toMatch(/chat|KUBE-/);
});
