/** Runs commands with the real kubectl and with ours, each on its own cluster, and compares the output. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { enter } from '../../../src/lessons/start/prepare.ts';
import { bootUntilReady } from '../../../src/shell/boot/booted-world.ts';
import { createWorld, NAMED_CLUSTERS } from '../../../src/sim/cluster/world.ts';
import { inOrder } from '../../support/in-order.ts';
import { hasChanged, inNewerWords } from './kubectl-versions.ts';
import { serveCluster } from './served-cluster.ts';

/** Masks what differs between two clusters: random names, times, addresses, resource versions. */
function masked(text: string): string {
  // UIDs come first, because a part of one may look like an age.
  return text
    .replace(/\b[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}\b/g, 'UID')
    .replace(/\b(\d+[smhd]){1,2}\b|<unknown>|<invalid>/g, 'AGE')
    .replace(/-[bcdfghjklmnpqrstvwxz2456789]{5}\b/g, '-RANDOM')
    .replace(
      /\b\d{4}-\d\d-\d\dT[\d:.]+Z|\b\d{4}-\d\d-\d\d [\d:]+ \+0000 UTC|\w{3}, \d\d \w{3} \d{4} [\d:]+ [+-]\d{4}/g,
      'TIME',
    )
    .replace(/\b(10|127|192)(\.\d+){3}(:\d+)?\b/g, 'ADDRESS')
    .replace(/\bnode-\d\b/g, 'NODE')
    .replace(/[EFIW]\d{4} [\d:.]+ +\d+ /g, 'KLOG ')
    .replace(/(resource version to be \d+, was) \d+/, '$1 VERSION')
    .replace(/ {2,}/g, '  ')
    .replace(/ +$/gm, '');
}

interface Output {
  readonly stdout: string;
  readonly stderr: string;
  readonly exitCode: number;
}

/** Some errors follow the command's help, which we have in our own words. */
function shown({ stdout, stderr, exitCode }: Output): string {
  const isHelp = exitCode !== 0 && stdout.includes('\nUsage:\n');
  return `${isHelp ? 'HELP\n' : masked(stdout)}${masked(stderr)}exit ${exitCode}`;
}

/**
 * Declares a test for each line. Lines that start with `=` run, but their output is not compared.
 * @param explained  expected differences, with the reason
 */
export async function compareKubectl(
  lines: readonly string[],
  files: Readonly<Record<string, string>>,
  explained: Readonly<Record<string, string>> = {},
): Promise<void> {
  const served = await serveCluster('small', { speed: 20 });
  const world = createWorld({ ...NAMED_CLUSTERS.small, startMs: Date.now() - 60_000 }, 1);
  await bootUntilReady(world);
  const { shell, gateway } = enter(world);
  for (const [name, content] of Object.entries(files)) {
    const path = join(served.directory, name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, content);
    gateway.inject({ type: 'write-file', host: 'laptop', path: `/root/${name}`, content });
  }
  afterAll(served.end);

  const steps = lines.map((line, index) => ({
    index,
    command: line.replace(/^= /, ''),
    isWaiting: line.startsWith('= '),
  }));
  const answersTo = inOrder(steps, async ({ command }) => ({
    real: await served.kubectl(command),
    ours: await shell.runScript(`kubectl ${command}`),
  }));
  const withOurPaths = (text: string) =>
    text.replaceAll(served.kubeconfig, '/root/.kube/config').replaceAll(served.directory, '/root');

  describe('prints the same as the real kubectl', () => {
    it.each(
      steps.filter(({ command, isWaiting }) => !isWaiting && explained[command] === undefined && !hasChanged(command)),
    )('kubectl $command', async (step) => {
      const { real, ours } = await answersTo(step);
      const reword = (text: string) => inNewerWords(step.command, text);
      expect(shown(ours)).toBe(
        shown({ ...real, stdout: reword(real.stdout), stderr: reword(withOurPaths(real.stderr)) }),
      );
    });
  });
}
