/** Explains objects that an API server cannot decrypt. */

import { clusterStore, encryptionPrefixOf, entryAt } from '../../../../sim/cluster/observe/etcd.ts';
import { latest } from '../../../../sim/diagnosis/finding.ts';
import { componentRef } from '../../../../sim/diagnosis/refs.ts';
import { lastChangeToFile, lastEtcdRestore } from '../../changes/past-inputs.ts';
import { type Finding, finding, type Investigation, processesOf, type Statement } from '../../core/finding.ts';

/** @param prefix  only objects below it: `/registry/secrets` */
export function whyUndecryptable(context: Investigation, prefix = ''): Finding | undefined {
  const store = clusterStore(context.state);
  const servers = processesOf(context, 'kube-apiserver').map(({ host, memory }) => ({ host, me: memory }));
  for (const { host, me } of servers) {
    const errors = [...(me.cache.unreadable ?? [])].find(([each]) => each.startsWith(prefix))?.[1].errors;
    const [[key, error] = []] = errors ?? [];
    const entry = store === undefined || key === undefined ? undefined : entryAt(store, key);
    if (errors === undefined || key === undefined || error === undefined || entry === undefined) continue;
    const [, , provider = '', , name = ''] = encryptionPrefixOf(entry)?.split(':') ?? [];
    const path = me.encryption?.path;
    const isRead = (file: string) => file === path || /\/kube-apiserver\.(yaml|service)$/.test(file);
    const own = path === undefined ? undefined : lastChangeToFile(context, host, (file) => file === path);
    // A server that can read the object has got a key that this one lacks.
    const others = servers
      .filter((other) => other.me.cache.synced && !other.me.cache.unreadable?.size)
      .map((other) => lastChangeToFile(context, other.host, (file) => file === other.me.encryption?.path));
    const isCurrent =
      path === undefined || context.state.hosts.get(host)?.files.get(path)?.content === me.encryption?.text;
    const lacks = (): Statement => {
      if (path === undefined) return { kind: 'noEncryptionConfig', provider, name };
      return provider === '' ? { kind: 'noIdentity', path } : { kind: 'keyMissing', provider, name, path };
    };
    return finding(
      { kind: 'undecryptable', subject: componentRef('kube-apiserver', host), key, others: errors.size - 1, error },
      isCurrent
        ? finding(lacks(), latest(own ?? lastChangeToFile(context, host, isRead), ...others, lastEtcdRestore(context)))
        : own,
    );
  }
  return undefined;
}
