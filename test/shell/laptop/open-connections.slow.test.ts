import { describe, expect, it } from 'vitest';
import { createGateway } from '../../../src/shell/laptop/gateway/gateway.ts';
import { createShell } from '../../../src/shell/laptop/prompt/shell.ts';
import type { World } from '../../../src/sim/cluster/world.ts';
import { openLaptop, say } from './transcript.ts';

/** Boots a cluster once. @returns a function that runs a script in a copy of it */
function copiesOf(cluster: string, setup = 'true'): (script: string) => Promise<string> {
  let original: World | undefined;
  return async (script) => {
    if (original === undefined) {
      const { world, shell } = openLaptop({ cluster, seed: 1, bootSeconds: 60 });
      await say(shell, setup);
      original = world;
    }
    const shell = createShell(createGateway(original.fork()));
    const output = await say(shell, script);
    await say(shell, 'kill $(jobs -p); wait');
    return output.trim();
  };
}

const KEEP = 'iptables -I INPUT -m conntrack --ctstate ESTABLISHED,RELATED -j ACCEPT';
const NFT = `nft add table inet wall; nft add chain inet wall peers; nft add chain inet wall in "{ type filter hook input priority 0 ; }"
nft add rule inet wall in jump peers; nft add rule inet wall peers`;

describe("etcd's peers", () => {
  const run = copiesOf('ha');
  const onAll = (command: string) => `for n in 1 2 3; do ssh cp-$n '${command}'; done`;
  const both = (action: string) => `for c in INPUT OUTPUT; do iptables ${action} $c -p tcp --dport 2380 -j DROP; done`;
  const PUT = 'ssh cp-1 etcdctl --command-timeout=1s put k v';

  it.each([
    both('-I'),
    'iptables -I OUTPUT -p tcp --sport 2380 -j DROP',
    'iptables -I INPUT -p tcp --dport 2380 -j REJECT',
    'iptables -A INPUT -i lo -j ACCEPT; iptables -A INPUT -p tcp --dport 22 -j ACCEPT; iptables -P INPUT DROP',
    `${NFT} tcp dport 2380 drop`,
    'for n in 1 2 3; do ip route add 192.168.56.1$n/32 via 192.168.56.254; done',
    `iptables -A INPUT -p tcp --dport 2380 -j DROP; ${KEEP}; conntrack -F`,
  ])('are separated by %s', async (command) => {
    expect(await run(`${onAll(command)}; ${PUT}`)).toContain('context deadline exceeded');
  });

  it.each([
    `${KEEP}; iptables -A INPUT -p tcp --dport 2380 -j DROP`,
    `${NFT} ct state new tcp dport 2380 drop`,
    'iptables -I INPUT -p tcp --syn --dport 2380 -j DROP',
    'iptables -I INPUT -p udp --dport 2380 -j DROP',
    'iptables -I FORWARD -p tcp --dport 2380 -j DROP',
  ])('stay connected after %s', async (command) => {
    expect(await run(`${onAll(command)}; ${PUT}`)).toBe('OK');
  });

  it('have no leader until the rule goes, and why names it', async () => {
    const said = await run(`${onAll(both('-I'))}; sleep 5; why; ${onAll(both('-D'))}; sleep 6; ${PUT}`);
    expect(said).toMatch(/agree on a leader.*\n.*The firewall of cp-1.*2380/);
    expect(said).toMatch(/\nOK$/);
  });
});

describe('streams', () => {
  const run = copiesOf(
    'single',
    `kubectl run clock --image=busybox -- sh -c 'while sleep 1; do echo tick; done'
kubectl run db --image=redis --port=6379 --expose; kubectl wait --for=condition=Ready pod --all; sleep 2
kubectl run copy --image=redis -- redis-server --replicaof db 6379; sleep 8`,
  );
  const FOLLOW = 'kubectl logs -f clock --tail=0 > out 2>&1 & sleep 0.2';
  const rule = (action: string, target = 'DROP') =>
    `ssh node-1 iptables ${action} INPUT -p tcp --dport 10250 -j ${target}`;
  const REPLICATE = 'kubectl exec db -- redis-cli set k copied; sleep 1; kubectl exec copy -- redis-cli get k';

  it.each(['DROP', 'REJECT'])('wait behind %s, and lose nothing', async (target) => {
    const said = await run(
      `${FOLLOW}; ${rule('-I', target)}; sleep 5; wc -l < out; ${rule('-D', target)}; sleep 0.1; wc -l < out`,
    );
    expect(said).toMatch(/^[01]\n[56]$/m);
  });

  it.each([
    ['DROP', 46],
    ['REJECT --reject-with tcp-reset', 1],
  ])('end behind %s within %d s', async (target, seconds) => {
    expect(await run(`${FOLLOW}; ${rule('-I', target)}; sleep ${seconds}; jobs`)).not.toContain('Running');
  });

  it("of the API server to etcd pass the loopback's rules", async () => {
    const drop = 'ssh cp-1 iptables -A INPUT -p tcp --dport 2379 -j DROP';
    const create = 'kubectl create configmap a --request-timeout=2s';
    expect(await run(`${drop}; ${create}`)).not.toContain('created');
    const kept = await run(`ssh cp-1 ${KEEP}; ${drop}; ${create}; ssh cp-1 etcdctl put k v`);
    expect(kept).toMatch(/configmap\/a created.*deadline exceeded/s);
  });

  it('and requests of a kubelet stay ESTABLISHED', async () => {
    const drop = `ssh cp-1 '${KEEP}; iptables -A INPUT -s 192.168.56.21 -j DROP'`;
    expect(await run(`${drop}; sleep 130; kubectl run x --image=redis; sleep 5; kubectl get pod x`)).toContain('1/1');
  });

  it("between pods keep their DNAT, and stop only at a rule before kube-proxy's", async () => {
    const drop = (action: string) => `ssh node-1 iptables ${action} FORWARD -p tcp --dport 6379 -j DROP`;
    expect(await run(`kubectl delete service db; sleep 130; ${drop('-A')}; ${REPLICATE}`)).toContain('copied');
    expect(await run(`${drop('-I')}; ${REPLICATE}`)).not.toContain('copied');
  });
});
