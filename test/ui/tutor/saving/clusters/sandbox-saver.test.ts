/** When and where a cluster of the sandbox is saved. */
import fc from 'fast-check';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Files } from '../../../../../src/platform/files.ts';
import { savedMoments } from '../../../../../src/ui/tutor/saving/clusters/sandbox-files.ts';
import { type SandboxNotice, SandboxSaver } from '../../../../../src/ui/tutor/saving/clusters/sandbox-saver.ts';
import { SavePace } from '../../../../../src/ui/tutor/saving/clusters/save-pace.ts';
import { readOwnSandbox, type SandboxStart } from '../../../../../src/ui/tutor/saving/clusters/saved-sandbox.ts';
import { diskThatFills } from '../disk.ts';

const DIRECTORY = '/state/sandbox';

beforeEach(() => void vi.useFakeTimers({ toFake: ['performance'] }));
afterEach(() => void vi.useRealTimers());

/** A cluster that is only a list of what was made in it. */
function open(files: Files, start: SandboxStart = {}) {
  const made: string[] = start.path === undefined ? [] : JSON.parse(files.read(start.path) ?? '').made;
  const history = { changeCount: 0, commands: [] as object[] };
  const cluster = { history, save: (_: unknown, beside: object) => JSON.stringify({ made, ...beside }) };
  const notices: SandboxNotice[] = [];
  const options = {
    files,
    progressPath: '/state/progress.json',
    onNotice: (notice: SandboxNotice) => notices.push(notice),
  };
  const saver = new SandboxSaver(cluster as never, undefined, start, options);
  const look = () => history.commands.push({ line: 'ls', atUs: 0, inputs: 0 });
  const make = (thing: string) => {
    look();
    made.push(thing);
    history.changeCount++;
  };
  return { look, make, notices, saver };
}

const reopen = (files: Files, path: string) => open(files, { path, own: readOwnSandbox(files, DIRECTORY, path) });
const madeIn = (files: Files) =>
  Object.fromEntries(
    savedMoments(files, DIRECTORY).map(({ name, path }) => [name, JSON.parse(files.read(path) ?? '').made]),
  );

test('a cluster that the learner has only looked at gets no file', () => {
  const files = diskThatFills();
  const { look, saver } = open(files);
  look();
  saver.saveIfDue(false);
  saver.keep();
  expect([madeIn(files), saver.path]).toEqual([{}, undefined]);
});

test('a change is saved when its command ends, or after a second of a longer one', () => {
  const files = diskThatFills();
  const { make, saver } = open(files);
  make('a');
  saver.saveIfDue(false);
  make('b');
  saver.saveIfDue(true);
  expect(madeIn(files)).toEqual({ small: ['a'] });
  vi.advanceTimersByTime(1_000);
  saver.saveIfDue(true);
  expect(madeIn(files)).toEqual({ small: ['a', 'b'] });
});

test.each<[SandboxStart, string]>([
  [{ folder: { path: '/home/my app' } as never }, 'my-app'],
  [{ folder: { path: '/' } as never }, 'small'],
  [{ world: { spec: { name: '../' } } as never }, 'cluster'],
])('a cluster that begins with %j is saved as %s', (start, name) => {
  const files = diskThatFills();
  const { make, saver } = open(files, start);
  make('a');
  saver.keep();
  expect(madeIn(files)).toEqual({ [name]: ['a'] });
});

test('a sandbox goes on in its file, but a moment and a file from elsewhere stay as they are', () => {
  const files = diskThatFills();
  const own = JSON.stringify({ made: ['a'], sandbox: { commands: [] } });
  files.save(`${DIRECTORY}/small.k8sd`, own);
  files.save(`${DIRECTORY}/last-cluster.k8sd`, '{"made":["b"]}');
  files.save('/home/sent.json', own);
  for (const path of [`${DIRECTORY}/small.k8sd`, `${DIRECTORY}/last-cluster.k8sd`, '/home/sent.json']) {
    const { make, saver } = reopen(files, path);
    make('new');
    saver.keep();
  }
  expect([madeIn(files), files.read('/home/sent.json')]).toEqual([
    { small: ['a', 'new'], 'last-cluster': ['b'], 'last-cluster-2': ['b', 'new'], sent: ['a', 'new'] },
    own,
  ]);
});

test('a failed save is told once, and tried again until it works', () => {
  const files = diskThatFills();
  const { make, notices, saver } = open(files);
  files.isFull = true;
  make('a');
  for (const isFull of [true, true, false]) {
    files.isFull = isFull;
    saver.saveIfDue(false);
    expect(saver.problem?.cause).toBe(isFull ? 'full' : undefined);
    vi.advanceTimersByTime(3_001);
  }
  expect([notices.map(({ kind }) => kind), madeIn(files)]).toEqual([['unsaved', 'saved'], { small: ['a'] }]);
});

test('whatever three tutors open, change and save, all that they have made is in some file', () => {
  const action = fc.record({
    tutor: fc.nat(2),
    does: fc.constantFrom('new', 'reopen', 'make', 'tick'),
    pick: fc.nat(),
  });
  fc.assert(
    fc.property(fc.array(action, { minLength: 10, maxLength: 60 }), (actions) => {
      const files = diskThatFills();
      const tutors = [open(files), open(files), open(files)];
      const made: string[] = [];
      for (const [index, { does, pick, tutor }] of actions.entries()) {
        const { make, saver } = tutors[tutor]!;
        if (does === 'tick') saver.saveIfDue(false);
        else if (does === 'make') make(made[made.push(`thing-${index}`) - 1]!);
        else {
          saver.keep();
          const saved = savedMoments(files, DIRECTORY);
          const path = does === 'reopen' ? saved[pick % saved.length]?.path : undefined;
          tutors[tutor] = path ? reopen(files, path) : open(files);
        }
      }
      for (const { saver } of tutors) saver.keep();
      expect(new Set(Object.values(madeIn(files)).flat())).toEqual(new Set(made));
    }),
    { seed: 1 },
  );
});

test('a few quick saves need not wait, but in the long run saving takes a twentieth of the time', () => {
  const pace = new SavePace();
  const startsMs: number[] = [];
  while (performance.now() < 600_000) {
    if (pace.allowsSave) pace.measure(() => startsMs.push(performance.now()) && vi.advanceTimersByTime(100));
    else vi.advanceTimersByTime(50);
  }
  expect(startsMs[9]).toBe(900);
  expect(startsMs.filter((ms) => ms >= 100_000)).toHaveLength(250);
});
