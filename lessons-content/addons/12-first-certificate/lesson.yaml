id: first-certificate
track: addons
level: 1
minutes: 7
mode: learn
prerequisites: [first-ingress]
concepts: [cert-manager, TLS, Ingress, ClusterIssuer]
skills: [cert-manager]
teaches: { terms: [certificate, annotation] }
needs: { commands: [kubectl get, kubectl delete, kubectl apply, nano], terms: [Ingress, Secret, kubectl, controller] }
world:
  cluster: |
    workers: 1
    addons: { traefik: true, metallb: true }
    images:
      cafe/menu:1.0: { listens: [5000], logs: [listening on port 5000], http: { /: "espresso, tea, cake\n" } }
      cafe/web:1.0: { listens: [8080], logs: [listening on port 8080], http: { /: "Welcome to Cafe Luna\n" } }
  settle: 5s
  manifests: [cafe.yaml]
  files: [issuer.yaml, web.yaml, menu.yaml]
  breaks:
    - { at: 0s, run: "echo '192.168.56.240 cafe.example menu.cafe.example' >> /etc/hosts" }
    - { at: 0s, run: "kubectl apply -f https://github.com/cert-manager/cert-manager/releases/download/v1.19.2/cert-manager.yaml" }
    - { at: 1s, run: "openssl req -x509 -newkey rsa:2048 -nodes -days 3650 -subj /CN=cafe-ca -keyout ca.key -out ca.crt" }
    - { at: 1s, run: "kubectl create secret tls cafe-ca -n cert-manager --cert=ca.crt --key=ca.key; rm ca.key" }
    - { at: 15s, run: "kubectl apply -f issuer.yaml -f web.yaml" }
picture: [ingress/web, certificate/web-tls]
steps:
  - { id: https }
  - { id: issuer }
  - { id: ingress }
  - { id: predict, ask: { options: [gone, back, expiry], answer: back, observeAt: delete, shownBy: [kubernetes.io/tls] } }
  - { id: delete }
  - { id: sam, picture: [ingress/menu, certificate/menu-tls] }
  - id: fix
    goals: [trusted]
    marks: { at: ingress/menu, en: no annotation names an issuer, es: ninguna anotación nombra un issuer }
    symptomOnly: true
    solution: ["sed -i 's|^metadata:|&\\n  annotations: { cert-manager.io/cluster-issuer: cafe-ca }|' menu.yaml", "kubectl apply -f menu.yaml"]
  - { id: debrief }
goals:
  trusted:
    succeeds: "curl -s -m 3 --cacert /root/ca.crt https://menu.cafe.example/ | grep -q espresso"
    and:
      - { objects: { kind: certificates, where: { spec: { dnsNames: [menu.cafe.example] }, status: { conditions: [{ type: Ready, status: "True" }] } }, count: 1 } }
    stableFor: 1s
hints:
  - { say: wrong, when: { exists: certificate/menu-tls } }
  - { say: list }
  - { say: compare }
  - { say: add }
solutions:
  - ["kubectl annotate ingress menu cert-manager.io/cluster-issuer=cafe", "sleep 5", "kubectl annotate ingress menu cert-manager.io/cluster-issuer=cafe-ca --overwrite"]
decoys:
  - ["kubectl annotate ingress menu cert-manager.io/issuer=cafe-ca"]
  - ["sed -i 's/menu-tls/web-tls/' menu.yaml", "kubectl apply -f menu.yaml"]
