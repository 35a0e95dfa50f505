title: { en: The last one that worked, es: La última que funcionaba }
skills: [helm]
study: [first-chart]
minutes: 2
find: [<good>]
draw: { good: 2..3, bad: 1..2 }
settle: 6s
setup: |
  mkdir -p <chart>/templates
  printf 'apiVersion: v2\nname: <chart>\nversion: 1.0.0\n' > <chart>/Chart.yaml
  printf 'replicas: 1\ntext: empty\n' > <chart>/values.yaml
  cat > <chart>/templates/app.yaml <<EOF
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: {{ .Release.Name }}
  spec:
    replicas: {{ .Values.replicas }}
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
          args: ["-text={{ .Values.text }}"]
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
  for n in $(seq <good>); do helm upgrade --install <app> ./<chart> --set text=<page>-$n; done
  k run client --image=curlimages/curl:8.11.1 --command -- sleep infinity
breaks: |
  sed -i s/1.0.0/2.0.0/ <chart>/Chart.yaml
  sed -i s/5678/8080/ <chart>/templates/app.yaml
  for n in $(seq <bad>); do helm upgrade <app> ./<chart> --set text=<other>-$n; done
  rm -r <chart>
picture: [pod/client, service/<app>, release/<app>]
text:
  en: The release `<app>` has been changed several times, each time with a new text. Now its Service does not answer the pod `client`. You do not have the chart's files.
  es: La release `<app>` cambió varias veces, cada una con un texto nuevo. Ahora su Service no responde al pod `client`. No tienes los archivos del chart.
goals:
  restored:
    en: The release answers again, with the last text that worked.
    es: Que la release vuelva a responder con el último texto que funcionó.
    check:
      reach: { from: pod/client, to: "http://<app>/", says: <page>-<good> }
      and:
        - like: { target: deployment/<app>, ready: true }
        - succeeds: helm get values <app> | grep -q <page>-<good>
      stableFor: 1s
hints:
  - en: "`helm history` lists the revisions. In which one did more than the text change?"
    es: "`helm history` lista las revisiones. ¿En cuál cambió algo más que el texto?"
  - en: Give `helm rollback` the newest revision that has the old version of the chart.
    es: Pásale a `helm rollback` la revisión más nueva que tenga la versión anterior del chart.
solutions:
  - |
    helm history <app>
    helm rollback <app> <good>
alsoWrong: { "<app> <good>": "<app> 1" }
note:
  en: Version 2.0.0 of the chart gave the Service a wrong port. Each revision keeps its manifests and values, so a rollback needs no files.
  es: La versión 2.0.0 del chart le puso al Service un puerto equivocado. Cada revisión guarda sus manifiestos y valores, así que un rollback no necesita archivos.
