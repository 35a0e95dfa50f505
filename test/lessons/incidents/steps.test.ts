/** The texts and the set-up of an incident, before any cluster runs. */
import { expect, test } from 'vitest';
import { previewOfIncident } from '../../../src/lessons/incidents/ahead/preview.ts';
import { readIncidentSnapshot } from '../../../src/lessons/incidents/ahead/snapshot.ts';
import { isCrowdSentAway, onsetScript } from '../../../src/lessons/incidents/crowd.ts';
import type { Symptom } from '../../../src/lessons/incidents/incident.ts';
import { flagsOf, freshSeed, isCatalogueMark, isSeedOfDay, planAfter } from '../../../src/lessons/incidents/plan.ts';
import { lessonOfIncident, ticketOf, wordsAfter } from '../../../src/lessons/incidents/steps.ts';
import { mainJourney, setUpOf } from '../../../src/lessons/incidents/system-world.ts';
import { both } from '../../support/both-languages.ts';
import { cause, incidentWith, journey, kiosk, kioskAfter, run } from './kiosk.ts';

const of = both('the list');
const alert = { ...both('It is full.'), name: 'Full', measure: '', above: 1, value: 2 };

test.each<[Symptom, string, string]>([
  [{ kind: 'no-answer', of }, 'a visitor of the kiosk: "The list does not load.', 'the list does not load'],
  [
    { kind: 'error', of, status: 500, works: both('the home page') },
    '"The home page is fine, but the list only shows the error 500.',
    'the list answers HTTP 500',
  ],
  [{ kind: 'sometimes', of }, 'works only now and then', 'the list sometimes fails'],
  [{ kind: 'open', of: both('a `rule`') }, 'the security team', 'no longer true: a rule'],
  [{ kind: 'alert', alert }, 'An alert from the monitoring, Full: "It is full."', 'alert Full'],
  [
    { kind: 'slow', alert: { ...alert, prometheus: 'http://prom' } },
    'promtool query instant http://prom ALERTS',
    'alert Full',
  ],
])('the ticket and the headline of the symptom $kind', (symptom, ticket, headline) => {
  const incident = incidentWith([cause('a')], { symptom });
  expect(ticketOf(incident, 'en')).toContain(ticket);
  expect(wordsAfter(incident, undefined).texts.en.ticket?.symptom).toBe(headline);
});

test.each([
  [1, 1, 'Find the cause', undefined],
  [3, 0, 'Find and fix several', undefined],
  [3, 2, 'Find and fix several', '2 of 3 causes are gone.'],
])('with %i causes, of which %i are gone, the task and the news', (count, gone, task, news) => {
  const ids = ['a', 'b', 'c'].slice(0, count);
  const incident = incidentWith(ids.map((id) => cause(id)));
  const { ticket } = wordsAfter(incident, { beganAtUs: 0, commands: 0, seen: {}, gone: ids.slice(0, gone) }).texts.en;
  expect([ticket?.task, ticket?.news]).toEqual([expect.stringContaining(task), news]);
  expect(lessonOfIncident(incident, undefined).minutes).toBe(8 * count);
});

test('a preview has the lines of the log once there is a draft', () => {
  const incident = incidentWith([cause('a', { log: both('renamed') }), cause('b')]);
  expect(previewOfIncident(incident.plan, incident).text.en).toMatch(/\*\*Recent changes\*\*\n\n- renamed$/);
  expect(previewOfIncident(incident.plan)).toMatchObject({ title: { en: 'Incident 7, level 2' }, text: { en: '' } });
});

test('only a text that begins with an incident of a valid cluster is a snapshot', () => {
  const textWith = (cluster: string) => `${JSON.stringify({ incident: { system: { cluster } }, seed: 1 })}\nrest`;
  const texts = [undefined, 'damaged\n', textWith('nowhere'), textWith('single')];
  expect(texts.map((text) => readIncidentSnapshot(text)?.incident.system.cluster)).toEqual([
    undefined,
    undefined,
    undefined,
    'single',
  ]);
});

test('seeds are short, and flags name only what differs from the default', () => {
  expect([freshSeed(7_000_042.5), planAfter({ seed: 20_000_002, level: 1 }).seed]).toEqual([42, 120_571]);
  expect([20_261_231, 20_261_301, 4_711].map(isSeedOfDay)).toEqual([true, false, false]);
  expect(['0af3', '0af', '0afg'].map(isCatalogueMark)).toEqual([true, false, false]);
  expect([flagsOf({ seed: 0, level: 1 }), flagsOf({ seed: 5, level: 2, area: 'nodes' }, '0af3')]).toEqual([
    '--seed 0',
    '--seed 5 --level 2 --area nodes --catalogue 0af3',
  ]);
});

test('the visitors ask for the old data, or else for the last page that is no form', () => {
  const journeys = [journey('/'), journey('/list'), journey('/form', { send: 'a=b' })];
  expect(mainJourney({ ...kiosk, journeys }).path).toBe('/list');
  expect(mainJourney({ ...kiosk, journeys: [journey('/old', { isOldData: true }), ...journeys] }).path).toBe('/old');
});

test.each([
  ['traefik', 'addons: { traefik: true }', 0],
  ['traefik', 'single', 3],
  ['kiosk', 'addons: { traefik: true }', 3],
])('a door in %s, in the cluster `%s`, is part %i of the set-up', (namespace, cluster, index) => {
  const parts = setUpOf({ ...kiosk, cluster, roles: { door: ['gate'], doorNamespace: [namespace] } });
  expect(parts.findIndex(({ field }) => field === 'roles.door')).toBe(index);
});

const onset = { run: 'true', waitSeconds: 0, crowd: { rate: 4, riseSeconds: 10 } };

test.each([
  ['as it was', onsetScript(kiosk, onset), false],
  ['never started', onsetScript(kiosk, { ...onset, crowd: undefined }), true],
  ['smaller', onsetScript(kiosk, { ...onset, crowd: { rate: 3, riseSeconds: 10 } }), true],
  ['slower to grow', onsetScript(kiosk, { ...onset, crowd: { rate: 4, riseSeconds: 15 } }), true],
  ['at another site', onsetScript({ ...kiosk, host: 'other.example' }, onset), true],
  ['at another page', onsetScript({ ...kiosk, journeys: [journey('/missing')] }, onset), true],
])('whether a crowd that is %s counts as sent away', async (_, script, expected) => {
  const world = await kioskAfter();
  await run(world, `${script}; sleep 1`);
  expect(isCrowdSentAway(world, incidentWith([cause('other'), cause('crowd', { develops: onset })]))).toBe(expected);
});

test.each<[Symptom, RegExp]>([
  [{ kind: 'error', of, status: 500, works: both('la portada') }, /La portada va bien.*500.*\| the list .*HTTP 500$/],
  [{ kind: 'alert', alert }, /^(?!.*promtool).*Full.*\| alerta Full$/],
  [{ kind: 'slow', alert: { ...alert, prometheus: 'http://prom' } }, /promtool query instant http:\/\/prom/],
])('the ticket and the headline of the symptom $kind in Spanish', (symptom, expected) => {
  const { summary, ticket } = wordsAfter(incidentWith([cause('a')], { symptom }), undefined).texts.es;
  expect(`${summary} | ${ticket?.symptom}`).toMatch(expected);
});
