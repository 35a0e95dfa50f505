/**
 * `kubectl describe` for kinds without a describer of their own: prints every field, with labels derived from the field names.
 * @source staging/src/k8s.io/kubectl/pkg/describe/describe.go (printUnstructuredContent, smartLabelFor)
 */

import { sortedEntries } from '../../../lib/fields.ts';
import { goText } from '../../../lib/go-template/format.ts';
import { isRecord, type JsonObject } from '../../../lib/is-record.ts';
import { type DescribeTarget, heading } from './source.ts';
import type { DescribeWriter } from './writer.ts';

const skipped = [
  '.metadata.managedFields',
  '.metadata.name',
  '.metadata.namespace',
  '.metadata.labels',
  '.metadata.annotations',
];

export function describeGeneric(subject: DescribeTarget): void {
  heading(subject);
  subject.w.metadata(subject.object);
  content(subject.w, 0, subject.object, '');
  subject.w.events(subject.events);
}

function content(w: DescribeWriter, level: number, object: JsonObject, prefix: string): void {
  for (const [field, value] of sortedEntries(object)) {
    const path = `${prefix}.${field}`;
    if (skipped.includes(path) || value === undefined) continue;
    if (isRecord(value)) {
      w.write(level, `${labelFor(field)}:\n`);
      content(w, level + 1, value, path);
    } else if (Array.isArray(value)) {
      w.write(level, `${labelFor(field)}:\n`);
      for (const item of value) {
        if (isRecord(item)) content(w, level + 1, item, path);
        else w.write(level + 1, `${goText(item)}\n`);
      }
    } else w.field(labelFor(field), value === null ? '<nil>' : value, level);
  }
}

/** `lastTransitionTime` → `Last Transition Time`, `apiVersion` → `API Version`, `podCIDRs` → `Pod CIDRs`. */
function labelFor(field: string): string {
  if (!/^[\p{L}-]+$/u.test(field)) return field;
  // An acronym stays together with the word after it, which may be only a plural's `s`.
  const words = field.match(/\p{Lu}{3,}\p{Ll}+|\p{Lu}(?=\p{Lu}\p{Ll})|\p{Lu}?\p{Ll}+|\p{Lu}+|-+/gu) ?? [field];
  return words
    .map((word) =>
      ['API', 'URL', 'UID', 'GUID'].includes(word.toUpperCase())
        ? word.toUpperCase()
        : word.slice(0, 1).toUpperCase() + word.slice(1),
    )
    .join(' ');
}
