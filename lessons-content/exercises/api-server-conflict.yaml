title: { en: A file that has grown old, es: Un archivo que se quedó viejo }
skills: [api-server]
study: [api-server]
minutes: 2
find: [<tag>]
draw: { tag: ["1.28", "1.29"], count: 2..4 }
settle: 3s
setup: |
  k create deployment <app> --image=nginx:1.27
  sleep 3
  k get deployment <app> -o yaml | sed s/nginx:1.27/nginx:<tag>/ > copy.yaml
  k scale deployment <app> --replicas=<count>
picture: [deployment/<app>]
text:
  en: You saved the Deployment `<app>` as `copy.yaml`, and changed its image there. Now `kubectl replace -f copy.yaml` fails. Get your change in, and keep what a colleague has changed since.
  es: Guardaste el Deployment `<app>` en `copy.yaml` y ahí le cambiaste la imagen. Ahora `kubectl replace -f copy.yaml` falla. Aplica tu cambio sin perder lo que un colega cambió después.
goals:
  both:
    en: "`<app>` has your image, and your colleague's change."
    es: Que `<app>` tenga tu imagen y el cambio de tu colega.
    check:
      succeeds: |
        now=$(kubectl get deployment <app> -o jsonpath='{..image} {.spec.replicas}')
        [ "${now##*/}" = 'nginx:<tag> <count>' ] || found 'The image and the replicas of the Deployment are %s.' 'La imagen y las réplicas del Deployment son %s.' "$now"
hints:
  - en: A conflict means that the object was written after you read it. Compare the file with the cluster.
    es: Un conflicto indica que alguien escribió el objeto después de que lo leyeras. Compara el archivo con el clúster.
  - en: Look up the image in the file, and change only that field in the cluster, for example with `set image`.
    es: Busca la imagen en el archivo y cambia solo ese campo en el clúster, por ejemplo con `set image`.
solutions:
  - |
    grep image: copy.yaml
    kubectl set image deployment <app> nginx=nginx:<tag>
  - kubectl get deployment <app> -o yaml | sed s/nginx:1.27/nginx:<tag>/ | kubectl replace -f -
decoys: [sed /resourceVersion/d copy.yaml | kubectl replace -f -]
note:
  en: The 409 protected your colleague's replicas. Without its `resourceVersion`, the file would have overwritten them. Read again, change, and write.
  es: El 409 protegió las réplicas de tu colega. Sin su `resourceVersion`, el archivo las habría sobrescrito. Vuelve a leer, cambia y escribe.
