title: { en: One of three is down, es: Uno de tres está caído }
skills: [look-around]
study: [first-look]
minutes: 1
draw: { count: 2..4, down up spare: [<first>, <second>, <third>] }
setup: for name in <first> <second> <third>; do k create deployment $name --image=nginx:1.27; done
breaks: k scale deployment <down> --replicas=0
settle: 5s
picture: [deployment/<down>]
text:
  en: The Deployments `<first>`, `<second>` and `<third>` each run a website. One of the websites is down. Find it, and bring it back with <count> pods.
  es: Los Deployments `<first>`, `<second>` y `<third>` sirven un sitio web cada uno. Uno de los sitios está caído. Encuéntralo y recupéralo con <count> pods.
goals:
  back:
    en: The Deployment that is down gets <count> Ready pods, and no other changes.
    es: <count> pods listos en el Deployment caído, sin cambiar los demás.
    check:
      like: { target: deployment/<down>, ready: true, has: { spec: { replicas: <count> } } }
      and:
        - like: { target: deployment/<up>, has: { spec: { replicas: 1 } } }
        - like: { target: deployment/<spare>, has: { spec: { replicas: 1 } } }
      stableFor: 1s
hints:
  - en: Look at each Deployment with `kubectl get`. Without a name, it lists them all.
    es: Mira cada Deployment con `kubectl get`. Sin un nombre, los lista todos.
  - en: "`0/0` means that no pod is wanted. Ask for more with `kubectl scale` and `--replicas`."
    es: "`0/0` significa que no se pide ningún pod. Pide más con `kubectl scale` y `--replicas`."
solutions:
  - |
    kubectl get deployments
    kubectl scale deployment <down> --replicas=<count>
decoys:
  - kubectl scale deployment <first> <second> <third> --replicas=<count>
note:
  en: The Deployment asked for zero pods and had zero. For Kubernetes that is no error, so you have to read the numbers.
  es: El Deployment pedía cero pods y tenía cero. Para Kubernetes eso no es un error, así que hay que leer los números.
