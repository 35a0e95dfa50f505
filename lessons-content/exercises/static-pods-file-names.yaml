title: { en: Which files does the kubelet read?, es: ¿Qué archivos lee el kubelet? }
skills: [static-pods]
study: [no-effect]
draw: { second: [cache.yaml.bak, cache.txt, .cache.yaml], third: [queue.yaml.off, .queue.yaml] }
settle: 0s
setup: |
  ssh node-1 mkdir -p /root/new /etc/kubernetes/manifests
  manifest() { k run $1 --image=nginx:1.27 --dry-run=client -o yaml | ssh node-1 "cat > /root/new/$2"; }
  manifest web web.yaml; manifest cache <second>; manifest queue <third>
picture: [nodes]
text:
  en: The files `web.yaml`, `<second>` and `<third>` each describe a different pod. You copy all three to `/etc/kubernetes/manifests` on `node-1`. How many pods appear?
  es: Los archivos `web.yaml`, `<second>` y `<third>` describen cada uno un pod distinto. Copias los tres a `/etc/kubernetes/manifests` en `node-1`. ¿Cuántos pods aparecen?
options:
  zero: { en: "none, until the kubelet restarts", es: "ninguno, hasta reiniciar el kubelet", shows: "pods: 0" }
  one: { en: one of the three, es: uno de los tres, shows: "pods: 1" }
  two: { en: two of the three, es: dos de los tres, shows: "pods: 2" }
  three: { en: all three, es: los tres, shows: "pods: 3" }
run:
  - ssh node-1 'cd /root/new; cp web.yaml <second> <third> /etc/kubernetes/manifests'
  - "sleep 10; kubectl get pods; echo pods: $(kubectl get pods -o name | wc -l)"
hints:
  - { en: The kubelet skips only the files that `ls` does not show., es: El kubelet solo se salta los archivos que `ls` no muestra. }
note:
  en: The kubelet watches the directory, and reads every file whose name does not start with a dot. The extension does not matter, so keep backups elsewhere.
  es: El kubelet vigila el directorio y lee todo archivo cuyo nombre no empiece por un punto. La extensión da igual, así que guarda las copias en otro sitio.
