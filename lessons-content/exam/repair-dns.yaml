title: { en: Names do not resolve, es: Los nombres no se resuelven }
certs: [CKA/services-and-networking, CKA/coredns]
weight: 6
study: [sleeping-typo, behind-the-first]
skills: [cluster-dns]
draw: { wrong: [kubernets, kuberentes, kubernetis] }
namespace: <ns>
setup: |
  k run <app> --image=nginx:1.27
  k expose pod <app> --port=80
  k run <client> --image=busybox:1.37 -- sleep infinity
breaks: |
  kubectl -n kube-system get configmap coredns -o yaml | sed 's/kubernetes cluster.local/<wrong> cluster.local/' | kubectl replace -f -
  kubectl -n kube-system delete pods -l k8s-app=kube-dns
text:
  en: The pod `<client>` reaches the Service `<app>` by its address, but not by its name.
  es: El pod `<client>` llega al Service `<app>` por su dirección, pero no por su nombre.
goals:
  repaired:
    en: Repair the cause for the whole cluster, so that `http://<app>` answers.
    es: Repara la causa para todo el clúster, de modo que `http://<app>` responda.
    check:
      podsReady: { namespace: kube-system, selector: k8s-app=kube-dns, count: 1 }
      and:
        - reach: { from: pod/<ns>/<client>, to: "http://<app>/" }
        - succeeds: |
            kubectl -n <ns> exec <client> -- nslookup kubernetes.default.svc.cluster.local. | grep -qwF 10.96.0.1 ||
              found 'In the pod <client>, the name of the Service kubernetes still does not resolve.' 'En el pod <client>, el nombre del Service kubernetes sigue sin resolverse.'
    diagnosis: |
      kubectl -n kube-system get configmap coredns -o jsonpath='{.data.Corefile}' | grep -qw <wrong> && exit
      kubectl -n kube-system logs -l k8s-app=kube-dns | grep -q "Unknown directive '<wrong>'" || exit
      kubectl -n kube-system logs -l k8s-app=kube-dns | grep -qv <wrong> ||
        found "The Corefile no longer has <wrong>, but the pods of CoreDNS were not restarted, and have not read it yet." \
          "El Corefile ya no tiene <wrong>, pero los pods de CoreDNS no se reiniciaron y aún no lo han leído."
solutions:
  - |
    kubectl -n kube-system logs -l k8s-app=kube-dns
    kubectl -n kube-system get configmap coredns -o yaml | sed s/<wrong>/kubernetes/ | kubectl replace -f -
    kubectl -n kube-system rollout restart deployment coredns
decoys: [kubectl -n kube-system rollout restart deployment coredns]
