/** The tutor's words and function keys at the prompt. */
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { plainLetters } from '../../../../src/lessons/texts/plain-letters.ts';
import { createWorld, NAMED_CLUSTERS } from '../../../../src/sim/cluster/world.ts';
import { textFor } from '../../../../src/ui/tutor/app/text/text.ts';
import { POLICIES } from '../../../../src/ui/tutor/core/policy.ts';
import { words, wordsOf } from '../../../../src/ui/tutor/core/tutor-words.ts';
import { oneIn, sweep, VARIATION } from '../../../support/sweep.ts';
import { fakeLesson } from '../../ink/fake-cluster.ts';
import { type OpenStep, openFake, openStep } from '../../ink/open-fake.ts';
import { type OpenTutor, openTutor } from '../../ink/open-tutor.ts';

const step = { ...fakeLesson, kind: 'read', hasMore: true } as const;
const typed = (app: OpenTutor) => app.tutor.shell?.terminal.editor.line;

type Check = (app: OpenStep) => void;
const calls =
  (call: string): Check =>
  (app) =>
    expect(app.calls).toEqual([call]);
const shows =
  (text: RegExp): Check =>
  (app) =>
    expect(app.screen()).toMatch(text);
const isAt =
  (place: object): Check =>
  (app) =>
    expect(app.tutor.model()).toMatchObject(place);

/** `project.test.ts` has those of a project. */
const commonWords = words.flatMap((word) => ('isLocal' in word ? [] : [word]));

const outcomes: Record<(typeof commonWords)[number]['command'], Check> = {
  next: calls('next'),
  back: calls('back'),
  hint: calls('hint'),
  solution: shows(/does not count as unaided/),
  goal: shows(/Goals:\n.*The client pod reaches/),
  more: calls('showMore'),
  skip: calls('next'),
  study: shows(/opens the lesson of an exercise/),
  undo: shows(/no change that can be undone/),
  slowly: shows(/nothing to play yet/),
  map: isAt({ overlay: 'map' }),
  trace: isAt({ overlay: 'trace' }),
  xray: shows(/X-ray: cp-1\/etcd/),
  timeline: isAt({ overlay: 'timeline' }),
  pause: shows(/■ paused/),
  speed: shows(/Give a number from 0\.01 to 1000/),
  word: isAt({ window: 'glossary' }),
  faults: shows(/Break something/),
  sandboxMenu: shows(/Save this moment/),
  attach: shows(/nothing to attach to/),
  zoom: (app) => expect(app.screen()).not.toContain('The web team'),
  copy: shows(/nothing to copy yet/),
  filter: (app) => expect(app.tutor.state.find.asking?.kind).toBe('filter'),
  mouse: (app) => expect(app.hasMouse()).toBe(false),
  language: shows(/3\/4 · ayuda/),
  restart: shows(/This throws your cluster away/),
  lessons: isAt({ screen: 'list' }),
  skills: isAt({ screen: 'skills' }),
  help: isAt({ window: 'help' }),
  quit: (app) => expect(app.quits()).toBe(1),
};

test.each(commonWords)('$en works by both names, with and without accents', async ({ command, en, es }) => {
  const names = new Set([en, es, plainLetters(es), es.toUpperCase(), es.normalize('NFD')]);
  for (const name of sweep([...names], (name) => name === es)) {
    const app = await openStep(step);
    if (!wordsOf(POLICIES.lesson).some((word) => word.command === command)) app.tutor.begin(undefined);
    await app.run(name);
    outcomes[command](app);
    expect(app.screen()).not.toContain('you said');
  }
});

test.each([
  ['f1', 'help'],
  ['f2', 'language'],
  ['f4', 'zoom'],
  ['f5', 'hint'],
  ['f6', 'next'],
  ['f8', 'pause'],
] as const)('%s does the same as %s, and keeps what is typed', async (key, command) => {
  const app = await openStep(step);
  app.press('l', 's', key);
  outcomes[command](app);
  expect(typed(app)).toBe('ls');
});

test('`copy` takes the last output, and `filter` a text', async () => {
  const app = await openStep(step);
  for (const line of ['one', 'two', 'copy']) await app.run(line);
  expect(app.screen()).toContain('Copied «you said two»');
  await app.run('filter said on');
  expect(app.screen().match(/you said \w+/g)).toEqual(['you said one']);
});

test('F3 opens and closes the search, and F7 inserts the command without running it', async () => {
  const app = await openStep(step);
  app.press('f3');
  expect(app.screen()).toContain('Find anything');
  app.press('f3', 'f7');
  expect(typed(app)).toBe('kubectl get endpointslices');
});

describe.each(sweep(['en', 'es'] as const, (language) => language === 'es'))('in the language %s', (language) => {
  test('Tab completes each word, also if its accent is left out', async () => {
    const app = await openStep(step, { language });
    for (const { [language]: name } of wordsOf(POLICIES.lesson)) {
      app.press('ctrl+u', ...plainLetters(name).slice(0, name.length > 4 ? -1 : undefined), 'tab');
      await expect.poll(() => typed(app), { interval: 1 }).toBe(`${name} `);
    }
  });

  test('the full help lists each word that works here, and no other', VARIATION, async () => {
    const app = await openStep(step, { language });
    app.resize(100, 60);
    await app.run('help');
    app.press('enter');
    const listed = words.filter((word) => app.screen().includes(`│ ${word[language]} `));
    expect(listed).toEqual(wordsOf(POLICIES.lesson));
  });
});

test('in an exam, the help speaks of tasks and says that the exam is saved', () => {
  const app = openFake();
  app.tutor.send({ type: 'screen.opened', screen: 'exam' });
  app.press('f1');
  expect(app.screen()).toMatch(/exam end +end the exam[\s\S]*next +go to the next task[\s\S]*the exam is saved/);
});

test('the help describes every word, and no other', () => {
  expect(Object.keys(textFor('en').wordsAbout).sort()).toEqual(words.map(({ command }) => command).sort());
});

test('a word of another screen says so', async () => {
  const app = openFake({ isSandbox: true });
  await app.run('pista');
  expect(app.screen()).toContain('pista does not work here. help lists what does.');
});

test.each([
  ...['x', '0', '-1', '1001', 'Infinity', '1 2'].map((bad) => [`speed ${bad}`, 'such as speed 10.']),
  ['xray nothing', 'No component or object is called nothing.'],
  ['xray *a*', 'No component or object is called *a*.'],
  ['word zzz', 'The glossary has no zzz.'],
  ['word taints', 'taint: A mark on a node'],
  ['palabra nodo', 'node: '],
  ['next please', 'you said next please'],
  ...['try', 'look', 'probar', 'solution use', 'ls; try'].map((line) => [line, `you said ${line}`]),
  ['map | head', 'you said map | head'],
])('%s prints «%s» and changes nothing', async (line, said) => {
  const app = await openStep(step);
  await app.run(line);
  expect(app.screen()).toContain(said);
  expect([app.calls, app.tutor.model().overlay, app.tutor.cluster.clock().speed]).toEqual([[], undefined, 10]);
});

test('speed takes a decimal comma and a ×; + and - go in steps between the limits', async () => {
  const app = await openStep(step);
  const speedAfter = (bytes: string) => {
    app.type(bytes);
    return app.tutor.cluster.clock().speed;
  };
  expect(['velocidad 0,5\r', 'speed 1x\r', 'trace\r+', '+'.repeat(12), '-'.repeat(12)].map(speedAfter)).toEqual([
    0.5, 1, 2, 1000, 0.01,
  ]);
});

test('time stands still in the timeline, and runs afterwards only if it did before', async () => {
  const app = await openStep(step);
  const isPausedAfter = (bytes: string) => {
    app.type(bytes);
    return app.tutor.cluster.clock().isPaused;
  };
  expect(['timeline\r', 'q', 'pause\rtimeline\r', 'q'].map(isPausedAfter)).toEqual([true, false, true, true]);
});

describe('with the real shell', () => {
  let app: OpenTutor;
  const output = async (line: string) => {
    await app.run(line);
    return app.tutor.shell?.terminal.lastOutput;
  };
  const isPaused = () => app.tutor.cluster.clock().isPaused;
  beforeAll(async () => {
    const world = createWorld(NAMED_CLUSTERS.single, 1);
    world.advance(60_000_000);
    app = await openTutor(1, 'en', { world });
    await app.run('kubectl run store --image=redis:8');
    await app.run('kubectl run db --image=postgres:17 --env=POSTGRES_PASSWORD=secret');
    await app.run('kubectl run oracle --image=mysql:9 --env=MYSQL_ROOT_PASSWORD=secret; sleep 40');
  });
  afterAll(() => app.close());

  test.each(['help commands', 'ayuda comandos'])('%s lists the commands of the shell', async (line) => {
    expect(await output(line)).toContain('kubectl');
  });

  test('a word after a command waits for it', async () => {
    await app.run('clear');
    expect(await output('sleep 1; echo one; word pod; echo two')).toBe('one\ntwo\n');
    expect(app.tutor.shell?.terminal.scrollback.lines.slice(-4)).toMatchObject(['one', { tone: 'info' }, 'two', '']);
    expect(app.screen()).toContain('▌ pod: ');
  });

  test('words, digits and empty lines in a here-document are text', async () => {
    for (const line of ['cat <<E', 'quit', '', '1', 'a; map']) await app.run(line);
    expect([await output('E'), app.quits()]).toEqual(['quit\n\n1\na; map\n', 0]);
  });

  test.each(['store -- redis-cli', 'db -- psql -U postgres'])(
    'in %s, the words belong to the program',
    async (program) => {
      await app.run(`kubectl exec -it ${program}`);
      expect(app.tutor.shell?.terminal.prompt).not.toContain('laptop');
      for (const line of ['help', 'map;', 'quit']) await app.run(line);
      const { overlay, window } = app.tutor.model();
      expect([app.quits(), overlay, window]).toEqual([0, undefined, undefined]);
      expect(app.tutor.shell?.terminal.prompt).toContain('laptop');
    },
  );

  test.each(sweep(['ssh node-1', 'kubectl exec -it store -- sh', 'kubectl exec -it oracle -- bash'], oneIn(3)))(
    'words still work after %s',
    async (line) => {
      await app.run(line);
      expect(app.tutor.shell?.terminal.prompt).not.toContain('laptop');
      const before = isPaused();
      await app.run('pause');
      const after = isPaused();
      await app.run('exit');
      expect(after).toBe(!before);
    },
  );
});
