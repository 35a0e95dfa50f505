/** A page of scrolling is at most the rows in view, so that paging skips nothing. */
import { describe, expect, test } from 'vitest';
import type { TutorOptions } from '../../../../src/ui/tutor/app/options.ts';
import type { ClusterProvider } from '../../../../src/ui/tutor/live-cluster/cluster-provider.ts';
import { openDocument } from '../../../../src/ui/tutor/prompt/text-editor/document.ts';
import { oneIn, sweep } from '../../../support/sweep.ts';
import { fakeLessonProvider, fakeLessons, fakeProvider } from '../fake-cluster.ts';
import { openFake } from '../open-fake.ts';
import type { OpenTutor } from '../open-tutor.ts';

const names = Array.from({ length: 70 }, (_, index) => `item${index}z`);
/** Texts of one to three lines. */
const sentences = names.map((name, index) => `${name} ${'and more '.repeat([0, 14, 14, 5, 0, 0, 0][index % 7]!)}`);
const memory = names.map((key) => ({ key, value: '1' }));

function crowdedCluster(): ClusterProvider {
  const cluster = fakeProvider();
  const chart = { ...cluster.xray('cp-1/etcd')!, memory };
  const view = { kind: 'machine', charts: [{ title: '', ...chart }], ...chart, showsMemory: true, atUs: 0 } as const;
  return {
    ...cluster,
    pass: () => {},
    trace: (count) =>
      sentences.map((what, atUs) => ({ atUs, from: 'a', to: 'b', what, kind: 'call' as const })).slice(-count),
    why: () => ({ name: '', lines: sentences.map((text) => ({ depth: 0, text, atUs: undefined, isRoot: false })) }),
    inspect: (id) => ({ id, health: 'good', state: 'leader', tabs: ['machine'], view }),
    faults: { ...cluster.faults, next: () => ({ asks: 'KIND', words: names }) },
    shell: () => ({
      ...cluster.shell(),
      run: async (_line, write) => {
        write(`${sentences.join('\n')}\n`);
        return 0;
      },
    }),
  };
}

const lessons = names.map((title) => ({ ...fakeLessons[2]!, id: title, title, isFromPack: true }));
const options: Partial<TutorOptions> = {
  openCluster: crowdedCluster,
  lessons: { ...fakeLessonProvider(), list: () => lessons },
};

const views: Record<string, (app: OpenTutor) => unknown> = {
  'the output': (app) => app.run('sls'),
  'the trace': (app) => app.run('strace'),
  'the X-ray': (app) => app.run('sxray etcd'),
  'a menu': (app) => app.run('sfaults'),
  'the causes': (app) => app.type('strace\rw'),
  'the search': (app) => app.type(':item'),
  'a list of lessons': (app) => app.press('tab', 'home', 'enter'),
  'the editor': ({ tutor }) => {
    tutor.begin(undefined);
    tutor.send({ type: 'document.changed', document: openDocument(names.join('\n'), 'notes') });
    tutor.send({ type: 'overlay.opened', overlay: 'editor' });
  },
};

/** @returns all that the screen showed while pressing the key until nothing moves */
function pageThrough(app: OpenTutor, key: string): string {
  const screens = [app.screen()];
  while (screens.at(-1) !== screens.at(-2)) {
    app.press(key);
    screens.push(app.screen());
  }
  return screens.join('\n');
}

const sizes = [
  [60, 16],
  [80, 40],
] as const;

describe.each(sweep(sizes, oneIn(2)))('at %i×%i', (width, height) => {
  test.each(Object.entries(views))('paging shows every row of %s, in both directions', async (_name, open) => {
    const app = openFake(options);
    app.resize(width, height);
    await open(app);
    app.press(...names.map(() => 'pageup'));
    for (const key of ['pagedown', 'pageup']) {
      const seen = pageThrough(app, key);
      expect([key, names.filter((name) => !seen.includes(name))]).toEqual([key, []]);
    }
  });

  test('paging shows every term of the glossary', () => {
    const app = openFake();
    app.resize(width, height);
    app.type('W');
    const seen = pageThrough(app, 'pagedown');
    expect(Object.keys(app.tutor.text().glossary.explanations).filter((term) => !seen.includes(`│ ${term} `))).toEqual(
      [],
    );
  });
});

test('↑ in the trace goes back by one row, and PageUp by a page', async () => {
  const rows = names.map((what, atUs) => ({ atUs, from: 'a', to: 'b', what, kind: 'call' as const }));
  const app = openFake({ openCluster: () => ({ ...crowdedCluster(), trace: (count) => rows.slice(-count) }) });
  await app.run('strace');
  const topAfter = (...keys: string[]) => {
    app.press(...keys);
    return /item\d+/.exec(app.screen())?.[0];
  };
  expect([topAfter(), topAfter('up'), topAfter('pageup'), topAfter('end')]).toEqual([
    'item50',
    'item49',
    'item30',
    'item50',
  ]);
});
