title: { en: kubectl does not trust the server, es: kubectl no confía en el servidor }
skills: [certificates]
study: [expired-certificates]
minutes: 2
draw: { wrong: [etcd/ca, front-proxy-ca] }
settle: 0s
breaks: |
  scp cp-1:/etc/kubernetes/pki/<wrong>.crt /tmp/ca.crt
  kubectl config set-cluster kubernetes --certificate-authority=/tmp/ca.crt --embed-certs
  rm /tmp/ca.crt
picture: [kubectl, api-server]
text:
  en: kubectl fails on `laptop`, but works on `cp-1`. Find out why, and repair it. `kubectl config set-cluster` changes how kubectl connects; see its `--help`.
  es: kubectl falla en `laptop`, pero funciona en `cp-1`. Averigua por qué y arréglalo. `kubectl config set-cluster` cambia cómo se conecta kubectl; mira su `--help`.
goals:
  trusted:
    en: kubectl on `laptop` lists the nodes, and verifies the server's certificate.
    es: Que kubectl liste los nodos en `laptop` y verifique el certificado del servidor.
    check:
      succeeds: "kubectl get nodes && ! kubectl config view --minify | grep -q 'insecure-skip-tls-verify: true'"
      stableFor: 1s
hints:
  - { en: "With an `x509` error, kubectl rejects the server. It trusts only the CA in `~/.kube/config`.", es: "Con un error `x509`, kubectl rechaza al servidor. Solo confía en la CA de `~/.kube/config`." }
  - { en: "The right CA is `/etc/kubernetes/pki/ca.crt` on `cp-1`. Fetch it with `scp`, and give it to `kubectl config set-cluster`.", es: "La CA correcta es `/etc/kubernetes/pki/ca.crt`, en `cp-1`. Tráela con `scp` y pásasela a `kubectl config set-cluster`." }
solutions:
  - |
    scp cp-1:/etc/kubernetes/pki/ca.crt .
    kubectl config set-cluster kubernetes --certificate-authority=ca.crt --embed-certs
decoys: [kubectl config set-cluster kubernetes --insecure-skip-tls-verify=true]
note:
  en: The kubeconfig contained `<wrong>.crt`. kubeadm creates three CAs, and only `pki/ca.crt` signs the certificate that the API server shows to its clients.
  es: El kubeconfig contenía `<wrong>.crt`. kubeadm crea tres CA, y solo `pki/ca.crt` firma el certificado que el API server muestra a sus clientes.
