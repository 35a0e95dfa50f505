apiVersion: apps/v1
kind: Deployment
metadata:
  name: menu
spec:
  replicas: 3
  selector:
    matchLabels:
      app: menu
  template:
    metadata:
      labels:
        app: menu
    spec:
      containers:
      - name: menu
        image: cafe/menu:1.0
        readinessProbe:
          httpGet:
            path: /
            port: 80
          periodSeconds: 1
  minReadySeconds: 4
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 3
  selector:
    matchLabels:
      app: web
  template:
    metadata:
      labels:
        app: web
    spec:
      containers:
      - name: site
        image: cafe/web:1.0
        readinessProbe:
          httpGet:
            path: /
            port: 80
          periodSeconds: 1
  minReadySeconds: 3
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
kind: Service
metadata:
  name: web
spec:
  selector:
    app: web
  ports:
  - port: 80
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
