id: grand-opening
track: basics
level: 1
mode: learn
prerequisites: [first-chart]
minutes: 15
concepts: [Deployment, Service, Ingress, ConfigMap, Secret, probes, namespace]
skills: [deployments, ingress, probes, secrets]
certs: [CKAD/workload-types, CKAD/configmaps, CKAD/secrets, CKAD/probes, CKAD/ingress, CKA/self-healing]
teaches:
  commands: [kubectl explain, --dry-run=client -o yaml]
needs:
  commands: [kubectl get, kubectl create, kubectl apply, kubectl expose, kubectl logs, kubectl delete, kubectl -n, kubectl -o, nano, kubectl describe]
  terms: [Deployment, Service, Ingress, ConfigMap, Secret, probe, limit, namespace, replica, manifest, image, kubectl, pod]
world:
  cluster: |
    workers: 2
    addons: { traefik: true, metallb: true }
    images:
      cafe/web:1.0: { listens: [8080], logs: [listening on port 8080], http: { /: "Welcome to Cafe Luna\n" } }
      cafe/menu:1.0: { listens: [5000], logs: [listening on port 5000], http: { /: "Tonight: soup, risotto and flan\n" } }
      cafe/booking:1.0:
        listens: [3000]
        readyAfter: 5s
        stopsAfter: 5s
        needs: [TABLES, API_KEY]
        memory: 100Mi
        logs: [listening on port 3000]
        http: { /: "Your table at Cafe Luna is booked. See you tonight!\n", /ready: "ok\n" }
  manifests: [web.yaml, cafe.yaml]
  files: [opening-night.sh, guests.yaml]
  breaks:
    - { at: 0s, run: "kubectl create secret generic wifi --from-literal=password=moonlight" }
    - { at: 0s, run: "echo '192.168.56.240 cafe.example menu.cafe.example book.cafe.example' >> /etc/hosts" }
picture: [laptop, ingress/shop/booking, service/shop/booking, deployment/shop/booking, configmap/shop/booking, secret/shop/booking, namespace/shop]
controls: []
steps:
  - { id: brief }
  - { id: tools }
  - { id: build, goals: [running, settings, guarded, public] }
  - { id: night }
  - id: doors
    picture: [pod/guests, ingress/cafe, service/web, service/menu, ingress/shop/booking, service/shop/booking]
    creates: [pod/guests]
  - { id: debrief }
goals:
  running:
    like: { target: deployment/shop/booking, has: { spec: { template: { spec: { containers: [{ image: "cafe/booking:1.0" }] } } } } }
    and:
      - { object: { target: deployment/shop/booking, path: status.updatedReplicas, equals: "2" } }
      - { object: { target: deployment/shop/booking, path: status.replicas, equals: "2" } }
      - { object: { target: deployment/shop/booking, path: status.readyReplicas, equals: "2" } }
    stableFor: 3s
  settings:
    like: { target: deployment/shop/booking, has: { spec: { template: { spec: { $any: [{ containers: [{ envFrom: [{ configMapRef: { name: booking } }] }] }, { containers: [{ env: [{ name: TABLES, valueFrom: { configMapKeyRef: { name: booking } } }] }] }] } } } } }
    and:
      - { like: { target: deployment/shop/booking, has: { spec: { template: { spec: { $any: [{ containers: [{ env: [{ name: API_KEY, valueFrom: { secretKeyRef: { name: booking } } }] }] }, { containers: [{ envFrom: [{ secretRef: { name: booking } }] }] }] } } } } } }
      - { like: { target: configmap/shop/booking, has: { $any: [{ data: { TABLES: "12" } }, { data: { $has: '"12"' } }], data: { API_KEY: null } } } }
      - { like: { target: secret/shop/booking, has: { $any: [{ stringData: { API_KEY: luna } }, { stringData: { $has: '"luna"' } }], stringData: { TABLES: null } } } }
      - { object: { target: deployment/shop/booking, path: "spec.template.spec.containers[0].env[name=API_KEY].value", equals: <none> } }
      - { object: { target: deployment/shop/booking, path: "spec.template.spec.containers[0].env[name=TABLES].value", equals: <none> } }
    stableFor: 0s
  guarded:
    like: { target: deployment/shop/booking, has: { spec: { template: { spec: { containers: [{ readinessProbe: { $any: [{ httpGet: { path: /ready } }, { exec: { $has: /ready } }] } }] } } } } }
    and:
      - { like: { target: deployment/shop/booking, has: { spec: { template: { spec: { containers: [{ resources: { limits: { memory: { $atLeast: 1 } } } }] } } } } } }
    stableFor: 0s
  public:
    reach: { from: laptop, to: "http://book.cafe.example/", says: is booked }
    and:
      - { exists: ingress/shop/booking }
      - { endpoints: { target: service/shop/booking, of: [deployment/shop/booking] } }
    stableFor: 1s
shortCuts: { absurdValue: refuse }
hints:
  - { say: order, goals: [running, settings] }
  - { say: values, goals: [settings] }
  - { say: draft, goals: [running], until: { exists: deployment/shop/booking } }
  - { say: env, goals: [settings] }
  - { say: guards, goals: [guarded] }
  - { say: pods, goals: [running] }
  - { say: door, goals: [public] }
solutions:
  - - kubectl create namespace shop
    - kubectl create configmap booking -n shop --from-literal=TABLES=12
    - kubectl create secret generic booking -n shop --from-literal=API_KEY=luna
    - |-
      cat > booking.yaml <<EOF
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: booking
      spec:
        replicas: 2
        selector:
          matchLabels:
            app: booking
        template:
          metadata:
            labels:
              app: booking
          spec:
            containers:
            - name: booking
              image: cafe/booking:1.0
              envFrom:
              - configMapRef:
                  name: booking
              env:
              - name: API_KEY
                valueFrom:
                  secretKeyRef:
                    name: booking
                    key: API_KEY
              readinessProbe:
                httpGet:
                  path: /ready
                  port: 3000
              resources:
                limits:
                  memory: 256Mi
      EOF
    - kubectl apply -f booking.yaml -n shop
    - kubectl expose deployment booking -n shop --port=80 --target-port=3000
    - kubectl create ingress booking -n shop --rule='book.cafe.example/*=booking:80'
decoys:
  - ["kubectl create deployment booking --image=cafe/booking:1.0 --replicas=2"]
  - - kubectl create namespace shop
    - kubectl create deployment booking -n shop --image=cafe/booking:1.0 --replicas=2
    - kubectl set env deployment/booking -n shop TABLES=12 API_KEY=luna
    - kubectl expose deployment booking -n shop --port=80 --target-port=3000
    - kubectl create ingress booking -n shop --rule='book.cafe.example/*=booking:80'
  - - kubectl create namespace shop
    - kubectl create secret generic booking -n shop --from-literal=API_KEY=luna
    - sed 's/web/booking/; s/hours/booking/; s/wifi/booking/; s/OPEN.*/TABLES:\ "12"/; s/WIFI_PASSWORD/API_KEY/; s/password/API_KEY/; s/8080/3000/; s/64Mi/128Mi/' web.yaml | kubectl apply -n shop -f -
    - kubectl scale deployment booking -n shop --replicas=2
    - kubectl expose deployment booking -n shop --port=80 --target-port=3000
    - kubectl create ingress booking -n shop --rule='book.cafe.example/*=booking:80'
