/**
 * The memory of a program with `saving` is a file format. If this test fails, follow "change the memory of a program" in src/sim/kernel/README.md before
 * you update memory-fields.txt.
 */
import { expect, test } from 'vitest';
import { allPrograms } from '../../../src/sim/cluster/programs.ts';

const START = { id: 'node-1/p', host: 'node-1', ip: '10.244.1.2', args: [], env: {}, config: undefined };

/** Names of the fields, with those of nested objects and of the items of maps. */
function fieldsOf(value: unknown, depth: number): string {
  const item = value instanceof Map ? [...value.values()][0] : value;
  if (depth === 0 || item === undefined || item === null || Object.getPrototypeOf(item) !== Object.prototype) return '';
  const fields = Object.entries(item as object).map(([name, field]) => name + fieldsOf(field, depth - 1));
  return fields.length === 0 ? '' : `(${fields.sort().join(' ')})`;
}

test('saved programs have the states and fields of their version', async () => {
  const lines = allPrograms().flatMap(({ name, saving, machine, init }) =>
    saving === undefined
      ? []
      : [`${name} ${saving.version} [${Object.keys(machine.states).join(' ')}] ${fieldsOf(init(START), 3)}\n`],
  );
  await expect(lines.sort().join('')).toMatchFileSnapshot('memory-fields.txt');
});
