import { decodeBase64 } from '../../../../lib/base64.ts';
import { withFields } from '../../../../lib/map-same.ts';
import { type FieldError, invalid, notSupported, required } from '../../field-error.ts';
import { defineKind, withOldMetadata } from '../../kind.ts';
import { pushComplaints } from '../../metadata.ts';
import { isDns1035Label, isDnsSubdomain, isPortNumber } from '../../names.ts';
import { age, columns, findCondition } from '../../table.ts';
import type { Condition, KubeObject } from '../../types.ts';

export interface APIService extends KubeObject {
  readonly spec?: {
    readonly group?: string;
    readonly version?: string;
    readonly service?: { readonly namespace?: string; readonly name?: string; readonly port?: number };
    readonly caBundle?: string;
    readonly insecureSkipTLSVerify?: boolean;
    readonly groupPriorityMinimum?: number;
    readonly versionPriority?: number;
  };
  readonly status?: { readonly conditions?: readonly Condition[] };
}

const STATUSES = ['True', 'False', 'Unknown'];

/** @source staging/src/k8s.io/kube-aggregator/pkg/registry/apiservice */
export const apiservices = defineKind<APIService>({
  group: 'apiregistration.k8s.io',
  kind: 'APIService',
  plural: 'apiservices',
  categories: ['api-extensions'],
  namespaced: false,
  subresources: ['status'],
  storagePrefix: '/registry/apiregistration.k8s.io/apiservices',
  schema: 'apiregistration.APIService',
  unconditionalUpdate: false,
  initialStatus: {},
  defaults(service) {
    const { spec } = service;
    if (spec?.service === undefined) return service;
    return withFields(service, {
      spec: withFields(spec, { service: withFields(spec.service, { port: spec.service.port ?? 443 }) }),
    });
  },
  // Local APIServices are always available.
  prepareCreate: (service) =>
    service.spec?.service === undefined ? { ...service, status: available(service) } : service,
  validate(service) {
    const errors: FieldError[] = [];
    const { group = '', version = '', groupPriorityMinimum = 0, versionPriority = 0, ...spec } = service.spec ?? {};
    const name = `${version}.${group}`;
    if (service.metadata.name !== name) {
      const detail = `must be \`spec.version+"."+spec.group\`: ${JSON.stringify(name)}`;
      errors.push(invalid('metadata.name', service.metadata.name, detail));
    }
    if (group !== '') pushComplaints(errors, 'spec.group', group, isDnsSubdomain(group));
    else if (version !== 'v1') {
      errors.push(required('spec.group', 'only v1 may have an empty group and it better be legacy kube'));
    }
    pushComplaints(errors, 'spec.version', version, isDns1035Label(version));
    for (const [field, value, most] of [
      ['groupPriorityMinimum', groupPriorityMinimum, 20_000],
      ['versionPriority', versionPriority, 1_000],
    ] as const) {
      if (value > 0 && value <= most) continue;
      errors.push(invalid(`spec.${field}`, value, `must be positive and less than ${most}`));
    }
    validateTarget(errors, spec);
    return errors;
  },
  prepareStatusUpdate: withOldMetadata,
  validateStatusUpdate: ({ status }) =>
    (status?.conditions ?? []).flatMap((condition, i) =>
      STATUSES.includes(condition.status)
        ? []
        : notSupported(`status.conditions[${i}].status`, condition.status, STATUSES),
    ),
  columns: columns('Name,Service,Available,Age'),
  row(service, nowMs) {
    const { service: target } = service.spec ?? {};
    const available = findCondition(service.status?.conditions, 'Available');
    const reason = available?.status === 'False' ? ` (${available.reason ?? ''})` : '';
    return [
      service.metadata.name,
      target === undefined ? 'Local' : `${target.namespace ?? ''}/${target.name ?? ''}`,
      available === undefined ? 'Unknown' : `${available.status}${reason}`,
      age(service, nowMs),
    ];
  },
});

/** Local APIServices may not have TLS settings; others may have a CA bundle or insecureSkipTLSVerify, but not both. */
function validateTarget(errors: FieldError[], spec: NonNullable<APIService['spec']>): void {
  const { service, caBundle = '', insecureSkipTLSVerify = false } = spec;
  const insecure = 'spec.insecureSkipTLSVerify';
  if (service !== undefined) {
    if (!service.namespace) errors.push(required('spec.service.namespace'));
    if (!service.name) errors.push(required('spec.service.name'));
    const wrong = isPortNumber(service.port ?? 0);
    if (wrong.length > 0) {
      errors.push(invalid('spec.service.port', service.port, `port is not valid: ${wrong.join(', ')}`));
    }
    if (insecureSkipTLSVerify && caBundle !== '') {
      errors.push(invalid(insecure, true, 'may not be true if caBundle is present'));
    }
    return;
  }
  if (caBundle !== '') {
    const bytes = `${(decodeBase64(caBundle) ?? '').length} bytes`;
    errors.push(invalid('spec.caBundle', bytes, 'local APIServices may not have a caBundle'));
  }
  if (insecureSkipTLSVerify) {
    errors.push(invalid(insecure, true, 'local APIServices may not have insecureSkipTLSVerify'));
  }
}

function available({ metadata }: APIService): NonNullable<APIService['status']> {
  const { creationTimestamp: lastTransitionTime } = metadata;
  const message = 'Local APIServices are always available';
  const condition: Condition = { type: 'Available', status: 'True', reason: 'Local', message };
  return {
    conditions: [
      { ...condition, ...(lastTransitionTime !== undefined && lastTransitionTime !== null && { lastTransitionTime }) },
    ],
  };
}
