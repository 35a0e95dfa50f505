/**
 * Which requests without credentials are accepted: by --anonymous-auth, or by the file of --authentication-config.
 * @source pkg/kubeapiserver/options/authentication.go, staging/src/k8s.io/apiserver/pkg/authentication/request/anonymous
 */
import { at, has, objects, text } from '../../../lib/fields.ts';
import type { Support } from '../../../lib/flags/support.ts';
import { goQuote } from '../../../lib/go-quote.ts';
import { fieldErrorText, invalid } from '../../api/field-error.ts';
import { decodeConfiguration } from '../start/configuration-file.ts';

export interface AnonymousAccess {
  readonly enabled: boolean;
  /** The only paths that are open; empty for all. */
  readonly paths: readonly string[];
}

export interface AuthenticationConfiguration {
  readonly anonymous: AnonymousAccess | undefined;
  /** Of the tokens that the field `jwt` would accept. */
  readonly issuers: readonly string[];
  readonly unsimulated: readonly string[];
}

export const AUTHENTICATION_FIELDS: Support = {
  works: 'anonymous.enabled:bool anonymous.conditions.path',
  notSimulated: 'jwt:any',
  goTypes: { anonymous: 'VERSION.AnonymousAuthConfig', 'anonymous.conditions': '[]VERSION.AnonymousAuthCondition' },
};

interface Settings {
  readonly anonymousAccess?: AnonymousAccess | undefined;
  readonly options: { readonly anonymousAuth: boolean };
}

export function isAnonymousAllowed({ anonymousAccess, options }: Settings, path: string): boolean {
  if (anonymousAccess === undefined) return options.anonymousAuth;
  const { enabled, paths } = anonymousAccess;
  return enabled && (paths.length === 0 || paths.includes(path));
}

/**
 * @param isFlagSet  --anonymous-auth was given as well
 * @returns an error message if the file cannot be used
 */
export function readAuthenticationConfiguration(
  path: string,
  content: string | undefined,
  isFlagSet: boolean,
): AuthenticationConfiguration | string {
  const failed = `failed to load authentication configuration from file ${goQuote(path)}`;
  if (content === undefined) return `${failed}: open ${path}: no such file or directory`;
  if (content === '') return `${failed}: empty config data`;
  const file = decodeConfiguration(content, 'AuthenticationConfiguration', AUTHENTICATION_FIELDS);
  if (typeof file === 'string') return `${failed}: ${file}`;
  const unsimulated = file.unsimulated.map((name) => `${name} in --authentication-config`);
  const issuers = objects(file.fields, 'jwt').map((jwt) => text(jwt, 'issuer', 'url'));
  if (!has(file.fields, 'anonymous')) return { anonymous: undefined, issuers, unsimulated };
  if (isFlagSet)
    return 'anonymous: Forbidden: --anonymous-auth flag cannot be set when anonymous field is configured in authentication configuration file';
  const enabled = at(file.fields, 'anonymous', 'enabled') === true;
  const paths = objects(file.fields, 'anonymous', 'conditions').map((condition) => text(condition, 'path'));
  if (enabled || paths.length === 0) return { anonymous: { enabled, paths }, issuers, unsimulated };
  const conditions = paths.map((open) => ({ Path: open }));
  const error = invalid(
    'anonymous.conditions',
    conditions,
    'enabled should be set to true when conditions are defined',
  );
  return `invalid authentication configuration: ${fieldErrorText(error)}`;
}
