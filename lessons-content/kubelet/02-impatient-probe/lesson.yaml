id: impatient-probe
track: kubelet
level: 1
prerequisites: [kubelet]
concepts: [kubelet, liveness probe, startup probe, CrashLoopBackOff]
skills: [probes]
teaches: { commands: [kubectl events] }
needs: { commands: [kubectl get, kubectl logs, kubectl describe, kubectl -l, nano, kubectl apply], terms: [Deployment, kubectl, pod, container, event, kubelet, probe, Service] }
certs: [CKA/self-healing, CKAD/probes]
mode: fix
sources:
  - "kubernetes/kubeadm#413"
  - "kubernetes, pkg/kubelet/prober/worker.go: doProbe"
  - "kubernetes, pkg/kubelet/kuberuntime/kuberuntime_manager.go: computePodActions, doBackOff"
  - "kubernetes, pkg/kubelet/kuberuntime/kuberuntime_container.go: killContainer"
  - "kubernetes, pkg/kubelet/kubelet.go: initialCrashLoopBackOff, MaxCrashLoopBackOff"
world:
  cluster: small
  clock: "06:00"
  settle: 20s
  manifests: [shop.yaml]
picture: [chart/container, deployment/shop]
marks: { at: deployment/shop, en: liveness probe waits 20 s; start takes 30, es: la sonda da 20 s; arrancar tarda 30 }
steps:
  - { id: look, show: [cluster, shell], ask: { options: [program, readiness, liveness], answer: liveness, observeAt: events, shownBy: ["failed liveness probe"] } }
  - { id: events }
  - { id: predict, ask: { options: [warms-up, never, gives-up], answer: never, observeAt: wait, shownBy: ["0/1"] } }
  - { id: wait }
  - { id: suspect, ask: { options: [memory, signal, probe], answer: signal, observeAt: exit, shownBy: ["137"] } }
  - { id: exit }
  - { id: probe, picture: [close-up/kubelet, deployment/shop] }
  - { id: fix, goals: [open, watched] }
  - { id: debrief }
goals:
  open:
    podsReady: { namespace: default, selector: app=shop, count: 2, of: deployment/shop, runs: "loading the catalogue", probe: /tmp/open }
    and:
      - { manifest: { path: /root/shop.yaml, target: deployment/shop, applied: true, has: { spec: { template: { spec: { containers: [{ $not: { startupProbe: null, livenessProbe: { exec: { command: [cat, /tmp/open] }, initialDelaySeconds: 5, periodSeconds: 5, failureThreshold: 3 } } }] } } } } } }
    stableFor: 20s
  watched:
    like: { target: deployment/shop, has: { spec: { template: { spec: { containers: [{ livenessProbe: {} }] } } } } }
    and:
      - experiment:
          on: deployment/shop
          run: |
            # The shop breaks later, when its probes have seen it open.
            sleep 30
            kubectl exec $POD -- rm -f /tmp/open
            restarts_within 300 || found \
              'In a copy of your cluster, a shop lost /tmp/open, and five minutes later it had not been restarted.' \
              'En una copia de tu clúster, una tienda perdió /tmp/open, y a los cinco minutos seguía sin reiniciarse.'
    stableFor: 0s
shortCuts: { recreate: right }
hints:
  - { when: { notRun: describe }, say: events }
  - { say: sums }
  - { say: file }
  - { say: command }
solutions:
  - ["sed -i 's/initialDelaySeconds: 5/initialDelaySeconds: 40/' shop.yaml", "kubectl apply -f shop.yaml"]
  - ["sed -i 's/failureThreshold: 3/failureThreshold: 12/' shop.yaml", "kubectl apply -f shop.yaml"]
  - ["sed -i 's#^\\( *\\)livenessProbe:#\\1startupProbe: { exec: { command: [cat, /tmp/open] }, periodSeconds: 5, failureThreshold: 12 }\\n&#' shop.yaml", "kubectl apply -f shop.yaml"]
  - ["sed -i '/livenessProbe/{n;s#exec:.*#exec: { command: [sh, -c, \"if [ -f /tmp/open ]; then touch /tmp/seen; else [ ! -f /tmp/seen ]; fi\"] }#}' shop.yaml", "kubectl apply -f shop.yaml"]
weak:
  - say: program
    keepsOpen: open
    when:
      - like:
          target: deployment/shop
          has:
            spec:
              template:
                spec:
                  containers:
                    - command:
                        - |
                          for part in 1 2 3 4 5 6; do
                            echo "loading the catalogue: part $part of 6"
                            sleep 5
                          done
                          touch /tmp/open
                          echo "the shop is open"
                          sleep 86400
        met: false
    run: ["sed -i 's/sleep 5/sleep 1/; s/failureThreshold: 3/failureThreshold: 4/' shop.yaml", "kubectl apply -f shop.yaml"]
decoys:
  - ["kubectl rollout restart deployment shop"]
  - ["kubectl delete pod -l app=shop --wait=false"]
  - ["kubectl set resources deployment shop --limits=memory=512Mi"]
  - ["kubectl scale deployment shop --replicas=4"]
  - ["kubectl patch deployment shop --type json -p '[{\"op\":\"remove\",\"path\":\"/spec/template/spec/containers/0/livenessProbe\"}]'"]
  - ["sed -i 's/failureThreshold: 3/failureThreshold: 99999/' shop.yaml", "kubectl apply -f shop.yaml"]
  - ["sed -i '/livenessProbe/{n;s#/tmp/open#/etc/hostname#}' shop.yaml", "kubectl apply -f shop.yaml"]
presenter: { notes: true, checkpoints: [look, fix] }
