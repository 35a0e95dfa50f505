id: kubelet
track: kubelet
level: 1
prerequisites: [first-look]
concepts: [kubelet, CRI, sandbox, cgroup, QoS, restartPolicy, static pod]
skills: [kubelet]
teaches: { commands: [ssh, crictl pods, crictl ps, crictl stop, systemctl stop, systemctl start], terms: [kubelet, containerd, watch, lease, static pod] }
needs: { commands: [kubectl apply, kubectl get, kubectl describe, kubectl exec], terms: [API server, container, event, image, kubectl, limit, manifest, node, pod, probe, request] }
certs: [CKA/components, CKA/self-healing]
mode: learn
sources:
  - "kubernetes, pkg/kubelet/kuberuntime/kuberuntime_manager.go: SyncPod, computePodActions, doBackOff"
  - "kubernetes, pkg/kubelet/kuberuntime/util/util.go: PodSandboxChanged"
  - "kubernetes, pkg/kubelet/container/helpers.go: ShouldContainerBeRestarted"
  - "kubernetes, pkg/kubelet/kubelet.go: genericPlegRelistPeriod, syncLoopIteration"
  - "kubernetes, pkg/kubelet/kuberuntime/kuberuntime_container_linux.go: calculateLinuxResources sets the limit and memory.oom.group"
  - "kubernetes, pkg/apis/core/v1/helper/qos/qos.go: ComputePodQOS; pkg/kubelet/qos/policy.go: GetContainerOOMScoreAdjust"
  - "kubernetes, pkg/kubelet/eviction/helpers.go: rankMemoryPressure; eviction_manager.go: evictPod"
  - "kubernetes, pkg/controller/nodelifecycle/config/v1alpha1/defaults.go: NodeMonitorGracePeriod is 50 s"
  - "kubernetes, pkg/apis/core/v1/defaults.go: SetDefaults_PodSpec"
world:
  cluster: small
  manifests: [web.yaml, visitor.yaml]
  files: [hello.yaml, menu.yaml]
  breaks:
    - { at: 0s, run: "scp menu.yaml node-2:/root/menu.yaml && rm menu.yaml" }
picture: [close-up/kubelet, node/node-2, pod/hello]
requests: visitor
steps:
  - id: start
    slowly: true
    goals: [ready]
    solution: ["kubectl apply -f hello.yaml"]
    decoys: [["grep -v limits: hello.yaml | kubectl apply -f -"]]
  - { id: exits, ask: { options: [done, container, pod], answer: container, observeAt: kill } }
  - id: kill
    slowly: true
    goals: [restarted]
    solution: ["ssh node-2 'crictl stop -t 5 $(crictl ps -q --name hello)'"]
    decoys: [["kubectl delete pod hello", "kubectl apply -f hello.yaml"], ["kubectl set image pod/hello hello=nginx:1.27"]]
  - id: who-limits
    ask: { options: [kubelet, kernel, nobody], answer: kernel, observeAt: cgroup, shownBy: ["exit code 137"] }
  - { id: cgroup, slowly: true, goals: [killed], solution: ["kubectl exec hello -- tail /dev/zero"] }
  - id: status
    ask: { options: [restarted, error, stale], answer: stale, observeAt: stale, shownBy: ["1/1 Running"] }
  - { id: stale, introduces: [lease] }
  - id: fix
    slowly: true
    goals: [runs]
    solution: ["ssh node-2 systemctl start kubelet"]
    decoys: [["kubectl apply -f hello.yaml"], ["ssh node-2 systemctl restart containerd"]]
  - id: static
    picture: [close-up/kubelet, node/node-2]
    slowly: true
    goals: [static]
    solution: ["ssh node-2 cp menu.yaml /etc/kubernetes/manifests"]
    decoys:
      - ["ssh node-2 cat menu.yaml | kubectl apply -f -"]
      - ["ssh node-2 cp menu.yaml /etc/kubernetes"]
      - ["kubectl run menu-node-2 --image=nginx:1.29 --annotations=kubernetes.io/config.source=file"]
  - { id: debrief }
goals:
  ready: { like: { target: pod/hello, ready: true, has: { spec: { nodeName: node-2, restartPolicy: Always, containers: [{ image: "nginx:1.29", resources: { limits: { memory: 64Mi } } }] } } }, stableFor: 0s }
  restarted:
    like: { target: pod/hello, ready: true, has: { status: { containerStatuses: [{ lastState: { terminated: { reason: Completed } } }] } } }
    and: [{ like: { target: pod/hello, has: { spec: { containers: [{ image: "nginx:1.29" }] } } } }]
    stableFor: 0s
  killed: { like: { target: pod/hello, ready: true, has: { status: { containerStatuses: [{ lastState: { terminated: { reason: OOMKilled } } }] } } }, stableFor: 0s }
  runs:
    containers: { pods: default/hello, host: node-2, count: 1 }
    and: [{ process: { process: node-2/kubelet } }, { like: { target: pod/hello, ready: true } }]
    stableFor: 2s
  static:
    like: { target: pod/menu-node-2, ready: true, has: { metadata: { annotations: { kubernetes.io/config.source: file }, ownerReferences: [{ kind: Node }] } } }
    stableFor: 1s
hints:
  - { when: { exists: pod/hello, met: false }, say: apply, goals: [ready, restarted, killed, runs] }
  - { when: { process: { process: node-2/kubelet }, met: false }, say: down, goals: [ready, restarted, killed, static] }
  - { say: id, goals: [restarted] }
  - { say: fill, goals: [killed] }
  - { say: who, goals: [runs] }
  - { say: start, goals: [runs] }
  - { say: folder, goals: [static] }
  - { say: copy, goals: [static] }
presenter: { notes: true, checkpoints: [start, who-limits, status, static] }
