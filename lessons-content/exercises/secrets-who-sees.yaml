title: { en: "How does the password look?", es: "¿Cómo se ve la contraseña?" }
skills: [secrets]
study: [first-secret]
draw: { action: [kubectl exec deployment/<app> -- printenv PASSWORD, kubectl get secret <secret> -o yaml, kubectl get deployment <app> -o yaml | grep -A 4 PASSWORD] }
setup: |
  k create secret generic <secret> --from-literal=password=lantern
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
          env:
          - name: PASSWORD
            valueFrom:
              secretKeyRef:
                name: <secret>
                key: password
  EOF
  k create -f <app>.yaml
picture: [deployment/<app>]
text:
  en: The Secret `<secret>` holds the password `lantern`. The Deployment `<app>` takes the variable `PASSWORD` from it. What does `<action>` show of the password?
  es: El Secret `<secret>` guarda la contraseña `lantern`. El Deployment `<app>` toma de él la variable `PASSWORD`. ¿Qué muestra de la contraseña `<action>`?
options:
  plain: { en: the password in plain text, es: la contraseña en texto claro, shows: "lantern" }
  encoded: { en: the password in base64, es: la contraseña en base64, shows: "bGFudGVybg==" }
  reference: { en: only where it is kept, es: solo dónde está guardada, shows: "secretKeyRef" }
run:
  - <action>
hints:
  - en: "Which of the three does the command read: the Secret, the Deployment, or the running container?"
    es: "¿Cuál de los tres lee el comando: el Secret, el Deployment o el contenedor en marcha?"
note:
  en: The Deployment holds only a reference, and the Secret shows base64. The container gets plain text, so its program need not decode anything.
  es: El Deployment solo tiene una referencia, y el Secret muestra base64. El contenedor recibe texto claro, así que su programa no tiene que decodificar nada.
