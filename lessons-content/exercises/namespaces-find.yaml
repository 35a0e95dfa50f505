title: { en: Somewhere in this cluster, es: En algún lugar del clúster }
skills: [namespaces]
study: [first-namespace]
minutes: 1
find: [<here>]
draw: { count: 2..3 }
setup: |
  for name in <here> <there> <empty>; do kubectl create namespace $name; done
  sleep 1
  kubectl -n <here> create deployment <app> --image=nginx:1.27
  kubectl -n <there> create deployment <other> --image=nginx:1.27
settle: 5s
picture: [deployment/<here>/<app>]
text:
  en: The Deployment `<app>` needs <count> pods. It runs somewhere in this cluster, but nobody remembers in which namespace.
  es: El Deployment `<app>` necesita <count> pods. Corre en algún lugar de este clúster, pero nadie recuerda en qué namespace.
goals:
  scaled:
    en: The Deployment `<app>` has <count> Ready pods.
    es: Que el Deployment `<app>` tenga <count> pods listos.
    check:
      like: { target: deployment/<here>/<app>, ready: true, has: { spec: { replicas: <count> } } }
      stableFor: 1s
hints:
  - en: "`kubectl get` lists all namespaces at once with `-A`."
    es: Con `-A`, `kubectl get` lista todos los namespaces a la vez.
  - en: "`kubectl scale` needs the namespace too, with `-n`."
    es: "`kubectl scale` también necesita el namespace, con `-n`."
solutions:
  - |
    kubectl get deployments -A
    kubectl scale deployment <app> --replicas=<count> -n <here>
alsoWrong: { " -n <here>": "" }
note:
  en: Without `-n`, kubectl looks only in the current namespace, here `default`. If an object seems lost, list with `-A`.
  es: Sin `-n`, kubectl solo mira en el namespace actual, que aquí es `default`. Si no encuentras un objeto, lista con `-A`.
