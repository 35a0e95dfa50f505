title: { en: CoreDNS runs and knows no Service, es: CoreDNS corre y no conoce ningún Service }
skills: [cluster-dns]
study: [full-names-only]
minutes: 3
find: [<domain>]
draw: { domain: [cluster.lan, "<other>.local", k8s.local] }
breaks: |
  k create deployment <app> --image=hashicorp/http-echo:1.0 -- /http-echo -text=<page>
  k expose deployment <app> --port=80 --target-port=5678
  k run client --image=curlimages/curl:8.11.1 --command -- sleep infinity
  kubectl -n kube-system get configmap coredns -o yaml | sed 's/kubernetes cluster.local/kubernetes <domain>/' | kubectl replace -f -
  kubectl -n kube-system delete pods -l k8s-app=kube-dns
picture: [pod/client, dns, service/<app>]
text:
  en: No pod can call a Service by its name, although the pods of CoreDNS in `kube-system` are Ready. Fix that for the whole cluster, without changing the nodes.
  es: Ningún pod puede llamar a un Service por su nombre, aunque los pods de CoreDNS en `kube-system` están listos. Arréglalo para todo el clúster, sin cambiar los nodos.
goals:
  reached:
    en: "`client` gets an answer from `<app>`, by its short and its full name."
    es: Que `client` reciba respuesta de `<app>`, por su nombre corto y por el completo.
    check:
      reach: { from: pod/client, to: "http://<app>/", says: <page> }
      and: [{ reach: { from: pod/client, to: "http://<app>.default.svc.cluster.local/", says: <page> } }]
      stableFor: 1s
hints:
  - en: A pod completes a short name with the domains in its `/etc/resolv.conf`. Which domain does CoreDNS serve?
    es: Un pod completa un nombre corto con los dominios de su `/etc/resolv.conf`. ¿Qué dominio sirve CoreDNS?
  - en: Read the line `kubernetes` in the ConfigMap `coredns`. After `kubectl edit`, a `kubectl rollout restart` saves you the wait.
    es: Lee la línea `kubernetes` del ConfigMap `coredns`. Tras `kubectl edit`, un `kubectl rollout restart` te ahorra la espera.
solutions:
  - |
    kubectl -n kube-system get configmap coredns -o yaml | sed 's/kubernetes <domain>/kubernetes cluster.local/' | kubectl replace -f -
    kubectl -n kube-system rollout restart deployment coredns
note:
  en: CoreDNS served `<domain>`, while the pods asked for names in `cluster.local`. The domain is set in the Corefile and in each kubelet, and nothing checks that they match.
  es: CoreDNS servía `<domain>`, y los pods preguntaban por nombres de `cluster.local`. El dominio se define en el Corefile y en cada kubelet, y nadie comprueba que coincidan.
