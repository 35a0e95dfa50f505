title: { en: A certificate that does not come, es: Un certificado que no llega }
skills: [cert-manager]
study: [overdue-renewal]
minutes: 3
find: [<issuer>, <ca>]
draw: { wrong: [<ca>, <ca>-key, ca-<ca>] }
setup: |
  kubectl apply -f https://github.com/cert-manager/cert-manager/releases/download/v1.19.2/cert-manager.yaml
  kubectl wait -n cert-manager --for=condition=Available deployment --all --timeout=90s
  openssl req -x509 -newkey rsa:2048 -nodes -days 3650 -subj /CN=<ca> -keyout /tmp/ca.key -out /tmp/ca.crt
  k create secret tls <ca>-ca --cert=/tmp/ca.crt --key=/tmp/ca.key
  rm /tmp/ca.key
breaks: |
  k apply -f - <<X
  { apiVersion: cert-manager.io/v1, kind: Issuer, metadata: { name: <issuer> }, spec: { ca: { secretName: <wrong> } } }
  ---
  { apiVersion: cert-manager.io/v1, kind: Certificate, metadata: { name: <app> }, spec: { secretName: <app>-tls, dnsNames: [<site>.example], issuerRef: { name: <issuer> } } }
  X
settle: 3s
picture: [certificate/<app>]
text:
  en: The Certificate `<app>` should be signed by the team's own CA, but it does not become Ready. Find out why, and fix it.
  es: La CA propia del equipo debería firmar el Certificate `<app>`, pero este no llega a estar listo. Averigua por qué y arréglalo.
goals:
  issued:
    en: The Certificate `<app>` is Ready, signed by the team's CA.
    es: El Certificate `<app>` listo, firmado por la CA del equipo.
    check:
      object: { target: certificate/<app>, path: "status.conditions[type=Ready].status", equals: "True" }
      and: [{ succeeds: "kubectl get secret <app>-tls -o jsonpath='{.data.tls\\.crt}' | base64 -d > /tmp/tls.crt && openssl verify -CAfile /tmp/ca.crt /tmp/tls.crt" }]
      stableFor: 1s
hints:
  - { en: "Follow the chain with `describe`: Certificate, CertificateRequest, Issuer.", es: "Sigue la cadena con `describe`: Certificate, CertificateRequest, Issuer." }
  - { en: "Compare the Secret that the Issuer names with those that exist, and correct it with `edit`.", es: "Compara el Secret que nombra el Issuer con los que existen, y corrígelo con `edit`." }
solutions:
  - |
    kubectl patch issuer <issuer> --type=merge -p '{"spec":{"ca":{"secretName":"<ca>-ca"}}}'
decoys:
  - kubectl delete certificaterequests --all
note:
  en: The Issuer named a Secret that does not exist, so it had no key to sign with. The request waited, and went on by itself once the Issuer was Ready.
  es: El Issuer nombraba un Secret que no existe, así que no tenía clave con la que firmar. La solicitud esperó, y siguió sola cuando el Issuer estuvo listo.
