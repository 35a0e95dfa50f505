import { expect, test } from 'vitest';
import { allObjects } from '../../../../src/sim/cluster/copy/dump.ts';
import { createDump } from '../../../../src/sim/cluster/copy/read-dump.ts';
import { leaveOutSecrets } from '../../../../src/sim/cluster/copy/secrets.ts';
import type { KubeObject } from '../../../../src/sim/k8s/api/types.ts';
import { at } from '../../../../src/sim/lib/fields.ts';

const base64 = (text: string) => Buffer.from(text).toString('base64');
const named = (kind: string, name: string, rest: object, apiVersion = 'v1') =>
  ({ apiVersion, kind, metadata: { name, namespace: 'shop' }, ...rest }) as KubeObject;

function copyOf(key: string, value: string, other: KubeObject, keepsValues = false) {
  const secret = named('Secret', 'db', { data: { [key]: base64(value) } });
  const dump = createDump({ objects: [secret, named('ConfigMap', 'postgres', {}), other], skipped: [] });
  leaveOutSecrets(dump, keepsValues);
  const object = allObjects(dump).find(({ metadata }) => metadata.name === other.metadata.name);
  return { object, notes: [...(dump.notes.get('repeatedSecrets') ?? [])] };
}

test.each([
  ['pw', 'SECRET_DUMMY_1', 'postgres://app:SECRET_DUMMY_1@db/x', 'postgres://app:left-out@db/x'],
  ['pw', 'SECRET_DUMMY_1\n', 'xSECRET_DUMMY_1x SECRET_DUMMY_1', 'xleft-outx left-out'],
  ['pw', 'p@ss/"word', 'app:p%40ss%2F%22word@db {"a":"p@ss/\\"word"}', 'app:left-out@db {"a":"left-out"}'],
  ['pw', 'hunter2', `hunter2 hunter22 ${base64('hunter2')}`, 'left-out hunter22 left-out'],
  ['url', 'mysql://app:DUMMY_2@db', 'DUMMY_2', 'left-out'],
  ['app.env', 'HOST=db.shop\nDB_PASSWORD="DUMMY_3"\n', 'db.shop DUMMY_3', 'db.shop left-out'],
  ['password', '1234', '1234', 'left-out'],
  ['port', '5432', '5432', '5432'],
  ['tls', 'true', 'true', 'true'],
  ['user', 'postgres', 'postgres://db', 'postgres://db'],
  ['pw', 'a', 'a b', 'a b'],
])('with the Secret %s=%j, a ConfigMap with %j has %j', (key, value, text, expected) => {
  const { notes, object } = copyOf(key, value, named('ConfigMap', 'app', { data: { text } }));
  expect(at(object, 'data', 'text')).toBe(expected);
  expect(notes).toEqual(text === expected ? [] : ['ConfigMap shop/app']);
});

const container = { name: 'c', image: 'nginx', args: ['--pw=DUMMY_4'], env: [{ name: 'PW', value: 'DUMMY_4' }] };

test.each([
  named('Pod', 'app', { spec: { containers: [container] } }),
  named('ConfigMap', 'app', { binaryData: { a: base64('pw=DUMMY_4') } }),
  named('Secret', 'app', { metadata: { name: 'app', annotations: { note: 'DUMMY_4' } } }),
  named('Database', 'app', { spec: { users: [{ login: 'DUMMY_4' }] } }, 'example.com/v1'),
])('a $kind loses the value, unless the values of Secrets are kept', (other) => {
  const value = new RegExp(`DUMMY_4|${base64('pw=DUMMY_4')}`);
  expect(JSON.stringify(copyOf('pw', 'DUMMY_4', other).object)).not.toMatch(value);
  expect(JSON.stringify(copyOf('pw', 'DUMMY_4', other, true).object)).toMatch(value);
});

test('an address that a Secret has too stays where the cluster needs it', () => {
  const service = named('Service', 'app', { spec: { clusterIP: '10.96.0.77', ports: [{ port: 80 }] } });
  expect(at(copyOf('host', '10.96.0.77', service).object, 'spec', 'clusterIP')).toBe('10.96.0.77');
});
