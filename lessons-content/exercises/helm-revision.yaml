title: { en: The number after a rollback, es: El número tras un rollback }
skills: [helm]
study: [first-chart]
draw: { count: 2..3 }
settle: 5s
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
  for n in $(seq <count>); do helm upgrade --install <app> ./<chart> --set text=<page>-$n; done
picture: [release/<app>, deployment/<app>]
text:
  en: The release `<app>` is at revision <count>. You roll it back to revision 1. Which number does its current revision have then?
  es: La release `<app>` está en la revisión <count>. Haces un rollback a la revisión 1. ¿Qué número tiene entonces su revisión actual?
options:
  one: { en: Revision 1, es: Revisión 1, shows: "current: 1" }
  two: { en: Revision 2, es: Revisión 2, shows: "current: 2" }
  three: { en: Revision 3, es: Revisión 3, shows: "current: 3" }
  four: { en: Revision 4, es: Revisión 4, shows: "current: 4" }
run:
  - helm rollback <app> 1
  - helm history <app>
  - "echo current: $(helm history <app> | grep deployed | cut -f1)"
hints:
  - en: Helm records every change to a release, and a rollback is a change too.
    es: Helm registra cada cambio de una release, y un rollback también es un cambio.
note:
  en: A rollback adds a new revision with the content of an old one. The others stay in the history, so you can undo the rollback too.
  es: Un rollback añade una revisión nueva con el contenido de una vieja. Las demás siguen en el historial, así que también puedes deshacerlo.
