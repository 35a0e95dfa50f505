id: wrong-door
track: proxy
level: 1
minutes: 7
prerequisites: [service-selector]
concepts: [Service, targetPort, EndpointSlice, connection refused]
skills: [services]
needs: { commands: [kubectl get, kubectl exec, kubectl logs, kubectl describe, kubectl edit], terms: [Deployment, kubectl, pod, rollout, Service] }
certs: [CKA/service-types, CKA/services-and-networking, CKAD/services]
mode: symptom
sources:
  - "talk 35: Routing: pods to Services"
  - "traefik/traefik-helm-chart#1239"
world:
  cluster: small
  manifests: [web.yaml, client.yaml]
  files: [new.yaml]
  breaks:
    - { at: 5s, clock: "11:00", run: "kubectl apply -f new.yaml" }
picture: [pod/client, service/web]
marks: { at: service/web, en: "pods listen on 9090, not 8080", es: "los pods usan 9090, no 8080" }
changeLog:
  - { en: "11:00 web: version 2 rolled out, all pods Ready, rollout closed as a success", es: "11:00 web: versión 2 desplegada, todos los pods listos, despliegue cerrado como un éxito" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: fix, goals: [reachable] }
  - { id: debrief, picture: [close-up/packet, pod/client, service/web] }
goals:
  reachable:
    reach: { from: pod/client, to: "http://web/", status: 200, says: "hello from version" }
    and:
      - { endpoints: { target: service/web, of: [deployment/web] } }
    stableFor: 6s
forbid: [{ deleted: service/web }]
shortCuts: { impostor: refuse, recreate: refuse }
hints:
  - { say: where }
  - { say: refused }
  - { say: listen }
  - { say: command }
solutions:
  - ["kubectl patch service web -p '{\"spec\":{\"ports\":[{\"port\":80,\"targetPort\":9090}]}}'"]
  - ["sed -i s/9090/8080/g new.yaml", "kubectl apply -f new.yaml"]
weak:
  - say: old
    when: [{ like: { target: deployment/web, has: { spec: { template: { spec: { containers: [{ $has: "hello from version 1" }] } } } } } }]
    run: ["kubectl rollout undo deployment web"]
decoys:
  - ["kubectl rollout restart deployment web"]
  - ["kubectl scale deployment web --replicas=5"]
  - ["kubectl rollout restart daemonset kube-proxy -n kube-system"]
presenter: { notes: true, checkpoints: [look, fix] }
