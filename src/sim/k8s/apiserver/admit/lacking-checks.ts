/**
 * A server starts with admission plugins and settings that are not simulated. It refuses the requests that they would change or judge.
 * @source plugin/pkg/admission/{imagepolicy,podtolerationrestriction,extendedresourcetoleration}, staging/src/k8s.io/apiserver/pkg/admission/plugin
 */
import type { Io } from '../../../kernel/io.ts';
import { at, objects, record, text, texts } from '../../../lib/fields.ts';
import { loadYamlDocuments } from '../../../lib/yaml/load.ts';
import { inScope } from '../../api/pods/quota-usage.ts';
import { notSimulated } from '../../api/status.ts';
import type { KubeObject, Status } from '../../api/types.ts';
import { isExtendedResource } from '../../api/validation/pods/resource-validation.ts';
import { cached } from '../watch/watch-cache.ts';
import { matchingVersion, type ResourceRule } from './admission-match.ts';
import { type Admission, isNewPod } from './admission-plugin.ts';

/** The requests that the configuration of a plugin is about. */
export interface LackingCheck {
  readonly plugin: string;
  readonly rules: readonly ResourceRule[];
  /** Narrows the rules to the objects in this scope of a quota. */
  readonly scope?: { readonly scopeName: string; readonly operator: string; readonly values: readonly string[] };
}

export type Files = Pick<Io, 'readFile' | 'listFiles'>;

export function refuseLackingCheck(admission: Admission, object: KubeObject | undefined): Status | undefined {
  const { options, lackingChecks = [] } = admission.server.me;
  // A static pod runs whatever admission says about its mirror.
  if (isNewPod(admission) && admission.user.groups.includes('system:nodes')) return undefined;
  const check = lackingChecks.find(
    ({ plugin, rules, scope }) =>
      options.admissionPlugins.includes(plugin) &&
      matchingVersion(admission, rules) !== undefined &&
      (scope === undefined ||
        (object && inScope({ scopeSelector: { matchExpressions: [scope] } }, admission.kind, object))),
  );
  if (check !== undefined) return notSimulated(`the configuration of admission plugin ${check.plugin}`);
  if (object?.kind !== 'Pod' || admission.kind.custom !== undefined) return undefined;
  const plugin = options.admissionPlugins.find((name) => POD_PLUGINS.get(name)?.(admission, object));
  return plugin === undefined ? undefined : notSimulated(`admission plugin ${plugin}`);
}

/** Whether each plugin would act on the pod. */
const POD_PLUGINS = new Map<string, (admission: Admission, pod: KubeObject) => boolean>([
  ['ImagePolicyWebhook', ({ old }, pod) => imagesOf(pod).some((image) => !imagesOf(old).includes(image))],
  [
    'PodTolerationRestriction',
    // It lets every pod but a BestEffort one tolerate memory pressure.
    (admission, pod) =>
      isNewPod(admission) && (hasTolerationRules(admission) || text(pod, 'status', 'qosClass') !== 'BestEffort'),
  ],
  ['ExtendedResourceToleration', (admission, pod) => isNewPod(admission) && requestsOf(pod).some(isExtendedResource)],
]);

function containersOf(pod: KubeObject | undefined) {
  return ['initContainers', 'containers', 'ephemeralContainers'].flatMap((field) => objects(pod, 'spec', field));
}

function imagesOf(pod: KubeObject | undefined): string[] {
  return containersOf(pod).map((container) => text(container, 'image'));
}

function requestsOf(pod: KubeObject): string[] {
  return containersOf(pod).flatMap((container) => Object.keys(record(container, 'resources', 'requests')));
}

function hasTolerationRules({ server, namespace }: Admission): boolean {
  const annotations = cached(server.me, '/registry/namespaces', namespace)?.metadata.annotations ?? {};
  return ['defaultTolerations', 'tolerationsWhitelist'].some(
    (name) => annotations[`scheduler.alpha.kubernetes.io/${name}`],
  );
}

/** @param settings  the plugin's configuration */
export function lackingChecksOf(plugin: string, settings: unknown, files: Files): LackingCheck[] {
  if (plugin === 'PodNodeSelector' || plugin === 'PodTolerationRestriction')
    return [{ plugin, rules: [creationOf('', 'pods')] }];
  const directory = text(settings, 'staticManifestsDir');
  if (directory !== '') return [{ plugin, rules: rulesOfManifests(directory, files) }];
  return objects(settings, 'limitedResources').flatMap((limited): LackingCheck[] => {
    const rules = [creationOf(text(limited, 'apiGroup'), text(limited, 'resource'))];
    if (at(limited, 'matchContains') !== undefined) return [{ plugin, rules }];
    return objects(limited, 'matchScopes').map((scope) => ({
      plugin,
      rules,
      scope: { scopeName: text(scope, 'scopeName'), operator: text(scope, 'operator'), values: texts(scope, 'values') },
    }));
  });
}

function creationOf(group: string, resource: string): ResourceRule {
  return { operations: ['CREATE'], apiGroups: [group], apiVersions: ['*'], resources: [resource] };
}

/** The rules of the webhooks and policies in a directory. */
function rulesOfManifests(directory: string, files: Files): ResourceRule[] {
  return files
    .listFiles(directory)
    .flatMap((path) => loadYamlDocuments(files.readFile(path) ?? ''))
    .flatMap((document) => [document, ...objects(document, 'items')])
    .flatMap((manifest) => [
      ...objects(manifest, 'webhooks').flatMap((hook) => objects(hook, 'rules')),
      ...objects(manifest, 'spec', 'matchConstraints', 'resourceRules'),
    ])
    .map((rule) => ({
      operations: texts(rule, 'operations'),
      apiGroups: texts(rule, 'apiGroups'),
      apiVersions: texts(rule, 'apiVersions'),
      resources: texts(rule, 'resources'),
      resourceNames: texts(rule, 'resourceNames'),
    }));
}
