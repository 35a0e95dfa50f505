title: { en: What becomes of the Secret?, es: ¿Qué pasa con el Secret? }
skills: [cert-manager]
study: [first-certificate]
draw: { what: [secret/<app>-tls, certificate/<app>, clusterissuer/<issuer>, clusterissuer/<issuer> secret/<app>-tls] }
setup: |
  kubectl apply -f https://github.com/cert-manager/cert-manager/releases/download/v1.19.2/cert-manager.yaml
  kubectl wait -n cert-manager --for=condition=Available deployment --all --timeout=90s
  k apply -f - <<X
  { apiVersion: cert-manager.io/v1, kind: ClusterIssuer, metadata: { name: <issuer> }, spec: { selfSigned: {} } }
  ---
  { apiVersion: cert-manager.io/v1, kind: Certificate, metadata: { name: <app> }, spec: { secretName: <app>-tls, dnsNames: [<site>.example], issuerRef: { kind: ClusterIssuer, name: <issuer> } } }
  X
settle: 5s
picture: [certificate/<app>]
text:
  en: The Certificate `<app>` is Ready. The ClusterIssuer `<issuer>` signed it, and it is stored in the Secret `<app>-tls`. You delete `<what>`. What is in that Secret five seconds later?
  es: El Certificate `<app>` está listo. Lo firmó el ClusterIssuer `<issuer>`, y se guarda en el Secret `<app>-tls`. Borras `<what>`. ¿Qué hay en ese Secret cinco segundos después?
options:
  same: { en: The same certificate as before, es: El mismo certificado de antes, shows: are identical }
  new: { en: A newly issued certificate, es: Un certificado recién emitido, shows: differ }
  gone: { en: "Nothing: the Secret is gone", es: "Nada: el Secret ya no existe", shows: not found }
run:
  - kubectl get secret <app>-tls -o jsonpath='{.data}' > before
  - kubectl delete <what>; sleep 5
  - kubectl get secret <app>-tls -o jsonpath='{.data}' > after && diff -qs before after
hints:
  - { en: "cert-manager acts when a Certificate lacks a valid Secret. For that it needs the issuer.", es: "cert-manager actúa cuando a un Certificate le falta un Secret válido. Para eso necesita al emisor." }
note:
  en: cert-manager replaces a missing Secret as long as the Certificate and its issuer exist. By default, deleting one of those two leaves the Secret as it is, but nothing renews it.
  es: cert-manager repone un Secret que falta mientras existan el Certificate y su emisor. Por defecto, borrar uno de esos dos deja el Secret como está, pero nadie lo renueva.
