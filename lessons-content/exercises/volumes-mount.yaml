title: { en: Give it the disk, es: Dale el disco }
skills: [volumes]
study: [first-volume]
minutes: 3
draw: { dir: [/data, /uploads, /var/files] }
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
  EOF
  k apply -f <app>.yaml
settle: 5s
picture: [pods/app=<app>, pvc/<claim>]
text:
  en: The Deployment `<app>`, from `<app>.yaml`, keeps files in `<dir>`, and loses them with each pod. The claim `<claim>` was created for them, but nothing uses it yet.
  es: El Deployment `<app>`, de `<app>.yaml`, guarda archivos en `<dir>` y los pierde con cada pod. El claim `<claim>` se creó para ellos, pero nada lo usa todavía.
goals:
  mounted:
    en: The pod of `<app>` runs, with the claim `<claim>` at `<dir>`.
    es: El pod de `<app>` en marcha, con el claim `<claim>` en `<dir>`.
    check:
      like:
        target: deployment/<app>
        ready: true
        has: { spec: { template: { spec: { volumes: [{ persistentVolumeClaim: { claimName: <claim> } }], containers: [{ volumeMounts: [{ mountPath: <dir>, readOnly: false }] }] } } } }
      and:
        - succeeds: >-
            kubectl get deployment <app> -o json | jq -e '.spec.template.spec |
            (.volumes[] | select(.persistentVolumeClaim.claimName == "<claim>") | .name) as $volume |
            .containers[].volumeMounts[]? | select(.name == $volume and (.mountPath | contains("<dir>")))'
      stableFor: 1s
hints:
  - en: "It takes two lists: `volumeMounts`, lined up with `image`, and `volumes`, lined up with `containers`."
    es: "Hacen falta dos listas: `volumeMounts`, alineada con `image`, y `volumes`, alineada con `containers`."
  - en: A mount has `name` and `mountPath`. A volume has the same `name`, and `persistentVolumeClaim` with `claimName` below it.
    es: Un montaje tiene `name` y `mountPath`. Un volumen tiene el mismo `name`, y `persistentVolumeClaim` con `claimName` debajo.
solutions:
  - |
    cat >> <app>.yaml <<EOF
            volumeMounts:
            - name: disk
              mountPath: <dir>
          volumes:
          - name: disk
            persistentVolumeClaim:
              claimName: <claim>
    EOF
    kubectl apply -f <app>.yaml
shortCuts: { withoutFile: right }
note:
  en: "`volumes` gives the claim to the pod, and `volumeMounts` puts it into the container. A name of your choice joins the two."
  es: "`volumes` da el claim al pod, y `volumeMounts` lo pone en el contenedor. Un nombre que tú eliges une los dos."
