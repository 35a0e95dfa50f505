/**
 * Reads and validates the file of --encryption-provider-config.
 * @source staging/src/k8s.io/apiserver/pkg/server/options/encryptionconfig/config.go, pkg/apis/apiserver/validation/validation_encryption.go
 */

import { base64ToBytes } from '../../../lib/base64.ts';
import { fnv128a } from '../../../lib/fnv.ts';
import { goQuote } from '../../../lib/go-quote.ts';
import { kindProblem, readDocument, type Scheme } from '../../api/encoding/document.ts';
import { aggregateText, type FieldError, fieldErrorText, invalid, required } from '../../api/field-error.ts';

export interface Provider {
  readonly type: 'aescbc' | 'aesgcm' | 'secretbox' | 'identity';
  /** The first one encrypts. `id` is a hash of the secret. Empty for identity. */
  readonly keys: readonly { readonly name: string; readonly id: string }[];
}

/** Providers by `resource.group`: `secrets.`, `*.apps`, `*.*`. The first one encrypts; all are tried for reading. */
export type ProvidersByResource = ReadonlyMap<string, readonly Provider[]>;

interface Keys {
  readonly keys?: readonly ({ readonly name?: string; readonly secret?: string } | null)[] | null;
}
type WrittenProvider = { readonly [Type in Provider['type'] | 'kms']?: Keys | null };
interface Rule {
  readonly resources?: readonly string[] | null;
  readonly providers?: readonly (WrittenProvider | null)[] | null;
}
interface File {
  readonly resources?: readonly (Rule | null)[] | null;
}

/** In the order of Go's struct, with its field names. */
const GO_FIELDS = [
  ['aesgcm', 'AESGCM'],
  ['aescbc', 'AESCBC'],
  ['secretbox', 'Secretbox'],
  ['identity', 'Identity'],
  ['kms', 'KMS'],
] as const;

export const NO_KMS = 'not simulated: the kms provider; use aescbc, aesgcm or secretbox';

/** @returns the providers, or the error with which the API server exits */
export function readEncryptionConfiguration(path: string, text: string | undefined): ProvidersByResource | string {
  const file = decode(path, text);
  if (typeof file === 'string') return `error while parsing file: ${file}`;
  const rules = (file.resources ?? []).map((rule) => rule ?? {});
  const errors = rules.length === 0 ? [atLeastOne('resources')] : rules.flatMap(validateRule);
  if (errors.length > 0) return `error while parsing file: ${aggregateText(errors.map(fieldErrorText))}`;
  const byResource = new Map<string, readonly Provider[]>();
  for (const { resources, providers: written } of rules) {
    if (written?.some((provider) => provider?.kms)) return NO_KMS;
    const providers = (written ?? []).flatMap((provider) => providersIn(provider ?? {}));
    for (const resource of resources ?? []) {
      const [name, group] = partsOf(resource);
      const mask = [`*.${group}`, '*.*'].find((wildcard) => byResource.has(wildcard));
      if (mask !== undefined)
        return `error while building transformers: resource "${resource}" is masked by earlier rule "${mask}"`;
      byResource.set(`${name}.${group}`, [...(byResource.get(`${name}.${group}`) ?? []), ...providers]);
    }
  }
  return byResource;
}

function providersIn(written: WrittenProvider): Provider[] {
  return GO_FIELDS.flatMap(([type]) => {
    const settings = written[type];
    if (type === 'kms' || !settings) return [];
    const idOf = (secret = '') => fnv128a(String(base64ToBytes(secret))).toString(16);
    return { type, keys: (settings.keys ?? []).map((key) => ({ name: key?.name ?? '', id: idOf(key?.secret) })) };
  });
}

function partsOf(resource: string): readonly [name: string, group: string] {
  const [name = '', ...group] = resource.split('.');
  return [name, group.join('.')];
}

/** A Go type: text, a list, or a struct whose `fields` are absent if they are not checked. */
type Shape = 'string' | readonly [Shape] | { readonly name: string; readonly fields?: Readonly<Record<string, Shape>> };

const KEYS = { keys: [{ name: 'Key', fields: { name: 'string', secret: 'string' } }] } as const;
const PROVIDER: Shape = {
  name: 'ProviderConfiguration',
  fields: {
    aesgcm: { name: 'AESConfiguration', fields: KEYS },
    aescbc: { name: 'AESConfiguration', fields: KEYS },
    secretbox: { name: 'SecretboxConfiguration', fields: KEYS },
    identity: { name: 'IdentityConfiguration', fields: {} },
    kms: { name: 'KMSConfiguration' },
  },
};
const FILE: Shape = {
  name: 'EncryptionConfiguration',
  fields: {
    kind: 'string',
    apiVersion: 'string',
    resources: [{ name: 'ResourceConfiguration', fields: { resources: ['string'], providers: [PROVIDER] } }],
  },
};
/** The second is the name before Kubernetes 1.13, which older guides still use. */
const KINDS = ['apiserver.config.k8s.io/v1 EncryptionConfiguration', 'v1 EncryptionConfig'];
const SCHEME: Scheme = {
  source: 'pkg/server/options/encryptionconfig/config.go:142',
  has: (apiVersion, kind) => KINDS.includes(`${apiVersion} ${kind}`),
};

function decode(path: string, text: string | undefined): File | string {
  const name = `encryption provider configuration file ${goQuote(path)}`;
  if (text === undefined)
    return `error while loading file: error reading ${name}: open ${path}: no such file or directory`;
  if (text === '') return `error while loading file: ${name} is empty`;
  const document = readDocument(text);
  if (typeof document === 'string') return `error decoding ${name}: ${document}`;
  const wrongKind = kindProblem(document, SCHEME, text);
  if (wrongKind !== undefined) return `error decoding ${name}: ${wrongKind}`;
  const problems = [...document.repeated()];
  if (isFile(document.fields, problems)) return document.fields;
  const wrongType = problems.find((problem) => problem.startsWith('json:'));
  return `error decoding ${name}: ${wrongType ?? `strict decoding error: ${problems.join(', ')}`}`;
}

function isFile(value: unknown, problems: string[]): value is File {
  problems.push(...shapeProblems(value, FILE, '', ''));
  return problems.length === 0;
}

function shapeProblems(value: unknown, shape: Shape, path: string, struct: string): string[] {
  if (value === null) return [];
  const found = Array.isArray(value) ? 'array' : typeof value === 'boolean' ? 'bool' : typeof value;
  const wanted = shape === 'string' ? shape : 'name' in shape ? 'object' : 'array';
  if (found !== wanted) {
    const field = `${struct}.${path.replace(/\[\d+\]/g, '')}`;
    return [`json: cannot unmarshal ${found} into Go struct field ${field} of type ${shapeGoType(shape)}`];
  }
  if (shape === 'string' || typeof value !== 'object') return [];
  return Object.entries(value).flatMap(([key, item]) => {
    if (!('name' in shape)) return shapeProblems(item, shape[0], `${path}[${key}]`, struct);
    if (shape.fields === undefined) return [];
    const below = path === '' ? key : `${path}.${key}`;
    const field = Object.hasOwn(shape.fields, key) ? shape.fields[key] : undefined;
    return field === undefined ? `unknown field "${below}"` : shapeProblems(item, field, below, shape.name);
  });
}

function shapeGoType(shape: Shape): string {
  return shape === 'string' ? shape : 'name' in shape ? `v1.${shape.name}` : `[]${shapeGoType(shape[0])}`;
}

function atLeastOne(path: string, what = path): FieldError {
  return required(path, `at least one ${what} is required`);
}

function validateRule(rule: Rule, index: number): FieldError[] {
  const [resources, providers] = [rule.resources ?? [], rule.providers ?? []];
  const path = `resources[${index}]`;
  return [
    ...(resources.length === 0 ? [atLeastOne(`${path}.resources`)] : []),
    ...overlapsIn(resources).map((problem) => invalid(`${path}.resources`, resources, problem)),
    ...resources.flatMap((resource, at) => {
      const problem = nameProblem(resource);
      return problem === undefined ? [] : invalid(`${path}.resources[${at}]`, resource, problem);
    }),
    ...(providers.length === 0 ? [atLeastOne(`${path}.providers`)] : []),
    ...providers.flatMap((provider, at) => validateProvider(provider ?? {}, `${path}.providers[${at}]`)),
  ];
}

function overlapsIn(resources: readonly string[]): string[] {
  const parts = resources.map(partsOf);
  const hasDuplicate = new Set(parts.map(String)).size < parts.length;
  const hasOverlap = parts.some(
    ([name, group], at) => name === '*' && parts.some((other, i) => i !== at && (group === '*' || other[1] === group)),
  );
  const overlap =
    "using overlapping resources such as 'secrets' and '*.' in the same resource list is not allowed as they will be masked";
  return [
    ...(hasDuplicate ? ['the same resource cannot be specified multiple times'] : []),
    ...(hasOverlap ? [overlap] : []),
  ];
}

function nameProblem(resource: string): string | undefined {
  const [name, group] = partsOf(resource);
  if (resource !== resource.toLowerCase()) return 'resource name should not contain capital letters';
  if (resource === '*')
    return "use '*.' to encrypt all the resources from core API group or *.* to encrypt all resources";
  if (['apiserveripinfo', 'serviceipallocations', 'servicenodeportallocations'].includes(resource))
    return 'resources which do not have REST API/s cannot be encrypted';
  if (group === 'events.k8s.io')
    return "'*.events.k8s.io' objects are stored using the 'events' API group in etcd. Use 'events' instead in the config file";
  if (group === 'extensions') return "'extensions' group has been removed and cannot be used for encryption";
  return group === '*' && name !== '*' ? 'encrypting the same resource across groups is not supported' : undefined;
}

function validateProvider(provider: WrittenProvider, path: string): FieldError[] {
  const types = GO_FIELDS.map(([name]) => name).filter((name) => provider[name]);
  const errors = types.slice(0, 1).flatMap((type) => validateKeys(provider[type]?.keys ?? [], type, path));
  if (types.length === 1) return errors;
  const problem =
    types.length === 0
      ? 'provider does not contain any of the expected providers: KMS, AESGCM, AESCBC, Secretbox, Identity'
      : 'more than one provider specified in a single element, should split into different list elements';
  const value = Object.fromEntries(GO_FIELDS.map(([name, field]) => [field, inGo(name, provider[name])]));
  return [invalid(path, value, problem), ...errors];
}

function inGo(type: keyof WrittenProvider, settings: Keys | null | undefined): object | null {
  if (!settings) return null;
  if (type === 'identity' || type === 'kms') return {};
  return { Keys: settings.keys?.map((key) => ({ Name: key?.name ?? '', Secret: key?.secret ?? '' })) ?? null };
}

function validateKeys(keys: NonNullable<Keys['keys']>, type: keyof WrittenProvider, provider: string): FieldError[] {
  if (type === 'identity' || type === 'kms') return [];
  const path = `${provider}.${type}.keys`;
  if (keys.length === 0) return [atLeastOne(path, 'keys')];
  const sizes = type === 'secretbox' ? [32] : [16, 24, 32];
  return keys.flatMap((key, at) => validateKey(key?.name, key?.secret, `${path}[${at}]`, sizes));
}

function validateKey(
  name: string | undefined,
  secret: string | undefined,
  path: string,
  sizes: readonly number[],
): FieldError[] {
  const errors = name ? [] : [required(`${path}.name`, 'name is a mandatory field for a key')];
  if (!secret) return [...errors, required(`${path}.secret`, 'secret is a mandatory field for a key')];
  const isStandard = !/[-_]/.test(secret) && secret.replace(/[\r\n]/g, '').length % 4 === 0;
  const length = isStandard ? base64ToBytes(secret)?.length : undefined;
  if (length !== undefined && sizes.includes(length)) return errors;
  const problem =
    length === undefined
      ? 'secrets must be base64 encoded'
      : `secret is not of the expected length, got ${length}, expected one of [${sizes.join(' ')}]`;
  return [...errors, invalid(`${path}.secret`, 'REDACTED', problem)];
}
