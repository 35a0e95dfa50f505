title: { en: Move a volume to a new claim, es: Pasar un volumen a otro claim }
certs: [CKA/volume-types, CKA/volume-claims]
weight: 7
study: [data-gone, claim-terminating]
skills: [keeping-data]
cluster: "{ workers: 1, addons: { localPath: true } }"
namespace: <ns>
settle: 2s
setup: |
  echo '{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: <old>}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}' | k create -f -
  k run writer --image=nginx:1.27 --overrides='{"spec":{"volumes":[{"name":"data","persistentVolumeClaim":{"claimName":"<old>"}}]}}' --dry-run=client -o json |
    jq '.spec.containers[0].volumeMounts = [{name: "data", mountPath: "/data"}]' | k create -f -
  k wait --for=condition=Ready pod/writer --timeout=90s
  k delete pod writer
  kubectl label pv --all owner=<owner>
text:
  en: The volume of the claim `<old>` holds data that must not be lost.
  es: El volumen del claim `<old>` tiene datos que no se pueden perder.
goals:
  retained:
    en: Change the volume so that it stays when its claim is deleted.
    es: Modifica el volumen para que se conserve cuando se borre su claim.
    check:
      succeeds: |
        seen=$(kubectl get pv -l owner=<owner> -o jsonpath='{..persistentVolumeReclaimPolicy}')
        [ -n "$seen" ] ||
          found "The volume of the claim <old> is gone, and its data with it." \
            "El volumen del claim <old> ya no existe, y sus datos tampoco."
        echo "$seen" | grep -qw Retain ||
          found "The reclaim policy of the volume is $seen, not Retain." "La reclaim policy del volumen es $seen, no Retain."
  deleted:
    en: Delete the claim `<old>`.
    es: Borra el claim `<old>`.
    check:
      object: { target: pvc/<ns>/<old>, path: metadata.name, equals: <none> }
      and:
        - succeeds: |
            kubectl get pv -l owner=<owner> | grep -qw Retain ||
              found "The claim was deleted, but its volume was not retained." "El claim se borró, pero su volumen no se conservó."
  bound:
    en: Create the claim `<new>`, bound to the same volume.
    es: Crea el claim `<new>`, vinculado al mismo volumen.
    check:
      like: { target: pvc/<ns>/<new>, has: { status: { phase: Bound } } }
      and:
        - succeeds: |
            kubectl get pv -l owner=<owner> | grep -q <ns>/<new> ||
              found "The claim <new> is bound to another volume: %s." \
                "El claim <new> está vinculado a otro volumen: %s." \
                "$(kubectl -n <ns> get pvc <new> -o jsonpath='{.spec.volumeName}')"
solutions:
  - |
    pv=$(kubectl -n <ns> get pvc <old> -o jsonpath='{.spec.volumeName}')
    kubectl patch pv $pv -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
    kubectl -n <ns> delete pvc <old>
    kubectl patch pv $pv -p '{"spec":{"claimRef":null}}'
    kubectl -n <ns> apply -f - <<EOF
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: { name: <new> }
    spec:
      volumeName: $pv
      accessModes: [ReadWriteOnce]
      resources: { requests: { storage: 1Gi } }
    EOF
# A claim that names its volume gets all of it, however little it asks for.
shortCuts: { absurdValue: right }
alsoWrong: { Retain: Delete, '"claimRef":null': "" }
note:
  en: A Released volume still refers to its old claim, until you remove `spec.claimRef`.
  es: Un volumen Released sigue apuntando a su claim anterior hasta que quitas `spec.claimRef`.
