title: { en: Route by header and by weight, es: Enrutar por cabecera y por peso }
certs: [CKA/gateway-api]
weight: 6
study: [nine-of-ten]
skills: [gateways]
draw: { percent: [20, 25, 40] }
cluster: "{ workers: 1, addons: { traefik: true, metallb: true } }"
namespace: <ns>
setup: |
  for app in <old> <new>; do
    k create deployment $app --image=hashicorp/http-echo:1.0 -- /http-echo -text=$app
    k expose deployment $app --port=80 --target-port=5678
  done
  echo '{apiVersion: gateway.networking.k8s.io/v1, kind: Gateway, metadata: {name: <gateway>},
    spec: {gatewayClassName: traefik, listeners: [{name: http, port: 80, protocol: HTTP}]}}' | k create -f -
  echo '192.168.56.240 <site>.example' >> /etc/hosts
text:
  en: Create the HTTPRoute `<route>` for the host `<site>.example` on the Gateway `<gateway>`.
  es: Crea la HTTPRoute `<route>` para el host `<site>.example` en el Gateway `<gateway>`.
goals:
  header:
    en: Requests with the header `X-Track` set to `<track>` all go to the Service `<new>`.
    es: Todas las peticiones con la cabecera `X-Track` igual a `<track>` deben ir al Service `<new>`.
    check:
      like:
        target: httproute/<ns>/<route>
        has: { spec: { parentRefs: [{ name: <gateway> }], hostnames: [<site>.example], rules: [{ matches: [{ headers: [{ value: <track> }] }] }] } }
      and:
        - succeeds: |
            for n in 1 2 3 4 5; do
              seen=$(curl -sS -m 3 -H X-Track:<track> http://<site>.example/)
              echo "$seen" | grep -q <new> ||
                found "A request with X-Track: <track> gets %s, not the page of <new>." \
                  "Una petición con X-Track: <track> recibe %s, no la página de <new>." "$seen"
            done
  split:
    en: Of the other requests, <percent> % go to `<new>`, and the rest to the Service `<old>`.
    es: De las demás, el <percent> % va a `<new>` y el resto al Service `<old>`.
    check:
      like: { target: httproute/<ns>/<route>, has: { spec: { rules: [{ backendRefs: [{ name: <old>, port: 80 }, { name: <new>, port: 80 }] }] } } }
      and:
        - reach: { from: laptop, to: "http://<site>.example/" }
        - succeeds: |
            route=$(kubectl -n <ns> get httproute <route> -o json)
            echo "$route" | jq -e '[.spec.rules[].backendRefs | select(length == 2) |
              100 * (.[] | select(.name == "<new>").weight) / (map(.weight) | add)] == [<percent>]' ||
                found "The weights are %s, which does not give <new> <percent> %." \
                  "Los pesos son %s, y eso no le da a <new> el <percent> %." \
                  "$(echo "$route" | jq -r '.spec.rules[].backendRefs | select(length > 1)[] | .name, .weight')"
solutions:
  - |
    kubectl -n <ns> apply -f - <<EOF
    apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata: { name: <route> }
    spec:
      parentRefs: [{ name: <gateway> }]
      hostnames: [<site>.example]
      rules:
        - matches: [{ headers: [{ name: X-Track, value: <track> }] }]
          backendRefs: [{ name: <new>, port: 80 }]
        - backendRefs:
            - { name: <new>, port: 80, weight: <percent> }
            - { name: <old>, port: 80, weight: $((100 - <percent>)) }
    EOF
alsoWrong: { 100 - <percent>: "100", "hostnames: [<site>.example]": "" }
