/**
 * The audit policy (--audit-policy-file): which requests are logged, and at which level. The first matching rule decides.
 * @source staging/src/k8s.io/apiserver/pkg/audit/policy/{reader,checker}.go, pkg/apis/audit/validation/validation.go
 */

import { decodeObject, strictDecodingError, unknownField } from '../../api/encoding/decode.ts';
import { readDocument } from '../../api/encoding/document.ts';
import {
  aggregateText,
  type FieldError,
  fieldErrorText,
  invalid,
  notSupported,
  required,
} from '../../api/field-error.ts';
import { isDnsSubdomain } from '../../api/names.ts';
import type { Attributes } from '../memory.ts';

export type AuditLevel = 'None' | 'Metadata' | 'Request' | 'RequestResponse';
export type AuditStage = 'RequestReceived' | 'ResponseStarted' | 'ResponseComplete' | 'Panic';

export interface AuditPolicy {
  readonly rules: readonly AuditRule[];
  readonly omitStages?: readonly AuditStage[];
  readonly omitManagedFields?: boolean;
}

export interface AuditRule {
  readonly level: AuditLevel;
  readonly users?: readonly string[];
  readonly userGroups?: readonly string[];
  readonly verbs?: readonly string[];
  readonly resources?: readonly GroupResources[];
  readonly namespaces?: readonly string[];
  readonly nonResourceURLs?: readonly string[];
  readonly omitStages?: readonly AuditStage[];
  readonly omitManagedFields?: boolean;
}

interface GroupResources {
  readonly group?: string;
  readonly resources?: readonly string[];
  readonly resourceNames?: readonly string[];
}

/** How one request is audited. */
export interface AuditConfig {
  readonly level: AuditLevel;
  readonly omitStages: readonly AuditStage[];
  readonly omitManagedFields: boolean;
}

const LEVELS: readonly AuditLevel[] = ['None', 'Metadata', 'Request', 'RequestResponse'];
const STAGES: readonly AuditStage[] = ['RequestReceived', 'ResponseStarted', 'ResponseComplete', 'Panic'];

export type AuditPolicyResult =
  | { readonly ok: true; readonly policy: AuditPolicy; readonly warning: string }
  /** Follows `loading audit policy file: `. */
  | { readonly ok: false; readonly error: string };

/** @param content  of the file; undefined when it does not exist */
export function readAuditPolicy(path: string, content: string | undefined): AuditPolicyResult {
  const failed = (error: string): AuditPolicyResult => ({ ok: false, error: `${error}: from file ${path}` });
  if (content === undefined) {
    return { ok: false, error: `failed to read file path "${path}": open ${path}: no such file or directory` };
  }
  const parsed = readDocument(content);
  if (typeof parsed === 'string') return failed(`failed decoding: ${parsed}`);
  // Go takes a missing kind and version from its internal type.
  const { apiVersion } = parsed;
  const kind = parsed.kind || 'Policy';
  if (!apiVersion) return failed(`unknown group version field audit.k8s.io/__internal, Kind=${kind} in policy`);
  if (apiVersion !== 'audit.k8s.io/v1' || kind !== 'Policy') {
    return failed(
      `failed decoding: no kind "${kind}" is registered for version "${apiVersion}" in scheme "pkg/audit/scheme.go:30"`,
    );
  }
  const decoded = decodeObject('audit.Policy', parsed.fields);
  if (!decoded.ok) return failed(`failed decoding: ${decoded.error}`);
  const policy = decoded.value as unknown as AuditPolicy;
  const rules = policy.rules ?? [];
  const errors = [...stageErrors(policy.omitStages, 'omitStages'), ...rules.flatMap(ruleErrors)];
  if (errors.length > 0) return failed(aggregateText(errors.map(fieldErrorText)));
  if (rules.length === 0) return failed('loaded illegal policy with 0 rules');
  const complaints = [...parsed.repeated(), ...decoded.unknownFields.map(unknownField)];
  const warning =
    complaints.length === 0
      ? ''
      : `Audit policy contains errors, falling back to lenient decoding: ${strictDecodingError(complaints)}`;
  return { ok: true, policy, warning };
}

/** The audit settings for a request. Requests that match no rule are not logged. */
export function auditConfigFor(policy: AuditPolicy, attributes: Attributes): AuditConfig {
  const rule = policy.rules.find((candidate) => matches(candidate, attributes));
  return {
    level: rule?.level ?? 'None',
    omitStages: [...(policy.omitStages ?? []), ...(rule?.omitStages ?? [])],
    omitManagedFields: rule?.omitManagedFields ?? policy.omitManagedFields ?? false,
  };
}

function matches(rule: AuditRule, attributes: Attributes): boolean {
  const { user, verb, path } = attributes;
  const { users = [], userGroups = [], verbs = [], namespaces = [], resources = [], nonResourceURLs = [] } = rule;
  if (users.length > 0 && !users.includes(user.name)) return false;
  if (userGroups.length > 0 && !user.groups.some((group) => userGroups.includes(group))) return false;
  if (verbs.length > 0 && !verbs.includes(verb)) return false;
  if (namespaces.length > 0 || resources.length > 0) {
    if (path !== '') return false;
    if (namespaces.length > 0 && !namespaces.includes(attributes.namespace)) return false;
    return resources.length === 0 || resources.some((one) => matchesResources(one, attributes));
  }
  if (nonResourceURLs.length === 0) return true;
  return (
    path !== '' &&
    nonResourceURLs.some(
      (url) => url === '*' || url === path || (url.endsWith('*') && path.startsWith(url.replace(/\*+$/, ''))),
    )
  );
}

function matchesResources(one: GroupResources, { group, resource, subresource, name }: Attributes): boolean {
  const { group: wanted = '', resources = [], resourceNames = [] } = one;
  if (wanted !== group && wanted !== '*') return false;
  if (resources.length === 0) return true;
  if (resourceNames.length > 0 && !resourceNames.includes(name)) return false;
  const full = subresource === '' ? resource : `${resource}/${subresource}`;
  return resources.some(
    (text) =>
      text === '*' || text === full || text === `${resource}/*` || (subresource !== '' && text === `*/${subresource}`),
  );
}

function ruleErrors(rule: AuditRule, index: number): FieldError[] {
  const at = `rules[${index}]`;
  const { level, nonResourceURLs = [], resources = [], namespaces = [] } = rule;
  const errors: FieldError[] = [];
  if (!level) errors.push(required(`${at}.level`));
  else if (!LEVELS.includes(level)) errors.push(notSupported(`${at}.level`, level, LEVELS));
  nonResourceURLs.forEach((url, i) => {
    const field = `${at}.nonResourceURLs[${i}]`;
    if (url === '*') return;
    if (!url.startsWith('/'))
      errors.push(invalid(field, url, "non-resource URL rules must begin with a '/' character"));
    if (url.slice(0, -1).includes('*')) {
      errors.push(invalid(field, url, "non-resource URL wildcards '*' must be the final character of the rule"));
    }
  });
  for (const { group = '', resources: names = [], resourceNames = [] } of resources) {
    if (group !== '' && group !== '*') {
      const wrong = isDnsSubdomain(group);
      if (wrong.length > 0) errors.push(invalid(`${at}.resources.group`, group, wrong.join(',')));
    }
    if (resourceNames.length > 0 && names.length === 0) {
      const detail = 'using resourceNames requires at least one resource';
      errors.push(invalid(`${at}.resources.resourceNames`, resourceNames, detail));
    }
  }
  errors.push(...stageErrors(rule.omitStages, `${at}.omitStages`));
  if (nonResourceURLs.length > 0 && (resources.length > 0 || namespaces.length > 0)) {
    const detail = 'rules cannot apply to both regular resources and non-resource URLs';
    errors.push(invalid(`${at}.nonResourceURLs`, nonResourceURLs, detail));
  }
  return errors;
}

function stageErrors(stages: readonly AuditStage[] = [], field: string): FieldError[] {
  return stages.flatMap((stage, i) =>
    STAGES.includes(stage) ? [] : [invalid(`${field}[${i}]`, stage, `allowed stages are ${STAGES.join(',')}`)],
  );
}
