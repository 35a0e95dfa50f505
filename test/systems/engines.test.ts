/** The same input gives the same run and the same output on V8 (Node) and on JavaScriptCore (Bun), which Safari uses. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { buildSync } from 'esbuild';
import { expect, it } from 'vitest';
import { newFolder, outputOf, start } from './processes.ts';
import { bun, newestNode, packageBin } from './systems.ts';

/** Each script must succeed and print `shows`, so that two equal failures do not pass. */
const SCRIPTS = [
  {
    name: 'a rollout and a drained node',
    script: `kubectl create deployment web --image=nginx:1.27 --replicas=3
      kubectl expose deployment web --port=80
      kubectl rollout status deployment web
      kubectl set image deployment web nginx=nginx:1.28
      kubectl rollout status deployment web
      kubectl run client --image=busybox --restart=Never --rm -i -- wget -qO- web
      kubectl drain node-1 --ignore-daemonsets
      sleep 30
      kubectl get all,events -A -o wide
      kubectl get deployment web -o yaml --show-managed-fields
      kubectl describe node node-2`,
    shows: 'Welcome to nginx',
  },
  {
    name: 'the machines and etcd',
    script: `ssh node-1 sudo journalctl -u kubelet --no-pager
      ssh node-1 sudo iptables-save
      ssh node-1 sudo crictl ps
      ssh cp-1 sudo kubeadm certs check-expiration
      ssh cp-1 sudo openssl x509 -noout -text -in /etc/kubernetes/pki/apiserver.crt
      ssh cp-1 sudo etcdctl --cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/server.crt \\
        --key /etc/kubernetes/pki/etcd/server.key get /registry --prefix --keys-only`,
    shows: '/registry/minions/node-1',
  },
  {
    name: 'text tools, dates and charts',
    script: `printf '%s\\n' b A ñ a B 10 9 é | sort
      printf '%5.2f %e %x\\n' 3.14159 12345.678 255
      date -d '2026-03-01 12:00:00' '+%A %j %s'
      kubectl get nodes -o json | jq -S '.items | sort_by(.metadata.name) | map(.status.capacity)'
      kubectl get pods -A --sort-by=.metadata.name | sed -E 's/ +/,/g' | awk -F, '{ print toupper($2), NR / 7 }'
      helm create shop
      helm template shop ./shop`,
    shows: 'kind: Deployment',
  },
  {
    name: 'error messages, dates, mathematics and recursion, which each engine has its own way to do',
    script: `kubectl run j --image=node:22 --restart=Never -- node -e 'JSON.parse("{bad")'
      sleep 20
      kubectl logs j
      ssh node-1 'sudo journalctl -u kubelet -n 1 --since "Jan 1 2026"' || echo "status $?"
      awk 'BEGIN { for (i = 1; i < 200; i++) printf "%.17g %.17g %.17g %.17g\\n", i ^ 0.37, exp(i / 7), log(i / 7), sin(i) }'
      jq -nc 'range(1; 200) | [pow(.; 0.37), (. / 7 | exp, log), sin]'
      jq -n 'def f: if . > 0 then . - 1 | f + 1 else 0 end; 2000 | f' || echo "status $?"`,
    shows: 'SyntaxError',
  },
];
/** They reach different kinds of cluster; see the constants of the fuzzer. */
const FUZZ_SEEDS = ['1', '2'];

const run = (engine: string, ...words: string[]) =>
  // Bun would send a report if it crashed.
  outputOf(start(engine, words, { env: { K8SD_NO_CACHE: '1', DO_NOT_TRACK: '1' } }));

async function runScript(engine: string, script: string): Promise<{ output: string; hash: string }> {
  const session = join(newFolder(), 'session.json');
  // The order between two pipes is a race, so everything goes to one.
  const whole = `set -eo pipefail\n{\n${script}\n} 2>&1`;
  const output = await run(engine, packageBin(), 'shell', '--state', session, '-c', whole);
  return { output, hash: JSON.parse(readFileSync(session, 'utf8')).hash };
}

it.each(SCRIPTS)('$name', async ({ script, shows }) => {
  const onNode = await runScript(newestNode, script);
  expect(onNode).toEqual({ output: expect.stringContaining(shows), hash: expect.stringMatching(/^[\da-f]{16}$/) });
  expect(await runScript(bun, script)).toEqual(onNode);
});

it('random faults and requests', async () => {
  const outfile = join(newFolder(), 'fuzz-seeds.cjs');
  const entryPoints = [join(import.meta.dirname, 'programs/fuzz-seeds.ts')];
  buildSync({ entryPoints, outfile, bundle: true, platform: 'node', logLevel: 'error' });
  const onNode = await run(newestNode, outfile, ...FUZZ_SEEDS);
  expect(onNode.match(/^seed \d+: chain [\da-f]{16}/gm)).toHaveLength(FUZZ_SEEDS.length);
  expect(await run(bun, outfile, ...FUZZ_SEEDS)).toBe(onNode);
});
