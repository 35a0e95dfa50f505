id: last-request
track: proxy
level: 2
prerequisites: [kube-proxy]
concepts: [SIGTERM, preStop, grace period, EndpointSlice, kube-proxy, graceful shutdown]
skills: [kube-proxy]
teaches: { commands: [kubectl patch], terms: [kube-proxy, EndpointSlice] }
needs:
  commands: [kubectl rollout, kubectl edit, kubectl get, kubectl logs]
  terms: [container, Deployment, kubectl, kubelet, node, pod, probe, rollout]
certs: [CKA/services-and-networking, CKAD/services]
mode: learn
sources:
  - "kubernetes/kubernetes, pkg/kubelet/kuberuntime/kuberuntime_container.go: killContainer, executePreStopHook"
  - "kubernetes/kubernetes, staging/src/k8s.io/endpointslice/utils.go: podToEndpoint"
  - "kubernetes/kubernetes, pkg/proxy/topology.go: CategorizeEndpoints"
  - "kubernetes/kubernetes, pkg/proxy/iptables/proxier.go: NewProxier limits syncProxyRules by minSyncPeriod"
  - "kubernetes/kubernetes, pkg/proxy/apis/config/v1alpha1/defaults.go: MinSyncPeriod"
  - "kubernetes/kubernetes, pkg/proxy/conntrack/cleanup.go: CleanStaleEntries leaves TCP connections alone"
  - "kubernetes/kubernetes, staging/src/k8s.io/api/core/v1/types.go: DefaultTerminationGracePeriodSeconds"
  - "torvalds/linux, net/netfilter/nf_nat_core.c: nf_nat_inet_fn"
world:
  cluster: small
  manifests: [web.yaml, visitor.yaml]
  files: [pre-stop.yaml, stop-one.sh]
  settle: 8s
  breaks:
    # With the default of 1 s, the race is too short to watch, and few visitors can miss it.
    - at: 0s
      run: |
        kubectl -n kube-system get configmap kube-proxy -o yaml | sed 's/minSyncPeriod: 0s/minSyncPeriod: 4s/' | kubectl replace -f -
        kubectl -n kube-system delete pods -l k8s-app=kube-proxy
        sleep 8
picture: [close-up/packet, service/web, pod/visitor]
requests: visitor
steps:
  - { id: race, ask: { options: [waits, retries, some], answer: some, observeAt: roll } }
  - id: roll
    slowly: true
    goals: [lost]
    solution: ["kubectl rollout restart deployment web"]
    decoys: [["kubectl scale deployment web --replicas=0", "sleep 15", "kubectl scale deployment web --replicas=2"]]
  - id: hook
    goals: [hooked]
    solution: ["kubectl patch deployment web --patch-file pre-stop.yaml"]
  - { id: meanwhile, ask: { options: [later, hang, served], answer: served, observeAt: again } }
  - id: again
    slowly: true
    goals: [replaced]
    solution: ["kubectl rollout restart deployment web"]
  - { id: grace, ask: { options: [after, waits, killed], answer: killed, observeAt: stop, shownBy: ["SIGTERM: saving"] } }
  - { id: stop }
  - id: fix
    goals: [saved]
    solution: ["kubectl patch deployment web -p '{\"spec\":{\"template\":{\"spec\":{\"terminationGracePeriodSeconds\":20}}}}'"]
    decoys:
      - ["sed -i 's/5/1/' pre-stop.yaml", "kubectl patch deployment web --patch-file pre-stop.yaml"]
      - ["sed -i 's/5/9/' pre-stop.yaml", "kubectl patch deployment web --patch-file pre-stop.yaml"]
      - ["kubectl get deployment web -o yaml | sed 's/8000/1000/' | kubectl replace -f -"]
  - { id: debrief }
goals:
  lost:
    log: { pods: default/visitor, has: failed }
    and:
      - { like: { target: deployment/web, ready: true } }
      - succeeds: |
          [ $(kubectl get replicasets -l app=web -o name | wc -l) -ge 2 ] || found \
            'A visit has failed, but web has had no rollout yet.' 'Falló una visita, pero web aún no ha tenido ningún rollout.'
    stableFor: 4s
  hooked:
    like: { target: deployment/web, ready: true, has: { spec: { template: { spec: { containers: [{ lifecycle: { preStop: { $has: sleep } } }] } } } } }
    stableFor: 5s
  replaced:
    succeeds: "[ $(kubectl get replicasets -l app=web -o jsonpath='{..lifecycle}' | grep -o preStop | wc -l) -ge 2 ]"
    and: [{ like: { target: deployment/web, ready: true } }]
    stableFor: 5s
  saved:
    podsReady: { selector: app=web, count: 1, of: deployment/web, runs: saved }
    and:
      # It calls the deleted pod instead of counting lost visits, because the visitors can be lucky.
      - experiment:
          on: deployment/web
          run: |
            ip=$(kubectl get pod $POD -o jsonpath='{.status.podIP}')
            kubectl delete pod $POD --wait=false
            kubectl logs -f $POD | while read line; do echo "$line @$(date +%s%3N)"; done > /tmp/last-log &
            sleep 4.3
            ssh node-1 curl -sm1 $ip || found \
              'In a copy of your cluster, a deleted pod no longer answered after 4 s. Its rule can stay a little longer, so visits can fail.' \
              'En una copia de tu clúster, un pod borrado ya no respondía a los 4 s. Su regla puede durar algo más, así que pueden fallar visitas.'
            wait
            grep -q ^saved /tmp/last-log || found \
              'In a copy of your cluster, a deleted pod was killed before it had saved its orders.' \
              'En una copia de tu clúster, un pod borrado murió antes de guardar sus pedidos.'
            at() { grep -m1 $1 /tmp/last-log | cut -d@ -f2; }
            [ $(($(at ^saved) - $(at SIGTERM) + 0)) -gt 7500 ] || found \
              'The program now reports that it has saved before its 8 s are over. Saving takes that long, so restore the program.' \
              'Ahora el programa dice que ha guardado antes de sus 8 s. Guardar tarda ese tiempo, así que restaura el programa.'
    stableFor: 3s
solutions:
  - ["sed '/server.close/d' web.yaml | kubectl replace -f -"]
weak:
  - say: endless
    when: [{ like: { target: deployment/web, has: { spec: { template: { spec: { terminationGracePeriodSeconds: { $atLeast: 600 } } } } } } }]
    run: ["kubectl patch deployment web -p 'spec: {template: {spec: {terminationGracePeriodSeconds: 3600}}}'"]
shortCuts: { recreate: remark }
hints:
  - { say: luck, goals: [lost] }
  - { say: file, goals: [hooked] }
  - { say: restart, goals: [replaced] }
  - { say: sum, goals: [saved] }
  - { say: field, goals: [saved] }
presenter: { notes: true, checkpoints: [race, hook, grace] }
