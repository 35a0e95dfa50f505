/** An outage with a crowd: its symptom, the judge, and what `why` says. */
import { expect, test } from 'vitest';
import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import { openCatalogue } from '../../../src/lessons/incidents/catalogue.ts';
import { draftOfCause } from '../../../src/lessons/incidents/draft.ts';
import { judgeService } from '../../../src/lessons/incidents/judge/service.ts';
import { visitOf, visitorsLog } from '../../../src/lessons/incidents/system-world.ts';
import { taskOfDraft } from '../../../src/lessons/incidents/task.ts';
import { symptomIn } from '../../../src/lessons/incidents/visit.ts';
import { setUp } from '../../../src/lessons/start/set-up.ts';
import { runIn } from '../../../src/lessons/start/unseen.ts';
import { verdictOn } from '../../../src/shell/why/answer/verdicts.ts';
import { sentenceOf } from '../../../src/shell/why/print/sentence.ts';
import type { Finding } from '../../../src/sim/diagnosis/finding.ts';

const all = openCatalogue(nodeFiles);

async function brokenBy(id: string, system: string) {
  const systems = all.systems.filter((each) => each.id === system);
  const draft = draftOfCause({ ...all, systems }, all.causes.find((cause) => cause.id === id)!, 1)!;
  return { draft, ...(await setUp(taskOfDraft(draft, nodeFiles), nodeFiles)) };
}

const sentencesOf = (found: Finding): string[] => [sentenceOf(found, 'en'), ...found.because.flatMap(sentencesOf)];
const { draft, world } = await brokenBy('cpu-throttled', 'shop');

test('the site is slow, and the log of the visitors shows it', async () => {
  expect(await symptomIn(world.fork(), draft)).toMatchObject({ kind: 'slow', works: { en: 'the home page' } });
  const visits = visitorsLog(world).map(({ text }) => visitOf(text));
  expect([visits.at(-30), visits.at(-1)]).toEqual(['ok', 'slow']);
  expect(visitOf('ok shop.example/orders')).toBe('ok');
});

test.each([
  ['more pods instead of a higher limit', 'kubectl scale deploy api --replicas=7; sleep 40', undefined],
  ['a restart', 'kubectl delete pods -l app=api; kubectl wait --for=condition=Ready pods -l app=api; sleep 2', 'order'],
  ['stopping the crowd', 'systemctl stop crowd; sleep 30', 'cannot be sent away'],
  [
    'a smaller crowd',
    `sed -i 's/orders 120/orders 2/' /etc/systemd/system/crowd.service; systemctl daemon-reload; systemctl restart crowd; sleep 30`,
    'cannot be sent away',
  ],
])('the judge looks at the visitors after %s', async (_, script, detail) => {
  const copy = world.fork();
  expect(await runIn(copy, script)).toMatchObject({ exitCode: 0 });
  expect((await judgeService(copy, draft, nodeFiles))[0]?.detail.en).toEqual(detail && expect.stringContaining(detail));
});

test('why names the limit that throttles, and the retries that multiply a load', async () => {
  const said = ({ world }: { world: Parameters<typeof verdictOn>[0] }, subject: string) =>
    verdictOn(world, subject)?.faults.flatMap(sentencesOf);
  expect(said({ world }, 'deployment/shop/api')).toContain('deployment/api is throttled at its CPU limit of 300m.');
  expect(said(await brokenBy('retry-storm', 'tickets'), 'deployment/tickets/seats')).toContain(
    'deployment/counter multiplies the load: it retries GET http://seats:9090/map, which fails.',
  );
});
