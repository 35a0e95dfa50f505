title: { en: "Which of the two answers?", es: "¿Cuál de los dos responde?" }
skills: [namespaces]
study: [first-namespace]
draw: { name: [<app>, <app>, <app>.default, <app>.<team>, default.<app>] }
setup: |
  kubectl create namespace <team>
  sleep 1
  for name in default <team>; do
    kubectl -n $name create deployment <app> --image=hashicorp/http-echo:1.0 -- /http-echo "-text=hello from $name"
    kubectl -n $name expose deployment <app> --port=80 --target-port=5678
  done
  kubectl -n <team> run client --image=curlimages/curl:8.11.1 --command -- sleep infinity
picture: [namespace/default, namespace/<team>]
text:
  en: The namespaces `default` and `<team>` each have a Service `<app>`. The pod `client` runs in `<team>`, and calls `http://<name>`. Who answers?
  es: Los namespaces `default` y `<team>` tienen cada uno un Service `<app>`. El pod `client` corre en `<team>` y llama a `http://<name>`. ¿Quién responde?
options:
  own: { en: the Service in `<team>`, es: el Service de `<team>`, shows: "hello from <team>" }
  default: { en: the Service in `default`, es: el Service de `default`, shows: "hello from default" }
  nobody: { en: "nobody, the name is unknown", es: "nadie, el nombre no existe", shows: "Could not resolve" }
run:
  - kubectl exec client -n <team> -- curl -sS http://<name>
hints:
  - en: A short name depends on where the caller is. A longer one begins with the Service.
    es: Un nombre corto depende de dónde está quien llama. Uno más largo empieza por el Service.
note:
  en: A short name means the Service in the caller's own namespace. `SERVICE.NAMESPACE`, in that order, works from everywhere.
  es: Un nombre corto es el Service del namespace de quien llama. `SERVICE.NAMESPACE`, en ese orden, funciona desde cualquier lugar.
