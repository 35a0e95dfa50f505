title: { en: A drain with nowhere to go, es: Un drain sin destino }
skills: [draining]
study: [drain-hangs]
draw: { budget: [min-available=1, min-available=2, max-unavailable=1, max-unavailable=2, max-unavailable=0] }
settle: 8s
setup: |
  k create deployment <app> --image=nginx:1.27 --replicas=3
  k create pdb <app> --selector=app=<app> --<budget>
picture: [deployment/<app>, nodes]
text:
  en: The 3 pods of `<app>` run on `node-1`, and no other node accepts them. Their PodDisruptionBudget was created with `--<budget>`. You drain `node-1`. How many of them still run when the drain times out?
  es: Los 3 pods de `<app>` corren en `node-1`, y ningún otro nodo los acepta. Su PodDisruptionBudget se creó con `--<budget>`. Drenas `node-1`. ¿Cuántos siguen corriendo cuando vence el plazo del drain?
options:
  zero: { en: "0", es: "0", shows: "running: 0" }
  one: { en: "1", es: "1", shows: "running: 1" }
  two: { en: "2", es: "2", shows: "running: 2" }
  three: { en: "3", es: "3", shows: "running: 3" }
run:
  - kubectl drain node-1 --ignore-daemonsets --timeout=8s
  - "echo running: $(kubectl get pods | grep -c Running)"
hints:
  - { en: A replacement that is Pending does not count as available., es: Un reemplazo en Pending no cuenta como disponible. }
note:
  en: A drain does not check whether the pods fit elsewhere. It evicts as many as the budget allows, and then waits for replacements that are Ready.
  es: Un drain no comprueba si los pods caben en otro sitio. Desaloja tantos como permite el presupuesto, y luego espera a que haya reemplazos listos.
