/**
 * Checks an apply configuration against its schema, with the messages of server-side apply.
 * @source sigs.k8s.io/structured-merge-diff/v6/typed/{validate,helpers}.go
 */
import { goSyntax, goText, goType } from '../../../lib/go-template/format.ts';
import { elementText } from './field-set.ts';
import { elementOf, isFields } from './list-items.ts';
import { type Shape, shapeInside } from './shape.ts';

/** The errors, one per line; undefined when there are none. */
export function schemaErrors(shape: Shape, value: unknown): string | undefined {
  const errors: string[] = [];
  check(errors, shape, value, '');
  if (errors.length <= 1) return errors[0];
  return `errors:\n${errors.map((error) => `  ${error}`).join('\n')}`;
}

function check(errors: string[], shape: Shape, value: unknown, path: string): undefined {
  const say = (text: string): undefined => {
    errors.push(path === '' ? text : `${path}: ${text}`);
  };
  if (value === null || value === undefined || shape.kind === 'any') return;
  if (shape.kind === 'scalar') {
    const wrong = wrongScalar(shape.scalar, value);
    if (wrong !== undefined) say(wrong);
  } else if (shape.kind === 'map') {
    if (!isFields(value)) return say(`expected map, got &{${goText(value)}}`);
    for (const [name, field] of Object.entries(value)) {
      const inside = shapeInside(shape, name);
      if (inside === undefined) {
        errors.push(`${path}.${name}: field not declared in schema`);
        return;
      }
      check(errors, inside, field, `${path}.${name}`);
    }
  } else {
    if (!Array.isArray(value)) return say(`expected list, got &{${goText(value)}}`);
    const seen = new Set<string>();
    for (const [i, item] of value.entries()) {
      if (shape.atomic) {
        check(errors, shape.of, item, `${path}[${i}]`);
        continue;
      }
      const found = elementOf(shape, item);
      if (!found.ok) return say(`element ${i}: ${found.error}`);
      const text = elementText(found.element);
      if (seen.has(text)) say(`duplicate entries for key ${text}`);
      seen.add(text);
      check(errors, shape.of, item, path + text);
    }
  }
}

function wrongScalar(wanted: string, value: unknown): string | undefined {
  const type = typeof value;
  if (wanted === 'numeric')
    return type === 'number' ? undefined : `expected numeric (int or float), got ${goType(value)}`;
  if (wanted === 'string')
    return type === 'string' ? undefined : `expected string, got &value.valueUnstructured{Value:${goSyntax(value)}}`;
  if (wanted === 'boolean') return type === 'boolean' ? undefined : `expected boolean, got &{${goText(value)}}`;
  return type === 'object' ? `expected any scalar, got &{${goText(value)}}` : undefined;
}
