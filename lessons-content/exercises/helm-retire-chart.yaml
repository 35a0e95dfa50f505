title: { en: A chart is retired, es: Un chart se retira }
skills: [helm]
study: [first-chart]
minutes: 1
find: [<first>, <second>]
setup: |
  mkdir -p chart/templates
  cat > chart/templates/app.yaml <<EOF
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: {{ .Release.Name }}
  spec:
    replicas: 1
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
          image: nginx:1.27
  EOF
  add() { printf "apiVersion: v2\nname: $2\nversion: 1.0.0\n" > chart/Chart.yaml; helm install $1 ./chart; }
  add <first> <chart>
  add <second> <chart>
  add <third> <other>
  add <fourth> <other>
  rm -r chart
settle: 5s
picture: [release/<third>, release/<fourth>]
text:
  en: Nobody maintains the chart `<chart>` any more. Remove every release that was installed from it, and no other.
  es: Ya nadie mantiene el chart `<chart>`. Elimina todas las releases que se instalaron con él, y ninguna más.
goals:
  removed:
    en: The releases of `<chart>` and their objects are gone; the rest run.
    es: Borrar las releases de `<chart>` con sus objetos, y solo esas.
    check:
      objects: { kind: deployments, names: [<third>, <fourth>] }
      and:
        - objects: { kind: secrets, selector: "owner=helm,status=deployed,name in (<first>,<second>)", count: 0 }
        - release: { name: <third> }
        - release: { name: <fourth> }
      stableFor: 1s
hints:
  - en: A release has its own name. `helm list` shows the chart of each.
    es: Una release tiene su propio nombre. `helm list` muestra el chart de cada una.
  - en: "`helm uninstall` takes the name of a release, not that of a chart."
    es: "`helm uninstall` recibe el nombre de una release, no el de un chart."
solutions:
  - |
    helm list
    helm uninstall <first> <second>
alsoWrong: { "helm uninstall": "kubectl delete deployment" }
note:
  en: If you delete a release's objects with kubectl, Helm still lists it as deployed. `helm uninstall` removes the objects and the release.
  es: Si borras los objetos de una release con kubectl, Helm la sigue listando como deployed. `helm uninstall` elimina los objetos y la release.
