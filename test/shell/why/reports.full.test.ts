/** The symptom, the answer of `why` and the cure of everyday public reports. */
import { beforeAll, expect, test } from 'vitest';
import { createGateway } from '../../../src/shell/laptop/gateway/gateway.ts';
import { createShell } from '../../../src/shell/laptop/prompt/shell.ts';
import type { World } from '../../../src/sim/cluster/world.ts';
import { openLaptop, say } from '../laptop/transcript.ts';
import { REPORTS } from './reports.ts';

let lab: World;
beforeAll(() => {
  lab = openLaptop({ cluster: 'lab', seed: 1, bootSeconds: 90 }).world;
});

test.each(REPORTS)('$name', async ({ cluster, setUp, tried, symptom, cause, cure, cured, triedAgain = tried }) => {
  const world = cluster === undefined ? lab.fork() : openLaptop({ cluster, seed: 1, bootSeconds: 60 }).world;
  const shell = createShell(createGateway(world));
  await say(shell, `${setUp}\nsleep 60`);
  const seen = await say(shell, tried);
  const said = await say(shell, 'why');
  await say(shell, `${cure}\nsleep 40`);
  const after = await say(shell, triedAgain);
  await say(shell, 'kill $(jobs -p); wait');
  expect(seen).toMatch(symptom);
  expect(said).toMatch(cause);
  expect(after).toMatch(cured);
});
