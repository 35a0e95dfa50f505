# The valid objects that the comparison changes, at least one of each kind. The test adds the namespace, and the name if there is none.
# An object is stored before the next one is tried. Its `status` is written through the subresource.
- {apiVersion: v1, kind: ServiceAccount, metadata: {name: robot}, secrets: [{name: key}], imagePullSecrets: [{name: registry}], automountServiceAccountToken: false}
- apiVersion: v1
  kind: ConfigMap
  metadata:
    labels: {app: web, example.com/tier: front}
    annotations: {note: any text}
    finalizers: [example.com/keep]
    ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: '1', controller: true}]
  data: {colour: blue, app.conf: a=1}
  binaryData: {logo: AAEC}
- {apiVersion: v1, kind: ConfigMap, metadata: {name: frozen}, immutable: true, data: {a: b}}
- {apiVersion: v1, kind: Secret, type: kubernetes.io/basic-auth, data: {username: YW5h}, stringData: {password: x}}
- {apiVersion: v1, kind: Secret, metadata: {name: tls}, type: kubernetes.io/tls, immutable: true, data: {tls.crt: YQ==, tls.key: Yg==}}
- {apiVersion: v1, kind: Secret, metadata: {name: registry}, type: kubernetes.io/dockerconfigjson, data: {.dockerconfigjson: e30=}}
- {apiVersion: v1, kind: Namespace, metadata: {labels: {pod-security.kubernetes.io/enforce: baseline}}, spec: {finalizers: [kubernetes, example.com/keep]}, status: {phase: Active, conditions: [{type: NamespaceContentRemaining, status: 'False', lastTransitionTime: &time '2020-01-01T00:00:00Z'}]}}
- apiVersion: v1
  kind: Node
  spec: {podCIDR: 10.244.9.0/24, podCIDRs: [10.244.9.0/24], providerID: 'cloud://1', taints: [{key: gpu, value: 'yes', effect: NoSchedule}]}
  status:
    capacity: {cpu: '4', memory: 8Gi, pods: '110'}
    allocatable: {cpu: '4', memory: 7Gi, pods: '110'}
    addresses: [{type: InternalIP, address: 192.0.2.9}, {type: Hostname, address: base}]
    conditions: [{type: Ready, status: 'True', lastHeartbeatTime: *time, lastTransitionTime: *time}]
    images: [{names: [nginx], sizeBytes: 1000}]
- apiVersion: v1
  kind: Pod
  metadata: {name: containers, labels: {app: web}}
  spec:
    serviceAccountName: robot
    restartPolicy: OnFailure
    initContainers:
      - {name: setup, image: busybox:1.36, command: [sh, -c, 'true']}
      - {name: sidecar, image: envoy:1, restartPolicy: Always, startupProbe: {grpc: {port: 9000}}, resources: {requests: {cpu: 50m}}}
    containers:
      - name: web
        image: nginx:1.27
        ports: [{name: http, containerPort: 80, hostPort: 8080}, {name: dns, containerPort: 53, protocol: UDP}]
        env:
          - {name: PLAIN, value: x}
          - {name: NODE, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
          - {name: LIMIT, valueFrom: {resourceFieldRef: {resource: limits.memory, divisor: 1Mi}}}
          - {name: COLOUR, valueFrom: {configMapKeyRef: {name: base, key: colour}}}
          - {name: PASSWORD, valueFrom: {secretKeyRef: {name: base, key: password}}}
        envFrom: [{prefix: APP_, configMapRef: {name: base}}, {secretRef: {name: base}}]
        resources: {requests: {cpu: 100m, memory: 64Mi}, limits: {cpu: 200m, memory: 128Mi, example.com/gpu: '1'}}
        resizePolicy: [{resourceName: memory, restartPolicy: RestartContainer}]
        livenessProbe: {httpGet: {path: /, port: http, httpHeaders: [{name: X-Probe, value: '1'}]}}
        readinessProbe: {tcpSocket: {port: 80}, successThreshold: 2}
        lifecycle: {postStart: {exec: {command: ['true']}}, preStop: {sleep: {seconds: 5}}}
        securityContext: {runAsUser: 1000, allowPrivilegeEscalation: false, capabilities: {add: [NET_ADMIN], drop: [ALL]}, seccompProfile: {type: Localhost, localhostProfile: web.json}}
      - {name: job, image: busybox, restartPolicy: Never, restartPolicyRules: [{action: Restart, exitCodes: {operator: In, values: [42]}}]}
  status: {phase: Pending, qosClass: Burstable, nominatedNodeName: base}
- apiVersion: v1
  kind: Pod
  metadata: {name: placed, labels: {app: web}}
  spec:
    serviceAccountName: robot
    containers: [{name: web, image: nginx, resources: {requests: {cpu: 100m}, claims: [{name: gpu}]}}]
    resources: {requests: {cpu: 500m}, limits: {cpu: '1', memory: 1Gi}}
    resourceClaims: [{name: gpu, resourceClaimTemplateName: base}]
    schedulingGates: [{name: example.com/wait}]
    readinessGates: [{conditionType: example.com/ready}]
    nodeSelector: {disk: ssd}
    tolerations: [{key: gpu, operator: Equal, value: 'yes', effect: NoExecute, tolerationSeconds: 10}]
    affinity:
      nodeAffinity:
        requiredDuringSchedulingIgnoredDuringExecution: &nodes {nodeSelectorTerms: [{matchExpressions: [{key: zone, operator: In, values: [a]}], matchFields: [{key: metadata.name, operator: In, values: [base]}]}]}
        preferredDuringSchedulingIgnoredDuringExecution: [{weight: 10, preference: {matchExpressions: [{key: cores, operator: Gt, values: ['4']}]}}]
      podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: zone, labelSelector: {matchLabels: {role: db}}, namespaces: [data], mismatchLabelKeys: [tenant]}]}
      podAntiAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, podAffinityTerm: {topologyKey: zone, labelSelector: {matchLabels: {role: web}}}}]}
    topologySpreadConstraints: [{maxSkew: 1, minDomains: 2, topologyKey: zone, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {role: web}}, matchLabelKeys: [version]}]
- apiVersion: v1
  kind: Pod
  metadata: {name: volumes}
  spec:
    serviceAccountName: robot
    containers:
      - name: web
        image: nginx
        volumeMounts: [{name: scratch, mountPath: /tmp, subPath: a}, {name: host, mountPath: /host, readOnly: true, recursiveReadOnly: Enabled}]
        volumeDevices: [{name: claim, devicePath: /dev/xvda}]
        env: [{name: FILE, valueFrom: {fileKeyRef: {volumeName: scratch, path: env, key: A}}}]
    volumes:
      - {name: scratch, emptyDir: {medium: Memory, sizeLimit: 1Gi}}
      - {name: host, hostPath: {path: /var/log, type: Directory}}
      - {name: claim, persistentVolumeClaim: {claimName: base}}
      - {name: config, configMap: {name: base, items: [{key: colour, path: colour, mode: 256}]}}
      - {name: secret, secret: {secretName: base}}
      - {name: facts, downwardAPI: {items: [{path: labels, fieldRef: {fieldPath: metadata.labels}}, {path: cpu, resourceFieldRef: {containerName: web, resource: limits.cpu}}]}}
      - {name: all, projected: {sources: [{serviceAccountToken: {path: token, expirationSeconds: 600}}, {configMap: {name: base, items: [{key: colour, path: colour}]}}, {secret: {name: base}}]}}
      - {name: own, ephemeral: {volumeClaimTemplate: {spec: &claim {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}}}
      - {name: share, nfs: {server: files.example.com, path: /exports}}
      - {name: driver, csi: {driver: disks.example.com, nodePublishSecretRef: {name: base}}}
      - {name: model, image: {reference: model:1}}
- apiVersion: v1
  kind: Pod
  metadata: {name: running}
  spec:
    serviceAccountName: robot
    nodeName: base
    activeDeadlineSeconds: 600
    hostname: web
    subdomain: pods
    os: {name: linux}
    dnsPolicy: None
    dnsConfig: {nameservers: [192.0.2.53], searches: [example.com], options: [{name: ndots, value: '2'}]}
    hostAliases: [{ip: 192.0.2.1, hostnames: [db.example.com]}]
    securityContext: {runAsNonRoot: true, fsGroup: 2000, supplementalGroups: [3000], sysctls: [{name: net.core.somaxconn, value: '1024'}], appArmorProfile: {type: RuntimeDefault}}
    containers: [{name: web, image: nginx, resources: {limits: {cpu: 100m, memory: 64Mi}}}]
    ephemeralContainers: [{name: debug, image: busybox, targetContainerName: web}]
  status:
    phase: Running
    qosClass: Guaranteed
    podIP: 10.244.9.2
    podIPs: [{ip: 10.244.9.2}]
    hostIP: 192.0.2.9
    hostIPs: [{ip: 192.0.2.9}]
    conditions: [{type: Ready, status: 'True', lastTransitionTime: *time}]
    containerStatuses: [{name: web, image: nginx, imageID: '', ready: true, restartCount: 0, state: {running: {startedAt: *time}}, resources: {limits: {cpu: 100m}}, user: {linux: {uid: 1, gid: 1}}}]
- apiVersion: v1
  kind: Pod
  metadata: {name: finished}
  spec: {serviceAccountName: robot, nodeName: base, hostNetwork: true, restartPolicy: Never, containers: [{name: job, image: busybox, ports: [{containerPort: 80}]}]}
  status: {phase: Succeeded, qosClass: BestEffort, containerStatuses: [{name: job, image: busybox, imageID: '', ready: false, restartCount: 0, state: {terminated: {exitCode: 0}}}]}
- {apiVersion: v1, kind: Binding, metadata: {name: volumes}, target: {kind: Node, name: base}}
- {apiVersion: v1, kind: PodTemplate, template: &template {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: nginx}]}}}
- {apiVersion: v1, kind: ReplicationController, spec: {replicas: 2, selector: {app: web}, template: *template}, status: &replicas {replicas: 2, readyReplicas: 2, availableReplicas: 1, observedGeneration: 1}}
- {apiVersion: apps/v1, kind: ReplicaSet, spec: {replicas: 2, selector: &web {matchLabels: {app: web}}, template: *template}, status: *replicas}
- apiVersion: apps/v1
  kind: Deployment
  spec: {replicas: 2, minReadySeconds: 5, selector: {matchExpressions: [{key: app, operator: In, values: [web]}]}, strategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0%}}, template: *template}
  status: {replicas: 2, updatedReplicas: 2, readyReplicas: 2, availableReplicas: 1, collisionCount: 1, conditions: [{type: Available, status: 'True'}]}
- apiVersion: apps/v1
  kind: StatefulSet
  spec: {serviceName: web, selector: *web, template: *template, ordinals: {start: 1}, updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 1}}, volumeClaimTemplates: [{metadata: {name: data}, spec: *claim}]}
  status: {replicas: 2, readyReplicas: 2, currentReplicas: 1, availableReplicas: 1, collisionCount: 1}
- {apiVersion: apps/v1, kind: DaemonSet, spec: {selector: *web, template: *template}, status: {currentNumberScheduled: 1, desiredNumberScheduled: 1, numberMisscheduled: 0, numberReady: 1, collisionCount: 1}}
- {apiVersion: apps/v1, kind: ControllerRevision, revision: 1, data: {spec: {a: 1}}}
- apiVersion: batch/v1
  kind: Job
  spec:
    completionMode: Indexed
    completions: 4
    parallelism: 2
    backoffLimitPerIndex: 1
    maxFailedIndexes: 2
    successPolicy: {rules: [{succeededIndexes: 0-2, succeededCount: 2}]}
    podFailurePolicy: {rules: [{action: FailIndex, onExitCodes: {containerName: job, operator: In, values: [1, 2]}}, {action: Ignore, onPodConditions: [{type: DisruptionTarget}]}]}
    template: &once {metadata: {labels: {app: web}}, spec: {restartPolicy: Never, containers: [{name: job, image: busybox}]}}
  status: {startTime: *time, active: 2, ready: 1, succeeded: 1, completedIndexes: '0', failedIndexes: '', uncountedTerminatedPods: {succeeded: ['1']}}
- {apiVersion: batch/v1, kind: Job, metadata: {name: suspended}, spec: {suspend: true, manualSelector: true, selector: *web, managedBy: example.com/queue, template: *once}}
- apiVersion: batch/v1
  kind: Job
  metadata: {name: complete}
  spec: {template: *once}
  status: {startTime: *time, completionTime: *time, succeeded: 1, conditions: [{type: SuccessCriteriaMet, status: 'True'}, {type: Complete, status: 'True'}]}
- {apiVersion: batch/v1, kind: CronJob, spec: {schedule: '*/5 * * * *', timeZone: Etc/UTC, jobTemplate: {spec: {template: *once}}}, status: {lastScheduleTime: *time, active: [{kind: Job, name: base}]}}
- apiVersion: autoscaling/v2
  kind: HorizontalPodAutoscaler
  spec:
    scaleTargetRef: &target {apiVersion: apps/v1, kind: Deployment, name: base}
    maxReplicas: 5
    metrics:
      - {type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 50}}}
      - {type: ContainerResource, containerResource: {name: memory, container: web, target: &average {type: AverageValue, averageValue: '10'}}}
      - {type: Pods, pods: {metric: {name: requests}, target: *average}}
      - {type: Object, object: {describedObject: *target, metric: {name: hits}, target: {type: Value, value: '10'}}}
      - {type: External, external: {metric: {name: queue, selector: *web}, target: *average}}
    behavior: {scaleDown: {stabilizationWindowSeconds: 60, policies: [{type: Pods, value: 1, periodSeconds: 60}]}}
  status: {currentReplicas: 1, desiredReplicas: 2}
- {apiVersion: autoscaling/v1, kind: HorizontalPodAutoscaler, metadata: {name: first}, spec: {scaleTargetRef: *target, maxReplicas: 5, targetCPUUtilizationPercentage: 50}, status: {currentReplicas: 1, desiredReplicas: 2}}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  spec: {minAvailable: 50%, selector: {matchLabels: {app: db}}}
  status: {currentHealthy: 2, desiredHealthy: 1, disruptionsAllowed: 1, expectedPods: 2, conditions: &conditions [{type: Ready, status: 'True', reason: Fine, message: '', lastTransitionTime: *time}]}
- apiVersion: v1
  kind: Service
  spec: {selector: {app: web}, clusterIP: 10.96.7.1, externalIPs: [192.0.2.7], sessionAffinity: ClientIP, ports: [{name: http, port: 80, targetPort: http, appProtocol: http}, {name: dns, port: 53, protocol: UDP}]}
- apiVersion: v1
  kind: Service
  metadata: {name: balanced}
  spec: {type: LoadBalancer, clusterIP: 10.96.7.2, externalTrafficPolicy: Local, healthCheckNodePort: 30071, loadBalancerClass: example.com/lb, loadBalancerSourceRanges: [192.0.2.0/24], ports: [{port: 80, nodePort: 30070}]}
  status: {loadBalancer: {ingress: [{ip: 192.0.2.8, ports: [{port: 80, protocol: TCP}]}, {hostname: lb.example.com}]}, conditions: *conditions}
- {apiVersion: v1, kind: Service, metadata: {name: headless}, spec: {clusterIP: None}}
- {apiVersion: v1, kind: Service, metadata: {name: outside}, spec: {type: ExternalName, externalName: db.example.com}}
- {apiVersion: v1, kind: Endpoints, subsets: [{addresses: [{ip: 10.244.9.2, hostname: web, nodeName: base}], notReadyAddresses: [{ip: 10.244.9.3}], ports: [{name: http, port: 80}, {name: dns, port: 53}]}]}
- {apiVersion: discovery.k8s.io/v1, kind: EndpointSlice, addressType: IPv4, endpoints: [{addresses: [10.244.9.2], hostname: web, nodeName: base, hints: {forZones: [{name: a}], forNodes: [{name: base}]}}], ports: [{name: http, port: 80}]}
- apiVersion: networking.k8s.io/v1
  kind: Ingress
  spec:
    ingressClassName: base
    defaultBackend: {resource: {apiGroup: example.com, kind: Bucket, name: pages}}
    tls: [{hosts: [web.example.com], secretName: tls}]
    rules: [{host: '*.example.com', http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: base, port: {number: 80}}}}]}}]
  status: {loadBalancer: {ingress: [{ip: 192.0.2.8, hostname: lb.example.com}]}}
- {apiVersion: networking.k8s.io/v1, kind: IngressClass, spec: {controller: example.com/proxy, parameters: {apiGroup: example.com, kind: Settings, name: a, scope: Namespace, namespace: b}}}
- apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  spec:
    podSelector: *web
    ingress: [{from: [{podSelector: *web, namespaceSelector: {}}], ports: [{port: http}]}]
    egress: [{to: [{ipBlock: {cidr: 192.0.2.0/24, except: [192.0.2.0/28]}}], ports: [{port: 80, endPort: 90}]}]
- {apiVersion: networking.k8s.io/v1, kind: IPAddress, metadata: {name: 192.0.2.77}, spec: {parentRef: {group: example.com, resource: gateways, namespace: a, name: b}}}
- {apiVersion: networking.k8s.io/v1, kind: ServiceCIDR, spec: {cidrs: [172.30.0.0/24]}, status: {conditions: *conditions}}
- apiVersion: v1
  kind: PersistentVolume
  spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], storageClassName: base, volumeAttributesClassName: base, claimRef: {namespace: a, name: b}, csi: {driver: disks.example.com, volumeHandle: '1', nodeStageSecretRef: {namespace: a, name: b}}}
  status: {phase: Bound, lastPhaseTransitionTime: *time}
- {apiVersion: v1, kind: PersistentVolume, metadata: {name: local}, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], local: {path: /disk}, nodeAffinity: {required: *nodes}}}
- {apiVersion: v1, kind: PersistentVolume, metadata: {name: host}, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteMany], persistentVolumeReclaimPolicy: Recycle, hostPath: {path: /disk}}}
- {apiVersion: storage.k8s.io/v1, kind: StorageClass, provisioner: disks.example.com, parameters: {type: ssd}, allowVolumeExpansion: true, allowedTopologies: [{matchLabelExpressions: [{key: zone, values: [a, b]}]}]}
- apiVersion: v1
  kind: PersistentVolumeClaim
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, storageClassName: base, volumeName: base, volumeAttributesClassName: base}
  status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, allocatedResources: {storage: 1Gi}, allocatedResourceStatuses: {storage: NodeResizePending}}
- {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: clone}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, selector: *web, dataSource: {kind: PersistentVolumeClaim, name: base}}}
- {apiVersion: storage.k8s.io/v1, kind: VolumeAttributesClass, driverName: disks.example.com, parameters: {iops: '100'}}
- {apiVersion: storage.k8s.io/v1, kind: VolumeAttachment, spec: {attacher: disks.example.com, nodeName: base, source: {persistentVolumeName: base}}, status: {attached: false, attachError: {message: busy, errorCode: 8}}}
- {apiVersion: storage.k8s.io/v1, kind: CSIDriver, spec: {tokenRequests: [{audience: vault, expirationSeconds: 600}], volumeLifecycleModes: [Persistent]}}
- {apiVersion: storage.k8s.io/v1, kind: CSINode, spec: {drivers: [{name: disks.example.com, nodeID: '1', topologyKeys: [example.com/zone], allocatable: {count: 8}}]}}
- {apiVersion: storage.k8s.io/v1, kind: CSIStorageCapacity, storageClassName: base, capacity: 1Ti, nodeTopology: {matchLabels: {zone: a}}}
- {apiVersion: v1, kind: Event, involvedObject: &pod {kind: Pod, namespace: parity, name: running}, reason: Started, message: It runs, type: Normal, count: 1, firstTimestamp: *time}
- {apiVersion: events.k8s.io/v1, kind: Event, metadata: {name: new}, regarding: *pod, eventTime: &exact '2020-01-01T00:00:00.000000Z', reason: Started, action: Start, type: Normal, reportingController: example.com/robot, reportingInstance: a, series: {count: 2, lastObservedTime: *exact}}
- {apiVersion: coordination.k8s.io/v1, kind: Lease, spec: {holderIdentity: a, leaseDurationSeconds: 15, leaseTransitions: 1, renewTime: *exact}}
- {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, value: 1000}
- {apiVersion: node.k8s.io/v1, kind: RuntimeClass, handler: runsc, overhead: {podFixed: {cpu: 100m}}, scheduling: {nodeSelector: {sandbox: 'yes'}, tolerations: [{key: sandbox, operator: Exists}]}}
- {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, rules: [{apiGroups: [''], resources: [pods], resourceNames: [web], verbs: [get]}]}
- {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, rules: [{nonResourceURLs: [/healthz], verbs: [get]}], aggregationRule: {clusterRoleSelectors: [*web]}}
- {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, roleRef: {kind: Role, name: base}, subjects: [{kind: ServiceAccount, name: robot}, {kind: User, name: ana}]}
- {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, roleRef: {kind: ClusterRole, name: base}, subjects: [{kind: ServiceAccount, namespace: a, name: robot}, {kind: Group, name: dev}]}
- {apiVersion: authentication.k8s.io/v1, kind: TokenReview, metadata: {name: ''}, spec: {token: wrong, audiences: [vault]}}
- {apiVersion: authentication.k8s.io/v1, kind: SelfSubjectReview, metadata: {name: ''}}
- {apiVersion: authorization.k8s.io/v1, kind: SubjectAccessReview, metadata: {name: ''}, spec: {user: ana, resourceAttributes: {verb: list, resource: pods, labelSelector: {requirements: [{key: app, operator: In, values: [web]}]}, fieldSelector: {rawSelector: a=b}}}}
- {apiVersion: authorization.k8s.io/v1, kind: LocalSubjectAccessReview, metadata: {name: ''}, spec: {user: ana, resourceAttributes: {namespace: parity, verb: get, resource: pods, name: web}}}
- {apiVersion: authorization.k8s.io/v1, kind: SelfSubjectAccessReview, metadata: {name: ''}, spec: {nonResourceAttributes: {verb: get, path: /healthz}}}
- {apiVersion: authorization.k8s.io/v1, kind: SelfSubjectRulesReview, metadata: {name: ''}, spec: {namespace: parity}}
- apiVersion: certificates.k8s.io/v1
  kind: CertificateSigningRequest
  spec:
    signerName: example.com/signer
    expirationSeconds: 3600
    usages: [client auth, digital signature]
    request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlIWE1INENBUUF3SERFTU1Bb0dBMVVFQXd3RFlXNWhNUXd3Q2dZRFZRUUtEQU5rWlhZd1dUQVRCZ2NxaGtqTwpQUUlCQmdncWhrak9QUU1CQndOQ0FBUkdVcC9heFFLRy9JYndjalZKTVZCb3QyLzJKVzhVbnNYNlVITUlTZVNZCm1sN29PdndzV2dLeDRmOWVwa0g0VGN6Nk11Z0pQU0NxWWJKRkpsZ3ZKY0pKb0FBd0NnWUlLb1pJemowRUF3SUQKU1FBd1JnSWhBSzNpY1M4UitpeUFVbDY1SDBuS05IbVQzalh6QnJRTVdOM1VVWVJ4N0d4c0FpRUF6bnAwWWtkWApoV01iRXBmU052QjVDNGpzTm15amt1aFFOeEVsSTRkc2VFZz0KLS0tLS1FTkQgQ0VSVElGSUNBVEUgUkVRVUVTVC0tLS0tCg==
  status: {conditions: [{type: Approved, status: 'True', lastUpdateTime: *time, lastTransitionTime: *time}]}
# No request matches the rules of the webhooks and policies, and their Services do not exist, so nothing is called.
- apiVersion: admissionregistration.k8s.io/v1
  kind: ValidatingWebhookConfiguration
  webhooks:
    - &webhook
      name: check.example.com
      admissionReviewVersions: [v1]
      sideEffects: None
      clientConfig: {service: {namespace: parity, name: absent, path: /check}}
      rules: &rules [{apiGroups: [absent.example.com], apiVersions: [v1], operations: [CREATE], resources: [things, things/status]}]
      objectSelector: *web
      matchConditions: &matches [{name: always, expression: 'true'}]
- {apiVersion: admissionregistration.k8s.io/v1, kind: MutatingWebhookConfiguration, webhooks: [*webhook]}
- apiVersion: admissionregistration.k8s.io/v1
  kind: ValidatingAdmissionPolicy
  spec:
    paramKind: {apiVersion: v1, kind: ConfigMap}
    matchConstraints: {resourceRules: *rules}
    matchConditions: *matches
    variables: [{name: size, expression: '1'}]
    validations: [{expression: variables.size > 0, message: too small, reason: Invalid}]
    auditAnnotations: [{key: size, valueExpression: "'one'"}]
  status: {observedGeneration: 1, conditions: *conditions, typeChecking: {expressionWarnings: [{fieldRef: 'spec.validations[0].expression', warning: odd}]}}
- {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicyBinding, spec: {policyName: absent, validationActions: [Deny], paramRef: {name: base, parameterNotFoundAction: Allow}, matchResources: {excludeResourceRules: *rules}}}
- apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata: {name: things.example.com}
  spec:
    group: example.com
    scope: Namespaced
    names: {plural: things, kind: Thing, shortNames: [th], categories: [all]}
    versions:
      - name: v1
        served: true
        storage: true
        schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {colour: {type: string}}}}}}
        subresources: {status: {}, scale: {specReplicasPath: .spec.replicas, statusReplicasPath: .status.replicas}}
        additionalPrinterColumns: [{name: Colour, type: string, jsonPath: .spec.colour}]
        selectableFields: [{jsonPath: .spec.colour}]
      - {name: v1beta1, served: false, storage: false, deprecated: true, schema: {openAPIV3Schema: {type: object}}}
- {apiVersion: apiregistration.k8s.io/v1, kind: APIService, metadata: {name: v1.metrics.example.com}, spec: {group: metrics.example.com, version: v1, groupPriorityMinimum: 100, versionPriority: 10, service: {namespace: parity, name: absent}}}
- {apiVersion: flowcontrol.apiserver.k8s.io/v1, kind: PriorityLevelConfiguration, spec: {type: Limited, limited: {lendablePercent: 10, limitResponse: {type: Queue, queuing: {queues: 16, handSize: 4}}}}, status: {conditions: [{type: Checked, status: 'True'}]}}
- apiVersion: flowcontrol.apiserver.k8s.io/v1
  kind: FlowSchema
  spec:
    priorityLevelConfiguration: {name: base}
    distinguisherMethod: {type: ByUser}
    rules:
      - subjects: [{kind: User, user: {name: ana}}, {kind: Group, group: {name: dev}}, {kind: ServiceAccount, serviceAccount: {namespace: a, name: b}}]
        resourceRules: [{verbs: [get], apiGroups: [''], resources: [pods], namespaces: [a]}]
        nonResourceRules: [{verbs: [get], nonResourceURLs: [/healthz]}]
- {apiVersion: resource.k8s.io/v1, kind: DeviceClass, spec: {selectors: &selectors [{cel: {expression: 'device.driver == "gpu.example.com"'}}], config: [{opaque: &opaque {driver: gpu.example.com, parameters: {a: 1}}}]}}
- apiVersion: resource.k8s.io/v1
  kind: ResourceClaim
  spec: &devices
    devices:
      requests:
        - {name: gpu, exactly: {deviceClassName: base, selectors: *selectors, tolerations: [{key: hot, operator: Exists}]}}
        - {name: any, firstAvailable: [{name: big, deviceClassName: base, count: 2}]}
      constraints: [{requests: [gpu], matchAttribute: example.com/model}]
      config: [{requests: [any/big], opaque: *opaque}]
  status:
    allocation: {devices: {results: [{request: gpu, driver: gpu.example.com, pool: base, device: gpu-0}]}, nodeSelector: *nodes}
    reservedFor: [{resource: pods, name: placed, uid: '1'}]
- {apiVersion: resource.k8s.io/v1, kind: ResourceClaimTemplate, spec: {metadata: {labels: {app: web}}, spec: *devices}}
- apiVersion: resource.k8s.io/v1
  kind: ResourceSlice
  spec:
    driver: gpu.example.com
    nodeName: base
    pool: {name: base, generation: 1, resourceSliceCount: 1}
    devices: [{name: gpu-0, attributes: {model: {string: a100}, driver: {version: 1.0.0}}, capacity: {memory: {value: 40Gi}}}]
- apiVersion: resource.k8s.io/v1
  kind: ResourceSlice
  metadata: {name: shared}
  spec:
    driver: gpu.example.com
    allNodes: true
    pool: {name: shared, resourceSliceCount: 1}
    devices:
      - name: gpu-0
        allowMultipleAllocations: true
        bindingConditions: [Attached]
        bindingFailureConditions: [Failed]
        capacity:
          memory: {value: 8Gi, requestPolicy: {default: 2Gi, validRange: {min: 1Gi, max: 4Gi, step: 1Gi}}}
          cores: {value: '8', requestPolicy: {default: '2', validValues: ['2', '4']}}
- apiVersion: storage.k8s.io/v1
  kind: VolumeAttachment
  metadata: {name: inline}
  spec: {attacher: disks.example.com, nodeName: base, source: {inlineVolumeSpec: {accessModes: [ReadWriteOnce], csi: {driver: disks.example.com, volumeHandle: '1'}}}}
# These come last, because they restrict the objects of their namespace.
- apiVersion: v1
  kind: LimitRange
  spec:
    limits:
      - {type: Container, min: {cpu: 100m}, max: {cpu: '2'}, default: {cpu: '1'}, defaultRequest: {cpu: 500m}, maxLimitRequestRatio: {cpu: '4'}}
      - {type: Pod, max: {memory: 1Gi}}
      - {type: PersistentVolumeClaim, min: {storage: 1Gi}}
- apiVersion: v1
  kind: ResourceQuota
  spec: {hard: {pods: '10', requests.cpu: '4'}, scopes: [NotTerminating], scopeSelector: {matchExpressions: [{scopeName: PriorityClass, operator: In, values: [base]}]}}
  status: {hard: {pods: '10'}, used: {pods: '1'}}
