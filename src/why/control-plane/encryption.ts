/** Explains objects that an API server cannot decrypt. */

import { clusterStore } from '../../cluster/observe/etcd.ts';
import type { ApiServer } from '../../k8s/apiserver/memory.ts';
import { encryptionOf } from '../../k8s/apiserver/store/encryption.ts';
import { currentValue } from '../../k8s/etcd/store/mvcc.ts';
import { type Finding, finding, type Investigation, processesOf } from '../finding.ts';
import { inputOnFile, inputOnRestore, latest } from '../past-inputs.ts';

/** @param prefix  only objects below it: `/registry/secrets` */
export function whyUndecryptable(context: Investigation, prefix = ''): Finding | undefined {
  const store = clusterStore(context.state);
  const servers = processesOf(context, 'kube-apiserver').map(({ host, memory }) => ({ host, me: memory as ApiServer }));
  for (const { host, me } of servers) {
    const errors = [...(me.cache.unreadable ?? [])].find(([each]) => each.startsWith(prefix))?.[1].errors;
    const [[key, error] = []] = errors ?? [];
    const value = store === undefined || key === undefined ? undefined : currentValue(store, key)?.value;
    if (errors === undefined || key === undefined || error === undefined || value === undefined) continue;
    const [, , provider = '', , name = ''] = encryptionOf(value)?.prefix.split(':') ?? [];
    const path = me.encryption?.path;
    const isRead = (file: string) => file === path || /\/kube-apiserver\.(yaml|service)$/.test(file);
    const own = path === undefined ? undefined : inputOnFile(context, host, (file) => file === path);
    // A server that can read the object has got a key that this one lacks.
    const others = servers
      .filter((other) => other.me.cache.synced && !other.me.cache.unreadable?.size)
      .map((other) => inputOnFile(context, other.host, (file) => file === other.me.encryption?.path));
    const isCurrent =
      path === undefined || context.state.hosts.get(host)?.files.get(path)?.content === me.encryption?.text;
    const lacks: Finding['says'] = (words) => {
      if (path === undefined) return words.noEncryptionConfig(provider, name);
      return provider === '' ? words.noIdentity(path) : words.keyMissing(provider, name, path);
    };
    return finding(
      (words) => words.undecryptable(`${host}/kube-apiserver`, key, errors.size - 1, error),
      isCurrent
        ? finding(lacks, latest(own ?? inputOnFile(context, host, isRead), ...others, inputOnRestore(context)))
        : finding((words) => words.readAtStart(path), own),
    );
  }
  return undefined;
}
