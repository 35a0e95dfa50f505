package main

import (
	"context"
	"errors"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	v1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/intstr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
)

const finalizer = "example.com/dns"

type reconciler struct{ client.Client }

func setUp(manager ctrl.Manager, options controller.Options) error {
	return ctrl.NewControllerManagedBy(manager).WithOptions(options).
		For(&Website{}).Owns(&appsv1.Deployment{}).Owns(&v1.Service{}).
		Complete(reconciler{manager.GetClient()})
}

func (r reconciler) Reconcile(ctx context.Context, request ctrl.Request) (ctrl.Result, error) {
	site := &Website{}
	if err := r.Get(ctx, request.NamespacedName, site); err != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	if site.DeletionTimestamp != nil {
		return ctrl.Result{}, r.cleanUp(ctx, site)
	}
	// The finalizer comes before the record. Update sends the resourceVersion, so it cannot drop another team's finalizer.
	if controllerutil.AddFinalizer(site, finalizer) {
		if err := r.Update(ctx, site); err != nil {
			return ctrl.Result{}, err
		}
	}
	// Every call takes every step, because the last one may have ended after any write. One failure holds up no other step.
	address := fmt.Sprintf(`"%s.%s.svc"`, site.Name, site.Namespace)
	return ctrl.Result{}, errors.Join(r.setRecord(ctx, site, address), r.keepService(ctx, site), r.keepDeployment(ctx, site))
}

func (r reconciler) cleanUp(ctx context.Context, site *Website) error {
	if !controllerutil.ContainsFinalizer(site, finalizer) {
		return nil
	}
	if err := r.setRecord(ctx, site, "null"); client.IgnoreNotFound(err) != nil {
		return err
	}
	controllerutil.RemoveFinalizer(site, finalizer)
	return client.IgnoreNotFound(r.Update(ctx, site))
}

// setRecord patches one key to a JSON value. It does not ask the cache first, which may not show our own record yet.
func (r reconciler) setRecord(ctx context.Context, site *Website, value string) error {
	records := &v1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: "dns", Name: "records"}}
	patch := fmt.Appendf(nil, `{"data": {%q: %s}}`, site.Name, value)
	return r.Patch(ctx, records, client.RawPatch(types.MergePatchType, patch))
}

func (r reconciler) keepService(ctx context.Context, site *Website) error {
	service := &v1.Service{ObjectMeta: metav1.ObjectMeta{Namespace: site.Namespace, Name: site.Name}}
	_, err := ctrl.CreateOrUpdate(ctx, r.Client, service, func() error {
		service.Spec.Selector = podLabels(site)
		service.Spec.Ports = []v1.ServicePort{{Protocol: v1.ProtocolTCP, Port: 80, TargetPort: intstr.FromInt32(5678)}}
		return ctrl.SetControllerReference(site, service, r.Scheme())
	})
	return err
}

// keepDeployment also reports the Deployment's ready pods in the Website's status.
func (r reconciler) keepDeployment(ctx context.Context, site *Website) error {
	deployment := &appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{Namespace: site.Namespace, Name: site.Name}}
	_, err := ctrl.CreateOrUpdate(ctx, r.Client, deployment, func() error {
		deployment.Spec.Replicas = new(site.Spec.Replicas)
		deployment.Spec.Selector = &metav1.LabelSelector{MatchLabels: podLabels(site)}
		deployment.Spec.Template.Labels = podLabels(site)
		// A new container would lack the API server's defaults, so every call would find a difference and write.
		pod := &deployment.Spec.Template.Spec
		if len(pod.Containers) != 1 {
			pod.Containers = []v1.Container{{Name: "web"}}
		}
		pod.Containers[0].Image = "hashicorp/http-echo:1.0"
		pod.Containers[0].Args = []string{"-text", site.Spec.Text}
		return ctrl.SetControllerReference(site, deployment, r.Scheme())
	})
	status := WebsiteStatus{ReadyReplicas: deployment.Status.ReadyReplicas, ObservedGeneration: site.Generation}
	if err != nil || site.Status == status {
		return err
	}
	site.Status = status
	return r.Status().Update(ctx, site)
}

func podLabels(site *Website) map[string]string { return map[string]string{"website": site.Name} }
