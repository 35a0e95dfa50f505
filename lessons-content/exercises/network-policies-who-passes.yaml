title: { en: Does the call get through?, es: ¿Pasa la llamada? }
skills: [network-policies]
study: [first-policy]
draw: { protected: ["<app>", "<app>", "<app>", client], allowed: ["<other>", "<other>", client] }
cluster: "{ workers: 1, addons: { calico: true } }"
setup: |
  k run <app> --image=hashicorp/http-echo:1.0 --labels=app=<app> -- -text='page of <app>'
  k expose pod <app> --port=80 --target-port=5678
  k run client --image=curlimages/curl:8.11.1 --labels=app=client --command -- sleep infinity
  cat > policy.yaml <<EOF
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: { name: <policy> }
  spec:
    podSelector: { matchLabels: { app: <protected> } }
    ingress:
    - from:
      - podSelector: { matchLabels: { app: <allowed> } }
  EOF
picture: [pod/client, service/<app>]
text:
  en: You apply the only NetworkPolicy. It selects the pods with `app=<protected>`, and lets in those with `app=<allowed>`. Then a pod with `app=client` calls a pod with `app=<app>`. What does it get?
  es: Aplicas la única NetworkPolicy. Selecciona los pods con `app=<protected>` y deja entrar a los que tienen `app=<allowed>`. Después, un pod con `app=client` llama a uno con `app=<app>`. ¿Qué recibe?
options:
  page: { en: The page that it asked for, es: La página que pidió, shows: page of <app> }
  timeout: { en: "Nothing, until it gives up", es: "Nada, hasta que se rinde", shows: "(28)" }
  refused: { en: A refused connection, es: Una conexión rechazada, shows: "(7)" }
  forbidden: { en: An error page with 403, es: Una página de error 403, shows: Forbidden }
run:
  - kubectl apply -f policy.yaml
  - sleep 3; kubectl exec client -- curl -sS -m 2 <app>
hints:
  - en: Ask first whether the policy selects the pod that is called. Only then does it matter who calls.
    es: Mira primero si la política selecciona al pod que recibe la llamada. Solo entonces importa quién llama.
note:
  en: An ingress rule limits only new connections to the pods that the policy selects. Answers to their own calls always pass. Calico drops a blocked call without an answer.
  es: Una regla de ingress solo limita las conexiones nuevas hacia los pods que selecciona la política. Las respuestas a sus propias llamadas siempre pasan. Calico descarta sin responder una llamada bloqueada.
