/** Finds a Secret's value in a user's text: a page, a file, a ConfigMap or a probe may hold a copy of it. */

import { objectsOf, untilChanged } from '../../../sim/cluster/observe/objects.ts';
import type { World } from '../../../sim/cluster/world.ts';
import { decodeBase64 } from '../../../sim/lib/base64.ts';
import { valuesAt } from '../subject/objects.ts';

/** A shorter value is a part of many texts by chance, and so is the `true` of a bootstrap token. */
const shortestSecret = 3;
/** Of a longer value, such as a key or a release, only the beginning is looked for. */
const comparedLength = 24;

const secretValues = untilChanged(['secrets'], (state) =>
  objectsOf(state, 'secrets')
    .flatMap((secret) => Object.values(valuesAt(secret, 'data')[0] ?? {}).map(String))
    .flatMap((encoded) => [encoded, decodeBase64(encoded.slice(0, 2 * comparedLength)) ?? ''])
    .map((value) => value.trim().slice(0, comparedLength))
    .filter((value) => value.length >= shortestSecret && !/^(true|false)$/.test(value)),
);

/** @returns the text, or nothing if it contains the value of a Secret */
export function withoutSecret({ kernel }: World, text: string): string {
  return text === '' || secretValues(kernel.state).some((value) => text.includes(value)) ? '' : text;
}
