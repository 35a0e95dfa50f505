title: { en: Who is behind the Service?, es: ¿Quién está detrás del Service? }
skills: [services]
lesson: first-service
draw: { target: 8001..8099, label: ["app=<app>", "tier=<app>", "app=<other>"] }
setup: |
  k create deployment <app> --image=hashicorp/http-echo:1.0 --replicas=2 -- /http-echo -text=<app> -listen=:<target>
  k expose deployment <app> --port=80 --target-port=<target>
picture: [service/<app>]
text:
  en: The Service `<app>` selects `app=<app>`, and has the 2 pods of a Deployment behind it. You start one more pod by hand, with the label `<label>`. How many endpoints does the Service have when that pod is Ready?
  es: El Service `<app>` selecciona `app=<app>` y tiene detrás los 2 pods de un Deployment. Arrancas a mano otro pod, con el label `<label>`. ¿Cuántos endpoints tiene el Service cuando ese pod está Ready?
options:
  one: { en: "1", es: "1", shows: "endpoints: 1" }
  two: { en: "2", es: "2", shows: "endpoints: 2" }
  three: { en: "3", es: "3", shows: "endpoints: 3" }
run:
  - kubectl run extra --image=nginx:1.27 --labels=<label>
  - "sleep 8; echo endpoints: $(kubectl describe service <app> | grep Endpoints | grep -o :<target> | wc -l)"
hints:
  - { en: A Service knows nothing about Deployments. It compares labels., es: Un Service no sabe nada de Deployments. Compara labels. }
note:
  en: A Service takes every Ready pod whose labels match its selector, in key and value. It does not matter who created the pod.
  es: Un Service toma todo pod Ready cuyos labels coinciden con su selector, en clave y valor. Da igual quién creó el pod.
