/** Admission webhooks are programs. Those that are simulated run and are called; for all others, `check` says which objects they would have seen. */

import { isSimulatedContainer, runsSimulatedProgram } from '../../sim/cluster/observe/images.ts';
import { isTrue, objectNamed, objectsOf } from '../../sim/cluster/observe/objects.ts';
import type { World } from '../../sim/cluster/world.ts';
import type { Webhook, WebhookConfiguration } from '../../sim/k8s/api/validation/webhook-validation.ts';
import { at, nameOf, namespaceOf, objects, record, text, texts } from '../../sim/lib/fields.ts';
import type { JsonObject } from '../../sim/lib/is-record.ts';
import type { Api } from './api.ts';

export const WEBHOOK_KINDS = ['MutatingWebhookConfiguration', 'ValidatingWebhookConfiguration'];
/** What the pods of a server may need in order to start. */
const EQUIPMENT = [
  'ServiceAccount',
  'Role',
  'RoleBinding',
  'ClusterRole',
  'ClusterRoleBinding',
  'Secret',
  'ConfigMap',
  'Service',
];
const START_SECONDS = 120;
/** Time for kube-proxy to learn of a ready pod, and for a helper to put the certificate into the configuration. */
const SETTLING_SECONDS = 15;

/** The objects that make up the simulated webhook servers among these, without the Namespaces. */
export function serversAmong(all: readonly JsonObject[], world: World): JsonObject[] {
  const configurations = all.filter((object) => WEBHOOK_KINDS.includes(text(object, 'kind')));
  return configurations.flatMap((configuration) =>
    objects(configuration, 'webhooks').flatMap((hook) => {
      const named = record(hook, 'clientConfig', 'service');
      const near = all.filter((object) => ['', text(named, 'namespace')].includes(namespaceOf(object)));
      const service = near.find((object) => object['kind'] === 'Service' && nameOf(object) === named['name']);
      const servers = near.filter((object) => selects(service, podIn(object)) && isSimulated(podIn(object), world));
      if (servers.length === 0) return [];
      // Helpers that make its certificate need an account of their own.
      const helpers = near.filter(
        (object) => text(podIn(object), 'spec', 'serviceAccountName') !== '' && isSimulated(podIn(object), world),
      );
      return [
        ...near.filter((object) => EQUIPMENT.includes(text(object, 'kind'))),
        ...servers,
        ...helpers,
        configuration,
      ];
    }),
  );
}

function podIn(object: JsonObject): unknown {
  return object['kind'] === 'Pod' ? object : at(object, 'spec', 'template');
}

function selects(service: unknown, pod: unknown): boolean {
  const wanted = Object.entries(record(service, 'spec', 'selector'));
  return wanted.length > 0 && wanted.every(([name, value]) => at(pod, 'metadata', 'labels', name) === value);
}

/** Whether a container of the pod, which may be invalid, runs more than a stand-in. */
function isSimulated(pod: unknown, { spec }: World): boolean {
  return objects(pod, 'spec', 'containers').some((container) => {
    const line = { command: texts(container, 'command'), args: texts(container, 'args') };
    return isSimulatedContainer(spec, { image: text(container, 'image'), ...line });
  });
}

function configurationsIn({ kernel }: World): WebhookConfiguration[] {
  return WEBHOOK_KINDS.flatMap((kind) => objectsOf(kernel.state, kind)) as WebhookConfiguration[];
}

/** Whether a simulated program runs in a ready pod behind the webhook's Service. */
function hasProgram({ kernel: { state } }: World, { clientConfig: { service } }: Webhook): boolean {
  if (service === undefined) return false;
  const found = objectNamed(state, `service/${service.namespace}/${service.name}`);
  const pods = objectsOf(state, 'pods', service.namespace).filter((pod) => selects(found, pod) && isTrue(pod, 'Ready'));
  return pods.some(({ metadata }) => runsSimulatedProgram(state, metadata.namespace, metadata.name));
}

/** Waits until the webhooks of these configurations answer, or until it is clear that they will not. */
export function waitForServers(api: Api, names: readonly string[]): void {
  const hooks = configurationsIn(api.world).flatMap(({ metadata, webhooks = [] }) =>
    names.includes(metadata.name) ? webhooks : [],
  );
  if (hooks.length === 0) return;
  for (let second = 0; second < START_SECONDS && !hooks.every((hook) => hasProgram(api.world, hook)); second++)
    api.wait(1);
  api.wait(SETTLING_SECONDS);
}

/**
 * Takes the webhooks without a program out of the cluster, because they would refuse everything or allow it in silence. An admission policy with the
 * same rules, selectors and conditions replaces each, so that the API server itself tells which requests match.
 * @returns a sentence for each of them
 */
export async function replaceAbsentWebhooks(api: Api): Promise<string[]> {
  const notes: string[] = [];
  for (const configuration of configurationsIn(api.world)) {
    const { kind, metadata, webhooks = [] } = configuration;
    const absent = webhooks.filter((hook) => !hasProgram(api.world, hook));
    if (absent.length > 0)
      await api.patch({ ...configuration, webhooks: webhooks.filter((hook) => !absent.includes(hook)) });
    for (const hook of absent) {
      const effect = kind.startsWith('Mutating') ? 'change or refuse' : 'refuse';
      const warning = `not simulated: the webhook ${hook.name} has no program here; it could ${effect} this object`;
      for (const object of policyFor(hook, `${MARKER}${notes.length}`, warning)) await api.create(object);
      notes.push(
        `not simulated: the webhook ${hook.name} of ${kind} ${metadata.name} has no program here and was not called`,
      );
    }
  }
  return notes;
}

const MARKER = 'check-absent-webhook-';

function policyFor(
  { rules, matchPolicy, namespaceSelector, objectSelector, matchConditions }: Webhook,
  name: string,
  message: string,
): JsonObject[] {
  const head = { apiVersion: 'admissionregistration.k8s.io/v1', metadata: { name } };
  const matchConstraints = { resourceRules: rules, matchPolicy, namespaceSelector, objectSelector };
  const spec = {
    matchConstraints,
    matchConditions,
    failurePolicy: 'Ignore',
    validations: [{ expression: 'false', message }],
  };
  return [
    { ...head, kind: 'ValidatingAdmissionPolicy', spec },
    { ...head, kind: 'ValidatingAdmissionPolicyBinding', spec: { policyName: name, validationActions: ['Warn'] } },
  ].map((object) => JSON.parse(JSON.stringify(object)));
}

/** A warning without the name of the policy that replaces a webhook. */
export function withoutMarker(warning: string): string {
  return warning.replace(RegExp(`Validation failed for ValidatingAdmissionPolicy '${MARKER}.*?: `), '');
}
