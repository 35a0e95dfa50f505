/**
 * Logs a failed list or watch. Models the default watch error handler of client-go's reflector.
 * @source staging/src/k8s.io/client-go/tools/cache/reflector.go
 */

import type { Io } from '../../kernel/io.ts';
import { kindOfResource } from '../api/kinds.ts';
import { klog } from './klog.ts';

/** @param type  Go type: `*v1.Pod` */
export type LogWatchFailure = (io: Io, error: string, type: string) => void;

export const logWatchFailure: LogWatchFailure = (io, error, type) => {
  const reflector = 'reflector="k8s.io/client-go/informers/factory.go:161"';
  klog(io, 'E', 'reflector.go:227', `"Failed to watch" err=${JSON.stringify(error)} ${reflector} type="${type}"`);
};

/** `/apis/discovery.k8s.io/v1/endpointslices` → `*v1.EndpointSlice` */
export function watchedGoType(path: string): string {
  const parts = path.split('/');
  const resource = parts.at(-1) ?? '';
  const kind = kindOfResource(parts[1] === 'apis' ? (parts[2] ?? '') : '', resource);
  return kind === undefined ? resource : `*${kind.version}.${kind.kind}`;
}
