/** AUTHORING.md ends with tables that are generated from the schema. `UPDATE_GOLDEN=1` rewrites them. */
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { forbidden, goal } from '../../src/lessons/format/schema/predicate-shapes.ts';
import { FAULTS } from '../../src/sim/cluster/world.ts';

interface Field {
  readonly description?: string;
  readonly properties?: Readonly<Record<string, Field>>;
  readonly required?: readonly string[];
}

const marker = '<!-- reference -->\n';
/** Most faults share their fields, so the table only names them. */
const FAULT_FIELDS =
  '`host`, `hosts`, `from` and `to` name machines, and a `process` is written `cp-1/kube-scheduler`. The schema explains the other fields.';
const cell = (text = '') => text.replaceAll('|', '\\|').replaceAll('<', '&lt;');
const table = (head: readonly string[], rows: readonly (readonly string[])[]) =>
  [head, head.map(() => '---'), ...rows].map((row) => `| ${row.join(' | ')} |\n`).join('');

function kindsOf({ properties = {} }: Field): string[][] {
  return Object.entries(properties).map(([kind, { description, properties: fields = {}, required = [] }]) => [
    `\`${kind}\``,
    cell(description),
    Object.entries(fields)
      .map(([name, field]) => `${required.includes(name) ? `\`${name}\`` : `[\`${name}\`]`} ${cell(field.description)}`)
      .join('<br>'),
  ]);
}

test('AUTHORING.md lists every kind of goal, short cut and fault', () => {
  const faults = FAULTS.map(({ fields, kind, words }) => [
    `\`${kind}\``,
    words.en.what,
    Object.entries(fields)
      .map(([name, { kind }]) => (kind === 'flag' ? `[\`${name}\`]` : `\`${name}\``))
      .join(', '),
  ]);
  const reference = [
    `### Goals\n\n${table(['Kind', 'Holds when', 'Fields'], kindsOf(goal.schema))}`,
    `### Short cuts, for \`forbid\`\n\n${table(['Kind', 'Is taken when', 'Fields'], kindsOf(forbidden.schema))}`,
    `### Faults, for \`world.breaks\`\n\n${FAULT_FIELDS}\n\n${table(['`fault`', 'What happens', 'Fields'], faults)}`,
  ].join('\n');
  const file = new URL('../../docs/AUTHORING.md', import.meta.url);
  const made = `${readFileSync(file, 'utf8').split(marker)[0]}${marker}${reference}`;
  if (process.env['UPDATE_GOLDEN']) writeFileSync(file, made);
  expect(readFileSync(file, 'utf8')).toBe(made);
});
