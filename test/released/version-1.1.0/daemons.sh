kubectl run box --image=busybox:1.36 -- sleep 360000
kubectl create deployment tools --image=python:3.12 -- sleep 360000
kubectl run hook --image=busybox:1.36 --override-type=strategic --overrides='{"spec":{"containers":[{"name":"hook","lifecycle":{"postStart":{"exec":{"command":["sh","-c","echo hook > /tmp/index.html; httpd -p 81 -h /tmp"]}}}}]}}' -- sleep 360000
kubectl run web --image=nginx:1.27 -- sleep 360000
kubectl run cache --image=redis:7 -- sleep 360000
sleep 60
kubectl exec box -- sh -c 'mkdir /www; echo hi > /www/index.html; httpd -p 8000 -h /www'
kubectl exec box -- sh -c '(n=0; while true; do n=$((n+1)); echo $n > /tmp/n; sleep 5; done) > /dev/null 2>&1 &'
kubectl exec deploy/tools -- sh -c 'echo python > /tmp/index.html; cd /tmp; nohup python3 -m http.server 8000 > /dev/null 2>&1 &'
kubectl exec web -- sh -c 'nginx > /dev/null 2>&1 &'
kubectl exec cache -- sh -c 'redis-server > /dev/null 2>&1 &'; sleep 2; kubectl exec cache -- redis-cli set basket 3
ssh $(kubectl get pod box -o jsonpath='{.spec.nodeName}') 'crictl exec $(crictl ps -q --name box) httpd -p 8001 -h /www'
kubectl debug box --image=busybox:1.36 -c look -- sh -c 'echo look > /tmp/index.html; httpd -f -p 8002 -h /tmp'
sleep 30
