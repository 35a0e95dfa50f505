const PKI = '/etc/kubernetes/pki/etcd';

/** What a control plane's `.bashrc` sets, so that etcdctl reaches the local member. Added for convenience, not by kubeadm. */
export const ETCDCTL_VARIABLES: Readonly<Record<string, string>> = {
  ETCDCTL_ENDPOINTS: 'https://127.0.0.1:2379',
  ETCDCTL_CACERT: `${PKI}/ca.crt`,
  ETCDCTL_CERT: `${PKI}/healthcheck-client.crt`,
  ETCDCTL_KEY: `${PKI}/healthcheck-client.key`,
};
