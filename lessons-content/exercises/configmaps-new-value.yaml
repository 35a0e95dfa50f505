title: { en: A new value for running pods, es: Un valor nuevo para pods en marcha }
skills: [configmaps]
study: [first-configmap]
minutes: 2
find: [<settings>, <old>]
draw: { key kept: [THEME, REGION, SHOP_NAME] }
setup: |
  for name in <settings> <spare>; do k create configmap $name --from-literal=<key>=<old> --from-literal=<kept>=<same>; done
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
  k create -f <app>.yaml
  rm <app>.yaml
settle: 5s
picture: [configmap/<settings>, deployment/<app>]
text:
  en: The Deployment `<app>` takes its variables from one of the ConfigMaps here. From now on `<key>` must be `<value>`. Leave all other settings as they are.
  es: El Deployment `<app>` toma sus variables de uno de los ConfigMaps de aquí. Desde ahora `<key>` debe valer `<value>`. Deja los demás ajustes como están.
goals:
  stored:
    en: The ConfigMap of `<app>` has `<key>=<value>`, and no other change.
    es: "`<key>=<value>` en el ConfigMap de `<app>`, sin cambiar nada más."
    check:
      like: { target: configmap/<settings>, has: { data: { <key>: <value>, <kept>: <same> } } }
      and: [{ like: { target: configmap/<spare>, has: { data: { <key>: <old>, <kept>: <same> } } } }]
      stableFor: 1s
  used:
    en: The pod of `<app>` runs with the new value from its ConfigMap.
    es: Que el pod de `<app>` corra con el valor nuevo de su ConfigMap.
    check:
      succeeds: kubectl exec deployment/<app> -- printenv <key> | grep -qx <value>
      and:
        - like: { target: deployment/<app>, ready: true, has: { spec: { template: { spec: { containers: { $has: <settings>, $not: [{ env: [{ value: <value> }] }] } } } } } }
      stableFor: 1s
hints:
  - en: "`kubectl describe` shows where a Deployment's variables come from. Change that ConfigMap with `kubectl edit`."
    es: "`kubectl describe` muestra de dónde salen las variables de un Deployment. Cambia ese ConfigMap con `kubectl edit`."
  - en: A container gets its variables only when it starts. `kubectl rollout restart` replaces the pods.
    es: Un contenedor solo recibe sus variables al arrancar. `kubectl rollout restart` sustituye los pods.
solutions:
  - |
    kubectl describe deployment <app> | grep ConfigMap
    kubectl get configmap <settings> -o yaml | sed 's/<old>/<value>/' | kubectl replace -f -   # kubectl edit configmap <settings>
    kubectl rollout restart deployment/<app>
alsoWrong: { "kubectl rollout restart deployment/<app>": "" }
note:
  en: Changing a ConfigMap starts no rollout. Until you ask for new pods, the old ones keep the old value.
  es: Cambiar un ConfigMap no inicia ningún rollout. Hasta que pidas pods nuevos, los viejos conservan el valor anterior.
