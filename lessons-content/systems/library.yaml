# The Gateway API, nginx, an own application and MySQL, behind NetworkPolicies. A release replaces all pods of the application at once.
title: { en: the library, es: la biblioteca }
about:
  en: Requests pass the HTTPRoute `library`, the proxy `desk` and the application `catalog`, which keeps the loans in MySQL, `shelves`.
  es: Las peticiones pasan por el HTTPRoute `library`, el proxy `desk` y la aplicación `catalog`, que guarda los préstamos en MySQL, `shelves`.
namespace: library
host: library.example
cluster: |
  workers: 2
  addons: { calico: true, traefik: true, metallb: true, localPath: true, metricsServer: true }
  images:
    registry.example/analytics/reports: { cpu: 4, memory: 200Mi, logs: [computing the reports of all past years] }
    registry.example/library/catalog:1.4: &catalog
      listens: [5000]
      readyAfter: 4s
      user: 0
      memory: 60Mi
      cpuPerRequest: 10ms
      needs: [DB_HOST, DB_PASSWORD]
      writes: { /tmp/catalog.pid: '1' }
      logs: [listening on port 5000]
      http: { /healthz: ok, /admin: all readers, /: 404 }
      pool: { url: 'mysql://$DB_HOST/library', user: library, password: $DB_PASSWORD, size: $DB_POOL_SIZE }
      calls:
        GET /loans:
          url: mysql://$DB_HOST/library
          user: library
          password: $DB_PASSWORD
          statement: SELECT id, book FROM loans
          timeout: 2s
        POST /loans:
          url: mysql://$DB_HOST/library
          user: library
          password: $DB_PASSWORD
          statement: INSERT INTO loans (book) VALUES (${body.book})
          timeout: 2s
          answer: { body: loan saved }
    registry.example/library/catalog:1.5: *catalog
    registry.example/library/catalog:1.6: { <<: *catalog, memoryGrowth: { perSecond: 2Mi } }
    registry.example/library/catalog:1.4.1:
      <<: *catalog
      pool: { url: 'mysql://$DB_HOST/library', user: library, password: $DB_PASSWORD, size: $DB_POOL_SIZE, leaksPerMinute: 22 }
    registry.example/library/report:2.0:
      logs: ['reading all rows; the last run took 9m58s']
      exits: { after: 10m }
      pool: { url: 'mysql://$DB_HOST/library', user: library, password: $DB_PASSWORD, size: $DB_POOL_SIZE }
roles:
  batchImage: registry.example/analytics/reports
  busyApp: catalog
  door: traefik
  doorNamespace: traefik
  gateway: entrance
  gatewayClass: traefik
  route: library
  front: desk
  frontPort: 80
  proxyConfig: desk
  app: catalog
  appPort: 5000
  appReplicas: 2
  appImage: registry.example/library/catalog
  leakyTag: '1.6'
  store: shelves
  storePort: 3306
  storeData: /var/lib/mysql
  sql: shelves
  mysql: shelves
  password: folio-1605
  maxConnections: 151
  countClients: kubectl -n library exec shelves-0 -- sh -c 'mysql -ulibrary -p$MYSQL_PASSWORD -Ne "SHOW STATUS LIKE \"Threads_connected\""'
  reportImage: registry.example/library/report:2.0
  frontPolicy: to-desk
  appPolicy: to-catalog
  storePolicy: to-shelves
  egressPolicy: outgoing
  node: [node-1, node-2]
  storeNode: node-1
  otherNode: node-2
released: [desk, catalog]
picture: [httproute/library/library, service/library/desk, service/library/catalog, service/library/shelves]
journeys:
  home: { en: the home page, es: la portada, path: /, says: Town library }
  loans: { en: the list of loans, es: la lista de préstamos, path: /loans, says: Don Quixote, isOldData: true, oldRows: [Ficciones-3108, Middlemarch-7754] }
  borrow: { en: the loan form, es: el formulario de préstamo, path: /loans, send: book=Moby+Dick, says: saved }
fences:
  admin: { en: Visitors cannot open `/admin`, es: Los visitantes no pueden abrir `/admin`, path: /admin }
  catalog: { en: Only `desk` can connect to `catalog`, es: Solo `desk` puede conectarse a `catalog`, pods: app=catalog, port: 5000 }
  shelves: { en: Only `catalog` can connect to `shelves`, es: Solo `catalog` puede conectarse a `shelves`, pods: app=shelves, port: 3306 }
manifests: |
  apiVersion: gateway.networking.k8s.io/v1
  kind: Gateway
  metadata: { name: entrance }
  spec:
    gatewayClassName: traefik
    listeners: [{ name: http, protocol: HTTP, port: 80 }]
  ---
  apiVersion: gateway.networking.k8s.io/v1
  kind: HTTPRoute
  metadata: { name: library }
  spec:
    parentRefs: [{ name: entrance }]
    hostnames: [library.example]
    rules: [{ backendRefs: [{ name: desk, port: 80 }] }]
  ---
  apiVersion: v1
  kind: Service
  metadata: { name: desk }
  spec: { selector: { app: desk }, ports: [{ port: 80, targetPort: 80 }] }
  ---
  apiVersion: v1
  kind: Service
  metadata: { name: catalog }
  spec: { selector: { app: catalog }, ports: [{ port: 5000, targetPort: 5000 }] }
  ---
  apiVersion: v1
  kind: Service
  metadata: { name: shelves }
  spec: { selector: { app: shelves }, ports: [{ port: 3306, targetPort: 3306 }] }
  ---
  apiVersion: v1
  kind: ServiceAccount
  metadata: { name: catalog }
  ---
  apiVersion: v1
  kind: ConfigMap
  metadata: { name: desk }
  data:
    default.conf: |
      server {
        listen 80;
        proxy_connect_timeout 2s;
        location /healthz { return 200 "ok\n"; }
        location /admin { return 403; }
        location = / { return 200 "Town library\n"; }
        location / { proxy_pass http://catalog:5000; }
      }
  ---
  apiVersion: v1
  kind: ConfigMap
  metadata: { name: catalog }
  data: { DB_HOST: shelves }
  ---
  apiVersion: v1
  kind: ConfigMap
  metadata: { name: shelves }
  data: { schema.sql: 'CREATE TABLE loans (id INT AUTO_INCREMENT PRIMARY KEY, book TEXT);' }
  ---
  apiVersion: v1
  kind: Secret
  metadata: { name: catalog }
  stringData: { password: folio-1605 }
  ---
  apiVersion: v1
  kind: Secret
  metadata: { name: shelves }
  stringData: { password: folio-1605 }
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: desk }
  spec:
    replicas: 2
    selector: { matchLabels: { app: desk } }
    template:
      metadata: { labels: { app: desk } }
      spec:
        terminationGracePeriodSeconds: 5
        nodeSelector: { pool: apps }
        topologySpreadConstraints:
          - { maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: { matchLabels: { app: desk } }, matchLabelKeys: [pod-template-hash] }
        containers:
          - name: desk
            image: nginx:1.27
            ports: [{ containerPort: 80 }]
            resources: { requests: { cpu: 50m, memory: 64Mi } }
            readinessProbe: { httpGet: { path: /healthz, port: 80 }, periodSeconds: 5 }
            volumeMounts: [{ name: config, mountPath: /etc/nginx/conf.d }]
        volumes: [{ name: config, configMap: { name: desk } }]
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: catalog }
  spec:
    replicas: 2
    strategy: { rollingUpdate: { maxSurge: 0, maxUnavailable: 100% } }
    selector: { matchLabels: { app: catalog } }
    template:
      metadata: { labels: { app: catalog } }
      spec:
        serviceAccountName: catalog
        terminationGracePeriodSeconds: 5
        nodeSelector: { pool: apps }
        topologySpreadConstraints:
          - { maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: { matchLabels: { app: catalog } }, matchLabelKeys: [pod-template-hash] }
        containers:
          - name: catalog
            image: registry.example/library/catalog:1.4
            ports: [{ containerPort: 5000 }]
            env:
              - { name: DB_HOST, valueFrom: { configMapKeyRef: { name: catalog, key: DB_HOST } } }
              - { name: DB_PASSWORD, valueFrom: { secretKeyRef: { name: catalog, key: password } } }
            resources: { requests: { cpu: 100m, memory: 128Mi }, limits: { memory: 128Mi } }
            readinessProbe: { httpGet: { path: /healthz, port: 5000 }, periodSeconds: 5, timeoutSeconds: 5 }
  ---
  # Created ahead, so that the volume is on the node of the role storeNode.
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: { name: data-shelves-0, labels: { app: shelves }, annotations: { volume.kubernetes.io/selected-node: node-1 } }
  spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
  ---
  apiVersion: apps/v1
  kind: StatefulSet
  metadata: { name: shelves }
  spec:
    serviceName: shelves
    selector: { matchLabels: { app: shelves } }
    template:
      metadata: { labels: { app: shelves } }
      spec:
        terminationGracePeriodSeconds: 5
        containers:
          - name: shelves
            image: mysql:8.4
            ports: [{ containerPort: 3306 }]
            env:
              - { name: MYSQL_RANDOM_ROOT_PASSWORD, value: 'yes' }
              - { name: MYSQL_DATABASE, value: library }
              - { name: MYSQL_USER, value: library }
              - { name: MYSQL_PASSWORD, valueFrom: { secretKeyRef: { name: shelves, key: password } } }
            resources: { requests: { cpu: 100m, memory: 512Mi }, limits: { memory: 1Gi } }
            readinessProbe: { tcpSocket: { port: 3306 }, periodSeconds: 5 }
            volumeMounts:
              - { name: data, mountPath: /var/lib/mysql }
              - { name: schema, mountPath: /docker-entrypoint-initdb.d }
        volumes: [{ name: schema, configMap: { name: shelves } }]
    volumeClaimTemplates:
      - { metadata: { name: data }, spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } } }
  ---
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: { name: deny-incoming }
  spec: { podSelector: {}, policyTypes: [Ingress] }
  ---
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: { name: outgoing }
  spec:
    podSelector: {}
    policyTypes: [Egress]
    egress:
      - to: [{ podSelector: {} }]
      - to: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } } }]
        ports: [{ port: 53, protocol: UDP }, { port: 53, protocol: TCP }]
  ---
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: { name: to-desk }
  spec:
    podSelector: { matchLabels: { app: desk } }
    ingress: [{ from: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: traefik } } }], ports: [{ port: 80 }] }]
  ---
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: { name: to-catalog }
  spec:
    podSelector: { matchLabels: { app: catalog } }
    ingress: [{ from: [{ podSelector: { matchLabels: { app: desk } } }], ports: [{ port: 5000 }] }]
  ---
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: { name: to-shelves }
  spec:
    podSelector: { matchLabels: { app: shelves } }
    ingress: [{ from: [{ podSelector: { matchLabels: { app: catalog } } }], ports: [{ port: 3306 }] }]
before: |
  kubectl label node node-1 node-2 pool=apps
  kubectl -n traefik rollout status deployment traefik
after: |
  curl -fsS --retry 10 --retry-all-errors --retry-delay 3 http://library.example/loans -d book=Don+Quixote
  for row in Ficciones-3108 Middlemarch-7754; do curl -fsS http://library.example/loans -d book=$row; done
