title: { en: It ran on the other cluster, es: En el otro clúster funcionaba }
skills: [configmaps]
study: [first-configmap]
minutes: 2
find: [<settings>]
draw: { key: [THEME, REGION, SHOP_NAME] }
breaks: |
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
  k apply -f <app>.yaml
picture: [deployment/<app>]
text:
  en: "`<app>.yaml` was copied from another cluster, where it ran with `<key>=<value>`. Here the pod of `<app>` does not start. Get it running, without writing that value into the Deployment."
  es: "`<app>.yaml` se copió de otro clúster, donde corría con `<key>=<value>`. Aquí el pod de `<app>` no arranca. Ponlo en marcha, sin escribir ese valor en el Deployment."
goals:
  running:
    en: The pod of `<app>` runs, with `<key>=<value>`.
    es: El pod de `<app>` en marcha, con `<key>=<value>`.
    check:
      like: { target: deployment/<app>, ready: true, has: { spec: { template: { spec: { containers: { $has: configMap } } } } } }
      and:
        - succeeds: kubectl exec deployment/<app> -- printenv <key> | grep -qx <value>
        - like: { target: deployment/<app>, has: { spec: { template: { spec: { containers: { $not: [{ env: [{ value: <value> }] }] } } } } } }
      stableFor: 1s
hints:
  - en: A container that never started has no log. Read the pod's events with `kubectl describe`.
    es: Un contenedor que nunca arrancó no tiene log. Lee los eventos del pod con `kubectl describe`.
  - en: Create what is missing with `kubectl create configmap` and `--from-literal`. The kubelet tries again by itself.
    es: Crea lo que falta con `kubectl create configmap` y `--from-literal`. El kubelet reintenta por sí solo.
solutions:
  - |
    kubectl describe pods -l app=<app> --show-events | tail -3
    kubectl create configmap <settings> --from-literal=<key>=<value>
alsoWrong: { configmap <settings>: configmap <app> }
note:
  en: The manifest named the ConfigMap `<settings>`, which did not exist here. Such a pod waits with `CreateContainerConfigError`, and starts once it does.
  es: El manifiesto nombraba el ConfigMap `<settings>`, que aquí no existía. Un pod así espera con `CreateContainerConfigError`, y arranca en cuanto existe.
