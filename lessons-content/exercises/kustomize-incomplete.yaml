title: { en: Applied without an error, es: Aplicado sin errores }
skills: [kustomize]
study: [nothing-restarts]
minutes: 3
find: [<config>, <mode>]
draw: { fault: ["/service.yaml/d", "/deployment.yaml/d", "s/name: <config>/name: <config>-env/"] }
breaks: |
  mkdir <app>
  kubectl create deployment <app> --image=nginx:1.27 --dry-run=client -o yaml |
    sed 's/^\( *\)resources: {}/\1envFrom:\n\1- configMapRef:\n\1    name: <config>/' > <app>/deployment.yaml
  kubectl create service clusterip <app> --tcp=80 --dry-run=client -o yaml > <app>/service.yaml
  sed '<fault>' > <app>/kustomization.yaml <<EOF
  resources:
  - deployment.yaml
  - service.yaml
  configMapGenerator:
  - name: <config>
    literals: [MODE=<mode>]
  EOF
  kubectl apply -k <app>
  k run client --image=curlimages/curl:8.11.1 --command -- sleep infinity
picture: [pod/client, service/<app>, deployment/<app>]
text:
  en: The kustomization in the folder `<app>` was applied without an error, but the application does not answer. Fix it in that folder, so that it also works in the next cluster. `kubectl kustomize` prints what a folder builds.
  es: La kustomization de la carpeta `<app>` se aplicó sin errores, pero la aplicación no responde. Arréglalo en esa carpeta, para que también funcione en el próximo clúster. `kubectl kustomize` muestra lo que genera una carpeta.
goals:
  served:
    en: "`client` gets an answer from `<app>`, and the kustomization builds every object needed."
    es: Que `client` reciba respuesta de `<app>` y la kustomization genere todos los objetos necesarios.
    check:
      reach: { from: pod/client, to: "http://<app>/" }
      and:
        - succeeds: >-
            kubectl kustomize ~/<app> > /tmp/built && grep -q 'kind: Service' /tmp/built &&
            [ $(grep -c "name: $(kubectl get deployment <app> -o jsonpath='{..configMapRef.name}')$" /tmp/built) -ge 2 ]
      stableFor: 1s
hints:
  - en: "Read the output of `kubectl kustomize`. Is every object there, and do the names that they refer to exist?"
    es: "Lee la salida de `kubectl kustomize`. ¿Están todos los objetos, y existen los nombres a los que se refieren?"
  - en: Compare `resources` with the folder's files, and the generator's name with the Deployment's `configMapRef`. Then use `kubectl apply -k`.
    es: Compara `resources` con los archivos de la carpeta, y el nombre del generador con el `configMapRef` del Deployment. Después usa `kubectl apply -k`.
solutions:
  - |
    cat > <app>/kustomization.yaml <<EOF
    resources: [deployment.yaml, service.yaml]
    configMapGenerator:
    - name: <config>
      literals: [MODE=<mode>]
    EOF
    kubectl apply -k <app>
decoys:
  - kubectl create configmap <config>; kubectl apply -f <app>/deployment.yaml -f <app>/service.yaml
note:
  en: Kustomize reads only the files under `resources`. It adds the hash to a reference only if that has exactly the generator's name. Neither mistake causes an error.
  es: Kustomize solo lee los archivos de `resources`. Solo añade el hash a una referencia si esta lleva el nombre exacto del generador. Ninguno de los dos fallos da error.
