title: { en: A pod without a name in DNS, es: Un pod sin nombre en el DNS }
skills: [statefulsets]
study: [first-statefulset]
minutes: 3
draw: { fault: ["s/name: <service>/name: <service>-headless/", "s/name: <service>/name: <app>/", "s/app: <app>/app: <service>/"] }
setup: |
  k create -f - <<EOF
  apiVersion: apps/v1
  kind: StatefulSet
  metadata: { name: <app> }
  spec:
    serviceName: <service>
    replicas: 2
    selector: { matchLabels: { app: <app> } }
    template:
      metadata: { labels: { app: <app> } }
      spec:
        containers: [{ name: <app>, image: "nginx:1.27" }]
  EOF
  k rollout status statefulset/<app>
  k run client --image=curlimages/curl:8.11.1 --command -- sleep infinity
  cat > service.yaml <<EOF
  apiVersion: v1
  kind: Service
  metadata:
    name: <service>
  spec:
    clusterIP: None
    selector:
      app: <app>
    ports:
    - port: 80
  EOF
  k apply -f service.yaml
breaks: |
  k delete -f service.yaml
  sed -i '<fault>' service.yaml
  k apply -f service.yaml
settle: 5s
picture: [dns, service/<service>, statefulset/<app>, addresses]
text:
  en: Each pod of the StatefulSet `<app>` should have its own name in DNS, but `client` cannot resolve `<app>-0.<service>`. The Service for it came from `service.yaml`. Find out why, and fix it.
  es: Cada pod del StatefulSet `<app>` debería tener su nombre en el DNS, pero `client` no resuelve `<app>-0.<service>`. El Service para eso salió de `service.yaml`. Averigua por qué y arréglalo.
goals:
  reached:
    en: The pod `client` reaches `<app>-0.<service>` and `<app>-1.<service>`.
    es: Que el pod `client` llegue a `<app>-0.<service>` y a `<app>-1.<service>`.
    check:
      reach: { from: pod/client, to: "http://<app>-0.<service>/" }
      and:
        - reach: { from: pod/client, to: "http://<app>-1.<service>/" }
        - like: { target: service/<service>, has: { spec: { clusterIP: None } } }
      stableFor: 1s
hints:
  - en: A pod gets its name from the headless Service that the StatefulSet's `serviceName` names, if that Service selects the pod.
    es: Un pod recibe su nombre del Service headless que figura en el `serviceName` del StatefulSet, si ese Service selecciona el pod.
  - en: Compare `service.yaml` with `serviceName` and the labels in `kubectl get statefulset <app> -o yaml`. Correct the file, and apply it. DNS may take 30 seconds.
    es: Compara `service.yaml` con el `serviceName` y las etiquetas de `kubectl get statefulset <app> -o yaml`. Corrige el archivo y aplícalo. El DNS puede tardar 30 segundos.
solutions:
  - |
    cat service.yaml
    kubectl get statefulset <app> -o yaml
    sed -i 's/name: .*/name: <service>/; s/app: .*/app: <app>/' service.yaml
    kubectl apply -f service.yaml
decoys:
  - kubectl delete pod <app>-0
shortCuts: { recreate: right, withoutFile: right }
note:
  en: The name `POD.SERVICE` needs a headless Service that is called as in `serviceName`, and that selects the pod. The StatefulSet neither creates nor checks that Service.
  es: El nombre `POD.SERVICE` necesita un Service headless que se llame como dice `serviceName` y que seleccione el pod. El StatefulSet no crea ese Service, ni lo comprueba.
