title: { en: One release in and one out, es: Entra una release y sale otra }
skills: [helm]
study: [first-chart]
minutes: 2
find: [<countKey>, <textKey>, <old>]
draw: { count: 2..4, countKey: [copies, podCount, instances], textKey: [greeting, message, banner] }
setup: |
  mkdir -p <chart>/templates
  printf 'apiVersion: v2\nname: <chart>\nversion: 1.0.0\n' > <chart>/Chart.yaml
  printf '<countKey>: 1\n<textKey>: empty\n' > <chart>/values.yaml
  cat > <chart>/templates/app.yaml <<EOF
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: {{ .Release.Name }}
  spec:
    replicas: {{ .Values.<countKey> }}
    selector:
      matchLabels:
        app: {{ .Release.Name }}
    template:
      metadata:
        labels:
          app: {{ .Release.Name }}
      spec:
        containers:
        - name: page
          image: hashicorp/http-echo:1.0
          args: ["-text={{ .Values.<textKey> }}"]
  ---
  apiVersion: v1
  kind: Service
  metadata:
    name: {{ .Release.Name }}
  spec:
    selector:
      app: {{ .Release.Name }}
    ports:
    - port: 80
      targetPort: 5678
  EOF
  helm install <old> ./<chart>
  k run client --image=curlimages/curl:8.11.1 --command -- sleep infinity
picture: [release/<app>, deployment/<app>]
text:
  en: The folder `<chart>` holds a chart for a web page. Use it, and do not change its files.
  es: La carpeta `<chart>` contiene un chart para una página web. Úsalo sin cambiar sus archivos.
goals:
  installed:
    en: The release `<app>` has <count> replicas, which answer `<page>`.
    es: Una release `<app>` con <count> réplicas, que respondan `<page>`.
    check:
      like: { target: deployment/<app>, ready: true, has: { spec: { replicas: <count> } } }
      and:
        - release: { name: <app> }
        - reach: { from: pod/client, to: "http://<app>/", says: <page> }
        - succeeds: "helm get values <app> | grep -q '<countKey>.*<count>'"
        - file: { host: laptop, path: /root/<chart>/values.yaml, has: "<countKey>: 1\n<textKey>: empty" }
      stableFor: 1s
  removed:
    en: The release that was there before is gone, with its objects.
    es: Que desaparezca la release que había antes, con sus objetos.
    check:
      object: { target: deployment/<old>, path: metadata.name, equals: <none> }
      and:
        - succeeds: "! helm list --deployed -q | grep -q <old>"
        - object: { target: service/<old>, path: metadata.name, equals: <none> }
      stableFor: 1s
hints:
  - en: Each chart chooses the names of its values. Read `<chart>/values.yaml`. `helm list` shows the releases.
    es: Cada chart elige los nombres de sus valores. Lee `<chart>/values.yaml`. `helm list` muestra las releases.
  - en: Use `helm install` with one `--set` for each value, and `helm uninstall`.
    es: Usa `helm install` con un `--set` para cada valor, y `helm uninstall`.
solutions:
  - |
    helm install <app> ./<chart> --set <countKey>=<count> --set <textKey>=<page>
    helm uninstall <old>
alsoWrong: { "<countKey>=": "replicas=" }
note:
  en: Unless the chart has a schema, Helm accepts any name after `--set`. If no template uses that name, the value has no effect and you get no warning.
  es: Si el chart no tiene un esquema, Helm acepta cualquier nombre tras `--set`. Si ninguna plantilla lo usa, el valor no tiene efecto y nadie te avisa.
