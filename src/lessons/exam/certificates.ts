/** CNCF certifications that lessons prepare for: the domains, weights and competences of their curricula. */

export const CERTIFICATES = ['CKA', 'CKAD', 'CKS', 'KCNA'] as const;
export type Certificate = (typeof CERTIFICATES)[number];

export interface Domain {
  readonly name: string;
  /** Share of the exam in per cent. */
  readonly weight: number;
  /** Word that a lesson uses for a competence (`CKA/ingress`) → what the curriculum asks for. */
  readonly competences: Readonly<Record<string, string>>;
  /** Words for the whole domain, which lesson packs may use instead. The first is its name in `exam --domain`. */
  readonly words: readonly [string, ...string[]];
}

export const curricula: Readonly<Record<Certificate, readonly Domain[]>> = {
  CKA: [
    {
      name: 'Cluster Architecture, Installation & Configuration',
      weight: 25,
      competences: {
        rbac: 'role based access control',
        infrastructure: 'prepare machines for a cluster',
        kubeadm: 'create and manage clusters with kubeadm',
        'life-cycle': 'manage the life cycle of clusters',
        'high-availability': 'a highly available control plane',
        'helm-kustomize': 'install components with Helm and Kustomize',
        'extension-interfaces': 'extension interfaces: CNI, CSI, CRI',
        operators: 'custom resources and operators',
      },
      words: ['architecture', 'cluster-architecture', 'cluster-maintenance', 'security', 'install', 'upgrade'],
    },
    {
      name: 'Workloads & Scheduling',
      weight: 15,
      competences: {
        rollouts: 'rolling updates and rollbacks',
        configuration: 'ConfigMaps and Secrets',
        autoscaling: 'workload autoscaling',
        'self-healing': 'robust, self-healing deployments',
        'pod-placement': 'admission and scheduling of pods',
      },
      words: ['workloads', 'scheduling', 'deployments', 'resources'],
    },
    {
      name: 'Services & Networking',
      weight: 20,
      competences: {
        'pod-connectivity': 'connectivity between pods',
        'network-policies': 'network policies',
        'service-types': 'Service types and endpoints',
        'gateway-api': 'Gateway API',
        ingress: 'Ingress controllers and resources',
        coredns: 'CoreDNS',
      },
      words: ['services', 'networking', 'network', 'dns'],
    },
    {
      name: 'Storage',
      weight: 10,
      competences: {
        'storage-classes': 'storage classes and dynamic provisioning',
        'volume-types': 'volume types, access modes, reclaim policies',
        'volume-claims': 'persistent volumes and claims',
      },
      words: ['storage', 'volumes'],
    },
    {
      name: 'Troubleshooting',
      weight: 30,
      competences: {
        'clusters-and-nodes': 'clusters and nodes',
        components: 'cluster components',
        'resource-usage': 'resource usage of clusters and applications',
        'container-output': 'output streams of containers',
        'services-and-networking': 'Services and networking',
      },
      words: ['troubleshooting', 'logging', 'monitoring'],
    },
  ],
  CKAD: [
    {
      name: 'Application Design and Build',
      weight: 20,
      competences: {
        images: 'container images',
        'workload-types': 'the right kind of workload',
        'multi-container-pods': 'several containers in a pod',
        volumes: 'persistent and ephemeral volumes',
      },
      words: ['design', 'build', 'workloads', 'jobs'],
    },
    {
      name: 'Application Deployment',
      weight: 20,
      competences: {
        'blue-green-canary': 'blue/green and canary deployments',
        'rolling-updates': 'rolling updates',
        helm: 'Helm',
        kustomize: 'Kustomize',
      },
      words: ['deployment', 'deployments', 'rollouts'],
    },
    {
      name: 'Application Observability and Maintenance',
      weight: 15,
      competences: {
        'api-deprecations': 'API deprecations',
        probes: 'probes and health checks',
        'cli-monitoring': 'monitor applications with built-in tools',
        'container-logs': 'container logs',
        debugging: 'debugging',
      },
      words: ['observability', 'maintenance', 'troubleshooting'],
    },
    {
      name: 'Application Environment, Configuration and Security',
      weight: 25,
      competences: {
        'custom-resources': 'custom resources and operators',
        'access-control': 'authentication, authorization, admission control',
        quotas: 'quotas and limit ranges',
        'resource-requirements': 'requests and limits',
        configmaps: 'ConfigMaps',
        secrets: 'Secrets',
        'service-accounts': 'ServiceAccounts',
        'security-contexts': 'security contexts and capabilities',
      },
      words: ['environment', 'configuration', 'config', 'security', 'resources', 'rbac'],
    },
    {
      name: 'Services and Networking',
      weight: 20,
      competences: {
        'network-policies': 'network policies',
        services: 'access to applications through Services',
        ingress: 'Ingress rules',
      },
      words: ['networking', 'network'],
    },
  ],
  CKS: [
    {
      name: 'Cluster Setup',
      weight: 15,
      competences: {
        'network-policies': 'network policies',
        'cis-benchmark': 'CIS benchmark of the components',
        'ingress-tls': 'Ingress with TLS',
        'node-metadata': 'node metadata and endpoints',
        'verified-binaries': 'verified platform binaries',
      },
      words: ['cluster-setup'],
    },
    {
      name: 'Cluster Hardening',
      weight: 15,
      competences: {
        rbac: 'role based access control',
        'service-accounts': 'ServiceAccounts with few rights',
        'api-access': 'restricted access to the Kubernetes API',
        upgrades: 'upgrades',
      },
      words: ['cluster-hardening'],
    },
    {
      name: 'System Hardening',
      weight: 10,
      competences: {
        'host-footprint': 'a small host operating system',
        'least-privilege': 'least privilege',
        'external-access': 'little access from outside',
        'apparmor-seccomp': 'AppArmor and seccomp',
      },
      words: ['system-hardening'],
    },
    {
      name: 'Minimize Microservice Vulnerabilities',
      weight: 20,
      competences: {
        'pod-security-standards': 'pod security standards',
        secrets: 'Secrets',
        isolation: 'isolation of workloads',
        'pod-encryption': 'encryption between pods',
      },
      words: ['microservices'],
    },
    {
      name: 'Supply Chain Security',
      weight: 20,
      competences: {
        'small-images': 'small base images',
        sbom: 'SBOM, pipelines, artifact repositories',
        registries: 'permitted registries, signed images',
        'static-analysis': 'static analysis of manifests and images',
      },
      words: ['supply-chain'],
    },
    {
      name: 'Monitoring, Logging and Runtime Security',
      weight: 20,
      competences: {
        behavior: 'detect malicious behavior',
        threats: 'detect threats in infrastructure, apps, networks',
        'attack-phases': 'phases of an attack',
        'immutable-containers': 'immutable containers',
        'audit-logs': 'audit logs',
      },
      words: ['runtime-security'],
    },
  ],
  KCNA: [
    {
      name: 'Kubernetes Fundamentals',
      weight: 44,
      competences: {
        'core-concepts': 'core concepts',
        administration: 'administration',
        scheduling: 'scheduling',
        containers: 'containers',
      },
      words: ['fundamentals', 'kubernetes', 'architecture'],
    },
    {
      name: 'Container Orchestration',
      weight: 28,
      competences: {
        networking: 'networking',
        security: 'security',
        troubleshooting: 'troubleshooting',
        storage: 'storage',
      },
      words: ['orchestration'],
    },
    {
      name: 'Cloud Native Application Delivery',
      weight: 16,
      competences: { delivery: 'application delivery', debugging: 'debugging' },
      words: ['deployments'],
    },
    {
      name: 'Cloud Native Architecture',
      weight: 12,
      competences: {
        observability: 'observability',
        ecosystem: 'ecosystem and principles',
        community: 'community and collaboration',
      },
      words: ['cloud-native', 'autoscaling'],
    },
  ],
};

/** @param word  one of the domain's words, or its whole name */
export function domainNamed(word: string, certificate: Certificate): Domain | undefined {
  const wanted = word.toLowerCase();
  return curricula[certificate].find(({ name, words }) => words.includes(wanted) || name.toLowerCase() === wanted);
}

/** @returns how many competences of a certificate these lessons practise */
export function coverage(
  lessons: readonly { readonly certs: readonly string[] }[],
  certificate: Certificate,
): { readonly covered: number; readonly all: number } {
  const practised = new Set(lessons.flatMap(({ certs }) => certs));
  const all = curricula[certificate].flatMap(({ competences }) => Object.keys(competences));
  return { covered: all.filter((word) => practised.has(`${certificate}/${word}`)).length, all: all.length };
}

/**
 * @param certs  of a lesson: `CKA/ingress`
 * @returns the first matching domain of this certificate, with its position in the curriculum
 */
export function domainOf(
  certs: readonly string[],
  certificate: Certificate,
): { readonly name: string; readonly order: number } | undefined {
  for (const cert of certs) {
    const [name, word = ''] = cert.split('/');
    if (name !== certificate) continue;
    const domains = curricula[certificate];
    const order = domains.findIndex(({ competences, words }) => word in competences || words.includes(word));
    return { name: domains[order]?.name ?? word, order: order < 0 ? domains.length : order };
  }
  return undefined;
}
