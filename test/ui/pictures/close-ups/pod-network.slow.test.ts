import { beforeAll, expect, test } from 'vitest';
import { prepare } from '../../../../src/lessons/start/prepare.ts';
import { runAllSteps, type World } from '../../../../src/sim/cluster/world.ts';
import { podNetworkMechanism } from '../../../../src/ui/pictures/close-ups/pod-network/mechanism.ts';
import { buttonsOf } from '../../../../src/ui/pictures/controls/control.ts';
import { inspect } from '../../../../src/ui/pictures/xray/inspect.ts';
import { lessons } from '../../../lessons/all-lessons.ts';
import { VARIATION } from '../../../support/sweep.ts';
import { drawn, expectToFit, watch } from './watched-cluster.ts';

const worldOf = async (id: string) => (await prepare(lessons.find((each) => each.id === id)!)).world;
let opener: World;

beforeAll(async () => {
  opener = await worldOf('pod-network');
});

function open(world = runAllSteps(opener.forkInPieces(opener.now)), entries = ['pod/visitor', 'pod/web']) {
  const cluster = watch(podNetworkMechanism, world, entries);
  world.advance(1_000);
  return {
    ...cluster,
    look(width = 66, height = 5) {
      for (const language of ['en', 'es'] as const) expectToFit(cluster.picture(language));
      return `\n${cluster.picture().headline.text}\n${drawn(cluster.picture(), width, height)}\n`;
    },
    sentences: () =>
      cluster.stills().map(({ picture: { move }, sentence }) => {
        expect(move?.to[0]?.key, sentence).not.toBe(move?.from.key);
        return sentence;
      }),
    press(name: string, seconds = 1) {
      const control = cluster.controls().find((each) => each.name === name)!;
      return cluster.type(buttonsOf(control)[0]!.line, seconds);
    },
  };
}

test('a request goes there and back, hop by hop', async () => {
  const { look, picture, press, sentences } = open();
  expect(await press('Send')).toContain('remote file exists');
  expect(look()).toMatchInlineSnapshot(`
    "
    visitor reaches web, there and back
    ╭ node-1 ───────────────╮                    ╭ node-2 ───────────╮
    │ visitor ━ veth ━ cni0 │━━━━━━━ eth0 ━━━━━━▸│ cni0 ━ veth ━ web │
    ╰ 10.244.1.0/24 ────────╯◂━━━━━━━━━━━━━━━━━━━╰ 10.244.2.0/24 ────╯
    there ✓ node-1: 10.244.2.0/24 via 192.168.56.22
    back  ✓ node-2: 10.244.1.0/24 via 192.168.56.21
    "
  `);
  expect(sentences()).toMatchInlineSnapshot(`
    [
      "visitor sends a packet for 10.244.2.2 through its veth.",
      "node-1 finds a route: 10.244.2.0/24 via 192.168.56.22.",
      "It leaves through eth0, and reaches node-2.",
      "node-2 finds a route: 10.244.2.0/24 dev cni0.",
      "web gets the packet, from 10.244.1.2.",
      "web answers 10.244.1.2. The answer needs its own route.",
      "node-2 finds a route: 10.244.1.0/24 via 192.168.56.21.",
      "It leaves through eth0, and reaches node-1.",
      "node-1 finds a route: 10.244.1.0/24 dev cni0.",
      "visitor gets the answer, from 10.244.2.2.",
    ]
  `);
  expect(picture().spoken).toMatchInlineSnapshot(`
    [
      "node-1: visitor 10.244.1.2, veth, bridge cni0.",
      "Between the machines: eth0.",
      "node-2: bridge cni0, veth, web 10.244.2.2.",
      "there, arrives: node-1: 10.244.2.0/24 via 192.168.56.22.",
      "back, arrives: node-2: 10.244.1.0/24 via 192.168.56.21.",
    ]
  `);
});

test('the node without a route back is blamed, and its switch restores the route', async () => {
  const { look, picture, press, sentences } = open();
  await press('route back');
  expect(look(100, 16)).toMatchInlineSnapshot(`
    "
    The answer of web is lost on node-2
    ╭ node-1 ─────────── eth0 192.168.56.21 ╮                  ╭ node-2 ✗ ───────── eth0 192.168.56.22 ╮
    │ ╭────────────╮     veth      ╭──────╮ │       eth0       │ ╭──────╮     veth      ╭────────────╮ │
    │ │  visitor   │━━━━━━━━━━━━━━▸│ cni0 │━━━━━━━━━━━━━━━━━━━━━▸│ cni0 │━━━━━━━━━━━━━━▸│    web     │ │
    │ │ 10.244.1.2 │───────────────│bridge│── gateway ✗ ◂╌╌╌╌╌╌━━│bridge│◂━━━━━━━━━━━━━━│ 10.244.2.2 │ │
    │ ╰────────────╯ veth3dd400dc  ╰──────╯ │                  │ ╰──────╯ veth84c2c8e1  ╰────────────╯ │
    │                                       │                  │                                       │
    │ ▸ 10.244.2.0/24 via 192.168.56.22     │                  │ ✗ no route to 10.244.1.0/24           │
    │   10.244.1.0/24 dev cni0              │                  │ ▸ default via 192.168.56.1            │
    │                                       │                  │ ▸ 10.244.2.0/24 dev cni0              │
    ╰ 10.244.1.0/24 ────────────────────────╯                  ╰ 10.244.2.0/24 ────────────────────────╯

    there ✓ node-1: 10.244.2.0/24 via 192.168.56.22
    back  ✗ node-2: no route to 10.244.1.0/24, so the default one
                                        ╭─────────────────────────╮
                                        │ 10.244.2.2 ▸ 10.244.1.2 │
                                        ╰─────────────────────────╯
    "
  `);
  expect(sentences().at(0)).toBe('node-2 loses its route to 10.244.1.0/24.');
  expect(sentences().at(-1)).toBe('It is lost at the gateway, because node-2 lacks the route.');
  await press('route back');
  expect(picture().headline.health).toBe('good');
});

test('a deleted veth comes back with a new sandbox', VARIATION, async () => {
  const { look, picture, press, sentences } = open();
  await press('veth visitor');
  expect(look()).toMatchInlineSnapshot(`
    "
    The request to web is lost on node-1
    ╭ node-1 ─────────────────╮                  ╭ node-2 ───────────╮
    │ visitor ╌ ✗ veth ╌ cni0 │────── eth0 ──────│ cni0 ─ veth ─ web │
    ╰ 10.244.1.0/24 ──────────╯                  ╰ 10.244.2.0/24 ────╯
    there ✗ node-1: no veth connects visitor
    back  · nothing to answer
    "
  `);
  expect(sentences()[0]).toMatch(/^veth\w+ is gone/);
  await press('veth visitor', 15);
  expect(sentences().slice(0, 2)).toMatchInlineSnapshot(`
    [
      "The sandbox of visitor stops, and gives its address back.",
      "CNI gives the new sandbox of visitor a veth and 10.244.1.3.",
    ]
  `);
  expect(picture().headline.health).toBe('good');
});

test('a caller without a veth keeps its target while its lookups are lost too', VARIATION, async () => {
  const { picture, press, type } = open();
  await press('veth visitor');
  for (let second = 0; second < 8; second++) {
    await type('true', 1);
    expect(picture().headline.text).toBe('The request to web is lost on node-1');
  }
});

test("it follows the user's own calls, and returns to the lesson's after a change", VARIATION, async () => {
  const { look, picture, type } = open();
  await type('kubectl exec web -c tools -- wget -qO- localhost');
  expect(look()).toMatchInlineSnapshot(`
    "
    The packet never leaves web
    ╭ network namespace of web ╮
    │    tools ━ lo ━ nginx    │
    ╰ node-2 ──────────────────╯
    there ✓ through lo (localhost), in the network namespace of web
    back  ✓ through lo, without leaving web
    "
  `);
  for (const [line, headline] of [
    ['ssh node-2 curl localhost', 'Nothing listens on port 80 of node-2'],
    ['kubectl exec visitor -- ping -c 1 192.168.56.23', 'visitor reaches node-3, there and back'],
    ['ssh node-1 ping -c 1 10.244.2.2', 'node-1 reaches web, there and back'],
    ['curl -m 1 10.244.2.2', 'The request to web is lost on laptop'],
    ['ssh node-1 ip route del 10.244.0.0/24', 'visitor reaches web, there and back'],
    ['kubectl exec visitor -- wget -qT 1 web', 'The DNS lookup of visitor is lost on node-1'],
    ['sleep 31; ssh node-1 ip link delete cni0', 'The request to web is lost on node-1'],
  ] as const) {
    await type(line, 1);
    expect(picture().headline.text, look()).toBe(headline);
  }
  expect(look()).toMatchInlineSnapshot(`
    "
    The request to web is lost on node-1
    ╭ node-1 ───────────────────╮                ╭ node-2 ───────────╮
    │ visitor ━ veth ╌ ✗ bridge │───── eth0 ─────│ cni0 ─ veth ─ web │
    ╰ 10.244.1.0/24 ────────────╯                ╰ 10.244.2.0/24 ────╯
    there ✗ node-1: the veth of visitor has no bridge
    back  · nothing to answer
    "
  `);
});

test("a Node's X-ray has it, unless the cause is secret", () => {
  expect(inspect(opener, 'node/node-1', 'closeUp')?.view.kind).toBe('closeUp');
  expect(inspect(opener, 'node/node-1', 'closeUp', true)?.view.kind).not.toBe('closeUp');
});

test(
  'VXLAN wraps the packet, which then is too large, and a route into the tunnel can be restored',
  VARIATION,
  async () => {
    const { look, picture, press } = open(await worldOf('big-answers-hang'), ['pod/ana', 'service/library']);
    const before = look(66, 6);
    expect(before.replace(/…\w{5}/, '…xxxxx')).toMatchInlineSnapshot(`
    "
    Large packets do not fit the MTU of node-1
    ╭ node-1 ✗ ─────────╮    VXLAN     ╭ node-2 ─────────────────────╮
    │ ana ━ veth ━ cni0 │═ flannel.1 ═▸│ cni0 ━ veth ━ library…xxxxx │
    ╰ eth0 MTU 1400 ────╯✗◂════════════╰ eth0 MTU 1500 ──────────────╯
    there ✓ small packets
    back  ✗ node-1: 1450 + 50 bytes do not fit in 1400
    [node-2 ▸ node-1 UDP 8472 [10.244.2.4 ▸ 10.244.1.2]]
    "
  `);
    await press('route there');
    expect(picture().way?.there.state).toBe('lost');
    await press('route there');
    expect(look(66, 6)).toBe(before);
  },
);
