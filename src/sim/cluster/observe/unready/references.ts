/** Finds the field that refers to the ConfigMap, the Secret, the claim or the key that an error misses. */

import type { Pod, Volume } from '../../../k8s/api/types.ts';
import { at, objects, text } from '../../../lib/fields.ts';
import { type FieldPath, fieldOf, type Mistake, type PlacedContainer, wrongValue } from './cause.ts';

interface Reference {
  readonly objectKind: string;
  readonly name: string;
  readonly field: FieldPath;
  readonly keys: readonly { readonly key: string; readonly field: FieldPath }[];
}

const SOURCES = [
  ['configMap', 'ConfigMap'],
  ['secret', 'Secret'],
] as const;

/** @param error  why the kubelet cannot create the container */
export function variableMistake(container: PlacedContainer, error: string): Mistake | undefined {
  const { env = [], envFrom = [] } = container.spec;
  const references = SOURCES.flatMap(([source, objectKind]) => [
    ...envFrom.flatMap((each, index) =>
      referenceAt(at(each, `${source}Ref`), objectKind, fieldOf(container, 'envFrom', index, `${source}Ref`)),
    ),
    ...env.flatMap(({ valueFrom }, index) => {
      const field = fieldOf(container, 'env', index, 'valueFrom', `${source}KeyRef`);
      return referenceAt(at(valueFrom, `${source}KeyRef`), objectKind, field);
    }),
  ]);
  const [, key, objectKind, name] = /couldn't find key (\S+) in (\w+) [^/]*\/(\S+)/.exec(error) ?? [];
  const ofKey = references.filter((each) => each.objectKind === objectKind && each.name === name);
  return missingObject(references, error) ?? missingKey(ofKey, key);
}

/** @param error  of the scheduler, or of the kubelet about one volume */
export function volumeMistake({ spec }: Pod, error: string): Mistake | undefined {
  const named = /failed for volume "([^"]+)"/.exec(error)?.[1];
  const volumes = (spec.volumes ?? [])
    .map((volume, index) => ({ volume, field: ['volumes', index] }))
    .filter(({ volume }) => named === undefined || volume.name === named);
  const references = volumes.flatMap(({ volume, field }) => referencesOf(volume, field));
  const [first] = volumes;
  if (first && error.includes('hostPath type check failed')) return wrongValue([...first.field, 'hostPath', 'path']);
  return missingObject(references, error) ?? missingKey(references, /non-existent \w+ key: (\S+)/.exec(error)?.[1]);
}

function referencesOf(volume: Volume, field: FieldPath): readonly Reference[] {
  const claim = [...field, 'persistentVolumeClaim'];
  return [
    ...referenceAt(volume.configMap, 'ConfigMap', [...field, 'configMap']),
    ...referenceAt(volume.secret, 'Secret', [...field, 'secret'], 'secretName'),
    ...referenceAt(volume.persistentVolumeClaim, 'PersistentVolumeClaim', claim, 'claimName'),
    ...(volume.projected?.sources ?? []).flatMap((each, index) =>
      SOURCES.flatMap(([source, objectKind]) =>
        referenceAt(each[source], objectKind, [...field, 'projected', 'sources', index, source]),
      ),
    ),
  ];
}

/** An optional reference stops nothing. */
function referenceAt(source: unknown, objectKind: string, field: FieldPath, nameField = 'name'): readonly Reference[] {
  if (source === undefined || at(source, 'optional') === true) return [];
  const keys = [
    { key: text(source, 'key'), field: [...field, 'key'] },
    ...objects(source, 'items').map((item, index) => ({
      key: text(item, 'key'),
      field: [...field, 'items', index, 'key'],
    })),
  ];
  return [{ objectKind, name: text(source, nameField), field: [...field, nameField], keys }];
}

function missingObject(references: readonly Reference[], error: string): Mistake | undefined {
  const [, kind, name] = /(configmap|secret|persistentvolumeclaim)s? "([^"]+)" not found/.exec(error) ?? [];
  const found = references.find((each) => each.objectKind.toLowerCase() === kind && each.name === name);
  return found && { kind: 'missingObject', objectKind: found.objectKind, name: found.name, field: found.field };
}

function missingKey(references: readonly Reference[], key: string | undefined): Mistake | undefined {
  const found = references.flatMap(({ keys }) => keys).find((each) => each.key === key);
  return found && wrongValue(found.field);
}
