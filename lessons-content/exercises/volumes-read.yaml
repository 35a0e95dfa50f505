title: { en: "What is on the old disk?", es: "¿Qué hay en el disco viejo?" }
skills: [volumes]
study: [first-volume]
minutes: 3
find: [<claim>, <word>, <code>]
draw: { code: 100..999 }
cluster: "{ workers: 1, addons: { localPath: true } }"
setup: |
  k create -f - <<EOF
  { apiVersion: v1, kind: PersistentVolumeClaim, metadata: { name: <claim> }, spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } } }
  ---
  { apiVersion: v1, kind: Pod, metadata: { name: <old> }, spec: { containers: [{ name: main, image: "nginx:1.27", volumeMounts: [{ name: disk, mountPath: /data }] }], volumes: [{ name: disk, persistentVolumeClaim: { claimName: <claim> } }] } }
  EOF
  k wait --for=condition=Ready pod/<old> --timeout=60s
  k exec <old> -- sh -c 'echo <word>-<code> > /data/licence'
  k delete pod <old>
  cat > reader.yaml <<EOF
  apiVersion: v1
  kind: Pod
  metadata:
    name: reader
  spec:
    containers:
    - name: reader
      image: nginx:1.27
  EOF
settle: 1s
picture: [pvc/<claim>]
text:
  en: A pod saved a licence key in the file `licence`, on the cluster's only volume. That pod is gone, and now your team needs the key. Get it back. You can start from `reader.yaml`.
  es: Un pod guardó una clave de licencia en el archivo `licence`, en el único volumen del clúster. Ese pod ya no existe, y ahora tu equipo necesita la clave. Recupérala. Puedes partir de `reader.yaml`.
goals:
  written:
    en: The file `answer.txt` on your laptop holds the key.
    es: La clave en el archivo `answer.txt` de tu laptop.
    check: { answer: { path: /root/answer.txt, is: <word>-<code> }, stableFor: 0s }
hints:
  - en: kubectl cannot read a volume, but a pod that mounts its claim can. `kubectl get pvc` shows the claim.
    es: kubectl no puede leer un volumen, pero un pod que monte su claim sí. `kubectl get pvc` muestra el claim.
  - en: Add `volumeMounts` with `name` and `mountPath`, lined up with `image`. Add `volumes` with `name` and `persistentVolumeClaim`, which has `claimName`.
    es: Añade `volumeMounts` con `name` y `mountPath`, alineado con `image`. Añade `volumes` con `name` y `persistentVolumeClaim`, que lleva `claimName`.
  - en: Once the pod runs, use `cat` in it with `kubectl exec`. `> answer.txt` saves what it prints.
    es: Cuando el pod corra, usa `cat` en él con `kubectl exec`. `> answer.txt` guarda lo que imprime.
solutions:
  - |
    kubectl get pvc
    cat >> reader.yaml <<EOF
        volumeMounts:
        - name: disk
          mountPath: /old
      volumes:
      - name: disk
        persistentVolumeClaim:
          claimName: <claim>
    EOF
    kubectl apply -f reader.yaml
    sleep 10
    kubectl exec reader -- cat /old/licence > answer.txt
decoys:
  - kubectl apply -f reader.yaml; sleep 10; kubectl exec reader -- cat /data/licence > answer.txt
shortCuts: { withoutFile: right, impostor: right }
note:
  en: The data belongs to the claim, not to the pod that wrote it. Any other pod can mount it, with any image and at any path.
  es: Los datos son del claim, no del pod que los escribió. Cualquier otro pod puede montarlo, con cualquier imagen y en cualquier ruta.
