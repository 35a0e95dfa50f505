import { objects } from '../../sim/lib/fields.ts';
import { isRecord } from '../../sim/lib/is-record.ts';
import { YamlError } from '../../sim/lib/yaml/cursor.ts';
import type { ProjectFiles } from '../format/lesson/project.ts';
import { linesAt, linesIn } from '../run/manifests/lines.ts';
import { headerValue, parsed } from '../run/manifests/review.ts';
import { documentsIn, nameOf } from './manifests.ts';

/** @returns such as `deployment/cafe`, also for a document with a mistake in its YAML */
export function objectNamesIn(files: ProjectFiles): string[] {
  return Object.entries(files)
    .flatMap(([path, text]) => documentsIn(path, text))
    .flatMap(({ text }) => namesIn(text.split('\n')));
}

function namesIn(rows: readonly string[]): string[] {
  const read = parsed(rows);
  if (read instanceof YamlError) {
    const name = linesAt(linesIn(rows), 'metadata.name')[0]?.value;
    return name === undefined ? [] : [nameOf({ kind: headerValue(rows, 'kind'), metadata: { name } })];
  }
  if (!isRecord(read.value)) return [];
  return ('items' in read.value ? objects(read.value, 'items') : [read.value]).map(nameOf);
}
