package main

import (
	"context"
	"log"

	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
)

// The client writes to the API server, but reads from a cache, which a watch keeps up to date.
type reconciler struct{ client.Client }

// setUp says which events lead to a call of Reconcile. So far, only those of a Website do.
func setUp(manager ctrl.Manager, options controller.Options) error {
	return ctrl.NewControllerManagedBy(manager).WithOptions(options).
		For(&Website{}).
		Complete(reconciler{manager.GetClient()})
}

// Reconcile gets the name of one Website at a time. After an error, it gets that name again.
func (r reconciler) Reconcile(ctx context.Context, request ctrl.Request) (ctrl.Result, error) {
	site := &Website{}
	if err := r.Get(ctx, request.NamespacedName, site); err != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	log.Println(site.Name, "should say", site.Spec.Text)
	// The types are in k8s.io/api/apps/v1 and k8s.io/api/core/v1.
	// r.Create writes an object, and ctrl.SetControllerReference gives it its owner.
	return ctrl.Result{}, nil
}
