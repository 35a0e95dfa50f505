/**
 * Validation of Secrets: keys, size, required data of each type, and immutability.
 * @source pkg/apis/core/validation/validation.go ValidateSecret
 */

import { decodeBase64 } from '../../../lib/base64.ts';
import { jsonSyntaxError } from '../../../lib/go-json.ts';
import { isRecord } from '../../../lib/is-record.ts';
import { jsonKind } from '../encoding/decode.ts';
import { semanticEqual } from '../equal.ts';
import { type FieldError, forbiddenField, invalid, required, tooLong } from '../field-error.ts';
import { pushComplaints, validateImmutable } from '../metadata.ts';
import { isConfigMapKey } from '../names.ts';
import type { Secret } from '../types.ts';

const MAX_SIZE_BYTES = 1024 * 1024;

export function validateSecret(secret: Secret): readonly FieldError[] {
  const errors: FieldError[] = [];
  const data = secret.data ?? {};
  let size = 0;
  for (const key of Object.keys(data)) {
    pushComplaints(errors, `data[${key}]`, key, isConfigMapKey(key));
    size += Math.floor(((data[key] ?? '').replace(/==?$/, '').length * 3) / 4);
  }
  if (size > MAX_SIZE_BYTES) errors.push(tooLong('data', MAX_SIZE_BYTES));
  const demand = (key: string): void => {
    if (data[key] === undefined) errors.push(required(`data[${key}]`));
  };
  switch (secret.type) {
    case 'kubernetes.io/service-account-token':
      if (!secret.metadata.annotations?.['kubernetes.io/service-account.name']) {
        errors.push(required('metadata.annotations[kubernetes.io/service-account.name]'));
      }
      break;
    case 'kubernetes.io/dockercfg':
      validateDockerConfig(errors, data['.dockercfg'], 'data[.dockercfg]');
      break;
    case 'kubernetes.io/dockerconfigjson':
      validateDockerConfig(errors, data['.dockerconfigjson'], 'data[.dockerconfigjson]');
      break;
    case 'kubernetes.io/basic-auth':
      if (data['username'] === undefined && data['password'] === undefined) {
        demand('username');
        demand('password');
      }
      break;
    case 'kubernetes.io/ssh-auth':
      if (!data['ssh-privatekey']) errors.push(required('data[ssh-privatekey]'));
      break;
    case 'kubernetes.io/tls':
      demand('tls.crt');
      demand('tls.key');
      break;
    default:
  }
  return errors;
}

function validateDockerConfig(errors: FieldError[], encoded: string | undefined, field: string): void {
  if (encoded === undefined) {
    errors.push(required(field));
    return;
  }
  const text = decodeBase64(encoded) ?? '';
  const reason = jsonSyntaxError(text, true)?.message ?? notAnObject(JSON.parse(text));
  if (reason !== undefined) errors.push(invalid(field, '<secret contents redacted>', reason));
}

function notAnObject(value: unknown): string | undefined {
  if (value === null || isRecord(value)) return undefined;
  return `json: cannot unmarshal ${jsonKind(value)} into Go value of type map[string]interface {}`;
}

export function validateSecretUpdate(secret: Secret, old: Secret): readonly FieldError[] {
  const errors: FieldError[] = [];
  validateImmutable(errors, secret.type, old.type, 'type');
  const locked = 'field is immutable when `immutable` is set';
  if (old.immutable === true) {
    if (secret.immutable !== true) errors.push(forbiddenField('immutable', locked));
    if (!semanticEqual(secret.data, old.data)) errors.push(forbiddenField('data', locked));
  }
  return [...errors, ...validateSecret(secret)];
}
