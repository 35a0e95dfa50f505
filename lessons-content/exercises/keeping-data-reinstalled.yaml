title: { en: Installed again and still waiting, es: Reinstalado y sigue esperando }
skills: [keeping-data]
study: [data-gone]
minutes: 2
find: [<volume>]
settle: 3s
setup: |
  echo '{ apiVersion: v1, kind: PersistentVolume, metadata: { name: <volume> },
    spec: { capacity: { storage: 1Gi }, accessModes: [ReadWriteOnce], hostPath: { path: /srv/<dir> } } }' | k create -f -
  cat > <app>.yaml <<EOF
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: { name: <claim> }
  spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
  ---
  apiVersion: v1
  kind: Pod
  metadata: { name: <app>, labels: { app: <app> } }
  spec:
    volumes: [{ name: data, persistentVolumeClaim: { claimName: <claim> } }]
    containers:
    - name: web
      image: nginx:1.27
      volumeMounts: [{ name: data, mountPath: /usr/share/nginx/html }]
  EOF
  k apply -f <app>.yaml
  k expose pod <app> --port=80
  k run client --image=curlimages/curl:8.11.1 --command -- sleep infinity
  k wait --for=condition=Ready pod/<app> --timeout=90s
  k exec <app> -- sh -c 'echo <page> > /usr/share/nginx/html/index.html'
breaks: |
  k delete -f <app>.yaml
  k apply -f <app>.yaml
picture: [pod/<app>, pvc/<claim>]
text:
  en: Somebody deleted the objects of `<app>.yaml` by mistake, and applied the file again. Now the pod does not start. Its page exists only on its old volume.
  es: Alguien borró por error los objetos de `<app>.yaml` y volvió a aplicar el archivo. Ahora el pod no arranca. Su página solo existe en su volumen anterior.
goals:
  restored:
    en: "`client` gets the old page from `<app>` again."
    es: Que `client` vuelva a recibir de `<app>` la página de antes.
    check: { reach: { from: pod/client, to: "http://<app>/", says: <page> }, stableFor: 1s }
hints:
  - en: Look at the `STATUS` of the claim and of the volume. A claim is bound only to a volume that is free.
    es: Mira el `STATUS` del claim y el del volumen. Un claim solo se enlaza a un volumen libre.
  - en: The volume still refers to the deleted claim. Remove its `claimRef` with `kubectl edit pv`, and wait 15 seconds.
    es: El volumen todavía apunta al claim borrado. Quita su `claimRef` con `kubectl edit pv` y espera 15 segundos.
solutions:
  - |
    kubectl patch pv <volume> -p '{"spec":{"claimRef":null}}'
note:
  en: The volume was Released. Its `claimRef` held the uid of the deleted claim, so a new claim did not get it, not even one with the same name.
  es: El volumen estaba Released. Su `claimRef` guardaba el uid del claim borrado, así que no lo recibía un claim nuevo, ni siquiera con el mismo nombre.
