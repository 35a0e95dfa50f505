import { beforeAll, describe, expect, it } from 'vitest';
import { clonePlain } from '../../../src/sim/kernel/clone.ts';
import { networkOf } from '../../../src/sim/linux/network/connection-routing.ts';
import { openLaptop, say } from './transcript.ts';

const WEB = '10.96.0.80';
const { shell, world } = openLaptop({ cluster: 'small', seed: 1, bootSeconds: 60 });
const count = async (line: string) => Number(await say(shell, line));
const logged = () => count(`kubectl logs -l app=web --tail=-1 | grep ' HTTP/1' | wc -l`);

beforeAll(async () => {
  await say(
    shell,
    `kubectl create deployment web --image=nginx --replicas=3; kubectl expose deployment web --port 80 --cluster-ip ${WEB}
    kubectl expose deployment web --name sticky --port 80 --cluster-ip 10.96.0.81 --session-affinity ClientIP
    kubectl run client --image=nicolaka/netshoot --overrides '{"spec":{"nodeName":"node-1"}}' -- sleep 1d; sleep 40`,
  );
});

/** How many entries that match `filter` a command adds to the conntrack table of a host. */
async function entriesOf(command: string, host: string, filter: string): Promise<number> {
  const entries = () => count(`ssh ${host} conntrack -L ${filter} 2> /dev/null | wc -l`);
  await say(shell, `ssh ${host} 'conntrack -F; iptables -t nat -Z'`);
  const before = await entries();
  await say(shell, command);
  return (await entries()) - before;
}

const counted = (host: string, ip: string) =>
  count(`ssh ${host} iptables -t nat -nvL KUBE-SERVICES | awk '/ ${ip} / { sum += $1 } END { print sum }'`);

describe('one call is one connection', () => {
  const request = String.raw`printf "GET / HTTP/1.0\r\n\r\n"`;
  const clients = [
    [`curl -sI ${WEB}`, 1],
    [`wget -qO- ${WEB}`, 1],
    [`nc -z ${WEB} 80`, 0],
    [`${request} | nc ${WEB} 80`, 1],
    [`exec 3<> /dev/tcp/${WEB}/80; ${request} >&3; cat <&3`, 1],
  ] as const;
  describe.each(['ssh node-1', 'kubectl exec client -- bash -c'])('%s', (enter) => {
    it.each(clients)('%s', async (client, requests) => {
      const before = await logged();
      expect(await entriesOf(`${enter} '${client}'`, 'node-1', `-d ${WEB}`)).toBe(1);
      expect(await counted('node-1', WEB)).toBe(1);
      expect((await logged()) - before).toBe(requests);
    });

    it('ping -c 3', async () => {
      expect(await entriesOf(`${enter} 'ping -c 3 192.168.56.11'`, 'node-1', '-p icmp')).toBe(1);
    });
  });

  it.each([
    'curl -k https://10.96.0.1/healthz',
    'curl http://10.96.0.1:443',
    'curl -k -X BREW https://10.96.0.1/api',
    'openssl s_client -connect 10.96.0.1:443 < /dev/null',
    'kubectl --server https://10.96.0.1 get pods,services -A',
  ])('%s', async (client) => {
    await say(shell, `ssh cp-1 'iptables -t nat -Z; ${client}'`);
    expect(await counted('cp-1', '10.96.0.1')).toBe(1);
  });

  it.each([
    ['kubectl get all -A', 'cp-1', '-s 192.168.56.1 -p tcp --dport 6443'],
    ['helm create chart; helm install chart ./chart', 'cp-1', '-s 192.168.56.1 -p tcp --dport 6443'],
    ['curl -k https://cp-1:6443/healthz', 'cp-1', '-s 192.168.56.1 -p tcp --dport 6443'],
    ['ssh cp-1 etcdctl endpoint health', 'cp-1', '-p tcp --dport 2379'],
    ['ssh node-1 dig @10.96.0.10 web.default.svc.cluster.local', 'node-1', '-d 10.96.0.10'],
    [`ssh node-1 nc -z -w 5 ${WEB} 81`, 'node-1', `-d ${WEB}`],
    [`ssh node-1 curl -m 5 ${WEB}:81`, 'node-1', `-d ${WEB}`],
  ])('%s', async (command, host, filter) => {
    expect(await entriesOf(command, host, filter)).toBe(1);
  });

  it('also if ssh repeats its SYN', async () => {
    await say(shell, 'ssh node-3 iptables -A INPUT -s 192.168.56.21 -p tcp --dport 22 -j DROP');
    const command = 'ssh node-1 ssh -o ConnectTimeout=10 node-3 true';
    expect(await entriesOf(command, 'node-1', '-d 192.168.56.23 -p tcp --dport 22')).toBe(1);
  });
});

describe('a connection that stays open', () => {
  const established = (host: string, ip: string) =>
    count(`ssh ${host} conntrack -L -d ${ip} --state ESTABLISHED 2> /dev/null | wc -l`);
  const send = (request: string) => String.raw`for i in $(seq 12); do printf "${request}\r\n\r\n"; sleep 1; done`;
  const answersTo = (request: string) =>
    say(shell, `kubectl exec client -- bash -c '${send(request)} | nc ${WEB} 80' | grep -c '^HTTP/1.1 200'`);

  it.each(['ssh node-1', 'kubectl exec client -- bash -c'])(
    'sends all requests to one pod, and is ESTABLISHED meanwhile: %s',
    async (enter) => {
      const path = `/?${enter.length}`;
      await say(shell, 'ssh node-1 conntrack -F');
      await say(shell, `${enter} '${send(`GET ${path} HTTP/1.1`)} | nc ${WEB} 80' > /dev/null & sleep 5`);
      expect(await established('node-1', WEB)).toBe(1);
      await say(shell, 'wait; sleep 91');
      expect(await established('node-1', WEB)).toBe(0);
      const byPod = `kubectl logs -l app=web --prefix --tail=-1 | grep -F '${path} ' | cut -d' ' -f1 | uniq -c`;
      expect(await say(shell, byPod)).toMatch(/^ *12 \S+\s*$/);
    },
  );

  it.each(['GET / HTTP/1.0', String.raw`GET / HTTP/1.1\r\nConnection: close`])('ends after %s', async (request) => {
    expect(Number(await answersTo(request))).toBe(1);
    expect(await established('node-1', WEB)).toBe(0);
  });

  it('is listed for a watch', async () => {
    const watch = 'kubectl --server https://10.96.0.1 get pods --watch';
    const before = await established('cp-1', '10.96.0.1');
    await say(shell, `ssh cp-1 timeout 200 ${watch} > /dev/null & sleep 180`);
    expect(await established('cp-1', '10.96.0.1')).toBe(before + 1);
    await say(shell, 'wait');
    expect(await established('cp-1', '10.96.0.1')).toBe(before);
  });
});

describe('looking changes nothing', () => {
  const snapshot = () => {
    const { state } = world.kernel;
    return clonePlain([state.random, [...state.hosts.keys()].map((host) => networkOf(state, host))]);
  };

  it.each([`trace packet ${WEB} 80`, 'trace packet 10.96.0.81 80', `ip route get ${WEB}`, 'why', 'why service/sticky'])(
    '%s',
    async (command) => {
      await say(shell, 'ssh node-1');
      const before = snapshot();
      expect(await say(shell, command)).not.toContain('not found');
      expect(snapshot()).toEqual(before);
      await say(shell, 'exit');
    },
  );
});
