import { describe, expect, it } from 'vitest';
import { createGateway } from '../../../src/shell/laptop/gateway/gateway.ts';
import { createShell } from '../../../src/shell/laptop/prompt/shell.ts';
import { replaySession } from '../../../src/sim/cluster/world.ts';
import { VARIATION } from '../../support/sweep.ts';
import { openLaptop, say } from './transcript.ts';

const laptop = () => openLaptop({ cluster: 'single', seed: 1, bootSeconds: 60 });

/** Presses Ctrl-C when the output contains this text. */
async function interruptAt(shell: ReturnType<typeof laptop>['shell'], line: string, text: string) {
  const controller = new AbortController();
  const pieces: string[] = [];
  const status = await shell.run(
    line,
    (piece) => {
      pieces.push(piece);
      if (pieces.join('').includes(text)) controller.abort();
    },
    controller.signal,
  );
  return { status, pieces };
}

describe('a terminal', () => {
  it('prints output immediately, until Ctrl-C', VARIATION, async () => {
    const { shell } = laptop();
    await say(shell, 'kubectl create deployment web --image=nginx');
    const { status, pieces } = await interruptAt(shell, 'kubectl get pods -w', 'Running');
    expect(status).toBe(130);
    expect(pieces.length).toBeGreaterThan(2);
    await say(shell, 'K="kubectl -n default"');
    expect((await interruptAt(shell, '$K get pods -w', 'Running')).pieces.join('')).toMatch(
      /^NAME .*\nweb-\S+ +1\/1 +Running/,
    );
    const loop = await interruptAt(shell, 'while true; do date +%s | cat; sleep 1; done', '\n17672580');
    expect(loop.status).toBe(130);
    expect(await say(shell, 'echo still here')).toBe('still here');
  });

  it('Ctrl-C interrupts a busy loop', async () => {
    const { shell } = laptop();
    for (const loop of ['while true; do echo y; done', 'while :; do :; done', "sh -c 'until false; do true; done'"]) {
      const controller = new AbortController();
      // Abort through the event loop, as Ctrl-C does: this fails if the loop blocks it.
      setTimeout(() => controller.abort(), 50);
      expect([loop, await shell.run(loop, () => {}, controller.signal)]).toEqual([loop, 130]);
    }
    expect(await say(shell, 'for i in 1 2; do false; done; echo $?; for i in 1; do echo $?; done')).toBe('1\n0');
  });

  it('follows logs, journals and watched commands until Ctrl-C', async () => {
    const { shell } = laptop();
    await say(shell, 'kubectl run ticker --image=busybox -- sh -c "while true; do echo tick; sleep 5; done"');
    await say(shell, 'kubectl wait --for=condition=Ready pod/ticker');
    const logs = await interruptAt(shell, 'kubectl logs -f ticker', 'tick\ntick\ntick');
    expect(logs.status).toBe(130);
    const watched = await interruptAt(
      shell,
      'watch -n 5 kubectl get pods --no-headers',
      'Every 5.0s: kubectl get pods',
    );
    expect(watched.status).toBe(130);
    await say(shell, 'ssh node-1');
    const followed = await interruptAt(shell, 'journalctl -fu kubelet', 'node-1 kubelet[');
    expect(followed.status).toBe(130);
    const container = await say(shell, 'crictl ps --name ticker -q');
    expect((await interruptAt(shell, `crictl logs -f --tail 1 ${container}`, 'tick\ntick')).status).toBe(130);
    expect(await say(shell, 'hostname')).toBe('node-1');
  });

  it('prints nothing more from an interrupted kubectl', async () => {
    const { shell } = laptop();
    await say(
      shell,
      'kubectl create -f - <<< \'{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"kept","finalizers":["a.b/c"]}}\'',
    );
    const { pieces } = await interruptAt(shell, 'kubectl delete configmap kept', 'deleted');
    expect(pieces.join('')).toBe('configmap "kept" deleted from default namespace\n');
  });

  it('a watch does not advance time faster than the pace, however many events arrive', async () => {
    const gateway = createGateway(laptop().world);
    const shell = createShell(gateway);
    const watches = ['watch -n 1 hostname', 'watch -n 1 kubectl get nodes', 'tail -f /etc/hosts', 'ping node-1'];
    for (const line of [...watches, 'kubectl get leases -A -w', 'ssh cp-1 journalctl -f']) {
      const controller = new AbortController();
      const start = gateway.world.now;
      gateway.pace = {
        limit: (from, until) => (until < Number.MAX_SAFE_INTEGER ? until : from + 15_000_000),
        turn: async () => controller.abort(),
      };
      expect([line, await shell.run(line, () => {}, controller.signal)]).toEqual([line, 130]);
      expect(gateway.world.now - start, line).toBeLessThan(17_000_000);
    }
  });

  it('asks for the rest of an incomplete command', async () => {
    const { shell } = laptop();
    expect(await say(shell, 'for i in 1 2')).toBe('');
    expect(shell.prompt()).toBe('> ');
    expect(await say(shell, 'do echo $i; done')).toBe('1\n2');
    expect(await say(shell, 'cat <<EOF')).toBe('');
    expect(await say(shell, 'one')).toBe('');
    expect(await say(shell, 'EOF')).toBe('one');
  });

  it('opens shells on machines and in pods and returns', async () => {
    const { shell } = laptop();
    expect(shell.prompt()).toBe('kubernetes-admin@laptop:~$ ');
    await say(shell, 'ssh cp-1');
    await say(shell, 'cd /etc/kubernetes');
    expect(shell.prompt()).toBe('root@cp-1:/etc/kubernetes# ');
    await say(shell, 'exit');
    await say(shell, 'kubectl run web --image=nginx; kubectl wait --for=condition=Ready pod/web');
    await say(shell, 'kubectl exec -it web -- sh');
    expect(shell.prompt()).toBe('# ');
    expect(await say(shell, 'cd /etc; x=1; hostname')).toBe('web');
    expect(await say(shell, 'pwd; echo $x')).toBe('/etc\n1');
    expect(shell.prompt()).toBe('# ');
    expect(await say(shell, 'read name; echo "Hello, $name"')).toBe('');
    expect(await say(shell, 'you')).toBe('Hello, you');
    expect(await say(shell, 'for i in 1 2')).toBe('');
    expect(shell.prompt()).toBe('> ');
    expect(await say(shell, 'do echo $i; done')).toBe('1\n2');
    expect(await say(shell, 'exit')).toBe('');
    expect(shell.prompt()).toBe('kubernetes-admin@laptop:~$ ');
  });

  it('closes the ssh connection when the machine loses power', async () => {
    const { shell } = laptop();
    await say(shell, 'ssh node-1');
    await say(shell, 'fault inject power node-1');
    expect(await say(shell, 'hostname')).toContain('Broken pipe');
    expect(await say(shell, 'hostname')).toBe('laptop');
    expect(await say(shell, 'ssh node-1')).toContain('No route to host');
  });

  it('closes the ssh connection when the machine reboots', async () => {
    const { shell } = laptop();
    await say(shell, 'ssh node-1');
    expect(await say(shell, 'reboot')).toContain('closed by remote host');
    expect(shell.prompt()).toBe('kubernetes-admin@laptop:~$ ');
    await say(shell, 'ssh node-1');
    await say(shell, 'ssh node-2 reboot');
    expect(await say(shell, 'hostname')).toBe('node-1');
  });

  it('refuses a route that is no address, and systemctl enable without a unit', async () => {
    const { shell } = laptop();
    expect(await say(shell, 'ssh node-1 ip route add RANGE via 192.168.56.22')).toContain('rather than "RANGE"');
    expect(await say(shell, 'ssh node-1 ip route add 10.9.0.0/24 via IP')).toContain('rather than "IP"');
    expect(await say(shell, 'ssh node-1 ip route add 10.9.0.0/24')).toContain('No such device');
    expect(await say(shell, 'ssh node-1 systemctl enable')).toContain('Too few arguments.');
  });

  it('refuses a gateway that is on no network of the machine, unless the route is onlink', async () => {
    const { shell } = laptop();
    const add = 'ip route add 10.9.0.0/24 via';
    expect(await say(shell, `ssh node-1 ${add} 10.244.2.1`)).toContain('Error: Nexthop has invalid gateway.');
    expect(await say(shell, `ssh node-1 ${add} 10.244.2.1 dev eth0 onlink`)).toBe('');
    expect(await say(shell, `${add} 192.168.56.22`)).toBe('');
  });

  it('completes commands, kinds, names, machines, faults and files', async () => {
    const { shell } = laptop();
    const candidates = async (line: string) => (await shell.complete(line, line.length)).candidates;
    expect(await candidates('kube')).toContain('kubectl');
    expect(await candidates('kubectl get po')).toContain('pods');
    expect(await candidates('kubectl describe node no')).toEqual(['node-1']);
    expect(await candidates('ssh no')).toEqual(['node-1']);
    expect(await candidates('fault inject pow')).toEqual(['power']);
    expect(await candidates('fault inject power no')).toEqual(['node-1']);
    expect(await candidates('cat /etc/host')).toEqual(['/etc/hostname', '/etc/hosts']);
    expect(await candidates('ls /etc/kub')).toEqual(['/etc/kubernetes/']);
    expect(await candidates('etcdctl mem')).toEqual(['member']);
    expect(await candidates('helm up')).toEqual(['upgrade']);
    expect(await candidates('helm install --create')).toEqual(['--create-namespace']);
    expect(await candidates('helm status sh')).toEqual([]);
  });

  it.each([
    ['kubectl -n kube-sy', ['kube-system']],
    ['kubectl --namespace kube-sy', ['kube-system']],
    ['kubectl --namespace=kube-sy', ['kube-system']],
    ['kubectl -n=kube-sy', ['kube-system']],
    ['kubectl --context=', ['kubernetes-admin@kubernetes']],
    ['kubectl --namesp', ['--namespace']],
    ['kubectl --namespace=kube-system desc', ['describe']],
    ['kubectl --namespace=kube-system logs etc', ['etcd-cp-1']],
    ['kubectl -nkube-system logs etc', ['etcd-cp-1']],
    ['kubectl -n kube-system get pods etc', ['etcd-cp-1']],
    ['kubectl -n x get podt', ['podtemplates']],
    ['kubectl -n kube-system rollout restart deploy core', ['coredns']],
    ['kubectl --insecure-skip-tls-verify ge', ['get']],
    ['kubectl --kubeconfig /etc/hostn', ['/etc/hostname']],
  ])('completes with flags before the verb: %s', async (line, candidates) => {
    expect((await laptop().shell.complete(line, line.length)).candidates).toEqual(candidates);
  });

  it.each([
    ['kubectl edit node node-1', ['editor']],
    ['KUBE_EDITOR=nano kubectl edit node node-1', ['nano']],
    ['EDITOR=vi kubectl edit node node-1', ['vi']],
    ['KUBE_EDITOR=true kubectl edit node node-1', []],
    ['$EDITOR file; nano file; edit file; vim file', ['editor', 'nano', 'edit', 'vim']],
    ['ssh node-1 systemctl edit kubelet', ['editor']],
  ])('says which editor is asked for: %s', async (line, editors) => {
    const asked: (string | undefined)[] = [];
    const edit = async (text: string, _path: string, name?: string) => (asked.push(name) > 0 ? text : undefined);
    await say(createShell(createGateway(laptop().world), { edit }), line);
    expect(asked).toEqual(editors);
  });

  it('vi uses the given editor', async () => {
    const { world } = laptop();
    const shell = createShell(createGateway(world), { edit: async (text) => `${text}10.0.0.9 printer\n` });
    await say(shell, 'vi /etc/hosts');
    expect(await say(shell, 'tail -1 /etc/hosts')).toBe('10.0.0.9 printer');
  });

  it('records the command history', async () => {
    const { shell } = laptop();
    await say(shell, 'echo one');
    expect(shell.history()).toEqual(['echo one']);
    expect(await say(shell, 'history')).toBe('    1  echo one\n    2  history');
    shell.forgetHistory();
    expect(shell.history()).toEqual([]);
  });
});

describe('a script', () => {
  it('returns stdout, stderr and the exit status separately', async () => {
    const { shell } = laptop();
    const result = await shell.runScript('echo out; echo err >&2; kubectl get nothing; exit 3');
    expect(result.stdout).toBe('out\n');
    expect(result.stderr).toContain('err\nerror: the server doesn\'t have a resource type "nothing"');
    expect(result.exitCode).toBe(3);
  });

  it('reads standard input and reports an incomplete script', async () => {
    const { shell } = laptop();
    expect((await shell.runScript('cat', { stdin: 'in\n' })).stdout).toBe('in\n');
    expect((await shell.runScript('if true; then')).exitCode).toBe(2);
  });

  it('sed keeps an escaped backslash in the replacement', async () => {
    const { stdout } = await laptop().shell.runScript(
      String.raw`echo 'a\"b' | sed 's|a\\"|a\\", \\"c|'; echo x | sed 's/x/a\\b\nc\&d/'`,
    );
    expect(stdout).toBe('a\\", \\"cb\na\\b\nc&d\n');
  });

  it('writes a here-document of three megabytes', async () => {
    const script = `cat > /tmp/big <<'END'\n${'x'.repeat(3_000_000)}\nEND\nwc -c < /tmp/big`;
    expect((await laptop().shell.runScript(script)).stdout.trim()).toBe('3000001');
  });
});

describe('everything the shell does', VARIATION, () => {
  it('is logged as inputs, so that a replay gives the same world', async () => {
    const { world, shell } = laptop();
    for (const line of [
      'kubectl create deployment web --image=nginx --replicas=2',
      'ssh node-1 "iptables -A INPUT -s 10.9.9.9 -j DROP; systemctl restart kubelet; echo x > /tmp/x; sysctl -w net.ipv4.ip_forward=0"',
      'ping -c 2 node-1; curl -s http://node-1:10256/healthz; fault inject kill node-1/kubelet; sleep 30',
      'ssh node-1 "kill -9 \\$(pgrep kube-proxy)"; ssh cp-1 rm /etc/kubernetes/manifests/kube-scheduler.yaml; sleep 20',
    ])
      await say(shell, line);
    const session = world.save();
    expect(replaySession(JSON.parse(JSON.stringify(session))).hashChain()).toBe(session.hash);
    expect(replaySession(session).hashState()).toBe(world.hashState());
  });
});
