title: { en: More than there is room for, es: Más de los que caben }
skills: [look-around]
study: [first-look]
minutes: 1
find: [<app>, <fit>]
draw: { fit: 2..5, asked: 7..9 }
setup: |
  k create deployment <other> --image=nginx:1.27
  k create quota room --hard=pods=$((<fit> + 1))
breaks: k create deployment <app> --image=nginx:1.27 --replicas=<asked>
settle: 5s
picture: [deployment/<app>]
text:
  en: One Deployment here asks for more pods than there is room for. Find it, and make it ask for exactly as many as it has Ready now.
  es: Aquí un Deployment pide más pods de los que caben. Encuéntralo y haz que pida justo los que tiene listos ahora.
goals:
  fits:
    en: The Deployment asks only for its Ready pods, and nothing else changes.
    es: Que el Deployment pida solo sus pods listos, sin cambiar nada más.
    check:
      like: { target: deployment/<app>, ready: true, has: { spec: { replicas: <fit> } } }
      and: [{ like: { target: deployment/<other>, has: { spec: { replicas: 1 } } } }]
      stableFor: 1s
hints:
  - en: Without a name, `kubectl get` lists all Deployments. Compare the two numbers in `READY`.
    es: Sin un nombre, `kubectl get` lista todos los Deployments. Compara los dos números de `READY`.
  - en: The first number is what there is. Give it to `kubectl scale`, with `--replicas`.
    es: El primer número es lo que hay. Pásaselo a `kubectl scale`, con `--replicas`.
solutions:
  - |
    kubectl get deployments
    kubectl scale deployment <app> --replicas=<fit>
alsoWrong: { "--replicas=<fit>": "--replicas=1" }
note:
  en: "`READY` showed `<fit>/<asked>`: first what there is, then what is wanted. Asking for pods does not make room for them."
  es: "`READY` mostraba `<fit>/<asked>`: primero lo que hay, después lo que se pide. Pedir pods no crea espacio para ellos."
