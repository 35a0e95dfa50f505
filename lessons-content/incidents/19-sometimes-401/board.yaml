apiVersion: v1
kind: ConfigMap
metadata:
  name: departures
data:
  next: "11:45 Valparaiso"
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: board
rules:
  - { apiGroups: [""], resources: [configmaps], verbs: [get] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: board
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: board }
subjects:
  - { kind: ServiceAccount, name: default, namespace: default }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: board
spec:
  replicas: 1
  selector:
    matchLabels: { app: board }
  template:
    metadata:
      labels: { app: board }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: board
          image: curlimages/curl:8.11.1
          command:
            - sh
            - -c
            - |
              DIR=/var/run/secrets/kubernetes.io/serviceaccount
              URL=https://kubernetes.default.svc/api/v1/namespaces/default/configmaps/departures
              while true; do
                CODES=; GOOD=0
                for SCREEN in 1 2 3 4 5 6 7 8 9 10; do
                  CODE=$(curl -s -m 2 -o /dev/null -w '%{http_code}' --cacert $DIR/ca.crt -H "Authorization: Bearer $(cat $DIR/token)" $URL)
                  CODES="$CODES$CODE "
                  if [ $CODE = 200 ]; then GOOD=$((GOOD + 1)); fi
                done
                echo "$CODES- $GOOD of 10 screens"
                sleep 5
              done
