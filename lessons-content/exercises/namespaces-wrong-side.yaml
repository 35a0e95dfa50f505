title: { en: Created but not found, es: Creado pero no encontrado }
skills: [namespaces]
study: [first-namespace]
minutes: 3
find: [<settings>, <there>, <key>, <value>]
draw: { key: [THEME, REGION, SHOP_NAME] }
setup: for name in <team> <there> <empty>; do kubectl create namespace $name; done
breaks: |
  kubectl -n <there> create configmap <settings> --from-literal=<key>=<value>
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
          envFrom:
          - configMapRef:
              name: <settings>
  EOF
  kubectl -n <team> create -f <app>.yaml
  rm <app>.yaml
settle: 5s
picture: [namespace/<team>]
text:
  en: The pod of the Deployment `<app>`, in the namespace `<team>`, does not start. A colleague is sure that they created its ConfigMap. Get the pod running with the settings that they chose.
  es: El pod del Deployment `<app>`, en el namespace `<team>`, no arranca. Un colega asegura que creó su ConfigMap. Pon el pod en marcha con los ajustes que él eligió.
goals:
  running:
    en: "`<app>` runs in `<team>`, with your colleague's settings from a ConfigMap."
    es: "`<app>` en marcha en `<team>`, con esos ajustes, de un ConfigMap."
    check:
      like: { target: deployment/<team>/<app>, ready: true, has: { spec: { template: { spec: { containers: { $has: configMap, $not: [{ env: [{ value: <value> }] }] } } } } } }
      and:
        - succeeds: kubectl -n <team> exec deployment/<app> -- printenv <key> | grep -qx <value>
      stableFor: 1s
hints:
  - en: The pod's events name the ConfigMap. `kubectl get` looks for it in all namespaces with `-A`.
    es: Los eventos del pod nombran el ConfigMap. Con `-A`, `kubectl get` lo busca en todos los namespaces.
  - en: An object cannot be moved. Read it with `kubectl describe`, and create it again next to the pod. Both need `-n`.
    es: Un objeto no se puede mover. Léelo con `kubectl describe` y créalo de nuevo junto al pod. Ambos necesitan `-n`.
solutions:
  - |
    kubectl get configmaps -A
    kubectl describe configmap <settings> -n <there>
    kubectl create configmap <settings> --from-literal=<key>=<value> -n <team>
alsoWrong: { " -n <team>": "" }
note:
  en: The ConfigMap was in `<there>`. A pod can use only the ConfigMaps, Secrets and claims of its own namespace.
  es: El ConfigMap estaba en `<there>`. Un pod solo puede usar los ConfigMaps, Secrets y claims de su propio namespace.
