title: { en: A certificate for an Ingress, es: Un certificado para un Ingress }
skills: [cert-manager]
study: [first-certificate]
minutes: 2
setup: |
  kubectl apply -f https://github.com/cert-manager/cert-manager/releases/download/v1.19.2/cert-manager.yaml
  kubectl wait -n cert-manager --for=condition=Available deployment --all --timeout=90s
  echo "{ apiVersion: cert-manager.io/v1, kind: ClusterIssuer, metadata: { name: <issuer> }, spec: { selfSigned: {} } }" | k apply -f -
  k create service clusterip <app> --tcp=80
  k create ingress <app> --rule='<site>.example/*=<app>:80'
settle: 3s
picture: [ingress/<app>, certificate/<app>-tls]
text:
  en: The Ingress `<app>` has no TLS yet. cert-manager is installed, with the ClusterIssuer `<issuer>`.
  es: El Ingress `<app>` todavía no tiene TLS. cert-manager está instalado, con el ClusterIssuer `<issuer>`.
goals:
  tls:
    en: The Ingress uses the Secret `<app>-tls` for `<site>.example`.
    es: Que el Ingress use el Secret `<app>-tls` para `<site>.example`.
    check: { like: { target: ingress/<app>, has: { spec: { tls: [{ hosts: [<site>.example], secretName: <app>-tls }] } } }, stableFor: 1s }
  issued:
    en: "`<app>-tls` has a certificate for that host from `<issuer>`."
    es: Un certificado de `<issuer>` para ese host en `<app>-tls`.
    check:
      like: { target: secret/<app>-tls, has: { metadata: { annotations: { cert-manager.io/issuer-name: <issuer>, cert-manager.io/alt-names: { $has: <site>.example } } } } }
      stableFor: 1s
hints:
  - { en: "The Ingress needs two things: a list `spec.tls` with `hosts` and `secretName`, and an annotation that names the issuer.", es: "El Ingress necesita dos cosas: una lista `spec.tls` con `hosts` y `secretName`, y una anotación que nombre al emisor." }
  - { en: "Add both with `edit`. The annotation is `cert-manager.io/cluster-issuer`.", es: "Añade las dos con `edit`. La anotación es `cert-manager.io/cluster-issuer`." }
solutions:
  - |
    kubectl patch ingress <app> -p '{"spec":{"tls":[{"hosts":["<site>.example"],"secretName":"<app>-tls"}]}}'
    kubectl annotate ingress <app> cert-manager.io/cluster-issuer=<issuer>
alsoWrong: { cluster-issuer: issuer }
note:
  en: The annotation says who signs, and `tls` says for which host and into which Secret. From these, cert-manager creates the Certificate.
  es: La anotación dice quién firma, y `tls`, para qué host y en qué Secret. Con eso, cert-manager crea el Certificate.
