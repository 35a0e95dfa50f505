/** `-o go-template`: runs Go templates on an API object, with kubectl's additional functions. */

import { errorMessage } from '../../../lib/engine/error-message.ts';
import { functionsOf } from '../../../lib/go-template/function-table.ts';
import { TemplateSyntaxError } from '../../../lib/go-template/parse.ts';
import { runTemplate } from '../../../lib/go-template/run.ts';
import { base64Decoded } from '../../../lib/go-template/strings.ts';
import { entriesOf, integersIn, itemsOf, kindOf, plain, sizeOf } from '../../../lib/go-template/values.ts';
import { LimitError } from '../../../lib/limit.ts';
import { KubectlError, RawExit } from '../errors.ts';

/** Whether `index` finds something with these keys. */
function exists(value: unknown, ...keys: unknown[]): boolean {
  if (keys.length === 0) return true;
  const key = plain(keys[0]);
  const entries = entriesOf(value);
  if (typeof key === 'string') return Object.hasOwn(entries, key) && exists(entries[key], ...keys.slice(1));
  if (typeof key !== 'bigint' || kindOf(value) === 'map' || key < 0n || key >= sizeOf(value)) return false;
  return exists(itemsOf(value)[Number(key)], ...keys.slice(1));
}

function base64decode(text: string): string {
  try {
    return base64Decoded(text);
  } catch (error) {
    throw new Error(`base64 decode failed: ${errorMessage(error)}`);
  }
}

const functions = functionsOf({ exists: ['aa*', exists], base64decode: ['s', base64decode] });

/** Output of a template. If there is an error, the output before it is printed first. */
export interface TemplateOutput {
  readonly text: string;
  readonly error: Error | undefined;
}

/** @throws KubectlError if the template cannot be parsed */
export function fillGoTemplate(text: string, object: unknown, missingKeys: boolean): TemplateOutput {
  const output: string[] = [];
  try {
    runTemplate(
      { name: 'output', text },
      integersIn(object),
      { functions, missing: missingKeys ? 'nothing' : 'error' },
      output,
    );
  } catch (error) {
    if (error instanceof TemplateSyntaxError)
      throw new KubectlError(`error parsing template ${text}, ${error.message}\n`);
    if (error instanceof LimitError) throw new RawExit(error.message, 64);
    if (!(error instanceof Error)) throw error;
    return { text: output.join(''), error };
  }
  return { text: output.join(''), error: undefined };
}
