title: { en: A second copy, es: Una segunda copia }
skills: [namespaces]
study: [first-namespace]
minutes: 1
setup: |
  cat > <app>.yaml <<EOF
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: <app>
  spec:
    replicas: 1
    selector:
      matchLabels:
        app: <app>
    template:
      metadata:
        labels:
          app: <app>
      spec:
        containers:
        - name: <app>
          image: nginx:1.27
  EOF
  k apply -f <app>.yaml
settle: 5s
picture: [namespace/default, namespace/<team>]
text:
  en: The Deployment `<app>`, from `<app>.yaml`, runs in `default`. The team `<team>` wants its own copy with the same name, in a new namespace `<team>`.
  es: El Deployment `<app>`, de `<app>.yaml`, corre en `default`. El equipo `<team>` quiere su propia copia con el mismo nombre, en un namespace nuevo, `<team>`.
goals:
  copied:
    en: "`<app>` runs in `<team>`, and still in `default`."
    es: Que `<app>` corra en `<team>` y siga corriendo en `default`.
    check:
      like: { target: deployment/<team>/<app>, ready: true, has: { spec: { template: { spec: { containers: [{ image: "nginx:1.27" }] } } } } }
      and: [{ like: { target: deployment/<app>, ready: true } }]
      stableFor: 1s
hints:
  - en: The namespace must exist first. `kubectl create` makes one.
    es: El namespace debe existir antes. `kubectl create` crea uno.
  - en: "`-n` points any command at a namespace, also `kubectl apply`."
    es: "`-n` dirige cualquier comando a un namespace, también `kubectl apply`."
solutions:
  - |
    kubectl create namespace <team>
    kubectl apply -f <app>.yaml -n <team>
alsoWrong: { " -n <team>": "" }
note:
  en: A name has to be unique only within its namespace. A manifest that names no namespace can be applied in any.
  es: Un nombre solo tiene que ser único dentro de su namespace. Un manifiesto que no nombra ninguno se puede aplicar en cualquiera.
