title: { en: A client certificate for a user, es: Un certificado de cliente para un usuario }
certs: [CKA/rbac]
weight: 7
study: [csr-pending, rbac-forbidden]
skills: [certificates]
settle: 1s
setup: |
  openssl genrsa -out /opt/<user>.key 2048
  openssl req -new -key /opt/<user>.key -subj /CN=<user> -out /opt/<user>.csr
text:
  en: The user `<user>` has sent the certificate request `/opt/<user>.csr`.
  es: El usuario `<user>` ha enviado la solicitud de certificado `/opt/<user>.csr`.
goals:
  request:
    en: Create the CertificateSigningRequest `<user>` from it, for the signer `kubernetes.io/kube-apiserver-client` and the usage `client auth`.
    es: Crea con ella el CertificateSigningRequest `<user>`, para el signer `kubernetes.io/kube-apiserver-client` y el uso `client auth`.
    check:
      like: { target: csr/<user>, has: { spec: { signerName: kubernetes.io/kube-apiserver-client, usages: [client auth] } } }
      and:
        - succeeds: |
            [ "$(kubectl get csr <user> -o jsonpath='{.spec.request}' | base64 -d)" = "$(cat /opt/<user>.csr)" ] ||
              found "The field request of the CertificateSigningRequest <user> is not the content of /opt/<user>.csr." \
                "El campo request del CertificateSigningRequest <user> no es el contenido de /opt/<user>.csr."
  approved:
    en: Approve it.
    es: Apruébalo.
    check: { like: { target: csr/<user>, has: { status: { conditions: [{ type: Approved }] } } } }
  saved:
    en: Write the issued certificate, as PEM, to `/opt/<user>.crt`.
    es: Escribe el certificado emitido, en PEM, en `/opt/<user>.crt`.
    check:
      succeeds: |
        seen=$(cat /opt/<user>.crt) || missing /opt/<user>.crt
        issued=$(kubectl get csr <user> -o jsonpath='{.status.certificate}' | base64 -d) && [ -n "$issued" ] ||
          found "No certificate was issued for the CertificateSigningRequest <user>." "No se emitió ningún certificado para el CertificateSigningRequest <user>."
        [[ $seen != LS0t* ]] ||
          found "The file /opt/<user>.crt is still in base64, not PEM." "El archivo /opt/<user>.crt sigue en base64, no en PEM."
        [ "$issued" = "$seen" ] ||
          found "The file /opt/<user>.crt is not the issued certificate: it says %s." \
            "El archivo /opt/<user>.crt no es el certificado emitido: dice %s." "$seen"
solutions:
  - |
    kubectl apply -f - <<EOF
    apiVersion: certificates.k8s.io/v1
    kind: CertificateSigningRequest
    metadata: { name: <user> }
    spec:
      request: $(base64 -w0 /opt/<user>.csr)
      signerName: kubernetes.io/kube-apiserver-client
      usages: [client auth]
    EOF
    kubectl certificate approve <user>
    sleep 2
    kubectl get csr <user> -o jsonpath='{.status.certificate}' | base64 -d > /opt/<user>.crt
alsoWrong: { "| base64 -d": "" }
