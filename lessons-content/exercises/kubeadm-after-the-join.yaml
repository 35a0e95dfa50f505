title: { en: What does a node need after joining?, es: ¿Qué necesita un nodo tras unirse? }
skills: [kubeadm]
study: [cannot-join]
draw: { loss: ["ssh cp-1 kubeadm token delete join01", "ssh node-1 rm /var/lib/kubelet/pki/kubelet-client-current.pem"] }
setup: |
  kubectl delete node node-1
  ssh node-1 kubeadm reset -f
  ssh node-1 $(ssh cp-1 kubeadm token create join01.0123456789abcdef --print-join-command)
picture: [api-server, nodes]
text:
  en: The only worker, `node-1`, joined with the token `join01`. You run `<loss>`, restart the worker's kubelet and create a pod. What happens?
  es: El único worker, `node-1`, se unió con el token `join01`. Ejecutas `<loss>`, reinicias el kubelet del worker y creas un pod. ¿Qué pasa?
options:
  runs: { en: "The node stays listed, and the pod starts", es: "El nodo sigue en la lista, y el pod arranca", shows: "workers=1 pod=Running" }
  waits: { en: "The node stays listed, but the pod waits", es: "El nodo sigue en la lista, pero el pod espera", shows: "workers=1 pod=Pending" }
  gone: { en: "The node is removed, and the pod waits", es: "El nodo desaparece, y el pod espera", shows: "workers=0" }
run:
  - <loss>
  - ssh node-1 systemctl restart kubelet; kubectl run <app> --image=nginx:1.27; sleep 10
  - echo workers=$(kubectl get nodes | grep -c node-1) pod=$(kubectl get pod <app> -o jsonpath='{.status.phase}')
hints:
  - { en: A kubelet uses the token once. With what does it identify itself afterwards?, es: Un kubelet usa el token una sola vez. ¿Con qué se identifica después? }
note:
  en: The token only serves to get a certificate, so deleting it affects no node that has joined. Without its certificate, a kubelet cannot connect, but its Node stays in the API.
  es: El token solo sirve para obtener un certificado, así que borrarlo no afecta a los nodos ya unidos. Sin su certificado, un kubelet no puede conectarse, pero su Node sigue en la API.
