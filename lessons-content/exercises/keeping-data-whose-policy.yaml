title: { en: The volume after its claim, es: El volumen después de su claim }
skills: [keeping-data]
study: [data-gone]
draw: { before after: [Delete, Retain] }
cluster: "{ workers: 1, addons: { localPath: true } }"
settle: 2s
setup: |
  class() {
    echo "{ apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: { name: <class> },
      provisioner: rancher.io/local-path, volumeBindingMode: WaitForFirstConsumer, reclaimPolicy: $1 }" | k create -f -
  }
  class <before>
  k create -f - <<EOF
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: { name: <claim> }
  spec: { storageClassName: <class>, accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
  ---
  apiVersion: v1
  kind: Pod
  metadata: { name: writer }
  spec:
    volumes: [{ name: data, persistentVolumeClaim: { claimName: <claim> } }]
    containers: [{ name: web, image: "nginx:1.27", volumeMounts: [{ name: data, mountPath: /data }] }]
  EOF
  k wait --for=condition=Ready pod/writer --timeout=90s
  k delete pod writer
  k delete storageclass <class>
  class <after>
picture: [pvc/<claim>]
text:
  en: "A claim got its volume from a StorageClass with `reclaimPolicy: <before>`. Later that class was created anew, with `<after>`. No pod uses the claim, and you delete it. What becomes of the volume?"
  es: "Un claim recibió su volumen de una StorageClass con `reclaimPolicy: <before>`. Más tarde esa clase se creó de nuevo, con `<after>`. Ningún pod usa el claim, y lo borras. ¿Qué pasa con el volumen?"
options:
  deleted: { en: It is deleted with its data, es: Se borra con sus datos, shows: No resources found }
  released: { en: "It stays, as Released", es: "Se conserva, como Released", shows: Released }
  available: { en: "It stays, as Available", es: "Se conserva, como Available", shows: Available }
run:
  - kubectl delete pvc <claim>
  - sleep 10; kubectl get pv
hints:
  - en: A volume has a reclaim policy of its own. When did it get it?
    es: Un volumen tiene su propia reclaim policy. ¿Cuándo la recibió?
note:
  en: A volume copies the policy of its class when it is created, and only that copy counts. `Delete` removes it with its claim. `Retain` leaves it Released, so that no other claim gets the data.
  es: Un volumen copia la política de su clase al crearse, y solo cuenta esa copia. `Delete` lo borra con su claim. `Retain` lo deja Released, para que ningún otro claim reciba los datos.
