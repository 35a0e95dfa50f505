/** Collects the values of the Secrets that a demo makes, also of those that it deletes again. */

import { objectsOf } from '../../sim/cluster/observe/objects.ts';
import type { World } from '../../sim/cluster/world.ts';
import { decodeBase64, encodeBase64 } from '../../sim/lib/base64.ts';
import { at } from '../../sim/lib/fields.ts';
import { isRecord } from '../../sim/lib/is-record.ts';

export interface SecretValue {
  readonly key: string;
  readonly base64: string;
  /** Without the spaces around it; '' if it is no text. */
  readonly text: string;
}

/** The cluster or Helm has made their values. */
const GENERATED = /^(?:helm\.sh|bootstrap\.kubernetes\.io)\/|service-account-token$/;

export class SecretWatch {
  readonly #world: World;
  readonly #values = new Map<string, SecretValue>();

  constructor(world: World) {
    this.#world = world;
  }

  get values(): SecretValue[] {
    return [...this.#values.values()];
  }

  /** Call it after each command. */
  look(): void {
    for (const secret of objectsOf(this.#world.kernel.state, 'secrets'))
      if (!GENERATED.test(String(at(secret, 'type'))))
        for (const value of valuesOfSecret(secret)) this.#values.set(`${value.key} ${value.base64}`, value);
  }
}

/** @param secret  as the cluster or a manifest has it */
export function valuesOfSecret(secret: unknown): SecretValue[] {
  const entriesOf = (field: string) => {
    const values = at(secret, field);
    return Object.entries(isRecord(values) ? values : {}).map(([key, value]) => [key, String(value ?? '')] as const);
  };
  return [
    ...entriesOf('data').map(([key, base64]) => ({ key, base64, text: decodeBase64(base64)?.trim() ?? '' })),
    ...entriesOf('stringData').map(([key, text]) => ({ key, base64: encodeBase64(text), text: text.trim() })),
  ];
}
