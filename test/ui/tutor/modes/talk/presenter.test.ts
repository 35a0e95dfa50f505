import { expect, test, vi } from 'vitest';
import { nextTurn } from '../../../../../src/platform/next-turn.ts';
import { startChosenTalk } from '../../../../../src/ui/tutor/app/chosen-talk.ts';
import { readBoard } from '../../../../../src/ui/tutor/modes/talk/notes/board.ts';
import { recentTalk } from '../../../../../src/ui/tutor/modes/talk/player/saved-talk.ts';
import { present } from '../../../../../src/ui/tutor/modes/talk/presenter.ts';
import type { TalkEvent, TalkInput } from '../../../../../src/ui/tutor/modes/talk/talk-state.ts';
import { talkWords } from '../../../../../src/ui/tutor/modes/talk/words.ts';
import { memoryPlatform } from '../../../../support/memory-platform.ts';
import { freshParts, smallLesson } from './small-lesson.ts';
import { ticksUntil, toyCluster } from './toy-cluster.ts';

type Opened = Extract<TalkEvent, { type: 'lesson.opened' }>;
const words = talkWords.en;
/** The beats: 0 a text, 1 `ls`, 2 and 3 texts. */
const steps = { a: { commands: ['ls'] }, b: {}, c: {} };
const bookmarks = [0, 1, 2].map(() => ({ atUs: 0, inputs: 0, lines: 2 }));
const saved = {
  version: 1,
  lessons: ['one'],
  lesson: 'one',
  keptAtMs: 0,
  spent: {},
  screen: ['old', ''],
  session: '',
  steps: [...'aabc'],
};

/** A tutor without machines, whose test sends what they would. */
function giveTalk(given: object = {}, lessonOptions: object = {}) {
  const platform = memoryPlatform();
  const [sent, toTalk] = [[] as { type: string; talk?: TalkInput }[], [] as TalkEvent[]];
  const exits: (() => void)[] = [];
  const program = { ...platform.program, onExit: (action: () => void) => exits.push(action), complain: vi.fn() };
  const lessons = { steps: steps as Parameters<typeof smallLesson>[0] };
  const lessonOf = (id: string) => (id ? smallLesson(lessons.steps, { id, ...lessonOptions }) : undefined);
  const state = { language: 'en', message: '', bigScreen: {} };
  const snapshot = { context: { page: { index: 0, isAtEnd: false } } };
  const tutor = {
    ...toyCluster(),
    state,
    screen: 'talk',
    isLoading: false,
    run: undefined as object | undefined,
    options: { platform: { ...platform, program } },
    view: {},
    onChange: () => {},
    onBug: vi.fn(),
    workspaces: {
      get open(): object {
        return tutor;
      },
      loadLesson: vi.fn(),
      leave: vi.fn(),
    },
    talk: { getSnapshot: () => snapshot, subscribe: vi.fn(), send: (event: TalkEvent) => toTalk.push(event) },
    model: (): object => ({ screen: tutor.screen, isLoading: tutor.isLoading, state }),
    text: () => ({ present: words }),
    send: (event: (typeof sent)[number]) => sent.push(event),
    refresh: () => {},
    load: (work: Promise<void>) => work,
    begin: vi.fn(),
    say: vi.fn(),
    askFor: vi.fn(),
  };
  const talk = { lessons: ['one'], directory: '/state', now: () => 0, lessonOf, ...given };
  const parts = {
    ...tutor.options,
    workspaces: tutor.workspaces,
    actor: () => tutor.talk,
    nextIncident: () => 'encore',
  };
  present(tutor as never, talk as never, parts as never);
  const input = sent.pop()?.talk as TalkInput;
  const { presenter } = input;
  const follow = () => {
    toTalk.length = 0;
    presenter.followScreen();
    return toTalk[0] as Opened;
  };
  const open = (id: string) => {
    Object.assign(tutor, toyCluster(), { run: { id, view: () => ({}) } });
    return follow();
  };
  /** @returns the saved talk */
  const restAt = async ({ lesson }: Opened, beat: number) => {
    const report = vi.fn();
    lesson.player.travel(beat, true, report);
    await ticksUntil(() => report.mock.lastCall?.[0].type === 'beat.shown');
    lesson.player.rest();
    for (const _turn of [1, 2, 3]) await nextTurn();
    return recentTalk(platform.files, '/state', 0);
  };
  return { exits, files: platform.files, follow, input, lessons, open, presenter, program, restAt, sent, talk, tutor };
}

test("the last slide has the speaker in one line, and a command without the speaker's paths", () => {
  const { input } = giveTalk({ speaker: ' Ana\n Gil ', link: 'https://example.org' }, { isFromPack: true });
  const command = 'npx k8s-descompuesto learn one --lessons small';
  expect(input).toMatchObject({
    speaker: 'Ana Gil',
    invitation: undefined,
    lastSlide: { link: 'https://example.org', command, title: undefined },
  });
  expect(giveTalk({}, { demo: { file: 'a.md' } }).input).toMatchObject({
    speaker: undefined,
    lastSlide: { title: 'Small' },
  });
});

test('a new page of the big screen begins at its first or its last piece', () => {
  const { sent, tutor } = giveTalk();
  const last = { index: 1, isAtEnd: true };
  for (const page of [last, last, { index: 1, isAtEnd: false }])
    tutor.talk.subscribe.mock.lastCall?.[0]({ context: { page } });
  expect(sent).toEqual([Number.POSITIVE_INFINITY, 0].map((page) => ({ type: 'page.turned', page })));
});

test('a lesson is opened once, and continues at its beat after a look at the list', async () => {
  const { follow, open, restAt, tutor } = giveTalk({ firstBeat: 2 });
  expect(follow()).toEqual({ type: 'lesson.closed' });
  const opened = open('one');
  expect(opened).toMatchObject({
    beat: 2,
    isPlayed: false,
    lesson: { beatCount: 4, checkpoints: [0, 2, 3], hasEncore: false },
  });
  expect(follow()).toBeUndefined();
  await restAt(opened, 1);
  tutor.screen = 'list';
  expect(follow()).toEqual({ type: 'lesson.closed' });
  tutor.screen = 'talk';
  expect(follow()).toEqual({ ...opened, beat: 1, isPlayed: true });
  expect(open('two')).toMatchObject({ beat: 0, lesson: { id: 'two' } });
});

test('a lesson from the list joins the talk after the current one', () => {
  const { open, presenter, tutor } = giveTalk({ lessons: ['one', 'two'] });
  const nextAfter = (id: string) => {
    open(id);
    presenter.openNextLesson();
    return presenter.hasNextLesson() && tutor.begin.mock.lastCall?.[0];
  };
  expect(['one', 'extra', 'one', 'two'].map(nextAfter)).toEqual(['two', 'two', 'extra', false]);
});

test.each([
  ['one', {}, 1, { beat: 1, isPlayed: true }, 'old'],
  ['one', {}, 2, { beat: 2, isPlayed: true }, 'old'],
  ['one', freshParts('b'), 1, { beat: 1, isPlayed: true }, ''],
  ['one', freshParts('b'), 2, { beat: 2, isPlayed: false }, ''],
  ['two', {}, 1, { beat: 0, isPlayed: false }, ''],
])('the lesson %s with %j, after an interruption at beat %i, opens with %j', (id, options, beat, opened, firstLine) => {
  const { open, tutor } = giveTalk({ resumed: { ...saved, progress: { beat, bookmarks } } }, options);
  expect([open(id), tutor.shell.terminal.scrollback.lines[0]]).toMatchObject([opened, firstLine]);
  expect(open('one')).toMatchObject({ beat: 0, isPlayed: false });
});

test.each([
  [{}, {}, 1, 'exact'],
  [{}, freshParts('b'), 1, 'plain'],
  [{}, {}, 3, undefined],
  [{ lessons: ['one', 'two'] }, {}, 3, 'exact'],
  [{ isUnsaved: true }, {}, 1, undefined],
])('a talk with %j and %j is saved at beat %i as %s', async (given, options, beat, session) => {
  const { open, restAt, tutor } = giveTalk(given, options);
  const opened = open('one');
  await restAt(opened, 0);
  const talk = await restAt(opened, beat);
  expect(talk && [talk.session, talk.progress.beat, talk.steps, talk.screen]).toEqual(
    session && [session, beat, saved.steps, ['laptop:~$ ls', 'ls ran', '']],
  );
  expect(tutor.onBug).not.toHaveBeenCalled();
});

test.each([false, true])('a talk that is not saved (%s) leaves the saved one in its place', (isUnsaved) => {
  const { files, presenter } = giveTalk({ isUnsaved });
  files.save('/state/talk.json', '{}');
  presenter.forget();
  expect(files.read('/state/talk.json') !== undefined).toBe(isUnsaved);
});

test.each([
  [true, false, 1],
  [true, true, 0],
  [false, false, 0],
])(
  'at the exit, a talk that was replaced (%s) and closed (%s) names %i copies',
  async (isReplaced, isClosed, count) => {
    const { exits, files, open, presenter, program, restAt } = giveTalk();
    const talk = await restAt(open('one'), 0);
    if (isReplaced) files.save('/state/talk.json', JSON.stringify({ ...talk, lesson: 'other' }));
    if (isClosed) presenter.close();
    for (const exit of exits) exit();
    expect(program.complain).toHaveBeenCalledTimes(count);
  },
);

test('an edited lesson is loaded again at the same step, and an error in it is said', async () => {
  const watch = vi.fn();
  const { lessons, open, restAt, tutor } = giveTalk({ watch });
  await restAt(open('one'), 2);
  for (const read of ['a mistake', { id: 'two' }, { id: 'one' }]) watch.mock.lastCall?.[1](read);
  await nextTurn();
  expect([tutor.say.mock.calls, tutor.workspaces.loadLesson.mock.calls]).toEqual([[['a mistake']], [['one']]]);
  lessons.steps = { first: {}, ...steps };
  expect(open('one')).toMatchObject({ beat: 3, isPlayed: true });
  expect(watch).toHaveBeenCalledOnce();
});

test.each([true, false])('the notes say who can join a room that is public: %s', async (isPublic) => {
  const { files, open, presenter, restAt } = giveTalk({ room: { address: 'http://room/', isPublic } });
  await restAt(open('one'), 0);
  presenter.describeRoom();
  expect(readBoard(files, '/state')?.notes).toContain(words[isPublic ? 'roomIsPublic' : 'roomIsLocal']);
});

test('only the message about hidden commands is cleared after them', () => {
  const { presenter, sent, tutor } = giveTalk();
  presenter.say('busy');
  expect(sent.splice(0)).toEqual([{ type: 'message.shown', message: words.busy, key: 'busy' }]);
  const isCleared = (messageKey: string | undefined) => {
    Object.assign(tutor.state, { messageKey });
    presenter.clearBusyMessage();
    return sent.length > 0;
  };
  expect([undefined, 'busy'].map(isCleared)).toEqual([false, true]);
});

test.each([
  [false, 'encore', 1, false],
  [false, 'other', 1, true],
  [true, 'encore', 0, true],
])(
  'the encore, while a lesson loads (%s), with %s open, begins %i times',
  async (isLoading, openId, count, isPaused) => {
    const { presenter, tutor } = giveTalk();
    Object.assign(tutor, { isLoading, run: { id: openId } });
    presenter.startEncore();
    await nextTurn();
    expect([tutor.begin.mock.calls.length, tutor.clock.isPaused]).toEqual([count, isPaused]);
  },
);

test.each<[string, object, string | undefined, string[]]>([
  ['starts', {}, undefined, ['load']],
  ['continues if it was interrupted', {}, 'one', ['load', words.goesOn]],
  ['asks to discard another one', {}, 'two', ['discard']],
  ['ends if its lesson does not open', { run: undefined }, undefined, ['load', 'leave']],
  ['waits for a lesson that loads', { isLoading: true }, undefined, []],
  ['is a lesson in the plain tutor', { view: { echo: () => {} } }, undefined, [words.needsScreen, 'begin']],
  ['joins the talk of the command line', { options: { talk: {} } }, undefined, ['begin']],
])('a talk from the list %s', async (_, given, interrupted, calls) => {
  const { files, talk, tutor } = giveTalk();
  const made: string[] = [];
  const note = (call: string) => void made.push(call);
  const workspaces = { loadLesson: () => note('load'), leave: () => note('leave') };
  Object.assign(tutor, { run: {}, say: note, askFor: note, begin: () => note('begin'), workspaces }, given);
  const earlier = {
    ...saved,
    lessons: [interrupted],
    lesson: interrupted,
    keptAtMs: Date.now(),
    progress: { beat: 0, bookmarks },
  };
  if (interrupted) files.save('/state/talk.json', JSON.stringify(earlier));
  const setUp = async (asked: object) => ({ message: '', talk: { ...talk, ...asked } });
  Object.assign(tutor.options, { talkSource: { ...talk, setUp } });
  await startChosenTalk(tutor as never, 'one');
  expect(made).toEqual(calls);
});
