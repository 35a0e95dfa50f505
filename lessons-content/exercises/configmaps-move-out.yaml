title: { en: Out of the manifest, es: Fuera del manifiesto }
skills: [configmaps]
study: [first-configmap]
minutes: 3
find: [<key>, <value>, <second>, <other>]
draw: { key second: [THEME, REGION, SHOP_NAME, QUEUE_NAME] }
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
          env:
          - name: <key>
            value: <value>
          - name: <second>
            value: <other>
  EOF
  k apply -f <app>.yaml
settle: 5s
picture: [configmap/<settings>, deployment/<app>]
text:
  en: The Deployment `<app>`, from `<app>.yaml`, has its settings written into it as variables. Move them into a new ConfigMap `<settings>`. The program must get the same variables as now.
  es: El Deployment `<app>`, de `<app>.yaml`, lleva sus ajustes escritos como variables. Pásalos a un ConfigMap nuevo, `<settings>`. El programa debe recibir las mismas variables que ahora.
goals:
  stored:
    en: The ConfigMap `<settings>` has the variables of `<app>`, with their values.
    es: Las variables de `<app>` y sus valores en el ConfigMap `<settings>`.
    check: { like: { target: configmap/<settings>, has: { data: { <key>: <value>, <second>: <other> } } }, stableFor: 1s }
  used:
    en: "`<app>` reads them from `<settings>`, and no longer holds the values."
    es: Que `<app>` las lea de `<settings>` y ya no lleve los valores escritos.
    check:
      like:
        target: deployment/<app>
        ready: true
        has: { spec: { template: { spec: { containers: { $has: <settings>, $not: [{ env: [{ value: { $any: [<value>, <other>] } }] }] } } } } }
      and:
        - succeeds: kubectl exec deployment/<app> -- sh -c 'test "$<key> $<second>" = "<value> <other>"'
      stableFor: 1s
hints:
  - en: Read `env` in the file. `kubectl create configmap` takes one `--from-literal` for each variable.
    es: Lee `env` en el archivo. `kubectl create configmap` recibe un `--from-literal` por cada variable.
  - en: Replace `env` and its items with `envFrom`. Below it comes `- configMapRef:`, and below that `name`, four spaces further in.
    es: Sustituye `env` y sus elementos por `envFrom`. Debajo va `- configMapRef:`, y debajo `name`, cuatro espacios más adentro.
solutions:
  - |
    grep -A4 env: <app>.yaml
    kubectl create configmap <settings> --from-literal=<key>=<value> --from-literal=<second>=<other>
    sed -i '/env:/,$d' <app>.yaml   # nano <app>.yaml
    cat >> <app>.yaml <<EOF
            envFrom:
            - configMapRef:
                name: <settings>
    EOF
    kubectl apply -f <app>.yaml
alsoWrong: { "sed -i '/env:/,$d' <app>.yaml": "" }
shortCuts: { withoutFile: right }
note:
  en: A variable in `env` wins over the same one from `envFrom`. If the old lines stay, a change to the ConfigMap has no effect.
  es: Una variable de `env` gana a la misma de `envFrom`. Si las líneas viejas se quedan, cambiar el ConfigMap no tiene efecto.
