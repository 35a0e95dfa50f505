title: { en: One node is left out, es: Un nodo se queda fuera }
skills: [daemonsets]
study: [first-daemonset]
cluster: small
minutes: 3
find: [<key>, <node>]
draw: { node: [node-1, node-2, node-3], key old: [billing, testing, archive, imaging] }
setup: |
  cat > <app>.yaml <<EOF
  apiVersion: apps/v1
  kind: DaemonSet
  metadata:
    name: <app>
  spec:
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
        tolerations:
        - key: <old>
          operator: Exists
  EOF
  k apply -f <app>.yaml
breaks: |
  k taint node <node> <key>:NoSchedule
  k delete pods -l app=<app> --field-selector spec.nodeName=<node>
settle: 5s
picture: [daemonset/<app>, nodes, taints]
text:
  en: The DaemonSet `<app>`, from `<app>.yaml`, should run on all three workers, but it has only two pods. Find out why, and fix it. Do not change the nodes.
  es: El DaemonSet `<app>`, de `<app>.yaml`, debería correr en los tres workers, pero solo tiene dos pods. Averigua por qué y arréglalo. No cambies los nodos.
goals:
  everywhere:
    en: "`<app>` runs on the three workers and not on `cp-1`. The nodes are unchanged."
    es: Que `<app>` corra en los tres workers y no en `cp-1`, sin cambiar los nodos.
    check:
      podsReady: { selector: app=<app>, count: 3, of: daemonset/<app> }
      and:
        - like: { target: daemonset/<app>, ready: true, has: { status: { desiredNumberScheduled: 3 } } }
        - objects: { kind: pods, selector: app=<app>, where: { spec: { nodeName: cp-1 } }, count: 0 }
        - like: { target: node/<node>, has: { spec: { taints: [{ key: <key>, effect: NoSchedule }] } } }
      stableFor: 1s
hints:
  - en: Which worker has no pod? `-o wide` shows each pod's node. Then look for `Taints` in that node's description.
    es: ¿Qué worker no tiene pod? `-o wide` muestra el nodo de cada pod. Luego busca `Taints` en la descripción de ese nodo.
  - en: A toleration must name the key of the taint. Correct the file, and apply it.
    es: Una toleration debe nombrar la clave del taint. Corrige el archivo y aplícalo.
solutions:
  - |
    kubectl get pods -o wide
    kubectl describe node <node> | grep Taints
    sed -i 's/key: <old>/key: <key>/' <app>.yaml
    kubectl apply -f <app>.yaml
  - |
    kubectl patch daemonset <app> --type=json -p '[{"op":"add","path":"/spec/template/spec/tolerations/-","value":{"key":"<key>","effect":"NoSchedule"}}]'
decoys:
  - kubectl taint node <node> <key>-
  - kubectl rollout restart daemonset <app>
  - "sed -i 's/key: <old>/key: \"\"/' <app>.yaml; kubectl apply -f <app>.yaml"
shortCuts: { withoutFile: right }
note:
  en: The node had a taint that the DaemonSet did not tolerate. Such a node gets no pod, not even a Pending one, and `DESIRED` does not count it.
  es: El nodo tenía un taint que el DaemonSet no toleraba. Un nodo así no recibe ningún pod, ni siquiera en Pending, y `DESIRED` no lo cuenta.
