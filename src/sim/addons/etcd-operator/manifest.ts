/** Example manifests of etcd-operator on the laptop. */

const OPERATOR = `# etcd-operator: one object describes an etcd cluster, and a program keeps it as described.
# kubectl apply -f operator.yaml; kubectl apply -f cluster.yaml
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: etcdclusters.etcd.database.coreos.com}
spec:
  group: etcd.database.coreos.com
  names: {kind: EtcdCluster, plural: etcdclusters, singular: etcdcluster, shortNames: [etcd]}
  scope: Namespaced
  versions:
  - name: v1beta2
    served: true
    storage: true
    additionalPrinterColumns:
    - {name: Size, type: integer, jsonPath: .spec.size}
    - {name: Members, type: integer, jsonPath: .status.size}
    - {name: Version, type: string, jsonPath: .status.currentVersion}
    - {name: Phase, type: string, jsonPath: .status.phase}
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
    schema:
      openAPIV3Schema:
        type: object
        required: [spec]
        properties:
          spec:
            type: object
            required: [size]
            properties:
              size: {type: integer, minimum: 1, maximum: 7, description: How many members.}
              version: {type: string, description: "Of etcd: 3.6.8"}
              repository: {type: string, description: "Of the image; quay.io/coreos/etcd when absent."}
              paused: {type: boolean, description: The operator looks away.}
              TLS: {type: object, x-kubernetes-preserve-unknown-fields: true, description: Not simulated.}
              pod: {type: object, x-kubernetes-preserve-unknown-fields: true, description: How members' pods are made.}
          status: {type: object, x-kubernetes-preserve-unknown-fields: true}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: etcdbackups.etcd.database.coreos.com}
spec:
  group: etcd.database.coreos.com
  names: {kind: EtcdBackup, plural: etcdbackups, singular: etcdbackup}
  scope: Namespaced
  versions:
  - name: v1beta2
    served: true
    storage: true
    additionalPrinterColumns:
    - {name: Succeeded, type: boolean, jsonPath: .status.succeeded}
    - {name: Revision, type: integer, jsonPath: .status.etcdRevision}
    - {name: Reason, type: string, jsonPath: .status.reason}
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec: {type: object, x-kubernetes-preserve-unknown-fields: true}
          status: {type: object, x-kubernetes-preserve-unknown-fields: true}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: etcdrestores.etcd.database.coreos.com}
spec:
  group: etcd.database.coreos.com
  names: {kind: EtcdRestore, plural: etcdrestores, singular: etcdrestore}
  scope: Namespaced
  versions:
  - name: v1beta2
    served: true
    storage: true
    additionalPrinterColumns:
    - {name: Succeeded, type: boolean, jsonPath: .status.succeeded}
    - {name: Reason, type: string, jsonPath: .status.reason}
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec: {type: object, x-kubernetes-preserve-unknown-fields: true}
          status: {type: object, x-kubernetes-preserve-unknown-fields: true}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: etcd-operator}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: etcd-operator}
rules:
- {apiGroups: [etcd.database.coreos.com], resources: [etcdclusters, etcdbackups, etcdrestores], verbs: ["*"]}
- {apiGroups: [""], resources: [pods, services, events], verbs: ["*"]}
- {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get, create, update]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: etcd-operator}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: etcd-operator}
subjects: [{kind: ServiceAccount, name: etcd-operator}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: etcd-operator}
spec:
  replicas: 1
  selector: {matchLabels: {name: etcd-operator}}
  template:
    metadata: {labels: {name: etcd-operator}}
    spec:
      serviceAccountName: etcd-operator
      containers:
      - name: etcd-operator
        image: quay.io/coreos/etcd-operator:v0.9.4
        command: [etcd-operator]
        env: &env
        - {name: MY_POD_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
        - {name: MY_POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
      - name: etcd-backup-operator
        image: quay.io/coreos/etcd-operator:v0.9.4
        command: [etcd-backup-operator]
        env: *env
        volumeMounts: &backups [{name: backups, mountPath: /var/etcd-backup}]
      - name: etcd-restore-operator
        image: quay.io/coreos/etcd-operator:v0.9.4
        command: [etcd-restore-operator]
        env: *env
        volumeMounts: *backups
      # Backups lie on the disk of the node on which this pod runs.
      volumes: [{name: backups, hostPath: {path: /var/etcd-backup, type: DirectoryOrCreate}}]
---
# New members of a restored cluster fetch their backup here.
apiVersion: v1
kind: Service
metadata: {name: etcd-restore-operator}
spec: {selector: {name: etcd-operator}, ports: [{port: 19999}]}
`;

const CLUSTER = `# Ask it from a control plane: ssh cp-1 etcdctl member list
#   --endpoints=http://$(kubectl get service db-client -o jsonpath={.spec.clusterIP}):2379
apiVersion: etcd.database.coreos.com/v1beta2
kind: EtcdCluster
metadata: {name: db}
spec:
  size: 3
  version: 3.5.24
`;

const BACKUP = `apiVersion: etcd.database.coreos.com/v1beta2
kind: EtcdBackup
metadata: {name: db-backup}
spec:
  etcdEndpoints: ["http://db-client:2379"]
  storageType: Directory
  directory: {path: db.backup}
  # Again and again instead of once: backupPolicy: {backupIntervalInSecond: 60, maxBackups: 5}
`;

const RESTORE = `# The cluster is deleted and made anew from its backup. Both bear the same name.
apiVersion: etcd.database.coreos.com/v1beta2
kind: EtcdRestore
metadata: {name: db}
spec:
  etcdCluster: {name: db}
  backupStorageType: Directory
  directory: {path: db.backup}
`;

const DIRECTORY = '/usr/share/doc/etcd-operator/examples';

/** Path → content. */
export const ETCD_OPERATOR_EXAMPLES: Readonly<Record<string, string>> = {
  [`${DIRECTORY}/operator.yaml`]: OPERATOR,
  [`${DIRECTORY}/cluster.yaml`]: CLUSTER,
  [`${DIRECTORY}/backup.yaml`]: BACKUP,
  [`${DIRECTORY}/restore.yaml`]: RESTORE,
};
