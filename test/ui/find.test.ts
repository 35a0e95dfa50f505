/** Filters, the command palette and the searchable help. */
import { expect, test } from 'vitest';
import { openLessons } from '../../src/lessons/open-lessons.ts';
import { nodeFiles } from '../../src/node/files.ts';
import { filterLessons } from '../../src/tutor/filtered-scene.ts';
import { createFind } from '../../src/tutor/find.ts';
import { holds, rank } from '../../src/tutor/matching.ts';
import type { Language } from '../../src/tutor/text/language.ts';
import type { LessonSummary } from '../../src/tutor/view.ts';
import { createKeyReader } from '../../src/ui/input/keys.ts';
import { createTheme } from '../../src/ui/theme.ts';
import { createTutor, type Tutor } from '../../src/ui/tutor.ts';
import { memoryPlatform } from '../memory-platform.ts';
import { fakeLessonProvider, fakeProvider } from './fake-cluster.ts';
import { frameOf } from './render.tsx';

function open(language: Language = 'en', width = 120, height = 40) {
  const app: Tutor = createTutor({
    platform: memoryPlatform(),
    theme: createTheme({ hasColour: false, isAscii: false, isPlain: true }),
    language,
    lessons: fakeLessonProvider(),
    openCluster: fakeProvider,
    progressPath: '',
    message: '',
    onQuit: () => {},
    onBug: (error) => {
      throw error;
    },
  });
  app.resize(width, height);
  const reader = createKeyReader();
  return {
    /** Sends terminal input: letters, `\r`, escape sequences. */
    type: (bytes: string) => {
      for (const inputs of [reader.push(bytes), reader.flush()]) if (inputs.length > 0) app.input(inputs);
    },
    screen: () => frameOf(app.scene()).join('\n'),
  };
}
const esc = '\x1b';
const right = '\x1b[C';
const f7 = '\x1b[18~';

test('the search matches starts and parts of words and initials, and ignores accents and word order', () => {
  const names = ['next step', 'step before', 'Última estación', 'cluster map'];
  const find = (query: string) => rank(names, query, (name) => name);
  expect(find('step')).toEqual(['step before', 'next step']);
  expect(find('ns')).toEqual(['next step']);
  expect(find('estacion ulti')).toEqual(['Última estación']);
  expect(find('zz')).toEqual([]);
  expect(find('')).toEqual(names);
});

test('n matches ñ, but ñ does not match n', () => {
  expect(holds('de mano en mano', 'año')).toBe(false);
  expect(holds('Los certificados de hace un AÑO', 'año')).toBe(true);
  expect(holds('Los certificados de hace un año', 'ano')).toBe(true);
});

test.each([
  ['un año', 'expired-certificates'],
  ['turno de noche', 'nobodys-pod'],
  ['nadie en casa', 'first-look'],
])('a search for «%s» lists the lesson with that title first', async (query, id) => {
  const { heads } = await openLessons(nodeFiles, []);
  const lessons = heads.map((head): LessonSummary => {
    const { title, summary } = head.texts.es;
    const words = `${head.texts.en.title} ${title}`;
    return { ...head, title, summary, words, talk: [], standing: 'new', isNext: false, reviewInDays: undefined };
  });
  const find = { ...createFind(), filters: { lessons: query } };
  expect(filterLessons(lessons, find)[0]?.id).toBe(id);
});

test('the palette finds actions by words of the other language', () => {
  const app = open();
  app.type(':');
  expect(app.screen()).toContain('Find anything');
  app.type('mapa');
  expect(app.screen()).toMatch(/▸ cluster map/);
  app.type('\r');
  expect(app.screen()).toContain('● well');
});

test('the palette says why an action is not available, and stays open', () => {
  const app = open();
  app.type(':hint');
  expect(app.screen()).toMatch(/▸ hint +only in a lesson/);
  app.type('\r');
  expect(app.screen()).toContain('hint: only in a lesson');
  expect(app.screen()).toContain('Find anything');
  app.type(esc);
  expect(app.screen()).not.toContain('Find anything');
});

test('the palette opens the X-ray of a part, and describes a pod in the shell', async () => {
  const app = open();
  app.type(':cp-1/etcd\r');
  expect(app.screen()).toContain('X-ray: cp-1/etcd');
  app.type(':fghij\r');
  await new Promise((resolve) => setTimeout(resolve, 0));
  expect(app.screen()).toContain('you said kubectl describe pod web-7d4b9c6f5-fghij -n default');
});

test('/ filters the lessons, and Enter opens the first match', async () => {
  const app = open();
  app.type('/quorum');
  expect(app.screen()).toContain('Losing the leader');
  expect(app.screen()).not.toContain('A first look');
  app.type(esc);
  expect(app.screen()).toContain('A first look');
  app.type('/quorum\r');
  await new Promise((resolve) => setTimeout(resolve, 0));
  expect(app.screen()).toContain('What do you expect to be wrong?');
});

test('an active filter stays visible until Esc clears it', () => {
  const app = open();
  app.type('m/node-2\r');
  expect(app.screen()).toContain('/ Cluster: node-2');
  expect(app.screen()).not.toContain('node-3');
  app.type(esc);
  expect(app.screen()).toContain('node-3');
  app.type('/zzz');
  expect(app.screen()).toContain('Nothing matches.');
  app.type(`${esc}:cp-1/etcd\r/term\r`);
  expect(app.screen()).toContain('term');
  expect(app.screen()).not.toContain('votedFor');
});

test('filtering the shell output keeps the prompt', async () => {
  const app = open();
  app.type('sone\r');
  await new Promise((resolve) => setTimeout(resolve, 0));
  app.type('two\r');
  await new Promise((resolve) => setTimeout(resolve, 0));
  app.type('next');
  app.type(`${esc}/`);
  app.type('said tw\r');
  expect(app.screen()).toContain('you said two');
  expect(app.screen()).not.toContain('you said one');
  expect(app.screen()).toContain('$ next');
});

test('the help lists the keys of the current place first, can be searched, and runs the selected one', () => {
  const app = open('es');
  app.type('?');
  const [first = 0, second = 0] = ['Lecciones\n', 'En una lección'].map((title) => app.screen().indexOf(title.trim()));
  expect(first).toBeLessThan(second);
  app.type('/radiograf');
  expect(app.screen()).toMatch(/▸ x +radiografía/);
  app.type('\r');
  expect(app.screen()).toContain('radiografía: solo aquí');
  app.type('/mapa\r');
  expect(app.screen()).toContain('● bien');
});

test('the footer begins with the most likely next action', async () => {
  const app = open();
  const footer = () => app.screen().split('\n').at(-1);
  app.type('/leads\r');
  await new Promise((resolve) => setTimeout(resolve, 0));
  expect(footer()).toMatch(/^ 1–9 answer/);
  app.type(`2${right}`);
  expect(footer()).toMatch(/^ F7 take the command/);
  app.type(`${f7}\r`);
  await new Promise((resolve) => setTimeout(resolve, 0));
  expect(footer()).toMatch(/^ F5 hint/);
});

test('typing replaces a proposed name; editing keys keep it', () => {
  const { type, screen } = open();
  type('S');
  type('\r');
  expect(screen()).toMatch(/Name: \S+-\d-\d\d-\d\d/);
  type('mine');
  expect(screen()).toMatch(/Name: mine /);
  type(esc);
  type('\r');
  type('\x7f');
  type('x');
  expect(screen()).toMatch(/Name: \S+-\d-\d\d-\dx/);
});
