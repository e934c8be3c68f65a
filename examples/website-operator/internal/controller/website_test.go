package controller

import (
	"context"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	examplev1 "example.com/website-operator/api/v1"
)

func TestServersFollowTheWebsite(t *testing.T) {
	website := create(t, examplev1.WebsiteSpec{HTML: "<h1>Hello</h1>"})
	var page corev1.ConfigMap
	eventually(t, website, &page, func() bool { return page.Data["index.html"] == "<h1>Hello</h1>" })
	var servers appsv1.Deployment
	eventually(t, website, &servers, func() bool { return *servers.Spec.Replicas == 1 })

	change := client.RawPatch("application/merge-patch+json", []byte(`{"spec":{"replicas":3}}`))
	if err := cluster.Patch(t.Context(), website, change); err != nil {
		t.Fatal(err)
	}
	eventually(t, website, &servers, func() bool { return *servers.Spec.Replicas == 3 })
}

func TestStatusCountsReadyServers(t *testing.T) {
	website := create(t, examplev1.WebsiteSpec{HTML: "ready?", Replicas: 2})
	var servers appsv1.Deployment
	eventually(t, website, &servers, func() bool { return true })

	// No controller runs Deployments here: the test says how they are.
	servers.Status.Replicas, servers.Status.ReadyReplicas = 2, 2
	if err := cluster.Status().Update(t.Context(), &servers); err != nil {
		t.Fatal(err)
	}
	eventually(t, website, website, func() bool { return website.Status.ReadyReplicas == 2 })
}

func TestNegativeReplicasAreRefused(t *testing.T) {
	website := &examplev1.Website{
		ObjectMeta: metav1.ObjectMeta{Name: "negative", Namespace: "default"},
		Spec:       examplev1.WebsiteSpec{Replicas: -1},
	}
	if err := cluster.Create(t.Context(), website); !apierrors.IsInvalid(err) {
		t.Errorf("got %v, want an error that says the object is invalid", err)
	}
}

// create makes a website in a namespace of the test's own.
func create(t *testing.T, spec examplev1.WebsiteSpec) *examplev1.Website {
	t.Helper()
	namespace := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{GenerateName: "test-"}}
	if err := cluster.Create(t.Context(), namespace); err != nil {
		t.Fatal(err)
	}
	website := &examplev1.Website{ObjectMeta: metav1.ObjectMeta{Name: "home", Namespace: namespace.Name}, Spec: spec}
	if err := cluster.Create(t.Context(), website); err != nil {
		t.Fatal(err)
	}
	return website
}

// eventually reads the object that is named like the website until it exists and is as it should be.
func eventually(t *testing.T, website *examplev1.Website, object client.Object, asItShouldBe func() bool) {
	t.Helper()
	key := client.ObjectKeyFromObject(website)
	err := wait.PollUntilContextTimeout(t.Context(), 20*time.Millisecond, time.Minute, true,
		func(ctx context.Context) (bool, error) {
			if err := cluster.Get(ctx, key, object); err != nil {
				return false, client.IgnoreNotFound(err)
			}
			return asItShouldBe(), nil
		})
	if err != nil {
		t.Fatalf("%T %s: %v; it is %+v", object, key, err, object)
	}
}
