/** A session with a wrong shape or an absurd value is refused with its place, and never run. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { runWords } from '../../../src/host/cli/main.ts';
import { createNodePlatform } from '../../../src/host/nodejs/platform.ts';
import { boot, enter } from '../../../src/lessons/start/prepare.ts';
import { damageIn } from '../../../src/shell/laptop/sessions/check/damage.ts';
import { sessionFromJson, sessionToText } from '../../../src/shell/laptop/sessions/session-text.ts';
import { trySession, tryToOpen } from '../../../src/shell/laptop/sessions/try-session.ts';
import { createWorld, NAMED_CLUSTERS } from '../../../src/sim/cluster/world.ts';
import { isRecord } from '../../../src/sim/lib/is-record.ts';

const platform = createNodePlatform({});
const folder = mkdtempSync(join(tmpdir(), 'k8sd-damaged-'));
const FIRST = readFileSync(join(import.meta.dirname, '../../released/sessions/faults.k8sd'), 'utf8');
let saved = '';

beforeAll(async () => {
  const world = await boot('single', 1);
  await enter(world).shell.runScript(
    'kubectl create configmap a; echo a > a; fault inject slow cp-1 node-1 5; sleep 1',
  );
  saved = JSON.stringify(world.save());
}, 60_000);
afterAll(() => rmSync(folder, { recursive: true }));

/** @param path  names and indexes, separated by dots */
function changed(text: string, changes: Readonly<Record<string, unknown>>) {
  const session = JSON.parse(text);
  for (const [path, value] of Object.entries(changes)) {
    const names = path.split('.');
    names.slice(0, -1).reduce((part, name) => part[name], session)[names.at(-1)!] = value;
  }
  return session;
}

async function type(...words: string[]) {
  let errors = '';
  const status = await runWords(words, {
    platform,
    environment: { XDG_STATE_HOME: folder },
    stdin: { isTTY: true },
    stdout: { isTTY: true, write: () => {} },
    stderr: { write: (text) => (errors += text) },
  });
  return { status, errors };
}

describe('the commands that open a session', { timeout: 60_000 }, () => {
  test.each<[Record<string, unknown>, string]>([
    [{ spec: null }, 'spec is missing or has a wrong value'],
    [{ 'spec.workers': 10_000_000 }, 'spec.workers must be a whole number from 0 to 5000, not 10000000'],
    [{ 'spec.workers': 200 }, 'image.hosts lacks machines that "spec" has'],
    [{ 'spec.latencies.networkUs': 0 }, 'spec.latencies.networkUs must be a whole number from 10 to 1000000, not 0'],
    [{ 'spec.images': { shop: { listens: 0 } } }, 'spec.images must be a port from 1 to 65535, not 0'],
    [{ step: 1e15, at: 1e15 }, 'step is missing or has a wrong value'],
    [{ step: 1e9, at: 1e15 }, 'at differs from image.atUs'],
    [{ seed: 'one' }, 'seed is missing or has a wrong value'],
    [{ 'inputs.1.at': 0 }, 'inputs[1].at is earlier than the input before it'],
    [{ 'inputs.0.input.type': 'dance' }, 'inputs[0].input.type is missing or has a wrong value'],
    [{ 'image.hosts.cp-1.files': [] }, 'image.hosts["cp-1"].files is missing or has a wrong value'],
    [{ 'image.links': { '\x1b]0;x\x07': 1 } }, 'image.links["?]0;x?"] is missing or has a wrong value'],
    [
      { 'image.hosts.cp-1.etcd./var/lib/etcd.commit': 1e15 },
      'image.hosts["cp-1"].etcd["/var/lib/etcd"].commit is missing or has a wrong value',
    ],
    [{ origin: {} }, 'origin.atUs is missing or has a wrong value'],
    [{ lesson: 3 }, 'lesson is missing or has a wrong value'],
  ])('refuse %j and leave the file as it is', async (changes, what) => {
    const file = join(folder, 'session.json');
    const text = JSON.stringify(changed(saved, changes));
    writeFileSync(file, text);
    const refusal = { status: 2, errors: `k8s-descompuesto: ${file} is damaged: ${what}. Copy it again, whole.\n` };
    expect(await type('shell', '--state', file, '-c', 'true')).toEqual(refusal);
    expect(await type('replay', file)).toEqual({ ...refusal, status: 1 });
    expect(await type('--state', file)).toEqual({ ...refusal, status: 1 });
    expect(readFileSync(file, 'utf8')).toBe(text);
  });

  test.each<[Record<string, unknown>, string]>([
    [{ 'spec.controlPlanes': 6 }, 'spec.controlPlanes must be'],
    [{ 'image.hosts.laptop.units': null }, 'image.hosts.laptop.units is missing'],
    [{ at: 1e15 }, 'at differs'],
  ])('refuse a shared text with %j', async (changes, what) => {
    const text = await sessionToText(changed(saved, changes), platform.brotli);
    expect(await type('shell', '--state', text, '-c', 'true')).toEqual({
      status: 2,
      errors: expect.stringContaining(`the shared text is damaged: ${what}`),
    });
  });
});

test('a session of the first release whose time is absurd is not run until then', async () => {
  const read = sessionFromJson(JSON.stringify(changed(FIRST, { at: 1e15 })));
  expect(await tryToOpen(read)).toMatchObject({ ok: false, problem: 'damaged', place: 'at' });
}, 60_000);

describe('an exception while a session is opened', () => {
  const error = new TypeError('not iterable');
  const fail = () => Promise.reject(error);
  const KEY = 'image.hosts.cp-1.etcd./var/lib/etcd.keys./registry/configmaps/default/a';
  const PLACE = 'image.hosts["cp-1"].etcd["/var/lib/etcd"].keys["/registry/configmaps/default/a"]';

  test('is our bug if the session is whole', async () => {
    expect(await trySession(sessionFromJson(saved), fail)).toEqual({ ok: false, problem: 'bug', error });
  });

  test.each([
    ['value.data', 7, 'value'],
    ['value.metadata', undefined, 'value'],
    ['managedFields', [{ operation: [] }], 'managedFields'],
  ])('is damage if %s of an API object is %j', async (field, value, place) => {
    const read = sessionFromJson(JSON.stringify(changed(saved, { [`${KEY}.${field}`]: value })));
    expect(await trySession(read, fail)).toEqual({ ok: false, problem: 'damaged', place: `${PLACE}.${place}` });
  });
});

test.each([
  ['1', () => FIRST],
  ['2', () => saved],
])(
  'every part of a session of version %s is checked, and unknown fields are allowed',
  (_, text) => {
    const session = JSON.parse(text());
    /** Parts that only the simulation understands, and those that nothing depends on. */
    const isOpaque =
      /^format$|\.(body|item|value|config|options|by|managedFields|tls\.\w+|isPinned|log\.\d+\.\w+)(\.|$)/;
    const unchecked = new Set<string>();
    const visit = (part: unknown, path: string) => {
      if (!isRecord(part) && !Array.isArray(part)) return;
      const fields = part as Record<string, unknown>;
      const names = Object.keys(part);
      // Long lists and maps have entries of one kind.
      for (const name of names.length > 20 ? names.slice(0, 1) : names) {
        const [value, place] = [fields[name], path === '' ? name : `${path}.${name}`];
        if (isOpaque.test(place)) continue;
        fields[name] = typeof value === 'object' ? 7 : [7];
        if (damageIn(session) === undefined) unchecked.add(place);
        fields[name] = value;
        visit(value, place);
      }
    };
    visit(session, '');
    expect([...unchecked]).toEqual([]);
    const later = { later: 1, 'spec.later': 1, 'spec.addons.later': true, 'inputs.0.input.later': 1 };
    expect(damageIn(changed(text(), later))).toBeUndefined();
  },
  60_000,
);

test.each(Object.entries(NAMED_CLUSTERS))('a session of the cluster %s is whole', (_, spec) => {
  expect(sessionFromJson(JSON.stringify(createWorld(spec).save())).ok).toBe(true);
});
