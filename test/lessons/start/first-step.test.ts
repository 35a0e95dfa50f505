/** `verify` proves that a lesson's commands run. These tests check that they print what its first step describes. */
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import { loadLesson } from '../../../src/lessons/format/load/load.ts';
import { prepare } from '../../../src/lessons/start/prepare.ts';

async function outputAtStart(lesson: string, script: string): Promise<string> {
  const folder = fileURLToPath(new URL(`../../../lessons-content/${lesson}`, import.meta.url));
  const { shell } = await prepare(loadLesson(nodeFiles, folder, [])!);
  return (await shell.runScript(script)).stdout;
}

it('fourth-node begins with a pod that waits for flannel', async () => {
  const output = await outputAtStart(
    'incidents/13-fourth-node',
    'kubectl get pods; kubectl events --types=Warning | tail -n 1',
  );
  expect(output).toContain('ContainerCreating');
  expect(output).toContain('Check the flannel pod log');
}, 60_000);

it('hpa-unknown begins with a pod that uses a whole core', async () => {
  expect(await outputAtStart('addons/05-hpa-unknown', 'kubectl top pods')).toContain(' 1000m ');
}, 60_000);
