import { describe, expect, it, vi } from 'vitest';
import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import type { Lesson } from '../../../src/lessons/format/lesson/lesson.ts';
import { makeSnapshot } from '../../../src/lessons/start/make-snapshot.ts';
import { openCluster } from '../../../src/lessons/start/open-cluster.ts';
import { type Prepared, prepare } from '../../../src/lessons/start/prepare.ts';
import { lessonRecipe } from '../../../src/lessons/start/recipe.ts';
import { traceRowsOf } from '../../../src/sim/cluster/observe/trace.ts';
import { replaySession, type World } from '../../../src/sim/cluster/world.ts';
import { isSampling, oneIn, sweep } from '../../support/sweep.ts';
import { lessons } from '../all-lessons.ts';
import { hashesOf } from '../same-run.ts';

const SECOND = 1_000_000;
/** `why` takes almost half of the test's time, so the sample leaves it out. */
const LOOKS = isSampling ? 'history; fault list' : 'history; fault list; why';
const lessonOf = (id: string) => lessons.find((lesson) => lesson.id === id)!;
const tiny = (changes: Partial<Lesson['world']>) => ({
  id: 'tiny',
  world: { cluster: 'single', seed: 1, manifests: [], files: {}, settleSeconds: 0, timeline: [], ...changes },
});

/** Opens it with a store of snapshots that has only this text. */
function open(lesson: Pick<Lesson, 'id' | 'world'>, text: string | undefined, seed = lesson.world.seed) {
  return openCluster(lesson, seed, {}, { ...nodeFiles, snapshots: { read: async () => text } });
}

/** The last lesson stays in memory, so another one is opened first. */
async function openAnew(lesson: Pick<Lesson, 'id' | 'world'>, text: string | undefined) {
  await open(tiny({ files: { other: '' } }), undefined);
  return open(lesson, text);
}

async function typed({ shell }: Prepared, line: string): Promise<string> {
  let output = shell.prompt();
  const write = (text: string) => {
    output += text;
  };
  await shell.run(line, write, new AbortController().signal);
  return output;
}

it('the shell knows its place before its first command, and in an unfinished line', async () => {
  const lesson = tiny({});
  const prepared = await openAnew(lesson, await makeSnapshot(lessonRecipe(lesson)));
  const place = prepared.shell.place();
  await typed(prepared, 'true');
  expect(prepared.shell.place()).toEqual(place);
  await typed(prepared, 'echo "');
  expect(prepared.shell.place()).toEqual({ kind: 'unfinished', isInPod: false });
});

describe.each(sweep(['first-look', 'port-6443', 'first-ingress'], oneIn(3)).map(lessonOf))('$id', (lesson) => {
  it('runs in the same way from a snapshot, from a cold start and as verify sets it up', async () => {
    const fromSnapshot = await openAnew(lesson, await makeSnapshot(lessonRecipe(lesson)));
    const all = [fromSnapshot, await openAnew(lesson, undefined), await prepare(lesson)];
    const expectSame = (look: (world: World) => unknown) =>
      expect(all.map(({ world }) => look(world))).toEqual(all.map(() => look(fromSnapshot.world)));
    const openedAt = fromSnapshot.world.now;
    expectSame(hashesOf);
    expectSame((world) => traceRowsOf(world, 200));
    const outputs = new Set<string>();
    for (const prepared of all) outputs.add(await typed(prepared, `${LOOKS}; ${lesson.solutions[0]?.[0]}; sleep 20`));
    expect([...outputs]).toHaveLength(1);
    expectSame(hashesOf);
    expect(replaySession(fromSnapshot.world.save()).hashChain()).toBe(fromSnapshot.world.hashChain());
    for (const time of [openedAt + 5 * SECOND, openedAt - 5 * SECOND]) {
      for (const { world } of all) world.rewind(time);
      expectSame(hashesOf);
    }
  });
});

it('takes the state from the snapshot, and starts again from memory', async () => {
  const other = await makeSnapshot(lessonRecipe(tiny({ files: { note: 'from the snapshot' } })));
  const lesson = tiny({ files: { note: 'written' } });
  const first = await openAnew(lesson, other);
  expect(await typed(first, 'cat note; rm note')).toContain('from the snapshot');
  const read = vi.fn(async () => undefined);
  const again = await openCluster(lesson, 1, {}, { ...nodeFiles, snapshots: { read } });
  expect(await typed(again, 'cat note')).toContain('from the snapshot');
  expect(read).not.toHaveBeenCalled();
  expect(await typed(await open(lesson, undefined, 2), 'cat note')).toContain('written');
});

it.each(['<!doctype html>', '{"columns":[]}'])('sets up the lesson if its snapshot is %s', async (text) => {
  expect(await typed(await openAnew(tiny({ files: { note: 'written' } }), text), 'cat note')).toContain('written');
});

it("leaves the learner nothing of the timeline's shell", async () => {
  const lesson = tiny({ timeline: [{ atSeconds: 0, run: 'export A=1; cd /tmp; (sleep 3; touch /root/late) &' }] });
  const line = 'sleep 5 & echo $! "[$A]"; pwd; jobs; wait; ls /root';
  const cold = await typed(await openAnew(lesson, undefined), line);
  expect(cold).toContain('[]\n/root\n');
  expect(await typed(await openAnew(lesson, await makeSnapshot(lessonRecipe(lesson))), line)).toBe(cold);
});

it('makes no snapshot of a lesson that cannot be set up, and says why when it is opened', async () => {
  const lesson = tiny({ manifests: [{ name: 'bad.yaml', text: 'kind: Nothing' }] });
  await expect(makeSnapshot(lessonRecipe(lesson))).rejects.toThrow();
  await expect(open(lesson, undefined)).rejects.toThrow('tiny: bad.yaml cannot be applied');
});
