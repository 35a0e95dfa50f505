import { execFile } from 'node:child_process';
import { dirname } from 'node:path';
import { expect, it } from 'vitest';
import { findProgram } from '../../../src/host/nodejs/find-program.ts';
import { enter } from '../../../src/lessons/start/prepare.ts';
import { COMMANDS, EXPLAINED } from './etcdctl-commands.ts';
import type { Ran } from './real-tools.ts';
import { serveCluster } from './served-cluster.ts';

const etcdctl = findProgram('etcdctl');

/** Runs a bash command line that uses the real etcdctl. */
function runBash(line: string, env: Readonly<Record<string, string>>): Promise<Ran> {
  const PATH = `${dirname(etcdctl ?? '')}:/usr/bin:/bin`;
  return new Promise((resolve) => {
    execFile('/bin/bash', ['--norc', '-c', line], { env: { ...env, PATH }, timeout: 60_000 }, (error, stdout, stderr) =>
      resolve({ stdout, stderr, exitCode: typeof error?.code === 'number' ? error.code : 0 }),
    );
  });
}

/** Masks times, numbers that grow with every write, and the key prefix of each tool. */
function masked({ stdout, stderr, exitCode }: Ran): string {
  const lines = `${stdout}${stderr.replace(/^\{"level":"warn".*\n/gm, '')}exit ${exitCode}`;
  return lines
    .replace(/"key":"([^"]+)"/g, (_all, key: string) => `"key":${Buffer.from(key, 'base64').toString()}`)
    .replace(/\b(real|ours)\//g, '@')
    .replace(/\\x72\\x65\\x61\\x6c|\\x6f\\x75\\x72\\x73/g, '@')
    .replace(/("(?:\w*revision|Revision|\w+Revision|raft_term|RaftTerm)" ?: ?)\d+/g, '$1N')
    .replace(/("(?:member_id|MemberID)" ?: ?)\d+/g, '$1N')
    .replace(/https:\/\/[\d.]+:\d+/g, 'URL');
}

it.skipIf(etcdctl === undefined)(
  'prints the same as the real etcdctl (skipped if etcd-client is not installed)',
  async () => {
    // On a slow machine, the API server would compact the revisions that the commands ask for.
    const flags = { 'kube-apiserver': { 'etcd-compaction-interval': '0' } };
    const cluster = await serveCluster('single', { etcd: true, speed: 20, flags });
    const { shell } = enter(cluster.world);
    const different: string[] = [];
    for (const line of COMMANDS) {
      const theirs = masked(await runBash(line.replaceAll('@', 'real/'), cluster.etcd?.settings ?? {}));
      const ours = masked(
        await shell.runScript(`ssh cp-1 '${line.replaceAll('@', 'ours/').replaceAll("'", "'\\''")}'`),
      );
      if (theirs !== ours && EXPLAINED[line] === undefined)
        different.push(`$ ${line}\n--- real\n${theirs}\n--- ours\n${ours}\n`);
    }
    cluster.end();
    expect(different.join('\n')).toBe('');
  },
);
