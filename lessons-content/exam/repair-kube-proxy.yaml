title: { en: New Services do not work, es: Los Services nuevos no funcionan }
certs: [CKA/services-and-networking]
weight: 6
study: [kube-proxy, three-shut-doors]
skills: [kube-proxy]
namespace: <ns>
breaks: |
  kubectl -n kube-system get daemonset kube-proxy -o yaml | sed 's#--config=/var/lib/kube-proxy/config.conf#--config=/var/lib/kube-proxy/<wrong>.conf#' | kubectl replace -f -
  kubectl -n kube-system delete pods -l k8s-app=kube-proxy
  k run <app> --image=nginx:1.27
  k expose pod <app> --port=80
  k run <client> --image=busybox:1.37 -- sleep infinity
text:
  en: The new Service `<app>` has an endpoint, but the pod `<client>` gets no answer from it. Older Services work.
  es: El Service nuevo `<app>` tiene un endpoint, pero el pod `<client>` no recibe respuesta de él. Los Services anteriores funcionan.
goals:
  repaired:
    en: Repair the cause on all nodes, so that `http://<app>` answers.
    es: Repara la causa en todos los nodos, de modo que `http://<app>` responda.
    check:
      like: { target: daemonset/kube-system/kube-proxy, ready: true, has: { status: { numberReady: 2 } } }
      and: [{ reach: { from: pod/<ns>/<client>, to: "http://<app>/" } }]
    diagnosis: |
      file=$(kubectl -n kube-system get daemonset kube-proxy -o yaml | sed -n 's#^ *- --config=/var/lib/kube-proxy/##p')
      keys=$(kubectl -n kube-system get configmap kube-proxy -o json | jq -r '.data | keys | join(", ")')
      [ -z "$file" ] || [[ ", $keys," == *", $file,"* ]] ||
        found "The --config of kube-proxy names the file $file, but the keys of its ConfigMap are %s." \
          "El --config de kube-proxy apunta al archivo $file, pero las claves de su ConfigMap son %s." "$keys"
solutions:
  - |
    kubectl -n kube-system logs daemonset/kube-proxy
    kubectl -n kube-system get daemonset kube-proxy -o yaml | sed s/<wrong>.conf/config.conf/ | kubectl replace -f -
decoys: [kubectl -n kube-system rollout restart daemonset kube-proxy]
