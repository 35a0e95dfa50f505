title: { en: Undone every night, es: Cada noche se deshace }
skills: [deployments]
study: [first-deployment]
minutes: 1
find: [<count>]
draw: { count: 3..7 }
setup: |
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
  EOF
  k apply -f <app>.yaml
  k scale deployment <app> --replicas=<count>
settle: 5s
picture: [deployment/<app>]
text:
  en: Every morning a colleague gives the Deployment `<app>` the pods that it needs, as it has now. Every night a script applies `<app>.yaml`, and they are gone again. Make today's number last.
  es: Cada mañana un colega le da al Deployment `<app>` los pods que necesita, los que tiene ahora. Cada noche un script aplica `<app>.yaml`, y vuelven a desaparecer. Haz que el número de hoy dure.
goals:
  lasts:
    en: "`<app>` has today's number of pods, and its file asks for the same."
    es: "`<app>` con el número de pods de hoy, y que su archivo pida el mismo."
    check:
      manifest: { path: /root/<app>.yaml, target: deployment/<app>, applied: true, has: { spec: { replicas: <count> } } }
      and: [{ like: { target: deployment/<app>, ready: true, has: { spec: { replicas: <count> } } } }]
      stableFor: 1s
hints:
  - en: Compare what `kubectl get` shows of the Deployment with `replicas` in the file.
    es: Compara lo que muestra `kubectl get` del Deployment con `replicas` en el archivo.
  - en: "`kubectl scale` changes the cluster, not the file. Write the number into the file with `nano`."
    es: "`kubectl scale` cambia el clúster, no el archivo. Escribe el número en el archivo con `nano`."
solutions:
  - |
    kubectl get deployment <app>
    sed -i 's/replicas: 1/replicas: <count>/' <app>.yaml   # nano <app>.yaml
    kubectl apply -f <app>.yaml
decoys:
  - kubectl apply -f <app>.yaml
note:
  en: "`scale` and `edit` change only the cluster, and the next `apply` sets what the file says. A change that must last belongs in the file."
  es: "`scale` y `edit` solo cambian el clúster, y el siguiente `apply` pone lo que dice el archivo. Un cambio que debe durar va en el archivo."
