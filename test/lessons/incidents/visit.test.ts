/** What visitors and the team notice of a system, and where the trouble shows first. */
import { expect, test } from 'vitest';
import { hopNow } from '../../../src/lessons/incidents/hop.ts';
import type { Fence, Hop, Symptom, System } from '../../../src/lessons/incidents/incident.ts';
import { judgeService } from '../../../src/lessons/incidents/judge/service.ts';
import { openFence, symptomIn } from '../../../src/lessons/incidents/visit.ts';
import { both } from '../../support/both-languages.ts';
import { cause, draftIn, journey, kiosk, kioskAfter, STOP_API } from './kiosk.ts';

const home = journey('/');
const form = (path: string) => journey(path, { send: 'flower=rose' });
const page = (path: string) => both(`the page ${path}`);
const patch = (spec: string) => `kubectl patch deploy app -p 'spec: {template: {spec: ${spec}}}'; sleep 3`;
const answer = (error: string): Hop => ({ kind: 'answer', at: 'app', error: expect.stringContaining(error) });
const pods = (state: 'missing' | 'pending' | 'unready'): Hop => ({ kind: 'pods', at: 'app', state });
const hangs = ['release: The last release of app has not finished.'];
const openDoor = { ...both('Nobody enters'), path: '/', pods: '', port: 0 };
/** Two forms are sent at once, and share one CPU. */
const twoAnswersMs = expect.closeTo(2_200, -3);
const STRANGER = 'kubectl run weeds --image=registry.example/app:other -l app=app; sleep 8';

test.each<[string, string, Partial<System>, Symptom | undefined, Hop | undefined, string[]]>([
  ['a healthy system', '', {}, undefined, undefined, []],
  [
    'a missing page',
    '',
    { journeys: [home, journey('/missing')] },
    { kind: 'not-found', status: 404, of: page('/missing'), works: page('/') },
    answer('404'),
    ['visitors: The page /missing answers HTTP 404.'],
  ],
  [
    'an error',
    '',
    { journeys: [journey('/broken'), home] },
    { kind: 'error', status: 500, of: page('/broken') },
    answer('500'),
    ['visitors: The page /broken answers HTTP 500.'],
  ],
  [
    'a form that fails beside a page',
    '',
    { journeys: [home, form('/busy')] },
    { kind: 'write', status: 503, of: page('/busy'), works: page('/') },
    answer('503'),
    ['visitors: The page /busy answers HTTP 503.'],
  ],
  [
    'a form that fails first',
    '',
    { journeys: [form('/late')] },
    { kind: 'timeout', status: 504, of: page('/late') },
    answer('504'),
    ['visitors: The page /late answers HTTP 504.'],
  ],
  [
    'another text',
    '',
    { journeys: [journey('/', { says: 'lilies' })] },
    { kind: 'wrong-page', of: page('/') },
    { kind: 'content', at: 'app' },
    ['visitors: The page / shows something else.'],
  ],
  [
    'lost data',
    '',
    { journeys: [journey('/', { says: 'lilies', isOldData: true })] },
    { kind: 'data', of: page('/') },
    { kind: 'content', at: 'app' },
    ['data: The page / lacks the old entries.'],
  ],
  [
    'a stranger behind the Service',
    STRANGER,
    {},
    { kind: 'sometimes', of: page('/') },
    { kind: 'content', at: 'weeds' },
    ['visitors: The page / sometimes fails.'],
  ],
  [
    'a Service without pods',
    `${cause('').breaks}; sleep 2`,
    {},
    { kind: 'gateway', status: 502, of: page('/') },
    { kind: 'call', at: 'gate', to: expect.stringMatching(/:8080$/), error: 'connection refused' },
    ['visitors: The page / answers HTTP 502.'],
  ],
  [
    'a door at the wrong port',
    `kubectl patch service gate -p 'spec: {ports: [{port: 80, targetPort: 81}]}'; sleep 2`,
    {},
    { kind: 'refused', of: page('/') },
    { kind: 'call', at: '', to: '', error: 'connection refused' },
    ['visitors: The page / is refused.'],
  ],
  [
    'a slow application',
    'kubectl set image deploy app app=registry.example/app:slow; sleep 12',
    { journeys: [form('/')] },
    { kind: 'slow', of: page('/') },
    { kind: 'slow', at: 'app', totalMs: twoAnswersMs, ownMs: twoAnswersMs },
    ['visitors: The page / takes more than a second.'],
  ],
  [
    'an open fence',
    '',
    { fences: [...kiosk.fences, openDoor] },
    { kind: 'open', of: both('Nobody enters') },
    { kind: 'fence', at: '', fence: both('Nobody enters') },
    ['fences: This no longer holds: Nobody enters.'],
  ],
  ['pods that get no node', patch('{nodeSelector: {disk: none}}'), {}, { kind: 'release' }, pods('pending'), hangs],
  [
    'pods that are not Ready',
    patch('{readinessGates: [{conditionType: later}]}'),
    {},
    { kind: 'release' },
    pods('unready'),
    hangs,
  ],
  ['pods that are refused', patch('{serviceAccountName: nobody}'), {}, { kind: 'release' }, pods('missing'), hangs],
  [
    'a stopped API server',
    STOP_API,
    {},
    { kind: 'kubectl' },
    { kind: 'api', at: '' },
    ['release: kubectl cannot change anything.'],
  ],
])('the symptom, its place and the failed checks of %s', async (_, script, system, symptom, hop, failures) => {
  const [world, draft] = [await kioskAfter(script), draftIn(system)];
  const seen = await symptomIn(world.fork(), draft);
  expect(seen && { ...seen, journey: undefined }).toEqual(symptom);
  expect(await hopNow(world, draft, undefined)).toEqual(hop);
  const failed = await judgeService(world, draft, undefined);
  expect(failed.map(({ check, detail }) => `${check}: ${detail.en}`)).toEqual(failures);
});

test.each([
  ['app=app', 8080, true],
  ['app=app', 81, false],
  ['app=nobody', 8080, false],
])('the door can connect to the pods %s at port %i: %s', async (labels, port, isOpen) => {
  const fence: Fence = { ...both('rule'), path: '', pods: labels, port };
  expect(await openFence(await kioskAfter(), { ...kiosk, fences: [fence] })).toBe(isOpen ? fence : undefined);
});

const alerting = (measure: string) =>
  cause('disk', { alert: { ...both('It is {value} % full.'), name: 'Full', measure, above: 80 } });

test.each([
  ['echo used 80.26 of 100', 'It is 80.3 % full.'],
  ['echo 80', undefined],
  ['echo nothing', undefined],
])('an alert above 80 that measures with `%s` says %s', async (measure, sentence) => {
  const [world, draft] = [await kioskAfter(), draftIn({}, [cause('other'), alerting(measure)])];
  const alert = sentence && { ...both(sentence), name: 'Full', measure, above: 80, value: 80.26 };
  expect(await symptomIn(world.fork(), draft)).toEqual(alert && { kind: 'alert', alert });
  expect(await hopNow(world, draft, undefined)).toEqual(alert && { kind: 'alert', measure, at: '' });
  const failures = await judgeService(world, draft, undefined);
  expect(failures.map(({ detail }) => detail.en)).toEqual(alert ? [`The alert Full fires: ${sentence}`] : []);
});

test('an alert is the ticket also when visitors suffer, but the judge names only their trouble', async () => {
  const draft = draftIn(
    { journeys: [journey('/broken')], roles: { ...kiosk.roles, prometheus: ['http://kiosk.example'] } },
    [alerting('echo 99')],
  );
  const symptom = await symptomIn(await kioskAfter(), draft);
  expect([symptom?.kind, symptom?.alert?.value, symptom?.alert?.prometheus]).toEqual(['error', 99, undefined]);
  expect(await judgeService(await kioskAfter(), draft, undefined)).toMatchObject([
    { detail: { en: expect.stringContaining('500') } },
  ]);
});
