package main

import (
	"context"
	"log"

	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes"
	appslisters "k8s.io/client-go/listers/apps/v1"
	corelisters "k8s.io/client-go/listers/core/v1"
	"k8s.io/client-go/tools/cache"
)

type controller struct {
	client kubernetes.Interface
	// A lister reads from a cache, which a watch keeps up to date. Change only a DeepCopy of what it returns.
	sets appslisters.ReplicaSetLister
	pods corelisters.PodLister
}

// newController says which events put a ReplicaSet into the queue. So far, no event of a pod does.
func newController(client kubernetes.Interface, factory informers.SharedInformerFactory, queue setQueue) (*controller, error) {
	sets, pods := factory.Apps().V1().ReplicaSets(), factory.Core().V1().Pods()
	enqueue := func(object any) { queue.Add(cache.MetaObjectToName(object.(*appsv1.ReplicaSet))) }
	_, err := sets.Informer().AddEventHandler(cache.ResourceEventHandlerFuncs{
		AddFunc:    enqueue,
		UpdateFunc: func(_, now any) { enqueue(now) },
	})
	return &controller{client: client, sets: sets.Lister(), pods: pods.Lister()}, err
}

// reconcile gets one name from the queue at a time. After an error, it gets that name again.
func (c *controller) reconcile(ctx context.Context, name cache.ObjectName) error {
	set, err := c.sets.ReplicaSets(name.Namespace).Get(name.Name)
	if apierrors.IsNotFound(err) {
		return nil
	} else if err != nil {
		return err
	}
	log.Println(set.Name, "wants", *set.Spec.Replicas)
	// metav1.LabelSelectorAsSelector makes a selector for c.pods.List. c.client.CoreV1().Pods(set.Namespace) writes pods.
	// The cache shows a pod that you create only a moment later.
	return nil
}
