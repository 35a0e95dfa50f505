title: { en: "Reserved, and never used", es: Reservado y nunca usado }
skills: [resources]
study: [requests-and-limits]
minutes: 3
find: [<second>]
draw: { greedy: [2800, 3000, 3200], need: [1200, 1500, 1800] }
setup: |
  deploy() {
  cat > $1.yaml <<EOF
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: $1
  spec:
    replicas: 1
    selector:
      matchLabels:
        app: $1
    template:
      metadata:
        labels:
          app: $1
      spec:
        containers:
        - name: $1
          image: nginx:1.27
          resources:
            requests:
              cpu: $2
  EOF
    k apply -f $1.yaml
  }
  deploy <first> 100m; deploy <second> <greedy>m; deploy <third> 100m
breaks: |
  k create deployment <app> --image=nginx:1.27 --replicas=0
  k set resources deployment <app> --requests=cpu=<need>m
  k scale deployment <app> --replicas=1
settle: 5s
picture: [deployment/<app>, resources]
text:
  en: The pod of the Deployment `<app>` does not start, and it really needs the `<need>m` of CPU that it asks for. The three other Deployments need only `100m` each; their files are on your laptop. Make room.
  es: El pod del Deployment `<app>` no arranca, y de verdad necesita los `<need>m` de CPU que pide. Los otros tres Deployments solo necesitan `100m` cada uno; sus archivos están en tu laptop. Haz sitio.
goals:
  running:
    en: All four Deployments run, each with the CPU that it needs reserved.
    es: Los cuatro Deployments en marcha, cada uno con la CPU que necesita reservada.
    check:
      like: { target: deployment/<app>, ready: true, has: { spec: { template: { spec: { containers: [{ resources: { requests: { cpu: <need>m } } }] } } } } }
      and:
        - objects: { kind: deployments, where: { spec: { template: { spec: { containers: [{ resources: { requests: { cpu: 100m } } }] } } }, status: { readyReplicas: { $not: 0 } } }, count: 3 }
      stableFor: 1s
hints:
  - en: The scheduler adds up the requests on a node. `kubectl describe node node-1` lists who has reserved how much.
    es: El scheduler suma los requests de un nodo. `kubectl describe node node-1` lista quién ha reservado cuánto.
  - en: Set the request that is too high to what that Deployment needs, with `nano`, and apply its file.
    es: Baja con `nano` el request excesivo a lo que necesita ese Deployment, y aplica su archivo.
solutions:
  - |
    kubectl describe node node-1 | grep default
    sed -i 's/cpu: .*/cpu: 100m/' <second>.yaml   # nano <second>.yaml
    kubectl apply -f <second>.yaml
decoys:
  - kubectl scale deployment <second> --replicas=0
shortCuts: { withoutFile: right }
note:
  en: "`<second>` had reserved `<greedy>m` of the node's 4 CPUs. What is reserved counts as taken, whether it is used or not."
  es: "`<second>` tenía reservados `<greedy>m` de las 4 CPUs del nodo. Lo reservado cuenta como ocupado, se use o no."
