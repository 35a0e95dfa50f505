import { describe, expect, it } from 'vitest';
import type { Endpoint, EndpointSlice, Node, Service } from '../../../../../src/sim/k8s/api/types.ts';
import { arrangeSlices, endpointKey } from '../../../../../src/sim/k8s/controllers/endpoints/endpointslice-arrange.ts';
import {
  assignZones,
  isOverloaded,
  ZONE,
  zoneShares,
} from '../../../../../src/sim/k8s/controllers/endpoints/topology-hints.ts';
import { bench } from './bench.ts';
import { labelled, node, object, type Patch, status, UNREADY } from './objects.ts';

describe('the slices of a Service, with room for three endpoints each', () => {
  const ports = [{ port: 80 }];
  const labels = { app: 'web' };
  const endpointsOf = (letters: string): Endpoint[] =>
    [...letters].map((letter) => ({
      addresses: [letter.toLowerCase()],
      conditions: { ready: letter === letter.toLowerCase() },
    }));
  const slice = (letters: string, i: number) =>
    object('EndpointSlice', `s${i}`, labelled(labels), {
      endpoints: endpointsOf(letters),
      ports: letters === '' ? [] : ports,
    }) as EndpointSlice;

  // Each letter is an endpoint, and a capital one is not ready.
  it.each<[string, string[], string, string[]]>([
    ['are left alone if nothing changed', ['ab', 'c'], 'abc', []],
    ['are created full', [], 'abcd', ['POST abc', 'POST d']],
    ['lose an endpoint', ['ab', 'c'], 'ac', ['PUT s0 a']],
    ['follow a change of readiness', ['aB', 'c'], 'abc', ['PUT s0 ab']],
    ['are deleted when empty', ['ab', 'c'], 'ab', ['DELETE s1']],
    ['take a new endpoint where it fits best', ['a', 'bc', 'def', 'g'], 'abcdefgx', ['PUT s1 bcx']],
    ['prefer a slice that changes anyway', ['ab', 'cd'], 'abcx', ['PUT s1 cx']],
    ['fill the fullest of those first', ['ab', 'cde'], 'acdx', ['PUT s1 cdx', 'PUT s0 a']],
    ['do not spread new endpoints over slices', ['ab', 'cd'], 'abcdxy', ['POST xy']],
    ['are reused rather than deleted and created', ['a'], 'x', ['PUT s0 x']],
    ['start with a placeholder', [], '', ['POST']],
    ['keep the placeholder', [''], '', []],
    ['end as one placeholder', ['a', 'b'], '', ['PUT s0', 'DELETE s1']],
    ['turn the last one into a placeholder', ['a'], '', ['PUT s0']],
  ])('%s', (_, before, wanted, expected) => {
    const owner = {
      object: object('Service', 'web') as Service,
      labels,
      addressType: 'IPv4',
      maxEndpoints: 3,
      triggerTime: '',
    };
    const endpoints = new Map(endpointsOf(wanted).map((endpoint) => [endpointKey(endpoint), endpoint]));
    const writes = arrangeSlices(owner, before.map(slice), wanted === '' ? [] : [{ ports, endpoints }]);
    const described = writes.map(({ request: { method, path, body } }) => {
      const letters = (body as EndpointSlice | undefined)?.endpoints?.map(({ addresses }) => addresses[0]).join('');
      return [method, /s\d$/.exec(path)?.[0], letters].filter(Boolean).join(' ');
    });
    expect(described).toEqual(expected);
  });
});

it('only changes of pods wait for the batch period, and those of slices for at least as long', () => {
  const controller = bench('endpointslice', [], { flags: ['--endpointslice-updates-batch-period=5s'] });
  expect(
    (['pods', 'endpointslices', 'services', 'nodes'] as const).map((resource) => controller.delayMs(resource)),
  ).toEqual([5_000, 5_000, 0, 0]);
});

describe('topology hints', () => {
  const worker = (zone: string | undefined, cpu: string, ...patches: Patch[]) =>
    node('n', labelled({ [ZONE]: zone }), status({ allocatable: { cpu } }), ...patches) as Node;
  const both = [worker('a', '1'), worker('b', '3')];
  const halves = new Map([
    ['a', 0.5],
    ['b', 0.5],
  ]);

  it.each<[string, Node[], object]>([
    ['by CPU', both, { a: 0.25, b: 0.75 }],
    [
      'among ready workers',
      [...both, worker('a', '4', UNREADY), worker('c', '4', labelled({ 'node-role.kubernetes.io/control-plane': '' }))],
      { a: 0.25, b: 0.75 },
    ],
    ['not with one zone', [worker('a', '1')], {}],
    ['not if a node has no zone', [...both, worker(undefined, '1')], {}],
    ['not if a node has no CPU', [...both, worker('a', '0')], {}],
  ])('share the traffic %s', (_, nodes, shares) => {
    expect(Object.fromEntries(zoneShares(nodes))).toEqual(shares);
  });

  it.each([
    ['ab', 'ab'],
    ['aaab', 'baab'],
    ['a', 'Insufficient number of endpoints'],
    ['aab', 'Unable to allocate minimum'],
    ['a-', 'do not have a zone'],
  ])('for endpoints in the zones %s are: %s', (zones, expected) => {
    const endpoints = [...zones].map(
      (zone): Endpoint => ({ addresses: [], conditions: { ready: true }, ...(zone !== '-' && { zone }) }),
    );
    const assigned = assignZones([...endpoints, { addresses: [], zone: 'a' }], halves);
    expect(typeof assigned === 'string' ? assigned : [...assigned.values()].join('')).toEqual(
      expected.includes(' ') ? expect.stringContaining(expected) : expected,
    );
  });

  it('are computed again if a zone has too few endpoints, or the zones are no longer known', () => {
    const counts = (a: number, b: number) =>
      new Map([
        ['a', a],
        ['b', b],
      ]);
    expect([
      isOverloaded(counts(2, 2), halves),
      isOverloaded(counts(3, 1), halves),
      isOverloaded(counts(2, 2), new Map()),
    ]).toEqual([false, true, true]);
  });
});
