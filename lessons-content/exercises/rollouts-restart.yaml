title: { en: "Fresh pods, the same version", es: "Pods nuevos, la misma versión" }
skills: [rollouts]
study: [first-configmap]
minutes: 1
draw: { replicas: 2..3 }
setup: |
  k create deployment <app> --image=nginx:1.27 --replicas=<replicas>
  k rollout status deployment/<app>
  for pod in $(k get pods -o name); do k exec $pod -- sh -c 'echo test > /usr/share/nginx/html/index.html'; done
  k annotate pods --all edited=by-hand
settle: 1s
picture: [deployment/<app>]
text:
  en: Somebody has changed files inside the pods of the Deployment `<app>`. The image is fine. Have the Deployment replace its pods one by one, so that customers notice nothing.
  es: Alguien cambió archivos dentro de los pods del Deployment `<app>`. La imagen está bien. Haz que el Deployment sustituya sus pods uno a uno, para que los clientes no noten nada.
goals:
  replaced:
    en: A rollout has given `<app>` <replicas> new pods, with the same image.
    es: Que un rollout dé a `<app>` <replicas> pods nuevos, con la misma imagen.
    check:
      objects: { kind: pods, where: { metadata: { annotations: { edited: by-hand } } }, count: 0 }
      and:
        - like:
            target: deployment/<app>
            ready: true
            has:
              metadata: { annotations: { deployment.kubernetes.io/revision: { $not: "1" } } }
              spec: { replicas: <replicas>, strategy: { type: RollingUpdate }, template: { spec: { containers: [{ image: "nginx:1.27" }] } } }
      stableFor: 1s
hints:
  - en: Deleting the pods is no rollout, and setting the same image again changes nothing.
    es: Borrar los pods no es un rollout, y volver a poner la misma imagen no cambia nada.
  - en: "`kubectl rollout` has a command that replaces the pods with fresh ones. `--help` lists its commands."
    es: "`kubectl rollout` tiene un comando que sustituye los pods por otros nuevos. `--help` lista sus comandos."
solutions:
  - |
    kubectl rollout restart deployment/<app>
    kubectl rollout status deployment/<app>
decoys:
  - kubectl delete pods -l app=<app>
shortCuts: { recreate: refuse }
note:
  en: "`rollout restart` writes the time into the pod template, and any change there starts a rollout. Deleting all pods at once would leave a gap."
  es: "`rollout restart` escribe la hora en el template de los pods, y cualquier cambio ahí inicia un rollout. Borrar todos los pods a la vez dejaría un hueco."
