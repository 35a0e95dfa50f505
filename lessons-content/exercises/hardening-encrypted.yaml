title: { en: What does etcd hold now?, es: ¿Qué guarda etcd ahora? }
skills: [hardening]
study: [lost-key]
draw: { first second: [aescbc, identity] }
settle: 40s
setup: |
  k create secret generic <old> --from-literal=password=<password>
  aescbc="{ keys: [{ name: key1, secret: $(openssl rand -base64 32) }] }"; identity='{}'
  ssh cp-1 'cat > /etc/kubernetes/pki/encryption.yaml' <<EOF
  apiVersion: apiserver.config.k8s.io/v1
  kind: EncryptionConfiguration
  resources:
    - resources: [secrets]
      providers:
        - <first>: $<first>
        - <second>: $<second>
  EOF
  ssh cp-1 "sed -i 's|- kube-apiserver$|&\n    - --encryption-provider-config=/etc/kubernetes/pki/encryption.yaml|' /etc/kubernetes/manifests/kube-apiserver.yaml"
picture: [control-plane]
text:
  en: The Secret `<old>` was stored without encryption. Then the API server restarted with two providers for Secrets, first `<first>` and then `<second>`. Now you create the Secret `<new>`. Which of the two are encrypted in etcd?
  es: El Secret `<old>` se guardó sin cifrar. Después, el API server se reinició con dos providers para Secrets, primero `<first>` y luego `<second>`. Ahora creas el Secret `<new>`. ¿Cuáles de los dos están cifrados en etcd?
options:
  neither: { en: Neither of them, es: Ninguno de los dos, shows: "encrypted: 0" }
  new: { en: Only the new one, es: Solo el nuevo, shows: "encrypted: 1" }
  both: { en: Both of them, es: Los dos Secrets, shows: "encrypted: 2" }
run:
  - kubectl create secret generic <new> --from-literal=password=<word>
  - "echo encrypted: $(ssh cp-1 etcdctl get --prefix /registry/secrets/default/ | grep -ac k8s:enc:)"
hints:
  - en: "`identity` stores a Secret as it is. Think of which provider writes, and when."
    es: "`identity` guarda un Secret tal cual. Piensa en qué provider escribe, y cuándo."
note:
  en: Only the first provider writes, and `identity` does not encrypt. A Secret that exists stays as it is until somebody writes it again.
  es: Solo escribe el primer provider, e `identity` no cifra. Un Secret que ya existe queda como está hasta que alguien vuelve a escribirlo.
