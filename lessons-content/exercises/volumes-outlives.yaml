title: { en: "Is the file still there?", es: "¿Sigue ahí el archivo?" }
skills: [volumes]
study: [first-volume]
draw: { file: [/data/note, /data/old/note, /tmp/note, /var/data/note] }
cluster: "{ workers: 1, addons: { localPath: true } }"
setup: |
  k create -f - <<EOF
  { apiVersion: v1, kind: PersistentVolumeClaim, metadata: { name: <claim> }, spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } } }
  EOF
  cat > <app>.yaml <<EOF
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: <app>
  spec:
    replicas: 1
    selector:
      matchLabels:
        app: <app>
    template:
      metadata:
        labels:
          app: <app>
      spec:
        containers:
        - name: <app>
          image: nginx:1.27
          volumeMounts:
          - name: disk
            mountPath: /data
        volumes:
        - name: disk
          persistentVolumeClaim:
            claimName: <claim>
  EOF
  k apply -f <app>.yaml
  k rollout status deployment/<app>
  k exec deployment/<app> -- sh -c 'mkdir -p /data/old /var/data; echo buy more tea > <file>'
settle: 1s
picture: [pods/app=<app>, pvc/<claim>]
text:
  en: The Deployment `<app>` mounts the claim `<claim>` at `/data`. Its pod has written the file `<file>`. You delete the whole Deployment, and create it again from its manifest. What do you find?
  es: El Deployment `<app>` monta el claim `<claim>` en `/data`. Su pod escribió el archivo `<file>`. Borras el Deployment entero y lo creas de nuevo con su manifiesto. ¿Qué encuentras?
options:
  kept: { en: a new pod that has the file, es: un pod nuevo que tiene el archivo, shows: "buy more tea" }
  lost: { en: a new pod without the file, es: un pod nuevo sin el archivo, shows: "No such file" }
  pending: { en: a new pod that waits for a claim, es: un pod nuevo que espera un claim, shows: "does not have a host" }
run:
  - kubectl delete deployment <app>
  - kubectl apply -f <app>.yaml
  - sleep 8; kubectl exec deployment/<app> -- cat <file>
hints:
  - en: The claim is an object of its own. Is the file on its volume?
    es: El claim es un objeto aparte. ¿Está el archivo en su volumen?
note:
  en: Deleting a Deployment does not delete its claim. Everything below `/data` stays on the volume; every other file goes with the container.
  es: Borrar un Deployment no borra su claim. Todo lo que hay bajo `/data` queda en el volumen; los demás archivos se van con el contenedor.
