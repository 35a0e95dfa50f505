export const ETCD_VERSION = '3.6.8';

/** The lines that `etcdctl version` and `etcdutl version` print. */
export function versionLines(tool: 'etcdctl' | 'etcdutl'): string[] {
  return [`${tool} version: ${ETCD_VERSION}`, 'API version: 3.6'];
}
