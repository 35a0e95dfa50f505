title: { en: Which gate answers, es: Qué puerta responde }
skills: [api-server]
study: [api-server]
draw: { verb: [list, create, create], replicas: ["-1", "0"] }
settle: 2s
setup: |
  k create role <role> --verb=<verb> --resource=deployments
  k create rolebinding <role> --role=<role> --user=<user>
  k create deployment <app> --image=nginx:1.27 --replicas=0
picture: [close-up/api-server]
text:
  en: "The only role of the user `<user>` allows `<verb>` on Deployments. The Deployment `<app>` exists. That user creates another with the same name and `replicas: <replicas>`. What is the answer?"
  es: "El único rol del usuario `<user>` permite `<verb>` sobre Deployments. El Deployment `<app>` ya existe. Ese usuario crea otro con el mismo nombre y `replicas: <replicas>`. ¿Qué recibe?"
options:
  unauthorized: { en: Unauthorized (401), es: Unauthorized (401), shows: Unauthorized }
  forbidden: { en: Forbidden (403), es: Forbidden (403), shows: is forbidden }
  invalid: { en: Invalid (422), es: Invalid (422), shows: is invalid }
  exists: { en: AlreadyExists (409), es: AlreadyExists (409), shows: already exists }
run:
  - kubectl create deployment <app> --image=nginx:1.27 --replicas=<replicas> --as=<user>
hints:
  - en: Go through the gates in order. Only etcd knows whether a name is taken.
    es: Recorre las puertas en orden. Solo etcd sabe si un nombre está ocupado.
note:
  en: The first gate that refuses gives the answer. Authorization comes before validation, and etcd is last. Zero replicas are valid, and a negative number is not.
  es: Responde la primera puerta que rechaza. La autorización va antes que la validación, y etcd va al final. Cero réplicas es válido; un número negativo, no.
