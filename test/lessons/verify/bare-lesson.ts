/** Lessons on machines without Kubernetes, where time costs almost nothing. Their goals are about files of the laptop. */
import type { WrittenLesson } from '../../../src/lessons/format/lesson/lesson.ts';
import { loadLesson } from '../../../src/lessons/format/load/load.ts';
import { commandBlock } from '../../../src/lessons/texts/commands-in.ts';
import type { Files } from '../../../src/platform/files.ts';
import { formatSchemaError, type SchemaError } from '../../../src/sim/lib/schema/yaml-position.ts';
import { memoryFiles } from '../../support/memory-platform.ts';

export const BARE = 'machines: bare\nworkers: 0';

export function filesWith(texts: Record<string, string>): Files {
  const files = memoryFiles();
  for (const [path, text] of Object.entries(texts)) files.save(path, text);
  return files;
}

/** The condition that this file of the laptop's home exists. */
export const exists = (name: string) => ({ file: { host: 'laptop', path: `/root/${name}` } });

export const block = (...commands: string[]) => commandBlock(commands);

interface Fields {
  readonly steps: readonly { readonly id: string; readonly [field: string]: unknown }[];
  readonly [field: string]: unknown;
}

/**
 * @param fields    of `lesson.yaml`
 * @param sections  of `en.md`, by their headings. Steps, goals, premises and weak fixes get a text if they have none
 * @param others    further files of its folder, which is `/pack`
 */
export function bareLesson(fields: Fields, sections: Record<string, string> = {}, others: Record<string, string> = {}) {
  const world = { cluster: BARE, settle: '0s', ...(fields['world'] as object) };
  const head = { id: 'mine', track: 'mine', level: 1, mode: 'learn' };
  const headings = [
    ...fields.steps.map(({ id }) => id),
    ...Object.keys(fields['goals'] ?? {}).map((name) => `goal ${name}`),
    ...Object.keys(fields['premises'] ?? {}).map((name) => `premise ${name}`),
    ...((fields['weak'] ?? []) as { say: string }[]).map(({ say }) => `weak ${say}`),
  ];
  const all = { ...Object.fromEntries(headings.map((heading) => [heading, 'Text.'])), ...sections };
  const texts = {
    'lesson.yaml': JSON.stringify({ ...head, ...fields, world }, undefined, 1),
    'en.md': ['# Mine', ...Object.entries(all).map(([heading, text]) => `## ${heading}\n${text}`)].join('\n'),
    ...others,
  };
  const files = filesWith(Object.fromEntries(Object.entries(texts).map(([name, text]) => [`/pack/${name}`, text])));
  const complaints: SchemaError[] = [];
  const lesson: WrittenLesson | undefined = loadLesson(files, '/pack', complaints);
  if (!lesson) throw new Error(complaints.map(formatSchemaError).join('\n'));
  return { lesson, files };
}
