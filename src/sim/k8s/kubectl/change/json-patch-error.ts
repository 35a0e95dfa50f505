/**
 * Why a JSON patch fails on the client. The API server hides these reasons.
 * @source gopkg.in/evanphx/json-patch.v4/patch.go
 */

import { text } from '../../../lib/fields.ts';
import { isRecord } from '../../../lib/is-record.ts';
import { applyJsonPatch, lookUp, parsePointer } from '../../api/patch/patch.ts';
import { KubectlError, notSimulated } from '../errors.ts';

/** The error of the first operation that fails. */
export function jsonPatchError(object: unknown, patch: unknown): KubectlError {
  let document = object;
  for (const operation of Array.isArray(patch) ? patch : []) {
    const result = applyJsonPatch(document, [operation]);
    if (result.ok) {
      document = result.value;
      continue;
    }
    const reason = reasonOf(document, text(operation, 'op'), text(operation, 'path'));
    if (reason !== undefined) return new KubectlError(reason);
    break;
  }
  return notSimulated('with a JSON patch that fails in this way');
}

function reasonOf(document: unknown, op: string, path: string): string | undefined {
  const keys = parsePointer(path) ?? [];
  const key = keys.at(-1);
  if (key === undefined || !['add', 'remove', 'replace', 'test'].includes(op)) return undefined;
  const parent = lookUp(document, keys.slice(0, -1))?.value;
  if (!isRecord(parent) && !Array.isArray(parent)) {
    const shown = op === 'add' || op === 'remove' ? `"${path}"` : path;
    return `${op} operation does not apply: ${op === 'test' ? '' : 'doc '}is missing path: ${shown}: missing value`;
  }
  if (op === 'test' && (isRecord(parent) || lookUp(parent, [key]))) return `testing value ${path} failed: test failed`;
  if (op === 'replace') return `replace operation does not apply: doc is missing key: ${path}: missing value`;
  const failed = `error in ${op} for path: '${path}'`;
  if (isRecord(parent)) return `${failed}: Unable to remove nonexistent key: ${key}: missing value`;
  return /^-?\d+$/.test(key)
    ? `${failed}: Unable to access invalid index: ${key}: invalid index referenced`
    : undefined;
}
