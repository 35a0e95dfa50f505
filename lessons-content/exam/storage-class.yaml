title: { en: A new default StorageClass, es: Una nueva StorageClass por defecto }
certs: [CKA/storage-classes]
weight: 5
study: [database-waits, data-gone]
skills: [pending-claims]
cluster: "{ workers: 1, addons: { localPath: true } }"
goals:
  class:
    en: Create the StorageClass `<class>` with the provisioner of the class `standard`. A volume is created only when a pod needs it.
    es: Crea la StorageClass `<class>` con el provisioner de la clase `standard`. Un volumen solo se crea cuando un pod lo necesita.
    check: { like: { target: storageclass/<class>, has: { provisioner: rancher.io/local-path, volumeBindingMode: WaitForFirstConsumer } } }
  kept:
    en: Volumes of that class stay when their claims are deleted.
    es: Los volúmenes de esa clase deben conservarse cuando se borran sus claims.
    check: { like: { target: storageclass/<class>, has: { reclaimPolicy: Retain } } }
  default:
    en: Make it the only default class.
    es: Haz que sea la única clase por defecto.
    check:
      succeeds: |
        seen=$(kubectl get storageclasses -o json | jq -r '.items[].metadata
          | select(.annotations["storageclass.kubernetes.io/is-default-class"] == "true"
            or .annotations["storageclass.beta.kubernetes.io/is-default-class"] == "true").name' | xargs)
        [ -n "$seen" ] ||
          found "No StorageClass is the default." "Ninguna StorageClass es la predeterminada."
        [ "$seen" = <class> ] ||
          found "Marked as default: %s. It must be <class> alone." "Marcadas como predeterminadas: %s. Debe serlo solo <class>." "$seen"
solutions:
  - |
    kubectl apply -f - <<EOF
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata:
      name: <class>
      annotations: { storageclass.kubernetes.io/is-default-class: "true" }
    provisioner: rancher.io/local-path
    volumeBindingMode: WaitForFirstConsumer
    reclaimPolicy: Retain
    EOF
    kubectl annotate storageclass standard storageclass.kubernetes.io/is-default-class-
alsoRight: { is-default-class-: is-default-class=false --overwrite }
alsoWrong: { annotate storageclass standard storageclass.kubernetes.io/is-default-class-: get storageclasses }
note:
  en: If several classes have the annotation, `kubectl get storageclass` shows `(default)` only beside the newest. So check the annotations themselves.
  es: Si varias clases tienen la anotación, `kubectl get storageclass` solo muestra `(default)` junto a la más reciente. Así que revisa las propias anotaciones.
