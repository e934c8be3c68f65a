// Package backup is an operator that runs each Backup as a CronJob.
package backup

import (
	"context"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

type reconciler struct {
	client.Client
}

// Setup adds the controller to a manager.
func Setup(manager ctrl.Manager) error {
	return ctrl.NewControllerManagedBy(manager).
		For(&Backup{}).
		Owns(&batchv1.CronJob{}).
		Complete(reconciler{manager.GetClient()})
}

// Reconcile gives a Backup its CronJob, and records the CronJob in the status.
func (r reconciler) Reconcile(ctx context.Context, request ctrl.Request) (ctrl.Result, error) {
	var backup Backup
	if err := r.Get(ctx, request.NamespacedName, &backup); err != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	cronJob := &batchv1.CronJob{ObjectMeta: metav1.ObjectMeta{Namespace: backup.Namespace, Name: backup.Name}}
	_, err := ctrl.CreateOrUpdate(ctx, r, cronJob, func() error {
		cronJob.Spec.Schedule = backup.Spec.Schedule
		if pod := &cronJob.Spec.JobTemplate.Spec.Template.Spec; len(pod.Containers) == 0 {
			pod.RestartPolicy = corev1.RestartPolicyNever
			pod.Containers = []corev1.Container{{Name: "backup", Image: "example.com/backup"}}
		}
		return ctrl.SetControllerReference(&backup, cronJob, r.Scheme())
	})
	if err != nil || backup.Status.CronJob == cronJob.Name {
		return ctrl.Result{}, err
	}
	backup.Status.CronJob = cronJob.Name
	return ctrl.Result{}, r.Status().Update(ctx, &backup)
}
