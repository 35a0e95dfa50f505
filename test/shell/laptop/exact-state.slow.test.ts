import { beforeAll, describe, expect, test } from 'vitest';
import { enter } from '../../../src/lessons/start/prepare.ts';
import { type KeyFolder, sessionWithState } from '../../../src/shell/laptop/sessions/exact-state.ts';
import { sessionFromJson, sessionFromText } from '../../../src/shell/laptop/sessions/session-text.ts';
import { tryToOpen } from '../../../src/shell/laptop/sessions/try-session.ts';
import { traceRowsOf } from '../../../src/sim/cluster/observe/trace.ts';
import {
  createWorld,
  NAMED_CLUSTERS,
  readBootSnapshot,
  replaySession,
  type World,
  worldFromSavedState,
} from '../../../src/sim/cluster/world.ts';
import { SECOND } from '../../../src/sim/lib/units.ts';
import { WorldProvider } from '../../../src/ui/tutor/live-cluster/provider.ts';
import { VARIATION } from '../../support/sweep.ts';

function newKeyFolder(): KeyFolder {
  const texts = new Map<string, string>();
  return {
    directory: '/state',
    files: { read: (path) => texts.get(path), save: (path, text) => void texts.set(path, text) },
  };
}

const keyFolder = newKeyFolder();
const save = (world: World, leastSteps = 0) => JSON.stringify(sessionWithState(world, keyFolder, leastSteps));
const run = async (world: World, script: string) => (await enter(world).shell.runScript(script)).stdout;
const wholeTrace = (world: World) => traceRowsOf(world, Number.MAX_SAFE_INTEGER, Number.MAX_SAFE_INTEGER);

/** `events`: how many the opening has run. A world that has run them all has no past to rebuild. */
async function open(text: string, folder = keyFolder) {
  const opened = await tryToOpen(sessionFromJson(text), { keyFolder: folder });
  if (!opened.ok) throw new Error(opened.problem);
  expect(opened.continued).toBeUndefined();
  const { world } = opened;
  const isReplayed = world.fork().rebuildPast(0).next().done;
  const skipped = isReplayed ? 0 : readBootSnapshot(JSON.parse(text).exactState.data).state.steps;
  return { world, events: world.kernel.state.steps - skipped };
}

let original: World;
let saved: string;

beforeAll(async () => {
  original = createWorld(NAMED_CLUSTERS.single, 8);
  original.advance(60 * SECOND);
  await run(
    original,
    `kubectl create deployment web --image=nginx:1.27 --replicas=2; kubectl expose deployment web --port=80; sleep 20
     kubectl run client --image=busybox -- sh -c 'while true; do wget -qO- web | wc -c; sleep 3; done'
     kubectl run failing --image=busybox -- false; sleep 40`,
  );
  saved = save(original);
});

test('opening runs no event, and the cluster goes on like one that was never saved', async () => {
  const { world, events } = await open(saved);
  expect(events).toBe(0);
  const script = `kubectl set image deployment/web nginx=nginx:1.28; sleep 30; fault inject power node-1; sleep 60
    kubectl get all,events -A -o yaml --show-managed-fields`;
  const uninterrupted = original.fork();
  expect(await run(world, script)).toBe(await run(uninterrupted, script));
  expect(world.hashChain()).toBe(uninterrupted.hashChain());
  expect(wholeTrace(world)).toEqual(wholeTrace(uninterrupted));
  expect(world.save()).toEqual(uninterrupted.save());
});

test('a rewind to before the saved moment gives what it gives after a replay', async () => {
  const { world } = await open(saved);
  const replayed = replaySession(JSON.parse(saved));
  const script = 'rewind 50s; kubectl get pods; sleep 60; kubectl get pods';
  expect(await run(world, script)).toBe(await run(replayed, script));
  expect(world.hashState()).toBe(replayed.hashState());
  // The earlier state is not part of this history, although its moment has passed again.
  const again = await open(save(world, Number.POSITIVE_INFINITY));
  expect(again.events).toBe(world.kernel.state.steps);
});

test('the past is rebuilt once, for any number of forks', VARIATION, async () => {
  const { world } = await open(saved);
  const expected = original.fork(70 * SECOND).hashState();
  expect(world.fork(70 * SECOND).hashState()).toBe(expected);
  expect([...world.rebuildPast(0)]).toEqual([]);
  expect(world.hashChain()).toBe(original.hashChain());
});

test('Ctrl-C ends a rewind that has to rebuild the past, and the cluster stays as it is', VARIATION, async () => {
  const { world } = await open(saved);
  const abort = new AbortController();
  const screen = { out: () => void setTimeout(() => abort.abort()), err: () => {} };
  await enter(world).shell.runScript('echo now; rewind 50s', { screen, signal: abort.signal });
  expect(world.hashChain()).toBe(original.hashChain());
});

test('the tutor rebuilds the past while its clock is paused, so that going back need not', VARIATION, async () => {
  const { world } = await open(saved);
  const openShell = () => expect.unreachable();
  const tutor = new WorldProvider({ world, speed: 1, earliestUs: 0, hasBooted: true, openShell });
  tutor.setPaused(true);
  tutor.pass(0, Number.POSITIVE_INFINITY);
  expect([...world.rebuildPast(0)]).toEqual([]);
  expect(world.hashChain()).toBe(original.hashChain());
});

test(
  'after a short command the state is kept, and only that command is replayed; after a long one it is renewed',
  VARIATION,
  async () => {
    const { world } = await open(saved);
    await run(world, 'kubectl delete pod failing');
    const short = await open(save(world));
    expect(short.events).toBe(world.kernel.state.steps - original.kernel.state.steps);
    expect(short.world.hashChain()).toBe(world.hashChain());
    await run(short.world, 'sleep 600');
    expect((await open(save(short.world))).events).toBe(0);
  },
);

test('a session that began with the image of another version resumes and rewinds too', VARIATION, async () => {
  const { world: continued } = worldFromSavedState(original.spec, original.seed, JSON.parse(saved).image);
  await run(continued, 'kubectl scale deployment web --replicas=3; sleep 20');
  const { world, events } = await open(save(continued));
  expect(events).toBe(0);
  for (const each of [world, continued]) each.rewind(each.now - 19 * SECOND);
  expect(world.hashState()).toBe(continued.hashState());
});

describe('the session is replayed', VARIATION, () => {
  const changed = (change: object) => JSON.stringify({ ...JSON.parse(saved), ...change });
  const withState = (change: object) => changed({ exactState: { ...JSON.parse(saved).exactState, ...change } });

  test.each<[string, () => Parameters<typeof open>]>([
    [
      'if its state was changed',
      () => [withState({ data: JSON.parse(saved).exactState.data.replace('nginx', 'httpd') })],
    ],
    ['if its state claims other inputs', () => [withState({ inputs: 1 })]],
    ['if its state has another shape', () => [changed({ exactState: [null] })]],
    ['if its history was changed', () => [saved.replace('"inputs":[{', '"inputs":[{"note":1,')]],
    ['if another simulator has saved it', () => [changed({ simulator: 'another' })]],
    ['for a user without a key', () => [saved, newKeyFolder()]],
    [
      'for a user with another key',
      () => [saved, { ...keyFolder, files: { ...keyFolder.files, read: () => 'f'.repeat(64) } }],
    ],
  ])('%s', async (_, given) => {
    const { world, events } = await open(...given());
    expect(events).toBe(original.kernel.state.steps);
    expect(world.hashChain()).toBe(original.hashChain());
  });
});

test('without a place for the key, the session is saved without a state', () => {
  const files: KeyFolder['files'] = {
    read: () => undefined,
    save: (path) => ({ path, cause: 'readOnly', detail: '' }),
  };
  expect(sessionWithState(original.fork(), { files, directory: '/' }, 0)).toEqual(original.save());
});

test('a shared text leaves the state out', async () => {
  const read = await sessionFromText(await run((await open(saved)).world, 'share'), undefined);
  expect(read.ok && Object.keys(read.session)).toEqual(Object.keys(original.save()));
});
