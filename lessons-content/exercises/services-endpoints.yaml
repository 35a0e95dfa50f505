title: { en: "Who is behind the Service?", es: "¿Quién está detrás del Service?" }
skills: [services]
study: [first-service]
draw: { target: 8001..8099, label: ["app=<app>", "app=<app>", "tier=<app>", "app=<other>"] }
setup: |
  k create deployment <app> --image=hashicorp/http-echo:1.0 --replicas=2 -- /http-echo -text=<app> -listen=:<target>
  k expose deployment <app> --port=80 --target-port=<target>
  k run extra --image=nginx:1.27
picture: [service/<app>]
text:
  en: The Service `<app>` selects `app=<app>`, and has the 2 pods of a Deployment behind it. The pod `extra` was started by hand, and is Ready. You give it the label `<label>`. How many endpoints does the Service have then?
  es: El Service `<app>` selecciona `app=<app>` y tiene detrás los 2 pods de un Deployment. El pod `extra` se arrancó a mano y está listo. Le pones la etiqueta `<label>`. ¿Cuántos endpoints tiene entonces el Service?
options:
  one: { en: one endpoint, es: un endpoint, shows: "endpoints: 1" }
  two: { en: two endpoints, es: dos endpoints, shows: "endpoints: 2" }
  three: { en: three endpoints, es: tres endpoints, shows: "endpoints: 3" }
run:
  - kubectl label pod extra <label>
  - sleep 2; kubectl describe service <app> | grep Endpoints
  - "echo endpoints: $(kubectl describe service <app> | grep -o :<target> | wc -l)"
hints:
  - en: A Service knows nothing about Deployments. It compares labels.
    es: Un Service no sabe nada de Deployments. Compara etiquetas.
note:
  en: A Service takes every Ready pod whose labels match its selector, in key and value. It does not matter who created the pod.
  es: Un Service toma todo pod listo cuyas etiquetas coinciden con su selector, en clave y valor. Da igual quién creó el pod.
