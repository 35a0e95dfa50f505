import type { Diagnosis } from '../../diagnosis/diagnosis.ts';

export const flannelDiagnosis: Diagnosis = {
  podNetwork: {
    daemonSet: { namespace: 'kube-flannel', name: 'kube-flannel-ds' },
    configMap: 'kube-flannel-cfg',
    directory: '/run/flannel',
  },
};
