import { expect, test } from 'vitest';
import { parseEntry } from '../../../../src/lessons/run/picture-entry.ts';
import { SECOND } from '../../../../src/sim/lib/units.ts';
import { choose } from '../../../../src/ui/pictures/close-ups/pod-network/choice.ts';
import { crossingOf } from '../../../../src/ui/pictures/close-ups/pod-network/crossing.ts';
import { hasReached, type PodNetworkCloseUp } from '../../../../src/ui/pictures/close-ups/pod-network/data.ts';
import { hopStillsOf } from '../../../../src/ui/pictures/close-ups/pod-network/hop-stills.ts';
import { causeText, placeAfter } from '../../../../src/ui/pictures/close-ups/pod-network/legs.ts';
import { podNetworkMechanism } from '../../../../src/ui/pictures/close-ups/pod-network/mechanism.ts';
import { closeUpOfCrossing, podNetworkCloseUp } from '../../../../src/ui/pictures/close-ups/pod-network/pod-network.ts';
import { routeText } from '../../../../src/ui/pictures/close-ups/pod-network/routes.ts';
import { podNetworkWords } from '../../../../src/ui/pictures/close-ups/pod-network/words.ts';
import { inParts } from '../../../../src/ui/pictures/mechanism/in-parts.ts';
import type { Still } from '../../../../src/ui/pictures/mechanism/mechanism.ts';
import { podsOfEntry } from '../../../../src/ui/pictures/subject/workloads.ts';
import { podOf, timeAt } from '../../../support/plain-objects.ts';
import { cases, outline, outlines } from './cases.ts';
import { changeOf, has, sends, together } from './plain-cluster.ts';
import {
  type Arrange,
  arranged,
  calls,
  LOOKUP,
  listens,
  lists,
  loses,
  type Network,
  pings,
  powers,
  runs,
  service,
  writes,
} from './plain-network.ts';

const words = podNetworkWords.en;
const PAIR = ['pod/ana', 'pod/web'];
const WEB_IP = '10.244.2.2';
const serves = {
  metadata: { labels: { app: 'web' } },
  spec: {
    containers: [
      { name: 'app', image: 'nginx:1.27', ports: [{ containerPort: 53, protocol: 'UDP' }, { containerPort: 80 }] },
    ],
  },
};
/** The pod ana runs on node-1, and web on node-2. */
const pair = together(runs('ana', '1.2'), runs('web', '2.2', serves));
const hasService = together(has(service()), lists('2.2'), writes(['2.2']));
const routes =
  (host: string, to: string, route?: object): Arrange =>
  ({ of }) =>
    Object.assign(of(host), {
      routes: [...of(host).routes.filter((each) => each.to !== to), ...(route ? [{ to, ...route }] : [])],
    });
const noRouteThere = routes('node-1', '10.244.2.0/24');
const noRouteBack = routes('node-2', '10.244.1.0/24');
const detaches =
  (host: string, ip: string): Arrange =>
  ({ veths }) =>
    veths(host).set(ip, { ...veths(host).get(ip), bridge: undefined, isDetached: true });
const unplugs =
  (host: string, ip: string): Arrange =>
  ({ veths }) =>
    veths(host).delete(ip);
const stopsSandbox =
  (name: string): Arrange =>
  ({ state }) =>
    state.processes.delete(`shim ${name}`);
const hasSmallMtu: Arrange = ({ of }) => of('node-1').mtus.set('eth0', 1_400);
const onHost = podOf('agent', 'node-3', { spec: { hostNetwork: true }, status: { podIPs: [{ ip: '192.168.56.23' }] } });
const pictureOf = ({ subject }: Network, entries = PAIR) => podNetworkMechanism.pictureOf(subject(...entries))!;

function drawn({ headline, way }: PodNetworkCloseUp): string[] {
  const machines = (way?.machines ?? []).map(({ name, state, caption, parts, routes }) =>
    outline([
      `${name} ${state} ${caption}`.trim(),
      parts
        .map(({ at, kind, name, detail, isMissing }) =>
          `${at}:${kind} ${isMissing ? '✗ ' : ''}${name} ${detail}`.trim(),
        )
        .join(', '),
      routes.map(({ state, text }) => `${state} ${text}`).join(', '),
    ]),
  );
  return outlines(
    headline,
    machines,
    way?.there,
    way?.back,
    outline([way?.wire, way?.packet, way?.namespace, way?.fault && `fault at ${way.fault}`]),
  );
}

cases(
  'the way',
  ([entries, ...steps]: [string[], ...Arrange[]]) => drawn(pictureOf(arranged(pair, ...steps), entries)),
  [
    [
      'leads there and back',
      [PAIR],
      [
        'good: ana reaches web, there and back',
        'node-1 on 10.244.1.0/24 | caller:pod ana 10.244.1.2, callerVeth:veth veth veth-ana, callerBridge:bridge cni0 10.244.1.1 | used 10.244.2.0/24 via 192.168.56.22, used 10.244.1.0/24 dev cni0',
        'node-2 on 10.244.2.0/24 | targetBridge:bridge cni0 10.244.2.1, targetVeth:veth veth veth-web, target:pod web 10.244.2.2 | used 10.244.1.0/24 via 192.168.56.21, used 10.244.2.0/24 dev cni0',
        'good: node-1: 10.244.2.0/24 via 192.168.56.22 · there · target · arrives',
        'good: node-2: 10.244.1.0/24 via 192.168.56.21 · back · caller · arrives',
        'eth0 | good · 10.244.1.2 ▸ 10.244.2.2',
      ],
    ],
    [
      'stays on one bridge',
      [['pod/near', 'pod/web'], runs('near', '2.3')],
      [
        'good: near reaches web, there and back',
        'node-2 on 10.244.2.0/24 | caller:pod near 10.244.2.3, callerVeth:veth veth veth-near, callerBridge:bridge cni0 10.244.2.1, targetVeth:veth veth veth-web, target:pod web 10.244.2.2 | unused 10.244.2.0/24 dev cni0',
        'good: node-2: cni0 switches it, without a route · there · target · arrives',
        'good: node-2: cni0 switches it, without a route · back · caller · arrives',
        'good · 10.244.2.3 ▸ 10.244.2.2',
      ],
    ],
    [
      'lacks the route back',
      [PAIR, noRouteBack],
      [
        'broken: The answer of web is lost on node-2',
        'node-1 on 10.244.1.0/24 | caller:pod ana 10.244.1.2, callerVeth:veth veth veth-ana, callerBridge:bridge cni0 10.244.1.1 | used 10.244.2.0/24 via 192.168.56.22, unused 10.244.1.0/24 dev cni0',
        'node-2 on 10.244.2.0/24 | targetBridge:bridge cni0 10.244.2.1, targetVeth:veth veth veth-web, target:pod web 10.244.2.2 | missing no route to 10.244.1.0/24, used default via 192.168.56.1, used 10.244.2.0/24 dev cni0',
        'good: node-1: 10.244.2.0/24 via 192.168.56.22 · there · target · arrives',
        'broken: node-2: no route to 10.244.1.0/24, so the default one · gateway · back · wire · lost',
        'eth0 | broken · 10.244.2.2 ▸ 10.244.1.2 | fault at targetNode',
      ],
    ],
    [
      'begins without a veth',
      [PAIR, unplugs('node-1', '10.244.1.2')],
      [
        'broken: The request to web is lost on node-1',
        'node-1 on 10.244.1.0/24 | caller:pod ana 10.244.1.2, callerVeth:veth ✗ veth, callerBridge:bridge cni0 10.244.1.1 | unused 10.244.2.0/24 via 192.168.56.22, unused 10.244.1.0/24 dev cni0',
        'node-2 on 10.244.2.0/24 | targetBridge:bridge cni0 10.244.2.1, targetVeth:veth veth veth-web, target:pod web 10.244.2.2 | unused 10.244.1.0/24 via 192.168.56.21, unused 10.244.2.0/24 dev cni0',
        'broken: node-1: no veth connects ana · there · callerVeth · lost',
        'off: nothing to answer · back · unsent',
        'eth0 | broken · 10.244.1.2 ▸ 10.244.2.2 | fault at callerVeth',
      ],
    ],
    [
      'ends at a veth without a bridge',
      [PAIR, detaches('node-2', WEB_IP)],
      [
        'broken: The request to web is lost on node-2',
        'node-1 on 10.244.1.0/24 | caller:pod ana 10.244.1.2, callerVeth:veth veth veth-ana, callerBridge:bridge cni0 10.244.1.1 | used 10.244.2.0/24 via 192.168.56.22, unused 10.244.1.0/24 dev cni0',
        'node-2 on 10.244.2.0/24 | targetBridge:bridge ✗ bridge, targetVeth:veth veth veth-web, target:pod web 10.244.2.2 | unused 10.244.1.0/24 via 192.168.56.21, used 10.244.2.0/24 dev cni0',
        'broken: node-2: the veth of web has no bridge · there · targetVeth · lost',
        'off: nothing to answer · back · unsent',
        'eth0 | broken · 10.244.1.2 ▸ 10.244.2.2 | fault at targetVeth',
      ],
    ],
    [
      'ends at a machine that is off',
      [PAIR, powers('node-2', false)],
      [
        'broken: node-2 is powered off',
        'node-1 on 10.244.1.0/24 | caller:pod ana 10.244.1.2, callerVeth:veth veth veth-ana, callerBridge:bridge cni0 10.244.1.1 | used 10.244.2.0/24 via 192.168.56.22, unused 10.244.1.0/24 dev cni0',
        'node-2 off powered off | target:pod web 10.244.2.2',
        'broken: node-1: node-2 is powered off · there · wire · lost',
        'off: nothing to answer · back · unsent',
        'eth0 | broken · 10.244.1.2 ▸ 10.244.2.2 | fault at targetNode',
      ],
    ],
    [
      'cannot begin without a sandbox',
      [PAIR, stopsSandbox('ana')],
      [
        'broken: ana has no sandbox, so no veth and no address',
        'node-1 on | caller:pod ana no address, callerVeth:veth ✗ veth, callerBridge:bridge cni0 10.244.1.1 | unused 10.244.2.0/24 via 192.168.56.22',
        'node-2 on 10.244.2.0/24 | targetBridge:bridge cni0 10.244.2.1, targetVeth:veth veth veth-web, target:pod web 10.244.2.2 | unused 10.244.2.0/24 dev cni0',
        'off: ana has no sandbox, so no veth and no address · there · unsent',
        'off: nothing to answer · back · unsent',
        'eth0 | fault at callerVeth',
      ],
    ],
    [
      'has no target without a node',
      [PAIR, has(podOf('web'))],
      [
        'broken: web has no node, so no veth and no address',
        'node-1 on 10.244.1.0/24 | caller:pod ana 10.244.1.2, callerVeth:veth veth veth-ana, callerBridge:bridge cni0 10.244.1.1 | unused 10.244.1.0/24 dev cni0',
        'no node unknown | target:pod web no address',
        'off: web has no node, so no veth and no address · there · unsent',
        'off: nothing to answer · back · unsent',
        'eth0 | fault at target',
      ],
    ],
    [
      'ends at a closed port',
      [PAIR, ({ state }) => state.listeners.clear()],
      [
        'broken: Nothing listens on port 80 of web',
        'node-1 on 10.244.1.0/24 | caller:pod ana 10.244.1.2, callerVeth:veth veth veth-ana, callerBridge:bridge cni0 10.244.1.1 | used 10.244.2.0/24 via 192.168.56.22, used 10.244.1.0/24 dev cni0',
        'node-2 on 10.244.2.0/24 | targetBridge:bridge cni0 10.244.2.1, targetVeth:veth veth veth-web, target:pod web 10.244.2.2 | used 10.244.1.0/24 via 192.168.56.21, used 10.244.2.0/24 dev cni0',
        'good: node-1: 10.244.2.0/24 via 192.168.56.22 · there · target · arrives',
        'broken: refused: nothing listens on port 80 · back · caller · arrives',
        'eth0 | good · 10.244.1.2 ▸ 10.244.2.2 | fault at target',
      ],
    ],
    [
      'leads through a Service, and fails for one of its pods',
      [['pod/ana', 'service/web'], has(service()), lists('2.2', '3.2'), writes(['2.2', '3.2'])],
      [
        'broken: ana reaches 1 of 2 pods of web',
        'node-1 on 10.244.1.0/24 | caller:pod ana 10.244.1.2, callerVeth:veth veth veth-ana, callerBridge:bridge cni0 10.244.1.1 | used 10.244.3.0/24 via 192.168.56.23, unused 10.244.1.0/24 dev cni0',
        'node-3 on 10.244.3.0/24 | targetBridge:bridge cni0 10.244.3.1, targetVeth:veth ✗ veth, target:pod ✗ no pod 10.244.3.2 | unused 10.244.1.0/24 via 192.168.56.21, used 10.244.3.0/24 dev cni0',
        'broken: node-3: no pod has 10.244.3.2 · there · targetVeth · lost',
        'off: nothing to answer · back · unsent',
        'eth0 | broken · 10.244.1.2 ▸ 10.244.3.2 | fault at targetVeth',
      ],
    ],
    [
      'begins with DNAT',
      [['service/web', 'pod/ana'], hasService],
      [
        'good: ana reaches web, there and back',
        'node-1 on 10.244.1.0/24 | caller:pod ana 10.244.1.2, callerVeth:veth veth veth-ana, callerBridge:bridge cni0 10.244.1.1 | used 10.244.2.0/24 via 192.168.56.22, used 10.244.1.0/24 dev cni0',
        'node-2 on 10.244.2.0/24 | targetBridge:bridge cni0 10.244.2.1, targetVeth:veth veth veth-web, target:pod web 10.244.2.2 | used 10.244.1.0/24 via 192.168.56.21, used 10.244.2.0/24 dev cni0',
        'good: node-1: DNAT, 10.244.2.0/24 via 192.168.56.22 · there · target · arrives',
        'good: node-2: 10.244.1.0/24 via 192.168.56.21 · back · caller · arrives',
        'eth0 | good · 10.244.1.2 ▸ 10.244.2.2',
      ],
    ],
    [
      'ends at a Service without rules',
      [['pod/ana', 'service/shop'], has(service({}, 'shop'))],
      [
        'broken: The request to shop is lost on node-1',
        'node-1 on 10.244.1.0/24 | caller:pod ana 10.244.1.2, callerVeth:veth veth veth-ana, callerBridge:bridge cni0 10.244.1.1 | used default via 192.168.56.1, unused 10.244.1.0/24 dev cni0',
        'no machine unknown | target:pod ✗ shop 10.96.0.80',
        'broken: node-1: no route to 10.96.0.80, so the default one · gateway · there · wire · lost',
        'off: nothing to answer · back · unsent',
        'eth0 | broken · 10.244.1.2 ▸ 10.96.0.80 | fault at callerNode',
      ],
    ],
    [
      "leads to a pod on a machine's own network",
      [['pod/ana', 'pod/agent'], has(onHost)],
      [
        'good: ana reaches agent, there and back',
        'node-1 on 10.244.1.0/24 | caller:pod ana 10.244.1.2, callerVeth:veth veth veth-ana, callerBridge:bridge cni0 10.244.1.1 | used 192.168.56.0/24 dev eth0, used 10.244.1.0/24 dev cni0',
        'node-3 on | target:process agent hostNetwork | used 10.244.1.0/24 via 192.168.56.21',
        'good: node-1: 192.168.56.0/24 dev eth0 · there · target · arrives',
        'good: node-3: 10.244.1.0/24 via 192.168.56.21 · back · caller · arrives',
        'eth0 | good · 10.244.1.2 ▸ 192.168.56.23',
      ],
    ],
    [
      "begins at a pod on a machine's own network",
      [['pod/agent', 'pod/web'], has(onHost)],
      [
        'good: agent reaches web, there and back',
        'node-3 on | caller:process agent hostNetwork | used 10.244.2.0/24 via 192.168.56.22',
        'node-2 on 10.244.2.0/24 | targetBridge:bridge cni0 10.244.2.1, targetVeth:veth veth veth-web, target:pod web 10.244.2.2 | used 192.168.56.0/24 dev eth0, used 10.244.2.0/24 dev cni0',
        'good: node-3: 10.244.2.0/24 via 192.168.56.22 · there · target · arrives',
        'good: node-2: 192.168.56.0/24 dev eth0 · back · caller · arrives',
        'eth0 | good · 192.168.56.23 ▸ 10.244.2.2',
      ],
    ],
    [
      'passes no bridge if the machine has a route to the pod',
      [PAIR, ({ veths }) => veths('node-1').set('10.244.1.2', { device: 'veth-ana' })],
      [
        'good: ana reaches web, there and back',
        'node-1 on 10.244.1.0/24 | caller:pod ana 10.244.1.2, callerVeth:veth veth veth-ana | used 10.244.2.0/24 via 192.168.56.22, used 10.244.1.0/24 dev cni0',
        'node-2 on 10.244.2.0/24 | targetBridge:bridge cni0 10.244.2.1, targetVeth:veth veth veth-web, target:pod web 10.244.2.2 | used 10.244.1.0/24 via 192.168.56.21, used 10.244.2.0/24 dev cni0',
        'good: node-1: 10.244.2.0/24 via 192.168.56.22 · there · target · arrives',
        'good: node-2: 10.244.1.0/24 via 192.168.56.21 · back · caller · arrives',
        'eth0 | good · 10.244.1.2 ▸ 10.244.2.2',
      ],
    ],
    [
      'leads from a machine to a program of another',
      [PAIR, listens('192.168.56.23:80', 'node-3/nginx'), calls({ ip: '192.168.56.23' })],
      [
        'good: node-1 reaches node-3, there and back',
        'node-1 on | caller:process shell 192.168.56.21 | used 192.168.56.0/24 dev eth0',
        'node-3 on | target:process nginx 192.168.56.23 | used 192.168.56.0/24 dev eth0',
        'good: node-1: 192.168.56.0/24 dev eth0 · there · target · arrives',
        'good: node-3: 192.168.56.0/24 dev eth0 · back · caller · arrives',
        'eth0 | good · 192.168.56.21 ▸ 192.168.56.23',
      ],
    ],
    [
      'leads from a pod to its own machine',
      [PAIR, pings('node-1', '192.168.56.21', 99, { ip: '10.244.1.2' })],
      [
        'good: ana reaches node-1, there and back',
        'node-1 on 10.244.1.0/24 | caller:pod ana 10.244.1.2, callerVeth:veth veth veth-ana, callerBridge:bridge cni0 10.244.1.1, target:process kernel 192.168.56.21 | used 10.244.1.0/24 dev cni0',
        'good: node-1: it is for the machine itself · there · target · arrives',
        'good: node-1: 10.244.1.0/24 dev cni0 · back · caller · arrives',
        'good · 10.244.1.2 ▸ 192.168.56.21',
      ],
    ],
    [
      'stays inside a pod',
      [
        PAIR,
        listens('node-2/10.244.2.2@127.0.0.1:80', 'node-2/default/web/side'),
        calls({ from: 'web 2.2', ip: '127.0.0.1', call: { packets: [] } }),
      ],
      [
        'good: The packet never leaves web',
        'node-2 on 10.244.2.0/24 | caller:container app, callerBridge:loopback lo 127.0.0.1, target:container side :80',
        'good: through lo (localhost), in the network namespace of web · there · target · arrives',
        'good: through lo, without leaving web · back · caller · arrives',
        'good · 127.0.0.1 ▸ 127.0.0.1 | network namespace of web',
      ],
    ],
    [
      'is refused inside a machine',
      [PAIR, calls({ ip: '127.0.0.1' })],
      [
        'broken: Nothing listens on port 80 of node-1',
        'node-1 on | caller:process shell, callerBridge:loopback lo 127.0.0.1, target:process ✗ :80',
        'good: through lo (localhost), in the network namespace of node-1 · there · target · arrives',
        'broken: refused: nothing listens on port 80 · back · caller · arrives',
        'good · 127.0.0.1 ▸ 127.0.0.1 | fault at target',
      ],
    ],
  ],
);

test('without two pods there is no way', () => {
  expect(drawn(pictureOf(arranged(), []))).toEqual([`off: ${words.noPods}`]);
  expect(pictureOf(arranged(runs('ana', '1.2')), []).way).toBeUndefined();
});

test('the way is spoken, with what is missing', () => {
  expect(pictureOf(arranged(pair, unplugs('node-2', WEB_IP))).spoken).toEqual([
    'node-1: ana 10.244.1.2, veth, bridge cni0.',
    'Between the machines: eth0.',
    'node-2: bridge cni0, veth is missing, web 10.244.2.2.',
    'there, lost: node-2: no veth connects web.',
    'back, not sent: nothing to answer.',
  ]);
});

test("a Node's X-ray links the pods of its call", () => {
  const { state } = arranged(pair);
  expect(['node-2', 'node-3'].map((host) => podNetworkCloseUp(state, host, words).links.map(({ id }) => id))).toEqual([
    ['pod/default/web', 'pod/default/ana'],
    ['pod/default/ana'],
  ]);
});

const steady = (from: string, ip: string, fields: object = {}) => calls({ from, ip, isSteady: true, ...fields });
const third = runs('db', '3.2');
const DB_IP = '10.244.3.2';
const ofSystem = { metadata: { namespace: 'kube-system' } };
const dns = has(service({ clusterIP: LOOKUP.ip, ports: [{ port: 53, protocol: 'UDP' }] }, 'dns'));
const lostLookup = steady('ana 1.2', LOOKUP.ip, { ...LOOKUP, outcome: 'dropped' });
const changes = (seconds: number) => sends({ type: 'write-file' }, seconds);

cases(
  'the call on screen',
  ([entries, ...steps]: [string[], ...Arrange[]]) =>
    pictureOf(arranged(pair, third, ...steps), entries).headline.text.replace(', there and back', ''),
  [
    [
      "is one between the user's pods on two nodes",
      [[], runs('bob', '1.3'), runs('a', '2.5', { status: { phase: 'Failed' } }), has(onHost)],
      'ana reaches db',
    ],
    [
      "prefers the system's pod on another node to the user's on the same",
      [
        ['pod/ana'],
        runs('bob', '1.3'),
        loses(podOf('web')),
        loses(podOf('db')),
        runs('dns', '2.3', ofSystem),
        runs('late', '3.3', ofSystem),
      ],
      'ana reaches dns',
    ],
    ['is made by a pod of the named node', [['node/node-2', 'pod/ana']], 'web reaches ana'],
    [
      "prefers the user's pod to the system's on the same node",
      [
        ['pod/ana'],
        loses(podOf('web')),
        loses(podOf('db')),
        runs('zoe', '1.3', { metadata: { namespace: 'shop' } }),
        runs('dns', '1.4', ofSystem),
      ],
      'ana reaches zoe',
    ],
    [
      'is made by the first by name',
      [[], steady('db 3.2', WEB_IP), steady('web 2.2', DB_IP), steady('ana 1.2', WEB_IP), steady('web 2.2', DB_IP)],
      'ana reaches web',
    ],
    ['is made by the laptop', [['laptop', 'pod/web', 'pod-network']], 'The request to web is lost on laptop'],
    [
      'goes to a pod that stays',
      [['pod/ana', 'pods/w'], runs('w1', '3.3', { metadata: { deletionTimestamp: timeAt(130) } })],
      'ana reaches web',
    ],
    [
      'is made by the first of the pods that call',
      [
        [],
        steady('web 2.2', DB_IP),
        steady('db 3.2', WEB_IP),
        steady('web 2.2', DB_IP),
        steady('db 3.2', LOOKUP.ip, LOOKUP),
        steady('ana 1.2', '8.8.8.8'),
      ],
      'db reaches web',
    ],
    [
      'is not made by a pod that has been silent for ten seconds',
      [[], steady('web 2.2', DB_IP, { seconds: 90 })],
      'ana reaches db',
    ],
    [
      "is not made by the Service's own pod",
      [['service/web'], hasService, steady('web 2.2', DB_IP)],
      'ana reaches web',
    ],
    [
      'goes to the named pod, on the port that is really called',
      [PAIR, steady('ana 1.2', WEB_IP, { port: 81 }), steady('ana 1.2', DB_IP), steady('db 3.2', WEB_IP)],
      'Nothing listens on port 81 of web',
    ],
    [
      'is a lookup if the Service is a name server',
      [['pod/ana', 'service/dns'], dns],
      'The DNS lookup of ana is lost on node-1',
    ],
    ['is a lookup that is lost', [PAIR, lostLookup], 'The DNS lookup of ana is lost on node-1'],
    [
      'is no lookup while the caller has no veth',
      [PAIR, lostLookup, unplugs('node-1', '10.244.1.2')],
      'The request to web is lost on node-1',
    ],
    [
      'is a lookup that is lost before the named request',
      [PAIR, lostLookup, noRouteThere],
      'The DNS lookup of ana is lost on node-1',
    ],
    [
      'is another request that is lost',
      [PAIR, unplugs('node-3', DB_IP), steady('ana 1.2', DB_IP, { outcome: 'dropped' })],
      'The request to db is lost on node-3',
    ],
    [
      'stays the named one if that fails too',
      [PAIR, noRouteBack, unplugs('node-3', DB_IP), steady('ana 1.2', DB_IP, { outcome: 'dropped' })],
      'The answer of web is lost on node-2',
    ],
    [
      'stays the named one if the lost request would arrive now',
      [PAIR, steady('ana 1.2', DB_IP, { outcome: 'dropped' })],
      'ana reaches web',
    ],
    [
      "is the user's latest",
      [PAIR, pings('node-3', WEB_IP, 80), calls({ ip: DB_IP, seconds: 81 }), calls({ ip: '8.8.8.8' }), changes(81)],
      'node-1 reaches db',
    ],
    [
      "is the user's ping, and no ssh",
      [
        PAIR,
        calls({ ip: DB_IP, seconds: 80 }),
        pings('node-3', WEB_IP, 81),
        pings('node-1', DB_IP, 82, { port: 22 }),
        pings('node-1', '8.8.8.8', 83),
      ],
      'node-3 reaches web',
    ],
    ["is the lesson's after thirty seconds", [PAIR, calls({ ip: DB_IP, seconds: 70 })], 'ana reaches web'],
    ["is the lesson's after a change", [PAIR, calls({ ip: DB_IP, seconds: 80 }), changes(81)], 'ana reaches web'],
    [
      "stays the user's after a change if it has the lesson's caller",
      [PAIR, calls({ from: 'ana 1.2', ip: DB_IP, seconds: 80 }), changes(81)],
      'ana reaches db',
    ],
    ["stays the user's without a lesson", [[], calls({ ip: WEB_IP, seconds: 1 })], 'node-1 reaches web'],
    ['is no old call of a machine', [[], pings('node-1', '192.168.56.22', 70)], 'ana reaches db'],
    ['is a recent call of a machine', [[], pings('node-1', '192.168.56.22', 71)], 'node-1 reaches node-2'],
    [
      'is none within the laptop, of another cluster or of a pod that is gone',
      [
        PAIR,
        pings('laptop', '127.0.0.1'),
        pings('cp-2', WEB_IP),
        ({ host }) => Object.assign(host('cp-2'), { cluster: 'west' }),
        calls({ from: 'gone 1.7', ip: DB_IP }),
        pings('node-1', DB_IP, 99, { ip: '10.244.1.7' }),
      ],
      'ana reaches web',
    ],
    [
      "goes to the endpoint that the user's call has reached",
      [PAIR, has(service()), lists('2.2', '3.2'), writes(['2.2', '3.2']), calls({ from: 'ana 1.2', to: '2.2' })],
      'ana reaches web',
    ],
    [
      'goes to the other endpoint',
      [PAIR, has(service()), lists('2.2', '3.2'), writes(['2.2', '3.2']), calls({ from: 'ana 1.2', to: '3.2' })],
      'ana reaches db',
    ],
    [
      'goes to an address that a finished pod has given back',
      [
        PAIR,
        runs('old', '3.7', { status: { phase: 'Succeeded' } }),
        unplugs('node-3', '10.244.3.7'),
        pings('node-1', '10.244.3.7'),
      ],
      'The request to 10.244.3.7 is lost on node-3',
    ],
    [
      'goes to the address of a replaced sandbox',
      [
        PAIR,
        ({ addSandbox }) => addSandbox(podOf('db', 'node-3'), '10.244.3.8'),
        unplugs('node-3', DB_IP),
        pings('node-1', DB_IP),
      ],
      'The request to 10.244.3.2 is lost on node-3',
    ],
    [
      'goes to a machine that is off',
      [PAIR, powers('node-3', false), pings('node-1', '192.168.56.23')],
      'node-3 is powered off',
    ],
  ],
);

test("the calls that have set up a lesson are not the user's", () => {
  const subject = arranged(pair, pings('node-3', WEB_IP, 90)).subject(...PAIR);
  const headlines = [90, 91].map(
    (seconds) =>
      podNetworkMechanism.pictureOf({
        ...subject,
        entries: [...PAIR, `${seconds}`].map(parseEntry),
        focus: { beganAtUs: seconds * SECOND } as never,
      })?.headline.text,
  );
  expect(headlines).toEqual(['node-3 reaches web, there and back', 'ana reaches web, there and back']);
});

const withTools = (image: string) =>
  runs('ana', '1.2', {
    metadata: { namespace: 'shop' },
    spec: {
      containers: [
        { name: 'pause', image: 'registry.k8s.io/pause:3.10' },
        { name: 'tools', image },
      ],
    },
  });
const busybox = runs('ana', '1.2', {
  spec: {
    containers: [
      { name: 'first', image: 'busybox:1.37' },
      { name: 'app', image: 'busybox:1.37' },
    ],
  },
});

cases(
  'the controls',
  ([entries, ...steps]: [string[], ...Arrange[]]) => {
    const network = arranged(pair, ...steps);
    return podNetworkMechanism.controlsOf!(network.subject(...entries), pictureOf(network)).map((each) =>
      each.name.startsWith('node-')
        ? each.name
        : `${each.at}${'isOn' in each && !each.isOn ? ' off' : ''}: ${'line' in each && each.line}`,
    );
  },
  [
    [
      'send, and cut each veth and route',
      [PAIR],
      [
        'caller: kubectl exec ana -- curl -sSI -m 2 10.244.2.2 | head -1',
        'callerVeth: ssh node-1 ip link delete veth-ana',
        'callerNode: ssh node-1 ip route del 10.244.2.0/24',
        'targetNode: ssh node-2 ip route del 10.244.1.0/24',
        'targetVeth: ssh node-2 ip link delete veth-web',
        'node-2',
        'node-1',
      ],
    ],
    [
      'restore a veth and a route',
      [['pod/shop/ana', 'pod/web'], withTools('busybox:1.37'), unplugs('node-2', WEB_IP), noRouteBack],
      [
        'caller: kubectl exec ana -n shop -c tools -- wget -T 2 --spider 10.244.2.2',
        'callerVeth: ssh node-1 ip link delete veth-ana',
        'callerNode: ssh node-1 ip route del 10.244.2.0/24',
        'targetNode off: ssh node-2 ip route add 10.244.1.0/24 via 192.168.56.21',
        'targetVeth off: ssh node-2 crictl stopp sandbox-of-we',
        'node-2',
        'node-1',
      ],
    ],
    [
      "copy another machine's route into a tunnel",
      [
        ['machine/cp-1', 'pod/web'],
        routes('node-3', '10.244.2.0/24', { via: '10.244.2.9', dev: 'tunl0', isOnLink: true }),
      ],
      [
        'caller: ssh cp-1 curl -sSI -m 2 10.244.2.2 | head -1',
        'callerNode off: ssh cp-1 ip route add 10.244.2.0/24 via 10.244.2.9 dev tunl0 onlink',
        'targetVeth: ssh node-2 ip link delete veth-web',
        'node-2',
        'cp-1: fault inject power cp-1',
      ],
    ],
    [
      "restore flannel's route",
      [['machine/cp-1', 'pod/web'], ({ of }) => of('cp-1').tunnels.set('flannel.1', { kind: 'vxlan' } as never)],
      [
        'caller: ssh cp-1 curl -sSI -m 2 10.244.2.2 | head -1',
        'callerNode off: ssh cp-1 ip route add 10.244.2.0/24 via 10.244.2.0 dev flannel.1 onlink',
        'targetVeth: ssh node-2 ip link delete veth-web',
        'node-2',
        'cp-1: fault inject power cp-1',
      ],
    ],
    [
      'need no route that the gateway has',
      [['machine/cp-1', 'pod/ana'], routes('laptop', '10.244.1.0/24', { via: '192.168.56.21', dev: 'eth0' })],
      [
        'caller: ssh cp-1 ping -c 1 -W 2 10.244.1.2',
        'targetVeth: ssh node-1 ip link delete veth-ana',
        'node-1',
        'cp-1: fault inject power cp-1',
      ],
    ],
    [
      'switch nothing on the laptop',
      [['laptop', 'pod/web']],
      ['caller: curl -sSI -m 2 10.244.2.2 | head -1', 'targetVeth: ssh node-2 ip link delete veth-web', 'node-2'],
    ],
    [
      'send from the container that has called, and have no veth inside a pod',
      [PAIR, busybox, calls({ from: 'ana 1.2', ip: '127.0.0.1', port: 81, call: { packets: [] } })],
      ['caller: kubectl exec ana -c app -- wget -T 2 --spider 127.0.0.1:81', 'node-1'],
    ],
    [
      'send a lookup',
      [['pod/ana', 'service/dns'], busybox, dns],
      [
        'caller: kubectl exec ana -c first -- nslookup kubernetes.default.svc.cluster.local 10.96.0.10',
        'callerVeth: ssh node-1 ip link delete veth-ana',
        'node-1',
      ],
    ],
    [
      'send no other UDP packet',
      [['pod/ana', 'service/log'], has(service({ ports: [{ port: 514, protocol: 'UDP' }] }, 'log'))],
      ['callerVeth: ssh node-1 ip link delete veth-ana', 'node-1'],
    ],
    [
      'send nothing from a machine that is off',
      [PAIR, powers('node-1', false), stopsSandbox('ana')],
      [
        'targetNode: ssh node-2 ip route del 10.244.1.0/24',
        'targetVeth: ssh node-2 ip link delete veth-web',
        'node-2',
        'node-1',
      ],
    ],
  ],
);

const told = ({ sentence, picture: { move, way } }: Still<PodNetworkCloseUp>) =>
  outline([
    sentence,
    `${move?.from.key} ${move?.isLost ? '✗' : '→'} ${move?.to[0]?.key}=${move?.to[0]?.name}: ${move?.label}`,
    `${way?.there.state} ${way?.back.state} ${way?.packet?.health}`,
    way?.acting !== move?.to[0]?.key && way?.acting,
    way?.there.detour,
    way?.fault,
  ]);

function replay(before: Arrange[], moments: Arrange[], entries = PAIR) {
  const network = arranged(pair, ...before);
  const inputs = network.world.inputs;
  const narrator = podNetworkMechanism.narrate(network.subject(...entries), changeOf({ inputs }));
  const changed = moments.flatMap((moment) => {
    moment(network);
    return narrator.after(undefined);
  });
  return { changed, seconds: narrator.patienceUs() / SECOND, hops: narrator.end!() };
}

cases(
  'the replay of a request',
  ([before, ...moments]: [Arrange[], ...Arrange[]]) => replay(before, moments).hops.map(told),
  [
    ['has no steps for earlier and steady ones', [[calls({ ip: WEB_IP })], steady('ana 1.2', WEB_IP)], []],
    [
      'goes through a Service, and leaves out its lookup',
      [
        [hasService],
        calls({ from: 'ana 1.2', ...LOOKUP }),
        calls({ from: 'ana 1.2', to: '2.2' }),
        calls({ ip: WEB_IP }),
      ],
      [
        'ana sends a packet for 10.96.0.80 through its veth. | caller → callerBridge=cni0: 10.96.0.80 | underWay unsent working',
        'node-1 rewrites its destination to 10.244.2.2. | callerBridge → callerNode=node-1: 10.244.2.2 | underWay unsent working',
        'node-1 finds a route: 10.244.2.0/24 via 192.168.56.22. | callerNode → wire=eth0: 10.244.2.2 | underWay unsent working | callerNode',
        'It leaves through eth0, and reaches node-2. | callerNode → targetNode=node-2: 10.244.2.2 | underWay unsent working',
        'node-2 finds a route: 10.244.2.0/24 dev cni0. | targetNode → target=web: 10.244.2.2 | underWay unsent working | targetNode',
        'web gets the packet, from 10.244.1.2. | targetNode → target=web: 10.244.2.2 | arrives unsent working',
        'web answers 10.244.1.2. The answer needs its own route. | target → targetBridge=cni0: 10.244.1.2 | arrives underWay working',
        'node-2 finds a route: 10.244.1.0/24 via 192.168.56.21. | targetBridge → targetNode=node-2: 10.244.1.2 | arrives underWay working',
        'It leaves through eth0, and reaches node-1. | targetNode → callerNode=node-1: 10.244.1.2 | arrives underWay working',
        'node-1 finds a route: 10.244.1.0/24 dev cni0. | callerNode → caller=ana: 10.244.1.2 | arrives underWay working | callerNode',
        'ana gets the answer, from 10.96.0.80. | callerNode → caller=ana: 10.244.1.2 | arrives arrives working',
      ],
    ],
    [
      'is switched on one bridge',
      [[runs('near', '2.3')], calls({ from: 'near 2.3', ip: WEB_IP })],
      [
        'near sends a packet for 10.244.2.2 through its veth. | caller → callerBridge=cni0: 10.244.2.2 | underWay unsent working',
        'Both pods are on cni0, which switches it without a route. | callerBridge → target=web: 10.244.2.2 | underWay unsent working | callerBridge',
        'web gets the packet, from 10.244.2.3. | callerBridge → target=web: 10.244.2.2 | arrives unsent working',
        'web answers 10.244.2.3. | target → callerBridge=cni0: 10.244.2.3 | arrives underWay working',
        'Both pods are on cni0, which switches it without a route. | callerBridge → caller=near: 10.244.2.3 | arrives underWay working | callerBridge',
        'near gets the answer, from 10.244.2.2. | callerBridge → caller=near: 10.244.2.3 | arrives arrives working',
      ],
    ],
    [
      'shows a lookup if no request follows',
      [[], calls({ from: 'ana 1.2', ...LOOKUP })],
      [
        'ana sends a DNS lookup to 10.96.0.10 through its veth. | caller → callerBridge=cni0: 10.96.0.10 | underWay unsent working',
        'node-1 has only its default route for 10.96.0.10. | callerBridge → callerNode=node-1: 10.96.0.10 | underWay unsent working',
        'It leaves through eth0, and reaches the gateway. | callerNode → wire=eth0: 10.96.0.10 | underWay unsent working | gateway',
        'It is lost at the gateway, because node-1 lacks the route. | callerNode ✗ wire=eth0: 10.96.0.10 | lost unsent broken | gateway | callerNode',
      ],
    ],
    [
      'ends at a closed port',
      [[], calls({ from: 'node-2', ip: WEB_IP, port: 81 })],
      [
        'node-2 finds a route: 10.244.2.0/24 dev cni0. | caller → callerNode=node-2: 10.244.2.2 | underWay unsent working',
        'The packet arrives, but nothing listens on port 81. | callerNode ✗ target=web: 10.244.2.2 | arrives unsent broken | target',
      ],
    ],
    [
      'follows a ping inside a machine',
      [[], pings('node-1', '127.0.0.1')],
      [
        'The packet goes through lo (localhost), and never leaves node-1. | caller → target=kernel: 127.0.0.1 | arrives unsent working',
        'The answer stays in node-1 too. | target → caller=shell: 127.0.0.1 | arrives arrives working',
      ],
    ],
    [
      'ends at the gateway',
      [[noRouteThere], pings('node-1', WEB_IP)],
      [
        'node-1 has only its default route for 10.244.2.2. | caller → callerNode=node-1: 10.244.2.2 | underWay unsent working',
        'It leaves through eth0, and reaches the gateway. | callerNode → wire=eth0: 10.244.2.2 | underWay unsent working | gateway',
        'It is lost at the gateway, because node-1 lacks the route. | callerNode ✗ wire=eth0: 10.244.2.2 | lost unsent broken | gateway | callerNode',
      ],
    ],
  ],
);

cases(
  'the replay of a change',
  ([before, ...moments]: [Arrange[], ...Arrange[]]) => {
    const { changed, seconds, hops } = replay(before, moments);
    return [...changed.map(told), `waits ${seconds} s`, hops.at(-1)?.sentence ?? 'no packet'];
  },
  [
    ['has no steps for another pod', [[], runs('db', '3.2')], ['waits 1 s', 'no packet']],
    [
      'does not take the route to a target on another node for a new route',
      [[], runs('web', '3.2', serves)],
      ['waits 1 s', 'no packet'],
    ],
    [
      'deletes and adds a route',
      [[], noRouteBack, routes('node-2', '10.244.1.0/24', { via: '192.168.56.21', dev: 'eth0' })],
      [
        'node-2 loses its route to 10.244.1.0/24. | targetNode ✗ wire=eth0: route del | arrives lost broken | targetNode | targetNode',
        'node-2 gets a route: 10.244.1.0/24 via 192.168.56.21. | targetNode → wire=eth0: route add | arrives arrives good | targetNode',
        'waits 1 s',
        'ana gets the answer, from 10.244.2.2.',
      ],
    ],
    [
      'deletes a veth',
      [[], unplugs('node-1', '10.244.1.2')],
      [
        'veth-ana is gone, and with it the end in ana. | callerNode → callerVeth=veth: link delete | lost unsent broken | callerVeth',
        'waits 1 s',
        'It is lost on node-1: no veth connects ana.',
      ],
    ],
    [
      'waits for a new sandbox',
      [[], together(stopsSandbox('web'), unplugs('node-2', WEB_IP))],
      [
        'The sandbox of web stops, and gives its address back. | targetNode → targetVeth=veth: CNI DEL | lost unsent broken | targetVeth',
        'waits 15 s',
        'It is lost on node-2: no veth connects web.',
      ],
    ],
    [
      'gives a new sandbox its address',
      [[stopsSandbox('ana')], runs('ana', '1.3')],
      [
        'CNI gives the new sandbox of ana a veth and 10.244.1.3. | callerNode → callerVeth=veth: CNI ADD | arrives arrives good',
        'waits 1 s',
        'ana gets the answer, from 10.244.2.2.',
      ],
    ],
    [
      'powers a machine off and on',
      [
        [],
        together(powers('node-2', false), stopsSandbox('web')),
        together(powers('node-2', true), runs('web', '2.2', serves)),
      ],
      [
        'node-2 loses power, and with it its veths and routes. | targetNode ✗ wire=eth0: off | lost unsent broken | targetNode | targetNode',
        'node-2 has power again. | targetNode → wire=eth0: on | arrives arrives good | targetNode',
        'waits 1 s',
        'ana gets the answer, from 10.244.2.2.',
      ],
    ],
    [
      'changes the MTU',
      [[], hasSmallMtu],
      [
        'The network card of node-1 now takes up to 1400 bytes. | callerNode → wire=eth0: MTU 1400 | arrives tooBig broken | callerNode | callerNode',
        'waits 1 s',
        'Large packets are lost at node-1: 1500 bytes do not fit in 1400.',
      ],
    ],
  ],
);

test('a change on a single machine is drawn at its one node', () => {
  const { changed } = replay([runs('near', '1.3')], [hasSmallMtu], ['pod/ana', 'pod/near']);
  expect(changed.map(({ picture: { move } }) => `${move?.from.key} ${move?.to[0]?.key}`)).toEqual([
    'callerNode callerNode',
    'callerNode callerNode',
  ]);
});

function fromAnaToWeb(network = arranged(pair)) {
  return {
    state: network.state,
    crossing: crossingOf(network.state, { caller: podOf('ana', 'node-1'), ip: WEB_IP, port: 80, protocol: 'tcp' }),
  };
}

test('a tunnel wraps the packet, hides the hops of the outer one, and may make it too large', () => {
  const { state, crossing } = fromAnaToWeb(arranged(pair, hasSmallMtu));
  const [ana, web, nodeOne, nodeTwo] = ['10.244.1.2', WEB_IP, '192.168.56.21', '192.168.56.22'].map((ip) => ({
    ip,
    port: 8_472,
  }));
  const hops = [
    { kind: 'fromPod' },
    { kind: 'snat', to: { ip: '10.244.1.0' } },
    { kind: 'wrapped', tunnel: 'vxlan', device: 'flannel.1', source: nodeOne, destination: nodeTwo },
    { kind: 'route', range: '192.168.56.0/24' },
    { kind: 'snat', to: { ip: '1.1.1.1' } },
    { kind: 'dnat', to: { ip: '2.2.2.2' } },
    { kind: 'wire', device: 'eth0', to: 'node-2' },
    { kind: 'unwrapped', host: 'node-2', device: 'flannel.1' },
    { kind: 'route', host: 'node-2', range: '10.244.2.2/32', device: 'cali1' },
    { kind: 'arrived', host: 'node-2', source: { ip: '10.244.1.0' }, destination: web },
  ].map((hop) => ({ host: 'node-1', ...hop }));
  const cause = { kind: 'tooBig', mtu: 1_400, packetBytes: 1_450, overheadBytes: 50 };
  const tunnelled = {
    ...crossing,
    trip: { there: { source: ana, destination: web, hops, bottleneck: cause } },
    failure: { direction: 'there', index: 6, host: 'node-1', cause },
  } as never;
  const picture = closeUpOfCrossing(state, tunnelled, words);
  expect([...drawn(picture), picture.spoken[1], picture.spoken.at(-1)]).toEqual([
    'broken: Large packets do not fit the MTU of node-1',
    'node-1 on eth0 MTU 1400 | caller:pod ana 10.244.1.2, callerVeth:veth veth veth-ana, callerBridge:bridge cni0 10.244.1.1 | unused 10.244.2.0/24 via 192.168.56.22, unused 10.244.1.0/24 dev cni0',
    'node-2 on eth0 MTU 1500 | targetBridge:bridge cni0 10.244.2.1, targetVeth:veth veth veth-web, target:pod web 10.244.2.2 | unused 10.244.1.0/24 via 192.168.56.21, unused 10.244.2.0/24 dev cni0',
    'broken: node-1: 1450 + 50 bytes do not fit in 1400 · there · target · tooBig',
    'off: nothing to answer · back · unsent',
    'flannel.1 · VXLAN | broken · 10.244.1.0 ▸ 10.244.2.2 · node-1 ▸ node-2 UDP 8472 | fault at callerNode',
    'Between the machines: flannel.1, VXLAN.',
    'The packet travels inside another one: node-1 to node-2 UDP 8472.',
  ]);
  expect(hopStillsOf(state, tunnelled, words).map(told)).toEqual([
    'ana sends a packet for 10.244.2.2 through its veth. | caller → callerVeth=veth: 10.244.2.2 | underWay unsent working',
    'node-1 rewrites its source to 10.244.1.0. | callerVeth → callerNode=node-1: 10.244.2.2 | underWay unsent working',
    'flannel.1 wraps it in a packet for node-2: VXLAN. | callerNode → wire=flannel.1: VXLAN | underWay unsent working | callerNode',
    'It leaves through eth0, and reaches node-2. | callerNode → targetNode=node-2: VXLAN | underWay unsent working',
    'flannel.1 on node-2 takes the inner packet out. | wire → targetNode=node-2: 10.244.2.2 | underWay unsent working',
    'node-2 finds a route: 10.244.2.2 dev cali1. | targetNode → target=web: 10.244.2.2 | underWay unsent working | targetNode',
    'web gets the packet, from 10.244.1.0. | targetNode → target=web: 10.244.2.2 | underWay unsent working',
    'Large packets are lost at node-1: 1450 + 50 bytes do not fit in 1400. | callerNode ✗ wire=flannel.1: 1450 bytes | tooBig unsent broken | callerNode',
  ]);
});

cases(
  'a loss on node-2',
  (loss: object) => {
    const { state, crossing } = fromAnaToWeb();
    return `${placeAfter(crossing, 'back', { kind: 'lost', host: 'node-2', loss } as never)}: ${causeText(state, crossing, { cause: loss, direction: 'back' } as never, words)}`;
  },
  [
    ['has no route to a range', { kind: 'noRoute', ip: '10.244.1.2' }, 'targetNode: no route to 10.244.1.0/24'],
    [
      "has no route to an address outside of the receiver's range",
      { kind: 'networkUnreachable', ip: '10.244.3.2' },
      'targetNode: no route to 10.244.3.2',
    ],
    ['has a blackhole', { kind: 'blackhole', range: '10.0.0.0/8' }, 'targetNode: blackhole 10.0.0.0/8'],
    ['has no neighbour', { kind: 'noNeighbour', ip: '10.0.0.1' }, 'targetNode: no machine has 10.0.0.1'],
    ['has a cut link', { kind: 'noAnswer', machine: 'node-1' }, 'wire: the link to node-1 is cut'],
    ['lacks an ARP entry', { kind: 'noTunnelEntry', table: 'neighbour', key: 'x' }, 'targetNode: no ARP entry for x'],
    [
      'lacks a forwarding entry',
      { kind: 'noTunnelEntry', table: 'forwarding', key: 'x' },
      'targetNode: no FDB entry for x',
    ],
    [
      'has a rule',
      { kind: 'filtered', verdict: 'DROP', rule: 'OWN rule 3', hook: 'FORWARD' },
      'targetNode: DROP in the chain OWN',
    ],
    [
      'has only a hook',
      { kind: 'filtered', verdict: 'DROP', rule: '', hook: 'FORWARD' },
      'targetNode: DROP in the chain FORWARD',
    ],
    [
      'has a strange source',
      { kind: 'strangeAnswer', source: { ip: '10.0.0.1' } },
      'caller: it comes from 10.0.0.1, which nobody called',
    ],
    [
      'is too large without a tunnel',
      { kind: 'tooBig', packetBytes: 1_500, overheadBytes: 0, mtu: 1_400 },
      'targetNode: 1500 bytes do not fit in 1400',
    ],
    ['has a loop', { kind: 'loop' }, 'targetNode: the routes lead in a circle'],
  ],
);

test('a route into a tunnel is named by its interface, and one without an interface is a blackhole', () => {
  expect(
    [{ dev: 'tunl0', via: '10.0.0.1' }, { dev: '' }].map((route) =>
      routeText({ to: '10.244.0.0/24', ...route }, 'eth0'),
    ),
  ).toEqual(['10.244.0.0/24 dev tunl0', 'blackhole 10.244.0.0/24']);
});

test.each([
  ['there', 'wire', 'true true false'],
  ['back', 'wire', 'false true true'],
  ['back', undefined, 'false false false'],
] as const)('the way %s up to %s reaches the caller, the wire and the target: %s', (direction, reached, expected) => {
  expect(
    (['caller', 'wire', 'target'] as const)
      .map((place) => hasReached({ [direction]: { reached } } as never, direction, place))
      .join(' '),
  ).toBe(expected);
});

test("a change is told for the lesson's caller, although the user has called from elsewhere before", () => {
  const { changed } = replay([calls({ from: 'node-3', ip: WEB_IP })], [noRouteThere]);
  expect(changed.map(({ sentence }) => sentence)).toEqual(['node-1 loses its route to 10.244.2.0/24.']);
});

test('a packet that its target’s machine passes on is drawn lost there, as the headline says', () => {
  const { headline, way } = pictureOf(arranged(pair, routes('node-2', '10.244.2.0/24')));
  expect(headline.text).toBe('The request to web is lost on node-2');
  expect(way?.there).toMatchObject({ state: 'lost', reached: 'targetNode', detour: '' });
});

const twoContainers = runs('web', '2.2', { spec: { containers: [...serves.spec.containers, { name: 'tools' }] } });

cases(
  'before the veths and the routes are introduced, the picture',
  (steps: Arrange[]) => {
    const focus = { laterParts: ['veth', 'routes'] } as never;
    const subject = { ...arranged(runs('ana', '1.2'), twoContainers, ...steps).subject(...PAIR), focus };
    const mechanism = inParts(podNetworkMechanism);
    const picture = mechanism.pictureOf(subject)!;
    return [...picture.spoken, ...mechanism.controlsOf(subject, picture).map(({ name }) => name)];
  },
  [
    [
      'has the pods and their containers',
      [],
      [
        'node-1: ana 10.244.1.2.',
        'node-2: web 10.244.2.2, with the containers app, tools.',
        'there, arrives: the request arrives.',
        'back, arrives: the answer arrives.',
        'Send',
        'node-2',
        'node-1',
      ],
    ],
    [
      'has a veth that is missing',
      [unplugs('node-1', '10.244.1.2')],
      expect.arrayContaining(['node-1: ana 10.244.1.2, veth is missing, bridge cni0.', 'veth ana']),
    ],
    [
      'has a route that is missing',
      [noRouteBack],
      expect.arrayContaining(['back, lost: node-2: no route to 10.244.1.0/24, so the default one.', 'route back']),
    ],
  ],
);

test('a replay names no part that is still to be introduced', () => {
  const { state, subject } = arranged(pair);
  const crossing = choose(state, { caller: podsOfEntry(subject().world, 'pod/ana')[0] })!;
  expect(hopStillsOf(state, crossing, words, ['veth', 'routes']).map(({ sentence }) => sentence)).toEqual([
    'ana sends a packet for 10.244.2.2.',
    'It reaches node-2.',
    'web gets the packet, from 10.244.1.2.',
    'web answers 10.244.1.2.',
    'It reaches node-1.',
    'ana gets the answer, from 10.244.2.2.',
  ]);
});

test('a call from an earlier step gives way to the lesson’s own', () => {
  const network = arranged(pair, sends({ type: 'packet', host: 'node-3', to: WEB_IP, port: 0, protocol: 'icmp' }, 95));
  const headlineSince = (seconds: number) =>
    podNetworkMechanism.pictureOf({ ...network.subject(...PAIR), focus: { stepBeganAtUs: seconds * SECOND } as never })
      ?.headline.text;
  expect([90, 99].map(headlineSince)).toEqual([
    'node-3 reaches web, there and back',
    'ana reaches web, there and back',
  ]);
});
