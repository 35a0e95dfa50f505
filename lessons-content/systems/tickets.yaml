# Traefik, two own images and Redis, on a routed network without policies. A release first stops all old pods of the application.
title: { en: the box office, es: la taquilla }
about:
  en: Requests pass the Ingress `tickets`, the front end `counter` and the application `seats`, which keeps the bookings in Redis, `ledger`.
  es: Las peticiones pasan por el Ingress `tickets`, el frontend `counter` y la aplicación `seats`, que guarda las reservas en Redis, `ledger`.
namespace: tickets
host: tickets.example
cluster: |
  workers: 3
  addons: { traefik: true, metallb: true, localPath: true, metricsServer: true, prometheus: true }
  images:
    registry.example/analytics/reports: { cpu: 4, memory: 200Mi, logs: [computing the reports of all past years] }
    registry.example/tickets/counter:
      listens: [3000]
      needs: [SEATS_URL]
      logs: [listening on port 3000]
      http: { /healthz: ok, /admin: 403, /: Box office }
      calls:
        /bookings: { url: $SEATS_URL/bookings, timeout: 3s, failure: { status: 502, body: Something went wrong } }
    registry.example/tickets/counter:2.1:
      listens: [3000]
      needs: [SEATS_URL]
      logs: [listening on port 3000, 'failed calls are repeated $RETRIES times']
      http: { /healthz: ok, /admin: 403, /: Box office }
      calls:
        /bookings:
          - { url: $SEATS_URL/map, method: GET, optional: true, retries: $RETRIES }
          - { url: $SEATS_URL/bookings, timeout: 3s, failure: { status: 502, body: Something went wrong } }
    registry.example/tickets/seats:1.4: &seats
      listens: [9090]
      readyAfter: 4s
      user: 0
      memory: 60Mi
      cpuPerRequest: 10ms
      needs: [DB_HOST, DB_PASSWORD]
      writes: { /tmp/seats.pid: '1' }
      logs: [listening on port 9090]
      http: { /healthz: ok, /map: { status: 503, body: the provider of the map is down }, /: 404 }
      calls:
        GET /bookings: { url: 'redis://$DB_HOST', password: $DB_PASSWORD, statement: LRANGE bookings 0 -1, timeout: 2s }
        POST /bookings:
          url: redis://$DB_HOST
          password: $DB_PASSWORD
          statement: RPUSH bookings ${body.seat}
          timeout: 2s
          answer: { body: 'booking ${result} saved' }
    registry.example/tickets/seats:1.5: *seats
    registry.example/tickets/seats:1.6: { <<: *seats, memoryGrowth: { perSecond: 2Mi } }
    registry.example/tickets/mailer:3.0: &mailer
      logs: [waiting for bookings to confirm]
      pool: { url: 'redis://$DB_HOST', password: $DB_PASSWORD, size: 5 }
    registry.example/tickets/mailer:3.1:
      <<: *mailer
      pool: { url: 'redis://$DB_HOST', password: $DB_PASSWORD, size: 5, leaksPerMinute: 9000 }
roles:
  batchImage: registry.example/analytics/reports
  busyApp: seats
  door: traefik
  doorNamespace: traefik
  ingress: tickets
  ingressClass: traefik
  front: counter
  frontPort: 3000
  appUrl: SEATS_URL
  retryingFront: registry.example/tickets/counter
  app: seats
  appPort: 9090
  appReplicas: 3
  appImage: registry.example/tickets/seats
  leakyTag: '1.6'
  store: ledger
  storePort: 6379
  storeData: /data
  redis: ledger
  mailerImage: registry.example/tickets/mailer
  password: encore-77
  prometheus: http://cp-1:30090
  node: [node-1, node-2, node-3]
  storeNode: node-1
  otherNode: [node-2, node-3]
  routedNode: [node-1, node-2, node-3]
released: [counter, seats]
picture: [ingress/tickets/tickets, service/tickets/counter, service/tickets/seats, service/tickets/ledger]
journeys:
  home: { en: the home page, es: la portada, path: /, says: Box office }
  bookings: { en: the list of bookings, es: la lista de reservas, path: /bookings, says: row-7-seat-12, isOldData: true, oldRows: [box-2-seat-41, row-31-seat-8] }
  book: { en: the booking form, es: el formulario de reserva, path: /bookings, send: seat=row-9-seat-3, says: saved }
fences:
  admin: { en: Visitors cannot open `/admin`, es: Los visitantes no pueden abrir `/admin`, path: /admin }
manifests: |
  apiVersion: networking.k8s.io/v1
  kind: Ingress
  metadata: { name: tickets }
  spec:
    ingressClassName: traefik
    rules:
      - host: tickets.example
        http: { paths: [{ path: /, pathType: Prefix, backend: { service: { name: counter, port: { number: 3000 } } } }] }
  ---
  apiVersion: v1
  kind: Service
  metadata: { name: counter }
  spec: { selector: { app: counter }, ports: [{ port: 3000, targetPort: 3000 }] }
  ---
  apiVersion: v1
  kind: Service
  metadata: { name: seats }
  spec: { selector: { app: seats }, ports: [{ port: 9090, targetPort: 9090 }] }
  ---
  apiVersion: v1
  kind: Service
  metadata: { name: ledger }
  spec: { selector: { app: ledger }, ports: [{ port: 6379, targetPort: 6379 }] }
  ---
  apiVersion: v1
  kind: ServiceAccount
  metadata: { name: seats }
  ---
  apiVersion: v1
  kind: ConfigMap
  metadata: { name: seats }
  data: { DB_HOST: ledger }
  ---
  apiVersion: v1
  kind: Secret
  metadata: { name: seats }
  stringData: { password: encore-77 }
  ---
  apiVersion: v1
  kind: Secret
  metadata: { name: ledger }
  stringData: { password: encore-77 }
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: counter }
  spec:
    replicas: 3
    selector: { matchLabels: { app: counter } }
    template:
      metadata: { labels: { app: counter } }
      spec:
        terminationGracePeriodSeconds: 5
        nodeSelector: { pool: apps }
        topologySpreadConstraints:
          - { maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: { matchLabels: { app: counter } }, matchLabelKeys: [pod-template-hash] }
        containers:
          - name: counter
            image: registry.example/tickets/counter:2.0
            ports: [{ containerPort: 3000 }]
            env: [{ name: SEATS_URL, value: 'http://seats:9090' }]
            resources: { requests: { cpu: 50m, memory: 64Mi } }
            readinessProbe: { httpGet: { path: /healthz, port: 3000 }, periodSeconds: 5 }
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: seats }
  spec:
    replicas: 3
    strategy: { type: Recreate }
    selector: { matchLabels: { app: seats } }
    template:
      metadata: { labels: { app: seats } }
      spec:
        serviceAccountName: seats
        terminationGracePeriodSeconds: 5
        nodeSelector: { pool: apps }
        topologySpreadConstraints:
          - { maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: { matchLabels: { app: seats } }, matchLabelKeys: [pod-template-hash] }
        containers:
          - name: seats
            image: registry.example/tickets/seats:1.4
            ports: [{ containerPort: 9090 }]
            env:
              - { name: DB_HOST, valueFrom: { configMapKeyRef: { name: seats, key: DB_HOST } } }
              - { name: DB_PASSWORD, valueFrom: { secretKeyRef: { name: seats, key: password } } }
            resources: { requests: { cpu: 100m, memory: 128Mi }, limits: { memory: 128Mi } }
            readinessProbe: { httpGet: { path: /healthz, port: 9090 }, periodSeconds: 5, timeoutSeconds: 5 }
  ---
  # Created ahead, so that the volume is on the node of the role storeNode.
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: { name: data-ledger-0, labels: { app: ledger }, annotations: { volume.kubernetes.io/selected-node: node-1 } }
  spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
  ---
  apiVersion: apps/v1
  kind: StatefulSet
  metadata: { name: ledger }
  spec:
    serviceName: ledger
    selector: { matchLabels: { app: ledger } }
    template:
      metadata: { labels: { app: ledger } }
      spec:
        terminationGracePeriodSeconds: 5
        containers:
          - name: ledger
            image: redis:7.4
            args: [--appendonly, 'yes', --requirepass, $(PASSWORD)]
            ports: [{ containerPort: 6379 }]
            env: [{ name: PASSWORD, valueFrom: { secretKeyRef: { name: ledger, key: password } } }]
            resources: { requests: { cpu: 100m, memory: 256Mi }, limits: { memory: 512Mi } }
            readinessProbe: { tcpSocket: { port: 6379 }, periodSeconds: 5 }
            volumeMounts: [{ name: data, mountPath: /data }]
    volumeClaimTemplates:
      - { metadata: { name: data }, spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } } }
before: |
  kubectl label node node-1 node-2 node-3 pool=apps
  kubectl -n monitoring patch service prometheus-server -p 'spec: {type: NodePort, ports: [{port: 80, nodePort: 30090}]}'
  kubectl -n monitoring patch configmap prometheus-server --patch-file /dev/stdin <<'END'
  data:
    prometheus.yml: |
      global: { scrape_interval: 15s, evaluation_interval: 15s }
      rule_files: [/etc/config/alerting_rules.yml]
      alerting: { alertmanagers: [{ static_configs: [{ targets: ['prometheus-alertmanager:9093'] }] }] }
      scrape_configs:
        - job_name: kube-state-metrics
          scrape_interval: 30s
          static_configs: [{ targets: ['prometheus-kube-state-metrics:8080'] }]
        - job_name: traefik
          kubernetes_sd_configs: [{ role: pod, namespaces: { names: [traefik] } }]
          relabel_configs: [{ source_labels: [__meta_kubernetes_pod_container_port_name], regex: metrics, action: keep }]
        - job_name: node-exporter
          kubernetes_sd_configs: [{ role: node }]
          relabel_configs:
            - { source_labels: [__address__], regex: '(.+):.+', replacement: '$1:9100', target_label: __address__ }
        - job_name: cadvisor
          scrape_interval: 30s
          scheme: https
          metrics_path: /metrics/cadvisor
          tls_config: { insecure_skip_verify: true }
          bearer_token_file: /var/run/secrets/kubernetes.io/serviceaccount/token
          kubernetes_sd_configs: [{ role: node }]
    alerting_rules.yml: |
      groups:
        - name: box-office
          rules:
            - alert: TraefikHighErrorRate
              expr: sum(rate(traefik_entrypoint_requests_total{code=~"5.."}[1m])) / sum(rate(traefik_entrypoint_requests_total[1m])) > 0.05
            - alert: TraefikHighLatency
              expr: histogram_quantile(0.9, sum by (le) (rate(traefik_entrypoint_request_duration_seconds_bucket[1m]))) > 1
            - alert: NodeFilesystemSpaceFillingUp
              expr: 1 - node_filesystem_avail_bytes / node_filesystem_size_bytes > 0.6
            - alert: NodeMemoryHighUtilization
              expr: 1 - node_memory_MemAvailable_bytes / node_memory_MemTotal_bytes > 0.8
            - alert: KubeNodeNotReady
              expr: kube_node_status_condition{condition="Ready",status="true"} == 0
            - alert: KubePodCrashLooping
              expr: increase(kube_pod_container_status_restarts_total[5m]) > 1
  END
  kubectl -n monitoring delete pod -l app.kubernetes.io/component=server
  kubectl -n traefik rollout status deployment traefik
after: |
  kubectl -n monitoring rollout status deployment prometheus-server
  curl -fsS --retry 10 --retry-all-errors --retry-delay 3 http://tickets.example/bookings -d seat=row-7-seat-12
  for row in box-2-seat-41 row-31-seat-8; do curl -fsS http://tickets.example/bookings -d seat=$row; done
