/** A session that names no release is a cluster of 1.36.2, whatever new clusters are. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { brotliDecompressSync, gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { enter } from '../../../src/lessons/start/prepare.ts';
import { openSession } from '../../../src/shell/laptop/sessions/open-session.ts';
import { sessionFromText } from '../../../src/shell/laptop/sessions/session-text.ts';

async function opened(path: string) {
  const bytes = readFileSync(join(import.meta.dirname, path));
  const text = String(
    path.endsWith('.br') ? brotliDecompressSync(bytes) : path.endsWith('.gz') ? gunzipSync(bytes) : bytes,
  );
  const read = await sessionFromText(text, { unpack: (packed) => brotliDecompressSync(packed) });
  if (!read.ok) throw new Error(read.problem);
  const { shell } = enter((await openSession(read.session)).world);
  return async (script: string) => {
    const { stdout, stderr } = await shell.runScript(script);
    return stdout + stderr;
  };
}

const VERSIONS = `{ kubectl version | tail -n 1; kubectl get nodes; ssh cp-1 kubeadm version -o short; } | grep -o 'v1\\.[0-9.]*' | sort -u`;
const PODS = `kubectl get pods -n kube-system -o jsonpath='{range .items[*]}{.metadata.uid} {.status.containerStatuses[*].restartCount}{"\\n"}{end}'`;

test.each(['rollout.k8sd', 'second-k8sd2.txt', 'third-k8sd4.txt'])('%s keeps its release', async (path) => {
  const run = await opened(path);
  expect(await run(`sleep 15; ${VERSIONS}`)).toBe('v1.36.2\n');
});

test('a session of 1.5.0 holds still, and kubeadm upgrades it', async () => {
  const run = await opened('../version-1.5.0/home/session.k8sd.br');
  const pods = await run(PODS);
  expect(await run(`sleep 60; ${PODS}`)).toBe(pods);
  expect(await run(VERSIONS)).toBe('v1.36.2\n');
  expect(await run('kubectl get events')).not.toContain('KubeProxyDefaultMode');
  expect(await run('why')).not.toMatch(/v1\.3\d/);
  const upgraded =
    await run(`ssh cp-1 'sed -i s/v1.36/v1.37/ /etc/apt/sources.list.d/kubernetes.list && apt-get update &&
    apt-get install -y --allow-change-held-packages kubeadm=1.37.3-* && kubeadm upgrade apply v1.37.3 -y && sleep 10 && etcdctl endpoint status'`);
  expect(upgraded).toContain('SUCCESS! A control plane node of your cluster was upgraded to "v1.37.3"');
  expect(upgraded).toContain(', 3.7.0, 3.7.0, ');
});
