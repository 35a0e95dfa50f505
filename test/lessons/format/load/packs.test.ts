/** Third-party lessons are treated as untrusted data. */
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { nodeFiles } from '../../../../src/host/nodejs/files.ts';
import type { Lesson, WrittenLesson } from '../../../../src/lessons/format/lesson/lesson.ts';
import { loadLessons } from '../../../../src/lessons/format/load/load.ts';
import { formatSchemaError } from '../../../../src/sim/lib/schema/yaml-position.ts';
import { LessonReload } from '../../../../src/ui/tutor/modes/lesson/open/lesson-reload.ts';
import { lessons as builtIn } from '../../all-lessons.ts';

const original = fileURLToPath(new URL('../../../../lessons-content/proxy/01-selector', import.meta.url));

function pack(): { root: string; folder: string } {
  const root = mkdtempSync(join(tmpdir(), 'k8sd-pack-'));
  const folder = join(root, 'mine');
  mkdirSync(folder);
  cpSync(original, folder, { recursive: true });
  return { root, folder };
}

test('control and bidirectional characters are removed', () => {
  const { root, folder } = pack();
  const words = readFileSync(join(folder, 'en.md'), 'utf8');
  writeFileSync(join(folder, 'en.md'), words.replace(/^# .*/, '# Evil\x1b]52;c;aGk=\x07 \u202etitle'));
  const yaml = readFileSync(join(folder, 'lesson.yaml'), 'utf8');
  writeFileSync(join(folder, 'lesson.yaml'), yaml.replace('concepts: [', 'concepts: ["\\e[2Jx", '));
  const [lesson] = loadLessons(nodeFiles, [root]).lessons;
  expect(lesson?.texts.en.title).toBe('Evil]52;c;aGk= title');
  expect(lesson?.concepts[0]).toBe('[2Jx');
});

test("a pack's lesson replaces a built-in one that is newer than the releases, and no other", () => {
  const withId = (id: string) => {
    const { root, folder } = pack();
    const file = join(folder, 'lesson.yaml');
    writeFileSync(file, readFileSync(file, 'utf8').replace(/^id: .*/, `id: ${id}`));
    const { lessons, complaints } = loadLessons(nodeFiles, [root], builtIn);
    return [lessons.filter((lesson) => lesson.id === id).map((lesson) => lesson.folder === folder), complaints.length];
  };
  expect(withId('first-service')).toEqual([[true], 0]);
  expect(withId('first-look')).toEqual([[false], 1]);
});

test('links, paths outside the folder and huge files are rejected', () => {
  const complaintsAfter = (change: (folder: string) => void) => {
    const { root, folder } = pack();
    change(folder);
    const { lessons, complaints } = loadLessons(nodeFiles, [root]);
    expect(lessons).toEqual([]);
    return complaints.map(formatSchemaError).join('\n');
  };
  const useManifest = (folder: string, name: string) => {
    const file = join(folder, 'lesson.yaml');
    writeFileSync(file, readFileSync(file, 'utf8').replace('client.yaml', name));
  };
  expect(
    complaintsAfter((folder) => {
      symlinkSync('/etc/passwd', join(folder, 'secret.yaml'));
      useManifest(folder, 'secret.yaml');
    }),
  ).toContain('a lesson holds its own files only');
  expect(complaintsAfter((folder) => ['en.md', 'es.md'].map((name) => rmSync(join(folder, name))))).toMatch(
    /^\S+en\.md:1: is missing; a lesson needs .*$/,
  );
  expect(complaintsAfter((folder) => useManifest(folder, 'none.yaml'))).toMatch(
    /^\S+ is missing; lesson.yaml names it$/,
  );
  expect(complaintsAfter((folder) => useManifest(folder, '../../etc/passwd'))).toContain("lesson's own folder");
  expect(complaintsAfter((folder) => writeFileSync(join(folder, 'es.md'), 'x'.repeat(300_000)))).toContain('256 kB');
});

test('a missing folder is reported', () => {
  expect(loadLessons(nodeFiles, ['/no/such/pack']).complaints.map(formatSchemaError)).toEqual([
    '/no/such/pack: there is no such folder',
  ]);
});

test('a saved lesson is reloaded; errors are shown above the text', () => {
  const [lesson] = loadLessons(nodeFiles, [original]).lessons as [WrittenLesson];
  let save: (read: WrittenLesson | string) => void = () => {};
  const taken: (Lesson | undefined)[] = [];
  const rewrite = (next?: Lesson) => taken.push(next);
  const reload = new LessonReload(lesson, rewrite, (_folder, onRead) => {
    save = onRead;
  });
  const shown = () => reload.warning('en');
  expect(shown()).toBe('');
  save('lesson.yaml:9: steps: is missing');
  expect(taken.splice(0)).toEqual([undefined]);
  expect(shown()).toBe('lesson.yaml:9: steps: is missing');
  save({ ...lesson, minutes: 7 });
  expect(shown()).toBe('');
  save({ ...lesson, world: { ...lesson.world, seed: 99 } });
  expect(shown()).toContain('`restart` starts it again');
  reload.restart();
  expect(shown()).toBe('');
  expect(taken.length).toBe(2);
});

test('a lesson can continue the world of an earlier one, but of no other', () => {
  const { root, folder } = pack();
  const yaml = readFileSync(join(folder, 'lesson.yaml'), 'utf8');
  const first = loadLessons(nodeFiles, [root]).lessons[0]!;
  cpSync(folder, join(root, 'next'), { recursive: true });
  const loadAfter = (id: string) => {
    const next = yaml.replace(/^id: .*/m, 'id: next').replace('world:', `world:\n  after: ${id}`);
    writeFileSync(join(root, 'next', 'lesson.yaml'), next);
    return loadLessons(nodeFiles, [root]);
  };
  expect(loadAfter(first.id).lessons[1]?.world.timeline).toEqual([...first.world.timeline, ...first.world.timeline]);
  expect(loadAfter('next').complaints.map(formatSchemaError).join()).toContain("there is no earlier lesson 'next'");
});
