title: { en: From pod to pod, es: De pod a pod }
certs: [CKA/pod-connectivity]
weight: 4
study: [hand-pod-network, some-requests]
skills: [pod-network]
draw: { code: 1000..9999, port: 8001..8099, node other: [node-1, node-2] }
cluster: "workers: 2"
namespace: <ns>
setup: |
  k create secret generic <app> --from-literal=PAGE=<word>-<code>
  k run <app> --image=hashicorp/http-echo:1.0 --port=<port> --override-type=strategic \
    --overrides='{"spec":{"nodeName":"<node>","containers":[{"name":"<app>","envFrom":[{"secretRef":{"name":"<app>"}}]}]}}' -- '-text=$(PAGE)' -listen=:<port>
  k run <client> --image=busybox:1.37 --overrides='{"spec":{"nodeName":"<other>"}}' -- sleep infinity
text:
  en: The pod `<app>` serves HTTP, and has no Service. The pod `<client>` has `wget`.
  es: El pod `<app>` sirve HTTP y no tiene Service. El pod `<client>` tiene `wget`.
goals:
  page:
    en: Write the page that `<app>` serves to `/opt/page`.
    es: Escribe en `/opt/page` la página que sirve `<app>`.
    check: { answer: { path: /opt/page, is: <word>-<code> } }
  range:
    en: Write the pod address range of its node, in CIDR notation, to `/opt/answer`.
    es: Escribe en `/opt/answer` el rango de direcciones de pods de su nodo, en notación CIDR.
    check:
      succeeds: |
        [ -e /opt/answer ] || missing /opt/answer
        seen=$(xargs < /opt/answer); range=$(kubectl get node <node> -o jsonpath='{.spec.podCIDR}')
        [ "$seen" = "$range" ] ||
          found "The file /opt/answer says %s, but <node> has the range $range." "El archivo /opt/answer dice %s, pero <node> tiene el rango $range." "$(lines /opt/answer)"
solutions:
  - |
    ip=$(kubectl -n <ns> get pod <app> -o jsonpath='{.status.podIP}')
    kubectl -n <ns> exec <client> -- wget -q -O - http://$ip:<port> > /opt/page
    kubectl get node <node> -o jsonpath='{.spec.podCIDR}' > /opt/answer
alsoWrong: { "node <node> -o jsonpath='{": "nodes -o jsonpath='{.items[*]" }
