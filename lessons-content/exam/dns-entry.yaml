title: { en: A name of your own in CoreDNS, es: Un nombre propio en CoreDNS }
certs: [CKA/coredns]
weight: 6
study: [sleeping-typo, db-not-found]
skills: [cluster-dns]
draw: { address: 10..99 }
namespace: <ns>
setup: k run <client> --image=busybox:1.37 -- sleep infinity
text:
  en: You can test names from the pod `<client>`.
  es: Puedes probar los nombres desde el pod `<client>`.
goals:
  backup:
    en: Save the ConfigMap of CoreDNS, unchanged and as YAML, in `/opt/coredns.yaml`.
    es: Guarda el ConfigMap de CoreDNS, sin cambios y en YAML, en `/opt/coredns.yaml`.
    check:
      manifest: { path: /opt/coredns.yaml, target: configmap/kube-system/coredns, has: { data: { Corefile: { $has: kubernetes cluster.local } } }, lacks: <name>.internal }
  entry:
    en: Make CoreDNS answer `<name>.internal` with `192.0.2.<address>`. The names of Services must still resolve.
    es: Haz que CoreDNS responda a `<name>.internal` con `192.0.2.<address>`. Los nombres de los Services deben seguir resolviéndose.
    check:
      succeeds: |
        ask() {
          seen=$(kubectl -n <ns> exec <client> -- nslookup $1.)
          echo "$seen" | grep -qwF $2 ||
            found "The command nslookup $1 gives %s, not $2." "El comando nslookup $1 da %s, no $2." "$(echo "$seen" | grep . | tail -n 1)"
        }
        ask <name>.internal 192.0.2.<address>
        ask kubernetes.default.svc.cluster.local 10.96.0.1
    diagnosis: |
      block=$(kubectl -n kube-system get configmap coredns -o jsonpath='{.data.Corefile}' | sed 's/#.*//' | sed -n '/^\s*hosts\s*{/,/}/p')
      [ -n "$block" ] && [[ $block != *fallthrough* ]] || exit
      kubectl -n <ns> exec <client> -- nslookup kubernetes.default.svc.cluster.local. 2>&1 | grep -q SERVFAIL &&
        found "The names of Services give SERVFAIL: the hosts block has no fallthrough, so it passes no other name on." \
          "Los nombres de los Services dan SERVFAIL: al bloque hosts le falta fallthrough, así que no deja pasar los demás nombres."
solutions:
  - |
    kubectl -n kube-system get configmap coredns -o yaml > /opt/coredns.yaml
    cat > block <<EOF
            hosts {
               192.0.2.<address> <name>.internal
               fallthrough
            }
    EOF
    sed '/^ *ready$/r block' /opt/coredns.yaml | kubectl replace -f -
    kubectl -n kube-system rollout restart deployment coredns
alsoWrong: { fallthrough: "" }
