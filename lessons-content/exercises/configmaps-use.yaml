title: { en: A setting outside the image, es: Un ajuste fuera de la imagen }
skills: [configmaps]
study: [first-configmap]
minutes: 2
draw: { key: [THEME, REGION, SHOP_NAME] }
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
picture: [configmap/<settings>, deployment/<app>]
text:
  en: The Deployment `<app>`, from `<app>.yaml`, needs the environment variable `<key>`. Keep its value in a new ConfigMap.
  es: El Deployment `<app>`, de `<app>.yaml`, necesita la variable de entorno `<key>`. Guarda su valor en un ConfigMap nuevo.
goals:
  created:
    en: The ConfigMap `<settings>` has `<key>=<value>`.
    es: Que el ConfigMap `<settings>` tenga `<key>=<value>`.
    check: { like: { target: configmap/<settings>, has: { data: { <key>: <value> } } }, stableFor: 1s }
  used:
    en: The pod of `<app>` gets `<key>` from `<settings>`.
    es: Que el pod de `<app>` reciba `<key>` de `<settings>`.
    check:
      like: { target: deployment/<app>, ready: true, has: { spec: { template: { spec: { containers: { $has: <settings> } } } } } }
      and:
        - succeeds: kubectl exec deployment/<app> -- printenv <key> | grep -qx <value>
        - like: { target: deployment/<app>, has: { spec: { template: { spec: { containers: { $not: [{ env: [{ value: <value> }] }] } } } } } }
      stableFor: 1s
hints:
  - en: "`kubectl create configmap` takes a name and `--from-literal=KEY=VALUE`."
    es: "`kubectl create configmap` recibe un nombre y `--from-literal=CLAVE=VALOR`."
  - en: The container needs `envFrom`, lined up with `image`. `kubectl explain pod.spec.containers.envFrom` describes it.
    es: El contenedor necesita `envFrom`, alineado con `image`. `kubectl explain pod.spec.containers.envFrom` lo describe.
  - en: Below `envFrom:` comes `- configMapRef:`, and below that `name`, four spaces further in. Then apply the file.
    es: Bajo `envFrom:` va `- configMapRef:`, y debajo `name`, cuatro espacios más adentro. Después aplica el archivo.
solutions:
  - |
    kubectl create configmap <settings> --from-literal=<key>=<value>
    cat >> <app>.yaml <<EOF
            envFrom:
            - configMapRef:
                name: <settings>
    EOF
    kubectl apply -f <app>.yaml
  - |
    kubectl create configmap <settings> --from-literal=<key>=<value>
    kubectl set env deployment/<app> --from=configmap/<settings>
shortCuts: { withoutFile: right }
note:
  en: A ConfigMap does nothing until a pod names it. `envFrom` turns each of its keys into a variable.
  es: Un ConfigMap no hace nada hasta que un pod lo nombra. `envFrom` convierte cada una de sus claves en una variable.
