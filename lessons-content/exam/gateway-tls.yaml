title: { en: From an Ingress to a Gateway with TLS, es: De un Ingress a un Gateway con TLS }
certs: [CKA/gateway-api, CKA/ingress]
weight: 8
study: [first-gateway, gateway-no-address, first-ingress]
skills: [gateways]
draw: { port: 8001..8099 }
cluster: "{ workers: 1, addons: { traefik: true, metallb: true } }"
namespace: <ns>
setup: |
  k create deployment <app> --image=hashicorp/http-echo:1.0 -- /http-echo -text=<page>
  k expose deployment <app> --port=<port> --target-port=5678
  certify() {
    openssl req -x509 -newkey rsa:2048 -nodes -days 365 -subj /CN=$2.example -addext subjectAltName=DNS:$2.example -keyout /tmp/tls.key -out /opt/tls.crt
    k create secret tls $1 --cert=/opt/tls.crt --key=/tmp/tls.key
    rm /tmp/tls.key
  }
  certify <otherSecret> <otherSite>; certify <secret> <site>
  k create ingress <old> --rule='<site>.example/*=<app>:<port>,tls=<secret>'
  echo '192.168.56.240 <site>.example' >> /etc/hosts
text:
  en: Replace the Ingress `<old>` with the Gateway API. Clients trust `/opt/tls.crt`.
  es: Sustituye el Ingress `<old>` por la Gateway API. Los clientes confían en `/opt/tls.crt`.
goals:
  gateway:
    en: Create the Gateway `<gateway>` of the installed class. Its HTTPS listener on port 443 has the Ingress’s host and certificate.
    es: Crea el Gateway `<gateway>` de la clase instalada. Su listener HTTPS, en el puerto 443, tiene el host y el certificado del Ingress.
    check:
      like:
        target: gateway/<ns>/<gateway>
        has:
          spec:
            gatewayClassName: traefik
            listeners: [{ port: 443, protocol: HTTPS, hostname: <site>.example, tls: { certificateRefs: [{ name: <secret> }] } }]
  route:
    en: Attach the HTTPRoute `<route>` to it, with the same host and backend.
    es: Conéctale la HTTPRoute `<route>`, con el mismo host y backend.
    check:
      like:
        target: httproute/<ns>/<route>
        has: { spec: { parentRefs: [{ name: <gateway> }], hostnames: [<site>.example], rules: [{ backendRefs: [{ name: <app>, port: <port> }] }] } }
  replaced:
    en: Delete the Ingress. HTTPS must still work.
    es: Borra el Ingress. HTTPS debe seguir funcionando.
    check:
      object: { target: ingress/<ns>/<old>, path: metadata.name, equals: <none> }
      and:
        - succeeds: |
            seen=$(curl -sS -m 3 --cacert /opt/tls.crt https://<site>.example/a)
            echo "$seen" | grep -q <page> ||
              found "The address https://<site>.example/a gives %s, not the page of <app>." "La dirección https://<site>.example/a da %s, no la página de <app>." "$seen"
solutions:
  - |
    kubectl -n <ns> describe ingress <old>
    kubectl -n <ns> apply -f - <<EOF
    apiVersion: gateway.networking.k8s.io/v1
    kind: Gateway
    metadata: { name: <gateway> }
    spec:
      gatewayClassName: traefik
      listeners:
        - name: https
          port: 443
          protocol: HTTPS
          hostname: <site>.example
          tls: { certificateRefs: [{ name: <secret> }] }
    ---
    apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata: { name: <route> }
    spec:
      parentRefs: [{ name: <gateway> }]
      hostnames: [<site>.example]
      rules: [{ backendRefs: [{ name: <app>, port: <port> }] }]
    EOF
    kubectl -n <ns> delete ingress <old>
alsoWrong: { "name: <secret>": "name: <otherSecret>" }
note:
  en: An Ingress holds both the certificate and the rules. In the Gateway API, the listener has the certificate, and the route has the rules.
  es: Un Ingress contiene el certificado y las reglas. En la Gateway API, el listener tiene el certificado, y la ruta tiene las reglas.
