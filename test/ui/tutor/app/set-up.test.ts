/** What the command line or a link makes of the tutor's options. No cluster boots. */
import { expect, test, vi } from 'vitest';
import type { Files } from '../../../../src/platform/files.ts';
import { createWorld, NAMED_CLUSTERS } from '../../../../src/sim/cluster/world.ts';
import { setUpTutor, type TutorOpening } from '../../../../src/ui/tutor/app/set-up.ts';
import { textFor } from '../../../../src/ui/tutor/app/text/text.ts';
import { memoryPlatform } from '../../../support/memory-platform.ts';
import { builtPlatform } from '../built-platform.ts';
import { saveProblem, text } from '../stub-tutor.ts';

const { asset } = builtPlatform({}).files;

async function setUp(opening: TutorOpening = {}, files: Partial<Files> = {}) {
  const inMemory = memoryPlatform();
  const platform = { ...inMemory, files: { ...inMemory.files, asset, ...files } };
  const complain = vi.spyOn(platform.program, 'complain');
  const settings = { platform, directory: '/state', language: 'en', lessonFolders: [], site: 'https://site' } as const;
  return { ...(await setUpTutor(settings, opening)), complain };
}

const talk = (more: object = {}) => ({ talk: { lessons: [], ...more } }) as unknown as TutorOpening;
const worldWith = (spec: object) => ({ world: { spec } }) as TutorOpening;

test.each<[TutorOpening, string]>([
  [{}, ''],
  [{ lessonId: 'first-look' }, ''],
  [worldWith({}), ''],
  [worldWith({ copy: {} }), text.sandbox.copy],
  [{ ...worldWith({ copy: {} }), continued: { isTooLong: true } } as TutorOpening, text.sandbox.continued([], true)],
  [talk(), ''],
  [talk({ notice: 'The room is open.' }), 'The room is open.'],
])('the first message says what is special about the opening (%#)', async (opening, message) => {
  expect(await setUp(opening)).toMatchObject({ message, isSandbox: 'world' in opening, isAuto: false, isLarge: false });
});

test('a talk keeps no progress, links to the site, and reports a damaged file', async () => {
  const presented = await setUp({ ...talk(), isAuto: true });
  expect(presented.talk).toMatchObject({ link: 'https://site', isAuto: true, isUnsaved: false, resumed: undefined });
  expect([presented.exams, presented.farewell(() => ''), presented.close(false)]).toEqual([undefined, [], true]);
  const damaged = await setUp(talk({ link: 'https://own' }), {
    read: (path) => (/talk\.json$/.test(path) ? '{' : undefined),
  });
  expect([damaged.talk?.link, damaged.message.startsWith(text.save.talk)]).toEqual(['https://own', true]);
});

test.each([
  [false, [[`${textFor('es').save.problem(saveProblem)}\n`]]],
  [true, []],
])(
  'at an exit after a bug: %s, the lesson is saved, and a problem is printed in the last language',
  async (isAfterBug, printed) => {
    const { close, complain, lessons, onLanguage } = await setUp();
    lessons.keep = () => saveProblem;
    onLanguage?.('es');
    expect([close(isAfterBug), complain.mock.calls]).toEqual([isAfterBug, printed]);
  },
);

test('a saved world opens paused, unless it is asked to run', async () => {
  const { openCluster } = await setUp();
  const clusters = [false, true].map((isRunning) =>
    openCluster({ world: createWorld(NAMED_CLUSTERS.single), isOld: true, isRunning }),
  );
  expect(clusters.map((cluster) => cluster.clock().isPaused)).toEqual([true, false]);
});
