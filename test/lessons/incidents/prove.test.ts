/** The proofs of an incident and of a system. */
import { expect, test } from 'vitest';
import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import type { Catalogue, Cause } from '../../../src/lessons/incidents/incident.ts';
import { proveDraft, setUpIncident } from '../../../src/lessons/incidents/prove.ts';
import { proveHarmlessForms } from '../../../src/lessons/incidents/prove-harmless.ts';
import { proveSystem } from '../../../src/lessons/incidents/system-proof/prove-system.ts';
import { traceSetUp } from '../../../src/lessons/incidents/system-proof/trace-set-up.ts';
import { runIncidentTrial } from '../../../src/lessons/incidents/verify.ts';
import { blindCureOf } from '../../../src/lessons/incidents/wrong-repairs/blind.ts';
import { proveHarmfulRepairs } from '../../../src/lessons/incidents/wrong-repairs/harmful.ts';
import { both } from '../../support/both-languages.ts';
import { cause, incidentWith, innocent, journey, kiosk, kioskAfter, run } from './kiosk.ts';

const plan = { seed: 1, level: 1 };
const alert = { ...both('Full.'), name: 'Full', measure: 'echo 2', above: 1 };

test.each<[string, Partial<Cause>[]]>([
  ['nobody notices it', [{ breaks: 'true' }]],
  ['a cause undoes a harmless change', [{ breaks: 'kubectl delete configmap prices' }]],
  ['nobody notices cause-1 alone', [{}, { breaks: 'true' }]],
  ['it ends by itself', [{ breaks: 'kubectl delete pods -l app=app --wait=false', waitSeconds: 0 }]],
  ['it does not get worse', [{ breaks: 'true', alert }]],
  ['the cure fails: false', [{ cure: ['false'] }]],
])('a draft is refused because %s', async (reason, causes) => {
  const draft = incidentWith(
    causes.map((fields, index) => cause(`cause-${index}`, fields)),
    { innocent: [innocent] },
  );
  await expect(proveDraft(draft, plan)).rejects.toThrow(reason);
});

test('the first draft that can be played is the incident, and a seed has only a few drafts', async () => {
  const setUpWith = (...causes: Cause[]) => {
    const catalogue: Catalogue = { systems: [kiosk], causes, innocent: [], sources: {} };
    return setUpIncident(catalogue, plan, nodeFiles);
  };
  expect(await setUpWith(cause('selector'))).toMatchObject({
    incident: { plan, symptom: { status: 502 } },
    refused: [],
  });
  await expect(setUpWith()).rejects.toThrow('no cause of this area');
  await expect(setUpWith(cause('failing', { breaks: 'false' }))).rejects.toThrow(
    'try another seed. The last one: kiosk, failing: ',
  );
});

test('verify proves a cause with its look, and tries the harmful repairs that follow from it', async () => {
  const draft = incidentWith([cause('selector', { shortCuts: { pinnedNode: 'right' } })]);
  const { checks, facts } = await runIncidentTrial({ plan, draft, harmful: 'fails' });
  expect(checks.map(({ name, ok, warning }) => `${name}: ${warning ?? ok}`)).toEqual([
    'proved within 3 draws: true',
    'nothing crashes: true',
    'look shows the cause, and only then: true',
    'harmful repair noProbe is refused: true',
    'harmful repair allRights is refused: true',
    'harmful repair unsaved is refused: true',
  ]);
  expect(facts).toEqual({ system: 'kiosk', causes: ['selector'], symptom: 'gateway', draws: 1 });
});

test('verify reports a draft that is refused as one failed check', async () => {
  expect(await runIncidentTrial({ plan, draft: incidentWith([cause('quiet', { breaks: 'true' })]) })).toEqual({
    checks: [{ name: 'proved in kiosk', seed: 1, lang: '', ok: false, detail: 'nobody notices it' }],
  });
});

test.each([
  ['true', 'typo', true, { ok: true, detail: '' }],
  ['true', 'app=app', true, { ok: false, detail: expect.stringContaining('its look prints "app=app"') }],
  [
    `${cause('').breaks}; sleep 2`,
    'typo',
    true,
    { ok: false, detail: expect.stringContaining('it has the symptom gateway') },
  ],
  ['false', 'typo', false, { ok: true, warning: expect.stringContaining('fails') }],
])('the harmless form `%s` of a cause that shows %s, strict: %s', async (harmless, shows, isStrict, result) => {
  const draft = incidentWith([cause('selector', { harmless, shows, log: both('renamed') })]);
  expect(await proveHarmlessForms(draft, isStrict)).toMatchObject([result]);
});

test('an incident that an undo of all rollouts solves has a blind cure', async () => {
  const breaks = 'kubectl set image deploy app app=nowhere';
  const draft = incidentWith([cause('image', { breaks })]);
  const world = await kioskAfter(`kubectl create quota roomy --hard=pods=9; ${breaks}; sleep 2`);
  expect(await blindCureOf(world, draft, undefined)).toBe('undo all');
});

test.each([
  [
    'true\nls /nowhere\ntrue',
    true,
    [
      {
        field: 'before',
        line: 2,
        message: expect.stringMatching(/^`ls \/nowhere` fails with status 2: ls: [^@]*directory$/),
      },
    ],
  ],
  ['echo noise >&2\nfalse', true, [{ field: 'before', line: 2, message: '`false` fails with status 1' }]],
  ['true\nexit', false, [{ field: 'before', line: 2, message: '`exit` ends the set-up' }]],
  ['true\nfi', false, [{ field: 'before', line: 2, message: expect.stringContaining('bash: syntax error') }]],
])('the lines of a set-up that fail: %j', async (before, isFinished, failed) => {
  const manifests = '{ apiVersion: v1, kind: ConfigMap, metadata: { name: second } }';
  const system = { ...kiosk, namespace: 'second', before, manifests };
  expect(await traceSetUp(await kioskAfter(), system)).toMatchObject({ failed, isFinished });
});

const source = Object.fromEntries(
  ['cluster', 'manifests', 'journeys.1', 'roles.door'].map((field) => [
    field,
    { file: 'mine.yaml', line: 100, field, isBlock: field === 'manifests' },
  ]),
);

test.each([
  ['its cluster', { cluster: 'nowhere' }, [/mine.yaml:100.*there is no cluster 'nowhere'/]],
  [
    'a journey',
    { journeys: [journey('/'), journey('/', { says: 'lilies' })] },
    [/journeys.1.*kiosk.example\/ must say "lilies", but gives: roses and tulips$/],
  ],
  [
    'an object, which is its door',
    { released: ['gone'], manifests: kiosk.manifests.replace('port: 80 }', 'port: 0 }') },
    [/mine.yaml:118.*"gate" is invalid/, /roles.door/],
  ],
])('the proof of a system names the place of a mistake in %s', async (_, fields, problems) => {
  const proof = await proveSystem({ ...kiosk, ...fields }, source);
  expect(proof).toEqual({ problems: problems.map((each) => expect.stringMatching(each)), warnings: [] });
});

test('harmful repairs follow from the cure, and one that passes is an error or a warning', async () => {
  const file = (text: string) => `ssh node-1 'echo ${text} > /etc/note'`;
  const breaks = `kubectl create quota small --hard=pods=8; ${file('wrong')}`;
  const cure = [`kubectl patch quota small -p 'spec: {hard: {pods: 9}}'`, file('right')];
  const shortCuts = { noProbe: 'right', allRights: 'right' } as const;
  const system = { ...kiosk, roles: { ...kiosk.roles, store: ['gate'] } };
  const draft = incidentWith([cause('quota', { subject: 'Deployment/kiosk/app', breaks, cure, shortCuts })], {
    system,
  });
  const start = await kioskAfter(breaks);
  const cured = start.fork();
  await run(cured, cure.join('\n'));
  const resultsOf = async (isStrict: boolean) =>
    (await proveHarmfulRepairs(draft, start, cured, isStrict, undefined)).map(
      ({ name, ok, warning }) => `${name.split(' ')[2]} ${warning ? 'warns' : ok}`,
    );
  expect(await resultsOf(true)).toEqual(['newGuard false', 'pinnedNode true', 'pinnedAddress true', 'unsaved false']);
  expect(await resultsOf(false)).toEqual(['newGuard warns', 'pinnedNode true', 'pinnedAddress true', 'unsaved warns']);
});
