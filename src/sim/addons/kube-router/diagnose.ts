import type { Diagnosis } from '../../diagnosis/diagnosis.ts';

export const kubeRouterDiagnosis: Diagnosis = {
  podNetwork: {
    daemonSet: { namespace: 'kube-system', name: 'kube-router' },
    policies: { program: 'kube-router', chains: /^KUBE-(POD-FW|NWPLCY|ROUTER)/ },
  },
};
