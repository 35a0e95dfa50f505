import { withFields } from '../../../../lib/map-same.ts';
import { semanticEqual } from '../../equal.ts';
import { defineKind } from '../../kind.ts';
import { age, columns } from '../../table.ts';
import {
  defaultWebhooks,
  validateWebhooks,
  type WebhookConfiguration,
  webhookWarnings,
} from '../../validation/webhook-validation.ts';

/** @source pkg/registry/admissionregistration/validatingwebhookconfiguration/strategy.go */
export const validatingwebhookconfigurations = defineKind<WebhookConfiguration>({
  group: 'admissionregistration.k8s.io',
  kind: 'ValidatingWebhookConfiguration',
  plural: 'validatingwebhookconfigurations',
  categories: ['api-extensions'],
  namespaced: false,
  unconditionalUpdate: false,
  schema: 'admissionregistration.ValidatingWebhookConfiguration',
  defaults: (configuration) => withFields(configuration, { webhooks: defaultWebhooks(configuration.webhooks, false) }),
  raisesGeneration: (configuration, old) => !semanticEqual(configuration.webhooks, old.webhooks),
  validate: validateWebhooks,
  warnings: webhookWarnings,
  columns: columns('Name,#Webhooks,Age'),
  row: (configuration, nowMs) => [
    configuration.metadata.name,
    configuration.webhooks?.length ?? 0,
    age(configuration, nowMs),
  ],
});
