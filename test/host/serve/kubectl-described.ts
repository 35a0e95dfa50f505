/** Objects with rarely used fields, and commands that print them, for the real kubectl and ours. */
const waiting = 'spec: {restartPolicy: Never, schedulingGates: [{name: wait}], containers: [{name: c, image: nginx}]}';

export const RICH_OBJECTS = `apiVersion: v1
kind: Namespace
metadata: {name: rich, annotations: {lines: "a\\nb", long: ${'x'.repeat(150)}}}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: rich}
imagePullSecrets: [{name: lost}, {name: rich}]
---
apiVersion: v1
kind: Secret
metadata: {name: rich}
stringData: {a: b}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: rich}
data: {a: "", b: "x\\ny"}
binaryData: {c: AAEC}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: rich, namespace: rich}
spec: {scopes: [NotTerminating, BestEffort], hard: {pods: 3}}
---
apiVersion: v1
kind: LimitRange
metadata: {name: rich, namespace: rich}
spec: {limits: [{type: Container, max: {cpu: 2}, min: {cpu: 100m}}]}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: rich}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: lost}
  maxReplicas: 3
  behavior: {scaleDown: {stabilizationWindowSeconds: 60, policies: [{type: Pods, value: 1, periodSeconds: 30}]}}
  metrics:
  - {type: Resource, resource: {name: memory, target: {type: AverageValue, averageValue: 1Mi}}}
  - {type: ContainerResource, containerResource: {name: cpu, container: c, target: {type: Utilization, averageUtilization: 50}}}
  - {type: Pods, pods: {metric: {name: a}, target: {type: AverageValue, averageValue: 1}}}
  - {type: Object, object: {metric: {name: b}, describedObject: {kind: Service, name: a}, target: {type: Value, value: 2}}}
  - {type: External, external: {metric: {name: c}, target: {type: AverageValue, averageValue: 3}}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: rich}
spec:
  maxUnavailable: 10%
  selector:
    matchExpressions:
    - {key: d, operator: In, values: [z, a]}
    - {key: c, operator: NotIn, values: [a]}
    - {key: b, operator: Exists}
    - {key: a, operator: DoesNotExist}
---
apiVersion: v1
kind: Service
metadata: {name: rich}
spec:
  type: LoadBalancer
  loadBalancerClass: e.com/none
  loadBalancerIP: 192.0.2.1
  loadBalancerSourceRanges: [192.0.2.0/24]
  externalIPs: [192.0.2.2]
  externalTrafficPolicy: Local
  healthCheckNodePort: 30001
  trafficDistribution: PreferSameZone
  ports: [{name: a, port: 80, nodePort: 30002}, {name: b, port: 81, nodePort: 30003}]
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: rich, labels: {kubernetes.io/service-name: rich}}
addressType: IPv4
ports: [{name: a, port: 80}]
endpoints: [{addresses: [10.0.0.1]}, {addresses: [10.0.0.2]}, {addresses: [10.0.0.3]}, {addresses: [10.0.0.4]}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: rich}
spec: {podSelector: {matchLabels: {a: none}}, ingress: [{ports: [{port: 80, endPort: 90}]}]}
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: rich}
provisioner: e.com
volumeBindingMode: WaitForFirstConsumer
allowVolumeExpansion: true
mountOptions: [ro, soft]
allowedTopologies: [{matchLabelExpressions: [{key: a, values: [b, c]}, {key: d, values: [e]}]}]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: rich}
spec:
  storageClassName: rich
  accessModes: [ReadWriteOncePod]
  resources: {requests: {storage: 1Gi}}
  dataSource: {kind: PersistentVolumeClaim, name: other}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: rich}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadOnlyMany, ReadWriteOnce]
  iscsi: {targetPortal: a, iqn: "iqn.2001-04.com.example:a", lun: 0, secretRef: {name: a, namespace: b}}
---
apiVersion: v1
kind: Pod
metadata: {name: rich}
spec:
  schedulingGates: [{name: wait}]
  readinessGates: [{conditionType: e.com/a}]
  resources: {limits: {cpu: 1}}
  securityContext: {seccompProfile: {type: Localhost, localhostProfile: a}}
  tolerations: [{operator: Exists}, {key: a, value: b}]
  containers:
  - name: c
    image: nginx
    ports: [{containerPort: 80, name: web}, {containerPort: 81, hostPort: 81}]
    securityContext: {seccompProfile: {type: Localhost, localhostProfile: b}}
    livenessProbe: {httpGet: {host: "::1", port: 80}}
    readinessProbe: {grpc: {port: 81, service: a}}
    volumeMounts: [{name: a, mountPath: /a, subPath: b}]
    volumeDevices: [{name: b, devicePath: /dev/b}]
  volumes:
  - {name: a, projected: {sources: [{secret: {name: rich, optional: true}}]}}
  - {name: b, persistentVolumeClaim: {claimName: rich}}
  - {name: c, iscsi: {targetPortal: a, iqn: "iqn.2001-04.com.example:a", lun: 0, secretRef: {name: a}}}
---
apiVersion: batch/v1
kind: Job
metadata: {name: rich}
spec:
  managedBy: e.com/none
  completionMode: Indexed
  completions: 3
  activeDeadlineSeconds: 90
  ttlSecondsAfterFinished: 5
  template: {${waiting}}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: rich}
spec:
  schedule: "@daily"
  suspend: true
  jobTemplate: {spec: {activeDeadlineSeconds: 90, template: {${waiting}}}}
`;

export const PRINTING_COMMANDS: readonly string[] = `
= create -f rich.yaml
= patch svc rich --subresource=status -p '{"status":{"loadBalancer":{"ingress":[{"ip":"192.0.2.3"},{"hostname":"a.example"}]}}}'
= patch job rich --subresource=status -p '{"status":{"completedIndexes":"0,2","succeeded":2,"ready":0}}'
= wait -n rich quota/rich --for=jsonpath={.status.used.pods}=0
= wait hpa/rich --for=condition=AbleToScale=False
describe ns rich
describe quota rich -n rich
describe sa,secret,cm,pdb rich --show-events=false
describe hpa rich --show-events=false
describe svc,netpol rich --show-events=false
describe sc,pvc,pv rich --show-events=false
describe pod rich --show-events=false
describe job,cronjob rich --show-events=false
get hpa,svc,pvc,pv,job,cronjob rich -o wide
get pdb,cm rich --server-print=false
get cm rich --server-print=false --sort-by=.metadata.name
get ns --chunk-size=2
get ns --chunk-size=2 -o name
get sa,cm -n rich --sort-by=.metadata.name
get pods -l a=nope --sort-by=.metadata.name -o name
get cm rich --template={{.metadata.name}}
create deploy a --image=nginx --port=80 --dry-run=client -o kyaml
api-resources --api-group=batch -o wide
set env deploy/web --from=secret/rich
set env deploy/web --list --resolve
`
  .trim()
  .split('\n');
