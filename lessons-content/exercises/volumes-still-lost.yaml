title: { en: "A disk, and still no data", es: "Un disco, y aun así sin datos" }
skills: [volumes]
study: [first-volume]
minutes: 2
find: [<wrong>, <dir>]
draw: { dir wrong: [/data, /uploads, /var/files, /srv/store] }
cluster: "{ workers: 1, addons: { localPath: true } }"
breaks: |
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
          image: busybox:1.37
          command: [sh, -c, 'mkdir -p <dir>; date >> <dir>/orders; echo saving orders in <dir>; sleep infinity']
          volumeMounts:
          - name: disk
            mountPath: <wrong>
        terminationGracePeriodSeconds: 1
        volumes:
        - name: disk
          persistentVolumeClaim:
            claimName: <claim>
  EOF
  k apply -f <app>.yaml
  k rollout status deployment/<app>
settle: 2s
picture: [deployment/<app>]
text:
  en: The Deployment `<app>`, from `<app>.yaml`, has the claim `<claim>`. Still, its orders are gone each time that its pod is replaced. Find out why, and fix it without changing the program.
  es: El Deployment `<app>`, de `<app>.yaml`, tiene el claim `<claim>`. Aun así, sus pedidos desaparecen cada vez que se sustituye su pod. Averigua por qué y arréglalo sin cambiar el programa.
goals:
  kept:
    en: The pod runs, and saves its orders on the volume of `<claim>`.
    es: Que el pod corra y guarde sus pedidos en el volumen de `<claim>`.
    check:
      like:
        target: deployment/<app>
        ready: true
        has: { spec: { template: { spec: { volumes: [{ persistentVolumeClaim: { claimName: <claim> } }], containers: [{ command: [{ $has: <dir>/orders }], volumeMounts: [{ mountPath: <dir>, readOnly: false }] }] } } } }
      and:
        - succeeds: >-
            kubectl get deployment <app> -o json | jq -e '.spec.template.spec |
            (.volumes[] | select(.persistentVolumeClaim.claimName == "<claim>") | .name) as $volume |
            .containers[].volumeMounts[]? | select(.name == $volume and (.mountPath | contains("<dir>")))'
      stableFor: 1s
hints:
  - en: Its log says where it saves the orders. Where does the container see the volume?
    es: Su log dice dónde guarda los pedidos. ¿Dónde ve el contenedor el volumen?
  - en: Change `mountPath` with `nano`, and apply the file.
    es: Cambia `mountPath` con `nano` y aplica el archivo.
solutions:
  - |
    kubectl logs deployment/<app>
    sed -i 's|mountPath: <wrong>|mountPath: <dir>|' <app>.yaml   # nano <app>.yaml
    kubectl apply -f <app>.yaml
shortCuts: { withoutFile: right }
note:
  en: The volume was at `<wrong>`, but the program writes to `<dir>`. Only files below `mountPath` are on the volume; all others vanish with the container.
  es: El volumen estaba en `<wrong>`, pero el programa escribe en `<dir>`. Solo los archivos bajo `mountPath` están en el volumen; los demás desaparecen con el contenedor.
