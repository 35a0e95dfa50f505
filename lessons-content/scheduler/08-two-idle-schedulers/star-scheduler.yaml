apiVersion: v1
kind: ServiceAccount
metadata: { name: star-scheduler, namespace: kube-system }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: star-scheduler }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: system:kube-scheduler }
subjects: [{ kind: ServiceAccount, name: star-scheduler, namespace: kube-system }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: star-scheduler-volumes }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: system:volume-scheduler }
subjects: [{ kind: ServiceAccount, name: star-scheduler, namespace: kube-system }]
---
apiVersion: v1
kind: ConfigMap
metadata: { name: star-scheduler, namespace: kube-system }
data:
  config.yaml: |
    apiVersion: kubescheduler.config.k8s.io/v1
    kind: KubeSchedulerConfiguration
    profiles:
      - schedulerName: star-scheduler
    leaderElection:
      leaderElect: true
      resourceNamespace: kube-system
      resourceName: star-scheduler
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: star-scheduler, namespace: kube-system }
spec:
  replicas: 2
  selector: { matchLabels: { app: star-scheduler } }
  template:
    metadata: { labels: { app: star-scheduler } }
    spec:
      serviceAccountName: star-scheduler
      terminationGracePeriodSeconds: 1
      volumes: [{ name: config, configMap: { name: star-scheduler } }]
      containers:
        - name: scheduler
          image: registry.k8s.io/kube-scheduler:v1.37.3
          command: [kube-scheduler, --config=/etc/scheduler/config.yaml]
          volumeMounts: [{ name: config, mountPath: /etc/scheduler }]
