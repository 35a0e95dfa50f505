title: { en: An Ingress with TLS, es: Un Ingress con TLS }
certs: [CKA/ingress, CKAD/ingress, CKAD/secrets]
weight: 5
study: [first-ingress, ingress-404]
skills: [ingress]
cluster: "{ workers: 1, addons: { traefik: true, metallb: true } }"
namespace: <ns>
setup: |
  k create deployment <app> --image=hashicorp/http-echo:1.0 -- /http-echo -text=<page>
  k expose deployment <app> --port=80 --target-port=5678
  openssl req -x509 -newkey rsa:2048 -nodes -days 365 -subj /CN=<site>.example -addext subjectAltName=DNS:<site>.example -keyout /opt/tls.key -out /opt/tls.crt
  echo '192.168.56.240 <site>.example' >> /etc/hosts
text:
  en: The name `<site>.example` leads to the cluster’s Ingress controller.
  es: El nombre `<site>.example` lleva al Ingress controller del clúster.
goals:
  secret:
    en: Create the TLS Secret `<secret>` from `/opt/tls.crt` and `/opt/tls.key`.
    es: Crea el Secret TLS `<secret>` con `/opt/tls.crt` y `/opt/tls.key`.
    check:
      like: { target: secret/<ns>/<secret>, has: { type: kubernetes.io/tls } }
      and:
        - succeeds: |
            [ "$(kubectl -n <ns> get secret <secret> -o jsonpath='{.data.tls\.crt}' | base64 -d)" = "$(cat /opt/tls.crt)" ] ||
              found "The tls.crt of the Secret <secret> is another certificate than /opt/tls.crt." \
                "El tls.crt del Secret <secret> no es el certificado de /opt/tls.crt."
  ingress:
    en: Create the Ingress `<name>`, which sends all requests for that host to the Service `<app>`.
    es: Crea el Ingress `<name>`, que envía todas las peticiones para ese host al Service `<app>`.
    check:
      like: { target: ingress/<ns>/<name>, has: { spec: { rules: [{ host: <site>.example }] } } }
      and:
        - succeeds: |
            seen=$(curl -sSkL -m 3 http://<site>.example/a https://<site>.example/a)
            echo "$seen" | grep -q <page> && exit
            route=$(kubectl -n <ns> get ingress <name> -o jsonpath='{..path} ({..pathType}) → {..service.name}:{..port.*}')
            found "The address <site>.example/a gives %s. Ingress: $route." \
              "La dirección <site>.example/a da %s. Ingress: $route." \
              "$(curl -sSk -m 3 https://<site>.example/a)"
  tls:
    en: It serves `https://<site>.example` with that certificate.
    es: Debe servir `https://<site>.example` con ese certificado.
    check:
      succeeds: |
        seen=$(curl -sS -m 3 --cacert /opt/tls.crt https://<site>.example/)
        [ $? != 60 ] ||
          found "The address https://<site>.example serves another certificate. Under tls, the Ingress names %s." \
            "La dirección https://<site>.example sirve otro certificado. En tls, el Ingress nombra %s." \
            "$(kubectl -n <ns> get ingress -o jsonpath='{..tls[*].hosts[*]} {..secretName}')"
        echo "$seen" | grep -q <page> ||
          found "The address https://<site>.example gives %s, not the page of <app>." "La dirección https://<site>.example da %s, no la página de <app>." "$seen"
solutions:
  - |
    kubectl -n <ns> create secret tls <secret> --cert=/opt/tls.crt --key=/opt/tls.key
    kubectl -n <ns> create ingress <name> --rule='<site>.example/*=<app>:80,tls=<secret>'
alsoWrong: { ",tls=<secret>": "" }
