/** Objects that pods use or that apply to them, with a wire to each of these pods: ConfigMaps, Secrets, claims and NetworkPolicies. */

import { isOver, objectNamed, partsOfTarget } from '../../../../sim/cluster/observe/objects.ts';
import { processesOfPod } from '../../../../sim/cluster/observe/processes.ts';
import { claimNameOf } from '../../../../sim/k8s/api/pods/pod-claims.ts';
import { matchesSelector, selectorOf } from '../../../../sim/k8s/api/selector.ts';
import type { KubeObject, Pod } from '../../../../sim/k8s/api/types.ts';
import { decodeBase64 } from '../../../../sim/lib/base64.ts';
import { type Card, isTrouble } from '../panorama.ts';
import { light, podKey } from '../subject.ts';
import {
  broken,
  card,
  fullTarget,
  good,
  linked,
  listAt,
  named,
  off,
  type PictureContext,
  targetOf,
  textAt,
  valueAt,
  warning,
} from './context.ts';
import { objectCard } from './objects.ts';
import { lightPods, wiresTo } from './workloads.ts';

interface Use {
  readonly target: string;
  /** The key without which its container does not start. */
  readonly key?: string;
  /** Set if the pod reads it into variables. @returns the variable that gets this key's value */
  readonly variableFor?: (key: string) => string | undefined;
}

export function usesOf(pod: Pod): Use[] {
  const { spec, metadata } = pod;
  const use = (kind: string, name: string | undefined, variableFor?: Use['variableFor']): Use[] =>
    name
      ? [{ target: `${kind.toLowerCase()}/${metadata.namespace}/${name}`, ...(variableFor && { variableFor }) }]
      : [];
  const variables = (kind: 'configMap' | 'secret') =>
    [...(spec.initContainers ?? []), ...spec.containers].flatMap((container) => [
      ...listAt(container, 'envFrom').flatMap((each) =>
        use(kind, textAt(each, `${kind}Ref.name`), (key) => textAt(each, 'prefix') + key),
      ),
      ...listAt(container, 'env').flatMap((each) => {
        const source = valueAt(each, `valueFrom.${kind}KeyRef`);
        const own = textAt(source, 'key');
        const uses = use(kind, textAt(source, 'name'), (key) => (key === own ? textAt(each, 'name') : undefined));
        return valueAt(source, 'optional') === true ? uses : uses.map((one) => ({ ...one, key: own }));
      }),
    ]);
  return [
    ...variables('configMap'),
    ...variables('secret'),
    ...(spec.volumes ?? []).flatMap((volume) => [
      ...use('configMap', textAt(volume, 'configMap.name')),
      ...use('secret', textAt(volume, 'secret.secretName')),
      ...use('persistentVolumeClaim', claimNameOf(pod, volume)),
    ]),
  ];
}

/** A variable keeps the value that it had when its container started. */
function hasOldValue({ world }: PictureContext, pod: Pod, object: KubeObject): boolean {
  const processes = processesOfPod(world.kernel.state, pod).filter(({ exitCode }) => exitCode === undefined);
  const uses = usesOf(pod).filter(({ target }) => target === targetOf(object));
  return Object.entries(valueAt(object, 'data') ?? {}).some(([key, stored]) => {
    const value = object.kind === 'Secret' ? decodeBase64(String(stored)) : stored;
    const found = uses.flatMap(({ variableFor }) =>
      processes.flatMap(({ env }) => env[variableFor?.(key) ?? ''] ?? []),
    );
    return found.length > 0 && !found.includes(value);
  });
}

/** The ConfigMaps and Secrets that have changed since the pod read them into variables. */
export function outdatedUsesOf(context: PictureContext, pod: Pod): string[] {
  return usesOf(pod).flatMap(({ target, variableFor }) => {
    const object = variableFor && objectNamed(context.world.kernel.state, target);
    return object && hasOldValue(context, pod, object) ? target : [];
  });
}

function hasKey(object: KubeObject, key: string): boolean {
  return Object.hasOwn(valueAt(object, 'data') ?? {}, key);
}

function usersOf(context: PictureContext, target: string): Pod[] {
  const wanted = fullTarget(target);
  const pods = context
    .all('Pod', partsOfTarget(target).namespace)
    .filter((pod) => !isOver(pod) && usesOf(pod).some((use) => use.target === wanted));
  lightPods(context, pods);
  return pods;
}

/** A ConfigMap or a Secret. */
export function settingCard(context: PictureContext, target: string): Card {
  const { isSecret, words, world } = context;
  const pods = usersOf(context, target);
  const own = objectCard(context, target);
  const object = objectNamed(world.kernel.state, target);
  if (isSecret) return own;
  if (!object) return { ...own, ...(pods.length > 0 && broken(words.missing)), wires: wiresTo(pods, 'broken') };
  const lacking = pods
    .flatMap(usesOf)
    .find(({ key, target }) => target === own.key && key !== undefined && !hasKey(object, key));
  if (lacking) return { ...own, ...broken(words.lacksKey(lacking.key ?? '')), wires: wiresTo(pods, 'broken') };
  const stale = pods.filter((pod) => hasOldValue(context, pod, object));
  const state =
    stale.length > 0
      ? warning(words.outdatedIn(words.pods(stale.length)))
      : pods.length > 0 || isUsedForTls(context, object)
        ? good(words.used)
        : off(words.notUsed);
  const fresh = pods.filter((pod) => !stale.includes(pod));
  return { ...own, ...(!isTrouble(own) && state), wires: [...wiresTo(fresh), ...wiresTo(stale, 'warning')] };
}

function isUsedForTls(context: PictureContext, { kind, metadata }: KubeObject): boolean {
  const ingresses = context.all('Ingress').filter((ingress) => ingress.metadata.namespace === metadata.namespace);
  return (
    kind === 'Secret' && ingresses.some(({ spec }) => spec.tls?.some(({ secretName }) => secretName === metadata.name))
  );
}

/** Claim → class → volume. */
export function claimCards(context: PictureContext, target: string): Card[] {
  const { words, isSecret, subject } = context;
  const { namespace, name } = partsOfTarget(target);
  const claim = named(context.all('PersistentVolumeClaim', namespace), name);
  const users = usersOf(context, target);
  const wires = wiresTo(users, claim?.spec.volumeName ? 'unrevealed' : 'broken');
  if (!claim || isSecret) return [objectCard(context, target, { wires })];
  const { storageClassName, volumeName } = claim.spec;
  const modesOf = (object: KubeObject) => listAt(object, 'spec.accessModes').join(',');
  // Most classes create no volume until a pod uses the claim.
  if (context.isBuilding && !volumeName && users.length === 0) return [objectCard(context, target, off('Pending'))];
  for (const { metadata, spec } of users)
    if (!spec.nodeName && !volumeName) light(subject.pods, podKey(metadata), { detail: words.needs('PVC') });
  const own = objectCard(context, target, { detail: modesOf(claim), wires });
  const volumes = context.all('PersistentVolume');
  const bound = named(volumes, volumeName);
  const sameClass = volumes.filter(({ spec }) => (spec.storageClassName ?? '') === (storageClassName ?? ''));
  const volume = bound ?? sameClass.find(({ status }) => status?.phase !== 'Bound');
  const storageClass = objectCard(context, `storageclass/${storageClassName}`);
  // Volumes that were made by hand match by the name of a class that need not exist.
  const hasClass = !!storageClassName && (storageClass.id !== undefined || volume === undefined);
  const last = volume
    ? {
        ...objectCard(context, `pv/${volume.metadata.name}`, { detail: modesOf(volume) }),
        name: volume.metadata.name.replace(/^(pvc-.{4}).{32}$/, '$1…'),
      }
    : card('tag', '', 'PV', { ...broken(words.none), detail: storageClassName ? '' : words.noClass });
  const link = bound ? 'unrevealed' : 'broken';
  return linked(hasClass ? [own, { ...storageClass, link }, last] : [{ ...own, link }, last]);
}

export function podsOfPolicy(context: PictureContext, target: string): Pod[] {
  const { namespace, name } = partsOfTarget(target);
  const policy = named(context.all('NetworkPolicy', namespace), name);
  const selector = policy && selectorOf(policy.spec.podSelector ?? {});
  return selector
    ? context.all('Pod', namespace).filter(({ metadata }) => matchesSelector(selector, metadata.labels))
    : [];
}

export function policyCard(context: PictureContext, target: string): Card {
  const { isSecret, subject, words } = context;
  const own = objectCard(context, target, { shape: 'fence' });
  if (isSecret || own.id === undefined) return own;
  const pods = podsOfPolicy(context, target);
  lightPods(context, pods);
  for (const { metadata } of pods) subject.fenced.add(podKey(metadata));
  return isTrouble(own) ? own : { ...own, ...(pods.length > 0 ? good : off)(words.fences(words.pods(pods.length))) };
}
