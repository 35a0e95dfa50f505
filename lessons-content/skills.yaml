# What a learner can do. Lessons, exam tasks, exercises and causes name these ids, and progress stores them: never rename one.
# `docs` has at most 76 characters, so that it stays on one line in a terminal of 80 columns.
look-around:
  area: workloads
  en: See what runs, and scale it
  es: Ver qué corre, y escalarlo
  docs: https://kubernetes.io/docs/tutorials/kubernetes-basics/scale/scale-intro/
pods:
  area: workloads
  buildsOn: [look-around]
  en: Run and delete a pod
  es: Crear y borrar un pod
  docs: https://kubernetes.io/docs/concepts/workloads/pods/
logs:
  area: workloads
  buildsOn: [pods]
  en: Read logs, and look inside a pod
  es: Leer logs y mirar dentro de un pod
  docs: https://kubernetes.io/docs/tasks/debug/debug-application/debug-running-pod/
manifests:
  area: workloads
  buildsOn: [pods]
  en: Write and apply a manifest
  es: Escribir y aplicar un manifiesto
  docs: https://kubernetes.io/docs/concepts/overview/working-with-objects/
labels:
  area: workloads
  buildsOn: [pods]
  en: Find objects by their labels
  es: Buscar objetos por sus etiquetas
  docs: https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/
deployments:
  area: workloads
  buildsOn: [labels, manifests]
  en: Keep pods running with a Deployment
  es: Mantener pods con un Deployment
  docs: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/
rollouts:
  area: workloads
  buildsOn: [deployments]
  en: Roll out a version, and go back
  es: Desplegar una versión y volver atrás
  docs: https://kubernetes.io/docs/tutorials/kubernetes-basics/update/update-intro/
probes:
  area: workloads
  buildsOn: [services]
  en: Set readiness and liveness probes
  es: Configurar sondas
  docs: https://kubernetes.io/docs/concepts/workloads/pods/probes/
jobs:
  area: workloads
  buildsOn: [logs]
  en: Run Jobs and CronJobs
  es: Ejecutar Jobs y CronJobs
  docs: https://kubernetes.io/docs/concepts/workloads/controllers/job/
crashing-pods:
  area: workloads
  buildsOn: [logs, deployments]
  en: Find why a container restarts
  es: Hallar por qué se reinicia un contenedor
  docs: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/
sidecars:
  area: workloads
  buildsOn: [crashing-pods]
  en: Use init containers and sidecars
  es: Usar init containers y sidecars
  docs: https://kubernetes.io/docs/concepts/workloads/pods/sidecar-containers/
configmaps:
  area: configuration
  buildsOn: [deployments]
  en: Give a pod a ConfigMap
  es: Dar un ConfigMap a un pod
  docs: https://kubernetes.io/docs/concepts/configuration/configmap/
secrets:
  area: configuration
  buildsOn: [configmaps]
  en: Give a pod a Secret
  es: Dar un Secret a un pod
  docs: https://kubernetes.io/docs/concepts/configuration/secret/
resources:
  area: configuration
  buildsOn: [deployments]
  en: Set requests and limits
  es: Fijar requests y límites
  docs: https://kubernetes.io/docs/tasks/configure-pod-container/assign-cpu-resource
namespaces:
  area: configuration
  buildsOn: [service-names]
  en: Work in several namespaces
  es: Trabajar en varios namespaces
  docs: https://kubernetes.io/docs/concepts/overview/working-with-objects/namespaces
quotas:
  area: configuration
  buildsOn: [resources, namespaces]
  en: Work with quotas and LimitRanges
  es: Manejar cuotas y LimitRanges
  docs: https://kubernetes.io/docs/concepts/policy/resource-quotas/
helm:
  area: configuration
  buildsOn: [rollouts, configmaps]
  en: Install and upgrade with Helm
  es: Instalar y actualizar con Helm
  docs: https://helm.sh/docs/intro/using_helm/
kustomize:
  area: configuration
  buildsOn: [configmaps]
  en: Adapt manifests with Kustomize
  es: Adaptar manifiestos con Kustomize
  docs: https://kubernetes.io/docs/tasks/manage-kubernetes-objects/kustomization/
custom-resources:
  area: configuration
  buildsOn: [namespaces]
  en: Use CRDs and operators
  es: Usar CRDs y operadores
  docs: https://kubernetes.io/docs/concepts/extend-kubernetes/operator/
services:
  area: network
  buildsOn: [deployments]
  en: Put a Service in front of pods
  es: Poner un Service delante de los pods
  docs: https://kubernetes.io/docs/concepts/services-networking/service/
service-names:
  area: network
  buildsOn: [services]
  en: Call a Service by its name
  es: Llamar a un Service por su nombre
  docs: https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/
ingress:
  area: network
  buildsOn: [services]
  en: Route HTTP with an Ingress
  es: Enrutar HTTP con un Ingress
  docs: https://kubernetes.io/docs/concepts/services-networking/ingress/
network-policies:
  area: network
  buildsOn: [namespaces]
  en: Limit traffic with NetworkPolicies
  es: Limitar el tráfico con NetworkPolicies
  docs: https://kubernetes.io/docs/concepts/services-networking/network-policies/
node-ports:
  area: network
  buildsOn: [services]
  en: Expose a Service to the outside
  es: Exponer un Service al exterior
  docs: https://kubernetes.io/docs/tutorials/kubernetes-basics/expose/expose-intro/
gateways:
  area: network
  buildsOn: [ingress]
  en: Route HTTP with the Gateway API
  es: Enrutar HTTP con Gateway API
  docs: https://gateway-api.sigs.k8s.io/guides/user-guides/http-routing/
cluster-dns:
  area: network
  buildsOn: [namespaces, configmaps]
  en: Repair the cluster's DNS
  es: Reparar el DNS del clúster
  docs: https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution
pod-network:
  area: network
  buildsOn: [service-names, kubelet]
  en: Repair the pod network
  es: Reparar la red de pods
  docs: https://kubernetes.io/docs/concepts/cluster-administration/networking/
kube-proxy:
  area: network
  buildsOn: [node-ports, kubelet]
  en: Follow a packet through kube-proxy
  es: Seguir un paquete por kube-proxy
  docs: https://kubernetes.io/docs/reference/networking/virtual-ips/
volumes:
  area: storage
  buildsOn: [deployments]
  en: Give a pod a volume
  es: Dar un volumen a un pod
  docs: https://kubernetes.io/docs/concepts/storage/persistent-volumes/
statefulsets:
  area: storage
  buildsOn: [volumes, service-names]
  en: Run a StatefulSet
  es: Ejecutar un StatefulSet
  docs: https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/
pending-claims:
  area: storage
  buildsOn: [volumes]
  en: Find why a claim gets no volume
  es: Hallar por qué un claim sigue Pending
  docs: https://kubernetes.io/docs/concepts/storage/storage-classes/
keeping-data:
  area: storage
  buildsOn: [pending-claims]
  en: Keep data when pods and claims go
  es: Conservar datos al borrar pods y claims
  docs: https://kubernetes.io/docs/concepts/storage/persistent-volumes/#reclaiming
snapshots:
  area: storage
  buildsOn: [keeping-data]
  en: Snapshot and restore a volume
  es: Restaurar un volumen desde un snapshot
  docs: https://kubernetes.io/docs/concepts/storage/volume-snapshots/
daemonsets:
  area: scheduling
  buildsOn: [deployments]
  en: Run a pod on each node
  es: Ejecutar un pod en cada nodo
  docs: https://kubernetes.io/docs/concepts/workloads/controllers/daemonset/
pending-pods:
  area: scheduling
  buildsOn: [resources]
  en: Find why a pod is Pending
  es: Hallar por qué un pod sigue Pending
  docs: https://kubernetes.io/docs/concepts/scheduling-eviction/kube-scheduler/
placement:
  area: scheduling
  buildsOn: [pending-pods]
  en: Choose nodes with labels and taints
  es: Elegir nodos con etiquetas y taints
  docs: https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/
draining:
  area: scheduling
  buildsOn: [placement]
  en: Drain a node
  es: Drenar un nodo
  docs: https://kubernetes.io/docs/tasks/administer-cluster/safely-drain-node/
autoscaling:
  area: scheduling
  buildsOn: [resources]
  en: Scale by load
  es: Escalar según la carga
  docs: https://kubernetes.io/docs/concepts/workloads/autoscaling/
rbac:
  area: security
  buildsOn: [namespaces]
  en: Grant rights with RBAC
  es: Dar permisos con RBAC
  docs: https://kubernetes.io/docs/reference/access-authn-authz/rbac/
service-accounts:
  area: security
  buildsOn: [rbac]
  en: Let a pod call the API
  es: Dejar que un pod llame a la API
  docs: https://kubernetes.io/docs/concepts/security/service-accounts/
pod-security:
  area: security
  buildsOn: [crashing-pods]
  en: Run pods with few privileges
  es: Ejecutar pods con pocos privilegios
  docs: https://kubernetes.io/docs/concepts/security/pod-security-admission/
admission:
  area: security
  buildsOn: [rbac]
  en: Control what the API admits
  es: Controlar lo que admite la API
  docs: https://kubernetes.io/docs/concepts/policy/
certificates:
  area: security
  buildsOn: [api-server, rbac]
  en: Repair certificates and kubeconfigs
  es: Reparar certificados y kubeconfigs
  docs: https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-certs/
hardening:
  area: security
  buildsOn: [api-server, secrets]
  en: Audit, encrypt and lock down a cluster
  es: Auditar, cifrar y cerrar un clúster
  docs: https://kubernetes.io/docs/tasks/administer-cluster/securing-a-cluster/
kubelet:
  area: nodes
  buildsOn: [logs]
  en: Repair a node that is NotReady
  es: Reparar un nodo NotReady
  docs: https://kubernetes.io/docs/tasks/debug/debug-cluster/
static-pods:
  area: nodes
  buildsOn: [kubelet]
  en: Run and repair static pods
  es: Ejecutar y reparar static pods
  docs: https://kubernetes.io/docs/tasks/configure-pod-container/static-pod/
kubeadm:
  area: nodes
  buildsOn: [draining, kubelet]
  en: Join and upgrade nodes with kubeadm
  es: Unir y actualizar nodos con kubeadm
  docs: https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-upgrade/
components:
  area: control-plane
  buildsOn: [rollouts]
  en: Tell which component does what
  es: Saber qué hace cada componente
  docs: https://kubernetes.io/docs/concepts/overview/components/
controllers:
  area: control-plane
  buildsOn: [components, static-pods]
  en: Repair the scheduler and controllers
  es: Reparar el scheduler y los controladores
  docs: https://kubernetes.io/docs/concepts/architecture/controller/
api-server:
  area: control-plane
  buildsOn: [components, static-pods]
  en: Understand and repair an API server
  es: Entender y reparar un API server
  docs: https://kubernetes.io/docs/concepts/security/controlling-access/
etcd:
  area: control-plane
  buildsOn: [api-server]
  en: Keep etcd healthy
  es: Mantener sano etcd
  docs: https://etcd.io/docs/v3.6/op-guide/maintenance/
etcd-backup:
  area: control-plane
  buildsOn: [etcd]
  en: Back up and restore etcd
  es: Copiar y restaurar etcd
  docs: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
prometheus:
  area: add-ons
  buildsOn: [services, configmaps]
  en: Watch an application with Prometheus
  es: Vigilar una aplicación con Prometheus
  docs: https://prometheus.io/docs/introduction/overview/
cert-manager:
  area: add-ons
  buildsOn: [ingress, secrets]
  en: Get certificates from cert-manager
  es: Obtener certificados de cert-manager
  docs: https://cert-manager.io/docs/usage/certificate/
