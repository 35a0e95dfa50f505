/** What `--skip` and `--ignore-unknown-kinds` leave out of a check. */

import { RETIRED_APIS } from '../../shell/why/retired/objects.ts';
import { TEMPLATE_PATHS } from '../../sim/cluster/copy/dump.ts';
import { namedBy } from '../../sim/cluster/copy/references.ts';
import { objectsOf } from '../../sim/cluster/observe/objects.ts';
import type { World } from '../../sim/cluster/world.ts';
import { allKinds } from '../../sim/k8s/api/kinds.ts';
import { parseApiVersion } from '../../sim/k8s/api/path.ts';
import type { PodSpec } from '../../sim/k8s/api/types.ts';
import { namespaceOf, record, text } from '../../sim/lib/fields.ts';
import type { JsonObject } from '../../sim/lib/is-record.ts';
import { matchesGlob } from '../../sim/lib/regex/glob.ts';

export interface Skipping {
  /** Values of `--skip`: kinds, and patterns of paths. */
  readonly skips: readonly string[];
  readonly ignoresUnknownKinds: boolean;
}

/** The warning of a result that this value of `--skip` has left out. */
export function skipReason(skip: string): string {
  return `left out by --skip ${skip}`;
}

/** @returns the value that names the object's kind: `Certificate`, `Certificate.cert-manager.io` or `cert-manager.io/v1/Certificate` */
export function skipOfKind(skips: readonly string[], object: JsonObject): string | undefined {
  const [apiVersion, kind] = [text(object, 'apiVersion'), text(object, 'kind')];
  const names = [kind, `${kind}.${parseApiVersion(apiVersion).group}`, `${apiVersion}/${kind}`];
  return skips.find((skip) => names.includes(skip));
}

/** Whether a pattern matches a path, or a folder on it. Both are split at slashes; `**` stands for any number of folders. */
export function matchesPath(pattern: readonly string[], path: readonly string[]): boolean {
  // The numbers of parts of the path that the pattern has matched so far, in ascending order.
  let ends = [0];
  for (const glob of pattern) {
    const [first = path.length + 1] = ends;
    ends =
      glob === '**'
        ? Array.from({ length: path.length + 1 - first }, (_, i) => first + i)
        : ends.filter((end) => end < path.length && matchesGlob(glob, path[end] ?? '')).map((end) => end + 1);
  }
  return ends.length > 0;
}

/**
 * Whether a kind that the cluster does not serve may exist elsewhere. A misspelled built-in kind does not, nor does a removed version, or one that
 * a CustomResourceDefinition here lacks.
 */
export function isForeignKind(object: JsonObject, { kernel }: World): boolean {
  const [apiVersion, kind] = [text(object, 'apiVersion'), text(object, 'kind')];
  const { group } = parseApiVersion(apiVersion);
  // The group of a custom resource has a dot.
  const isBuiltIn = allKinds.some((each) => each.group === group || (each.kind === kind && !group.includes('.')));
  const isDefined = objectsOf(kernel.state, 'customresourcedefinitions').some(
    ({ spec }) => text(spec, 'group') === group && text(spec, 'names', 'kind') === kind,
  );
  return !isBuiltIn && !isDefined && !RETIRED_APIS.some(({ name }) => name === apiVersion);
}

/** The Namespace, ServiceAccount and classes without which the API server refuses an object or its pods. */
export function neededBy(object: JsonObject): JsonObject[] {
  const [kind, namespace] = [text(object, 'kind'), namespaceOf(object)];
  if (namespace === '') return [];
  const path = kind === 'Pod' ? [] : Object.entries(TEMPLATE_PATHS).find(([name]) => name === kind)?.[1];
  const spec = path && record(object, ...path, 'spec');
  // The object is not validated yet, so its fields may have any type.
  const names = {
    serviceAccountName: text(spec, 'serviceAccountName') || text(spec, 'serviceAccount') || 'default',
    priorityClassName: text(spec, 'priorityClassName'),
    runtimeClassName: text(spec, 'runtimeClassName'),
  };
  return [
    { apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace } },
    ...namedBy({ namespace, spec: { ...spec, ...names, containers: [] } as PodSpec }),
  ];
}
