id: wrong-sender
track: proxy
level: 3
minutes: 10
prerequisites: [service-selector, local-only]
concepts: [clusterCIDR, masquerading, source address, kube-proxy]
skills: [node-ports, kube-proxy]
teaches: { commands: [ssh, iptables-save], terms: [kube-proxy] }
needs: { commands: [kubectl exec, kubectl get, kubectl -o, kubectl -l, kubectl logs, kubectl -n, kubectl edit], terms: [kubectl, node, pod, Service, Deployment, ConfigMap] }
certs: [CKA/services-and-networking, CKA/service-types]
mode: fix
sources: ["talk 42: cluster-cidr=", "projectcalico/calico#683"]
world:
  cluster: small
  clock: "07:00"
  settle: 20s
  manifests: [archive.yaml, readers.yaml]
  breaks:
    - { at: 0s, clock: "07:30", run: "kubectl get configmap kube-proxy -n kube-system -o yaml | sed 's#clusterCIDR: 10.244.0.0/16#clusterCIDR: 10.200.0.0/16#' | kubectl replace -f -" }
    - { at: 1s, run: "kubectl rollout restart daemonset kube-proxy -n kube-system" }
    - { at: 16s, clock: "09:00" }
picture: [pod/reader-1, service/archive, "cause:configmap/kube-system/kube-proxy"]
marks: { at: configmap/kube-system/kube-proxy, en: wrong range hides pod IPs, es: su rango erróneo oculta las IP }
changeLog:
  - { en: "07:30 network: the same settings for all clusters, copied from the town hall's", es: "07:30 red: los mismos ajustes para todos los clústeres, copiados del clúster del ayuntamiento" }
  - { en: "09:00 archive: opens; two of three readers are denied access", es: "09:00 archive: abre; a dos de los tres lectores les niega el acceso" }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: predict, ask: { options: [one, all, none], answer: all, observeAt: try, shownBy: ["reader-1 200 10.244"] } }
  - { id: try }
  - { id: log }
  - { id: suspect, ask: { options: [list, readers, way], answer: way, evidence: ["! -s 10.200.0.0/16"], observeAt: fix } }
  - { id: fix, goals: [one, two, three, range] }
  - { id: debrief }
goals:
  one: { reach: { from: pod/reader-1, to: "http://archive/", status: 200 }, stableFor: 3s }
  two: { reach: { from: pod/reader-2, to: "http://archive/", status: 200 }, stableFor: 3s }
  three: { reach: { from: pod/reader-3, to: "http://archive/", status: 200 }, stableFor: 3s }
  range: { like: { target: configmap/kube-system/kube-proxy, has: { data: { $has: 10.244.0.0/16 } } }, stableFor: 0s }
forbid: [{ deleted: service/archive }]
shortCuts: { recreate: refuse, impostor: refuse }
hints:
  - { when: { run: "restart … archive" }, say: restarted }
  - { when: { notRun: "iptables" }, say: where }
  - { say: range }
  - { say: settings }
solutions:
  - ["kubectl get configmap kube-proxy -n kube-system -o yaml | sed 's#clusterCIDR: 10.200.0.0/16#clusterCIDR: 10.244.0.0/16#' | kubectl replace -f -", "kubectl rollout restart daemonset kube-proxy -n kube-system"]
weak:
  - say: everybody
    keepsOpen: three
    when: [{ object: { target: configmap/archive, path: data, has: 'cluster.\n  allow 10.244.0.0/16;\n  deny all;' }, met: false }]
    run: ["sed -i 's#deny all;#allow 192.168.56.0/24; deny all;#' archive.yaml", "kubectl apply -f archive.yaml", "kubectl rollout restart deployment archive"]
  - say: everybody
    keepsOpen: three
    when: [{ object: { target: deployment/archive, path: "spec.template.spec.containers[0].volumeMounts", has: /etc/nginx }, met: false }]
    run: ["kubectl patch deployment archive --type=json -p '[{\"op\":\"remove\",\"path\":\"/spec/template/spec/containers/0/volumeMounts\"}]'"]
  - say: local
    keepsOpen: one
    when: [{ object: { target: service/archive, path: spec.internalTrafficPolicy, equals: Local } }]
    run:
      - "kubectl get configmap kube-proxy -n kube-system -o yaml | sed s#10.200.0.0#10.244.0.0# | kubectl replace -f -"
      - "kubectl scale deployment archive --replicas=3"
      - "kubectl patch service archive -p '{\"spec\":{\"internalTrafficPolicy\":\"Local\"}}'"
decoys:
  - ["kubectl rollout restart deployment archive"]
  - ["kubectl delete pod -l app=reader", "kubectl apply -f readers.yaml"]
  - ["kubectl rollout restart daemonset kube-proxy -n kube-system"]
presenter: { notes: true, checkpoints: [look, fix] }
