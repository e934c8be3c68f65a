// Package binnacletest gives each test its own Kubernetes control plane, with controllers, injected
// faults and a clock that the test can advance. It needs only the standard library, so it works
// with any version of client-go and controller-runtime.
//
//	func TestReport(t *testing.T) {
//		t.Parallel()
//		plane := binnacletest.New(t, binnacletest.Manifests("config/crd"))
//		config, err := clientcmd.RESTConfigFromKubeConfig(plane.Kubeconfig())
//		...
//		plane.Advance(24 * time.Hour)
//	}
//
// [New] creates a control plane, a [Template] copies a prepared one, and [Attach] controls one that
// envtest has started. Importing the package hides the user's real cluster; see [Guard].
//
// # The host
//
// Control planes run in a Binnacle process, the host. Under "binnacle with-cluster" and "binnacle
// envtest", that command is the host. Otherwise the first test starts one, from the program in the
// environment variable BINNACLE or else from "binnacle" on the PATH. That host stops when the test
// binary exits, even if it is killed.
//
// # Cached results
//
// "go test" runs the tests again if a manifest or the Kubernetes version, feature gates or APIs in
// the environment have changed, and always under "binnacle with-cluster" and "binnacle envtest". It
// does not notice an upgrade of Binnacle: run "go clean -testcache" after one.
package binnacletest
