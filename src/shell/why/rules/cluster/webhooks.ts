/** Explains admission webhooks that refuse every request, because their server is gone. */

import { objectsOf } from '../../../../sim/cluster/observe/objects.ts';
import type { KubeObject } from '../../../../sim/k8s/api/types.ts';
import { type Finding, finding, type Investigation } from '../../core/finding.ts';
import { whyBackend } from '../workloads/workloads.ts';

interface Webhook {
  readonly name: string;
  readonly failurePolicy?: string;
  readonly clientConfig: {
    readonly service?: { readonly namespace: string; readonly name: string; readonly port?: number };
  };
  readonly rules?: readonly { readonly resources?: readonly string[] }[];
}

export function whyWebhooks(context: Investigation): readonly (Finding | undefined)[] {
  return ['validatingwebhookconfigurations', 'mutatingwebhookconfigurations']
    .flatMap((kind) => objectsOf(context.state, kind))
    .map((configuration) => whyWebhook(context, configuration));
}

export function whyWebhook(context: Investigation, configuration: KubeObject): Finding | undefined {
  for (const { name, failurePolicy, clientConfig, rules = [] } of (configuration['webhooks'] ?? []) as Webhook[]) {
    if (failurePolicy === 'Ignore' || clientConfig.service === undefined || rules.length === 0) continue;
    const cause = whyBackend(context, configuration, { port: 443, ...clientConfig.service });
    const resources = rules.flatMap((rule) => rule.resources ?? []).join(', ');
    if (cause !== undefined)
      return finding({ kind: 'webhookBlocks', subject: { type: 'webhook', name }, resources }, cause);
  }
  return undefined;
}
