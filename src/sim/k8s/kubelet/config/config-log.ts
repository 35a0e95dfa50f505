/** Logs the configuration with which the kubelet starts. @source cmd/kubelet/app/server.go marshalKubeletConfigForLog */

import type { Io } from '../../../kernel/io.ts';
import { record } from '../../../lib/fields.ts';
import type { JsonObject } from '../../../lib/is-record.ts';
import { yamlOf } from '../../../lib/yaml/sorted-yaml.ts';
import { klog, klogValue } from '../../client/klog.ts';

export function logEffectiveConfig(io: Io, fields: JsonObject): void {
  // The headers may hold credentials.
  const headers = Object.keys(record(fields, 'staticPodURLHeader')).map((name) => [name, ['<masked>']]);
  const yaml = yamlOf({
    ...fields,
    apiVersion: 'kubelet.config.k8s.io/v1beta1',
    kind: 'KubeletConfiguration',
    staticPodURLHeader: headers.length === 0 ? undefined : Object.fromEntries(headers),
  });
  klog(io, 'I', 'server.go:257', `"Effective KubeletConfiguration" config=${klogValue(yaml)}`);
}
