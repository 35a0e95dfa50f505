import { expect, test, vi } from 'vitest';
import { Watchers } from '../../../src/lessons/run/watchers.ts';
import { bareWorld } from '../tiny-lesson.ts';

function watching() {
  const world = bareWorld();
  const start = [world.now, world.inputCount] as const;
  world.inject({ type: 'write-file', host: 'laptop', path: '/root/a', content: '' });
  return { watchers: new Watchers(world), undo: () => world.rewind(...start) };
}

test('each watcher hears of a rewind once, and before the next event', () => {
  const { undo, watchers } = watching();
  const heard: string[] = [];
  for (const name of ['a', 'b'])
    watchers.add({
      timeWentBack: () => heard.push(`${name} back`),
      commandBegan: (line) => heard.push(`${name} ${line}`),
    });
  undo();
  watchers.commandBegan('ls');
  watchers.noticeRewind();
  expect(heard).toEqual(['a back', 'b back', 'a ls', 'b ls']);
});

test.each<[string, (watched: ReturnType<typeof watching>) => void, boolean]>([
  ['nothing', () => {}, true],
  ['an event that it does not name', ({ watchers }) => watchers.commandBegan('ls'), true],
  ['a step', ({ watchers }) => watchers.stepOpened(), false],
  ['a rewind that nobody has noticed', ({ undo }) => undo(), false],
])('after %s, the result of slow work is kept or dropped', async (_, meanwhile, isKept) => {
  const [watched, keep] = [watching(), vi.fn()];
  const work = watched.watchers.start({ outdatedBy: ['stepOpened', 'timeWentBack'], run: async () => 1, keep });
  meanwhile(watched);
  await work;
  expect([keep.mock.calls, watched.watchers.awaitsResult]).toEqual([isKept ? [[1]] : [], false]);
});

test('a busy watcher gets no tick, and delays no other', async () => {
  const watchers = new Watchers();
  const [slow, onChange] = [vi.fn(() => new Promise(() => {})), vi.fn()];
  watchers.add({ tick: slow });
  void watchers.tick(onChange);
  watchers.add({ tick: vi.fn(async () => {}).mockImplementationOnce(async () => watchers.noteChange()) });
  await watchers.tick(onChange);
  await watchers.tick(onChange);
  expect([slow.mock.calls.length, onChange.mock.calls.length]).toEqual([1, 1]);
});
