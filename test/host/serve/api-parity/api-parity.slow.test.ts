/** Changes objects of every kind at random, sends them to a real API server and to ours, and compares the answers. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { isSampling } from '../../../support/sweep.ts';
import { hasRealControlPlane } from '../real-control-plane.ts';
import { BASE_OBJECTS, type Disagreement, kindName, prepareComparison, writableKinds } from './comparison.ts';
import { textAt } from './json.ts';
import { type Servers, startOurs, startReal } from './servers.ts';

const plan = {
  seeds: (process.env['K8SD_PARITY_SEEDS'] ?? '3').split(',').map(Number),
  count: Number(process.env['K8SD_PARITY_COUNT'] ?? (isSampling ? 3 : 12)),
};

function report({ seed, method, path, changes, body, real, ours, answers }: Disagreement): string {
  const changed = changes.map((change) => `${change.path.join('.')} = ${JSON.stringify(change.value) ?? 'removed'}`);
  return [
    `seed ${seed}: ${method} ${path} with ${changed.join('; ') || 'no change'}`,
    ...real.map((line) => `  only real: ${line}`),
    ...ours.map((line) => `  only ours: ${line}`),
    `  request: ${JSON.stringify(body)}`,
    `  real answer: ${JSON.stringify(answers.real)}`,
    `  our answer: ${JSON.stringify(answers.ours)}`,
  ].join('\n');
}

describe.skipIf(!hasRealControlPlane)('answers like a real API server', () => {
  let servers: Servers;
  let compare: Awaited<ReturnType<typeof prepareComparison>>;
  beforeAll(async () => {
    const [real, ours] = await Promise.all([startReal(), startOurs()]);
    servers = { real, ours };
    compare = await prepareComparison(servers, plan);
  });
  afterAll(() => {
    servers?.real.end();
    servers?.ours.end();
  });

  it('has a base object of every kind that both servers can create', async () => {
    const [real, ours] = await Promise.all([writableKinds(servers.real), writableKinds(servers.ours)]);
    const shared = [...real.keys()].filter((kind) => ours.has(kind));
    expect(new Set(BASE_OBJECTS.map(kindName))).toEqual(new Set(shared));
  });

  // An object may refer to earlier ones, so these tests need each other.
  const cases = BASE_OBJECTS.map((object) => ({
    title: `${kindName(object)} ${textAt(object, 'metadata', 'name')}`.trim(),
    object,
  }));
  it.each(cases)('$title', async ({ object }) => {
    const { disagreements } = await compare(object);
    expect(disagreements.map(report).join('\n\n')).toBe('');
  });
});
