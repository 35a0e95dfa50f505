/** Reads the variables that a pod's manifest declares, and the keys of the ConfigMaps and Secrets behind them. */

import { objectNamed } from '../../../sim/cluster/observe/objects.ts';
import type { ConfigMap, Container, KubeObject, Pod, Service } from '../../../sim/k8s/api/types.ts';
import { decodeBase64 } from '../../../sim/lib/base64.ts';
import type { Investigation } from '../core/finding.ts';

export interface DataKey {
  readonly key: string;
  readonly value: string;
  readonly object: KubeObject;
}

export function dataOf({ state }: Investigation, pod: KubeObject, configMap?: string, secret?: string): DataKey[] {
  const name = configMap ?? secret;
  const target = `${configMap === undefined ? 'secret' : 'configmap'}/${pod.metadata.namespace}/${name}`;
  const object = name === undefined ? undefined : (objectNamed(state, target) as ConfigMap | undefined);
  if (object === undefined) return [];
  return Object.entries(object.data ?? {}).map(([key, text]) => ({
    key,
    value: configMap === undefined ? (decodeBase64(text) ?? '') : text,
    object,
  }));
}

export interface Variable {
  readonly name: string;
  /** As it is written now. A running container may have an older one. */
  readonly value: string;
  readonly from: DataKey | undefined;
}

/** Those of `env` first. Of two with one name, the one that the container gets. */
export function variablesOf(context: Investigation, pod: Pod, { env = [], envFrom = [] }: Container): Variable[] {
  const named = env.map(({ name, value, valueFrom: { configMapKeyRef, secretKeyRef } = {} }) => {
    const keys = dataOf(context, pod, configMapKeyRef?.name, secretKeyRef?.name);
    const from = keys.find(({ key }) => key === (configMapKeyRef ?? secretKeyRef)?.key);
    return { name, value: from?.value ?? value ?? '', from };
  });
  const imported = envFrom.flatMap(({ prefix = '', configMapRef, secretRef }) =>
    dataOf(context, pod, configMapRef?.name, secretRef?.name).map((from) => ({
      name: prefix + from.key,
      value: from.value,
      from,
    })),
  );
  return [...new Map([...named, ...imported, ...named].map((each) => [each.name, each])).values()];
}

/** `MY_DB`, with which the kubelet's variables for the Service my-db begin. */
export function linkPrefixOf({ metadata }: Service): string {
  return metadata.name.toUpperCase().replaceAll('-', '_');
}
