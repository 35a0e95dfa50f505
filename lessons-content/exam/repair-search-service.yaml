title: { en: One Service among many, es: Un Service entre muchos }
certs: [CKA/services-and-networking, CKAD/services, CKAD/debugging]
weight: 6
study: [service-selector, first-namespace]
skills: [services, namespaces]
draw: { stage otherStage: [dev, prod], service: [web, api, admin] }
setup: |
  object() { printf -- '---\n{apiVersion: v1, kind: %s, metadata: {%s}, spec: {%s}}\n' "$@"; }
  namespaces=$(echo {<first>,<second>,<third>,<fourth>,<fifth>,<sixth>}-{dev,prod})
  for ns in $namespaces; do object Namespace "name: $ns" ''; done | kubectl create -f -
  sleep 3
  for ns in $namespaces; do
    labels="app: ${ns%-*}, stage: ${ns#*-}"
    object Pod "namespace: $ns, name: server, labels: {$labels}" "containers: [{name: nginx, image: 'nginx:1.27'}]"
    for name in web api admin; do object Service "namespace: $ns, name: $name" "selector: {$labels}, ports: [{port: 80}]"; done
  done | kubectl create -f -
breaks: kubectl -n <first>-<stage> set selector service <service> app=<first>,stage=<otherStage>
text:
  en: Monitoring reports that one Service of the cluster has no endpoints, but not which one.
  es: La monitorización avisa de que un Service del clúster no tiene endpoints, pero no dice cuál.
goals:
  found:
    en: Write that Service to `/opt/answer`, as `NAMESPACE/NAME`.
    es: Escribe ese Service en `/opt/answer`, como `NAMESPACE/NOMBRE`.
    check: { answer: { is: <first>-<stage>/<service> } }
  repaired:
    en: Make it lead to the pod of its namespace. The other Services must keep working.
    es: Haz que lleve al pod de su namespace. Los demás Services deben seguir funcionando.
    check:
      succeeds: |
        served=$(kubectl get endpointslices -A -o json |
          jq -r '.items[] | select(.endpoints[0].targetRef.name == "server").metadata | .namespace + "/" + .labels["kubernetes.io/service-name"]')
        lacking=$(for each in {<first>,<second>,<third>,<fourth>,<fifth>,<sixth>}-{dev,prod}/{web,api,admin}; do echo "$served" | grep -qxF $each || echo $each; done)
        [ -z "$lacking" ] || found 'Services that do not lead to their pod: %s.' 'Services que no llevan a su pod: %s.' "$lacking"
        ssh node-1 curl -sf -m 3 $(kubectl -n <first>-<stage> get service <service> -o jsonpath='{.spec.clusterIP}') ||
          found '<first>-<stage>/<service> has its endpoint, but a request to its port 80 fails.' '<first>-<stage>/<service> tiene su endpoint, pero falla una petición a su puerto 80.'
solutions:
  - |
    kubectl get endpointslices -A | grep -v 10.244
    echo <first>-<stage>/<service> > /opt/answer
    kubectl -n <first>-<stage> get pods --show-labels
    kubectl -n <first>-<stage> set selector service <service> app=<first>,stage=<stage>
alsoWrong: { "set selector service <service> app=<first>,stage=<stage>": label pod server stage=<otherStage> --overwrite }
