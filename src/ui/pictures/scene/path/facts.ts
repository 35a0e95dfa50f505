/** Short facts about the content of a workload or another object. They are not shown while the cause is secret. */
import { processesOfPod } from '../../../../sim/cluster/observe/processes.ts';
import type { KubeObject, Pod } from '../../../../sim/k8s/api/types.ts';
import { decodeBase64 } from '../../../../sim/lib/base64.ts';
import { all, targetOf, textAt, valuesAt } from '../../subject/objects.ts';
import { fact, type PathContext, type Status, waiting } from './context.ts';
import { referencesOf } from './references.ts';

const longestFact = 40;
/** Looking for old values reads the processes of each pod. */
const mostChecked = 6;

/** A map of texts as `app=web,env=prod`; only its keys if that is too long. */
function pairsAt(object: unknown, path: string, hasValues = true): string {
  // Only a pod's labels hide the hash that a controller has added. In a selector or in data, it may be the fault.
  const isShown = (key: string) => path !== 'metadata.labels' || !key.endsWith('-hash');
  const pairs = Object.entries(valuesAt(object, path)[0] ?? {}).filter(([key]) => isShown(key));
  const forms = [pairs.map((pair) => pair.join('=')), pairs.map(([key]) => key)].slice(hasValues ? 0 : 1);
  return forms.map((form) => form.join(',')).find((text) => text.length <= longestFact && !/\p{C}/u.test(text)) ?? '';
}

/** The fact that the entry `labels`, `probes`, `resources`, `containers` or `env/…` shows about a pod or a template. */
export function factOfPod({ entries, isBuilding, words }: PathContext, name: string, pod: unknown): Status {
  const [container] = valuesAt(pod, 'spec.containers');
  const fields = (names: readonly string[], textOf: (field: string) => string | undefined) => {
    const found = names.flatMap((field) => (textOf(field) === undefined ? [] : `${field} ${textOf(field)}`.trim()));
    return fact(found.join('; ') || words.without(names[0] ?? ''));
  };
  const variable = entries.find((entry) => entry.startsWith(`env/${name}/`))?.split('/')[2];
  if (variable !== undefined) return fact(`${variable}=${variableOf(pod, variable)}`);
  if (entries.includes('labels')) return fact(pairsAt(pod, 'metadata.labels') || words.without('labels'));
  if (entries.includes('resources'))
    return fields(['requests', 'limits'], (field) => pairsAt(container, `resources.${field}`) || undefined);
  if (entries.includes('probes'))
    return fields(
      ['readinessProbe', 'livenessProbe'],
      (field) => valuesAt(container, field).map((probe) => textAt(probe, 'httpGet.path'))[0],
    );
  const showsImage =
    entries.includes('containers') ||
    (isBuilding && entries.length === 1 && !/^(env|service)\//.test(entries[0] ?? ''));
  return fact(showsImage ? textAt(container, 'image') : '');
}

export function variableOf(pod: unknown, name: string): string {
  const variable = valuesAt(pod, 'spec.containers.env').find((each) => textAt(each, 'name') === name);
  return textAt(variable, 'value');
}

export function usersOf({ world }: PathContext, object: KubeObject): Pod[] {
  const { namespace } = object.metadata;
  return all(world, 'Pod', namespace).filter(
    (pod) => !pod.metadata.deletionTimestamp && referencesOf('Pod', pod, namespace).includes(targetOf(object)),
  );
}

export function factOf(context: PathContext, object: KubeObject): Status | undefined {
  const { entries, isBuilding, words, world } = context;
  const { kind, metadata } = object;
  if (kind === 'Namespace') return fact(words.pods(all(world, 'Pod', metadata.name).length));
  const isSubject = entries.every((entry) => /^(pod|service)\//.test(entry));
  if (kind === 'Service' && isBuilding && isSubject && valuesAt(object, 'spec.selector').length > 0)
    return fact(`selector ${pairsAt(object, 'spec.selector')}`);
  if (kind !== 'ConfigMap' && kind !== 'Secret') return undefined;
  const users = usersOf(context, object).slice(0, mostChecked);
  if (users.some((user) => hasOldValue(context, user, object))) return waiting(words.outdated);
  if (!isBuilding || textAt(object, 'type') === 'kubernetes.io/tls') return undefined;
  return fact(users.length > 0 ? pairsAt(object, 'data', kind === 'ConfigMap') : words.notUsed);
}

/** A variable keeps the value that it had when its container started. */
function hasOldValue({ world }: PathContext, pod: Pod, object: KubeObject): boolean {
  const source = object.kind === 'Secret' ? 'secret' : 'configMap';
  const isOwn = (use: unknown, field: string) => textAt(use, `${field}.name`) === object.metadata.name;
  const keyRef = `valueFrom.${source}KeyRef`;
  const variablesFor = (key: string) => [
    ...valuesAt(pod, 'spec.containers.envFrom')
      .filter((use) => isOwn(use, `${source}Ref`))
      .map((use) => textAt(use, 'prefix') + key),
    ...valuesAt(pod, 'spec.containers.env')
      .filter((use) => isOwn(use, keyRef) && textAt(use, `${keyRef}.key`) === key)
      .map((use) => textAt(use, 'name')),
  ];
  const processes = processesOfPod(world.kernel.state, pod).filter(({ exitCode }) => exitCode === undefined);
  return Object.entries(valuesAt(object, 'data')[0] ?? {}).some(([key, stored]) => {
    const found = variablesFor(key).flatMap((name) => processes.flatMap(({ env }) => env[name] ?? []));
    return found.length > 0 && !found.includes(source === 'secret' ? decodeBase64(String(stored)) : stored);
  });
}
