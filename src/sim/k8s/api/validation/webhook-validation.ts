/**
 * Defaults and validation of webhook configurations.
 * @source pkg/apis/admissionregistration/v1/defaults.go, pkg/apis/admissionregistration/validation/validation.go
 */

import { mapSame, withFields } from '../../../lib/map-same.ts';
import { duplicate, type FieldError, invalid, notSupported, required } from '../field-error.ts';
import { validateLabelSelector } from '../metadata.ts';
import { isDnsSubdomain } from '../names.ts';
import type { KubeObject, LabelSelector } from '../types.ts';
import { validateMatchConditions } from './admission-policy.ts';
import { type AdmissionRule, validateAdmissionRule } from './admission-rule.ts';
import { defaultClient, validateClient, validateReviewVersions, type WebhookClient } from './webhook-client.ts';

export interface Webhook {
  readonly name: string;
  readonly clientConfig: WebhookClient;
  readonly rules?: readonly AdmissionRule[];
  readonly failurePolicy?: string;
  readonly matchPolicy?: string;
  readonly namespaceSelector?: LabelSelector;
  readonly objectSelector?: LabelSelector;
  readonly sideEffects?: string;
  readonly timeoutSeconds?: number;
  readonly admissionReviewVersions?: readonly string[];
  readonly reinvocationPolicy?: string;
  readonly matchConditions?: readonly { readonly name?: string; readonly expression?: string }[];
}

export interface WebhookConfiguration extends KubeObject {
  readonly webhooks?: readonly Webhook[] | undefined;
}

const EVERYTHING: LabelSelector = Object.freeze({});

export function defaultWebhooks(
  webhooks: readonly Webhook[] | undefined,
  mutating: boolean,
): readonly Webhook[] | undefined {
  return (
    webhooks &&
    mapSame(webhooks, (webhook) =>
      withFields(webhook, {
        failurePolicy: webhook.failurePolicy ?? 'Fail',
        matchPolicy: webhook.matchPolicy ?? 'Equivalent',
        namespaceSelector: webhook.namespaceSelector ?? EVERYTHING,
        objectSelector: webhook.objectSelector ?? EVERYTHING,
        timeoutSeconds: webhook.timeoutSeconds ?? 10,
        ...(mutating && { reinvocationPolicy: webhook.reinvocationPolicy ?? 'Never' }),
        ...(webhook.rules !== undefined && {
          rules: mapSame(webhook.rules, (rule) => withFields(rule, { scope: rule.scope ?? '*' })),
        }),
        clientConfig: defaultClient(webhook.clientConfig),
      }),
    )
  );
}

export function validateWebhooks(configuration: WebhookConfiguration): readonly FieldError[] {
  const errors: FieldError[] = [];
  const seen = new Set<string>();
  configuration.webhooks?.forEach((webhook, i) => {
    const field = `webhooks[${i}]`;
    validateWebhook(errors, webhook, field);
    if (webhook.name && seen.has(webhook.name)) errors.push(duplicate(`${field}.name`, webhook.name));
    seen.add(webhook.name);
  });
  return errors;
}

function validateWebhook(errors: FieldError[], webhook: Webhook, field: string): void {
  const { name = '', sideEffects, timeoutSeconds, clientConfig } = webhook;
  if (name === '') errors.push(required(`${field}.name`));
  else {
    const wrong = isDnsSubdomain(name);
    if (wrong.length > 0) errors.push(invalid(`${field}.name`, name, wrong.join(',')));
    else if (name.split('.').length < 3) {
      errors.push(invalid(`${field}.name`, name, 'should be a domain with at least three segments separated by dots'));
    }
  }
  webhook.rules?.forEach((rule, i) => {
    validateAdmissionRule(errors, rule, `${field}.rules[${i}]`);
  });
  validateOneOf(errors, webhook.failurePolicy, ['Fail', 'Ignore'], `${field}.failurePolicy`);
  validateOneOf(errors, webhook.matchPolicy, ['Equivalent', 'Exact'], `${field}.matchPolicy`);
  if (sideEffects === undefined) {
    errors.push(required(`${field}.sideEffects`, 'must specify one of None, NoneOnDryRun'));
  }
  validateOneOf(errors, sideEffects, ['None', 'NoneOnDryRun'], `${field}.sideEffects`);
  if (timeoutSeconds !== undefined && (timeoutSeconds < 1 || timeoutSeconds > 30)) {
    errors.push(
      invalid(`${field}.timeoutSeconds`, timeoutSeconds, 'the timeout value must be between 1 and 30 seconds'),
    );
  }
  validateLabelSelector(errors, webhook.namespaceSelector, `${field}.namespaceSelector`);
  validateLabelSelector(errors, webhook.objectSelector, `${field}.objectSelector`);
  validateOneOf(errors, webhook.reinvocationPolicy, ['IfNeeded', 'Never'], `${field}.reinvocationPolicy`);
  validateClient(errors, clientConfig, `${field}.clientConfig`);
  validateMatchConditions(errors, webhook.matchConditions ?? [], `${field}.matchConditions`);
  validateReviewVersions(
    errors,
    webhook.admissionReviewVersions ?? [],
    `${field}.admissionReviewVersions`,
    'must specify one of v1, v1beta1',
  );
}

function validateOneOf(errors: FieldError[], value: string | undefined, known: readonly string[], field: string): void {
  if (value !== undefined && !known.includes(value)) errors.push(notSupported(field, value, known));
}

/** The reviews, which never reach a webhook, so that no webhook can lock everybody out. */
const EXCLUDED =
  /^((selfsubject|token)reviews\.authentication|((local|self)?subjectaccess|selfsubjectrules)reviews\.authorization)\.k8s\.io$/;

/** @source pkg/apis/admissionregistration/validation/warnings.go */
export function webhookWarnings({ webhooks = [] }: WebhookConfiguration): readonly string[] {
  return webhooks.flatMap(({ rules = [] }, i) =>
    rules.flatMap(({ apiGroups = [], resources = [] }, j) => {
      if (apiGroups.includes('*') || resources.includes('*')) return [];
      const named = new Set(apiGroups.flatMap((group) => resources.map((resource) => `${resource}.${group}`)));
      return [...named]
        .filter((name) => EXCLUDED.test(name))
        .map(
          (name) =>
            `webhooks[${i}].rules[${j}]: ${name} is excluded from admission webhooks; this rule will have no effect`,
        );
    }),
  );
}
