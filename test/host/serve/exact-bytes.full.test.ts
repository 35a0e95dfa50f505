/** What a container writes is what a real kubectl prints, from `serve` and from the library. */
import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { buffer } from 'node:stream/consumers';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { createCluster } from '../../../src/host/library/index.ts';
import { environmentFor, unpacked } from './real-tools.ts';
import { serveCluster } from './served-cluster.ts';

interface Target {
  readonly kubeconfig: string;
  /** Lets the cluster's time pass until a client has ended. */
  run(client: Promise<unknown>): Promise<unknown>;
  end(): unknown;
}

const targets: Record<string, () => Promise<Target>> = {
  async serve() {
    return { ...(await serveCluster('single', { speed: 100 })), run: (client) => client };
  },
  async 'the library'() {
    const cluster = await createCluster({ cluster: 'single' });
    async function run(client: Promise<unknown>): Promise<void> {
      let hasEnded = false;
      void client.finally(() => {
        hasEnded = true;
      });
      await cluster.until(() => hasEnded, '1h');
    }
    return { kubeconfig: cluster.kubeconfig, run, end: () => cluster.close() };
  },
};

describe.each(Object.entries(targets))('from %s', { timeout: 120_000 }, (_name, open) => {
  let target: Target;
  beforeAll(async () => {
    target = await open();
  }, 120_000);
  afterAll(() => target.end());

  /** @returns the output in hexadecimal, which compares and shows bytes exactly */
  async function kubectl(args: readonly string[], stdin = Buffer.alloc(0)): Promise<string> {
    const child = spawn(unpacked('kubectl'), args, { env: environmentFor(target.kubeconfig), timeout: 100_000 });
    child.stdin.on('error', () => undefined).end(stdin);
    const output = buffer(child.stdout);
    await target.run(output);
    return (await output).toString('hex');
  }

  async function start(name: string, script: string): Promise<void> {
    await kubectl(['run', name, '--image=busybox:1.36', '--', 'sh', '-c', script]);
    await kubectl(['wait', '--for=condition=Ready', `pod/${name}`, '--timeout=60s']);
  }

  const hex = (text: string) => Buffer.from(text).toString('hex');

  it('ends a followed log with its last lines, although they were still queued', async () => {
    await start('pairs', 'while :; do echo line-of-the-log; sleep 0.001; echo line-of-the-log; sleep 5; done');
    for (let round = 0; round < 5; round++)
      expect(await kubectl(['logs', '-f', 'pairs', '--tail=1', '--limit-bytes=80'])).toBe(
        hex('line-of-the-log\n'.repeat(5)),
      );
  });

  it('sends a log that is not UTF-8, and cuts it inside a character', async () => {
    await start('binary', String.raw`printf 'a\377\000\200\303\261\n'; sleep 9999`);
    expect(await kubectl(['logs', 'binary'])).toBe('61ff0080c3b10a');
    expect(await kubectl(['logs', 'binary', '--limit-bytes=5'])).toBe('61ff0080c3');
    expect(await kubectl(['logs', '-f', 'binary', '--limit-bytes=5'])).toBe('61ff0080c3');
  });

  it('sends a follower every line of a burst that is longer than the kept log', async () => {
    await start('burst', 'while :; do sleep 20; seq 1 6000; done');
    const lines = Array.from({ length: 6_000 }, (_, index) => `${index + 1}\n`).join('');
    expect(await kubectl(['logs', '-f', 'burst', '--tail=0', `--limit-bytes=${lines.length}`])).toBe(hex(lines));
    await kubectl(['delete', 'pod', 'burst', '--now']);
  });

  it('passes any bytes through exec and the proxy', async () => {
    await start('files', 'mkdir /www; httpd -f -p 80 -h /www');
    const bytes = Buffer.concat([randomBytes(70_000), Buffer.from('ñ€😀'.repeat(10_000))]);
    expect(await kubectl(['exec', '-i', 'files', '--', 'tee', '/www/file'], bytes)).toBe(bytes.toString('hex'));
    const path = '/api/v1/namespaces/default/pods/files:80/proxy/file';
    expect(await kubectl(['get', '--raw', path])).toBe(bytes.toString('hex'));
  });
});
