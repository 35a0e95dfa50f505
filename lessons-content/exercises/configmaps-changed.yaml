title: { en: "Old value or new value?", es: "¿Valor viejo o valor nuevo?" }
skills: [configmaps]
study: [first-configmap]
draw:
  old new: [blue, green, orange, purple]
  action:
    - kubectl apply -f <app>.yaml
    - kubectl scale deployment <app> --replicas=1
    - kubectl rollout restart deployment/<app>
    - kubectl delete pods -l app=<app>
setup: |
  k create configmap <settings> --from-literal=COLOR=<old>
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
  k rollout status deployment/<app>
  k patch configmap <settings> -p '{"data":{"COLOR":"<new>"}}'
settle: 1s
picture: [deployment/<app>]
text:
  en: The only pod of the Deployment `<app>` got `COLOR=<old>` from a ConfigMap. Since then the ConfigMap was changed to `<new>`; `<app>.yaml` is as before. You type `<action>`. What is `COLOR` in the pod then?
  es: El único pod del Deployment `<app>` recibió `COLOR=<old>` de un ConfigMap. Luego el ConfigMap cambió a `<new>`; `<app>.yaml` sigue igual. Escribes `<action>`. ¿Qué vale entonces `COLOR` en el pod?
options:
  old: { en: still `<old>`, es: todavía `<old>`, shows: "<old>" }
  new: { en: now `<new>`, es: ahora `<new>`, shows: "<new>" }
  unset: { en: it is not set, es: no está definida, shows: "exit code 1" }
run:
  - <action>
  - sleep 8; kubectl exec deployment/<app> -- printenv COLOR
hints:
  - en: A container gets its variables when it starts. Does this command start a new one?
    es: Un contenedor recibe sus variables al arrancar. ¿Arranca este comando uno nuevo?
note:
  en: Only a new container gets the new value. `rollout restart` and deleting the pod start one; a command that leaves the Deployment as it is does not.
  es: Solo un contenedor nuevo recibe el valor nuevo. `rollout restart` y borrar el pod arrancan uno; un comando que deja el Deployment como está, no.
