title: { en: A LoadBalancer Service, es: Un Service LoadBalancer }
certs: [CKA/service-types]
weight: 4
study: [local-only, wrong-sender]
skills: [node-ports]
draw: { port: 8001..8099, taken: 1..3 }
cluster: "{ workers: 1, addons: { metallb: true } }"
namespace: <ns>
setup: |
  for n in $(seq <taken>); do k create service loadbalancer <other>-$n --tcp=80; done
  k create deployment <app> --image=nginx:1.27
  k expose deployment <app> --port=<port> --target-port=80
goals:
  type:
    en: Change the Service `<app>` so that it gets an external address from the load balancer.
    es: Cambia el Service `<app>` para que el balanceador le dé una dirección externa.
    check: { like: { target: service/<ns>/<app>, has: { spec: { type: LoadBalancer }, status: { loadBalancer: { ingress: [{}] } } } } }
  source:
    en: Its pods must see the addresses of external clients.
    es: Sus pods deben ver las direcciones de los clientes externos.
    check: { like: { target: service/<ns>/<app>, has: { spec: { externalTrafficPolicy: Local } } } }
  address:
    en: Write its external address and port to `/opt/answer`, as `ADDRESS:PORT`.
    es: Escribe su dirección externa y su puerto en `/opt/answer`, como `DIRECCIÓN:PUERTO`.
    check:
      succeeds: |
        [ -e /opt/answer ] || missing /opt/answer
        seen=$(xargs < /opt/answer); address=$(kubectl -n <ns> get service <app> -o jsonpath='{.status.loadBalancer.ingress[0].ip}')
        [ "$seen" = "$address:<port>" ] ||
          found "The file /opt/answer says %s, not $address:<port>." "El archivo /opt/answer dice %s, no $address:<port>." "$(lines /opt/answer)"
      and: [{ like: { target: service/<ns>/<app>, has: { spec: { ports: [{ port: <port> }] }, status: { loadBalancer: { ingress: [{}] } } } } }]
solutions:
  - |
    kubectl -n <ns> patch service <app> -p '{"spec":{"type":"LoadBalancer","externalTrafficPolicy":"Local"}}'
    sleep 5
    kubectl -n <ns> get service <app> -o jsonpath='{.status.loadBalancer.ingress[0].ip}:<port>' > /opt/answer
alsoWrong: { ".status.loadBalancer.ingress[0].ip": .spec.clusterIP }
