/** In an incident, `why` knows the text that the visitors expect. */
import { expect, test } from 'vitest';
import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import { openCatalogue } from '../../../src/lessons/incidents/catalogue.ts';
import { setUpIncident } from '../../../src/lessons/incidents/prove.ts';
import { enter } from '../../../src/lessons/start/prepare.ts';

const all = openCatalogue(nodeFiles);

const causes = [
  ['empty-dir', /200 OK, but without the expected text.*no container mounts persistentvolumeclaim\/data-.*←/s],
  ['foreign-pods', /200 OK, but without the expected text.*shares its requests among deployment\/.*←/s],
  ['host-alias', /from its \/etc\/hosts \(hostAliases in deployment\/.*←/s],
] as const;

test.each(causes)('why explains the cause %s, and finds no fault after its cure', async (id, said) => {
  const only = <T extends { id: string }>(list: readonly T[], wanted: string) =>
    list.filter((each) => each.id === wanted);
  const catalogue = { ...all, systems: only(all.systems, 'tickets'), causes: only(all.causes, id) };
  const { world, incident } = await setUpIncident(catalogue, { seed: 1, level: 1 }, nodeFiles);
  const { shell } = enter(world.fork());
  expect((await shell.runScript('why')).stdout).toMatch(said);
  await shell.runScript(`${incident.causes[0]!.cure.join('\n')}\nsleep 60`);
  expect((await shell.runScript('why')).stdout).toMatch(/^No fault found/);
});
