package backup

import (
	"os"
	"testing"
	"time"

	"binnacle.io/binnacletest"
	batchv1 "k8s.io/api/batch/v1"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
)

func TestEnvtestGetsFaultsAndTheClock(t *testing.T) {
	if os.Getenv("KUBEBUILDER_ASSETS") == "" {
		t.Skip(`run "binnacle envtest -- go test"`)
	}
	t.Parallel()
	environment := &envtest.Environment{CRDDirectoryPaths: []string{"crd.yaml"}}
	environment.ControlPlane.GetAPIServer().Configure().Append("controllers", "cronjob-controller")
	cfg, err := environment.Start()
	must(t, err)
	t.Cleanup(func() { must(t, environment.Stop()) })

	plane := binnacletest.Attach(t, cfg.Host)
	plane.Inject(binnacletest.Fault{
		Verb: "create", Resource: "cronjobs.batch", Times: 1, Effect: binnacletest.FailAfterCommit(500),
	})
	cluster := startOperator(t, cfg)
	createBackup(t, cluster, "@every 720h")

	plane.Advance(721 * time.Hour)
	plane.AwaitQuiescence()

	var jobs batchv1.JobList
	must(t, cluster.List(t.Context(), &jobs))
	if len(jobs.Items) != 1 {
		t.Errorf("got %d Jobs, want 1", len(jobs.Items))
	}
}
