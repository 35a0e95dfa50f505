/** Explains why Calico is not installed or not ready. */

import type { Diagnosis, DiagnosisContext } from '../../diagnosis/diagnosis.ts';
import { type Finding, finding, latest } from '../../diagnosis/finding.ts';
import { english } from './words-en.ts';
import { spanish } from './words-es.ts';

export const calicoDiagnosis: Diagnosis = {
  words: { en: english, es: spanish },
  namespace: 'calico-system',
  podNetwork: {
    daemonSet: { namespace: 'kube-system', name: 'calico-node' },
    configMap: 'calico-config',
    directory: '/var/lib/calico',
    policies: { program: 'calico-node', chains: /^cali-/ },
    pools: { resource: 'ippools', error: 'Calico pools', routeProtocol: 'bird' },
    whyNotInstalled: whyOperatorWaits,
    whyNotReady: whyNoSession,
  },
};

function whyOperatorWaits(context: DiagnosisContext): Finding | undefined {
  const problem = context.processes<{ readonly problem: string }>('tigera-operator')[0]?.memory.problem ?? '';
  if (problem === '') return undefined;
  const installation = { resource: 'installations', namespace: '', name: 'default' };
  return finding({ kind: 'operatorWaits', error: problem }, context.lastChangeToObject(installation));
}

/** The nodes do not reach each other's BIRD. */
function whyNoSession(context: DiagnosisContext, host: string, message: string): Finding | undefined {
  const missing = / BGP not established with (\S+)/.exec(message)?.[1]?.split(',');
  if (missing === undefined) return undefined;
  const peers = [...context.state.hosts.values()].filter(({ name, ip }) => name === host || missing.includes(ip));
  return latest(...peers.map(({ name }) => context.lastChangeToMachine(name)));
}
