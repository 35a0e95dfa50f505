/** The components of the working screen, and the rows that each part gets. ink-testing-library's terminal has 100 columns. */
import { Box } from 'ink';
import { cleanup, render } from 'ink-testing-library';
import type { ReactNode } from 'react';
import { afterEach, describe, expect, test, vi } from 'vitest';
import {
  Band,
  Output,
  Prompt,
  SceneView,
  StepText,
  ToDo,
  WorkHeader,
} from '../../../../src/ui/ink/components/work.tsx';
import { AppContext } from '../../../../src/ui/ink/hooks/use-model.ts';
import { WorkScreen } from '../../../../src/ui/ink/screens/work-screen.tsx';
import { sceneRows } from '../../../../src/ui/ink/work/scene.ts';
import { noAttention } from '../../../../src/ui/pictures/scene/cluster-scene.ts';
import type { Scene } from '../../../../src/ui/pictures/scene/scene.ts';
import type { LessonView } from '../../../../src/ui/tutor/modes/lesson/view/step-view.ts';
import type { GoalView } from '../../../../src/ui/tutor/modes/lesson/view/task-view.ts';
import { cells, withoutColours } from '../../../../src/ui/words/line.ts';
import { fakeLesson, fakeQuestion } from '../fake-cluster.ts';
import { openFake, openStep } from '../open-fake.ts';
import type { OpenTutor } from '../open-tutor.ts';
import { partsOf } from './parts.ts';

afterEach(cleanup);

const thing = { health: 'good', word: '', details: [] } as const;
const pod = { ...thing, key: 'pod', shape: 'pod', kind: 'Pod', name: 'tea', group: 'tea', node: 'node-1' } as const;
const tier = {
  services: [{ ...thing, key: 'menu', shape: 'service', kind: 'Service', name: 'menu' }],
  pods: {
    listed: [{ ...pod, lifecycle: 'ready' }],
    counts: [{ lifecycle: 'ready', health: 'good', count: 1 }],
    total: 1,
  },
  sources: [],
  owners: [],
  chains: [],
} as const;
const scene: Scene = {
  kind: 'byOwner',
  language: 'en',
  groups: [{ visitors: [], entrance: [], tiers: [tier] }],
  links: [{ kind: 'traffic', from: 'menu', to: 'pod', health: 'good', word: '' }],
  trips: [],
  askedDetails: [],
  furtherDetails: [],
  attention: noAttention,
  notes: [],
};
const goal = (text: string, detail = '', state: GoalView['state'] = 'open'): GoalView => ({ text, detail, state });
const task: LessonView = {
  ...fakeLesson,
  text: 'Repair it.',
  hints: [],
  commands: [],
  goals: [goal('Eight pods are Ready.', '2 of 8 pods are Ready.'), goal('The site answers.', 'Nobody answers.')],
};

async function open(step: Partial<LessonView> = {}, width = 80, height = 24) {
  const app = await openStep({ ...task, ...step });
  app.tutor.cluster.scene = () => scene;
  app.tutor.cluster.setSpeed(1);
  app.resize(width, height);
  return {
    ...app,
    /** Runs a command of one row, whose output has `count` rows. */
    async print(count: number) {
      const shell = app.tutor.shell;
      shell?.submit('echo');
      await app.settled();
      if (count > 1) shell?.tell({ tone: 'info', markdown: '', output: Array(count - 1).fill('line') });
      app.tutor.folding.makeRoomForLastCommand();
    },
    parts() {
      app.frame();
      return partsOf(app.app.model());
    },
  };
}

function mount(component: ReactNode, { app, tutor }: OpenTutor) {
  const { lastFrame } = render(
    <AppContext value={app}>
      <Box flexDirection="column" width={tutor.state.width}>
        {component}
      </Box>
    </AppContext>,
  );
  return () =>
    withoutColours(lastFrame()?.replaceAll('\n', '¶') ?? '')
      .split('¶')
      .map((row) => row.trimEnd());
}

describe('the components', () => {
  test('WorkHeader shows the title or the scene, the step, and a clock that does not run as usual', async () => {
    const app = await open({}, 60);
    expect(mount(<WorkHeader />, app)()).toEqual(['A Service that leads nowhere                    3/4 · help']);
    await app.run('pause');
    expect(mount(<WorkHeader isZoomed />, app)()).toEqual([
      expect.stringMatching(/^[^A]*menu.* ■ paused · 3\/4 · help$/),
    ]);
  });

  test('StepText ticks the commands that have run, and points at the next one', async () => {
    const text = 'Try:\n\n```sh\n$ ls\n$ pwd\n$ ls\n```';
    const app = await open({ text, commands: ['ls', 'pwd', 'ls'] });
    const rows = mount(<StepText height={4} />, app);
    expect(rows()).toEqual(['Try:', '  ▸ ls', '    pwd', '    ls']);
    await app.run('ls');
    await vi.waitFor(() => expect(rows()).toEqual(['Try:', '  ✓ ls', '  ▸ pwd', '    ls']));
  });

  test('SceneView draws the scene in its room', async () => {
    const app = await open();
    const [whole = [], row] = [9, 1].map((height) => mount(<SceneView height={height} width={78} />, app)());
    expect([whole.length > 1, whole.length <= 9, row]).toEqual([true, true, [expect.stringContaining('menu')]]);
  });

  test('Band puts the text and the scene side by side where each gets 78 columns', async () => {
    const app = await open({}, 161, 36);
    const { layout } = app.parts();
    const rows = mount(<Band {...layout} width={98} />, app)();
    expect(rows.map((row) => row.indexOf('│'))).toEqual(Array(layout.band).fill(79));
    expect([rows[1]?.slice(0, 10), layout.width - layout.scene.left]).toEqual(['Repair it.', 78]);
    app.resize(160, 36);
    expect(app.parts().layout.scene.left).toBe(0);
  });

  test('Output counts the lines that are out of sight, and sets off each command', async () => {
    const app = await open({}, 40);
    await app.run('x'.repeat(29));
    await app.print(1);
    expect(mount(<Output height={5} />, app)().slice(1)).toEqual([
      `you said ${'x'.repeat(29)}`,
      '',
      'laptop:~$ echo',
      'you said echo',
    ]);
    app.tutor.shell?.tell({ tone: 'info', markdown: 'Noted.' });
    expect(mount(<Output height={2} />, app)()).toEqual(['────────────── ↑ 1 more line · PgUp ──', '▌ Noted.']);
  });

  test('ToDo lists the goals and ticks them, and its short form has the first open one', async () => {
    const app = await open({ goals: [goal('Met.', '', 'met'), goal('Kept.', '', 'kept'), ...task.goals] }, 60);
    const list = [
      '✓ Met',
      '○ Eight pods are Ready: 2 of 8',
      '○ The site answers: nobody answers                    hint',
    ];
    expect(app.parts().toDo).toEqual(['─'.repeat(58), ...list]);
    expect(mount(<ToDo height={2} isBrief />, app)()).toEqual([
      '─'.repeat(58),
      '○ Eight pods are Ready: 2 of 8          1 more goal · hint',
    ]);
    app.resize(60, 35);
    expect(app.parts().toDo.slice(1)).toEqual(list.toSpliced(1, 0, '= Kept'));
  });

  test('ToDo puts a finding on the rule instead of growing, wraps a longer one, and says none twice', async () => {
    const [text, finding] = ['The site answers every visitor.', 'Service web selects no pods at all.'];
    const app = await open({ goals: [goal(text, finding), goal('It is up.', finding)] }, 60);
    expect(app.parts().toDo).toEqual([
      '── Now: Service web selects no pods at all. ──────────────',
      '○ The site answers every visitor',
      '○ It is up                                            hint',
    ]);
    app.change({ goals: [goal(text, 'Service web selects none of the three pods of web.')] });
    expect(app.parts().toDo.slice(1)).toEqual([
      '○ The site answers every visitor:',
      '  Service web selects none of the three pods of web   hint',
    ]);
  });

  test('ToDo leaves out a finding that does not fit on the rule, instead of cutting it', async () => {
    const goals = [goal('The site answers every visitor.', 'Service web selects no pods at all.')];
    const rows = mount(<ToDo height={2} isBrief={false} />, await open({ goals, commands: ['ls'] }, 50));
    expect(rows()[0]).toMatch(/^── ○ The site answers every visitor ─+$/);
  });

  test('ToDo keeps the goal in view while a command is on offer, and shows a message on its rule', async () => {
    const app = await open({ commands: ['ls'] }, 44);
    const rows = mount(<ToDo height={2} isBrief />, app);
    expect(rows()).toEqual(['── ○ Eight pods are Ready: 2 of 8 ────────', 'Enter ▸ ls']);
    app.tutor.send({ type: 'message.shown', message: 'Saved.' });
    await vi.waitFor(() => expect(rows()[0]).toMatch(/^── ▲ Saved\. ─+$/));
  });

  test('a typed letter draws only Prompt again', async () => {
    const app = await open();
    const drawn: string[] = [];
    const { layout } = app.parts();
    // A part is called as a function, so its hooks draw `Counted` again.
    const parts = {
      header: () => WorkHeader({}),
      text: () => StepText({ height: layout.text.rows }),
      scene: () => SceneView({ height: layout.scene.room, width: layout.width }),
      output: () => Output({ height: layout.output }),
      toDo: () => ToDo({ height: layout.toDo, isBrief: layout.isBrief }),
      prompt: () => Prompt({ height: layout.prompt }),
    };
    function Counted({ name, part }: { readonly name: string; readonly part: () => ReactNode }) {
      drawn.push(name);
      return part();
    }
    const counted = Object.entries(parts).map(([name, part]) => <Counted key={name} name={name} part={part} />);
    const [rows, screen] = [mount(counted, app), mount(<WorkScreen />, app)];
    drawn.length = 0;
    app.press('k');
    await vi.waitFor(() => expect([rows().at(-1), screen().at(-1)]).toEqual(['laptop:~$ k', ' laptop:~$ k']));
    expect([drawn, app.parts().layout]).toEqual([['prompt'], layout]);
  });
});

describe('at 80×24', () => {
  const rowsOf = ({ output, scene, text }: ReturnType<typeof partsOf>) => [
    text.length,
    scene.length,
    output.length - 1,
  ];

  const story = 'It is morning.\n\nSam has left.\n\nGet eight pods Ready.\n\nTake your time.';
  const taskText = 'Get eight pods Ready.';

  test('a growing output takes the empty rows, then the scene, then the text around the task', async () => {
    const app = await open({ text: story, taskText });
    const seen: string[] = [];
    for (let count = 1; count < 20; count++) {
      await app.print(count);
      const { layout, output, scene, text } = app.parts();
      seen.push(`${text.filter(Boolean).length} sentences, ${scene.length > 1 ? 'scene' : 'row'}`);
      expect(text).toContain('┃ Get eight pods Ready.');
      if (text.length > 1) expect(output.length - 1).toBeGreaterThan(count);
      if (layout.cut === 'text')
        expect([output[0], output.includes('')]).toEqual([expect.stringContaining('whole text: goal'), false]);
    }
    expect([...new Set(seen)]).toEqual([
      '4 sentences, scene',
      ...[4, 3, 2, 1].map((count) => `${count} sentences, row`),
    ]);
    expect(app.screen()).toContain(task.title);
  });

  test('a running command moves nothing at first, and then its room only grows', async () => {
    const app = await open();
    await app.print(30);
    const shell = app.tutor.shell!;
    const sceneAfter = (output: string) => {
      shell.addOutput(`\x1b[2J${output}`);
      app.tutor.refresh();
      return app.parts().layout.scene.room > 1;
    };
    shell.terminal.isBusy = true;
    expect(sceneAfter('line\n')).toBe(false);
    shell.terminal.isWaiting = true;
    expect(['line\n', 'line\n'.repeat(30), ''].map(sceneAfter)).toEqual([true, false, false]);
  });

  test('after `map`, a long output leaves the scene and the task', async () => {
    const app = await open({ text: story, taskText });
    await app.run('map');
    await app.print(30);
    expect([app.parts().text, app.parts().scene.length > 1]).toEqual([['┃ Get eight pods Ready.'], true]);
  });

  test('a step that names no task keeps its last paragraph, whichever words its goals have', async () => {
    const app = await open({ text: story });
    await app.print(30);
    expect(app.parts().text).toEqual(['Take your time.']);
  });

  test('a log that goes on says so, and a large screen shows all of it', async () => {
    const changeLog = Array.from({ length: 14 }, (_, minute) => `09:${10 + minute} a change`);
    const app = await open({ stepIndex: 0, changeLog });
    app.press('enter');
    expect(app.parts().text.slice(-2)).toEqual([changeLog[7], '↓ 6 later changes · Enter']);
    app.resize(170, 45);
    expect(app.parts().text).toEqual(['Repair it.', '', 'Recent changes', ...changeLog]);
  });

  test.each<[string, (app: Awaited<ReturnType<typeof open>>) => unknown]>([
    ['the next step', (app) => app.change({ stepIndex: 3 })],
    ['a short output', (app) => app.print(1)],
    ['a higher window', (app) => app.resize(80, 50)],
    ['goal', (app) => app.run('goal')],
    ['Ctrl-L', (app) => app.press('ctrl+l')],
    ['map', (app) => app.run('map')],
  ])('the scene comes back with %s', async (_name, unfold) => {
    const app = await open();
    await app.print(30);
    app.change({ goals: task.goals.slice(1) });
    expect(rowsOf(app.parts())).toEqual([1, 1, 17]);
    await unfold(app);
    expect([app.parts().text[0], app.parts().scene.length > 1]).toEqual(['Repair it.', true]);
  });

  test('a hint that does not fit folds the screen, and a note that comes with a step does not', async () => {
    const app = await open();
    app.change({ stepIndex: 3, hints: ['text '.repeat(200)] });
    expect(app.parts().layout.cut).toBeUndefined();
    app.change({ hints: ['other '.repeat(300)] });
    expect(app.parts().layout.cut).toBe('scene');
  });

  test('an open question keeps its options on a folded screen, and an answered one gives them up', async () => {
    const app = await open({ ...fakeQuestion, commands: [] });
    await app.print(30);
    expect(app.parts().toDo.join('\n')).toMatch(/wrong\?\n +1 .*\n +2 .*\n +3 .*\nType 1–3/);
    app.change({ question: { ...fakeQuestion.question!, chosen: 'dns', isOpen: false } });
    expect(rowsOf(app.parts())).toEqual([0, 1, 18]);
  });

  test("a question keeps the output of its step's commands in sight, or says how to reach it", async () => {
    const app = await open({ ...fakeQuestion, commands: ['echo'] });
    for (const count of [5, 6]) await app.print(count);
    expect(app.parts().output.filter((row) => row.endsWith('$ echo'))).toHaveLength(2);
    expect(app.parts().output[0]).toMatch(/^── larger picture: goal ─+$/);
    await app.print(3);
    expect([app.parts().scene, app.parts().output[0]]).toEqual([[], expect.stringMatching(/↑ \d more lines · PgUp/)]);
  });

  test('a question without commands takes rows of the scene for the output before it, and none of the text', async () => {
    const app = await open({ stepIndex: 0 });
    await app.print(30);
    const question = { ...fakeQuestion.question!, seen: '' };
    app.change({ ...fakeQuestion, text: `${story}\n\nWhy?`, question, commands: [] });
    const { output, scene, text } = app.parts();
    expect([text.at(-1), scene.length]).toEqual(['Take your time.', 1]);
    expect(output[0]).toMatch(/larger picture: map .* more lines · PgUp/);
  });

  test('the recent changes are a page of the first step, and `goal` shows them again', async () => {
    const changeLog = Array.from({ length: 7 }, (_, minute) => `09:0${minute} a change`);
    const app = await open({ stepIndex: 0, changeLog });
    expect(app.parts().toDo.join('\n')).toMatch(/○ Eight pods .*\n.* Enter ▸ recent changes$/);
    app.press('enter');
    expect(app.parts().text).toEqual(['Recent changes', ...changeLog]);
    app.change({ stepIndex: 1 });
    expect(app.screen()).not.toContain('a change');
    await app.run('goal');
    app.press('enter');
    expect(app.parts().text).toEqual(['Recent changes', ...changeLog]);
    expect(app.parts().output.join('\n')).not.toContain('a change');
  });

  test('the sandbox folds too, and offers its words', async () => {
    const app = openFake({ isSandbox: true });
    await app.run('text '.repeat(200));
    app.frame();
    const parts = partsOf(app.app.model());
    expect([parts.layout.isBrief, parts.output.length - 1]).toEqual([true, 19 - parts.layout.band]);
    expect(parts.toDo.at(-1)).toMatch(/ faults · menu · map · undo$/);
  });
});

test.each([
  [120, 35],
  [170, 45],
])('at %i×%i a page holds more text, a long output folds it, and `zoom` takes all rows', async (width, height) => {
  const app = await open({ text: 'A long sentence of the text. '.repeat(7).concat('\n\n').repeat(3) }, width, height);
  expect([app.parts().text.length, app.tutor.state.reading.pages.length]).toEqual([11, 1]);
  await app.print(100);
  expect([app.parts().text.length, app.parts().layout.cut]).toEqual([3, 'text']);
  await app.run('zoom');
  expect(app.parts().output).toHaveLength(height - 4);
});

test('the scene is painted once for a room, however often the screen is drawn', async () => {
  const app = await open();
  const room = { width: 78, height: app.parts().layout.scene.room };
  const rows = sceneRows(app.app.model(), room);
  await app.print(1);
  app.press('k');
  app.frame();
  expect(sceneRows(app.app.model(), room)).toBe(rows);
});

test('every window keeps what to do now and the prompt', async () => {
  const app = await open({ ...fakeQuestion, commands: [] });
  for (const isLarge of [false, true])
    for (let height = 10; height <= 40; height += 3) {
      const width = 40 + (height - 10) * 3;
      app.tutor.send({ type: 'printSize.chosen', isLarge });
      app.resize(width, height);
      const frame = app.frame();
      expect([frame.length, Math.max(...frame.map(cells)) <= width]).toEqual([height, true]);
      expect(app.screen()).toMatch(/3 {2}kube-proxy has stopped\n Type 1–3 and Enter\. *\n laptop:~\$ *$/);
    }
});
