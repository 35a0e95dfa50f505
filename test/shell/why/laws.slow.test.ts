/** Each law of `why` catches a planted bug, in `verify` and in the fuzzer. */
import { beforeAll, describe, expect, test } from 'vitest';
import { causeSubjects } from '../../../src/host/cli/incidents/verify.ts';
import { fuzzSeed } from '../../../src/host/dev/fuzz/fuzzer.ts';
import { fuzzSeedWithLaws } from '../../../src/host/dev/fuzz/why-laws.ts';
import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import { openCatalogue } from '../../../src/lessons/incidents/catalogue.ts';
import { boot } from '../../../src/lessons/start/prepare.ts';
import { runIn } from '../../../src/lessons/start/unseen.ts';
import { runTrial, trialsOf } from '../../../src/lessons/verify/verify.ts';
import { AWKWARD_NAMES } from '../../../src/lessons/verify/why-laws/cases.ts';
import { HEALTHY_CHANGES } from '../../../src/lessons/verify/why-laws/changes.ts';
import { checkLaws, type Judge, type LawTrial } from '../../../src/lessons/verify/why-laws/laws.ts';
import { type Answerer, ignoresNames, renamingOf, wholeAnswer } from '../../../src/lessons/verify/why-laws/renaming.ts';
import { verdictOn } from '../../../src/shell/why/answer/verdicts.ts';
import { defined, finding } from '../../../src/shell/why/core/finding.ts';
import { investigationOf } from '../../../src/shell/why/inquiry/investigation.ts';
import { LAYERS } from '../../../src/shell/why/inquiry/layers.ts';
import { whyObject } from '../../../src/shell/why/inquiry/objects.ts';
import { objectsOf } from '../../../src/sim/cluster/observe/objects.ts';
import type { World } from '../../../src/sim/cluster/world.ts';
import { componentRef } from '../../../src/sim/diagnosis/refs.ts';
import { lessons } from '../../lessons/all-lessons.ts';
import { VARIATION } from '../../support/sweep.ts';
import { SLOW } from './told.ts';

const logged = (error: string) => finding({ kind: 'keepsSaying', subject: componentRef('kubelet'), error });

const judgesOneInstant: Judge = (world) => {
  const context = investigationOf(world, whyObject);
  const found = defined(LAYERS.flatMap((layer) => layer(context)));
  return { faults: found.filter(({ mustRecur }) => mustRecur !== true), unfinished: [] };
};

const believesOldEvents: Judge = ({ kernel }) => {
  const warnings = objectsOf(kernel.state, 'events').filter((event) => event['type'] === 'Warning');
  return { faults: warnings.map((event) => logged(`warns ${event['reason']}`)), unfinished: [] };
};

const blamesTheKubelet: Judge = (world, name) => {
  const verdict = verdictOn(world, name);
  if (!verdict || !JSON.stringify(objectsOf(world.kernel.state, 'events')).includes('registry.unknown')) return verdict;
  const because = [logged('the kubelet does not work')];
  return { ...verdict, faults: verdict.faults.map((fault) => ({ ...fault, because })) };
};

const ignoresNamespaces: Answerer = (world, name) => {
  const lines = wholeAnswer(world, name);
  return lines.filter(({ ref }, i) => !ref || lines.findIndex((each) => each.ref?.name === ref.name) === i);
};

describe('the laws of why', { timeout: SLOW }, () => {
  let start: World;
  let cured: World;
  beforeAll(async () => {
    start = await boot('small', 1);
    await runIn(start, 'kubectl create deployment web --image=nginx:no-such-tag; sleep 20');
    cured = start.fork();
    await runIn(cured, 'kubectl set image deployment web nginx=nginx:1.27; sleep 10');
  }, SLOW);

  async function problems(trial: Partial<LawTrial>, judge?: Judge) {
    const results = await checkLaws({ turn: 0, period: 1, start: () => start, cured, ...trial }, judge);
    return Object.fromEntries(results.map(({ law, problem }) => [law, problem ?? 'holds']));
  }

  test.each([...HEALTHY_CHANGES.keys()])('apply and hold in turn %d', VARIATION, async (turn) => {
    expect(await problems({ turn })).toEqual({ Y1: 'holds', Y2: 'holds', Y3: 'holds' });
  });

  test('Y1 catches a why that does not look ahead', async () => {
    expect((await problems({}, judgesOneInstant))['Y1']).toMatch(/^during a rollout it says: deployment\/sample /);
  });

  test('Y2 catches a why that believes old events', async () => {
    expect((await problems({}, believesOldEvents))['Y2']).toMatch(/^it says: kubelet .*: warns /);
  });

  test('Y3 catches a why that blames the kubelet once an image cannot be pulled', VARIATION, async () => {
    expect((await problems({}, blamesTheKubelet))['Y3']).toMatch(
      /why deployment\/default\/web says: .* kubelet does not work; without it/,
    );
  });

  test.each([...AWKWARD_NAMES.keys()])('Y4 holds in turn %d', VARIATION, async (turn) => {
    expect(await ignoresNames(cured, renamingOf(turn))).toEqual({ law: 'Y4', problem: undefined });
  });

  test('Y4 catches a why that takes namesakes for one object', VARIATION, async () => {
    const { problem } = await ignoresNames(cured, renamingOf(2), ignoresNamespaces);
    expect(problem).toMatch(/^with a wrong selector in dev\/web and .* in prod\/web, why .*omits: /);
  });

  test('staysBroken allows exactly the faults that it names', VARIATION, async () => {
    const onlyY2 = { turn: 1, period: 3 };
    expect((await problems({ ...onlyY2, cured: start }))['Y2']).toMatch(/^it says: deployment\/web /);
    expect((await problems({ ...onlyY2, cured: start, staysBroken: ['deployment/web'] }))['Y2']).toBe('holds');
    expect((await problems({ ...onlyY2, staysBroken: ['deployment/web'] }))['Y2']).toMatch(
      /does not report deployment\/web/,
    );
  });

  test('the fuzzer reports a broken law, and its seed keeps its history', async () => {
    const options = { stormSeconds: 10 };
    const { violations, history, events } = await fuzzSeedWithLaws(4, options, believesOldEvents);
    expect(violations.map(({ invariant }) => invariant)).toContain('Y2');
    expect(fuzzSeed(4, options)).toMatchObject({ violations: [], history, events });
  });

  test('verify reports a broken law with the first seed of a lesson', VARIATION, async () => {
    const lesson = lessons.find(({ id }) => id === 'drain-hangs')!;
    const [first, second] = trialsOf({ ...lesson, staysBroken: undefined, weak: [], decoys: [] }, 2, true);
    const checks = await runTrial({ ...first!, withTexts: false });
    expect(checks.filter(({ ok }) => !ok).map(({ name }) => name)).toEqual(['Y2: why reports no fault after the cure']);
    expect(second?.withLaws).toBe(false);
  });

  test('verify checks them for no cause or system that a pack has changed', VARIATION, () => {
    const builtIn = openCatalogue(nodeFiles);
    const { causes, systems } = builtIn;
    const withLaws = (catalogue: typeof builtIn) =>
      JSON.stringify(causeSubjects(catalogue, [1], [], builtIn)).split('"withLaws":true').length - 1;
    expect(withLaws(builtIn)).toBe(causes.length);
    expect(withLaws({ ...builtIn, causes: causes.map((cause) => ({ ...cause, breaks: 'true' })) })).toBe(0);
    expect(withLaws({ ...builtIn, systems: systems.map((system) => ({ ...system, after: 'true' })) })).toBe(0);
  });
});
