import { readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { TRACKS } from '../../src/lessons/format/lesson/lesson.ts';
import { lessonSchema } from '../../src/lessons/format/schema/lesson-schema.ts';
import { readLessonYaml } from '../../src/lessons/format/schema/lesson-yaml.ts';
import { commandsIn } from '../../src/lessons/texts/commands-in.ts';
import { isSlowly } from '../../src/lessons/texts/slowly.ts';
import { formatSchemaError, type SchemaError } from '../../src/sim/lib/schema/yaml-position.ts';
import { complaints, lessons } from './all-lessons.ts';

describe('the lessons', () => {
  it('load without errors in both languages', () => {
    expect(complaints.map(formatSchemaError)).toEqual([]);
    expect(lessons.length).toBeGreaterThanOrEqual(9);
  });

  it('cover all tracks', () => {
    const tracks = new Set(lessons.map(({ track }) => track));
    expect(TRACKS.filter((track) => !tracks.has(track))).toEqual([]);
  });

  it('have prerequisites that exist', () => {
    const ids = lessons.map(({ id }) => id);
    expect(lessons.flatMap(({ prerequisites }) => prerequisites.filter((id) => !ids.includes(id)))).toEqual([]);
  });

  it('show the same commands in both languages', () => {
    for (const { id, texts } of lessons) {
      const commands = (language: 'en' | 'es') =>
        Object.values(texts[language].steps)
          .flatMap(commandsIn)
          .map((line) => (isSlowly(line) ? 'slowly' : line));
      expect(commands('es'), id).toEqual(commands('en'));
    }
  });
});

describe('an invalid lesson file', () => {
  const complaintsAbout = (text: string): string[] => {
    const found: SchemaError[] = [];
    readLessonYaml('x/lesson.yaml', text, found);
    return found.map(formatSchemaError);
  };

  it('gives an error with file, line and field', () => {
    const text =
      'id: Bad Id\ntrack: proxies\nlevel: 9\nminutes: 5\nmode: fix\nsteps:\n  - { id: fix, goals: [gone] }\nsolutions: []\nextra: 1\n';
    const all = complaintsAbout(text);
    expect(all).toContain('x/lesson.yaml:1: id: must be lower-case words joined by dashes');
    expect(all).toContain('x/lesson.yaml:3: level: must be a number from 1 to 3');
    expect(all.some((line) => line.startsWith('x/lesson.yaml:9: extra: unknown field'))).toBe(true);
    expect(all.some((line) => line.includes("there is no goal 'gone'"))).toBe(true);
  });

  it('gives a suggestion for a misspelled name', () => {
    const text = `id: x
track: proxy
level: 1
minutes: 5
mode: fxi
steps:
  - { id: look }
  - id: suspect
    ask: { options: [a, b], answer: a, observeat: look }
  - { id: fix, goals: [reachabel] }
goals:
  reachable: { podReady: { selector: app=web, count: 1 } }
world:
  timeline:
    - { at: 5s, fault: puase, process: cp-1/etcd }
solutions: [["kubectl get pods"]]
`;
    expect(complaintsAbout(text)).toEqual([
      expect.stringMatching(/^x\/lesson\.yaml:5: mode: must be one of .*, did you mean fix\?$/),
      expect.stringMatching(
        /^x\/lesson\.yaml:15: world\.timeline\[0\]\.fault: must be one of .*, did you mean pause\?$/,
      ),
      'x/lesson.yaml:9: steps[1].ask.observeat: unknown field, did you mean observeAt?',
      'x/lesson.yaml:12: goals.reachable.podReady: unknown field, did you mean podsReady?',
      "x/lesson.yaml:10: steps[2].goals: there is no goal 'reachabel', did you mean reachable?",
    ]);
  });

  it('gives an error if it is not YAML', () => {
    expect(complaintsAbout('id: [')[0]).toMatch(/^x\/lesson\.yaml:\d+: is not YAML: /);
  });
});

it('the JSON Schema for editors matches the code', () => {
  const file = fileURLToPath(new URL('../../lessons-content/lesson.schema.json', import.meta.url));
  const made = `${JSON.stringify(lessonSchema, undefined, 2)}\n`;
  if (process.env['UPDATE_GOLDEN']) writeFileSync(file, made);
  expect(readFileSync(file, 'utf8')).toBe(made);
});

it('the examples for authors are valid in both languages', () => {
  for (const name of ['AUTHORING.md', 'AUTHORING.es.md']) {
    const page = readFileSync(fileURLToPath(new URL(`../../docs/${name}`, import.meta.url)), 'utf8');
    const examples = [...page.matchAll(/^```yaml\n([\s\S]*?)^```/gm)].map(([, yaml = '']) => yaml);
    const found: SchemaError[] = [];
    // The examples are the parts of one lesson.
    readLessonYaml(name, `id: x\ntrack: proxy\nlevel: 1\nminutes: 5\nmode: fix\n${examples.join('')}`, found);
    expect(found.map(formatSchemaError)).toEqual([]);
  }
});
