import { describe, expect, it } from 'vitest';
import { seedReport } from '../../../../src/host/cli/commands/fuzz.ts';
import { fuzzSeed } from '../../../../src/host/dev/fuzz/fuzzer.ts';
import type { World } from '../../../../src/sim/cluster/world.ts';
import { VARIATION } from '../../../support/sweep.ts';
import {
  type Bug,
  bindsTwice,
  forgetsAddresses,
  forgetsEndpoint,
  forgetsPolicies,
  forgetsRules,
  hidesDeletions,
  losesEntries,
  neverRemovesPods,
  sharesAddress,
  usesUnseededRandomness,
} from './planted-bugs.ts';

/** Short runs, but long enough for a node to clear its disk pressure condition. */
const LIFE = { stormSeconds: 60, patienceSeconds: 400 };
/** The first seed gives one control plane, the second three. New kinds of requests or faults change what a seed does; then pick others. */
const SEEDS = [4, 1, 5];

/** Findings of the first of these seeds that has any. */
function found(seeds: readonly number[], bug?: Bug): string[] {
  for (const seed of seeds) {
    const { violations, notConverged } = fuzzSeed(seed, { onStart: bug, ...LIFE });
    const texts = [...violations.map(({ invariant, detail }) => `${invariant}: ${detail}`), ...notConverged];
    if (texts.length > 0) return texts;
  }
  return [];
}

describe('the fuzzer', { timeout: 90_000 }, () => {
  it('finds nothing in a cluster without a planted bug', () => {
    expect(found([8, 4])).toEqual([]);
  });

  it('allows two CNI networks of a node to give out the same address, until the node is rebooted', VARIATION, () => {
    const { violations, notConverged, history } = fuzzSeed(910_042);
    expect(history).toContainEqual(expect.stringMatching(/ remove-file node-2 .*10-bridge\.conflist$/));
    expect([...violations, ...notConverged]).toEqual([]);
  });

  it('sees a restart count survive reboots that come before the container has started again', VARIATION, () => {
    const works = [
      'create deployment',
      'create daemonset',
      'create service',
      'delete pod',
      'scale',
      'create policy',
    ] as const;
    const only = { works, faults: ['remove-file', 'power'] } as const;
    const { violations, notConverged } = fuzzSeed(42, { only, stormSeconds: 90 });
    expect([...violations, ...notConverged]).toEqual([]);
  });

  it(
    'restarts an API server after renewing its certificate for the kubelets, which it reads only at its start',
    VARIATION,
    () => {
      const worlds: World[] = [];
      const only = { works: ['scale'], faults: ['expire-certificate'] } as const;
      const { violations } = fuzzSeed(12, { only, stormSeconds: 60, onStart: (world) => worlds.push(world) });
      const inputs = worlds.flatMap((world) => world.inputs.map(({ input }) => JSON.stringify(input)));
      const renewal = inputs.findLastIndex((input) => input.includes('apiserver-kubelet-client.crt'));
      expect(inputs[renewal + 1]).toMatch(/kube-apiserver.*SIGKILL/);
      expect(violations).toEqual([]);
    },
  );

  it("sees the kubelet replace a pod's address in its status, instead of adding the new one", VARIATION, () => {
    const creates = ['create pod', 'create deployment', 'create service', 'create job'] as const;
    const works = [...creates, 'resize', 'resize', 'resize', 'change image', 'change image', 'delete pod'] as const;
    expect(fuzzSeed(106, { only: { works, faults: ['kill'] }, stormSeconds: 100 }).violations).toEqual([]);
  });

  it('boots a cloud whose nodes register in another order than that of their names', VARIATION, () => {
    expect(fuzzSeed(930_023, { stormSeconds: 0 }).notConverged).toEqual([]);
  });

  it('sees a volume move to another node after its pod was deleted before the mount', VARIATION, () => {
    expect(fuzzSeed(940_033, { patienceSeconds: 400 }).notConverged).toEqual([]);
  });

  it.each<[string, Bug, RegExp]>([
    ['an API server that binds a pod twice', bindsTwice, /^K4: .* moved from /],
    ['a CNI plugin that assigns one address to two pods', forgetsAddresses, /^K6: .* both have IP /],
    ['an etcd leader whose entries arrive empty', losesEntries, /^E5: /],
    ['a controller that forgets an endpoint of a Service', forgetsEndpoint, /K14: Service .* should have endpoints /],
    ['an API server that omits deletions from watches', hidesDeletions, /^K3: .* still sees .*, which is gone/],
    ['a kubelet that never confirms a deletion', neverRemovesPods, /^L8: .* is still being deleted/],
    ['a kube-proxy that writes no rules for a Service', forgetsRules, /K15: /],
  ])('finds %s', VARIATION, (_, bug, invariant) => {
    expect(found(SEEDS, bug)).toContainEqual(expect.stringMatching(invariant));
  });

  it('finds a cloud that gives an address to two load balancers, and reports the requests that led to it', () => {
    const only = { works: ['create service', 'delete service'], faults: [] } as const;
    const report = seedReport(fuzzSeed(31, { onStart: sharesAddress, only, stormSeconds: 30 })).split('\n');
    expect(report).toContainEqual(expect.stringMatching(/^ {2}[\d.]+ s {2}create service: POST .*LoadBalancer/));
    expect(report.slice(-3)).toEqual([
      expect.stringMatching(/^ {2}K6 at [\d.]+ s: \w+ and \w+ both have IP 192\.168\.56\.200$/),
      '  to reproduce: k8s-descompuesto fuzz --seeds 31..31',
      '',
    ]);
  });

  it('finds a network plugin that does not enforce policies', VARIATION, () => {
    const only = { works: ['create deployment', 'create policy'], faults: [] } as const;
    const { notConverged } = fuzzSeed(26, { onStart: forgetsPolicies, only, stormSeconds: 20, patienceSeconds: 60 });
    expect(notConverged).toContainEqual(
      expect.stringMatching(/^K19: a packet from .* arrives, although it is forbidden$/),
    );
  });

  it.each([
    ['field ownership', '"managedFields"', /^only before saving: GET .* has owners \[\[/],
    ['the memory of programs', '"processes"', /cache\/exec.*value/],
  ])('finds a saved cluster that has lost %s', VARIATION, (_, field, detail) => {
    const changeSavedState = (json: string) => json.replaceAll(field, '"forgotten"');
    const { violations } = fuzzSeed(6, { changeSavedState, stormSeconds: 5 });
    expect(violations).toMatchObject([{ invariant: 'S', detail: expect.stringMatching(detail) }]);
  });

  it('detects randomness that does not come from the seed', VARIATION, () => {
    const { violations } = fuzzSeed(10, { onStart: usesUnseededRandomness, stormSeconds: 5 });
    expect(violations.map(({ detail }) => detail)).toContain('replaying the session gave a different run');
  });
});
