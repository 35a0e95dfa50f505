import { expect, test } from 'vitest';
import { emptyPlace } from '../../../../src/ui/pictures/facts/thing.ts';
import { plannedLinksOf } from '../../../../src/ui/pictures/scene/by-owner/planned-links.ts';
import { group, owner, thing, tier, visitor } from './samples.ts';

const PARTS = ['Ingress', 'Service', 'Deployment', 'ConfigMap'];

function planWith(built: readonly string[], further: object = {}) {
  const state = (kind: string) => (built.includes(kind) ? {} : emptyPlace('not there yet'));
  const parts = tier({
    services: [thing('service', 'Service', 'a', [], state('Service'))],
    owners: [{ ...owner('Deployment', 'a', []), ...state('Deployment') }],
    sources: [thing('setting', 'ConfigMap', 'a', [], state('ConfigMap'))],
  });
  const entrance = [thing('route', 'Ingress', 'a', [], state('Ingress'))];
  const plan = group([parts], { visitors: [visitor([])], entrance, ...further });
  const things = [...plan.visitors, ...plan.entrance, ...parts.services, ...parts.owners, ...parts.sources];
  const kindOf = (key: string) => things.find((each) => each.key === key)?.kind;
  return plannedLinksOf(plan).map(({ from, to }) => `${kindOf(from)} → ${kindOf(to)}`);
}

test('a plan joins its places, until both ends of a link exist', () => {
  expect(planWith([])).toEqual([
    'Pod → Ingress',
    'Ingress → Service',
    'Service → Deployment',
    'ConfigMap → Deployment',
  ]);
  expect(planWith(['Service', 'Deployment', 'ConfigMap'])).toEqual(['Pod → Ingress', 'Ingress → Service']);
  expect(planWith(PARTS)).toEqual([]);
});

test('two ways in make no plan', () => {
  expect(planWith([], { entrance: [thing('route', 'Ingress', 'a'), thing('route', 'Gateway', 'b')] })).toEqual([]);
});
