/** The order in which `verify --causes` proves and reports. No cluster runs. */
import { expect, test } from 'vitest';
import { systemsOf } from '../../../src/host/cli/incidents/verify.ts';
import { proveIncidents } from '../../../src/host/cli/verify-order.ts';
import type { Verifiers } from '../../../src/host/cli/verify-threads.ts';
import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import { openCatalogue } from '../../../src/lessons/incidents/catalogue.ts';
import { draftOf } from '../../../src/lessons/incidents/draft.ts';
import { nextTurn } from '../../../src/platform/next-turn.ts';

const catalogue = openCatalogue(nodeFiles);
const plan = { seed: 1, level: 1 };
const draft = draftOf(catalogue, plan, 0)!;
const subjects = Object.entries({ a: 'shop', b: 'tickets', c: 'shop' }).map(([id, system]) => ({
  id,
  trials: [{ plan, draft: { ...draft, system: { ...draft.system, id: system } } }],
}));

/** @returns the ended trials and the reported proofs, in their order */
async function orderWith(unhealthy: string): Promise<string> {
  const log: string[] = [];
  const verify: Verifiers['verify'] = async (trial) => {
    await nextTurn();
    const name = 'system' in trial ? trial.system.id : 'cause';
    log.push(name);
    return { checks: [{ name, ok: name !== unhealthy, seed: 1, lang: '', detail: '' }] };
  };
  const verifiers = { count: 1, verify, close: async () => {} };
  for await (const { id, ok } of proveIncidents({ systems: systemsOf(catalogue), subjects }, verifiers, () => {}))
    log.push(`${ok ? 'ok' : 'BAD'} ${id}`);
  return log.join(', ');
}

test('a result waits only for its own system, and each system is proved once', async () => {
  expect(await orderWith('')).toBe('shop, cause, ok a, tickets, cause, ok b, cause, ok c');
});

test('an unhealthy system is reported once, and no cause is tried in it', async () => {
  expect(await orderWith('shop')).toBe('shop, BAD systems/shop, tickets, cause, ok b');
});
