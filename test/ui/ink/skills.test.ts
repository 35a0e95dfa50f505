/** The map of skills. */
import { expect, test } from 'vitest';
import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import { headOf } from '../../../src/lessons/format/lesson/lesson.ts';
import { readSkills } from '../../../src/lessons/skills/read-skills.ts';
import { skillRows } from '../../../src/ui/ink/parts/skills/skills.ts';
import { skillLines } from '../../../src/ui/plain/plain-screen.ts';
import { listLessons } from '../../../src/ui/tutor/modes/course/summaries.ts';
import { skillMapOn } from '../../../src/ui/tutor/modes/home/skills/skill-map.ts';
import { overviewOf } from '../../../src/ui/tutor/modes/practice/overview.ts';
import { lessons } from '../../lessons/all-lessons.ts';
import { fakeLesson, fakeLessonProvider, fakeModel } from './fake-cluster.ts';
import { returningLearner } from './fake-skills.ts';
import { openFake, openStep } from './open-fake.ts';

/** @returns the tutor, and the ids that its keys and clicks have opened */
function open() {
  const app = openFake({ lessons: { ...fakeLessonProvider(), overview: returningLearner } });
  const begun: (string | undefined)[] = [];
  app.tutor.begin = (id) => void begun.push(id);
  return { app, begun };
}

test('the map has the weakest skill first, and Enter does what it advises', () => {
  const { app, begun } = open();
  app.type('h');
  expect(app.screen()).toMatch(
    /▸ ◐ Run a pod +practise.*\n.*▲ Read logs +practise.*\n.*○ Keep etcd healthy +lesson: Losing/,
  );
  expect(app.screen()).toMatch(/Workloads +●◐▲[\s\S]*CKA .* 1\/3[\s\S]*CKAD .* 1\/3/);
  expect(app.screen()).toMatch(
    /─ Run a pod ─[\s\S]*learning · missed last time · due tomorrow[\s\S]*✓ A first look inside/,
  );
  app.press('enter', 'n', 'down', 'down', 'enter', 'p');
  expect(begun).toEqual(['practice:pods', 'first-look', 'etcd-quorum', 'practice:etcd']);
  app.type('q');
  expect(app.tutor.model().screen).toBe('welcome');
});

test('arrows and clicks go from area to area, and only a second click opens a skill', () => {
  const { app, begun } = open();
  app.press('h', 'right', 'right');
  expect(app.screen()).toContain('▸ ○ Add a Service');
  app.click('Workloads');
  app.click('▲ Read logs');
  expect(begun).toEqual([]);
  app.click('▲ Read logs');
  expect(begun).toEqual(['practice:logs']);
});

test('a screen reader hears the map in sentences, the weakest skill first', () => {
  const lines = skillLines(fakeModel({}, { overview: returningLearner }));
  expect(lines[0]).toBe('Course 1 of 2, 1 of 4 skills solid.');
  expect(lines[1]).toMatch(/^Run a pod, learning.* What to do next: practise\.$/);
  expect(lines).toContain('Workloads: See what runs, solid; Run a pod, learning; Read logs, due.');
});

test('the word opens the map from a lesson, in both languages', async () => {
  for (const word of ['skills', 'habilidades']) {
    const app = await openStep(fakeLesson);
    await app.run(word);
    expect(app.tutor.model().screen).toBe('skills');
  }
});

test('Esc twice leaves a lesson, but neither with a half-typed command nor after another one', async () => {
  const app = await openStep(fakeLesson);
  app.press('x', 'esc', 'esc', 'backspace', 'esc');
  expect(app.screen()).toContain('Esc again leaves');
  await app.run('ls');
  app.press('esc');
  expect(app.tutor.model().screen).toBe('lesson');
  app.press('esc');
  expect(app.tutor.model().screen).toBe('list');
});

test.each(['en', 'es'] as const)('at 80×24 the map shows all areas, and cuts no title of a skill (%s)', (language) => {
  const progress = { version: 1, lessons: {} } as const;
  const overview = overviewOf(progress, readSkills(nodeFiles, lessons, []), 0);
  const more = { allLessons: listLessons(lessons.map(headOf), progress, language), overview: () => overview };
  const { rows } = skillMapOn(fakeModel({ language }, more));
  expect(rows.length).toBeGreaterThan(50);
  for (const [row, { title }] of rows.entries()) {
    const model = fakeModel({ language, width: 80, height: 24, skills: { row } }, more);
    const lines = skillRows(model).map(({ text }) => text);
    expect(lines).toHaveLength(22);
    expect(lines.slice(0, 18).join('\n')).toContain(`▸ ○ ${title}`);
    for (const name of Object.values(model.text.skills.areas)) expect(lines.join('\n')).toContain(name);
  }
});
