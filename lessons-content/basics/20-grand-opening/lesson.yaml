id: grand-opening
track: basics
level: 1
mode: learn
prerequisites: [first-chart]
minutes: 15
concepts: [Deployment, Service, Ingress, ConfigMap, Secret, probes, namespace]
skills: [deployments, ingress, probes, secrets]
certs: [CKAD/workload-types, CKAD/configmaps, CKAD/secrets, CKAD/probes, CKAD/ingress, CKA/self-healing]
needs:
  commands: [kubectl get, kubectl create, kubectl apply, kubectl expose, kubectl explain, kubectl logs, kubectl delete, kubectl -n, kubectl -o, nano, kubectl describe]
  terms: [Deployment, Service, Ingress, ConfigMap, Secret, probe, limit, namespace, replica, manifest, image, kubectl, pod]
world:
  cluster: |
    workers: 2
    addons: { traefik: true, metallb: true }
    images:
      cafe/web:1.0: { listens: [8080], logs: [listening on port 8080], http: { /: "Welcome to Cafe Luna\n" } }
      cafe/booking:1.0:
        listens: [3000]
        readyAfter: 5s
        needs: [TABLES, API_KEY]
        memory: 100Mi
        logs: [listening on port 3000]
        http: { /: "Your table at Cafe Luna is booked. See you tonight!\n", /ready: "ok\n" }
  manifests: [web.yaml]
  files: [opening-night.sh]
  timeline:
    - { at: 0s, run: "kubectl create secret generic wifi --from-literal=password=moonlight" }
    - { at: 0s, run: "echo '192.168.56.240 book.cafe.example' >> /etc/hosts" }
picture: [laptop, ingress/shop/booking, service/shop/booking]
steps:
  - { id: brief }
  - { id: tools }
  - { id: build, goals: [running, settings, guarded, public] }
  - { id: night }
  - { id: debrief }
goals:
  running:
    object: { target: deployment/shop/booking, path: "spec.template.spec.containers[0].image", equals: "cafe/booking:1.0" }
    and:
      - { object: { target: deployment/shop/booking, path: status.updatedReplicas, equals: "2" } }
      - { object: { target: deployment/shop/booking, path: status.replicas, equals: "2" } }
      - { object: { target: deployment/shop/booking, path: status.readyReplicas, equals: "2" } }
    stableFor: 3s
  settings:
    object: { target: deployment/shop/booking, path: "spec.template.spec.containers[0]", has: '"configMap' }
    and:
      - { object: { target: deployment/shop/booking, path: "spec.template.spec.containers[0]", has: '"secret' } }
      - { object: { target: configmap/shop/booking, path: data, has: '"12"' } }
      - { object: { target: secret/shop/booking, path: data, has: bHVuYQ== } }
      - { object: { target: deployment/shop/booking, path: "spec.template.spec.containers[0].env[name=API_KEY].value", equals: <none> } }
      - { object: { target: deployment/shop/booking, path: "spec.template.spec.containers[0].env[name=TABLES].value", equals: <none> } }
    stableFor: 0s
  guarded:
    object: { target: deployment/shop/booking, path: "spec.template.spec.containers[0].readinessProbe", has: /ready }
    and:
      - { object: { target: deployment/shop/booking, path: "spec.template.spec.containers[0].resources.limits", has: memory } }
    stableFor: 0s
  public: { reach: { from: laptop, to: "http://book.cafe.example/", says: is booked }, stableFor: 1s }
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
