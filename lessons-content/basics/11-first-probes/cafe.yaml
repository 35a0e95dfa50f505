apiVersion: v1
kind: Pod
metadata:
  name: menu-1
  labels:
    app: menu
spec:
  # Nothing inside a container can stop its first process. This gives that place to another one.
  shareProcessNamespace: true
  terminationGracePeriodSeconds: 2
  containers:
  - name: menu
    image: cafe/menu:1.0
    readinessProbe:
      httpGet:
        path: /ready
        port: 5000
      periodSeconds: 1
    livenessProbe:
      httpGet:
        path: /
        port: 5000
      initialDelaySeconds: 4
      periodSeconds: 3
---
apiVersion: v1
kind: Pod
metadata:
  name: menu-2
  labels:
    app: menu
spec:
  # Nothing inside a container can stop its first process. This gives that place to another one.
  shareProcessNamespace: true
  terminationGracePeriodSeconds: 2
  containers:
  - name: menu
    image: cafe/menu:1.0
    readinessProbe:
      httpGet:
        path: /ready
        port: 5000
      periodSeconds: 1
    livenessProbe:
      httpGet:
        path: /
        port: 5000
      initialDelaySeconds: 4
      periodSeconds: 3
---
apiVersion: v1
kind: Service
metadata:
  name: menu
spec:
  selector:
    app: menu
  ports:
  - port: 80
    targetPort: 5000
---
apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  selector:
    app: web
  ports:
  - port: 80
    targetPort: 8080
---
apiVersion: v1
kind: Pod
metadata:
  name: visitor
spec:
  terminationGracePeriodSeconds: 1
  containers:
  - name: visitor
    image: busybox:1.37
    command:
    - sh
    - -c
    - |
      until wget -q -T 1 -O /dev/null http://menu/; do sleep 1; done
      while true; do wget -q -T 1 -O - http://menu/; sleep 1; done
---
apiVersion: v1
kind: Pod
metadata:
  name: customer
spec:
  terminationGracePeriodSeconds: 1
  containers:
  - name: customer
    image: busybox:1.37
    command:
    - sh
    - -c
    - |
      until wget -q -T 1 -O /dev/null http://web/; do sleep 1; done
      while true; do wget -q -T 1 -O - http://web/; sleep 1; done
