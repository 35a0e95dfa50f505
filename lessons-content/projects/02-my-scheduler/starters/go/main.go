// This file connects to the cluster, fills the caches and works through the queue. Your code goes into scheduler.go.
package main

import (
	"context"
	"log"
	"os"
	"time"

	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/cache"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/client-go/util/workqueue"
)

// A podQueue holds the names of the pods to look at, each at most once.
type podQueue = workqueue.TypedRateLimitingInterface[cache.ObjectName]

func main() {
	// Each trial sets KUBECONFIG. Without it the program ends, and does not fall back to your real cluster.
	kubeconfig := os.Getenv("KUBECONFIG")
	if kubeconfig == "" {
		log.Fatal("KUBECONFIG is not set")
	}
	config, err := clientcmd.BuildConfigFromFlags("", kubeconfig)
	if err != nil {
		log.Fatal(err)
	}
	config.QPS, config.Burst = 50, 100
	client := kubernetes.NewForConfigOrDie(config)

	// The default delay between retries grows to 1000 s, and no trial waits that long.
	delays := workqueue.NewTypedItemExponentialFailureRateLimiter[cache.ObjectName](50*time.Millisecond, 5*time.Second)
	queue := workqueue.NewTypedRateLimitingQueue(delays)
	factory := informers.NewSharedInformerFactory(client, 0)
	s, err := newScheduler(client, factory, queue)
	if err != nil {
		log.Fatal(err)
	}

	ctx := context.Background()
	factory.Start(ctx.Done())
	factory.WaitForCacheSync(ctx.Done())
	for {
		name, _ := queue.Get()
		if err := s.schedule(ctx, name); err != nil {
			log.Printf("%s: %v", name, err)
			queue.AddRateLimited(name)
		} else {
			queue.Forget(name)
		}
		queue.Done(name)
	}
}
