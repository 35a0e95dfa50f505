title: { en: A DNS alias for a Service, es: Un alias DNS para un Service }
certs: [CKA/coredns, CKAD/services]
weight: 4
study: [service-names, db-not-found]
skills: [service-names]
namespace: <ns>
setup: |
  kubectl create namespace <far>
  kubectl -n <far> create deployment <app> --image=hashicorp/http-echo:1.0 -- /http-echo -text=<page>
  kubectl -n <far> expose deployment <app> --port=80 --target-port=5678
  k run <client> --image=busybox:1.37 -- sleep infinity
text:
  en: The Service `<app>` is in another namespace.
  es: El Service `<app>` está en otro namespace.
goals:
  alias:
    en: Create the ExternalName Service `<alias>` for it, so that the pod `<client>` reaches it at `http://<alias>`.
    es: Crea para él el Service ExternalName `<alias>`, de modo que el pod `<client>` llegue a él con `http://<alias>`.
    check:
      like: { target: service/<ns>/<alias>, has: { spec: { type: ExternalName } } }
      and:
        - succeeds: |
            kubectl -n <ns> exec <client> -- wget -q -T 2 -O - http://<alias> | grep -q <page> ||
              found "The pod <client> does not get the page from http://<alias>. The externalName is %s." \
                "El pod <client> no recibe la página de http://<alias>. El externalName es %s." \
                "$(kubectl -n <ns> get service <alias> -o jsonpath='{.spec.externalName}')"
    diagnosis: |
      seen=$(kubectl -n <ns> get service <alias> -o jsonpath='{.spec.externalName}') && [ -n "$seen" ] || exit
      [ "${seen%.}" = <app>.<far>.svc.cluster.local ] || kubectl -n <ns> exec <client> -- nslookup "${seen%.}." ||
        found "The externalName %s does not resolve. DNS adds no search domain to it, so it must be complete: <app>.<far>.svc.cluster.local." \
          "El externalName %s no se resuelve. El DNS no le añade dominios de búsqueda, así que debe ser completo: <app>.<far>.svc.cluster.local." "$seen"
  server:
    en: Write the address of the name server that this pod uses to `/opt/answer`.
    es: Escribe en `/opt/answer` la dirección del servidor DNS que usa ese pod.
    check: { answer: { is: 10.96.0.10 } }
solutions:
  - |
    kubectl get services -A
    kubectl -n <ns> create service externalname <alias> --external-name=<app>.<far>.svc.cluster.local
    kubectl -n <ns> exec <client> -- awk '/^nameserver/ { print $2 }' /etc/resolv.conf > /opt/answer
alsoWrong: { .<far>.svc.cluster.local: "" }
