package backup

import (
	"context"
	"os"
	"strings"
	"testing"
	"time"

	"binnacle.io/binnacletest"
	batchv1 "k8s.io/api/batch/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/config"
	"sigs.k8s.io/controller-runtime/pkg/log/zap"
	"sigs.k8s.io/controller-runtime/pkg/metrics/server"
)

var template = binnacletest.NewTemplate(binnacletest.Manifests("crd.yaml"))

func TestMain(m *testing.M) {
	ctrl.SetLogger(zap.New())
	os.Exit(binnacletest.Guard(m))
}

func TestTheDefaultConfigurationReachesNoCluster(t *testing.T) {
	if _, err := ctrl.GetConfig(); err == nil || !strings.Contains(err.Error(), "binnacletest.Guard") {
		t.Errorf("got the error %v, want that of the guard", err)
	}
}

func TestStatusIsWrittenDespiteConflicts(t *testing.T) {
	t.Parallel()
	plane := template.Fork(t)
	cluster := startOperator(t, restConfig(t, plane))
	conflicts := plane.Inject(binnacletest.Fault{
		Verb: "update", Resource: "backups.example.com/status", Times: 2, Effect: binnacletest.Refuse(409),
	})

	createBackup(t, cluster, "@daily")

	if matched := conflicts.Matched(); matched != 2 {
		t.Errorf("the operator met %d conflicts, want 2", matched)
	}
}

func TestBackupRunsAfterADay(t *testing.T) {
	t.Parallel()
	plane := template.Fork(t)
	cluster := startOperator(t, restConfig(t, plane))
	createBackup(t, cluster, "@every 24h")

	plane.Advance(25 * time.Hour)
	plane.AwaitQuiescence()

	var jobs batchv1.JobList
	must(t, cluster.List(t.Context(), &jobs))
	if len(jobs.Items) != 1 {
		t.Errorf("got %d Jobs, want 1", len(jobs.Items))
	}
}

func restConfig(t *testing.T, plane *binnacletest.ControlPlane) *rest.Config {
	t.Helper()
	cfg, err := clientcmd.RESTConfigFromKubeConfig(plane.Kubeconfig())
	must(t, err)
	return cfg
}

// startOperator runs the operator until the test ends, and returns a client without a cache.
func startOperator(t *testing.T, cfg *rest.Config) client.Client {
	t.Helper()
	manager, err := ctrl.NewManager(cfg, ctrl.Options{
		Metrics: server.Options{BindAddress: "0"},
		// Each test registers a controller of the same name.
		Controller: config.Controller{SkipNameValidation: new(true)},
	})
	must(t, err)
	must(t, Setup(manager))
	stopped := make(chan error)
	go func() { stopped <- manager.Start(t.Context()) }()
	t.Cleanup(func() { must(t, <-stopped) })
	cluster, err := client.New(cfg, client.Options{})
	must(t, err)
	return cluster
}

// createBackup creates a Backup and waits until its status names a CronJob.
func createBackup(t *testing.T, cluster client.Client, schedule string) {
	t.Helper()
	backup := &Backup{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "database"}, Spec: Spec{Schedule: schedule}}
	must(t, cluster.Create(t.Context(), backup))
	must(t, wait.PollUntilContextTimeout(t.Context(), 20*time.Millisecond, time.Minute, true,
		func(ctx context.Context) (bool, error) {
			err := cluster.Get(ctx, client.ObjectKeyFromObject(backup), backup)
			return backup.Status.CronJob != "", err
		}))
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
