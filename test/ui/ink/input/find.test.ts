/** Filters, the command palette and the searchable help. */

import { expect, test } from 'vitest';
import { headOf } from '../../../../src/lessons/format/lesson/lesson.ts';
import type { Language } from '../../../../src/sim/lib/language.ts';
import { textFor } from '../../../../src/ui/tutor/app/text/text.ts';
import { searchLessons } from '../../../../src/ui/tutor/modes/course/lesson-search.ts';
import type { LessonSummary } from '../../../../src/ui/tutor/modes/course/lesson-summary.ts';
import { holds, rank } from '../../../../src/ui/words/matching.ts';
import { lessons as written } from '../../../lessons/all-lessons.ts';
import { fakeLesson } from '../fake-cluster.ts';
import { openFake, openStep } from '../open-fake.ts';

function open(language: Language = 'en') {
  const app = openFake({ language });
  app.resize(120, 40);
  return app;
}
const esc = '\x1b';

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
])('a search for «%s» lists the lesson with that title first', (query, id) => {
  const lessons = written.map(headOf).map((head): LessonSummary => {
    const { title, subject, summary } = head.texts.es;
    const words = `${head.texts.en.title} ${title}`;
    return {
      ...head,
      stages: undefined,
      title,
      subject,
      summary,
      words,
      standing: 'new',
      isNext: false,
    };
  });
  expect(searchLessons(lessons, query)[0]?.id).toBe(id);
});

test('the palette finds actions by words of the other language', () => {
  const app = open();
  app.type(':');
  expect(app.screen()).toContain('Find anything');
  app.type('habilidades');
  expect(app.screen()).toMatch(/▸ skills/);
  app.type('\r');
  expect(app.tutor.model().screen).toBe('skills');
});

test('the palette offers only what works here: the words at a prompt, and the keys elsewhere', async () => {
  const home = open();
  home.type(':hint');
  expect(home.screen()).not.toContain('get a hint');
  home.type('zzz\r');
  expect(home.screen()).toMatch(/Find anything[\s\S]*Nothing matches/);
  home.type(esc);
  expect(home.screen()).not.toContain('Find anything');

  const lesson = await openStep(fakeLesson);
  lesson.press('f3');
  lesson.type('pista');
  expect(lesson.screen()).toContain('▸ hint: get a hint');
  lesson.type('\r');
  expect(lesson.calls).toEqual(['hint']);
});

test('the palette opens the X-ray of a part', () => {
  const app = open();
  app.type(':cp-1/etcd\r');
  expect(app.screen()).toContain('X-ray: cp-1/etcd');
});

test('/ filters the lessons, and Enter opens the first match', async () => {
  const app = open();
  app.type('/quorum');
  expect(app.screen()).toContain('Losing the leader');
  expect(app.screen()).not.toContain('A first look');
  app.type(esc);
  expect(app.screen()).not.toContain('/ Lessons');
  expect(app.screen()).toContain('Kubernetes, taken apart');
  app.type('/quorum\r');
  await new Promise((resolve) => setTimeout(resolve, 0));
  expect(app.screen()).toContain('What do you expect to be wrong?');
});

test('an active filter stays visible until Esc clears it', () => {
  const app = open();
  app.type('strace\r/zzz\r');
  expect(app.screen()).toMatch(/Nothing matches\.[\s\S]*\/ Trace: zzz/);
  app.type(esc);
  expect(app.screen()).not.toMatch(/Nothing matches|zzz/);
  app.type('qxray etcd\rfilter term\r');
  expect(app.screen()).toMatch(/\/ term[\s\S]*term/);
  expect(app.screen()).not.toContain('votedFor');
});

test('filtering the shell output keeps the prompt', async () => {
  const app = open();
  app.type('sone\r');
  await new Promise((resolve) => setTimeout(resolve, 0));
  app.type('two\r');
  await new Promise((resolve) => setTimeout(resolve, 0));
  app.type('next');
  app.press('alt+/');
  app.type('said tw\r');
  expect(app.screen()).toContain('you said two');
  expect(app.screen()).not.toContain('you said one');
  expect(app.screen()).toContain('$ next');
});

test('the help lists the keys of the current place first, and can be searched', () => {
  const app = open('es');
  app.type('sxray etcd\rayuda\r');
  expect(app.screen().split('\n')[2]).toContain(textFor('es').places.xray);
  app.type('/pestaña\r');
  expect(app.screen()).toMatch(/← → +pestaña/);
  expect(app.screen()).not.toContain('F2');
});

test('the prompt of a lesson stays in the last row from step to step', async () => {
  const app = open();
  for (const line of ['/leads', '2', 'next', '', '']) {
    await app.run(line);
    expect(app.screen().split('\n').at(-1)).toMatch(/^ laptop:~\$/);
  }
  expect(app.screen()).toContain('3/4 · ');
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
