/**
 * Validation of CustomResourceDefinitions: names, versions, columns, subresources. Schemas are validated in `schema-keywords.ts`.
 * The real server internally moves values shared by all versions to the top of the spec, and its error messages name those fields.
 * @source staging/src/k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/validation/validation.go
 */

import { decodeBase64 } from '../../../../lib/base64.ts';
import { byteLength } from '../../../../lib/bytes.ts';
import { rootsProblem } from '../../../../lib/certificates/pem-problems.ts';
import { goQuote, isPrintable } from '../../../../lib/go-quote.ts';
import { schemaAt } from '../../custom/structural-schema.ts';
import { semanticEqual } from '../../equal.ts';
import {
  duplicate,
  type FieldError,
  forbiddenField,
  invalid,
  required,
  tooMany,
  validateChoice,
} from '../../field-error.ts';
import type {
  CustomResourceDefinition,
  DefinedConversion,
  DefinedVersion,
  PrinterColumn,
} from '../../kinds/cluster/customresourcedefinitions.ts';
import { immutableFields, pushComplaints } from '../../metadata.ts';
import { isDns1035Label, isDnsSubdomain } from '../../names.ts';
import { isConditionTrue } from '../../table.ts';
import type { Condition } from '../../types.ts';
import { validateClient, validateReviewVersions } from '../webhook-client.ts';
import { everySchema, unknownFormats, validateSchema } from './schema-keywords.ts';

const COLUMN_TYPES = ['boolean', 'date', 'integer', 'number', 'string'];
const COLUMN_FORMATS = ['byte', 'date', 'date-time', 'double', 'float', 'int32', 'int64', 'password'];

export function validateCustomResourceDefinition(definition: CustomResourceDefinition): readonly FieldError[] {
  const errors: FieldError[] = [];
  const { group = '', names } = definition.spec;
  if (definition.metadata.name && definition.metadata.name !== `${names?.plural ?? ''}.${group}`) {
    const detail = 'must be spec.names.plural+"."+spec.group';
    errors.push(invalid('metadata.name', definition.metadata.name, detail));
  }
  validateSpec(errors, definition);
  validateStoredVersions(errors, definition);
  validateApproval(errors, definition);
  return errors;
}

export function validateDefinitionUpdate(
  definition: CustomResourceDefinition,
  old: CustomResourceDefinition,
): readonly FieldError[] {
  const errors: FieldError[] = [];
  validateSpec(errors, definition, old.spec.versions);
  const isEstablished = isConditionTrue(old.status?.conditions ?? undefined, 'Established');
  const fixed = [...(isEstablished ? ['spec.scope', 'spec.names.kind'] : []), 'spec.group', 'spec.names.plural'];
  errors.push(...immutableFields(...fixed)(definition, old));
  const problem = isEstablished && bundleProblem(old) === undefined ? bundleProblem(definition) : undefined;
  if (problem !== undefined)
    errors.push(invalid('spec.conversion.webhookClientConfig.caBundle', bundleOf(definition), problem));
  validateStoredVersions(errors, definition);
  const approvedBefore = approvalCondition({ ...definition, metadata: old.metadata });
  if (approvalCondition(definition)?.reason !== approvedBefore?.reason) validateApproval(errors, definition);
  return errors;
}

function bundleOf({ spec: { conversion } }: CustomResourceDefinition): string {
  return (conversion?.strategy === 'Webhook' && conversion.webhook?.clientConfig?.caBundle) || '';
}

function bundleProblem(definition: CustomResourceDefinition): string | undefined {
  return rootsProblem(decodeBase64(bundleOf(definition)) ?? '');
}

function validateSpec(
  errors: FieldError[],
  { spec }: CustomResourceDefinition,
  stored: readonly DefinedVersion[] = [],
): void {
  const { group = '', names, scope = '' } = spec;
  const versions = spec.versions ?? [];
  if (group === '') errors.push(required('spec.group'));
  else if (isDnsSubdomain(group).length > 0) pushComplaints(errors, 'spec.group', group, isDnsSubdomain(group));
  else if (!group.includes('.')) errors.push(invalid('spec.group', group, 'should be a domain with at least one dot'));
  validateChoice(errors, scope, ['Cluster', 'Namespaced'], 'spec.scope');
  if (spec.preserveUnknownFields === true) {
    const detail =
      'cannot set to true, set x-kubernetes-preserve-unknown-fields to true in spec.versions[*].schema instead';
    errors.push(invalid('spec.preserveUnknownFields', true, detail));
    const { strategy = '' } = spec.conversion ?? {};
    if (strategy !== 'None')
      errors.push(invalid('spec.conversion.strategy', strategy, 'must be None if spec.preserveUnknownFields is true'));
  }
  versions.forEach(({ schema }, i) => {
    if (!schema?.openAPIV3Schema) errors.push(required(`spec.versions[${i}].schema.openAPIV3Schema`));
  });
  const alike = (field: keyof DefinedVersion) =>
    versions.every((version) => semanticEqual(version[field], versions[0]?.[field]));
  const parts = [
    ['schema', 'validation', validateVersionSchema],
    ['subresources', 'subresources', validateSubresources],
    ['additionalPrinterColumns', 'additionalPrinterColumns', validateColumns],
    ['selectableFields', 'selectableFields', validateSelectableFields],
  ] as const;
  versions.forEach((version, i) => {
    const at = `spec.versions[${i}]`;
    pushComplaints(errors, `${at}.name`, version.name ?? '', isDns1035Label(version.name ?? ''));
    pushComplaints(errors, `${at}.deprecationWarning`, version.deprecationWarning, deprecationComplaints(version));
    for (const [field, , validate] of parts) if (!alike(field)) validate(errors, version, `${at}.${field}`, stored);
  });
  const shown = spec.versions
    ? versions.map(({ name, served, storage }) => ({ ...UNSET, Name: name, Served: served, Storage: storage }))
    : null;
  if (new Set(versions.map(({ name }) => name)).size < versions.length)
    errors.push(invalid('spec.versions', shown, 'must contain unique version names'));
  if (versions.filter(({ storage }) => storage).length !== 1)
    errors.push(invalid('spec.versions', shown, 'must have exactly one version marked as storage version'));
  // The internal form repeats the name of the first version.
  if (versions[0]?.name) pushComplaints(errors, 'spec.version', versions[0].name, isDns1035Label(versions[0].name));
  for (const name of ['plural', 'singular', 'kind', 'listKind'] as const)
    if (!names?.[name]) errors.push(required(`spec.names.${name}`));
  validateNames(errors, names, 'spec.names');
  const [first] = versions;
  for (const [field, place, validate] of parts)
    if (first !== undefined && alike(field)) validate(errors, first, `spec.${place}`, stored);
  validateConversion(errors, spec.conversion ?? {});
}

function deprecationComplaints({ deprecated, deprecationWarning: text }: DefinedVersion): readonly string[] {
  if (text === undefined) return [];
  if (deprecated !== true) return ['can only be set for deprecated versions'];
  if (text === '') return ['must not be an empty string'];
  const complaints = byteLength(text) > 256 ? ['must be <= 256 characters long'] : [];
  const odd = [...text].find((character) => !isPrintable(character));
  if (odd === undefined) return complaints;
  const index = byteLength(text.slice(0, text.indexOf(odd)));
  return [
    ...complaints,
    `must only contain printable UTF-8 characters; non-printable character found at index ${index}`,
  ];
}

const UNSET = {
  Name: '',
  Served: false,
  Storage: false,
  Deprecated: false,
  DeprecationWarning: null,
  Schema: null,
  Subresources: null,
  AdditionalPrinterColumns: null,
  SelectableFields: null,
};

export function validateNames(
  errors: FieldError[],
  names: CustomResourceDefinition['spec']['names'] | undefined,
  field: string,
): void {
  for (const name of ['plural', 'singular'] as const)
    if (names?.[name]) pushComplaints(errors, `${field}.${name}`, names[name], isDns1035Label(names[name]));
  for (const name of ['kind', 'listKind'] as const) {
    const value = names?.[name] ?? '';
    const wrong = value === '' ? [] : isDns1035Label(value.toLowerCase());
    if (wrong.length === 0) continue;
    const detail = `may have mixed case, but should otherwise match: ${wrong.join(',')}`;
    errors.push(invalid(`${field}.${name}`, value, detail));
  }
  const each = (list: 'categories' | 'shortNames') =>
    (names?.[list] ?? []).forEach((name, i) => {
      pushComplaints(errors, `${field}.${list}[${i}]`, name, isDns1035Label(name));
    });
  each('shortNames');
  if (names?.kind && names.kind === names.listKind)
    errors.push(invalid(`${field}.listKind`, names.listKind, 'kind and listKind may not be the same'));
  each('categories');
}

function validateVersionSchema(
  errors: FieldError[],
  { schema, subresources }: DefinedVersion,
  field: string,
  stored: readonly DefinedVersion[],
): void {
  if (!schema?.openAPIV3Schema) return;
  const isStored = stored.some((version) => semanticEqual(version.schema, schema));
  validateSchema(
    errors,
    schema.openAPIV3Schema,
    `${field}.openAPIV3Schema`,
    subresources?.status !== undefined,
    isStored,
  );
}

const MAX_SELECTABLE_FIELDS = 8;

function validateSelectableFields(
  errors: FieldError[],
  { schema, selectableFields }: DefinedVersion,
  field: string,
): void {
  // What all versions share is validated once, by other rules.
  const isShared = field === 'spec.selectableFields';
  if (selectableFields?.length && !(isShared ? schema : schema?.openAPIV3Schema)) {
    const when = isShared ? 'validations.schema is included' : '`version.schema.openAPIV3Schema` is not included';
    errors.push(invalid(field, '', `may only be set when ${when}`));
    return;
  }
  const paths = new Set<string>();
  for (const [i, { jsonPath = '' }] of (selectableFields ?? []).entries()) {
    const at = `${field}[${i}].jsonPath`;
    const found = schemaAt(schema?.openAPIV3Schema ?? {}, jsonPath, false);
    if (jsonPath === '' || typeof found === 'string') {
      errors.push(jsonPath === '' ? required(at) : invalid(at, jsonPath, `is an invalid path: ${found}`));
      continue;
    }
    if (/^\.metadata(\.|$)/.test(jsonPath)) errors.push(invalid(at, jsonPath, 'must not point to fields in metadata'));
    if (!['string', 'boolean', 'integer'].includes(found.type ?? '')) {
      const detail =
        'must point to a field of type string, boolean or integer. Enum string fields and strings with formats are allowed.';
      errors.push(invalid(at, jsonPath, detail));
    }
    if (paths.has(jsonPath)) errors.push(duplicate(at, jsonPath));
    paths.add(jsonPath);
  }
  if (paths.size > MAX_SELECTABLE_FIELDS) errors.push(tooMany(field, paths.size, MAX_SELECTABLE_FIELDS));
}

/** Warns about unknown formats and about sets of objects or lists, unless the old definition had them too. */
export function definitionWarnings(
  definition: CustomResourceDefinition,
  old?: CustomResourceDefinition,
): readonly string[] {
  const known = schemaWarnings(old);
  return [...new Set(schemaWarnings(definition))].filter((warning) => !known.includes(warning));
}

function schemaWarnings(definition: CustomResourceDefinition | undefined): readonly string[] {
  const schemas = (definition?.spec.versions ?? []).map(({ schema }) => schema?.openAPIV3Schema ?? {});
  const sets = schemas.flatMap(everySchema).filter((schema) => schema['x-kubernetes-list-type'] === 'set');
  return [
    ...schemas.flatMap(unknownFormats).map((format) => `unrecognized format ${goQuote(format)}`),
    ...['array', 'object']
      .filter((type) => sets.some(({ items }) => items?.type === type))
      .map(
        (type) =>
          `x-kubernetes-list-type: set for items of type "${type}" is not supported by server-side apply or CEL validation rules`,
      ),
  ];
}

function validateSubresources(errors: FieldError[], { subresources }: DefinedVersion, field: string): void {
  const scale = subresources?.scale;
  if (!scale) return;
  const check = (name: keyof typeof scale, roots: readonly string[], where: string) => {
    const path = scale[name] ?? '';
    const at = `${field}.scale.${name}`;
    if (path === '') {
      if (name !== 'labelSelectorPath') errors.push(required(at));
    } else if (!path.startsWith('.')) errors.push(invalid(at, path, 'must be a simple json path starting with .'));
    else if (!roots.some((root) => path.startsWith(root)))
      errors.push(invalid(at, path, `should be a json path under ${where}`));
  };
  check('specReplicasPath', ['.spec.'], '.spec');
  check('statusReplicasPath', ['.status.'], '.status');
  check('labelSelectorPath', ['.spec.', '.status.'], 'either .spec or .status');
}

function validateColumns(errors: FieldError[], { additionalPrinterColumns }: DefinedVersion, field: string): void {
  (additionalPrinterColumns ?? []).forEach((column: Partial<PrinterColumn>, i) => {
    const { name, type, format, jsonPath } = column;
    const at = `${field}[${i}]`;
    const types = `must be one of ${COLUMN_TYPES.join(',')}`;
    if (!name) errors.push(required(`${at}.name`));
    if (!type) errors.push(required(`${at}.type`, types));
    else if (!COLUMN_TYPES.includes(type)) errors.push(invalid(`${at}.type`, type, types));
    if (format && !COLUMN_FORMATS.includes(format))
      errors.push(invalid(`${at}.format`, format, `must be one of ${COLUMN_FORMATS.join(',')}`));
    if (!jsonPath) errors.push(required(`${at}.JSONPath`));
    else if (!jsonPath.startsWith('.'))
      errors.push(invalid(`${at}.JSONPath`, jsonPath, 'must be a simple json path starting with .'));
  });
}

function validateStoredVersions(errors: FieldError[], { spec, status }: CustomResourceDefinition): void {
  const field = 'status.storedVersions';
  const stored = status?.storedVersions ?? [];
  const versions = spec.versions ?? [];
  if (stored.length === 0) {
    errors.push(invalid(field, null, 'must have at least one stored version'));
    return;
  }
  for (const [i, { name, storage }] of versions.entries())
    if (storage && (!stored.includes(name) || versions.findIndex((other) => other.name === name) < i))
      errors.push(invalid(field, stored, `must have the storage version ${name}`));
  stored.forEach((name, i) => {
    if (versions.some((version) => version.name === name)) return;
    const detail = `missing from spec.versions; ${name} was previously a storage version, and must remain in spec.versions until a storage migration ensures no data remains persisted in ${name} and removes ${name} from status.storedVersions`;
    errors.push(invalid(`${field}[${i}]`, name, detail));
  });
}

/** Error messages use the field names from before v1, like the real server's. */
function validateConversion(errors: FieldError[], { strategy, webhook }: DefinedConversion): void {
  const field = 'spec.conversion';
  const client = `${field}.webhookClientConfig`;
  const reviews = `${field}.conversionReviewVersions`;
  const clientConfig = webhook?.clientConfig ?? undefined;
  const versions = webhook?.conversionReviewVersions ?? [];
  validateChoice(errors, strategy, ['None', 'Webhook'], `${field}.strategy`);
  if (strategy !== 'Webhook') {
    const detail = 'should not be set when strategy is not set to Webhook';
    if (clientConfig !== undefined) errors.push(forbiddenField(client, detail));
    if (versions.length > 0) errors.push(forbiddenField(reviews, detail));
    return;
  }
  if (clientConfig === undefined) errors.push(required(client, 'required when strategy is set to Webhook'));
  else validateClient(errors, clientConfig, client);
  validateReviewVersions(errors, versions, reviews);
}

const APPROVED = 'api-approved.kubernetes.io';

/**
 * Definitions in Kubernetes' own groups (`*.k8s.io`) need an approval annotation.
 * @returns the KubernetesAPIApprovalPolicyConformant condition; undefined for other groups
 * @source staging/src/k8s.io/apiextensions-apiserver/pkg/apihelpers/helpers.go
 */
export function approvalCondition({ spec, metadata }: CustomResourceDefinition): Condition | undefined {
  if (!/(^|\.)(k8s|kubernetes)\.io$/.test(spec.group ?? '')) return undefined;
  const type = 'KubernetesAPIApprovalPolicyConformant';
  const given = metadata.annotations?.[APPROVED] ?? '';
  const wanted = `protected groups must have approval annotation "${APPROVED}"`;
  const see = 'see https://github.com/kubernetes/enhancements/pull/1111';
  if (given === '') return { type, status: 'False', reason: 'MissingAnnotation', message: `${wanted}, ${see}` };
  if (given.startsWith('unapproved'))
    return { type, status: 'False', reason: 'UnapprovedAnnotation', message: `not approved: ${goQuote(given)}` };
  if (/^\w+:\/\/[^/]/.test(given))
    return { type, status: 'True', reason: 'ApprovedAnnotation', message: `approved in ${given}` };
  const message = `${wanted} with either a URL or a reason starting with "unapproved", ${see}`;
  return { type, status: 'False', reason: 'InvalidAnnotation', message };
}

function validateApproval(errors: FieldError[], definition: CustomResourceDefinition): void {
  const { reason, message = '' } = approvalCondition(definition) ?? {};
  const field = `metadata.annotations[${APPROVED}]`;
  if (reason === 'MissingAnnotation') errors.push(required(field, message));
  if (reason === 'InvalidAnnotation') errors.push(invalid(field, definition.metadata.annotations?.[APPROVED], message));
}
