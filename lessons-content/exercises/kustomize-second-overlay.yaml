title: { en: The same base for production, es: La misma base para producción }
skills: [kustomize]
study: [first-overlay, nothing-restarts]
minutes: 2
draw: { count: 2..4, tag: ["1.26", "1.27"] }
settle: 5s
setup: |
  mkdir -p <app>/base <app>/test
  kubectl create deployment <app> --image=nginx:1.25 --dry-run=client -o yaml > <app>/base/deployment.yaml
  printf 'resources:\n- deployment.yaml\n' > <app>/base/kustomization.yaml
  cat > <app>/test/kustomization.yaml <<EOF
  resources:
  - ../base
  namePrefix: test-
  replicas:
  - name: <app>
    count: 1
  images:
  - name: nginx
    newTag: "1.28"
  EOF
  kubectl apply -k <app>/test
picture: [deployment/test-<app>, deployment/prod-<app>]
text:
  en: The kustomization in `<app>/test` adapts the manifests in `<app>/base`. Write another one for production, and leave those two folders as they are. `kubectl kustomize` prints what a folder builds.
  es: La kustomization de `<app>/test` adapta los manifiestos de `<app>/base`. Escribe otra para producción, y deja esas dos carpetas como están. `kubectl kustomize` muestra lo que genera una carpeta.
goals:
  written:
    en: "`<app>/prod` builds the Deployment `prod-<app>`, with <count> replicas of `nginx:<tag>`."
    es: Que `<app>/prod` genere el Deployment `prod-<app>`, con <count> réplicas de `nginx:<tag>`.
    check:
      file: { host: laptop, path: /root/<app>/prod/kustomization.yaml, has: resources }
      and:
        - succeeds: >-
            grep -q nginx:1.25 ~/<app>/base/deployment.yaml &&
            kubectl create -k ~/<app>/prod --dry-run=client -o jsonpath='{.metadata.name} {.spec.replicas} {..image}' |
            grep -qx 'prod-<app> <count> nginx:<tag>'
        - succeeds: >-
            kubectl create -k ~/<app>/test --dry-run=client -o jsonpath='{.metadata.name} {.spec.replicas} {..image}' |
            grep -qx 'test-<app> 1 nginx:1.28'
      stableFor: 1s
  applied:
    en: The Deployment `prod-<app>` runs in the cluster.
    es: Que el Deployment `prod-<app>` corra en el clúster.
    check:
      like: { target: deployment/prod-<app>, ready: true, has: { spec: { replicas: <count>, template: { spec: { containers: [{ image: "nginx:<tag>" }] } } } } }
      stableFor: 1s
hints:
  - en: Copy the folder `test` with `cp -r`, and change three values in its `kustomization.yaml`.
    es: Copia la carpeta `test` con `cp -r`, y cambia tres valores en su `kustomization.yaml`.
  - en: "`kubectl kustomize` prints what a folder builds, and `kubectl apply -k` applies it."
    es: "`kubectl kustomize` imprime lo que genera una carpeta, y `kubectl apply -k` lo aplica."
solutions:
  - |
    cp -r <app>/test <app>/prod
    sed -i 's/test-/prod-/; s/count: 1/count: <count>/; s/1.28/<tag>/' <app>/prod/kustomization.yaml
    kubectl apply -k <app>/prod
note:
  en: Such a folder is called an overlay. It holds only what differs, so a change to the base reaches every environment at its next apply.
  es: Una carpeta así se llama overlay. Solo contiene las diferencias, así que un cambio en la base llega a cada entorno en su siguiente apply.
