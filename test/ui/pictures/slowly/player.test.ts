/** How a replay is found, and how it is played. */
import { describe, expect, test } from 'vitest';
import { parseEntry } from '../../../../src/lessons/run/picture-entry.ts';
import { runAllSteps } from '../../../../src/sim/cluster/world.ts';
import { SECOND } from '../../../../src/sim/lib/units.ts';
import { type Change, changesIn } from '../../../../src/ui/pictures/mechanism/change.ts';
import { causedStills, stillsOf } from '../../../../src/ui/pictures/mechanism/stills.ts';
import { type ReplayRequest, SlowlyPlayer } from '../../../../src/ui/pictures/slowly/player.ts';
import { filmOfLast, findReplay, mayHaveFilm, sentenceOf } from '../../../../src/ui/pictures/slowly/replay.ts';
import { webCluster } from '../../cluster/web-cluster.ts';

const [SCALE, READ] = ['kubectl scale deployment web --replicas=3', 'kubectl get pods'];
const CHART = ['chart/reconcile', 'deployment/web'];
const NO_LIMIT = Number.POSITIVE_INFINITY;

/** A story ends 20 s after the present in a world with a program of the learner, which keeps these tests short. */
async function after(lines: readonly string[], options = {}) {
  const opened = webCluster(options);
  const command = { line: 'tee note', program: 'mine.sh', host: 'laptop', at: 0 };
  opened.world.inject({ type: 'write-file', host: 'laptop', path: '/root/note', content: '' }, command as never);
  opened.world.keyframe();
  opened.world.advance(1_000);
  for (const line of lines) await opened.type(line, 0.001);
  return opened;
}

const { cluster, world } = await after([SCALE, READ]);
const typed = cluster.history.commands;
const scaling = typed.slice(0, 1);
const subjectWith = (entries: readonly string[], focus?: object) =>
  ({ world, language: 'en', entries: entries.map(parseEntry), focus }) as never;
const film = runAllSteps(filmOfLast(subjectWith(CHART), scaling))!;
const hops = film.hops.length;

describe('the replay', () => {
  test('is the film of the last command that has one, but a step asks only for that of the very last', () => {
    const found = runAllSteps(findReplay(subjectWith(CHART), typed, false))!;
    expect([found.kind, found.change.line, found.nowUs, film.nowUs]).toEqual(['film', SCALE, world.now, NO_LIMIT]);
    expect(sentenceOf(found, 0, 'en')).toBe('A worker takes deploy/web, and compares wanted with found.');
    expect(runAllSteps(filmOfLast(subjectWith(CHART), typed))).toBeUndefined();
    expect(runAllSteps(findReplay(subjectWith(CHART), typed.slice(1), false))).toBeUndefined();
  });

  test.each([
    [CHART, { programs: [{}] }, true],
    [CHART, { programs: [{}, { replaces: 'kubelet' }] }, false],
    [[], undefined, false],
  ])('with the picture %j and %j may be a film: %s', (entries, focus, expected) => {
    expect(mayHaveFilm(subjectWith(entries, focus), scaling)).toBe(expected);
  });

  test('is a story if the picture has no steps for it, without what might give a secret away', () => {
    const kinds = (isSecret: boolean) => {
      const story = runAllSteps(findReplay(subjectWith(['chart/etcd']), typed, isSecret));
      return story?.kind === 'story' && [story.isPartial, story.hops.map(({ kind }) => kind).join(' ')];
    };
    expect(kinds(false)).toEqual([
      false,
      expect.stringMatching(/^asked stored scaled created bound (pulling )?started ready joined rules$/),
    ]);
    expect(kinds(true)).toEqual([true, 'asked stored scaled created bound started ready']);
  });
});

describe('the stills', () => {
  const [change] = changesIn(world, scaling, []);
  /** @param sentenceAt  the narrator's step after its nth event */
  function stills(sentenceAt: (count: number) => string | false, patienceUs: number) {
    let count = 0;
    const narrate = (_: unknown, { inputs }: Change) => ({
      after: () => [inputs.length > 0 && sentenceAt(count++)].flatMap((sentence) => (sentence ? { sentence } : [])),
      patienceUs: () => patienceUs,
      end: () => [{ sentence: 'end' }],
    });
    return runAllSteps(stillsOf({ narrate, controlsOf: () => [] } as never, subjectWith([]), change!));
  }

  test('keep only the last of equal sentences in a row, and end when the narrator stops waiting', () => {
    const told = stills((count) => ['a', 'b', 'b', 'a'][count] ?? false, SECOND / 2);
    expect(told.map(({ sentence }) => sentence)).toEqual(['a', 'b', 'a', 'end']);
    expect(told.at(-1)?.atUs).toBe(Math.max(told[2]!.atUs, change!.endUs));
  });

  /** `ab@1 c@2 | end`: an event with two steps after one second, another after two, and the ending. */
  function narration(text: string) {
    const [events = '', ending = ''] = text.split('|');
    const stillsIn = (event: string) => {
      const [letters = '', seconds = 0] = event.trim().split('@');
      return [...letters].map((sentence) => ({ sentence, atUs: Number(seconds) * SECOND, picture: 0, controls: [] }));
    };
    return { events: events.split(' ').filter(Boolean).map(stillsIn), ending: stillsIn(ending) };
  }

  test.each([
    ['all of a quiet cluster', 'ab@0 c@1 | z', '| z', 'abcz'],
    ['none of an earlier command', 'ab@0 c@1 d@2 | z', 'ab@0.01 d@2 | y', 'cz'],
    ['a retry that the command has brought forward', 'ab@0 | z', 'ab@8 | z', 'abz'],
    ['an event that ends differently', 'ab@0', 'ac@0', 'ab'],
    ['the second of two equal events', 'ab@0 ab@0', 'ab@0', 'ab'],
    ['nothing if the command has made no difference', 'ab@0 | z', 'ab@0 | z', ''],
    ["the way of the command's own request", 'ab@0 | xy', 'ab@0 | z', 'xy'],
  ])('tell %s', (_, told, anyway, expected) => {
    const caused = causedStills(narration(told), narration(anyway));
    expect(caused.map(({ sentence }) => sentence).join('')).toBe(expected);
  });

  test('are at most sixteen', () => {
    expect(stills(String, SECOND).map(({ sentence }) => sentence)).toEqual(
      Array.from({ length: 16 }, (_, index) => `${index}`),
    );
  });
});

function playerOf(commands = scaling, own = world) {
  const calls: string[] = [];
  const source = {
    commands,
    subject: () => ({ world: own, language: 'en', entries: CHART.map(parseEntry), focus: undefined }) as const,
    scene: () => 'before' as never,
    controls: () => ['controls before'] as never,
    speed: () => 1,
    typed: () => source.commands,
    isSecret: () => false,
    skipTo: (atUs: number) => void calls.push(`skip to ${atUs}`),
  };
  const player = new SlowlyPlayer(source);
  const pass = (elapsedMs = 0) => {
    player.pass(elapsedMs, NO_LIMIT);
    return player.shown?.index;
  };
  const play = (more: Partial<ReplayRequest> = {}) =>
    player.play({
      language: () => 'en',
      onPlaying: (isPlaying) => calls.push(isPlaying ? 'playing' : 'not playing'),
      onHop: (_, index) => calls.push(`hop ${index}`),
      onEnd: (replay) => calls.push(`end of ${replay?.kind}`),
      ...more,
    });
  const toLastHop = () => {
    for (let hop = pass()!; hop < hops - 1; hop++) {
      player.next();
      pass();
    }
  };
  const flags = [
    'isPlaying',
    'isMoving',
    'isAtLastHop',
    'hasHops',
    'isBeforeOutcome',
    'expected',
    'holdsClock',
  ] as const;
  return { calls, pass, play, player, source, toLastHop, flags: () => flags.filter((flag) => player[flag]).join(' ') };
}

describe('the player', () => {
  test('with --auto, shows each hop long enough to read it, and rests on the last', () => {
    const { calls, flags, pass, play, player } = playerOf();
    expect([flags(), player.step(-1), player.skip(), pass()]).toEqual(['', false, false, undefined]);
    play({ isAuto: true });
    player.next();
    expect([flags(), player.step(1), player.scene(subjectWith(CHART))]).toEqual([
      'isPlaying isMoving holdsClock',
      false,
      undefined,
    ]);
    expect([pass(), flags(), player.traffic()]).toEqual([0, 'isPlaying hasHops holdsClock', undefined]);
    const { sentence } = film.hops[0]!;
    expect(player.scene(subjectWith(CHART))).toMatchObject({
      kind: 'chart',
      replayed: { index: 0, count: hops, sentence },
    });
    const { revision } = player;
    expect([pass(1_199 + 45 * sentence.length), player.revision, pass(1), player.revision]).toEqual([
      0,
      revision,
      1,
      revision + 1,
    ]);
    for (let hop = 0; hop < hops; hop++) pass(10_000);
    expect(calls).toEqual(['playing', ...film.hops.map((_, index) => `hop ${index}`), 'end of film', 'not playing']);
    expect([flags(), player.shownKind, player.step(1)]).toEqual(['isAtLastHop hasHops', 'film', false]);
  });

  test('waits after an arrow key even with --auto, and tells neither a hop nor the end twice', () => {
    const { calls, flags, pass, play, player, toLastHop } = playerOf();
    play({ isAuto: true });
    expect([pass(), player.step(-1), pass(10_000), player.step(1), flags(), pass(10_000)]).toEqual([
      0,
      false,
      0,
      true,
      'isPlaying isMoving hasHops holdsClock',
      1,
    ]);
    toLastHop();
    expect([player.step(1), player.isMoving, pass(), player.isPlaying]).toEqual([false, true, hops - 1, false]);
    calls.length = 0;
    expect([player.step(-1), pass(), player.skip(), pass(), player.skip()]).toEqual([
      true,
      hops - 2,
      true,
      undefined,
      false,
    ]);
    expect([player.step(-1), pass()]).toEqual([true, hops - 2]);
    toLastHop();
    player.next();
    pass();
    expect(calls).toEqual(['playing', 'not playing', 'playing', 'not playing']);
  });

  test('waits for the reader, who can go to any hop', () => {
    const { calls, pass, play, player } = playerOf();
    play();
    const at = (index: number) => {
      player.goTo(index);
      return pass(60_000);
    };
    expect([pass(), pass(60_000), at(2), at(1), at(99), at(-1), player.isPlaying]).toEqual([
      0,
      0,
      2,
      1,
      hops - 1,
      0,
      true,
    ]);
    expect(calls).toEqual(['playing', ...film.hops.map((_, index) => `hop ${index}`)]);
  });

  test('shows the motion of a touch by itself, without a sentence, and holds neither the clock nor the outcome', () => {
    const { flags, pass, player, source } = playerOf([]);
    player.expect('en', 'motion');
    source.commands = scaling;
    player.move('en');
    expect([player.heldScene, player.controls, flags()]).toEqual(['before', ['controls before'], 'expected']);
    pass();
    const scene = player.scene(subjectWith(CHART));
    expect([player.heldScene, flags()]).toEqual([undefined, '']);
    expect(scene).toMatchObject({ kind: 'chart', moving: { index: 0 } });
    expect(scene).not.toHaveProperty('replayed');
    for (let ms = 0; ms < 3_500; ms += 50) pass(50);
    expect([player.scene(subjectWith(CHART)), player.controls]).toEqual([undefined, undefined]);
  });

  test('lets go of the picture if the command of a touch waits', () => {
    const { pass, player, source } = playerOf([]);
    player.expect('en', 'motion');
    source.commands = scaling;
    pass(5_000);
    expect([player.heldScene, player.expected]).toEqual([undefined, undefined]);
  });

  test("brings the cluster past the last hop of a step's film that a command interrupts", () => {
    const { calls, pass, play, player } = playerOf();
    play({ isOfStep: true });
    pass();
    player.stop();
    expect(calls.slice(-2)).toEqual([`skip to ${film.hops.at(-1)!.atUs + SECOND / 2}`, 'not playing']);
  });

  test('for a screen reader, closes at the end', () => {
    const { flags, pass, play, player, toLastHop } = playerOf();
    play({ isSpoken: true, leavesClock: true });
    expect([pass(), pass(60_000), flags()]).toEqual([0, 0, 'isPlaying hasHops']);
    toLastHop();
    player.next();
    expect([pass(), flags()]).toEqual([undefined, 'hasHops']);
  });

  test("holds the picture from before a step's command, and the outcome until the film has ended", () => {
    const { calls, flags, pass, play, player, source } = playerOf([]);
    player.expect('en', 'replay');
    expect([player.heldScene, flags()]).toEqual([undefined, 'expected']);
    source.commands = scaling;
    expect([player.heldScene, flags()]).toEqual(['before', 'isBeforeOutcome expected']);
    play({ isOfStep: true });
    expect([player.heldScene, pass(), flags()]).toEqual(['before', 0, 'isPlaying hasHops isBeforeOutcome holdsClock']);
    player.skip();
    expect([pass(), pass(), flags()]).toEqual([undefined, undefined, 'hasHops']);
    expect(calls).toEqual([
      'playing',
      `skip to ${film.hops[0]?.atUs}`,
      'hop 0',
      'not playing',
      `skip to ${film.hops.at(-1)?.atUs}`,
    ]);
    player.step(-1);
    expect(flags()).toBe('isPlaying hasHops holdsClock');
    calls.length = 0;
    player.skip();
    expect([pass(), calls]).toEqual([undefined, ['not playing']]);
  });

  test.each([
    [{ isOfStep: true }, [`skip to ${film.hops.at(-1)?.atUs}`]],
    [{ isOfStep: true, leavesClock: true }, []],
    [{}, []],
  ])(
    'brings the cluster to the last hop of a skipped film only for a step that moves the clock (%j)',
    (request, skips) => {
      const { calls, pass, play, player } = playerOf();
      play(request);
      player.skip();
      pass();
      expect(calls).toEqual(['playing', 'not playing', ...skips]);
    },
  );

  test.each([
    [{ isOfStep: true }, []],
    [{}, ['playing', 'end of undefined', 'not playing']],
  ])('has nothing to play for a read (%j)', (request, expected) => {
    const { calls, flags, pass, play, player } = playerOf(typed.slice(1));
    player.expect('en', 'replay');
    play(request);
    expect([player.expected, player.revision > 0, pass(), flags(), calls]).toEqual([
      undefined,
      true,
      undefined,
      '',
      expected,
    ]);
  });

  test('forgets a film when the language changes', () => {
    const { flags, pass, play } = playerOf();
    let language: 'en' | 'es' = 'en';
    play({ language: () => language });
    pass();
    language = 'es';
    expect([pass(), flags()]).toEqual([undefined, '']);
  });

  test('leaves the last hop when the mechanism has news', () => {
    const own = world.fork();
    const { pass, play, player, toLastHop } = playerOf(scaling, own);
    play();
    toLastHop();
    player.next();
    expect([pass(), pass(), pass()]).toEqual([hops - 1, hops - 1, hops - 1]);
    own.inject({ type: 'fault', fault: { kind: 'pause', process: 'cp-1/kube-controller-manager' }, heal: false });
    expect(pass()).toBeUndefined();
  });
});

test('during a story the cluster stands still, and the screens show the moment of each hop', async () => {
  const { cluster: own, world: present } = await after(['kubectl create service clusterip db --tcp=80']);
  const { slowly } = own;
  const nowUs = present.now;
  const shown = () => {
    own.pass(100, 60_000);
    return [
      own.traffic().replayed?.index,
      own.cluster().services,
      own.scene('en').notes[0]?.text.match(/^\d\//)?.[0],
      present.now - nowUs,
    ];
  };
  slowly.play({ language: () => 'en' });
  expect(shown()).toEqual([0, 3, '1/', 0]);
  slowly.next();
  expect(shown()).toEqual([1, 4, '2/', 0]);
  slowly.step(-1);
  expect(shown()).toEqual([0, 3, '1/', 0]);
  const { revision } = own;
  expect([shown()[0], own.revision - revision]).toEqual([0, 1]);
  slowly.skip();
  expect(shown()).toEqual([undefined, 4, undefined, SECOND / 10]);
});

test("in a lesson, a step's film replaces the scene, and the cluster follows its hops", async () => {
  const focus = { lesson: { picture: CHART, goals: {} }, isSecret: false, goals: {} };
  const { cluster: own, type, world: present } = webCluster({ focus: () => focus as never });
  const before = own.scene('en');
  own.slowly.expect('en', 'replay');
  await type(SCALE);
  expect([own.scene('en') === before, own.scene('en', true).kind === 'chart']).toEqual([true, false]);
  own.slowly.play({ language: () => 'en', isOfStep: true, isAuto: true });
  for (let hop = 0; hop < 3; hop++) own.pass(10_000, 60_000);
  expect(own.scene('en')).toMatchObject({ kind: 'chart', replayed: { index: 2 } });
  expect(present.now).toBe(own.slowly.shown?.replay.hops[2]?.atUs);
  own.history.look(present.now - 1);
  expect(own.scene('en')).not.toHaveProperty('replayed');
  own.rewind(1);
  expect([own.slowly.hasHops, own.history.lookingAtUs]).toEqual([false, undefined]);
});

const controllerFocus = {
  lesson: { picture: ['close-up/controller', 'deployment/web'], goals: {} },
  isSecret: false,
  goals: {},
};

test('a film tells nothing of the command before it, even if that has left the cluster in the middle of its work', async () => {
  const { cluster: own, type, world: present } = webCluster({ focus: () => controllerFocus as never });
  const sentences = () => {
    const found = own.slowly.find({ language: () => 'en', isOfStep: true });
    return found?.kind === 'film' ? found.hops : [];
  };
  await type('kubectl scale deployment web --replicas=1');
  present.runUntil(sentences().at(-1)!.atUs);
  await type('kubectl run stray --image=nginx -l app=web');
  expect(
    sentences()
      .map(({ sentence }) => sentence)
      .join(),
  ).not.toContain('scaled');
  await type('kubectl scale deployment web --replicas=4');
  await type('kubectl create configmap unrelated');
  expect(sentences()).toEqual([]);
});

test('the controls show the moment of the picture, and a touch gets those of the present', async () => {
  const { cluster: own, type } = webCluster({ focus: () => controllerFocus as never });
  const counts = () =>
    [own.shownControls('en'), own.controls('en')].map(([first]) => first?.kind === 'replicas' && first.count);
  own.slowly.expect('en', 'replay');
  await type(SCALE);
  expect(counts()).toEqual([2, 3]);
  own.slowly.play({ language: () => 'en', isOfStep: true });
  own.pass(0, 60_000);
  expect(counts()).toEqual([3, 3]);
});
