/**
 * Validates a chart's values against its values.schema.json.
 * @source helm pkg/chart/common/util/jsonschema.go
 */

import { checkDepth } from '../../../../sim/lib/engine/stack-overflow.ts';
import { jsonSyntaxError } from '../../../../sim/lib/go-json.ts';
import { InvalidSchemaError, SchemaDocument } from '../../../../sim/lib/json-schema/document.ts';
import { LimitError } from '../../../../sim/lib/limit.ts';
import { type Chart, chartName } from './chart.ts';
import { HelmError, NotSimulated } from './errors.ts';
import { isTable, type Values } from './merge-maps.ts';
import { failuresText } from './schema-messages.ts';
import { plainData } from './templates/format-functions.ts';

const MAX_NESTING = 200;

/** @throws HelmError with the violations of all charts */
export function checkSchemas(chart: Chart, values: Values): void {
  const problems = schemaProblems(chart, values);
  if (problems === '') return;
  throw new HelmError(`values don't meet the specifications of the schema(s) in the following chart(s):\n${problems}`);
}

function schemaProblems(chart: Chart, values: Values): string {
  const own = chart.schema === undefined ? '' : valuesProblem(chart.schema, values);
  const below = chart.dependencies.map((child) => {
    const inner = values[chartName(child)];
    return isTable(inner) ? schemaProblems(child, inner) : '';
  });
  return (own === '' ? '' : `${chartName(chart)}:\n${own}`) + below.join('');
}

/**
 * Why the schema or the values are invalid; '' if both are valid.
 * @throws NotSimulated
 */
export function valuesProblem(source: string, values: Values): string {
  try {
    return syntaxProblem(source) ?? violations(JSON.parse(source), values);
  } catch (error) {
    throw error instanceof LimitError ? new NotSimulated(error.what) : error;
  }
}

/** Helm reads the file as a stream, whose errors differ from those of `json.Unmarshal`. */
function syntaxProblem(source: string): string | undefined {
  const error = jsonSyntaxError(source, true);
  if (error === undefined) return undefined;
  if (error.offset === 0) return source.trim() === '' ? 'EOF' : 'unexpected EOF';
  return error.place === 'after top-level value' ? 'invalid character after top-level value' : error.message;
}

function violations(schema: unknown, values: Values): string {
  checkDepth(schema, MAX_NESTING, 'levels of nesting in values.schema.json');
  if (hasInexactNumber(schema) && hasInexactNumber(plainData(values)))
    throw new LimitError('comparing integers above 2^53 with values.schema.json');
  try {
    const document = new SchemaDocument('file:///values.schema.json', schema);
    const failures = document.validate(plainData(values));
    return failures.causes.length === 0 ? '' : `${failuresText(failures, document)}\n`;
  } catch (error) {
    if (!(error instanceof InvalidSchemaError)) throw error;
    return error.failures === undefined ? error.message : `${error.message}\n${failuresText(error.failures)}`;
  }
}

/** Helm compares numbers exactly. Ours are rounded from 2^53 on, which matters only if both sides of a comparison are that large. */
function hasInexactNumber(value: unknown): boolean {
  if (typeof value === 'number') return Math.abs(value) > Number.MAX_SAFE_INTEGER;
  return typeof value === 'object' && value !== null && Object.values(value).some(hasInexactNumber);
}
