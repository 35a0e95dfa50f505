import { expect, test } from 'vitest';
import { broken, type Link } from '../../../../src/ui/pictures/facts/thing.ts';
import { stoppedAtWalls } from '../../../../src/ui/pictures/scene/by-owner/walls.ts';
import { byOwner, group, link, owner, pod, thing, tier } from './samples.ts';

const [one, other] = [pod('aaaaa'), pod('bbbbb')];
const service = thing('service', 'Service', 'web');
const wall = thing('policy', 'NetworkPolicy', 'staff');

function endsWith(state: Partial<Link>, policy = wall) {
  const tiers = [tier({ services: [service], wall: policy, owners: [owner('Deployment', 'web', [one, other])] })];
  const links = [{ ...link('traffic', service, one), ...state }, link('traffic', service, other)];
  const trips = [{ key: '1', way: [service.key, one.key], isAnswered: false }];
  const scene = stoppedAtWalls(byOwner([group(tiers)], { links, trips }));
  return { links: scene.links.map(({ to }) => to), trip: scene.trips[0]?.way.at(-1) };
}

const blocked = { ...broken('blocked'), isFiltered: true };
const atPods = { links: [one.key, other.key], trip: one.key };

test('a blocked request ends at the wall, and no wire leads on to the pods', () => {
  expect(endsWith(blocked)).toEqual({ links: [wall.key], trip: wall.key });
});

test('the wall is not blamed for another failure, nor if it is not enforced or the cause is secret', () => {
  expect(endsWith(broken('refused'))).toEqual(atPods);
  expect(endsWith(blocked, { ...wall, health: 'warning' })).toEqual(atPods);
  expect(endsWith({ ...blocked, health: 'unrevealed' })).toEqual(atPods);
});

test('a wall that admits one visitor and stops another has both ways, and names only the one that it stops', () => {
  const tiers = [tier({ services: [service], wall, owners: [owner('Deployment', 'web', [one])] })];
  const links = [
    { ...link('traffic', service, one), senders: ['till'] },
    { ...link('traffic', service, one), ...blocked, senders: ['guest'] },
  ];
  const trips = ['till', 'guest'].map((key) => ({ key, way: [key, service.key, one.key], isAnswered: false }));
  const scene = stoppedAtWalls(byOwner([group(tiers)], { links, trips }));
  expect(scene.links.map(({ senders, to }) => [to, senders])).toEqual([
    [one.key, undefined],
    [wall.key, ['guest']],
  ]);
  expect(scene.trips.map(({ way }) => way.at(-1))).toEqual([one.key, wall.key]);
});
