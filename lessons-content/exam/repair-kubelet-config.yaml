title: { en: A kubelet with a wrong path, es: Un kubelet con una ruta equivocada }
certs: [CKA/clusters-and-nodes]
weight: 7
study: [kubelet-exits, missing-node]
skills: [kubelet]
draw: { node: [node-1, node-2] }
cluster: "workers: 2"
settle: 60s
breaks: ssh <node> 'sed -i s/ca.crt/<wrong>-ca.crt/ /var/lib/kubelet/config.yaml; systemctl restart kubelet'
text:
  en: One worker is NotReady since its configuration was changed.
  es: Un worker está NotReady desde que se cambió su configuración.
goals:
  file:
    en: Write the path of the file that has the mistake to `/opt/answer` on `laptop`.
    es: Escribe la ruta del archivo que tiene el error en `/opt/answer`, en `laptop`.
    check: { answer: { is: /var/lib/kubelet/config.yaml } }
  ready:
    en: Make the node Ready. The API server must be able to call its kubelet.
    es: Haz que el nodo quede listo. El API server debe poder llamar a su kubelet.
    check:
      nodesReady: 3
      and:
        - succeeds: |
            answer=$(kubectl get --raw /api/v1/nodes/<node>/proxy/healthz 2>&1) ||
              found 'The API server’s call to the kubelet of <node> fails: %s.' 'Falla la llamada del API server al kubelet de <node>: %s.' "$answer"
    diagnosis: |
      config=$(ssh <node> cat /var/lib/kubelet/config.yaml) || exit
      echo "$config" | grep -q '^[^#]*clientCAFile' ||
        found 'On <node>, /var/lib/kubelet/config.yaml has no clientCAFile. The kubelet needs it to verify the API server’s certificate.' \
          'En <node>, /var/lib/kubelet/config.yaml no tiene clientCAFile. El kubelet lo necesita para verificar el certificado del API server.'
solutions:
  - |
    ssh <node> journalctl -u kubelet -n 5
    echo /var/lib/kubelet/config.yaml > /opt/answer
    ssh <node> sed -i s/<wrong>-ca.crt/ca.crt/ /var/lib/kubelet/config.yaml
    ssh <node> systemctl restart kubelet
alsoWrong: { sed -i: sed -n, s/<wrong>-ca.crt/ca.crt/: /<wrong>-ca.crt/d }
