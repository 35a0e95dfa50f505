title: { en: A broken kubeconfig, es: Un kubeconfig roto }
certs: [CKA/clusters-and-nodes]
weight: 4
study: [port-6443, not-valid-for]
skills: [certificates]
draw: { port: [443, 6433, 8443] }
namespace: <ns>
settle: 0s
breaks: |
  sed s/:6443/:<port>/ ~/.kube/config > /opt/<name>.conf
  kubectl --kubeconfig /opt/<name>.conf config rename-context kubernetes-admin@kubernetes <context>
  kubectl --kubeconfig /opt/<name>.conf config set-context <old> --cluster=<gone> --user=kubernetes-admin
  kubectl --kubeconfig /opt/<name>.conf config use-context <old>
text:
  en: The kubeconfig `/opt/<name>.conf` does not work.
  es: El kubeconfig `/opt/<name>.conf` no funciona.
goals:
  contexts:
    en: Write the names of its contexts to `/opt/answer`.
    es: Escribe los nombres de sus contextos en `/opt/answer`.
    check: { answer: { names: [<context>, <old>] } }
  works:
    en: Repair it, so that `kubectl --kubeconfig /opt/<name>.conf get nodes` works and verifies the server’s certificate. Do not replace it with another file.
    es: Repáralo, de modo que `kubectl --kubeconfig /opt/<name>.conf get nodes` funcione y verifique el certificado del servidor. No lo sustituyas por otro archivo.
    check:
      succeeds: |
        error=$(kubectl --kubeconfig /opt/<name>.conf get nodes 2>&1) ||
          found 'The command kubectl says %s.' 'El comando kubectl dice %s.' "$(echo "$error" | tail -n 1)"
        contexts=$(kubectl --kubeconfig /opt/<name>.conf config get-contexts -o name)
        echo "$contexts" | grep -qx -e <context> -e <old> ||
          found 'The file has lost its own contexts, and has %s instead.' 'El archivo ha perdido sus contextos, y en su lugar tiene %s.' "$contexts"
        ! kubectl --kubeconfig /opt/<name>.conf config view --minify | grep -q 'insecure-skip-tls-verify: true' ||
          found 'Its current cluster has insecure-skip-tls-verify: true.' 'Su clúster actual tiene insecure-skip-tls-verify: true.'
  namespace:
    en: Make this namespace the default of its current context.
    es: Haz que su contexto actual use este namespace por defecto.
    check:
      succeeds: |
        namespace=$(kubectl --kubeconfig /opt/<name>.conf config view -o json | jq -r '.["current-context"] as $name | .contexts[] | select(.name == $name) | .context.namespace // "default"')
        [ "$namespace" = <ns> ] ||
          found 'The namespace of its current context is %s, not <ns>.' 'El namespace de su contexto actual es %s, no <ns>.' "$namespace"
solutions:
  - |
    export KUBECONFIG=/opt/<name>.conf
    kubectl config get-contexts -o name > /opt/answer
    kubectl config use-context <context>
    sed -i s/:<port>/:6443/ $KUBECONFIG
    kubectl config set-context --current --namespace=<ns>
alsoWrong:
  sed -i: sed -n
  "sed -i s/:<port>/:6443/": cp ~/.kube/config
  "sed -i s/:<port>/:6443/ $KUBECONFIG": kubectl config set-cluster kubernetes --server=https://192.168.56.11:6443 --insecure-skip-tls-verify
