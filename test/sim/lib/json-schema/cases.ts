/** The format of the recordings in this folder: `$ SCHEMA <= VALUE` on one line, then the real program's answer. */
import { readFileSync } from 'node:fs';

export interface Case {
  readonly schema: string;
  readonly value: string;
  readonly answer: string;
}

export function readCases(file: string | URL): readonly Case[] {
  const [, ...blocks] = readFileSync(file, 'utf8').split(/^\$ /m);
  return blocks.map((block) => {
    const [line = '', ...answer] = block.split('\n');
    const [schema = '', value = ''] = line.split(' <= ');
    return { schema, value, answer: answer.join('\n').trim() };
  });
}

export const chartOf = ({ schema, value }: Case) => ({
  'Chart.yaml': 'apiVersion: v2\nname: c\nversion: 0.1.0\n',
  'values.yaml': value,
  'values.schema.json': schema,
});

const HEADING = "Error: values don't meet the specifications of the schema(s) in the following chart(s):\nc:\n";

export const helmAnswer = (stderr: string, exitCode: number) =>
  `${stderr.replace(HEADING, '').trim()}\n[${exitCode}]`.trim();

/** The schema and the value of a case are those of the field `spec`. */
export const rootSchemaOf = ({ schema }: Case) => ({ type: 'object', properties: { spec: JSON.parse(schema) } });

/** The lines are sorted, because Go visits the fields of an object in random order. */
export const serverAnswer = (errors: readonly string[]) => [...new Set(errors)].sort().join('\n') || 'accepted';
