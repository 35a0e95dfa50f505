/** The fields of kubeadm's configuration kinds, in v1beta4 and v1beta3. @source cmd/kubeadm/app/apis/kubeadm/v1beta4/types.go */
import type { Support } from '../../../../sim/lib/flags/support.ts';

const NODE = `nodeRegistration.name nodeRegistration.taints:any nodeRegistration.kubeletExtraArgs:any nodeRegistration.ignorePreflightErrors:strings
  dryRun:bool skipPhases:strings patches.directory`;
const HARMLESS = {
  'images are pulled one after the other, which only takes longer': 'nodeRegistration.imagePullSerial:bool',
};
const NOT_SIMULATED = `nodeRegistration.criSocket=unix:///var/run/containerd/containerd.sock nodeRegistration.imagePullPolicy=IfNotPresent
  timeouts.controlPlaneComponentHealthCheck:duration=4m timeouts.kubeletHealthCheck:duration=4m timeouts.kubernetesAPICall:duration=1m
  timeouts.etcdAPICall:duration=2m timeouts.tlsBootstrap:duration=5m timeouts.discovery:duration=5m timeouts.upgradeManifests:duration=5m`;
const component = (name: string) => `${name}.extraArgs:any ${name}.extraEnvs:any`;
const withVolumes = (name: string) => `${component(name)} ${name}.extraVolumes:any`;

export const KUBEADM_FIELDS: Readonly<Record<string, Support>> = {
  ClusterConfiguration: {
    works: `kubernetesVersion controlPlaneEndpoint imageRepository clusterName certificateValidityPeriod:duration caCertificateValidityPeriod:duration
      networking.serviceSubnet networking.podSubnet networking.dnsDomain apiServer.certSANs:strings dns.imageRepository dns.imageTag dns.disabled:bool
      proxy.disabled:bool etcd.local.imageRepository etcd.local.imageTag etcd.local.dataDir etcd.local.serverCertSANs:strings
      etcd.local.peerCertSANs:strings ${component('etcd.local')} ${['apiServer', 'controllerManager', 'scheduler'].map(withVolumes).join(' ')}`,
    notSimulated: `certificatesDir=/etc/kubernetes/pki featureGates:map etcd.external:any encryptionAlgorithm=RSA-2048
      apiServer.timeoutForControlPlane:duration=4m`,
    goTypes: { featureGates: 'map[string]bool' },
  },
  InitConfiguration: {
    works: `${NODE} localAPIEndpoint.advertiseAddress localAPIEndpoint.bindPort:int certificateKey bootstrapTokens.token bootstrapTokens.ttl:duration`,
    harmless: HARMLESS,
    notSimulated: `${NOT_SIMULATED} bootstrapTokens.description bootstrapTokens.expires:any bootstrapTokens.usages:strings=signing,authentication
      bootstrapTokens.groups:strings=system:bootstrappers:kubeadm:default-node-token`,
  },
  JoinConfiguration: {
    works: `${NODE} discovery.bootstrapToken.token discovery.bootstrapToken.apiServerEndpoint discovery.bootstrapToken.caCertHashes:strings
      discovery.bootstrapToken.unsafeSkipCAVerification:bool discovery.tlsBootstrapToken controlPlane.certificateKey
      controlPlane.localAPIEndpoint.advertiseAddress controlPlane.localAPIEndpoint.bindPort:int`,
    harmless: HARMLESS,
    notSimulated: `${NOT_SIMULATED} caCertPath=/etc/kubernetes/pki/ca.crt discovery.file:any discovery.timeout:duration=5m`,
  },
};
