/** The components of the working screen, and the rows that each part gets. ink-testing-library's terminal has 100 columns. */
import { Box } from 'ink';
import { cleanup, render } from 'ink-testing-library';
import type { ReactNode } from 'react';
import { afterEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { NextAction, Picture, Prompt, Shell, Words, WorkHeader } from '../../../../src/ui/ink/components/work.tsx';
import { AppContext } from '../../../../src/ui/ink/hooks/use-model.ts';
import { WorkScreen } from '../../../../src/ui/ink/screens/work-screen.tsx';
import { pictureRows } from '../../../../src/ui/ink/work/picture.ts';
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
      shell?.addOutput('line\n'.repeat(count - 1));
      app.tutor.longOutput.makeRoom();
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

type Opened = Awaited<ReturnType<typeof open>>;
const size = (height: number, width = 78) => ({ height, width });

describe('the components', () => {
  test('WorkHeader shows the title, the step, and a clock that does not run as usual', async () => {
    const app = await open({}, 60);
    expect(mount(<WorkHeader />, app)()).toEqual(['A Service that leads nowhere                    3/4 · help']);
    await app.run('pause');
    expect(mount(<WorkHeader />, app)()).toEqual([expect.stringMatching(/^A Service .* ■ paused · 3\/4 · help$/)]);
  });

  test('Words ticks the commands that have run, and points at the next one', async () => {
    const text = 'Try:\n\n```sh\n$ ls\n$ pwd\n$ ls\n```';
    const app = await open({ text, commands: ['ls', 'pwd', 'ls'], goals: [] });
    const rows = mount(<Words {...size(4)} />, app);
    expect(rows()).toEqual(['Try:', '  ▸ ls', '    pwd', '    ls']);
    await app.run('ls');
    await vi.waitFor(() => expect(rows()).toEqual(['Try:', '  ✓ ls', '  ▸ pwd', '    ls']));
  });

  test.each([
    ['sleep 12', false, '(wait)'],
    ['sleep 5; ls', false, '(wait) ls'],
    ['rm a; sleep 5; ls', false, 'rm a (wait) ls'],
    ['for i in 1 2; do ls; sleep 5; done', false, 'for i in 1 2; do ls; sleep 5; done'],
    ['sleep 12', undefined, 'sleep 12'],
  ])('Words shows %s, where isWatching is %s, as %s', async (line, isWatching, shown) => {
    const step = { text: `\`\`\`sh\n$ ${line}\n\`\`\``, commands: [line], goals: [] };
    const app = await open({ ...step, ...(isWatching !== undefined && { isWatching }) });
    expect(mount(<Words {...size(1)} />, app)()).toEqual([`  ▸ ${shown}`]);
  });

  test('Picture draws the scene, and a small window says why it has none', async () => {
    const app = await open();
    expect(mount(<Picture {...size(8)} />, app)().join('\n')).toMatch(/menu[\s\S]*tea/);
    app.resize(70, 20);
    expect(app.parts().picture).toEqual(['The picture needs a window of 80×24.']);
  });

  test('Shell counts the lines that are out of sight, and sets off each command', async () => {
    const app = await open({}, 40);
    await app.run('x'.repeat(29));
    await app.print(1);
    expect(mount(<Shell {...size(5, 38)} />, app)().slice(1)).toEqual([
      `you said ${'x'.repeat(29)}`,
      '',
      'laptop:~$ echo',
      'you said echo',
    ]);
    app.tutor.shell?.tell({ tone: 'info', markdown: 'Noted.' });
    expect(mount(<Shell {...size(2, 38)} />, app)()).toEqual(['────────────── ↑ 1 more line · PgUp ──', '▌ Noted.']);
  });

  test('a typed letter draws only Prompt again', async () => {
    const app = await open();
    const drawn: string[] = [];
    const { layout } = app.parts();
    // A part is called as a function, so its hooks draw `Counted` again.
    const parts = {
      header: () => WorkHeader(),
      picture: () => Picture(layout.picture),
      words: () => Words(layout.words),
      shell: () => Shell(layout.shell),
      action: () => NextAction(layout.action),
      prompt: () => Prompt(layout.prompt),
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

describe('the goals', () => {
  test('each is an aim, and only the first open one has its finding', async () => {
    const app = await open({ goals: [goal('Met.', '', 'met'), goal('Kept.', '', 'kept'), ...task.goals] });
    expect(app.parts().words).toEqual([
      'Repair it.',
      '✓ Goal: Met',
      '= Goal: Kept',
      '○ Goal: Eight pods are Ready',
      '  Now: 2 of 8 pods are Ready',
      '○ Goal: The site answers',
      '',
    ]);
  });

  test('a finding that grows or goes moves nothing', async () => {
    const app = await open({ goals: [goal('Up.', 'No.')] });
    const { layout } = app.parts();
    for (const changed of [goal('Up.', 'word '.repeat(60)), goal('Up.', '', 'met')]) {
      app.change({ goals: [changed] });
      expect(app.parts().layout).toEqual(layout);
    }
  });

  test('of too many, the open ones are shown and the others are counted', async () => {
    const met = ['A.', 'B.', 'C.', 'D.'].map((text) => goal(text, '', 'met'));
    const app = await open({ goals: [...met, ...task.goals] });
    expect(app.parts().words.join('\n')).toMatch(/Eight pods.*\n.*Now.*\n.*The site answers\n {2}3 more goals/);
  });
});

describe('the one voice', () => {
  test('a remark stands above the prompt, the next line takes it away, and scrolling finds it', async () => {
    const app = await open();
    app.change({ hints: ['Look at the selector.'] });
    expect(app.parts().shell.at(-1)).toBe('▌ Hint: Look at the selector.');
    app.press('enter');
    expect(app.screen()).toContain('Look at the selector.');
    await app.print(1);
    expect(app.screen()).not.toContain('Look at the selector.');
    app.tutor.shell?.scrollTo(1);
    expect(app.screen()).toContain('Look at the selector.');
  });

  test('a notice replaces the remark, and stands in no rule', async () => {
    const app = await open();
    app.change({ hints: ['Look at the selector.'] });
    app.tutor.send({ type: 'message.shown', message: 'Saved.' });
    expect(app.parts().shell.filter(Boolean)).toEqual(['─'.repeat(78), '▲ Saved.']);
  });
});

describe('at 80×24', () => {
  const placesOf = (app: Opened) => {
    const { layout, picture, words } = app.parts();
    return [picture, words, layout.words.top, layout.shell.top];
  };

  test('a growing output moves nothing until it puts the picture away whole', async () => {
    const app = await open();
    const [before, { layout, words }] = [placesOf(app), app.parts()];
    for (let count = 1; count < layout.shell.height; count++) {
      await app.print(count);
      expect(placesOf(app)).toEqual(before);
    }
    for (const count of [layout.shell.height, 30, 1]) {
      await app.print(count);
      expect(placesOf(app)).toEqual([[], words, 1, words.length + 2]);
    }
    expect(app.parts().action).toEqual([expect.stringMatching(/ Esc ▸ show the picture · hint$/)]);
  });

  test.each<[string, (app: Opened) => unknown]>([
    ['Esc', (app) => app.press('esc')],
    ['the next step', (app) => app.change({ stepIndex: 3 })],
    ['a higher window', (app) => app.resize(80, 50)],
    ['a wider window', (app) => app.resize(161, 24)],
    ['Ctrl-L', (app) => app.press('ctrl+l')],
    ['map', (app) => app.run('map')],
    [
      'a command that changes the cluster',
      (app) => {
        let count = 0;
        Object.defineProperty(app.tutor.cluster.history, 'changeCount', { get: () => count++, configurable: true });
        onTestFinished(() => void Object.defineProperty(app.tutor.cluster.history, 'changeCount', { value: 0 }));
        return app.run('change');
      },
    ],
  ])('the picture comes back with %s', async (_name, bringBack) => {
    const app = await open();
    await app.print(30);
    app.change({ goals: task.goals.slice(1) });
    expect(app.parts().picture).toEqual([]);
    await bringBack(app);
    expect([app.parts().words[0], app.parts().picture.length > 1]).toEqual(['Repair it.', true]);
  });

  test.each([true, false])(
    "a step that says to watch (%s) keeps its picture beside its command's output",
    async (isToWatch) => {
      const line = 'word '.repeat(200).replace('word', 'echo').trim();
      const app = await open({ commands: [line], isToWatch });
      await app.run(line);
      expect(app.parts().layout.away).toBe(isToWatch ? undefined : 'picture');
    },
  );

  test.each<[string, Partial<LessonView>]>([
    ['a note that comes with a step', { stepIndex: 3, hints: ['text '.repeat(130)] }],
    ['the reason why a fix does not count', { goals: [{ ...goal('Up.'), reason: 'text '.repeat(150) }] }],
  ])('%s is not cut: it puts the picture away until Esc', async (_name, change) => {
    const app = await open();
    app.change(change);
    expect([app.parts().layout.away, app.parts().shell[0]]).toEqual(['picture', '─'.repeat(78)]);
    app.press('esc');
    expect([app.parts().layout.away, app.parts().shell[0]]).toEqual([undefined, expect.stringContaining('PgUp')]);
  });

  test("a question keeps its options and the output of its step's commands in sight, or says how to reach it", async () => {
    const app = await open({ ...fakeQuestion, commands: ['echo'] });
    for (const count of [3, 3]) await app.print(count);
    expect(app.parts().shell.filter((row) => row.endsWith('$ echo'))).toHaveLength(2);
    await app.print(9);
    expect(app.parts().shell[0]).toMatch(/↑ \d more lines · PgUp/);
    expect(app.parts().words.join('\n')).toMatch(/wrong\?\n +1 .*\n +2 .*\n +3 .*/);
  });

  test('the recent changes are pages of the first step, and `goal` prints them again', async () => {
    const changeLog = Array.from({ length: 14 }, (_, minute) => `09:${10 + minute} a change`);
    const app = await open({ stepIndex: 0, changeLog });
    expect(app.parts().action).toEqual(['Enter ▸ recent changes']);
    app.press('enter');
    expect(app.parts().words).toEqual(['Recent changes', ...changeLog.slice(0, 8), '↓ 6 later changes · Enter']);
    app.resize(170, 45);
    expect(app.parts().words.slice(0, 17)).toEqual(['Repair it.', '', 'Recent changes', ...changeLog]);
    app.change({ stepIndex: 1 });
    expect(app.screen()).not.toContain('a change');
    await app.run('goal');
    expect(app.parts().shell.join('\n')).toContain(changeLog[13]);
  });

  test('a ticket that fills the screen gives way to a long output, and Esc brings it back', async () => {
    const ticket = { title: 'Incident 1', symptom: 'down', task: 'Repair it.' } as LessonView['ticket'];
    const app = await open({ stepIndex: 0, kind: 'read', text: 'word '.repeat(260), changeLog: [], goals: [], ticket });
    await app.print(10);
    expect([app.parts().words, app.parts().action.at(-1)]).toEqual([[], expect.stringContaining('show the text')]);
    app.press('esc');
    expect(app.parts().words.length).toBeGreaterThan(15);
  });

  test('the sandbox puts its picture away too, and offers its words', async () => {
    const app = openFake({ isSandbox: true });
    await app.run('text '.repeat(200));
    app.frame();
    const { action, layout } = partsOf(app.app.model());
    expect([layout.shell.top, action]).toEqual([1, [expect.stringMatching(/ faults · menu · map · undo$/)]]);
  });
});

test('a wide window gives the shell a column, in which a long output only scrolls, and `zoom` gives it all', async () => {
  const app = await open({}, 170, 45);
  const { layout } = app.parts();
  await app.print(100);
  expect(app.parts().layout).toEqual(layout);
  const rows = app.screen().split('\n').slice(1);
  expect(rows.map((row) => row[84])).toEqual(Array(44).fill('│'));
  expect(rows.at(-1)?.indexOf('laptop:~$')).toBe(86);
  await app.run('zoom');
  expect(app.parts().layout).toMatchObject({ picture: { height: 0 }, shell: { left: 0, width: 168 } });
});

test('the scene is painted once for a room, however often the screen is drawn', async () => {
  const app = await open();
  const [row] = pictureRows(app.app.model(), size(8));
  await app.print(1);
  app.press('k');
  app.frame();
  expect(pictureRows(app.app.model(), size(8))[0]).toBe(row);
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
      expect(app.screen()).toMatch(/3 {2}kube-proxy has stopped[\s\S]*Type 1–3 and Enter\. *\n.*laptop:~\$ *$/);
    }
});
