/** The progress and the pack of version 1.1.0 (commit 02aa3091), with the built program. Seven exercises were played on three days. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { inflateSync } from 'node:zlib';
import { afterAll, expect, test } from 'vitest';
import { removeTemporaryFolder, run } from '../../support/run-line.ts';

afterAll(removeTemporaryFolder);

const path = (name: string) => join(import.meta.dirname, name);
const { attempts } = JSON.parse(readFileSync(path('practice-progress.json'), 'utf8')).learner;
const WITH_PROGRESS = `mkdir -p state/k8s-descompuesto; cp '${path('practice-progress.json')}' state/k8s-descompuesto/progress.json`;
const IMPORT = `k8s-descompuesto progress import '${path('practice-exported.txt')}' > /dev/null`;

/** Sets the computer's clock for the commands after it. */
const at = (time: string) =>
  `echo 'const Real = Date, ahead = Real.parse("${time}") - Real.now();
   globalThis.Date = class extends Real { constructor(...given) { super(...(given.length ? given : [Date.now()])); } static now() { return Real.now() + ahead; } };' > clock.cjs
   export TZ=UTC NODE_OPTIONS=--require=./clock.cjs`;

test.each([
  ['saved', WITH_PROGRESS],
  ['imported', IMPORT],
  ['saved and imported', `${WITH_PROGRESS}; ${IMPORT}`],
])('%s progress has each attempt once', async (_, line) => {
  const { out } = await run(`${at('2027-01-01')}; ${line}; k8s-descompuesto progress export`);
  const exported = JSON.parse(
    String(inflateSync(Buffer.from(out.trim().replace('k8sd-progress-1.', ''), 'base64url'))),
  );
  expect(attempts).toHaveLength(7);
  expect(exported.learner.attempts).toEqual(attempts);
});

test.each([
  // One drill twice and a prediction made this skill solid in 1.1.0. It now needs a second typed exercise.
  ['2026-12-02T20:00:00Z', { deployments: 'learning' }],
  ['2027-06-01T20:00:00Z', { deployments: 'due', services: 'due' }],
])('the skills on %s', async (time, states) => {
  const { out } = await run(`${WITH_PROGRESS}; ${at(time)}; k8s-descompuesto skills --json`);
  const skills: { id: string; state: string }[] = JSON.parse(out);
  expect(Object.fromEntries(skills.map(({ id, state }) => [id, state]))).toMatchObject(states);
});

test('a pack with a system and a cause passes verify', async () => {
  const { out, errors } = await run(
    `k8s-descompuesto verify --causes seller-label --lessons '${path('pack')}' --seeds 1 --json`,
  );
  expect(errors).toBe('');
  expect(JSON.parse(out).lessons).toMatchObject([
    { id: 'seller-label', ok: true, drawn: [{ system: 'kiosk', symptom: 'gateway' }] },
  ]);
}, 300_000);
