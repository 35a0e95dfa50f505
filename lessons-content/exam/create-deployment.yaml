title: { en: Create a Deployment, es: Crear un Deployment }
certs: [CKA/self-healing, CKAD/workload-types]
weight: 4
study: [first-deployment, first-look]
skills: [deployments]
draw: { count: 3..5, tag: ["1.26", "1.27", "1.28"], least: 1..2 }
namespace: <ns>
goals:
  deployment:
    en: Create the Deployment `<app>` with <count> Ready replicas of `nginx:<tag>`.
    es: Crea el Deployment `<app>` con <count> réplicas listas de `nginx:<tag>`.
    check:
      like: { target: deployment/<ns>/<app>, ready: true, has: { spec: { replicas: <count>, template: { spec: { containers: [{ image: "nginx:<tag>" }] } } } } }
  label:
    en: The pods have the label `tier=<tier>`.
    es: Los pods deben llevar la etiqueta `tier=<tier>`.
    check: { like: { target: deployment/<ns>/<app>, has: { spec: { template: { metadata: { labels: { tier: <tier> } } } } } } }
  budget:
    en: Create the PodDisruptionBudget `<budget>` for these pods, with `minAvailable` set to <least>.
    es: Crea el PodDisruptionBudget `<budget>` para esos pods, con el valor <least> en `minAvailable`.
    check:
      like: { target: pdb/<ns>/<budget>, has: { spec: { minAvailable: <least> }, status: { expectedPods: <count> } } }
      and:
        - succeeds: |
            kubectl -n <ns> scale deployment <app> --replicas=6 && sleep 5 && kubectl -n <ns> get pdb <budget> -o jsonpath='{.status.expectedPods}' | grep -qx 6 ||
              found "The PodDisruptionBudget <budget> selects %s, which does not cover new pods of the Deployment <app>." \
                "El PodDisruptionBudget <budget> selecciona %s, y eso no cubre los pods nuevos del Deployment <app>." \
                "$(kubectl -n <ns> describe pdb <budget> | sed -n 's/^Selector://p')"
solutions:
  - |
    kubectl -n <ns> create deployment <app> --image=nginx:<tag> --replicas=<count>
    kubectl -n <ns> patch deployment <app> -p '{"spec":{"template":{"metadata":{"labels":{"tier":"<tier>"}}}}}'
    kubectl -n <ns> create pdb <budget> --selector=app=<app> --min-available=<least>
alsoRight: { app=<app>: tier=<tier> }
alsoWrong:
  app=<app>: app=web
  "create pdb <budget> --selector=app=<app>": "create deployment web --image=nginx:<tag> --replicas=<count>; kubectl -n <ns> create pdb <budget> --selector=app=web"
