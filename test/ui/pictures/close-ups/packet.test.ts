import { expect, test } from 'vitest';
import { forwardingOf } from '../../../../src/sim/cluster/observe/packets/forwarding.ts';
import { SECOND } from '../../../../src/sim/lib/units.ts';
import { branchesOf } from '../../../../src/ui/pictures/close-ups/packet/branches.ts';
import { hostOfRecentRequest } from '../../../../src/ui/pictures/close-ups/packet/choice.ts';
import { hasReached, type PacketCloseUp, shownBranches } from '../../../../src/ui/pictures/close-ups/packet/data.ts';
import { diagnose } from '../../../../src/ui/pictures/close-ups/packet/diagnosis.ts';
import { packetMechanism } from '../../../../src/ui/pictures/close-ups/packet/mechanism.ts';
import { packetCloseUp, serviceCloseUp } from '../../../../src/ui/pictures/close-ups/packet/packet.ts';
import { packetWords } from '../../../../src/ui/pictures/close-ups/packet/words.ts';
import { objectOf, podOf, timeAt } from '../../../support/plain-objects.ts';
import { cases, outline, outlines } from './cases.ts';
import { changeOf, eventFor, has, sends, together } from './plain-cluster.ts';
import {
  type Arrange,
  arranged,
  calls,
  LOOKUP,
  lists,
  loses,
  type Network,
  pings,
  powers,
  runs,
  SERVICE_IP,
  service,
  writes,
} from './plain-network.ts';

const BOTH = ['1.2', '2.2'];
const PROXY = 'node-1/kube-proxy';
/** The Service web has the pods a and b, and node-1 has its rules. */
const web = together(runs('a', '1.2'), runs('b', '2.2'), has(service()), lists(...BOTH), writes(BOTH));
const proxyIs =
  (fields: object): Arrange =>
  ({ state }) =>
    Object.assign(state.processes.get(PROXY)!, fields);
const proxyStops: Arrange = ({ state }) => state.processes.delete(PROXY);
const isCutOff = proxyIs({ memory: { caches: { endpointslices: { failures: 1 }, nodes: {} } } });
const closes: Arrange = ({ state }) => state.listeners.delete('node-2/10.244.2.2:80');
const deleted = { metadata: { deletionTimestamp: timeAt(130) } };
const isLocal = has(service({ internalTrafficPolicy: 'Local' }));
const dropsB = { filter: ['-A OUTPUT -d 10.244.2.2/32 -j DROP'] };
const stoppedAt = (host: string) => ({
  filters: [
    { host, passes: true },
    { host, passes: false },
  ],
});
const pictureOf = ({ subject }: Network, ...entries: string[]) => packetMechanism.pictureOf(subject(...entries))!;

function rowsIn({ way }: PacketCloseUp): string[] {
  return [...(way?.branches.items ?? []), ...(way?.unreached.items ?? [])].map(
    ({ chance, share, target, pod, state, remark, visits, isLit, importance }) =>
      outline([
        `${chance} ${share} ${target}`.trim(),
        `${pod.health} ${pod.label}`,
        state,
        remark,
        visits.join(' '),
        isLit && 'lit',
        importance,
      ]),
  );
}

cases(
  'the rules',
  (steps: Arrange[]) => {
    const picture = pictureOf(arranged(web, ...steps), 'service/web');
    const { headline, way } = picture;
    return outlines(
      headline,
      outline([way?.finding.text, way?.endpoints, way?.end, way?.request?.text]),
      rowsIn(picture),
    );
  },
  [
    [
      "are even, and light the user's request",
      [runs('c', '3.2'), lists(...BOTH, '3.2', '3.3 unready'), writes([...BOTH, '3.2']), calls({ to: '2.2' })],
      [
        'good: node-1 spreads connections for web over 3 endpoints',
        'by these odds, each pod gets 33 % | 3 ready in the API | HTTP 200',
        '1/3 33 % 10.244.1.2:80 | good a | current',
        '1/2 33 % 10.244.2.2:80 | good b | current | ok | lit | 3',
        'rest 33 % 10.244.3.2:80 | good c | current',
        '10.244.3.3:80 | unrevealed IP | unused | off: not Ready',
      ],
    ],
    [
      "light a steady client's request without preferring it",
      [
        calls({ to: '1.2', isSteady: true, call: { end: { body: { status: 500 } } } }),
        calls({ to: '2.2', isSteady: true, call: { end: undefined } }),
      ],
      [
        'good: node-1 spreads connections for web over 2 endpoints',
        'by these odds, each pod gets 50 % | 2 ready in the API | delivered',
        '1/2 50 % 10.244.1.2:80 | good a | current | failed | 1',
        'rest 50 % 10.244.2.2:80 | good b | current | lit',
      ],
    ],
    [
      'are uneven',
      [writes(BOTH, { chances: [0.004] })],
      [
        'warning: node-1 spreads connections for web unevenly',
        'the shares range from 0 to 100 % | 2 ready in the API',
        '1/250 <1 % 10.244.1.2:80 | good a | current',
        'rest 100 % 10.244.2.2:80 | good b | current',
      ],
    ],
    [
      'leave a share unmatched',
      [writes(BOTH, { chances: [0.4, 0.5] })],
      [
        'warning: node-1 spreads connections for web unevenly',
        '30 % match no rule, and are lost | 2 ready in the API',
        '0.40 40 % 10.244.1.2:80 | good a | current',
        '1/2 30 % 10.244.2.2:80 | good b | current',
      ],
    ],
    [
      'are stale, and light no success to a pod that is gone',
      [calls({ to: '2.2' }), loses(podOf('b')), lists('1.2')],
      [
        'broken: 1 of 2 rules for web on node-1 is out of date',
        '1 rule that the API no longer asks for | 1 ready in the API',
        '1/2 50 % 10.244.1.2:80 | good a | current',
        'rest 50 % 10.244.2.2:80 | broken no pod | stale | broken: stale rule | ok | 2',
      ],
    ],
    [
      'are stale, and light a failure',
      [calls({ to: '2.2', outcome: 'noRoute' }), loses(podOf('b')), lists('1.2', '3.2')],
      [
        'broken: 1 of 2 rules for web on node-1 is out of date',
        'the API has 10.244.3.2, with no rule | 2 ready in the API | no route',
        '1/2 50 % 10.244.1.2:80 | good a | current',
        'rest 50 % 10.244.2.2:80 | broken no pod | stale | broken: stale rule | failed | lit | 3',
        '10.244.3.2:80 | unrevealed IP | missing | warning: no rule | 2',
      ],
    ],
    [
      'count only the visits of this node, address and port',
      [
        calls({ from: 'node-2', to: '1.2' }),
        calls({ ip: '10.96.0.81', to: '1.2' }),
        calls({ port: 81, to: '1.2' }),
        calls({ to: '2.2' }),
      ],
      [
        'good: node-1 spreads connections for web over 2 endpoints',
        'by these odds, each pod gets 50 % | 2 ready in the API | HTTP 200',
        '1/2 50 % 10.244.1.2:80 | good a | current',
        'rest 50 % 10.244.2.2:80 | good b | current | ok | lit | 3',
      ],
    ],
    [
      'keep the way to a pod that is stale and still there',
      [calls({ to: '2.2' }), lists('1.2')],
      [
        'broken: 1 of 2 rules for web on node-1 is out of date',
        '1 rule that the API no longer asks for | 1 ready in the API | HTTP 200',
        '1/2 50 % 10.244.1.2:80 | good a | current',
        'rest 50 % 10.244.2.2:80 | good b | stale | broken: stale rule | ok | lit | 3',
      ],
    ],
    [
      'have no way for a request that met none',
      [calls({ outcome: 'noRoute' })],
      [
        'good: node-1 spreads connections for web over 2 endpoints',
        'by these odds, each pod gets 50 % | 2 ready in the API',
        '1/2 50 % 10.244.1.2:80 | good a | current',
        'rest 50 % 10.244.2.2:80 | good b | current',
      ],
    ],
    [
      'lack a pod',
      [writes(['1.2'])],
      [
        'warning: node-1 lacks rules for ready pods of web',
        'the API has 10.244.2.2, with no rule | 2 ready in the API',
        'all 100 % 10.244.1.2:80 | good a | current',
        '10.244.2.2:80 | good b | missing | warning: no rule | 2',
      ],
    ],
    [
      'lead to a closed port',
      [closes, runs('a', '1.2', deleted), calls({ to: '2.2', call: { end: { error: 'reset' } } })],
      [
        'warning: node-1 spreads connections for web over 2 endpoints',
        'nothing listens on 10.244.2.2:80 | 2 ready in the API | failed',
        '1/2 50 % 10.244.1.2:80 | working a | current | working: Terminating',
        'rest 50 % 10.244.2.2:80 | good b | current | broken: port closed | failed | lit | 3',
      ],
    ],
    [
      'lead to a node that is off',
      [powers('node-2', false)],
      [
        'warning: node-1 spreads connections for web over 2 endpoints',
        'nothing listens on 10.244.2.2:80 | 2 ready in the API',
        '1/2 50 % 10.244.1.2:80 | good a | current',
        'rest 50 % 10.244.2.2:80 | broken b | current | broken: node is off',
      ],
    ],
    [
      'are filtered after DNAT',
      [writes(BOTH, dropsB), calls({ to: '2.2', outcome: 'dropped', packet: stoppedAt('node-1') })],
      [
        'broken: A filter on node-1 stops packets for web',
        'a firewall rule stops packets | 2 ready in the API | dropped',
        '1/2 50 % 10.244.1.2:80 | good a | current',
        'rest 50 % 10.244.2.2:80 | good b | current | broken: DROP | failed | lit | 3',
      ],
    ],
    [
      'no longer have the way of a request that a new filter would stop',
      [calls({ to: '2.2' }), writes(BOTH, dropsB)],
      [
        'broken: A filter on node-1 stops packets for web',
        'a firewall rule stops packets | 2 ready in the API',
        '1/2 50 % 10.244.1.2:80 | good a | current',
        'rest 50 % 10.244.2.2:80 | good b | current | broken: DROP | ok',
      ],
    ],
    [
      'keep a lost request in sight after its rule is gone',
      [
        calls({ to: '3.7', outcome: 'noRoute', seconds: 70 }),
        calls({ to: '3.8' }),
        calls({ to: '3.9', outcome: 'noRoute' }),
      ],
      [
        'good: node-1 spreads connections for web over 2 endpoints',
        'by these odds, each pod gets 50 % | 2 ready in the API',
        '1/2 50 % 10.244.1.2:80 | good a | current',
        'rest 50 % 10.244.2.2:80 | good b | current',
        '10.244.3.9:80 | broken no pod | unused | off: rule gone | failed | 1',
      ],
    ],
    [
      'lead only to local pods',
      [isLocal, writes(['1.2'])],
      [
        'good: node-1 sends all connections for web to 1 endpoint',
        'policy Local: only pods on node-1 | 2 ready in the API',
        'all 100 % 10.244.1.2:80 | good a | current',
        '10.244.2.2:80 | good b | unused | off: not local',
      ],
    ],
    [
      'reject without endpoints',
      [lists(), writes([]), calls({ outcome: 'rejected', packet: stoppedAt('node-1') })],
      [
        'broken: web has no endpoints, so node-1 rejects its packets',
        'web has no ready endpoint | 0 ready in the API | broken: REJECT · connection refused | rejected',
      ],
    ],
    [
      'still reject, but not the earlier request',
      [calls({ outcome: 'noRoute' }), writes([])],
      [
        'broken: web has endpoints, but node-1 still rejects its packets',
        'the API has 2 endpoints with no rule | 2 ready in the API | broken: REJECT · connection refused',
        '10.244.1.2:80 | good a | missing | warning: no rule | 2',
        '10.244.2.2:80 | good b | missing | warning: no rule | 2',
      ],
    ],
    [
      'outlive their Service',
      [loses(service())],
      [
        'broken: node-1 has rules for web that no Service asks for',
        'leftover rules: no Service has this port | none in the API',
        '1/2 50 % 10.244.1.2:80 | good a | stale | broken: stale rule | 2',
        'rest 50 % 10.244.2.2:80 | good b | stale | broken: stale rule | 2',
      ],
    ],
    [
      'have no such port',
      [calls({ port: 81, outcome: 'noRoute' })],
      [
        'broken: node-1 has no rule for web:81',
        'the Service has no port 81 | 2 ready in the API | broken: no DNAT · no rule matches: the packet is lost | no route',
      ],
    ],
    [
      "leave an unknown node port to the node's own programs",
      [calls({ from: 'laptop', ip: '192.168.56.21', port: 30_081, outcome: 'refused' })],
      [
        'off: node-1 has no rule for 192.168.56.21',
        'no Service has this address and port | none in the API | off: no DNAT · it is for node-1 itself | refused',
      ],
    ],
    [
      'match no ping',
      [pings('node-1', SERVICE_IP)],
      [
        'broken: No rule on node-1 matches a ping to web',
        'the rules match only a protocol and port | 2 ready in the API | broken: no DNAT · no rule matches: the packet is lost',
      ],
    ],
    [
      'are not needed for a headless Service',
      [has(service({ clusterIP: 'None' })), writes(undefined)],
      ['off: web is headless: DNS returns the pods’ addresses, and no rule is needed'],
    ],
    [
      'are not needed for an external name',
      [has(service({ clusterIP: '', type: 'ExternalName' })), writes(undefined)],
      ['off: web is only a name in DNS, so it has no rules'],
    ],
    [
      'are gone with their Service',
      [loses(service()), writes(undefined)],
      ['off: There is no Service web, and no rule for it'],
    ],
  ],
);

const choices = (...shares: number[]) => shares.map((share, at) => ({ share, target: String(at) }));

cases(
  'the diagnosis',
  ({ tree, ...fields }: { tree?: object } & Record<string, unknown>) => {
    const forwarding = {
      attempt: { host: 'node-1', ip: SERVICE_IP },
      service: 'default/web',
      inApi: 'port',
      proxy: 'running',
      backends: [],
      tree: { chains: [], choices: [], ...tree },
      ...fields,
    };
    const { headline, finding } = diagnose(arranged().state, forwarding as never, packetWords.en);
    return outline([headline, finding.text]);
  },
  [
    [
      'names a firewall',
      { isFirewalled: true, tree: { chains: ['KUBE-PROXY-FIREWALL', 'INPUT'] } },
      'broken: A filter on node-1 stops packets for web | a firewall rule stops packets',
    ],
    [
      'names the source ranges',
      { isFirewalled: true, tree: { chains: ['INPUT', 'X', 'KUBE-PROXY-FIREWALL'] } },
      'broken: A filter on node-1 stops packets for web | caller not in loadBalancerSourceRanges',
    ],
    [
      'says that the laptop is no node',
      { proxy: 'absent' },
      'broken: node-1 has no rule for web | only nodes have the rules of Services',
    ],
    [
      'says that rules are left over',
      { inApi: 'nothing' },
      'broken: node-1 has rules for web that no Service asks for | leftover rules: no Service has this port',
    ],
    [
      'says that no rule is written yet',
      { backends: [{ state: 'missing', target: '10.0.0.1:80' }] },
      'broken: node-1 has no rule for web | the API has 10.0.0.1, with no rule',
    ],
    [
      'blames the policy Local',
      { isLocal: true, backends: [{ listed: 'unready' }, { listed: 'ready' }] },
      'broken: web has the policy Local, and no ready pod on node-1 | policy Local, and no pod on node-1',
    ],
    [
      'does not blame the policy if no pod is ready',
      { isLocal: true, backends: [{ listed: 'unready' }] },
      'broken: node-1 has no rule for web | web has no ready endpoint',
    ],
    [
      'has one endpoint',
      { tree: { choices: choices(1) } },
      'good: node-1 sends all connections for web to 1 endpoint | one endpoint, so one rule takes everything',
    ],
    [
      'forgives two percent',
      { tree: { choices: choices(0.49, 0.51) } },
      'good: node-1 spreads connections for web over 2 endpoints | the kernel picks one rule per connection',
    ],
    [
      'names no share below one percent',
      { tree: { choices: choices(...Array(250).fill(0.004)) } },
      'good: node-1 spreads connections for web over 250 endpoints | the kernel picks one rule per connection',
    ],
    [
      'explains affinity, whatever the shares are',
      { stickyTarget: '0', tree: { choices: choices(0.9, 0.1) } },
      'good: node-1 spreads connections for web over 2 endpoints | affinity: this caller keeps its pod',
    ],
    ...['stopped', 'frozen', 'cutOff'].map(
      (proxy) =>
        [
          `says that the rules stay while kube-proxy is ${proxy}`,
          { proxy, tree: { choices: choices(1) } },
          'good: node-1 sends all connections for web to 1 endpoint | the rules stay, and the kernel forwards',
        ] as const,
    ),
  ],
);

const settings = (mode: string) =>
  has(
    objectOf('ConfigMap', 'kube-proxy', {
      metadata: { namespace: 'kube-system' },
      data: { 'config.conf': `mode: ${mode}` },
    }),
  );

cases(
  'the frame',
  ([entry, ...steps]: [string, ...Arrange[]]) => {
    const { headline, host, proxy, way, notes, spoken } = pictureOf(arranged(web, ...steps), 'service/web', entry);
    const chains = way?.chains.map(({ kind, service, isFilter }) => outline({ kind, service, isFilter }));
    return outlines(
      way ? [] : headline,
      outline([host, proxy, way?.age, way?.writes, way?.branches.items[0]?.chain]),
      outline(chains),
      notes,
      spoken.join(' '),
    );
  },
  [
    [
      'has the chains of a node port, and speaks the result',
      ['laptop', calls({ from: 'laptop', ip: '192.168.56.21', port: 30_080, to: '2.2' })],
      [
        'isOn · node-1 | good: running · kube-proxy | written 4 s ago | writes the rules | KUBE-SEP-2222222222222222',
        'KUBE-SERVICES | KUBE-NODEPORTS | KUBE-EXT | KUBE-SVC · web',
        'off: Latest request, at 0:01:39 from laptop: HTTP 200',
        'From laptop to node-1:30080, in the iptables of node-1: KUBE-SERVICES, KUBE-NODEPORTS, KUBE-EXT, KUBE-SVC. DNAT sends 50 % to 10.244.1.2:80, a. DNAT sends 50 % to 10.244.2.2:80, b. Your request: 10.244.2.2:80, HTTP 200. by these odds, each pod gets 50 %. kube-proxy on node-1: running.',
      ],
    ],
    [
      "does not speak a steady client's result",
      [
        '',
        writes(['1.2'], { isByHand: true }),
        calls({ from: 'a 1.2', isSteady: true, to: '1.2' }),
        proxyIs({ paused: true }),
        settings('ipvs'),
      ],
      [
        'isOn · node-1 | broken: frozen · kube-proxy | edited 4 s ago | KUBE-SEP-2222222222222222',
        'KUBE-SERVICES | KUBE-SVC · web',
        'broken: kube-proxy is not running on node-1: the rules stay, and nobody updates them.',
        'off: Latest request, at 0:01:39 from a: HTTP 200',
        'From a to 10.96.0.80:80, in the iptables of node-1: KUBE-SERVICES, KUBE-SVC. DNAT sends 100 % to 10.244.1.2:80, a. 10.244.2.2:80, b, no rule. the API has 10.244.2.2, with no rule. kube-proxy on node-1: frozen.',
      ],
    ],
    [
      'marks a filter',
      ['', lists(), writes([]), proxyStops, settings('iptables')],
      [
        'isOn · node-1 | broken: stopped · kube-proxy | written 4 s ago',
        'isFilter · KUBE-SERVICES',
        'broken: kube-proxy is not running on node-1: the rules stay, and nobody updates them.',
        'off: Call it from node-1 or from a pod there, and the way lights up.',
        'From a client to 10.96.0.80:80, in the iptables of node-1: filter KUBE-SERVICES, REJECT, connection refused. web has no ready endpoint. kube-proxy on node-1: stopped.',
      ],
    ],
    [
      'explains that IPVS is not simulated',
      ['', lists(), writes(undefined), proxyStops, settings('ipvs')],
      [
        'isOn · node-1 | broken: stopped · kube-proxy | written 4 s ago',
        'KUBE-SERVICES',
        'broken: IPVS mode is not simulated, so kube-proxy has exited. A real one would keep a virtual server for each Service in the kernel instead of these chains.',
        'off: Call it from node-1 or from a pod there, and the way lights up.',
        'From a client to 10.96.0.80:80, in the iptables of node-1: KUBE-SERVICES, no DNAT, no rule matches: the packet is lost. web has no ready endpoint. kube-proxy on node-1: stopped.',
      ],
    ],
    [
      'has no writer on the laptop',
      ['machine/laptop', lists()],
      [
        'isOn · laptop | off: not here · kube-proxy',
        'off: Call it from laptop or from a pod there, and the way lights up.',
        'From a client to 10.96.0.80:80, in the iptables of laptop: no DNAT, no rule matches: the packet is lost. only nodes have the rules of Services. kube-proxy on laptop: not here.',
      ],
    ],
    [
      'has no rules on a machine that is off',
      ['node/node-1', powers('node-1', false), proxyStops],
      [
        'off: node-1 is powered off, and its rules are gone',
        'node-1 | broken: stopped · kube-proxy',
        'kube-proxy on node-1: stopped.',
      ],
    ],
    [
      'has no node if all are off',
      ['', ...['cp-1', 'node-1', 'node-2', 'node-3'].map((host) => powers(host, false))],
      ['off: There is no running node whose rules could be shown'],
    ],
  ],
);

test("the learner's program takes the place of kube-proxy", () => {
  const focus = { programs: [{ replaces: 'kube-proxy', host: 'node-1', file: 'mine.js', state: 'running' }] } as never;
  const { proxy, notes } = packetMechanism.pictureOf({ ...arranged(web, proxyStops).subject(), focus })!;
  expect([proxy?.name, notes.map(({ health }) => health)]).toEqual(['mine.js', ['off']]);
});

test('the X-ray links a Service and the kube-proxy whose rules it shows', () => {
  const linksOf = (...steps: Arrange[]) => {
    const { state } = arranged(...steps);
    return [serviceCloseUp(state, service() as never, 'en'), packetCloseUp(state, 'node-2', 'en')].map(
      ({ links }) => links[0]?.id,
    );
  };
  expect([linksOf(web), linksOf(calls({ from: 'laptop' }))]).toEqual([
    [PROXY, 'service/default/web'],
    [undefined, undefined],
  ]);
});

const steady = (from: string, seconds = 99, fields: object = {}) =>
  calls({ from, isSteady: true, seconds, to: '1.2', ...fields });
const own = (from: string, seconds: number, fields: object = {}) => calls({ from, seconds, to: '1.2', ...fields });
const touches = (host: string, seconds: number, program = 'iptables') =>
  sends({ type: 'run', host, program, args: [] }, seconds);
const shop = (seconds: number, metadata: object = {}, name = 'shop') =>
  has(service({ clusterIP: '10.96.0.81' }, name, { creationTimestamp: timeAt(seconds), ...metadata }));
const newClient = runs('new', '2.9', { metadata: { creationTimestamp: timeAt(50) } });

cases(
  'the connection on screen',
  ([entries, ...steps]: [string[], ...Arrange[]]) => {
    const { way, host } = pictureOf(arranged(web, ...steps), ...entries);
    return `${way?.caller} to ${way?.addresses.join(', ')} on ${host?.name}`;
  },
  [
    ['is one that the first worker could make', [[]], 'a client to 10.96.0.80:80 on node-1'],
    ["is one from the named pod's node", [['pod/b']], 'b to 10.96.0.80:80 on node-2'],
    ['has no caller on another node than its pod', [['pod/b', 'node/node-3']], 'a client to 10.96.0.80:80 on node-3'],
    ['goes from the laptop to a node port', [['laptop']], 'laptop to node-1:30080 on node-1'],
    ['does not leave the laptop without a node port', [['laptop'], shop(20)], 'a client to 10.96.0.81:80 on node-1'],
    ["is the user's for thirty seconds", [[], own('node-2', 71), steady('b 2.2')], 'node-2 to 10.96.0.80:80 on node-2'],
    [
      "is then a steady client's on that node",
      [[], own('node-2', 70), steady('b 2.2'), steady('z 3.2')],
      'b to 10.96.0.80:80 on node-2',
    ],
    [
      "is then the named caller's on any node",
      [['pod/a'], own('node-2', 70), steady('a 1.2'), steady('new 2.9'), newClient],
      'a to 10.96.0.80:80 on node-1',
    ],
    [
      'leaves a machine that is no running node',
      [[], own('laptop', 70, { to: undefined }), own('node-2', 60), powers('node-2', false)],
      'a client to 10.96.0.80:80 on node-1',
    ],
    [
      'gives way to a later failure at the same pod',
      [[], own('node-1', 90), steady('a 1.2', 95), steady('a 1.2', 99, { outcome: 'refused' })],
      'a to 10.96.0.80:80 on node-1',
    ],
    [
      'does not give way to an earlier failure, or to one at another pod',
      [
        [],
        steady('a 1.2', 89, { outcome: 'refused' }),
        own('node-1', 90),
        steady('a 1.2', 99, { outcome: 'refused', to: '2.2' }),
      ],
      'node-1 to 10.96.0.80:80 on node-1',
    ],
    [
      "stays the user's failure",
      [[], own('node-1', 90, { outcome: 'refused' }), steady('a 1.2', 99, { outcome: 'refused' })],
      'node-1 to 10.96.0.80:80 on node-1',
    ],
    [
      "is the newest calling pod's",
      [[], newClient, steady('new 2.9', 80), steady('a 1.2'), steady('node-3')],
      'new to 10.96.0.80:80 on node-2',
    ],
    [
      'is not that of a pod that has fallen silent',
      [[], newClient, steady('new 2.9', 69), steady('a 1.2')],
      'a to 10.96.0.80:80 on node-1',
    ],
    [
      'stays on the node of an old command',
      [[], own('node-3', 10), steady('a 1.2')],
      'node-3 to 10.96.0.80:80 on node-3',
    ],
    [
      'is the last on the named node',
      [['node/node-1'], shop(1), own('node-1', 90), own('node-2', 99, { ip: '10.96.0.81' })],
      'node-1 to 10.96.0.80:80 on node-1',
    ],
    [
      'is no call of another Service than the named one',
      [['service/web'], shop(1), own('node-2', 99, { ip: '10.96.0.81' })],
      'a client to 10.96.0.80:80 on node-1',
    ],
    ['is on the named node', [['node/node-1'], own('node-2', 99)], 'a client to 10.96.0.80:80 on node-1'],
    [
      'is on the node whose rules were read last',
      [[], own('node-2', 90), touches('node-3', 91), touches('cp-1', 92, 'ip')],
      'a client to 10.96.0.80:80 on node-3',
    ],
    [
      'is on the node whose kube-proxy was frozen',
      [
        [],
        sends({ type: 'fault', fault: { process: 'node-3/kube-proxy' } }),
        sends({ type: 'signal', process: 'node-2/kubelet' }),
      ],
      'a client to 10.96.0.80:80 on node-3',
    ],
    [
      'is a request after the rules were read',
      [[], touches('node-3', 90), own('node-2', 90)],
      'node-2 to 10.96.0.80:80 on node-2',
    ],
    ['returns to the named caller after a while', [['pod/b'], touches('node-3', 70)], 'b to 10.96.0.80:80 on node-2'],
    [
      'is a recent ping',
      [[], own('node-1', 80), pings('node-3', SERVICE_IP, 81), touches('cp-1', 82, 'ip')],
      'node-3 to ping 10.96.0.80 on node-3',
    ],
    [
      'is no ping before a request',
      [[], pings('node-3', SERVICE_IP, 80), own('node-1', 80)],
      'node-1 to 10.96.0.80:80 on node-1',
    ],
    [
      'is no ping before a look at the rules',
      [[], pings('node-3', SERVICE_IP, 80), touches('node-2', 81)],
      'a client to 10.96.0.80:80 on node-2',
    ],
    ['is no old ping', [[], pings('node-3', SERVICE_IP, 70)], 'a client to 10.96.0.80:80 on node-1'],
    [
      'is no ping before a change',
      [[], pings('node-3', SERVICE_IP), sends({ type: 'write-file' })],
      'a client to 10.96.0.80:80 on node-1',
    ],
    ['is no ping to a pod', [[], pings('node-3', '10.244.1.2')], 'a client to 10.96.0.80:80 on node-1'],
    [
      'is no ping to another Service',
      [['service/web'], shop(20), pings('node-3', '10.96.0.81')],
      'a client to 10.96.0.80:80 on node-1',
    ],
    [
      'is a recent call of an address without a Service',
      [[], calls({ ip: '10.96.0.99', seconds: 71 })],
      'node-1 to 10.96.0.99:80 on node-1',
    ],
    [
      'is no old call of such an address',
      [[], calls({ ip: '10.96.0.99', seconds: 70 })],
      'a client to 10.96.0.80:80 on node-1',
    ],
    [
      'is no old call of a wrong port',
      [['service/web'], calls({ port: 81, seconds: 70 })],
      'a client to 10.96.0.80:80 on node-1',
    ],
    [
      "is a steady client's call of a wrong port",
      [['service/web'], steady('a 1.2', 99, { port: 81, to: undefined })],
      'a to 10.96.0.80:81 on node-1',
    ],
    [
      "is a steady client's stray call only if the named Service is missing",
      [['service/gone'], steady('a 1.2', 99, { ip: '10.96.0.99', to: undefined })],
      'a to 10.96.0.99:80 on node-1',
    ],
    [
      'is no lookup, no call of a pod, and no stray call',
      [['service/web'], calls(LOOKUP), calls({ ip: '10.244.1.2' }), steady('a 1.2', 99, { ip: '10.96.0.99' })],
      'a client to 10.96.0.80:80 on node-1',
    ],
    [
      'is a lookup if the name server is named',
      [['service/dns'], has(service({ clusterIP: LOOKUP.ip }, 'dns')), calls(LOOKUP)],
      'node-1 to 10.96.0.10:53 on node-1',
    ],
    [
      'is none of another cluster or of a machine that is gone',
      [[], own('gone', 99), own('cp-2', 99), ({ host }) => Object.assign(host('cp-2'), { cluster: 'west' })],
      'a client to 10.96.0.80:80 on node-1',
    ],
    [
      'goes to a Service that has changed since the last call',
      [[], own('node-2', 90), shop(1, { managedFields: [{ time: timeAt(91) }] })],
      'a client to 10.96.0.81:80 on node-1',
    ],
    [
      'goes to a Service that was called since the last change',
      [[], own('node-2', 90), shop(90), steady('a 1.2', 99, { ip: '10.96.0.81' })],
      'node-2 to 10.96.0.80:80 on node-2',
    ],
    [
      "counts a change of endpoints as older than a Service's",
      [[], has(service({}, 'web', { creationTimestamp: timeAt(1) })), shop(2)],
      'a client to 10.96.0.81:80 on node-1',
    ],
    [
      "goes to none of the system's Services",
      [
        [],
        shop(90, { namespace: 'kube-system' }),
        shop(90, {}, 'kubernetes'),
        has(service({ clusterIP: 'None' }, 'headless', { creationTimestamp: timeAt(90) })),
      ],
      'a client to 10.96.0.80:80 on node-1',
    ],
  ],
);

test.each([
  [41, 'node-2'],
  [40, undefined],
])('at 100 s, a request at %i s leads the X-ray to %s', (seconds, host) => {
  expect(hostOfRecentRequest(arranged(web, own('node-2', seconds)).state)).toBe(host);
});

test.each([
  [6, 0, 0, '6+0 0+0'],
  [6, 1, 0, '5+2 0+0'],
  [5, 0, 2, '5+0 1+1'],
  [6, 0, 2, '4+2 1+1'],
  [0, 0, 7, '0+0 5+2'],
])('%i+%i rules and %i other endpoints are drawn as %s', (rules, more, others, drawn) => {
  const some = (length: number, rest = 0) => ({ items: Array.from({ length }, () => ({ importance: 0 })), more: rest });
  const shown = shownBranches({ branches: some(rules, more), unreached: some(others) } as never);
  expect([shown.rules, shown.others].map((each) => `${each.items.length}+${each.more}`).join(' ')).toBe(drawn);
});

test('the most important branches stay, in their order', () => {
  const items = [1, 0, 2].map((importance) => ({ importance }));
  expect(
    shownBranches({ branches: { items, more: 1 }, unreached: { items: [], more: 0 } } as never, 3).rules.items,
  ).toEqual([items[0], items[2]]);
});

test.each([
  [0, {}, 'true true false false'],
  ['api', {}, 'true true true true'],
  [undefined, undefined, 'false false false false'],
])('while %s acts, the request %j has reached: %s', (acting, request, reached) => {
  const way = { acting, request, chains: [{}, {}] } as never;
  expect((['caller', 0, 1, 'pod'] as const).map((part) => hasReached(way, part)).join(' ')).toBe(reached);
});

const workload = (kind: string, name: string, labels: object) =>
  objectOf(kind, name, { spec: { template: { metadata: { labels } } } });
const daemonSet = (nodeSelector: object) =>
  has(
    objectOf('DaemonSet', 'kube-proxy', {
      metadata: { namespace: 'kube-system' },
      spec: { template: { spec: { nodeSelector } } },
    }),
  );

cases(
  'the controls',
  (steps: Arrange[]) => {
    const network = arranged(web, lists('1.2'), writes(['1.2']), ...steps);
    const controls = packetMechanism.controlsOf!(network.subject('service/web', 'node/node-1'), pictureOf(network));
    return controls.map((each) =>
      each.kind === 'send' || each.name === 'kube-proxy'
        ? outline(['isOn' in each && !each.isOn && 'off', 'line' in each && each.line])
        : each.name,
    );
  },
  [
    [
      'scale the workload behind the Service',
      [
        has(workload('Deployment', 'other', { app: 'x' }), workload('StatefulSet', 'db', { app: 'web' })),
        daemonSet({ os: 'linux' }),
      ],
      [
        'ssh node-1 curl -sSI -m 2 10.96.0.80 | head -1',
        'db',
        'kubectl -n kube-system patch ds kube-proxy -p \'{"spec":{"template":{"spec":{"nodeSelector":{"run":"nowhere"}}}}}\'',
        'a',
        'node-1',
      ],
    ],
    [
      'take back a selector, and scale nothing for a Service without one',
      [
        has(workload('Deployment', 'other', {}), service({ selector: {} })),
        daemonSet({ os: 'linux', a: 'b' }),
        calls({ from: 'laptop', ip: '192.168.56.21', port: 30_080 }),
      ],
      [
        'curl -sSI -m 2 node-1:30080 | head -1',
        'off | kubectl -n kube-system patch ds kube-proxy -p \'{"spec":{"template":{"spec":{"nodeSelector":{"a":null}}}}}\'',
        'a',
        'node-1',
      ],
    ],
    [
      'wake a frozen kube-proxy, and correct a wrong port',
      [daemonSet({}), proxyIs({ paused: true }), calls({ port: 81 })],
      ['ssh node-1 curl -sSI -m 2 10.96.0.80 | head -1', 'off | ssh node-1 pkill -CONT kube-proxy'],
    ],
    [
      'send no request to a UDP port',
      [has(service({ ports: [{ port: 53, protocol: 'UDP' }] })), lists()],
      ['ssh node-1 pkill -STOP kube-proxy'],
    ],
    ['only power a node that is off', [powers('node-1', false)], ['node-1']],
    ['are none without rules', [loses(service()), writes(undefined)], []],
  ],
);

/** Each moment is followed by an input, unless an event is given. */
function replay(
  network: Network,
  input: object,
  moments: readonly Arrange[],
  event?: ReturnType<typeof eventFor>,
): string[] {
  const narrator = packetMechanism.narrate(network.subject(), changeOf({ inputs: [{ input, at: 100 * SECOND }] }));
  const stills = moments.flatMap((moment) => {
    moment(network);
    return narrator.after(event);
  });
  network.state.now += 5 * SECOND;
  const patience = `waits ${narrator.patienceUs() / SECOND} s`;
  const lines = [...stills, ...narrator.end!()].map(({ sentence, picture: { move, way } }) =>
    outline([
      sentence,
      move,
      way?.acting?.toString(),
      way?.acting === 'target' && way.branches.items.flatMap(({ visits }) => visits),
    ]),
  );
  return [...lines, patience];
}

const READ = { type: 'request', body: { method: 'GET' } };
const EXEC = { type: 'request', body: { method: 'POST', path: '/api/v1/namespaces/default/pods/a/exec' } };
const RUN = {
  type: 'request',
  body: { method: 'POST', path: '/api/v1/namespaces/default/pods', body: { metadata: { name: 'once' } } },
};
const CHANGE = { type: 'write-file' };
const unended = { call: { end: undefined } };
const ends: Arrange = ({ state }) => Object.assign(state.recording.roots.at(-1)!, { end: { body: { status: 200 } } });

cases(
  'the replay of requests',
  ([before, input, ...moments]: [Arrange[], object, ...Arrange[]]) => replay(arranged(web, ...before), input, moments),
  [
    [
      'leaves out earlier and steady ones, and changes during an exec',
      [[calls({ to: '1.2' })], EXEC, steady('a 1.2'), lists()],
      ['waits 1 s'],
    ],
    [
      'follows the first through the chains, and sums up the next',
      [
        [],
        READ,
        calls({ to: '2.2', ...unended }),
        () => {},
        ends,
        calls({ to: '1.2', ...unended }),
        ends,
        calls({ port: 81, outcome: 'noRoute' }),
      ],
      [
        'node-1 calls 10.96.0.80:80, where no program listens. | caller=node-1 → kernel: 10.96.0.80:80 | caller',
        'The kernel looks for that address and port in KUBE-SERVICES. | kernel → 0=KUBE-SERVICES: 10.96.0.80:80 | 0',
        'It jumps to the chain KUBE-SVC, which lists the Service’s pods. | 0=KUBE-SERVICES → 1=KUBE-SVC: 10.96.0.80:80 | 1',
        'Chance decides, not load: this time it is 10.244.2.2:80. | 1=KUBE-SVC → rule 10.244.2.2:80=DNAT: 10.96.0.80:80 | chance',
        'DNAT rewrites the packet’s destination to 10.244.2.2:80. | rule 10.244.2.2:80=DNAT → pod 10.244.2.2:80=b: 10.244.2.2:80 | target',
        'It arrives (HTTP 200); conntrack undoes the DNAT for the reply. | pod 10.244.2.2:80=b → caller=node-1: HTTP 200',
        'Connection 2, through node-1: 10.244.1.2:80, HTTP 200. | pod 10.244.1.2:80=a → caller=node-1: HTTP 200',
        'Connection 3, through node-1: no DNAT, no route. | 0=KUBE-SERVICES ✗ end=no DNAT: 10.96.0.80:81',
        'waits 1 s',
      ],
    ],
    [
      'shows the last three chains of a node port',
      [
        [writes(['2.2']), steady('node-1', 90, { ip: '192.168.56.21', port: 30_080, to: '2.2' })],
        READ,
        calls({ from: 'laptop', ip: '192.168.56.21', port: 30_080, to: '2.2', outcome: 'refused' }),
      ],
      [
        'laptop calls node-1:30080; rules come before any program. | caller=laptop → kernel: node-1:30080 | caller',
        'The address is the node’s own, so KUBE-NODEPORTS checks the port. | 0=KUBE-SERVICES → 1=KUBE-NODEPORTS: node-1:30080 | 1',
        'The chain KUBE-EXT applies the Service’s externalTrafficPolicy. | 1=KUBE-NODEPORTS → 2=KUBE-EXT: node-1:30080 | 2',
        'It jumps to the chain KUBE-SVC, which lists the Service’s pods. | 2=KUBE-EXT → 3=KUBE-SVC: node-1:30080 | 3',
        'There is only one rule, so there is nothing to choose. | 3=KUBE-SVC → rule 10.244.2.2:80=DNAT: node-1:30080 | chance',
        'DNAT rewrites the packet’s destination to 10.244.2.2:80. | rule 10.244.2.2:80=DNAT → pod 10.244.2.2:80=b: 10.244.2.2:80 | target | ok',
        'Nothing listens on 10.244.2.2:80, so the connection is refused. | rule 10.244.2.2:80=DNAT ✗ pod 10.244.2.2:80=b: 10.244.2.2:80',
        'waits 1 s',
      ],
    ],
    [
      'ends at a filter',
      [[lists(), writes([])], READ, calls({ outcome: 'rejected', packet: stoppedAt('node-1') })],
      [
        'node-1 calls 10.96.0.80:80, where no program listens. | caller=node-1 → kernel: 10.96.0.80:80 | caller',
        'No DNAT applies. Later, a filter in KUBE-SERVICES matches. | kernel → 0=KUBE-SERVICES: 10.96.0.80:80 | 0',
        'It ends here (REJECT): web has no ready endpoint. | 0=KUBE-SERVICES ✗ end=REJECT: 10.96.0.80:80',
        'waits 1 s',
      ],
    ],
    [
      'finds no rule',
      [[], READ, calls({ port: 81, outcome: 'noRoute', packet: { filters: [{ passes: true }] } })],
      [
        'node-1 calls 10.96.0.80:81, where no program listens. | caller=node-1 → kernel: 10.96.0.80:81 | caller',
        'No rule in KUBE-SERVICES gives it a new destination. | kernel → 0=KUBE-SERVICES: 10.96.0.80:81 | 0',
        'It ends here (no DNAT): the Service has no port 81. | 0=KUBE-SERVICES ✗ end=no DNAT: 10.96.0.80:81',
        'waits 1 s',
      ],
    ],
    [
      'follows conntrack, and waits for an answer',
      [
        [],
        READ,
        calls({ ...unended, packet: { translation: { host: 'node-1', chain: '', ip: '10.244.1.2', port: 80 } } }),
      ],
      [
        'node-1 calls 10.96.0.80:80, where no program listens. | caller=node-1 → kernel: 10.96.0.80:80 | caller',
        'conntrack knows this connection, and sends it to 10.244.1.2:80. | kernel → pod 10.244.1.2:80=a: 10.244.1.2:80 | target',
        'The packet arrives, but no answer comes back. | rule 10.244.1.2:80=DNAT ✗ pod 10.244.1.2:80=a: 10.244.1.2:80',
        'waits 10 s',
      ],
    ],
    [
      'does not reach a node that is cut off',
      [
        [],
        READ,
        calls({ from: 'laptop', ip: '192.168.56.21', port: 30_081, outcome: 'dropped', packet: { host: 'node-3' } }),
      ],
      [
        'laptop calls node-1:30081; rules come before any program. | caller=laptop → kernel: node-1:30081 | caller',
        'The connection gets no further than node-3. | 1=KUBE-NODEPORTS ✗ end=no DNAT: node-1:30081',
        'waits 1 s',
      ],
    ],
    [
      'says that a lookup fails',
      [[], READ, calls({ ...LOOKUP, outcome: 'dropped' })],
      [
        'The name lookup fails first: its packet reaches no DNS server. | 0=KUBE-SERVICES ✗ end=no DNAT: 10.96.0.10:53',
        'waits 1 s',
      ],
    ],
    ['says nothing about a lookup that works', [[], READ, calls(LOOKUP)], ['waits 1 s']],
    ['waits for the request of a pod that the command has created', [[], RUN, steady('a 1.2')], ['waits 10 s']],
  ],
);

cases(
  'the end of a request',
  ([input, ...moments]: [object, ...Arrange[]]) => replay(arranged(web), input, moments).slice(-2).join(', '),
  [
    [
      'is an answer to a pod that the command has created',
      [RUN, steady('once 1.9'), steady('once 1.9')],
      'It arrives (HTTP 200); conntrack undoes the DNAT for the reply. | pod 10.244.1.2:80=a → caller=once: HTTP 200, waits 1.5 s',
    ],
    [
      'is an answer despite a failed lookup',
      [READ, calls({ ...LOOKUP, outcome: 'dropped' }), calls({ to: '1.2' })],
      'It arrives (HTTP 200); conntrack undoes the DNAT for the reply. | pod 10.244.1.2:80=a → caller=node-1: HTTP 200, waits 1 s',
    ],
    [
      "is an answer of the node's own program",
      [READ, calls({ ip: '192.168.56.21', port: 30_081 })],
      'A program on node-1 itself takes it: HTTP 200. | end=no DNAT → caller=node-1: HTTP 200, waits 1 s',
    ],
    [
      'is silence',
      [READ, calls({ to: '1.2', call: { end: { error: 'timeout' } } })],
      'The packet arrives, but no answer comes back. | rule 10.244.1.2:80=DNAT ✗ pod 10.244.1.2:80=a: 10.244.1.2:80, waits 1 s',
    ],
    [
      'is a firewall on another node',
      [READ, calls({ to: '2.2', outcome: 'dropped', packet: stoppedAt('node-2') })],
      'A firewall rule on node-2 stops the connection. | rule 10.244.2.2:80=DNAT ✗ pod 10.244.2.2:80=b: 10.244.2.2:80, waits 1 s',
    ],
    [
      'is an address without a pod',
      [READ, together(loses(podOf('b')), lists('1.2'), calls({ to: '2.2', outcome: 'noRoute' }))],
      'No pod has that address, and the kernel tries no other rule. | rule 10.244.2.2:80=DNAT ✗ pod 10.244.2.2:80=no pod: 10.244.2.2:80, waits 1 s',
    ],
    [
      'is a loss on the way',
      [READ, together(loses(podOf('b')), lists('1.2'), calls({ to: '1.2', outcome: 'noRoute' }))],
      'The connection gets no further than node-1. | rule 10.244.1.2:80=DNAT ✗ pod 10.244.1.2:80=a: 10.244.1.2:80, waits 1 s',
    ],
    [
      'is a node that is off',
      [READ, together(powers('node-1', false), calls({ to: '1.2', outcome: 'noRoute' }))],
      'node-1 is powered off, and its rules are gone., waits 1 s',
    ],
    [
      'is told for eight connections',
      [READ, ...Array(9).fill(calls({ to: '1.2' }))],
      'Connection 8, through node-1: 10.244.1.2:80, HTTP 200. | pod 10.244.1.2:80=a → caller=node-1: HTTP 200, waits 1 s',
    ],
  ],
);

const hears = proxyIs({ state: 'throttled' });
const rewrites = (endpoints?: string[]) => together(writes(endpoints), proxyIs({ state: 'idle' }));
const failsAtB = (seconds = 100) => steady('a 1.2', seconds, { to: '2.2', outcome: 'refused' });
const starts = (labels: object) => has(podOf('new', undefined, { metadata: { labels } }));

cases(
  'the replay of a change',
  ([before, ...moments]: [Arrange[], ...Arrange[]]) => replay(arranged(web, ...before), CHANGE, moments),
  [
    ['has no steps if the rules stay the same', [[], writes(BOTH), hears], ['waits 1.5 s']],
    [
      'follows a new pod into the rules',
      [
        [],
        together(runs('c', '3.2'), lists(...BOTH, '3.2 unready')),
        lists(...BOTH, '3.2', '3.3 unready'),
        lists(...BOTH, '3.2', '3.3 unready', '3.4 unready'),
        hears,
        rewrites([...BOTH, '3.2']),
      ],
      [
        'c has an address, but gets no rule until it is Ready. | pod 10.244.3.2:80=c → api=API server: not Ready | api',
        'The EndpointSlice marks c as ready. | pod 10.244.3.2:80=c → api=API server: Ready | api',
        'kube-proxy hears of it through its watch on the API server. | api=API server → proxy=kube-proxy: EndpointSlice | proxy',
        'kube-proxy rewrites the rules: each endpoint gets 1 in 3. | proxy=kube-proxy → rules=kernel: 3 DNAT rules | rules',
        'The rules match the API. From here on, the kernel does the work. | caller=a client → kernel: 10.96.0.80:80',
        'waits 1.5 s',
      ],
    ],
    [
      'counts the requests that a deletion loses',
      [
        [],
        runs('b', '2.2', deleted),
        closes,
        lists('1.2', '2.2 terminating'),
        failsAtB(99),
        failsAtB(),
        failsAtB(),
        rewrites(['1.2']),
      ],
      [
        'b is being deleted, but its rule still sends it connections. | api=API server → pod 10.244.2.2:80=b: deletion | api',
        'b does not listen, yet a rule still leads to it. | rule 10.244.2.2:80=DNAT ✗ pod 10.244.2.2:80=b: 10.244.2.2:80 | api',
        'The EndpointSlice no longer lists b as ready. | pod 10.244.2.2:80=b → api=API server: not Ready | api',
        'A request takes the stale rule, and fails. | rule 10.244.2.2:80=DNAT ✗ pod 10.244.2.2:80=b: 10.244.2.2:80',
        'kube-proxy rewrites the rules: one endpoint gets everything. | proxy=kube-proxy → rules=kernel: 1 DNAT rule | rules',
        'The rules match the API again, but 2 requests failed meanwhile. | caller → kernel: 10.96.0.80:80',
        'waits 6.5 s',
      ],
    ],
    [
      'does not count if the rules were stale before',
      [[lists('1.2'), proxyIs({ paused: true })], failsAtB(), proxyIs({ paused: false }), rewrites(['1.2'])],
      [
        'kube-proxy runs again, and asks the API for the present state. | api=API server → proxy=kube-proxy: EndpointSlice | proxy',
        'kube-proxy rewrites the rules: one endpoint gets everything. | proxy=kube-proxy → rules=kernel: 1 DNAT rule | rules',
        'The rules match the API again, so no request takes a stale rule. | caller → kernel: 10.96.0.80:80',
        'waits 1.5 s',
      ],
    ],
    [
      'falls back on terminating pods, and then rejects',
      [[], lists('1.2 terminating', '2.2 unready'), rewrites(['1.2']), lists(), rewrites([])],
      [
        'The EndpointSlice no longer lists a, b as ready. | pod 10.244.1.2:80=a → api=API server: not Ready | api',
        'No pod is ready, so kube-proxy falls back on the terminating ones. | proxy=kube-proxy → rules=kernel: 1 DNAT rule | rules',
        'With no endpoint to use, kube-proxy’s rules now say REJECT. | proxy=kube-proxy → rules=kernel: REJECT | rules',
        'With these rules, new connections reach no pod from this node. | 0=KUBE-SERVICES ✗ end=REJECT: 10.96.0.80:80',
        'waits 1.5 s',
      ],
    ],
    [
      'says that nobody rewrites the rules',
      [[], proxyStops, together(loses(podOf('b')), lists('1.2')), lists('1.2', '3.2', '3.3', '3.4')],
      [
        'kube-proxy stops. Its rules are in the kernel, so they stay. | api=API server ✗ proxy=kube-proxy: EndpointSlice | proxy',
        'The EndpointSlice no longer lists b as ready. | api=API server ✗ proxy=kube-proxy: EndpointSlice | api',
        'The EndpointSlice marks 3 endpoints as ready. | pod 10.244.3.2:80=IP → api=API server: Ready | api',
        'kube-proxy is not running, so nobody rewrites the rules. | api=API server ✗ proxy=kube-proxy: EndpointSlice',
        'waits 1.5 s',
      ],
    ],
    [
      'says that the rules stay right for now',
      [[], proxyIs({ paused: true })],
      [
        'kube-proxy stops. Its rules are in the kernel, so they stay. | api=API server ✗ proxy=kube-proxy: EndpointSlice | proxy',
        'The rules stay right only until an endpoint changes. | caller=a client → kernel: 10.96.0.80:80',
        'waits 1.5 s',
      ],
    ],
    [
      'says that kube-proxy has lost the API',
      [[], isCutOff, lists()],
      [
        'kube-proxy loses the API server, and keeps the rules that it has. | api=API server ✗ proxy=kube-proxy: EndpointSlice | proxy',
        'The EndpointSlice no longer lists a, b as ready. | pod 10.244.1.2:80=a → api=API server: not Ready | api',
        'The rules differ from the API until kube-proxy writes them again. | api=API server ✗ proxy=kube-proxy: EndpointSlice',
        'waits 1.5 s',
      ],
    ],
    [
      'says that a deaf pod keeps its rule',
      [[], closes],
      [
        'b does not listen, yet a rule still leads to it. | rule 10.244.2.2:80=DNAT ✗ pod 10.244.2.2:80=b: 10.244.2.2:80 | api',
        'kube-proxy tests no pod: b keeps its rule while it is listed. | rule 10.244.2.2:80=DNAT ✗ pod 10.244.2.2:80=b: 10.244.2.2:80',
        'waits 1.5 s',
      ],
    ],
    [
      'follows a deleted Service until its rules are gone',
      [[shop(1)], loses(service()), rewrites()],
      [
        'The API no longer has a Service at this address and port. | api=API server → proxy=kube-proxy: Service | api',
        'kube-proxy removes the rules for this address. | proxy=kube-proxy → rules=kernel: no rules | rules',
        'With these rules, new connections reach no pod from this node. | 0=KUBE-SERVICES ✗ end=no DNAT: 10.96.0.80:80',
        'waits 1.5 s',
      ],
    ],
    [
      'follows a new Service',
      [[], shop(99)],
      [
        'The Service has the address 10.96.0.81, so far only in the API. | api=API server → proxy=kube-proxy: Service | api',
        'With these rules, new connections reach no pod from this node. | 0=KUBE-SERVICES ✗ end=no DNAT: 10.96.0.81:80',
        'waits 1.5 s',
      ],
    ],
    [
      'turns to a Service whose endpoints differ',
      [[shop(50), lists('1.2')], has(service({}, 'web', { creationTimestamp: timeAt(99) })), hears],
      [
        'The endpoints in the API now differ from this node’s rules. | api=API server → proxy=kube-proxy: EndpointSlice | api',
        'kube-proxy hears of it through its watch on the API server. | api=API server → proxy=kube-proxy: EndpointSlice | proxy',
        'The rules differ from the API until kube-proxy writes them again. | api=API server → proxy=kube-proxy: EndpointSlice',
        'waits 6.5 s',
      ],
    ],
    [
      'has no steps when the picture turns to another node',
      [[writes(BOTH, { host: 'node-2' })], steady('b 2.2')],
      ['waits 1.5 s'],
    ],
    [
      'has no steps when the picture turns to a Service in order',
      [[shop(50)], has(service({}, 'web', { creationTimestamp: timeAt(99) }))],
      ['waits 1.5 s'],
    ],
    [
      'counts no success, and no failure at a current rule',
      [
        [],
        lists('1.2'),
        steady('a 1.2', 100, { to: '2.2' }),
        steady('a 1.2', 100, { outcome: 'refused' }),
        rewrites(['1.2']),
      ],
      [
        'The EndpointSlice no longer lists b as ready. | pod 10.244.2.2:80=b → api=API server: not Ready | api',
        'kube-proxy rewrites the rules: one endpoint gets everything. | proxy=kube-proxy → rules=kernel: 1 DNAT rule | rules',
        'The rules match the API. From here on, the kernel does the work. | caller → kernel: 10.96.0.80:80',
        'waits 1.5 s',
      ],
    ],
    [
      'tells a Service that returns to its address',
      [[calls({ to: '1.2' })], loses(service()), has(service())],
      [
        'The API no longer has a Service at this address and port. | api=API server → proxy=kube-proxy: Service | api',
        'The Service has the address 10.96.0.80, so far only in the API. | api=API server → proxy=kube-proxy: Service | api',
        'The rules match the API. From here on, the kernel does the work. | caller=node-1 → kernel: 10.96.0.80:80',
        'waits 1.5 s',
      ],
    ],
    [
      'waits for a kube-proxy that starts',
      [[proxyIs({ paused: true })], proxyIs({ paused: false, state: 'starting' })],
      [
        'kube-proxy runs again, and asks the API for the present state. | api=API server → proxy=kube-proxy: EndpointSlice | proxy',
        'The rules match the API. From here on, the kernel does the work. | caller=a client → kernel: 10.96.0.80:80',
        'waits 6.5 s',
      ],
    ],
    [
      'waits for no pod with only one of the labels',
      [[has(service({ selector: { app: 'web', tier: 'front' } }))], starts({ app: 'web' })],
      ['waits 1.5 s'],
    ],
    [
      'tells a change of the policy',
      [[], isLocal, has(service())],
      [
        'The policy is now Local: only this node’s pods should have rules. | api=API server → proxy=kube-proxy: Service | api',
        'The policy is now Cluster: the pods of all nodes should have rules. | api=API server → proxy=kube-proxy: Service | api',
        'The rules match the API. From here on, the kernel does the work. | caller=a client → kernel: 10.96.0.80:80',
        'waits 1.5 s',
      ],
    ],
    [
      'tells an edit by hand',
      [[], writes(BOTH, { isByHand: true, filter: ['-A OUTPUT -d 10.244.0.0/16 -j DROP'] })],
      [
        'The rules of node-1 change, and the kernel obeys them at once. | kernel → rules=kernel: edit | rules',
        'With these rules, new connections reach no pod from this node. | rule 10.244.1.2:80=DNAT ✗ pod 10.244.1.2:80=a: 10.244.1.2:80',
        'waits 1.5 s',
      ],
    ],
    [
      'waits until kube-proxy knows that it has written',
      [[lists('1.2'), proxyIs({ state: 'syncingRules' })], writes(['1.2'], { isByHand: true }), rewrites(['1.2'])],
      [
        'kube-proxy rewrites the rules: one endpoint gets everything. | proxy=kube-proxy → rules=kernel: 1 DNAT rule | rules',
        'The rules match the API again, so no request takes a stale rule. | caller=a client → kernel: 10.96.0.80:80',
        'waits 1.5 s',
      ],
    ],
    [
      'says that the last node is off',
      [
        [powers('cp-1', false), powers('node-2', false), powers('node-3', false), touches('node-1', 99)],
        powers('node-1', false),
      ],
      ['node-1 is powered off, and its rules are gone.', 'waits 1.5 s'],
    ],
    ['waits for a new pod of the Service', [[], starts({ app: 'web' })], ['waits 6.5 s']],
    ['waits for a new kube-proxy', [[], starts({ 'k8s-app': 'kube-proxy' })], ['waits 6.5 s']],
    [
      'waits for no other pod',
      [[], starts({ app: 'other' }), runs('c', '3.2', { metadata: { labels: { app: 'web' } } })],
      ['waits 1.5 s'],
    ],
    ['waits for no pod without a selector', [[has(service({ selector: {} }))], starts({})], ['waits 1.5 s']],
    ['waits for no old pod', [[starts({ app: 'web' })]], ['waits 1.5 s']],
  ],
);

cases(
  'the replay looks at the rules',
  (event: ReturnType<typeof eventFor>) => replay(arranged(web), CHANGE, [closes], event).length > 1,
  [
    ["after an event of the node's kube-proxy", eventFor(PROXY), true],
    ["not after one of another node's", eventFor('node-2/kube-proxy', { type: 'EXITED' }), false],
    ['after an exit', eventFor('x', { type: 'EXITED' }), true],
    ['after a signal', eventFor('x', { type: 'SIGTERM' }), true],
    ['after an error', eventFor('x', { type: 'REPLY', error: 'refused' }), true],
    ['not after an answer', eventFor('x', { type: 'REPLY' }), false],
    ['after a write of a pod', { ...eventFor('x'), notes: ['put /registry/leases/a', 'put /registry/pods/a'] }, true],
  ],
);

test('affinity gives one endpoint all of the connections, and a long list is cut', () => {
  const { state } = arranged(web);
  const forwarding = forwardingOf(state, {
    host: 'node-1',
    fromHost: 'node-1',
    fromPodIp: undefined,
    ip: SERVICE_IP,
    port: 80,
    protocol: 'tcp',
  });
  const { branches } = branchesOf(state, { ...forwarding, stickyTarget: '10.244.2.2:80' }, undefined, packetWords.en);
  expect(
    branches.items.map(({ share, remark, importance, node }) => outline([share, remark, importance, node])),
  ).toEqual(['0 % | node-1', '100 % | off: affinity | 3 | node-2']);
  const many = Array.from({ length: 12 }, (_, at) => `3.${at + 2}`);
  expect(pictureOf(arranged(web, lists(...many), writes(many))).spoken).toContain('2 more DNAT rules.');
});
