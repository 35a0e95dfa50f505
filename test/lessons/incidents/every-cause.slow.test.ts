/** The cheap half of `verify --causes`, for every cause. `.ci/run full causes` runs the whole proof. */
import { expect, test } from 'vitest';
import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import { statedSymptom } from '../../../src/lessons/exam/repairs/symptoms.ts';
import { openCatalogue } from '../../../src/lessons/incidents/catalogue.ts';
import { draftOfCause, solutionOf } from '../../../src/lessons/incidents/draft.ts';
import type { Draft } from '../../../src/lessons/incidents/incident.ts';
import { awaitService } from '../../../src/lessons/incidents/judge/service.ts';
import { runCure, setUpDraft } from '../../../src/lessons/incidents/prove.ts';
import { sweep } from '../../support/sweep.ts';

const plan = { seed: 1, level: 1 };
const catalogue = openCatalogue(nodeFiles);
const drafts = new Map(catalogue.causes.map((cause) => [cause.id, draftOfCause(catalogue, cause, plan.seed)!]));

const SAMPLE = [
  'quota-pods',
  'localhost',
  'cpu-throttled',
  'service-selector',
  'policy-label',
  'ip-forward',
  'node-loses-power',
  'api-flag',
  'claim-missing',
  'dumps-fill-volume',
  'probe-port',
];
const tested = sweep([...drafts], ([id]) => SAMPLE.includes(id));

test.each(tested)('%s breaks its system, and its cure brings service back', async (_id, draft) => {
  // It throws if there is no symptom.
  const { world, incident } = await setUpDraft(draft, plan, nodeFiles);
  const [stated, { kind, status, of }] = [statedSymptom(draft), incident.symptom];
  if (stated)
    expect(
      [stated.kind, stated.status, (stated.journey ?? stated.fence)?.en],
      'the symptom that the exam states',
    ).toEqual([kind, status, of?.en]);
  await runCure(world, solutionOf(draft));
  expect(await awaitService(world, draft, nodeFiles)).toEqual([]);
  expect(world.crashes).toEqual([]);
});

test('the sample has every area, every system and every kind of cause', () => {
  const kindsOf = ({ causes, system }: Draft) =>
    causes.flatMap(({ alert, area, develops, keeps, shortCuts, staysBroken, stopsApi }) => {
      const traits = {
        alert,
        crowd: develops?.crowd,
        develops,
        keeps: keeps?.length,
        shortCuts,
        staysBroken: staysBroken?.length,
        stopsApi,
      };
      return [area, system.id, ...Object.entries(traits).map(([name, value]) => `${name}: ${Boolean(value)}`)];
    });
  expect(new Set(SAMPLE.flatMap((id) => kindsOf(drafts.get(id)!)))).toEqual(
    new Set([...drafts.values()].flatMap(kindsOf)),
  );
});
