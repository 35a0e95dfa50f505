import { expect, test } from 'vitest';
import { enter } from '../../../../src/lessons/start/prepare.ts';
import { createWorld, NAMED_CLUSTERS } from '../../../../src/sim/cluster/world.ts';
import { WorldProvider } from '../../../../src/ui/tutor/live-cluster/provider.ts';

test('undo removes a created directory together with its file', async () => {
  const world = createWorld(NAMED_CLUSTERS.single, 1);
  world.advance(60_000_000);
  const { gateway, shell } = enter(world);
  const cluster = new WorldProvider({ world, gateway, openShell: () => shell, speed: 1, earliestUs: world.now });
  const type = async (line: string) => {
    let output = '';
    await cluster.shell().run(line, (text) => (output += text), new AbortController().signal);
    return output;
  };
  await type('mkdir kept');
  await type('mkdir notes && echo hello > notes/a');
  cluster.undo();
  expect(await type('ls')).toContain('kept');
  expect(await type('mkdir notes && echo again > notes/a && cat notes/a')).toBe('again\n');
});
