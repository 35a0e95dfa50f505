title: { en: Encrypt the Secrets in etcd, es: Cifrar los Secrets en etcd }
skills: [hardening]
study: [lost-key]
hardening: 11
minutes: 4
settle: 1s
setup: |
  k create secret generic <secret> --from-literal=password=<password>
  kubectl create namespace <far>
  kubectl -n <far> create secret generic <other> --from-literal=password=<password>
  ssh cp-1 'cat > /etc/kubernetes/pki/<file>.yaml' <<EOF
  apiVersion: apiserver.config.k8s.io/v1
  kind: EncryptionConfiguration
  resources:
    - resources: [secrets]
      providers:
        - aescbc:
            keys:
              - name: <key>
                secret: $(openssl rand -base64 32)
        - identity: {}
  EOF
picture: [control-plane]
text:
  en: Whoever has a backup of etcd can read this cluster's Secrets. `/etc/kubernetes/pki/<file>.yaml` on `cp-1` is an EncryptionConfiguration with a new key. The pod of the API server mounts that directory, but nothing uses the file yet.
  es: Quien tenga una copia de etcd puede leer los Secrets de este clúster. `/etc/kubernetes/pki/<file>.yaml`, en `cp-1`, es una EncryptionConfiguration con una clave nueva. El pod del API server monta ese directorio, pero nada usa aún el archivo.
goals:
  new:
    en: The API server encrypts new Secrets with the new key.
    es: Que el API server cifre los Secrets nuevos con la clave nueva.
    check:
      setting: { of: cp-1/kube-apiserver, name: --encryption-provider-config, not: <none> }
      and:
        - succeeds: >-
            made=$(kubectl create -o name -f - <<< '{apiVersion: v1, kind: Secret, metadata: {generateName: probe-}}') &&
            ssh cp-1 etcdctl get /registry/secrets/default/${made#*/} | grep -aq k8s:enc:aescbc:v1:<key>
      stableFor: 1s
  old:
    en: The Secrets that exist, in all namespaces, are stored encrypted too.
    es: Que también se guarden cifrados los Secrets que ya existen, en todos los namespaces.
    check:
      encrypted: { keys: /registry/secrets/, prefix: "k8s:enc:aescbc:v1:<key>:" }
      and: [{ exists: secret/<secret> }, { exists: secret/<far>/<other> }]
      stableFor: 1s
hints:
  - en: Give the API server the flag `--encryption-provider-config`, in `/etc/kubernetes/manifests`. It takes up to a minute to restart.
    es: Dale al API server el flag `--encryption-provider-config`, en `/etc/kubernetes/manifests`. Tarda hasta un minuto en reiniciarse.
  - en: A Secret is encrypted when it is written. `get` all of them as JSON, and pipe that to `replace`.
    es: Un Secret se cifra cuando se escribe. Pídelos todos en JSON con `get`, y pásalos por un pipe a `replace`.
solutions:
  - |
    ssh cp-1
    sed -i 's|- kube-apiserver$|&\n    - --encryption-provider-config=/etc/kubernetes/pki/<file>.yaml|' /etc/kubernetes/manifests/kube-apiserver.yaml
    exit
    sleep 45
    kubectl get secrets -A -o json | kubectl replace -f -
alsoWrong: { "secrets -A": secrets }
note:
  en: The first provider encrypts what is written, and all of them can read. Older backups still hold the Secrets in plain text, so change those passwords too.
  es: El primer provider cifra lo que se escribe, y todos sirven para leer. Las copias antiguas aún tienen los Secrets en claro, así que cambia también esas contraseñas.
