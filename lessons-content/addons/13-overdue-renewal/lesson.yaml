id: overdue-renewal
track: addons
level: 2
minutes: 8
mode: symptom
prerequisites: [first-certificate]
concepts: [cert-manager, renewal, ClusterIssuer, CertificateRequest]
skills: [cert-manager]
sources: ["cert-manager/cert-manager#263", "cert-manager/cert-manager#650"]
needs: { commands: [kubectl get, kubectl -o, kubectl describe, kubectl -A, kubectl create, kubectl -n], terms: [certificate, kubectl, Secret] }
world:
  cluster: single
  clock: "10:00"
  settle: 3s
  files: [issuer.yaml, payments.yaml]
  breaks:
    - { at: 0s, run: "kubectl apply -f https://github.com/cert-manager/cert-manager/releases/download/v1.19.2/cert-manager.yaml" }
    - { at: 1s, run: "openssl req -x509 -newkey rsa:2048 -nodes -days 3650 -subj /CN=cafe-ca -keyout ca.key -out ca.crt" }
    - { at: 1s, run: "kubectl create secret tls cafe-ca -n cert-manager --cert=ca.crt --key=ca.key" }
    - { at: 15s, run: "kubectl apply -f issuer.yaml -f payments.yaml" }
    - { at: 22s, clock: "16:00", run: "kubectl create namespace keys; kubectl create secret tls cafe-ca -n keys --cert=ca.crt --key=ca.key; kubectl delete secret cafe-ca -n cert-manager" }
    # Timers stand still while the machines sleep, so a change makes cert-manager look at the clock.
    - { at: 26s, clock: "02:01", run: "kubectl label certificate payments team=cafe" }
    - { at: 30s, clock: "08:30" }
changeLog:
  - { en: "yesterday 10:00 payments: certificates now last 24 hours", es: "ayer 10:00 payments: los certificados ahora duran 24 horas" }
  - { en: "yesterday 16:00 security: private keys tidied up", es: "ayer 16:00 seguridad: se ordenaron las claves privadas" }
picture: [certificate/payments, clusterissuer/cafe-ca, "cause:secret/cert-manager/cafe-ca"]
marks: { at: secret/cert-manager/cafe-ca, en: the CA's Secret is in namespace keys, es: el Secret de la CA está en keys }
steps:
  - { id: look, show: [cluster, shell] }
  - { id: fix, goals: [renewed] }
  - { id: debrief }
goals:
  renewed:
    succeeds: "kubectl get secret payments-tls -o jsonpath='{.data.tls\\.crt}' | base64 -d > /tmp/tls.crt && openssl x509 -in /tmp/tls.crt -noout -checkend 28000 && openssl verify -CAfile /root/ca.crt /tmp/tls.crt"
    and:
      - { like: { target: certificate/payments, ready: true, has: { status: { conditions: { $not: [{ type: Issuing, status: "True" }] } } } } }
    stableFor: 1s
hints:
  - { when: { exists: secret/payments-tls, met: false }, say: deleted, unasked: true }
  - { when: { notRun: certificaterequest }, say: request }
  - { say: issuer }
  - { say: where }
  - { say: create }
solutions:
  - ["kubectl create secret tls cafe-ca -n cert-manager --cert=ca.crt --key=ca.key"]
decoys:
  - ["kubectl delete secret payments-tls"]
  - ["kubectl create secret tls cafe-ca --cert=ca.crt --key=ca.key"]
