/** What `Tutor` does itself between its machine and its parts. */

import { expect, test, vi } from 'vitest';
import { InputError } from '../../../../src/platform/input-error.ts';
import { createTutor } from '../../../../src/ui/tutor/app/create-tutor.ts';
import type { TutorOptions } from '../../../../src/ui/tutor/app/options.ts';
import type { ViewPort } from '../../../../src/ui/tutor/app/views/view-port.ts';
import { noCluster } from '../../../../src/ui/tutor/live-cluster/static-cluster.ts';
import { memoryPlatform } from '../../../support/memory-platform.ts';
import { fakeLessonProvider, fakeProvider } from '../../ink/fake-cluster.ts';
import { settle, text } from '../stub-tutor.ts';

function create(options: Partial<TutorOptions> = {}, view: Partial<ViewPort> = {}) {
  const bugs: unknown[] = [];
  const usual = { platform: memoryPlatform(), lessons: fakeLessonProvider(), openCluster: fakeProvider, message: '' };
  const tutor = createTutor(
    {
      ...usual,
      language: 'en',
      progressPath: '/state/p.json',
      onQuit: () => {},
      onBug: (bug) => bugs.push(bug),
      ...options,
    },
    { onChange: () => {}, pages: () => [0], ...view } as ViewPort,
  );
  return { bugs, tutor };
}

test('bad input is said, any other error is a bug, and loading ends after both', async () => {
  const { bugs, tutor } = create();
  const bug = new Error('bug');
  for (const error of [new InputError('No such file.', 1), bug]) await tutor.load(Promise.reject(error));
  expect([tutor.state.message, bugs, tutor.model().isLoading]).toEqual(['No such file.', [bug], false]);
});

test('an event with an effect asks for one frame, and a new language is reported once', () => {
  const onLanguage = vi.fn();
  const { tutor } = create({ onLanguage });
  tutor.send({ type: 'language.chosen', language: 'es' });
  expect(tutor.state.frame).toBe(0);
  tutor.give('list');
  expect([tutor.state.frame, onLanguage.mock.calls]).toEqual([1, [['es']]]);
});

test("the first screen shows the website's cluster, but its menu and the list have the sandbox's", () => {
  const { tutor } = create({ openWelcomeWebsite: () => new Promise(() => {}) });
  expect(tutor.cluster).toBe(noCluster);
  tutor.give('sandboxMenu');
  expect(tutor.cluster).toBe(tutor.sandbox.cluster);
  tutor.give('list');
  expect(tutor.cluster).toBe(tutor.sandbox.cluster);
});

test('the settings come from the options and the view', () => {
  const settingsOf = ({ tutor }: ReturnType<typeof create>) => [
    tutor.state.isLarge,
    tutor.state.hasViewsBeside,
    tutor.model().progressPath,
  ];
  const inBrowser = { isLarge: true, platform: { ...memoryPlatform(), download: () => {} } };
  expect(settingsOf(create())).toEqual([false, false, '/state/p.json']);
  expect(settingsOf(create(inBrowser, { hasViewsBeside: true }))).toEqual([true, true, text.help.browser]);
});

test('copies that another tutor has caused are printed at the exit', async () => {
  const platform = memoryPlatform();
  const complain = vi.spyOn(platform.program, 'complain');
  const { tutor } = create({ platform, lessons: { ...fakeLessonProvider(), takeCopies: () => ['a'] } });
  tutor.keepAtExit();
  expect(complain.mock.calls).toEqual([[`${text.save.otherTutor.leftLesson('a')}\n`]]);
  tutor.begin('first-look');
  await settle();
  Object.assign(tutor.run!, { isContinuedElsewhere: () => true });
  expect(tutor.takeSavingNews()).toEqual([text.save.otherTutor.openLesson('a')]);
});

test('in a list, the keys go into a group, out of it, and back to the first screen', () => {
  const { tutor } = create();
  const placeAfter = (command: 'choose' | 'fold' | 'list' | 'unfold') => {
    tutor.give(command);
    return `${tutor.model().screen} ${tutor.state.unfolded.length}`;
  };
  const commands = ['list', 'fold', 'choose', 'fold', 'unfold', 'fold', 'fold'] as const;
  expect(commands.map(placeAfter)).toEqual(['list 1', 'list 0', 'list 1', 'list 0', 'list 1', 'list 0', 'welcome 0']);
});
