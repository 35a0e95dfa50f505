title: { en: Two writers and one object, es: Dos escrituras y un objeto }
skills: [api-server]
study: [api-server]
draw: { scaled: [<app>, <other>] }
settle: 2s
setup: |
  k create deployment <app> --image=nginx:1.27 --replicas=0
  k create deployment <other> --image=nginx:1.27 --replicas=0
picture: [close-up/api-server]
text:
  en: You save the Deployment `<app>`, with 0 replicas, using `kubectl get -o yaml`, and change the image in the file. A colleague scales the Deployment `<scaled>` to 2. You send your file with `kubectl replace`. What does `<app>` have then?
  es: Guardas el Deployment `<app>`, de 0 réplicas, con `kubectl get -o yaml`, y cambias la imagen en el archivo. Un colega escala el Deployment `<scaled>` a 2. Envías tu archivo con `kubectl replace`. ¿Cómo queda `<app>`?
options:
  yours: { en: New image and 0 replicas, es: Imagen nueva y 0 réplicas, shows: "nginx:1.29 x0" }
  both: { en: New image and 2 replicas, es: Imagen nueva y 2 réplicas, shows: "nginx:1.29 x2" }
  theirs: { en: Old image and 2 replicas, es: Imagen vieja y 2 réplicas, shows: "nginx:1.27 x2" }
  neither: { en: Old image and 0 replicas, es: Imagen vieja y 0 réplicas, shows: "nginx:1.27 x0" }
run:
  - kubectl get deployment <app> -o yaml | sed s/nginx:1.27/nginx:1.29/ > copy.yaml
  - kubectl scale deployment <scaled> --replicas=2
  - kubectl replace -f copy.yaml
  - kubectl get deployment <app> -o jsonpath='{..image} x{.spec.replicas}{"\n"}'
hints:
  - en: Your file has a resourceVersion. Which writes make it old?
    es: Tu archivo lleva un resourceVersion. ¿Qué escrituras lo dejan viejo?
note:
  en: An update gets 409 if the same object was written after you read it. Writes to other objects do not change its resourceVersion.
  es: Un update recibe un 409 si ese mismo objeto se escribió después de que lo leyeras. Escribir en otros objetos no cambia su resourceVersion.
