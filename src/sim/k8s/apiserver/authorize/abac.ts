/** The authorizer ABAC: a file with one policy on each line. @source pkg/auth/authorizer/abac/abac.go, pkg/apis/abac/v1beta1/conversion.go */
import { at, record, text } from '../../../lib/fields.ts';
import type { JsonObject } from '../../../lib/is-record.ts';
import { readDocument } from '../../api/encoding/document.ts';
import type { Attributes } from '../memory.ts';
import type { Decision } from './rbac.ts';

const VERSION = 'abac.authorization.kubernetes.io/v1beta1';

/** @returns the `spec` of each policy, or an error message */
export function readAbacPolicies(path: string, content: string | undefined): readonly JsonObject[] | string {
  if (content === undefined) return `open ${path}: no such file or directory`;
  const policies: JsonObject[] = [];
  for (const [index, line] of content.split('\n').entries()) {
    if (/^\s*(#|$)/.test(line)) continue;
    const policy = readDocument(line);
    const failed = `error reading policy file ${path}, line ${index + 1}: ${line}`;
    if (typeof policy === 'string') return `${failed}: ${policy}`;
    if (policy.apiVersion !== VERSION || policy.kind !== 'Policy')
      return `${failed}: not simulated: a line that is no Policy of ${VERSION}`;
    policies.push(record(policy.fields, 'spec'));
  }
  return Object.freeze(policies);
}

export function authorizeAbac(policies: readonly JsonObject[], attributes: Attributes): Decision {
  const allowed = policies.some((policy) => isAbout(policy, attributes) && permits(policy, attributes));
  return { allowed, reason: allowed ? '' : 'No policy matched.' };
}

/** A star stands for every authenticated user. */
function isAbout(policy: JsonObject, { user: { name, groups } }: Attributes): boolean {
  const [user, group] = [text(policy, 'user'), text(policy, 'group')];
  if (user === '*' || group === '*') return groups.includes('system:authenticated');
  return user + group !== '' && (user === '' || user === name) && (group === '' || groups.includes(group));
}

function permits(policy: JsonObject, { verb, path, namespace, resource, group }: Attributes): boolean {
  if (at(policy, 'readonly') === true && !['get', 'list', 'watch'].includes(verb)) return false;
  const matches = (field: string, value: string) => ['*', value].includes(text(policy, field));
  if (path === '')
    return matches('namespace', namespace) && matches('resource', resource) && matches('apiGroup', group);
  const wanted = text(policy, 'nonResourcePath');
  return wanted === path || (wanted.endsWith('*') && path.startsWith(wanted.slice(0, wanted.indexOf('*'))));
}
