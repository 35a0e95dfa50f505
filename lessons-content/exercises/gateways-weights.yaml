title: { en: Weights of zero and one, es: Pesos de cero y uno }
skills: [gateways]
study: [nine-of-ten]
draw: { blueWeight greenWeight: [0, 1, 1] }
cluster: "{ workers: 1, addons: { traefik: true, metallb: true } }"
setup: |
  for app in blue green; do
    k create deployment $app --image=hashicorp/http-echo:1.0 -- /http-echo -text=$app
    k expose deployment $app --port=80 --target-port=5678
  done
  k scale deployment blue --replicas=3
  k create -f - <<EOF
  apiVersion: gateway.networking.k8s.io/v1
  kind: Gateway
  metadata: { name: <gateway> }
  spec:
    gatewayClassName: traefik
    listeners: [{ name: http, port: 80, protocol: HTTP }]
  ---
  apiVersion: gateway.networking.k8s.io/v1
  kind: HTTPRoute
  metadata: { name: <site> }
  spec:
    parentRefs: [{ name: <gateway> }]
    hostnames: [<site>.example]
    rules:
    - backendRefs:
      - { name: blue, port: 80, weight: <blueWeight> }
      - { name: green, port: 80, weight: <greenWeight> }
  EOF
  echo '192.168.56.240 <site>.example' >> /etc/hosts
picture: [gateway/<gateway>]
text:
  en: A rule of an HTTPRoute has two backends. `blue` has 3 pods and the weight <blueWeight>, and `green` has 1 pod and the weight <greenWeight>. You send 20 requests. Who answers them?
  es: Una regla de un HTTPRoute tiene dos backends. `blue` tiene 3 pods y peso <blueWeight>, y `green`, 1 pod y peso <greenWeight>. Envías 20 peticiones. ¿Quién las responde?
options:
  blue: { en: "Only `blue`", es: "Solo `blue`", shows: "[blue]" }
  green: { en: "Only `green`", es: "Solo `green`", shows: "[green]" }
  both: { en: Both of them, es: Los dos, shows: "[blue green]" }
  neither: { en: "Neither: the sum is not 100", es: "Ninguno: no suman 100", shows: "404" }
run:
  - for n in $(seq 20); do curl -sS <site>.example; done > answers
  - echo "[$(sort -u answers | xargs)]"
hints:
  - en: A backend's share is its weight, divided by the sum of all weights.
    es: La parte de un backend es su peso dividido por la suma de todos los pesos.
note:
  en: Weights are proportions. 1 and 1 give each backend half, and 0 gives it nothing. The number of pods makes no difference.
  es: Los pesos son proporciones. Con 1 y 1, cada backend recibe la mitad, y con 0, nada. El número de pods no influye.
