package main

import "strings"

// kind is a kind of object that scenarios create and compare.
type kind struct {
	apiVersion string
	resource   string
	namespaced bool
}

// customAPI is that of fleets.yaml. It has no Go types, no strategic merge patches and no status subresource.
const customAPI = "example.com/v1"

var kinds = map[string]kind{
	"ConfigMap":               {"v1", "configmaps", true},
	"ControllerRevision":      {"apps/v1", "controllerrevisions", true},
	"DaemonSet":               {"apps/v1", "daemonsets", true},
	"Deployment":              {"apps/v1", "deployments", true},
	"DeviceClass":             {"resource.k8s.io/v1", "deviceclasses", false},
	"EndpointSlice":           {"discovery.k8s.io/v1", "endpointslices", true},
	"Endpoints":               {"v1", "endpoints", true},
	"Event":                   {"v1", "events", true},
	"Fleet":                   {customAPI, "fleets", true},
	"HorizontalPodAutoscaler": {"autoscaling/v2", "horizontalpodautoscalers", true},
	"Job":                     {"batch/v1", "jobs", true},
	"Node":                    {"v1", "nodes", false},
	"PersistentVolume":        {"v1", "persistentvolumes", false},
	"PersistentVolumeClaim":   {"v1", "persistentvolumeclaims", true},
	"Pod":                     {"v1", "pods", true},
	"PodDisruptionBudget":     {"policy/v1", "poddisruptionbudgets", true},
	"PriorityClass":           {"scheduling.k8s.io/v1", "priorityclasses", false},
	"ReplicaSet":              {"apps/v1", "replicasets", true},
	"ReplicationController":   {"v1", "replicationcontrollers", true},
	"ResourceClaim":           {"resource.k8s.io/v1", "resourceclaims", true},
	"ResourceClaimTemplate":   {"resource.k8s.io/v1", "resourceclaimtemplates", true},
	"ResourceSlice":           {"resource.k8s.io/v1", "resourceslices", false},
	"Service":                 {"v1", "services", true},
	"StatefulSet":             {"apps/v1", "statefulsets", true},
	"StorageClass":            {"storage.k8s.io/v1", "storageclasses", false},
}

// path returns the path of the collection; of all namespaces if none is specified.
func (k kind) path(namespace string) string {
	path := "/api/" + k.apiVersion
	if strings.Contains(k.apiVersion, "/") {
		path = "/apis/" + k.apiVersion
	}
	if k.namespaced && namespace != "" {
		path += "/namespaces/" + namespace
	}
	return path + "/" + k.resource
}
