# Every add-on that the second release added.
network: none
cloud: { groups: [{ name: general }] }
addons:
  ingressNginx: true
  calico: true
  flannel: false
  kubeRouter: false
  localPath: true
  longhorn: true
  csiNfs: true
  csiHostPath: true
  snapshots: true
  metallb: true
  prometheus: true
  traefik: true
  cloudController: true
  cloudDisks: true
  clusterAutoscaler: true
  externalDns: true
