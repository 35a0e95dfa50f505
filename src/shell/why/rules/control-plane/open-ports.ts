/** Finds components that obey strangers: they ask for no credentials, or take pods from a URL. */

import { hasCluster } from '../../../../sim/cluster/observe/etcd.ts';
import { memoryOf, runs } from '../../../../sim/cluster/observe/processes.ts';
import { componentRef, machineRef } from '../../../../sim/diagnosis/refs.ts';
import type { Process } from '../../../../sim/kernel/state.ts';
import { isKubeletConfigFile, lastChangeToFile } from '../../changes/past-inputs.ts';
import { type Finding, finding, type Investigation, processesOf } from '../../core/finding.ts';
import { kubeletOf } from './static-pods.ts';

/** The setting that lets anybody in, if the process has one. */
function insecureSettingOf(process: Process): string | undefined {
  if (runs(process, 'etcd')) {
    const { server } = process.memory;
    if (server === undefined || !hasCluster(server.disk)) return undefined;
    const { clientCertAuth, trustedCaFile } = server.config.clientTls;
    return clientCertAuth || trustedCaFile !== '' ? undefined : '--client-cert-auth=false';
  }
  const { anonymousAuth, authorizationMode } = memoryOf(process, 'kubelet')?.config ?? {};
  if (anonymousAuth && authorizationMode === 'AlwaysAllow') return 'anonymous.enabled: true, mode: AlwaysAllow';
  const modes = memoryOf(process, 'kube-apiserver')?.options.authorizationModes ?? [];
  return modes.includes('AlwaysAllow') ? '--authorization-mode=AlwaysAllow' : undefined;
}

export function whyOpenPorts(context: Investigation): readonly Finding[] {
  return ['etcd', 'kubelet', 'kube-apiserver'].flatMap((program) =>
    processesOf(context, program).flatMap((process) => {
      const setting = insecureSettingOf(process);
      const { host } = process;
      const isRead = (path: string) =>
        program === 'kubelet' ? isKubeletConfigFile(path) : path.includes(`/${program}.`);
      const input = setting && lastChangeToFile(context, host, isRead);
      return setting && input
        ? finding({ kind: 'openPort', subject: componentRef(program, host), setting }, input)
        : [];
    }),
  );
}

/** Whoever controls that address runs pods on the node. */
export function whyPodsFromUrl(context: Investigation, host: string): Finding | undefined {
  const url = kubeletOf(context, host)?.config?.staticPodUrl ?? '';
  if (url === '') return undefined;
  return finding(
    { kind: 'podsFromUrl', subject: machineRef(host), url },
    lastChangeToFile(context, host, isKubeletConfigFile),
  );
}
