import { expect, it } from 'vitest';
import { type Deletions, keepDeletion } from '../../../src/sim/kernel/deletions.ts';

function note(deletions: Deletions, plural: string, name: string, { uid = name, user = 'ana', begins = true } = {}) {
  const type = { group: '', kind: plural, plural, singular: plural, shortNames: [] };
  const object = { type, namespace: 'default', name, uid, owners: [], node: '', disruption: '' };
  const request = { method: 'DELETE', path: '', user, userAgent: '', pod: undefined, finalizers: [] };
  keepDeletion(
    deletions,
    undefined,
    { object, request, begins, ends: !begins },
    { ...request, at: 0, isExternal: false },
  );
}

const all = (deletions: Deletions) => [...deletions.values()].flatMap((ofKind) => [...ofKind.values()]);

it('a flood of pods displaces only older pods', () => {
  const deletions: Deletions = new Map();
  note(deletions, 'secrets', 'creds');
  for (let index = 0; index < 1_000; index++) note(deletions, 'pods', `web-${index}`);
  const names = all(deletions).map(({ object }) => object.name);
  expect([names.length, names[0], names[1], names.at(-1)]).toEqual([301, 'creds', 'web-700', 'web-999']);
});

it('the number of kinds is bounded', () => {
  const deletions: Deletions = new Map();
  for (let index = 0; index < 1_000; index++) note(deletions, `widgets${index}`, 'one');
  expect(deletions.size).toBe(100);
});

it('the end of a deletion keeps who began it, but not who deleted an earlier namesake', () => {
  const deletions: Deletions = new Map();
  note(deletions, 'pods', 'web');
  note(deletions, 'pods', 'web', { user: 'kubelet', begins: false });
  expect(all(deletions)).toMatchObject([{ begin: { user: 'ana' }, end: { user: 'kubelet' } }]);
  note(deletions, 'pods', 'web', { uid: 'other', user: 'kubelet', begins: false });
  expect(all(deletions)).toMatchObject([{ begin: undefined }]);
});
