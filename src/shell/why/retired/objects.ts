/** Retired API versions, kinds, annotations and fields. */
import type { RetiredRow } from './row.ts';

/** A version that was removed, and the version of the same group that follows it. */
function removedVersion(apiVersion: string, since: string, version: string): RetiredRow {
  const next = apiVersion.replace(/[^/]+$/, version);
  return { name: apiVersion, fate: 'removed', since, advice: { en: `use ${next}`, es: `usa ${next}` } };
}

/** API versions and kinds. */
export const RETIRED_APIS: readonly RetiredRow[] = [
  {
    name: 'extensions/v1beta1',
    fate: 'removed',
    since: 'v1.22',
    advice: {
      en: 'Deployments, DaemonSets and ReplicaSets are in apps/v1 since v1.16, Ingresses and NetworkPolicies in networking.k8s.io/v1',
      es: 'los Deployments, DaemonSets y ReplicaSets están en apps/v1 desde la v1.16; los Ingresses y las NetworkPolicies, en networking.k8s.io/v1',
    },
  },
  { name: 'apps/v1beta1', fate: 'removed', since: 'v1.16', advice: { en: 'use apps/v1', es: 'usa apps/v1' } },
  { name: 'apps/v1beta2', fate: 'removed', since: 'v1.16', advice: { en: 'use apps/v1', es: 'usa apps/v1' } },
  { name: 'batch/v2alpha1', fate: 'removed', since: 'v1.21', advice: { en: 'use batch/v1', es: 'usa batch/v1' } },
  { name: 'batch/v1beta1', fate: 'removed', since: 'v1.25', advice: { en: 'use batch/v1', es: 'usa batch/v1' } },
  {
    name: 'autoscaling/v2beta1',
    fate: 'removed',
    since: 'v1.25',
    advice: { en: 'use autoscaling/v2', es: 'usa autoscaling/v2' },
  },
  {
    name: 'autoscaling/v2beta2',
    fate: 'removed',
    since: 'v1.26',
    advice: { en: 'use autoscaling/v2', es: 'usa autoscaling/v2' },
  },
  {
    name: 'policy/v1beta1',
    fate: 'removed',
    since: 'v1.25',
    advice: {
      en: 'PodDisruptionBudgets are in policy/v1, and Pod Security admission replaces PodSecurityPolicies',
      es: 'los PodDisruptionBudgets están en policy/v1, y la admisión Pod Security sustituye a las PodSecurityPolicies',
    },
  },
  {
    name: 'rbac.authorization.k8s.io/v1beta1',
    fate: 'removed',
    since: 'v1.22',
    advice: { en: 'use rbac.authorization.k8s.io/v1', es: 'usa rbac.authorization.k8s.io/v1' },
  },
  {
    name: 'apiextensions.k8s.io/v1beta1',
    fate: 'removed',
    since: 'v1.22',
    advice: { en: 'use apiextensions.k8s.io/v1', es: 'usa apiextensions.k8s.io/v1' },
  },
  {
    name: 'discovery.k8s.io/v1beta1',
    fate: 'removed',
    since: 'v1.25',
    advice: { en: 'use discovery.k8s.io/v1', es: 'usa discovery.k8s.io/v1' },
  },
  {
    name: 'networking.k8s.io/v1beta1',
    fate: 'removed',
    since: 'v1.22',
    advice: {
      en: 'Ingresses and IngressClasses are in networking.k8s.io/v1',
      es: 'los Ingresses y las IngressClasses están en networking.k8s.io/v1',
    },
  },
  {
    name: 'admissionregistration.k8s.io/v1beta1',
    fate: 'removed',
    since: 'v1.22',
    advice: {
      en: 'webhook configurations are in admissionregistration.k8s.io/v1',
      es: 'las configuraciones de webhooks están en admissionregistration.k8s.io/v1',
    },
  },
  {
    name: 'certificates.k8s.io/v1beta1',
    fate: 'removed',
    since: 'v1.22',
    advice: {
      en: 'CertificateSigningRequests are in certificates.k8s.io/v1',
      es: 'las CertificateSigningRequests están en certificates.k8s.io/v1',
    },
  },
  removedVersion('apiregistration.k8s.io/v1beta1', 'v1.22', 'v1'),
  removedVersion('scheduling.k8s.io/v1beta1', 'v1.22', 'v1'),
  removedVersion('events.k8s.io/v1beta1', 'v1.25', 'v1'),
  removedVersion('node.k8s.io/v1beta1', 'v1.25', 'v1'),
  removedVersion('flowcontrol.apiserver.k8s.io/v1beta2', 'v1.29', 'v1'),
  removedVersion('flowcontrol.apiserver.k8s.io/v1beta3', 'v1.32', 'v1'),
  removedVersion('kubescheduler.config.k8s.io/v1beta2', 'v1.28', 'v1'),
  removedVersion('kubescheduler.config.k8s.io/v1beta3', 'v1.29', 'v1'),
  removedVersion('kubeadm.k8s.io/v1beta2', 'v1.27', 'v1beta4'),
  {
    name: 'federation/v1beta1',
    fate: 'abandoned',
    since: '',
    advice: {
      en: 'it never became stable; today several clusters are managed with GitOps, DNS or fleet managers',
      es: 'nunca llegó a estable; hoy se llevan varios clústeres con GitOps, DNS o gestores de flotas',
    },
  },
  {
    name: 'ThirdPartyResource',
    fate: 'removed',
    since: 'v1.8',
    advice: { en: 'use CustomResourceDefinition', es: 'usa CustomResourceDefinition' },
  },
  {
    name: 'InitializerConfiguration',
    fate: 'removed',
    since: 'v1.14',
    advice: { en: 'use mutating admission webhooks', es: 'usa webhooks de admisión que modifican' },
  },
  {
    name: 'PodPreset',
    fate: 'removed',
    since: 'v1.20',
    advice: {
      en: 'use a mutating admission webhook or policy',
      es: 'usa un webhook o una política de admisión que modifique',
    },
  },
  {
    name: 'PodSecurityPolicy',
    fate: 'removed',
    since: 'v1.25',
    advice: {
      en: 'use Pod Security admission, switched on by labels of the namespace (pod-security.kubernetes.io/enforce)',
      es: 'usa la admisión Pod Security, que se activa con etiquetas del namespace (pod-security.kubernetes.io/enforce)',
    },
  },
  {
    name: 'ComponentStatus',
    fate: 'deprecated',
    since: 'v1.19',
    advice: { en: 'ask /livez and /readyz', es: 'pregunta a /livez y /readyz' },
  },
  {
    name: 'Endpoints',
    fate: 'deprecated',
    since: 'v1.33',
    advice: { en: 'read EndpointSlices', es: 'lee los EndpointSlices' },
  },
];

const seccompField = { en: 'use securityContext.seccompProfile', es: 'usa securityContext.seccompProfile' };

/** Annotations that objects may still have; a name that ends in `/` is a prefix. */
export const RETIRED_ANNOTATIONS: readonly RetiredRow[] = [
  {
    name: 'scheduler.alpha.kubernetes.io/affinity',
    fate: 'ignored',
    since: 'v1.6',
    advice: { en: 'use spec.affinity', es: 'usa spec.affinity' },
  },
  {
    name: 'scheduler.alpha.kubernetes.io/tolerations',
    fate: 'ignored',
    since: 'v1.6',
    advice: { en: 'use spec.tolerations', es: 'usa spec.tolerations' },
  },
  {
    name: 'scheduler.alpha.kubernetes.io/taints',
    fate: 'ignored',
    since: 'v1.6',
    advice: { en: 'use spec.taints', es: 'usa spec.taints' },
  },
  {
    name: 'scheduler.alpha.kubernetes.io/name',
    fate: 'ignored',
    since: 'v1.6',
    advice: { en: 'use spec.schedulerName', es: 'usa spec.schedulerName' },
  },
  {
    name: 'service.beta.kubernetes.io/external-traffic',
    fate: 'replaced',
    since: 'v1.7',
    advice: { en: 'use spec.externalTrafficPolicy', es: 'usa spec.externalTrafficPolicy' },
  },
  {
    name: 'net.beta.kubernetes.io/network-policy',
    fate: 'ignored',
    since: 'v1.7',
    advice: { en: 'an empty NetworkPolicy forbids everything', es: 'una NetworkPolicy vacía lo prohíbe todo' },
  },
  {
    name: 'pod.beta.kubernetes.io/init-containers',
    fate: 'ignored',
    since: 'v1.8',
    advice: { en: 'use spec.initContainers', es: 'usa spec.initContainers' },
  },
  {
    name: 'volume.beta.kubernetes.io/storage-class',
    fate: 'deprecated',
    since: 'v1.8',
    advice: { en: 'use spec.storageClassName', es: 'usa spec.storageClassName' },
  },
  {
    name: 'service.alpha.kubernetes.io/tolerate-unready-endpoints',
    fate: 'deprecated',
    since: 'v1.11',
    advice: { en: 'use spec.publishNotReadyAddresses', es: 'usa spec.publishNotReadyAddresses' },
  },
  {
    name: 'security.alpha.kubernetes.io/sysctls',
    fate: 'ignored',
    since: 'v1.11',
    advice: { en: 'use securityContext.sysctls', es: 'usa securityContext.sysctls' },
  },
  {
    name: 'security.alpha.kubernetes.io/unsafe-sysctls',
    fate: 'ignored',
    since: 'v1.11',
    advice: { en: 'use securityContext.sysctls', es: 'usa securityContext.sysctls' },
  },
  {
    name: 'scheduler.alpha.kubernetes.io/critical-pod',
    fate: 'ignored',
    since: 'v1.16',
    advice: { en: 'use spec.priorityClassName', es: 'usa spec.priorityClassName' },
  },
  {
    name: 'kubernetes.io/ingress.class',
    fate: 'deprecated',
    since: 'v1.18',
    advice: { en: 'use spec.ingressClassName', es: 'usa spec.ingressClassName' },
  },
  { name: 'seccomp.security.alpha.kubernetes.io/pod', fate: 'ignored', since: 'v1.27', advice: seccompField },
  { name: 'container.seccomp.security.alpha.kubernetes.io/', fate: 'ignored', since: 'v1.27', advice: seccompField },
  {
    name: 'container.apparmor.security.beta.kubernetes.io/',
    fate: 'deprecated',
    since: 'v1.30',
    advice: { en: 'use securityContext.appArmorProfile', es: 'usa securityContext.appArmorProfile' },
  },
];

const csiDriver = { en: 'use a CSI driver', es: 'usa un driver de CSI' };

/** Fields of objects, with lists left out of the path; in workloads they are below `spec.template`. */
export const RETIRED_FIELDS: readonly RetiredRow[] = [
  {
    name: 'spec.serviceAccount',
    fate: 'replaced',
    since: 'v1.0',
    advice: { en: 'use spec.serviceAccountName', es: 'usa spec.serviceAccountName' },
  },
  {
    name: 'spec.loadBalancerIP',
    fate: 'deprecated',
    since: 'v1.24',
    advice: { en: 'use the annotation of your load balancer', es: 'usa la anotación de tu balanceador' },
  },
  {
    name: 'spec.externalIPs',
    fate: 'deprecated',
    since: 'v1.36',
    advice: {
      en: 'use a Service of type LoadBalancer or the Gateway API',
      es: 'usa un Service de tipo LoadBalancer o la Gateway API',
    },
  },
  {
    name: 'spec.volumes.gitRepo',
    fate: 'removed',
    since: 'v1.33',
    advice: { en: 'clone the repository in an init container', es: 'clona el repositorio en un init container' },
  },
  { name: 'spec.volumes.flexVolume', fate: 'deprecated', since: 'v1.23', advice: csiDriver },
  { name: 'spec.volumes.glusterfs', fate: 'removed', since: 'v1.26', advice: csiDriver },
  { name: 'spec.volumes.cephfs', fate: 'removed', since: 'v1.31', advice: csiDriver },
  { name: 'spec.volumes.rbd', fate: 'removed', since: 'v1.31', advice: csiDriver },
];
