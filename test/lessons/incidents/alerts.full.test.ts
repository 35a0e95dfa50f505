/** Tickets that are alerts. */
import { expect, test } from 'vitest';
import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import { openCatalogue } from '../../../src/lessons/incidents/catalogue.ts';
import { draftOfCause } from '../../../src/lessons/incidents/draft.ts';
import type { Cause } from '../../../src/lessons/incidents/incident.ts';
import { proveDraft, setUpDraft } from '../../../src/lessons/incidents/prove.ts';
import { ticketOf } from '../../../src/lessons/incidents/steps.ts';
import { runIn } from '../../../src/lessons/start/unseen.ts';

const all = openCatalogue(nodeFiles);
const causeOf = (id: string) => all.causes.find((cause) => cause.id === id)!;
const draftIn = (system: string, cause: Cause) =>
  draftOfCause({ ...all, systems: all.systems.filter(({ id }) => id === system) }, cause, 1)!;
const plan = { seed: 1, level: 1 };
const leak = causeOf('connection-leak');

test('an alert calls before a visitor is hurt, with the number that the learner measures too', async () => {
  const { incident, world } = await setUpDraft(draftIn('shop', leak), plan);
  const { stdout } = await runIn(world, incident.symptom.alert!.measure);
  expect(incident.symptom.kind).toBe('alert');
  expect(ticketOf(incident, 'en')).toContain(`DatabaseTooManyConnections: "db has ${stdout.trim()} connections`);
});

test('the proof refuses an alert whose measurement stands still', async () => {
  const still = { ...leak, breaks: 'true', alert: { ...leak.alert!, measure: 'echo 31' } };
  await expect(proveDraft(draftIn('shop', still), plan)).rejects.toThrow('it does not get worse');
});

test('an alert from Prometheus fires there, as the command of the ticket shows', async () => {
  const { incident, world } = await setUpDraft(draftIn('tickets', causeOf('neighbour-leaks')), plan);
  const [query = ''] = /promtool .* ALERTS/.exec(ticketOf(incident, 'es')) ?? [];
  expect((await runIn(world, query)).stdout).toContain('alertname="TraefikHighErrorRate", alertstate="firing"');
});
