/** Lists, diagrams and screens that follow from the code stand between two markers in their file. `npm run generate` rewrites them. */

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { nodeFiles } from '../../src/host/nodejs/files.ts';
import { byChapter, chapterOf, placeInCourse } from '../../src/lessons/format/lesson/course.ts';
import { headOf } from '../../src/lessons/format/lesson/lesson.ts';
import { loadLibrary } from '../../src/lessons/format/load/library.ts';
import type { FaultField } from '../../src/sim/cluster/faults/define.ts';
import { FAULTS } from '../../src/sim/cluster/faults/faults.ts';
import { findStatechart, machineMermaid, statecharts } from '../../src/sim/cluster/observe/statecharts.ts';
import { optionalAddons } from '../../src/sim/cluster/spec/addons.ts';
import { entriesOf } from '../../src/sim/lib/flags/support.ts';
import { LANGUAGES } from '../../src/sim/lib/language.ts';
import { textFor } from '../../src/ui/tutor/app/text/text.ts';
import { listLessons } from '../../src/ui/tutor/modes/course/summaries.ts';
import { examMachine } from '../../src/ui/tutor/modes/exam/exam.machine.ts';
import { groupsByHeading } from '../../src/ui/tutor/modes/home/lists/lesson-rows.ts';
import { lessonMachine } from '../../src/ui/tutor/modes/lesson/lesson.machine.ts';
import { talkMachine } from '../../src/ui/tutor/modes/talk/talk.machine.ts';
import { emptyProgress } from '../../src/ui/tutor/saving/progress/progress-file.ts';
import { chartSections } from './support/chart-page.ts';
import { COMPONENT_TABLES } from './support/component-tables.ts';
import { MANUAL_SCREENS } from './support/manual-screens.ts';
import { supportSections } from './support/support-page.ts';
import { TOOL_TABLES } from './support/tool-tables.ts';

const root = join(import.meta.dirname, '../..');
const { lessons } = loadLibrary(nodeFiles);

function expectGenerated(path: string, name: string, content: string): void {
  const [start, end] = path.endsWith('.md')
    ? [`<!-- generated: ${name} -->`, '<!-- end -->']
    : [`// Generated: ${name}.`, '// End of the generated part.'];
  const text = readFileSync(join(root, path), 'utf8');
  expect(text).toContain(start);
  const from = text.indexOf(start) + start.length;
  const generated = text.slice(0, from) + content + text.slice(text.indexOf(end, from));
  if (process.env['UPDATE_GOLDEN']) writeFileSync(join(root, path), generated);
  else expect(text, `${path} is out of date: run \`npm run generate\``).toBe(generated);
}

function fieldType(name: string, { kind }: FaultField): string {
  if (kind === 'flag') return `readonly ${name}?: boolean | undefined`;
  return `readonly ${name}: ${kind === 'hosts' ? 'readonly string[]' : kind === 'number' || kind === 'share' ? 'number' : 'string'}`;
}

test("the library's types have every fault", () => {
  const members = FAULTS.map(({ kind, fields }) => {
    const types = Object.entries(fields).map(([name, field]) => fieldType(name, field));
    return `  | { ${[`readonly kind: '${kind}'`, ...types].join('; ')} }`;
  });
  const ignore = '// biome-ignore format: one fault a line';
  expectGenerated('src/host/library/api.ts', 'faults', `\n${ignore}\ntype AnyFault =\n${members.join('\n')};\n`);
});

test("the library's types have every add-on of cluster files", () => {
  const members = optionalAddons().map((name) => `  | '${name}'`);
  expectGenerated('src/host/library/api.ts', 'add-ons', `\nexport type AddonName =\n${members.join('\n')};\n`);
});

test("the library's manual names every fault", () => {
  expectGenerated('docs/TESTING-WITH-IT.md', 'faults', FAULTS.map(({ kind }) => `\`${kind}\``).join(', '));
});

test.each([
  { path: 'docs/LESSONS.md', language: 'en', total: 'There are N lessons.', head: 'id | subject | title' },
  { path: 'docs/LESSONS.es.md', language: 'es', total: 'Hay N lecciones.', head: 'id | tema | título' },
] as const)('$path lists every lesson', ({ path, language, total, head }) => {
  const text = textFor(language);
  const listed = byChapter(listLessons(lessons.map(headOf), emptyProgress, language)).map((lesson) => {
    const chapter = chapterOf(lesson);
    if (!chapter) return lesson;
    const kind = placeInCourse(lesson) ? text.course.idea(chapter) : text.course.moreCases;
    return { ...lesson, heading: `${text.course.title(chapter)} · ${kind}` };
  });
  const sections = groupsByHeading(listed, text.language).map((group) => {
    const rows = group.lessons.map(({ id, subject, title }) => `| \`${id}\` | ${subject} | ${title} |`);
    return [`## ${group.name}\n`, `| ${head} |`, '|---|---|---|', ...rows].join('\n');
  });
  expectGenerated(path, 'lessons', `\n\n${[total.replace('N', String(lessons.length)), ...sections].join('\n\n')}\n\n`);
});

test.each(['README.md', 'README.es.md'])('%s counts the lessons', (path) => {
  expectGenerated(path, 'lessons', String(lessons.length));
});

test.each(
  Object.entries(MANUAL_SCREENS).flatMap(([page, play]) =>
    LANGUAGES.map((language) => ({ path: `docs/${page}${language === 'en' ? '' : '.es'}.md`, language, play })),
  ),
)('$path shows the screens that the tutor has today', async ({ language, path, play }) => {
  for (const [name, rows] of Object.entries(await play(language)))
    expectGenerated(path, name, `\n\`\`\`text\n${rows.join('\n')}\n\`\`\`\n`);
});

test("TUTOR.md draws the tutor's statecharts as they are", () => {
  for (const machine of [lessonMachine, examMachine, talkMachine])
    expectGenerated('docs/TUTOR.md', machine.id, chartSections(machine));
});

test('COMPONENTS.md draws the statecharts as they are', () => {
  const path = 'docs/COMPONENTS.md';
  const names = [...readFileSync(join(root, path), 'utf8').matchAll(/<!-- generated: (\S+) -->/g)];
  expect(names.length).toBeGreaterThanOrEqual(5);
  for (const [, name = ''] of names) {
    const chart = findStatechart(statecharts(), name);
    if (chart === undefined) throw new Error(`there is no statechart ${name}`);
    expectGenerated(path, name, `\n\`\`\`mermaid\n${machineMermaid(chart.json)}\`\`\`\n`);
  }
});

test('flags.md lists the tables of flags and fields, in which no name occurs twice', () => {
  for (const [title, support] of Object.entries({ ...COMPONENT_TABLES, ...TOOL_TABLES })) {
    const names = entriesOf(support).flatMap((entry) => entry.names);
    expect(
      names.filter((name, index) => names.indexOf(name) !== index),
      title,
    ).toEqual([]);
  }
  expectGenerated('docs/fidelity/flags.md', 'components', `${supportSections(COMPONENT_TABLES)}\n`);
  expectGenerated('docs/fidelity/flags.md', 'tools', `${supportSections(TOOL_TABLES)}\n`);
});
