/**
 * Validation of status updates.
 * @source pkg/apis/{apps,batch,core,networking,policy}/validation/validation.go Validate…StatusUpdate
 */

import { parseIp } from '../../../lib/address.ts';
import { record } from '../../../lib/fields.ts';
import { type FieldError, forbiddenField, invalid, notSupported, required } from '../field-error.ts';
import { pushComplaints, validateNonNegative } from '../metadata.ts';
import { isDnsSubdomain } from '../names.ts';
import type { KubeObject } from '../types.ts';
import { validateUnique } from './common-validation.ts';
import { itemsIn, textIn } from './fields.ts';
import { validateIp } from './network/address-validation.ts';

type StatusCheck<T> = (object: T, old: T) => readonly FieldError[];

/**
 * Creates a check that no count is negative and no part is greater than the number of replicas.
 * @param ready  name of the count of ready replicas, which limits the available ones
 */
export function validateCounts(counts: string, parts = '', ready = 'readyReplicas'): StatusCheck<KubeObject> {
  const [names, limited] = [counts.split(' '), parts === '' ? [] : parts.split(' ')];
  return (object, old) => {
    const status = (object['status'] ?? {}) as Readonly<Record<string, number | undefined>>;
    const errors: FieldError[] = [];
    for (const name of names) validateNonNegative(errors, status[name], `status.${name}`);
    const limit = (name: string, most: string, called: string): void => {
      const count = status[name] ?? 0;
      if (count > (status[most] ?? 0))
        errors.push(invalid(`status.${name}`, count, `cannot be greater than ${called}`));
    };
    for (const name of limited) limit(name, 'replicas', 'status.replicas');
    if (limited.length > 0) limit('availableReplicas', 'readyReplicas', ready);
    const [collisions, before] = [status['collisionCount'], record(old['status'])['collisionCount']];
    if (typeof before === 'number' && (collisions === undefined || collisions < before))
      errors.push(invalid('status.collisionCount', collisions ?? 0, 'cannot be decremented'));
    return errors;
  };
}

interface LoadBalancerIngress {
  readonly ip?: string | undefined;
  readonly ipMode?: string | undefined;
  readonly hostname?: string | undefined;
}

/** Validates the load balancer addresses of a Service or Ingress. */
export function validateLoadBalancerIngress(
  errors: FieldError[],
  entrances: readonly LoadBalancerIngress[] = [],
): void {
  entrances.forEach(({ ip, ipMode, hostname }, i) => {
    const field = `status.loadBalancer.ingress[${i}]`;
    if (ip) validateIp(errors, ip, `${field}.ip`);
    if (ipMode !== undefined) {
      if (!ip) errors.push(forbiddenField(`${field}.ipMode`, 'may not be specified when `ip` is not set'));
      else if (ipMode !== 'Proxy' && ipMode !== 'VIP') {
        errors.push(notSupported(`${field}.ipMode`, ipMode, ['Proxy', 'VIP']));
      }
    }
    if (!hostname) return;
    pushComplaints(errors, `${field}.hostname`, hostname, isDnsSubdomain(hostname));
    if (parseIp(hostname) !== undefined) {
      errors.push(invalid(`${field}.hostname`, hostname, 'must be a DNS name, not an IP address'));
    }
  });
}

/** The conditions of FlowSchemas and priority levels need only a unique type. */
export function validateConditionTypes({ status }: KubeObject): readonly FieldError[] {
  const errors: FieldError[] = [];
  const types = itemsIn(record(status)['conditions']).map(({ type }) => textIn(type));
  validateUnique(errors, types, (i) => `status.conditions[${i}].type`);
  return [...errors, ...types.flatMap((type, i) => (type === '' ? required(`status.conditions[${i}].type`) : []))];
}
