/** Explains components that the API server does not recognize. */

import { memoryOf } from '../../../../sim/cluster/observe/processes.ts';
import { componentRef } from '../../../../sim/diagnosis/refs.ts';
import type { Process } from '../../../../sim/kernel/state.ts';
import { parseCertificates } from '../../../../sim/lib/certificates/certificate.ts';
import { isKubeletConfigFile, lastChangeToFile } from '../../changes/past-inputs.ts';
import { type Finding, finding, type Investigation } from '../../core/finding.ts';
import { clientOf } from '../../readers/clients.ts';

function certificateOf(process: Process) {
  return parseCertificates(clientOf(process)?.config.tls.certificate ?? '')[0];
}

/** A kubelet may only change the Node that its certificate names. */
export function whyOtherName(context: Investigation, process: Process): Finding | undefined {
  const name = memoryOf(process, 'kubelet')?.config?.nodeName;
  const [, certified] = /^system:node:(.+)/.exec(certificateOf(process)?.subject.cn ?? '') ?? [];
  if (name === undefined || certified === undefined || name === certified) return undefined;
  return finding(
    { kind: 'otherName', subject: componentRef('kubelet', process.host), name, certified },
    lastChangeToFile(context, process.host, (path) => path === '/etc/hostname' || isKubeletConfigFile(path)),
  );
}
