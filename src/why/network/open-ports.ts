/** Finds components that obey strangers: they ask for no credentials, or take pods from a URL. */

import { hasCluster } from '../../cluster/observe/etcd.ts';
import type { ApiServer } from '../../k8s/apiserver/memory.ts';
import type { EtcdMemory } from '../../k8s/etcd/server-memory.ts';
import type { KubeletMemory } from '../../k8s/kubelet/memory.ts';
import type { Process } from '../../kernel/state.ts';
import { kubeletOf } from '../control-plane/static-pods.ts';
import { type Finding, finding, type Investigation, processesOf } from '../finding.ts';
import { inputOnFile, isOfKubeletConfig } from '../past-inputs.ts';

/** For each program: the setting that lets anybody in, if it has one. */
const INSECURE_SETTINGS: Readonly<Record<string, (process: Process) => string | undefined>> = {
  etcd({ memory }) {
    const { server } = memory as EtcdMemory;
    if (server === undefined || !hasCluster(server.disk)) return undefined;
    const { clientCertAuth, trustedCaFile } = server.config.clientTls;
    return clientCertAuth || trustedCaFile !== '' ? undefined : '--client-cert-auth=false';
  },
  kubelet({ memory }) {
    const { anonymousAuth, authorizationMode } = (memory as KubeletMemory).config ?? {};
    return anonymousAuth && authorizationMode === 'AlwaysAllow'
      ? 'anonymous.enabled: true, mode: AlwaysAllow'
      : undefined;
  },
  'kube-apiserver': ({ memory }) =>
    (memory as ApiServer).options.authorizationModes.includes('AlwaysAllow')
      ? '--authorization-mode=AlwaysAllow'
      : undefined,
};

export function whyOpenPorts(context: Investigation): readonly Finding[] {
  return Object.entries(INSECURE_SETTINGS).flatMap(([program, settingOf]) =>
    processesOf(context, program).flatMap((process) => {
      const setting = settingOf(process);
      const { host } = process;
      const isRead = (path: string) =>
        program === 'kubelet' ? isOfKubeletConfig(path) : path.includes(`/${program}.`);
      const input = setting && inputOnFile(context, host, isRead);
      return setting && input ? finding((words) => words.openPort(`${host}/${program}`, setting), input) : [];
    }),
  );
}

/** Whoever controls that address runs pods on the node. */
export function whyPodsFromUrl(context: Investigation, host: string): Finding | undefined {
  const url = kubeletOf(context, host)?.config?.staticPodUrl ?? '';
  if (url === '') return undefined;
  return finding((words) => words.podsFromUrl(host, url), inputOnFile(context, host, isOfKubeletConfig));
}
