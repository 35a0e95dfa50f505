title: { en: A web server without a log, es: Un servidor web sin log }
skills: [sidecars]
study: [init-0-of-1]
minutes: 3
find: [<copy>]
draw: { copy: ["/source/index.htm /page/index.html", "/source/index.html /pages/index.html", "/src/index.html /page/index.html"] }
breaks: |
  k create configmap <config> --from-literal=index.html=<page>
  cat > <app>.yaml <<EOF
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: <app>
  spec:
    selector: { matchLabels: { app: <app> } }
    template:
      metadata: { labels: { app: <app> } }
      spec:
        volumes:
        - { name: source, configMap: { name: <config> } }
        - { name: page, emptyDir: {} }
        initContainers:
        - name: <init>
          image: busybox:1.37
          command: [sh, -c, "cp <copy>"]
          volumeMounts:
          - { name: source, mountPath: /source }
          - { name: page, mountPath: /page }
        containers:
        - name: web
          image: nginx:1.27
          volumeMounts:
          - { name: page, mountPath: /usr/share/nginx/html }
  EOF
  k apply -f <app>.yaml
  k expose deployment <app> --port=80
  k run client --image=curlimages/curl:8.11.1 --command -- sleep infinity
picture: [pod/client, service/<app>, deployment/<app>]
text:
  en: The Deployment in `<app>.yaml` should serve the page from the ConfigMap `<config>`, but its web server never starts. Find out why, and fix it.
  es: El Deployment de `<app>.yaml` debería servir la página del ConfigMap `<config>`, pero su servidor web nunca arranca. Averigua por qué y arréglalo.
goals:
  served:
    en: "`client` gets the page in `<config>` from `<app>`."
    es: Que `client` reciba de `<app>` la página de `<config>`.
    check:
      reach: { from: pod/client, to: "http://<app>/", says: <page> }
      and:
        - endpoints: { target: service/<app>, of: [deployment/<app>] }
        - like: { target: deployment/<app>, has: { spec: { template: { spec: { volumes: { $has: <config> } } } } } }
      stableFor: 1s
hints:
  - en: Look at the pod's `STATUS`. `kubectl logs` with `-c` shows the log of an init container.
    es: Mira el `STATUS` del pod. `kubectl logs` con `-c` muestra el log de un init container.
  - en: "Compare the paths in the command of `<init>` with its `volumeMounts` and the ConfigMap's key."
    es: "Compara las rutas del comando de `<init>` con sus `volumeMounts` y con la clave del ConfigMap."
solutions:
  - |
    sed -i 's#cp <copy>#cp /source/index.html /page/index.html#' <app>.yaml
    kubectl apply -f <app>.yaml
shortCuts: { withoutFile: right }
note:
  en: The init container failed because of a wrong path. The kubelet tries it again and again, and starts the main container only after it has succeeded.
  es: El init container fallaba por una ruta equivocada. El kubelet lo reintenta una y otra vez, y solo arranca el contenedor principal cuando termina bien.
