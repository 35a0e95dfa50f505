/**
 * The file of --authorization-config, which lists the authorizers.
 * @source pkg/kubeapiserver/authorizer/config.go, staging/src/k8s.io/apiserver/pkg/apis/apiserver/validation/validation.go
 */
import { has, objects, text } from '../../../lib/fields.ts';
import type { Support } from '../../../lib/flags/support.ts';
import type { JsonObject } from '../../../lib/is-record.ts';
import {
  aggregateText,
  duplicate,
  type FieldError,
  fieldErrorText,
  invalid,
  notSupported,
  required,
} from '../../api/field-error.ts';
import { isDnsSubdomain } from '../../api/names.ts';
import { decodeConfiguration } from './configuration-file.ts';
import { AUTHORIZERS } from './flag-values.ts';

export const AUTHORIZATION_FIELDS: Support = {
  works: 'authorizers.type authorizers.name',
  notSimulated: 'authorizers.webhook:any',
  goTypes: { authorizers: '[]VERSION.AuthorizerConfiguration' },
};

interface Authorizers {
  readonly modes: readonly string[];
  /** The CEL expressions of each authorizer. Only a webhook has any. */
  readonly matchConditions: readonly (readonly string[])[];
  readonly unsimulated: readonly string[];
}

/** @returns an error message if the file cannot be used */
export function readAuthorizationConfiguration(path: string, content: string | undefined): Authorizers | string {
  if (content === undefined) return `open ${path}: no such file or directory`;
  const file =
    content === ''
      ? { fields: {}, unsimulated: [] }
      : decodeConfiguration(content, 'AuthorizationConfiguration', AUTHORIZATION_FIELDS);
  if (typeof file === 'string') return `failed to load AuthorizationConfiguration from file: ${file}`;
  const authorizers = objects(file.fields, 'authorizers');
  if (authorizers.length === 0)
    return fieldErrorText(required('authorizers', 'at least one authorization mode must be defined'));
  const errors = authorizers.flatMap(validate).map(fieldErrorText);
  if (errors.length === 0) errors.push(...authorizers.flatMap(wrongName));
  if (errors.length > 0) return aggregateText(errors);
  return {
    modes: authorizers.map((authorizer) => text(authorizer, 'type')),
    matchConditions: authorizers.map((authorizer) =>
      objects(authorizer, 'webhook', 'matchConditions').map((condition) => text(condition, 'expression')),
    ),
    unsimulated: file.unsimulated.map((name) => `${name} in --authorization-config`),
  };
}

function validate(authorizer: JsonObject, index: number, all: readonly JsonObject[]): FieldError[] {
  const [path, type, name] = [`authorizers[${index}]`, text(authorizer, 'type'), text(authorizer, 'name')];
  const isRepeated = (field: string) => all.slice(0, index).some((other) => other[field] === authorizer[field]);
  if (type === '') return [required(`${path}.type`)];
  if (!AUTHORIZERS.includes(type)) return [notSupported(`${path}.type`, type, [...AUTHORIZERS].sort())];
  if (type !== 'Webhook' && isRepeated('type')) return [duplicate(`${path}.type`, type)];
  const errors: FieldError[] = [];
  const complaints = isDnsSubdomain(name).join(', ');
  if (name === '') errors.push(required(`${path}.name`));
  else if (isRepeated('name')) errors.push(duplicate(`${path}.name`, name));
  else if (complaints !== '') errors.push(invalid(`${path}.name`, name, `authorizer name is invalid: ${complaints}`));
  if (type === 'Webhook' && !has(authorizer, 'webhook'))
    errors.push(required(`${path}.webhook`, 'required when type=Webhook'));
  if (type !== 'Webhook' && has(authorizer, 'webhook'))
    errors.push(invalid(`${path}.webhook`, 'non-null', 'may only be specified when type=Webhook'));
  return errors;
}

function wrongName(authorizer: JsonObject): string[] {
  const [type, name] = [text(authorizer, 'type'), text(authorizer, 'name')];
  const expected = type.toLowerCase();
  return type === 'Webhook' || name === expected
    ? []
    : [`expected name ${expected} for authorizer ${type} instead of ${name}`];
}
