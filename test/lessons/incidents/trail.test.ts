/** Which links from the symptom to a cause a command shows. */
import { expect, test } from 'vitest';
import { viewOfObjects } from '../../../src/lessons/goals/cluster-view.ts';
import type { Cause, Hop } from '../../../src/lessons/incidents/incident.ts';
import {
  afterCommand,
  harmlessCauses,
  LINKS,
  type Ran,
  type Trail,
  withGone,
} from '../../../src/lessons/incidents/trail.ts';
import { both } from '../../support/both-languages.ts';
import { cause, incidentWith, kiosk } from './kiosk.ts';

const START: Trail = { beganAtUs: 0, commands: 0, seen: {}, gone: [] };
const ownerReferences = [{ apiVersion: 'apps/v1', kind: 'Deployment', name: 'app', uid: '1' }];
const cluster = viewOfObjects([
  { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { namespace: 'kiosk', name: 'app' } },
  { apiVersion: 'v1', kind: 'Pod', metadata: { namespace: 'kiosk', name: 'app-1', ownerReferences } },
  { apiVersion: 'v1', kind: 'Pod', metadata: { namespace: 'kiosk', name: 'app-debug' } },
]);
const system = { ...kiosk, roles: { door: ['gate'], doorNamespace: ['edge'] } };

/** @param line  a command, or the path of the API that it reads. `~` stands for the system's namespace */
function ran(line: string, output = ''): Ran {
  const path = line.replace('~', '/api/v1/namespaces/kiosk');
  const inputs = path.startsWith('/') ? [{ input: { type: 'request', body: { method: 'GET', path } } }] : [];
  return { line, output, atUs: 9, inputs, cluster } as unknown as Ran;
}

function linksOf(command: Ran, fields: Partial<Cause>, hop?: Hop): string {
  const { seen } = afterCommand(START, { causes: [cause('selector', fields)], system }, command, hop);
  return LINKS.filter((_, link) => link in seen).join(' ');
}

const ALL = 'hop object evidence';
const deployment = { subject: 'Deployment/kiosk/app' };

test.each<[string, string, Partial<Cause>, string]>([
  ['~/services/app', '', {}, 'object'],
  ['~/services/gate', 'app', {}, ''],
  ['~/configmaps/app', '', {}, ''],
  ['/api/v1/namespaces/default/services/app', '', {}, ''],
  ['~/services', 'gate app', {}, 'object'],
  ['/api/v1/services', 'gate app', {}, 'object'],
  ['~/services', 'app-debug', {}, ''],
  ['/api/v1/nodes/node-1', '', { subject: 'Node/node-1' }, 'object'],
  ['/apis/example.io/v1/namespaces/kiosk/policies/app', '', { subject: 'Policy/kiosk/app' }, 'object'],
  ['~/pods/app-1', '', deployment, 'object'],
  ['~/pods/app-debug', '', deployment, ''],
  ['~/pods/app-1', '', {}, ''],
  ['ssh node-1 ls', '', { look: 'ssh node-1 cat file' }, 'object'],
  ['ssh node-2 ls', '', { look: 'ssh node-1 cat file' }, ''],
  ['cat notes', 'app=typo', {}, ALL],
  ['cat notes', '808080', { shows: '808080' }, ''],
  ['~/services/app', 'Port 8081', { shows: 'port: 8081' }, ALL],
])('%s with the output "%s", for a cause with %j, shows: %s', (line, output, fields, links) => {
  expect(linksOf(ran(line, output), fields)).toBe(links);
});

const call: Hop = { kind: 'call', at: 'app', to: 'db:5432', error: '' };

test.each<[string, Hop, boolean]>([
  ['crictl ps', { kind: 'api', at: '' }, true],
  ['curl kiosk', { kind: 'api', at: '' }, false],
  ['curl kiosk', { kind: 'fence', at: '', fence: both('') }, true],
  ['curl kiosk', { ...call, at: '' }, true],
  ['curl kiosk', call, false],
  ['~/pods', { kind: 'pods', at: 'app', state: 'missing' }, true],
  ['~/services', { kind: 'pods', at: 'app', state: 'missing' }, false],
  ['~/pods/app-1', call, true],
  ['~/pods/app-debug', call, false],
  ['~/services/db', call, true],
  ['/api/v1/namespaces/default/services/db', call, false],
  ['/api/v1/namespaces/edge/services/gate', { kind: 'content', at: 'gate' }, true],
])('%s shows where the trouble %j is: %s', (line, hop, isSeen) => {
  expect(linksOf(ran(line), { subject: 'Node/node-1' }, hop)).toBe(isSeen ? 'hop' : '');
});

const incident = incidentWith([cause('first'), cause('second'), cause('third')]);

test('the place of the trouble belongs to the first cause that still harms, and a link keeps its first time', () => {
  const trail = { ...START, gone: ['first'], workedAround: ['first', 'second'], seen: { 0: 1 } };
  const once = afterCommand(trail, incident, ran('kubectl'), { kind: 'api', at: '' });
  expect(harmlessCauses(trail)).toEqual(['first', 'second']);
  expect(afterCommand(once, incident, { ...ran('kubectl'), atUs: 20 }, { kind: 'api', at: '' })).toEqual({
    ...trail,
    commands: 2,
    seen: { 0: 1, 6: 9 },
  });
});

test('a repaired cause counts as found', () => {
  expect(withGone({ ...START, seen: { 4: 1 } }, incident, ['second'], 9)).toEqual({
    ...START,
    gone: ['second'],
    seen: { 3: 9, 4: 1, 5: 9 },
  });
});
