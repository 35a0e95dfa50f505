title: { en: Only on some machines, es: Solo en algunas máquinas }
skills: [daemonsets]
study: [first-daemonset]
cluster: small
minutes: 3
draw: { label: [disk, zone, rack], value: [blue, green, amber], first second: [node-1, node-2, node-3] }
setup: |
  k label node <first> <second> <label>=<value>
  cat > <app>.yaml <<EOF
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: <app>
  spec:
    replicas: 2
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
picture: [daemonset/<app>, nodes, taints]
text:
  en: "`<app>.yaml` describes a Deployment, and is not applied yet. Change it so that `<app>` runs once on each node with the label `<label>=<value>`, also on nodes that get this label later. Then apply it."
  es: "`<app>.yaml` describe un Deployment y aún no está aplicado. Cámbialo para que `<app>` corra una vez en cada nodo con la etiqueta `<label>=<value>`, también en los que lo reciban más adelante. Luego aplícalo."
goals:
  placed:
    en: "`<app>` keeps one Ready pod on each node with `<label>=<value>`, and on no other."
    es: Que `<app>` mantenga un pod listo en cada nodo con `<label>=<value>`, y en ningún otro.
    check:
      like: { target: daemonset/<app>, ready: true, has: { spec: { template: { spec: { containers: [{ image: "nginx:1.27" }] } } }, status: { desiredNumberScheduled: 2 } } }
      and:
        - like:
            target: daemonset/<app>
            has:
              spec:
                template:
                  spec:
                    $any:
                      - { nodeSelector: { <label>: <value> } }
                      - { affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [{ matchExpressions: [{ key: <label>, operator: In, values: [<value>] }] }] } } } }
        - objects: { kind: pods, selector: app=<app>, count: 2 }
      stableFor: 1s
hints:
  - en: A DaemonSet counts nodes, so it has no `replicas`. The rest of its manifest is like a Deployment's.
    es: Un DaemonSet cuenta nodos, así que no tiene `replicas`. El resto de su manifiesto es como el de un Deployment.
  - en: "Beside `containers`, add `nodeSelector:`, and indented below it `<label>: <value>`. If you have applied the Deployment, delete it."
    es: "Junto a `containers`, añade `nodeSelector:` y debajo, con sangría, `<label>: <value>`. Si aplicaste el Deployment, bórralo."
solutions:
  - |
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
          nodeSelector:
            <label>: <value>
          containers:
          - name: <app>
            image: nginx:1.27
    EOF
    kubectl apply -f <app>.yaml
decoys:
  - "echo '      nodeSelector: { <label>: <value> }' >> <app>.yaml; kubectl apply -f <app>.yaml"
  - sed -i 's/Deployment/DaemonSet/; /replicas/d' <app>.yaml; kubectl apply -f <app>.yaml
shortCuts: { withoutFile: right }
note:
  en: A DaemonSet runs one pod on each node that its `nodeSelector` picks. A Deployment only keeps a number of pods, and may put two on one node.
  es: Un DaemonSet mantiene un pod en cada nodo que elige su `nodeSelector`. Un Deployment solo mantiene un número de pods, y puede poner dos en un nodo.
