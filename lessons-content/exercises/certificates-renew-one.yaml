title: { en: Renew one certificate, es: Renovar un certificado }
skills: [certificates]
study: [expired-certificates]
minutes: 1
draw: { name: [apiserver-kubelet-client, front-proxy-client, apiserver] }
settle: 2s
setup: ssh cp-1 'mkdir -p /var/backups/pki; cp /etc/kubernetes/pki/*.crt /var/backups/pki'
picture: [api-server]
text:
  en: Rehearse the yearly renewal on `cp-1`, with only one certificate. The old ones are saved in `/var/backups/pki`.
  es: Ensaya la renovación anual en `cp-1`, con un solo certificado. Los antiguos están guardados en `/var/backups/pki`.
goals:
  renewed:
    en: "`/etc/kubernetes/pki/<name>.crt` is renewed, and the certificates beside it are unchanged."
    es: Renovar `/etc/kubernetes/pki/<name>.crt`, sin cambiar los certificados de al lado.
    check:
      succeeds: >-
        ssh cp-1 'cd /etc/kubernetes/pki; openssl x509 -in <name>.crt -noout &&
        [ "$(for file in *.crt; do diff $file /var/backups/pki/$file > /dev/null || echo $file; done)" = <name>.crt ]'
      stableFor: 1s
hints:
  - { en: "`kubeadm certs check-expiration` lists the certificates by name.", es: "`kubeadm certs check-expiration` lista los certificados por su nombre." }
  - { en: "`renew` takes one of those names instead of `all`.", es: "`renew` acepta uno de esos nombres en vez de `all`." }
solutions:
  - ssh cp-1 kubeadm certs renew <name>
alsoWrong: { "renew <name>": renew all }
note:
  en: kubeadm signs a certificate with the same names for another year, with the same CA. Not every component reloads its certificates, so restart the control plane after a real renewal.
  es: kubeadm firma un certificado con los mismos nombres por otro año, con la misma CA. No todos los componentes recargan sus certificados, así que reinicia el control plane tras una renovación real.
