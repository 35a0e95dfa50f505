for port in 8000 8001 8002; do kubectl exec box -c box -- wget -qO- localhost:$port; done
kubectl exec hook -- wget -qO- localhost:81
kubectl exec deploy/tools -- curl -s localhost:8000
kubectl exec web -- curl -so /dev/null -w '%{http_code}\n' localhost
kubectl exec cache -- redis-cli get basket
count() { kubectl exec box -c box -- cat /tmp/n; }; before=$(count); sleep 20; [ $before -gt 5 ] && [ $(count) -gt $before ] && echo counts on
kubectl exec box -c box -- killall httpd; kubectl exec box -c box -- wget -qO- localhost:8000 2>&1 | grep -o 'Connection refused'
