title: { en: Where does it stop?, es: ¿Dónde se detiene? }
skills: [components]
study: [press-enter]
minutes: 3
draw: { wrong: [default, kube-scheduler, batch-scheduler], count: 2..3 }
settle: 3s
breaks: |
  cat > <app>.yaml <<EOF
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: <app>
  spec:
    replicas: <count>
    selector:
      matchLabels: { app: <app> }
    template:
      metadata:
        labels: { app: <app> }
      spec:
        schedulerName: <wrong>
        containers:
          - { name: web, image: "nginx:1.27" }
  EOF
  k apply -f <app>.yaml
picture: [api-server, deployment/<app>]
text:
  en: A colleague applied `<app>.yaml`, and kubectl answered `created`, but nothing runs. All components are healthy. Find the step that does not happen, and repair the Deployment.
  es: Un compañero aplicó `<app>.yaml` y kubectl respondió `created`, pero no corre nada. Todos los componentes están sanos. Busca el paso que no ocurre y arregla el Deployment.
goals:
  running:
    en: <count> pods of `<app>` are Ready, on a node that you did not choose.
    es: <count> pods de `<app>` listos, sin que tú les elijas el nodo.
    check:
      podsReady: { selector: app=<app>, count: <count>, of: deployment/<app> }
      and: [{ like: { target: deployment/<app>, has: { spec: { template: { spec: { nodeName: null } } } } } }]
      stableFor: 1s
hints:
  - { en: Do the pods exist? Do they have a node? `kubectl events` shows the last step that happened., es: ¿Existen los pods? ¿Tienen nodo? `kubectl events` muestra el último paso que ocurrió. }
  - { en: "No scheduler has even tried. Remove the line of the file that asks for a certain one, and `apply` it again.", es: "Ningún scheduler lo ha intentado siquiera. Quita la línea del archivo que pide uno concreto, y repite el `apply`." }
solutions:
  - |
    sed -i /schedulerName/d <app>.yaml
    kubectl apply -f <app>.yaml
decoys: [kubectl delete pods -l app=<app>]
shortCuts: { withoutFile: right }
note:
  en: The pods asked for the scheduler `<wrong>`, and this cluster's is called `default-scheduler`. Components do not call each other, so nobody reports a pod that nobody takes.
  es: Los pods pedían el scheduler `<wrong>`, y el de este clúster se llama `default-scheduler`. Los componentes no se llaman entre sí, así que nadie avisa de un pod que nadie recoge.
