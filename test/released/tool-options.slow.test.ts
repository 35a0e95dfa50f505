/**
 * Options of the simulated tools that the second release (commit 91dc6d9f) accepted and version 1.0.0 refused. In `tool-options.txt`, a command line
 * is followed by the options that may replace its `@`. Each line ended with 0 in that release. Only add options, never change or remove them.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { openLaptop, say } from '../shell/laptop/transcript.ts';

const recorded = readFileSync(join(import.meta.dirname, 'files/second/tool-options.txt'), 'utf8');
const rows = [...recorded.matchAll(/^(\S.*)\n {2}(.*)$/gm)].map(([, line = '', options = '']) => ({ line, options }));

const SETUP = `set -e; echo a > f; kubectl create cm c -o yaml --dry-run=client > c.yaml; kubectl apply -f c.yaml
kubectl run bb --image=busybox:1.36 -- sleep 1d; kubectl create deploy d --image=nginx --replicas 0; kubectl wait --for=condition=Ready pod/bb
mkdir k; helm create ch; helm install x ch --set replicaCount=0; helm repo add bitnami https://charts.bitnami.com/bitnami
openssl req -x509 -newkey rsa:2048 -nodes -keyout a.key -out a.crt -subj /CN=a; openssl req -new -key a.key -subj /CN=a -out a.csr
ssh cp-1 'cd /etc/kubernetes/pki/etcd; etcdctl --cacert ca.crt --cert server.crt --key server.key snapshot save /tmp/s.db'`;

const { shell, end } = openLaptop({ cluster: 'single', seed: 1, bootSeconds: 60 });
beforeAll(async () => expect(await say(shell, `(${SETUP})`)).not.toContain('[exit'), 60_000);
afterAll(end);

test.each(rows)('$line', { timeout: 60_000 }, async ({ line, options }) => {
  for (const option of options.split(' | ')) {
    const output = await say(shell, `{ ${line.replace('@', option)}; } < /dev/null`);
    expect(output, option).not.toMatch(/\[exit \d+\]$/);
    expect(output.match(/^not simulated: /gm)?.length ?? 0, option).toBeLessThan(2);
  }
});
