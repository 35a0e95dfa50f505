/** Settings, volumes, roles, releases, and objects of any other kind. */

import { objectNamed, partsOfTarget } from '../../../../sim/cluster/observe/objects.ts';
import { findKind } from '../../../../sim/k8s/api/kinds.ts';
import type { Pod as ApiPod, KubeObject } from '../../../../sim/k8s/api/types.ts';
import { all, idOf, textAt, textsAt, valuesAt } from '../../subject/objects.ts';
import type { Subject } from '../../subject/subject.ts';
import { watched } from '../../watched.ts';
import { securityOfNamespace } from '../pod-security.ts';
import { type Detail, type Shape, type State, type Thing, unrevealed } from '../thing.ts';
import { loadDetailsOf } from './autoscaler.ts';
import { excerptOf, firstRows } from './excerpt.ts';
import { fileDetailsOf, filesOfVolume, mountDetailsOf } from './files.ts';
import { isKustomization, kustomizationThingOf } from './kustomization.ts';
import { fileThingOf } from './manifest.ts';
import { releaseThingOf } from './release.ts';
import { contentOfSetting, valueDetailsOf } from './settings.ts';
import { absenceOf, columnsOf, neutral, statusOf } from './status.ts';
import { objectWordsIn } from './words.ts';

/** Names that kubectl accepts or that are common, for kinds that are too long for a box or whose definition may be missing. */
const shownKinds = new Map(
  Object.entries({
    certificate: 'Certificate',
    certificatesigningrequest: 'CSR',
    clusterissuer: 'ClusterIssuer',
    customresourcedefinition: 'CRD',
    gateway: 'Gateway',
    group: 'Group',
    horizontalpodautoscaler: 'HPA',
    httproute: 'HTTPRoute',
    issuer: 'Issuer',
    mutatingwebhookconfiguration: 'Webhook',
    persistentvolume: 'PV',
    persistentvolumeclaim: 'PVC',
    poddisruptionbudget: 'PDB',
    user: 'User',
    validatingwebhookconfiguration: 'Webhook',
    volumesnapshot: 'VolumeSnapshot',
    volumesnapshotclass: 'VolumeSnapshotClass',
  }),
);

const shapes = new Map<string, Shape>([
  ['clusterrole', 'role'],
  ['clusterrolebinding', 'binding'],
  ['configmap', 'setting'],
  ['group', 'user'],
  ['namespace', 'namespace'],
  ['persistentvolume', 'volume'],
  ['persistentvolumeclaim', 'claim'],
  ['role', 'role'],
  ['rolebinding', 'binding'],
  ['secret', 'setting'],
  ['serviceaccount', 'user'],
  ['user', 'user'],
]);

/** @param target  any object that is no pod, workload or entrance; `release/NAMESPACE/NAME`; `file/PATH`. It need not exist */
export function objectThingOf(subject: Subject, target: string): Thing {
  const { kind, name } = partsOfTarget(target);
  if (isKustomization(target)) return kustomizationThingOf(subject, target);
  if (kind === 'file') return fileThingOf(subject, target);
  if (kind === 'release') return releaseThingOf(subject, target);
  const object = objectNamed(subject.world.kernel.state, target);
  const shape = shapes.get(kind) ?? 'other';
  const names = {
    key: target,
    id: object && idOf(object),
    shape,
    kind: shownKinds.get(kind) ?? object?.kind ?? findKind(kind)?.kind ?? kind,
    name: excerptOfName(name),
    details: [],
  };
  // Users and groups are only names in a certificate or a token.
  if (!object) return { ...names, ...(kind === 'user' || kind === 'group' ? unrevealed : absenceOf(subject, target)) };
  const status = statusOf(subject, object);
  return { ...names, ...status, ...contentOf(subject, object, shape, status) };
}

/** A volume that a driver has made is named after the UID of its claim, and is shortened as a pod is. A user's name may hold any character. */
function excerptOfName(name: string): string {
  return /^[\w.:@-]*$/.test(name) ? name.replace(/^pvc-[\da-f-]{31}([\da-f]{5})$/, '…$1') : excerptOf(name);
}

function contentOf(subject: Subject, object: KubeObject, shape: Shape, status: State): Partial<Thing> {
  const words = objectWordsIn[subject.language];
  const isDeleted = object.metadata.deletionTimestamp !== undefined;
  const withSize = (path: string) => [textAt(object, path), status.word].filter((part) => part !== '').join(' ');
  switch (shape) {
    case 'setting':
      return { ...contentOfSetting(subject, object), ...(isDeleted && status) };
    case 'claim':
      return { word: withSize(textAt(object, 'status.phase') === 'Bound' ? '' : 'spec.resources.requests.storage') };
    case 'volume': {
      const word =
        status.word === 'Bound' ? textAt(object, 'spec.capacity.storage') : withSize('spec.capacity.storage');
      return { word, details: watched(subject.world, () => filesOfVolume(subject, object)) };
    }
    case 'role':
      return { details: firstRows(valuesAt(object, 'rules').map(detailOfRule), words) };
    case 'namespace':
      if (isDeleted) return {};
      return {
        ...neutral(words.pods(all(subject.world, 'Pod', object.metadata.name).length)),
        details: securityOfNamespace(subject, object),
      };
    case 'other': {
      const load = loadDetailsOf(subject, object, status);
      // A lesson that teaches shows no field that its text has not introduced.
      return { details: load ?? (subject.focus?.lesson.mode === 'learn' ? [] : columnsOf(subject, object, status)) };
    }
    default:
      return {};
  }
}

function detailOfRule(rule: unknown): Detail {
  const listAt = (...fields: string[]) => excerptOf(fields.flatMap((field) => textsAt(rule, field)).join(', '));
  const names = listAt('resourceNames');
  return {
    kind: 'rule',
    name: listAt('verbs'),
    value: listAt('resources', 'nonResourceURLs'),
    word: names || undefined,
  };
}

/** The values, mounts and files that a pod's containers really have. @param pod  may have been deleted a moment ago */
export function usedDetailsOf(subject: Subject, pod: ApiPod): Detail[] {
  return [
    ...valueDetailsOf(subject, pod),
    ...mountDetailsOf(subject, pod),
    ...watched(subject.world, () => fileDetailsOf(subject, pod)),
  ];
}
