/** Explains admission webhooks that refuse every request, because their server is gone. */
import type { KubeObject, Service } from '../sim/api/types.ts';
import { objectNamed, objectsOf } from '../sim/observe.ts';
import { type Case, type Finding, finding } from './finding.ts';
import { inputOnOwner } from './owners.ts';
import { inputOnObject, latest } from './past-inputs.ts';
import { inputOnNamespace, whyService } from './workloads.ts';

interface Webhook {
  readonly name: string;
  readonly failurePolicy?: string;
  readonly clientConfig: { readonly service?: { readonly namespace: string; readonly name: string } };
  readonly rules?: readonly { readonly resources?: readonly string[] }[];
}

export function whyWebhooks(the: Case): readonly (Finding | undefined)[] {
  return ['validatingwebhookconfigurations', 'mutatingwebhookconfigurations']
    .flatMap((kind) => objectsOf(the.state, kind))
    .map((configuration) => whyWebhook(the, configuration));
}

export function whyWebhook(the: Case, configuration: KubeObject): Finding | undefined {
  const subject = `${configuration.kind?.toLowerCase()}/${configuration.metadata.name}`;
  for (const { name, failurePolicy, clientConfig, rules = [] } of (configuration['webhooks'] ?? []) as Webhook[]) {
    if (failurePolicy === 'Ignore' || clientConfig.service === undefined || rules.length === 0) continue;
    const target = { resource: 'services', ...clientConfig.service };
    const service = objectNamed(the.state, `service/${target.namespace}/${target.name}`) as Service | undefined;
    const cause =
      service === undefined
        ? finding(
            (words) => words.routeToNowhere(subject, `service/${target.name}`, undefined),
            latest(
              inputOnObject(the, target),
              inputOnNamespace(the, target.namespace),
              inputOnOwner(the, configuration),
            ),
          )
        : whyService(the, service);
    const resources = rules.flatMap((rule) => rule.resources ?? []).join(', ');
    if (cause !== undefined) return finding((words) => words.webhookBlocks(name, resources), cause);
  }
  return undefined;
}
