/** What the tools of a pod and `why` say about the way between pods. The values of ping and conntrack are those of Linux 6.18 in network namespaces. */
import { beforeAll, describe, expect, test } from 'vitest';
import { enter } from '../../../src/lessons/start/prepare.ts';
import { investigationOf } from '../../../src/shell/why/inquiry/investigation.ts';
import { whyObject } from '../../../src/shell/why/inquiry/objects.ts';
import { sentenceOf } from '../../../src/shell/why/print/sentence.ts';
import { lastFailedRequest } from '../../../src/shell/why/rules/requests/requests.ts';
import { createWorld, NAMED_CLUSTERS, type World } from '../../../src/sim/cluster/world.ts';
import { SLOW } from './told.ts';

const pod = (name: string, node: string, image: string) =>
  `kubectl run ${name} --overrides='{"spec":{"nodeName":"${node}"}}' --image=${image};`;
const PODS = `sleep 60; ${pod('web', 'node-2', 'nginx')} ${pod('client', 'node-1', 'busybox -- sleep 9999')} sleep 15;
${pod('near', 'node-1', 'nginx')} kubectl expose pod web --port 80 --cluster-ip 10.96.0.80; sleep 15;
kubectl exec web -- sh -c 'seq 2000 > /usr/share/nginx/html/big'`;
const [NEAR, WEB] = ['10.244.1.3', '10.244.2.2'];
const GET = 'kubectl exec client -- wget -T 2 -qO-';
const NO_WAY_BACK = 'ssh node-2 ip route del 10.244.1.0/24;';

function clusterWithPods(spec: Parameters<typeof createWorld>[0]) {
  let booted: World;
  beforeAll(async () => {
    booted = createWorld(spec, 1);
    await enter(booted).shell.runScript(PODS);
  }, SLOW);
  return async (script: string) => {
    const world = booted.fork();
    const { stdout } = await enter(world).shell.runScript(script);
    const why = () =>
      lastFailedRequest(investigationOf(world, whyObject))?.answer.because.map(
        (each) => `${each.hop?.isOk === false ? '✗ ' : ''}${sentenceOf(each, 'en')}`,
      );
    return { stdout, why };
  };
}

const ping = (address: string, size = 56) =>
  `kubectl exec client -- ping -c 1 -W 1 -s ${size} ${address} | grep -o -e 'ttl=[0-9]*' -e '100%';`;

describe('with routes between the nodes', () => {
  const run = clusterWithPods(NAMED_CLUSTERS.small);

  test('each machine that routes a ping lowers its TTL, and a bridge does not', async () => {
    const { stdout } = await run([NEAR, '10.244.1.1', '192.168.56.22', WEB].map((to) => ping(to)).join(''));
    expect(stdout).toBe('ttl=64\nttl=64\nttl=63\nttl=62\n');
    expect((await run(`ssh node-1 ping -c 1 ${WEB}`)).stdout).toContain('ttl=63');
  });

  test.each(['sysctl -qw net.ipv4.ip_forward=0', 'ip route del 10.244.1.0/24'])(
    'pods of one bridge reach each other after `%s`, but not through a Service',
    async (command) => {
      const { stdout } = await run(`kubectl expose pod near --port 80 --cluster-ip 10.96.0.81 >/dev/null; sleep 3
        ssh node-1 ${command}; ${ping(NEAR)} ${GET} 10.96.0.81 || echo lost`);
      expect(stdout).toBe('ttl=64\nlost\n');
    },
  );

  test("a copy of another node's CNI file is at fault, and the bridge is not", async () => {
    const { stdout } = await run(`scp node-1:/etc/cni/net.d/10-bridge.conflist node-2:/etc/cni/net.d/
      ${pod('late', 'node-2', 'nginx')} sleep 15; why pod/late`);
    expect(stdout.replace(/\s+/g, ' ')).toContain("is not the node's own, 10.244.2.0/24");
    expect(stdout).not.toContain('ip link delete');
  });

  test('a bridge that has an address of another range is at fault', async () => {
    const { stdout } = await run(`ssh node-2 'ip link delete cni0; sed -i s/244.2/244.9/ /etc/cni/net.d/*'
      ${pod('early', 'node-2', 'nginx')} sleep 15; ssh node-2 'sed -i s/244.9/244.2/ /etc/cni/net.d/*'
      ${pod('late', 'node-2', 'nginx')} sleep 15; why pod/late`);
    expect(stdout.replace(/\s+/g, ' ')).toContain('ip link delete cni0');
  });

  test('a lost answer leaves a half-open connection on the receiving node', async () => {
    const { stdout } = await run(
      `${NO_WAY_BACK} ${GET} ${WEB}; ${ping(WEB)} for n in 1 2; do ssh node-$n conntrack -L -s 10.244.1.2; done`,
    );
    expect(stdout).toMatch(/^tcp +6 11\d SYN_SENT .*\[UNREPLIED\]/m);
    expect(stdout).toMatch(/^tcp +6 5\d SYN_RECV [^[]*$/m);
    expect(stdout).toMatch(/^icmp .* type=8 code=0 id=(\d+) src=\S+ dst=\S+ type=0 code=0 id=\1 mark=0/m);
  });

  test('why and trace packet blame the node without the route, not its gateway', async () => {
    const { stdout, why } = await run(`${NO_WAY_BACK} ssh node-2 trace packet ${NEAR} 80; ${GET} ${WEB}`);
    expect(stdout).toContain(`dropped on node-2: no route to ${NEAR} but the default one`);
    expect(why()).toEqual([
      '✗ its answer is lost on node-2: that machine has no route to 10.244.1.2 but the default one',
      'node-2 has no route to the pods of node-1 (10.244.1.0/24).',
    ]);
  });

  test.each(['ssh node-2 curl localhost', `curl -m 1 ${WEB}`])(
    'why explains `%s` only until the next change',
    async (line) => {
      expect((await run(line)).why()).toBeDefined();
      expect((await run(`${line}; sleep 1; ${NO_WAY_BACK}`)).why()).toBeUndefined();
    },
  );

  test('why blames the node without the rule of a Service, and then its kube-proxy', async () => {
    const { why } = await run(`kubectl -n kube-system delete daemonset kube-proxy; sleep 10
      ssh node-1 iptables -t nat -F KUBE-SERVICES; ${GET} 10.96.0.80`);
    expect(why()?.slice(1)).toEqual([
      '✗ it is lost on node-1: that machine has no rule for service/web',
      'No kube-proxy writes the rules for service/web on cp-1, node-1, node-2, node-3.',
    ]);
  });

  test('why tells a port without hairpin mode from a missing masquerade, and says it once', {
    timeout: SLOW,
  }, async () => {
    const { stdout } = await run(`ssh node-3 "sed -i '/hairpinMode/s/true/false/' /etc/cni/net.d/10-bridge.conflist"
      ${pod('self', 'node-3', 'nginx')} kubectl expose pod self --name own --port 80; sleep 15; kubectl exec self -- curl -sm 2 own; why`);
    expect(stdout).toMatch(/✗ it is lost on node-3: the bridge port veth\w+ has hairpin mode off/);
    expect(stdout.match(/Packets from/g)).toHaveLength(1);
  });
});

describe('with VXLAN, and a node whose MTU is too small for it', () => {
  const { small } = NAMED_CLUSTERS;
  const run = clusterWithPods({ ...small, network: 'none', addons: { ...small.addons, flannel: true } });
  const NARROW = `web=$(kubectl get pod web -o jsonpath={.status.podIP}); ssh node-1 ip link set eth0 mtu 1400;`;

  test('only small pings are answered', async () => {
    const { stdout } = await run(`${NARROW} ${[1322, 1330, 1400, 3000].map((size) => ping('$web', size)).join('')}`);
    expect(stdout).toBe('ttl=62\n100%\n100%\n100%\n');
  });

  test('why blames that MTU, not the pod', async () => {
    const { why } = await run(`${NARROW} ${GET} $web/big`);
    expect(why()?.slice(-2)).toEqual([
      '✗ its answer is lost on node-1: packets of 1500 bytes do not fit in the MTU 1400 of eth0',
      expect.stringContaining('flannel.1 on node-2 takes 1450 bytes and adds 50, but eth0 of node-1 takes only 1400'),
    ]);
  });
});
