title: { en: The new one takes over, es: El nuevo toma el relevo }
skills: [look-around]
study: [first-look]
minutes: 1
find: [<count>, <old>]
draw: { count: 2..5 }
setup: |
  k create deployment <old> --image=nginx:1.27 --replicas=<count>
  k create deployment <app> --image=nginx:1.28 --replicas=0
settle: 5s
picture: [deployment/<app>, deployment/<old>]
text:
  en: The new Deployment `<app>` replaces the only other one here. Give it as many pods as the old one has. Then switch the old one off, but keep it in case you need it again.
  es: El Deployment nuevo, `<app>`, sustituye al único otro que hay aquí. Dale tantos pods como tiene el viejo. Después apaga el viejo, pero consérvalo por si vuelve a hacer falta.
goals:
  started:
    en: "`<app>` has as many Ready pods as the old Deployment had."
    es: Que `<app>` tenga tantos pods listos como tenía el Deployment viejo.
    check: { like: { target: deployment/<app>, ready: true, has: { spec: { replicas: <count> } } }, stableFor: 1s }
  stopped:
    en: The old Deployment still exists, and asks for no pods.
    es: Que el Deployment viejo siga existiendo y no pida ningún pod.
    check: { object: { target: deployment/<old>, path: spec.replicas, equals: "0" }, stableFor: 1s }
hints:
  - en: Without a name, `kubectl get` lists all Deployments. Read the number before you change it.
    es: Sin un nombre, `kubectl get` lista todos los Deployments. Lee el número antes de cambiarlo.
  - en: Use `kubectl scale` once for each. `--replicas` may be zero.
    es: Usa `kubectl scale` una vez para cada uno. `--replicas` puede ser cero.
solutions:
  - |
    kubectl get deployments
    kubectl scale deployment <app> --replicas=<count>
    kubectl scale deployment <old> --replicas=0
alsoWrong: { "scale deployment <old> --replicas=0": "delete deployment <old>" }
note:
  en: A Deployment with zero replicas runs nothing, but keeps its settings. One `kubectl scale` brings it back.
  es: Un Deployment con cero réplicas no ejecuta nada, pero conserva sus ajustes. Un `kubectl scale` lo recupera.
