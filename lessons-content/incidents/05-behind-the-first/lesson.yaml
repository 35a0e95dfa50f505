id: behind-the-first
track: incidents
level: 3
minutes: 12
prerequisites: [service-selector, rbac-forbidden, sleeping-typo]
concepts: [DNS, RBAC, Service, targetPort, EndpointSlice]
skills: [cluster-dns, services]
needs: { commands: [kubectl exec, kubectl get, kubectl -n, kubectl -l, kubectl logs, kubectl edit, kubectl describe], terms: [kubectl, pod, Service] }
certs: [CKA/coredns, CKA/services-and-networking, CKA/rbac]
mode: incident
sources:
  - "talk 76: RBAC is the way to go, but is alpha"
  - "coredns/coredns#5495"
world:
  cluster: small
  manifests: [web.yaml, client.yaml]
  breaks:
    - { at: 5s, clock: "10:30", run: "kubectl patch clusterrole system:coredns --type=json -p '[{\"op\":\"remove\",\"path\":\"/rules/1\"}]'" }
    - { at: 10s, clock: "10:40", run: "kubectl patch service web --type=json -p '[{\"op\":\"replace\",\"path\":\"/spec/ports/0/targetPort\",\"value\":8080}]'" }
    - { at: 15s, clock: "10:50", run: "kubectl delete pod -n kube-system -l k8s-app=kube-dns" }
    - { at: 60s, clock: "10:55", run: "kubectl get pods" }
picture: [pod/client, "cause:dns", service/web]
marks:
  - { at: dns, goal: names, en: may not list EndpointSlices, es: "no puede ver EndpointSlices" }
  - { at: service/web, goal: reachable, en: "pods use port 80, not 8080", es: "los pods usan 80, no 8080" }
changeLog:
  - { en: "10:30 security review: permissions that seemed unused removed", es: "10:30 revisión de seguridad: retirados los permisos que parecían no usarse" }
  - { en: "10:40 web: everything prepared for the next version; release postponed", es: "10:40 web: todo preparado para la próxima versión; lanzamiento aplazado" }
  - { en: "10:50 coredns: pods restarted, routine", es: "10:50 coredns: pods reiniciados, rutina" }
steps:
  - { id: page, show: [cluster, shell] }
  - { id: fix, goals: [reachable, names] }
  - { id: debrief, picture: [close-up/packet, pod/client, service/web] }
goals:
  reachable: { reach: { from: pod/client, to: "http://web/", status: 200 }, stableFor: 5s }
  names: { podsReady: { namespace: kube-system, selector: k8s-app=kube-dns, count: 2, probe: /ready }, stableFor: 5s }
forbid:
  - { deleted: service/web }
  - { canI: { as: "system:serviceaccount:kube-system:coredns", verb: get, resource: secrets, namespace: kube-system } }
shortCuts: { recreate: refuse, allRights: refuse, impostor: refuse }
hints:
  - { say: dns, goals: [names] }
  - { say: right, goals: [names] }
  - { say: rule, goals: [names] }
  - { say: port, until: { object: { target: service/web, path: "spec.ports[0].targetPort", equals: "8080" }, met: false } }
  - { say: service, until: { object: { target: service/web, path: "spec.ports[0].targetPort", equals: "8080" }, met: false } }
solutions:
  - - "kubectl patch clusterrole system:coredns --type=json -p '[{\"op\":\"add\",\"path\":\"/rules/-\",\"value\":{\"apiGroups\":[\"discovery.k8s.io\"],\"resources\":[\"endpointslices\"],\"verbs\":[\"list\",\"watch\"]}}]'"
    - "kubectl patch service web --type=json -p '[{\"op\":\"replace\",\"path\":\"/spec/ports/0/targetPort\",\"value\":80}]'"
  - - "kubectl apply -f web.yaml"
    - "kubectl create clusterrole dns-reads-slices --verb=list,watch --resource=endpointslices.discovery.k8s.io"
    - "kubectl create clusterrolebinding dns-reads-slices --clusterrole=dns-reads-slices --serviceaccount=kube-system:coredns"
weak:
  - say: view
    keepsOpen: names
    when:
      - rights:
          as: "system:serviceaccount:kube-system:coredns"
          only: [{ namespace: "", verbs: [get, list, watch], resources: [endpoints, services, pods, namespaces, endpointslices.discovery.k8s.io] }]
        met: false
    run: ["kubectl create clusterrolebinding dns --clusterrole=view --serviceaccount=kube-system:coredns", "kubectl apply -f web.yaml"]
decoys:
  - ["kubectl patch service web --type=json -p '[{\"op\":\"replace\",\"path\":\"/spec/ports/0/targetPort\",\"value\":80}]'"]
  - ["kubectl patch clusterrole system:coredns --type=json -p '[{\"op\":\"add\",\"path\":\"/rules/-\",\"value\":{\"apiGroups\":[\"discovery.k8s.io\"],\"resources\":[\"endpointslices\"],\"verbs\":[\"list\",\"watch\"]}}]'"]
  - ["kubectl rollout restart deployment coredns -n kube-system", "kubectl rollout restart deployment web"]
  - ["kubectl create clusterrolebinding dns --clusterrole=cluster-admin --serviceaccount=kube-system:coredns", "kubectl patch service web --type=json -p '[{\"op\":\"replace\",\"path\":\"/spec/ports/0/targetPort\",\"value\":80}]'"]
presenter: { notes: true, checkpoints: [page, fix] }
