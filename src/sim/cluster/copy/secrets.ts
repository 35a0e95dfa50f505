/** Removes the values of Secrets, also from the objects that repeat them. Their keys stay, because pods do not start without them. */

import type { Secret, StringMap } from '../../k8s/api/types.ts';
import { decodeBase64, encodeBase64 } from '../../lib/base64.ts';
import { all, allObjects, type Dump, nameOf, note, put, remove } from './dump.ts';
import { secretValuesOf, withoutSecretValues } from './repeated-secrets.ts';

/** The value of every key. It is not empty, because many programs refuse an empty password. */
export const PLACEHOLDER = 'left-out';
/** Types whose values the API server parses. */
const PLACEHOLDERS: StringMap = { '.dockerconfigjson': '{"auths":{}}', '.dockercfg': '{}' };
/** Longer annotations may be an encoded copy of the Secret, as Rancher's tools write them. */
const MAX_ANNOTATION_LENGTH = 100;

export function leaveOutSecrets(dump: Dump, keepsValues: boolean): void {
  const values = keepsValues ? undefined : secretValuesOf(dump);
  for (const secret of all<Secret>(dump, 'Secret')) {
    // Tokens of the original cluster are worthless here. The token controller issues new ones.
    const isToken = secret.type === 'kubernetes.io/service-account-token';
    if (keepsValues && !isToken) continue;
    if (!keepsValues) note(dump, 'secrets', nameOf(secret));
    // A Helm release is only its value, and helm fails on one that it cannot decode.
    if (secret.type === 'helm.sh/release.v1') remove(dump, secret);
    else put(dump, withoutValues(secret, isToken ? [] : Object.keys({ ...secret.data, ...secret.stringData })));
  }
  if (values === undefined || values.size === 0) return;
  for (const object of allObjects(dump)) {
    const bare = withoutSecretValues(object, values, PLACEHOLDER);
    if (bare === object) continue;
    put(dump, bare);
    if (object.kind !== 'Event') note(dump, 'repeatedSecrets', `${object.kind} ${nameOf(object)}`);
  }
}

export function placeholders(keys: readonly string[]): StringMap {
  return Object.fromEntries(keys.map((key) => [key, encodeBase64(PLACEHOLDERS[key] ?? PLACEHOLDER)]));
}

function withoutValues({ data = {}, stringData = {}, ...secret }: Secret, keys: readonly string[]): Secret {
  const { namespace: _public, ...hidden } = data;
  const encoded = Object.values(hidden);
  const values = [...encoded, ...encoded.map((value) => decodeBase64(value) ?? ''), ...Object.values(stringData)];
  const isHarmless = ([name, text]: readonly [string, string]) =>
    name.startsWith('kubernetes.io/service-account.') ||
    (text.length <= MAX_ANNOTATION_LENGTH &&
      !text.includes('{') &&
      !values.some((value) => value.trim() !== '' && text.includes(value.trim())));
  const { annotations, ...metadata } = secret.metadata;
  const kept = Object.entries(annotations ?? {}).filter(isHarmless);
  return {
    ...secret,
    metadata: { ...metadata, ...(kept.length > 0 && { annotations: Object.fromEntries(kept) }) },
    ...(keys.length > 0 && { data: placeholders(keys) }),
  };
}
