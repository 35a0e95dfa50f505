title: { en: HTTPS for an Ingress, es: HTTPS para un Ingress }
skills: [ingress]
study: [ingress-404]
hardening: 5
minutes: 3
cluster: "{ workers: 1, addons: { traefik: true, metallb: true } }"
setup: |
  k create deployment <app> --image=hashicorp/http-echo:1.0 -- /http-echo -text=<page>
  k expose deployment <app> --port=80 --target-port=5678
  k create ingress <app> --rule='<site>.example/*=<app>:80'
  openssl req -x509 -newkey rsa:2048 -nodes -days 365 -subj /CN=<site>.example -addext subjectAltName=DNS:<site>.example -keyout /opt/tls.key -out /opt/tls.crt
  echo '192.168.56.240 <site>.example' >> /etc/hosts
picture: [ingress/<app>, service/<app>, deployment/<app>]
text:
  en: The Ingress `<app>` serves `<site>.example` without a certificate of its own. You have one in `/opt/tls.crt`, with the key `/opt/tls.key`. An Ingress takes its certificates from Secrets, which it names in `spec.tls`. A `tls` Secret is created with `--cert` and `--key`.
  es: El Ingress `<app>` sirve `<site>.example` sin certificado propio. Tienes uno en `/opt/tls.crt`, con la clave `/opt/tls.key`. Un Ingress toma sus certificados de Secrets, que nombra en `spec.tls`. Un Secret `tls` se crea con `--cert` y `--key`.
goals:
  served:
    en: "`https://<site>.example` answers with your certificate."
    es: Que `https://<site>.example` responda con tu certificado.
    check: { succeeds: "curl -s -m 3 --cacert /opt/tls.crt https://<site>.example/ | grep -q <page>", stableFor: 1s }
hints:
  - en: "`create secret` has a form `tls`, which takes the two files. The Secret must be in the namespace of the Ingress."
    es: "`create secret` tiene una forma `tls`, que toma los dos archivos. El Secret debe estar en el namespace del Ingress."
  - en: "`spec.tls` is a list, and each item has a list `hosts` and a `secretName`. Test with `curl --cacert`."
    es: "`spec.tls` es una lista, y cada elemento tiene una lista `hosts` y un `secretName`. Prueba con `curl --cacert`."
solutions:
  - |
    kubectl create secret tls <site> --cert=/opt/tls.crt --key=/opt/tls.key
    kubectl patch ingress <app> -p 'spec: { tls: [{ hosts: [<site>.example], secretName: <site> }] }'
alsoWrong: { "kubectl create secret": "kubectl -n kube-public create secret" }
note:
  en: If the controller does not find the Secret, it serves a default certificate. `curl -k` hides that mistake, and `--cacert` shows it.
  es: Si el controlador no encuentra el Secret, sirve un certificado por defecto. `curl -k` oculta ese error, y `--cacert` lo muestra.
