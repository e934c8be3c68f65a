package main

import (
	"fmt"
	"io"
	"maps"
	"net"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"time"
)

// metricsSource is the ConfigMap in which a scenario sets its metrics. README.md lists the keys.
var metricsSource = reference{"ConfigMap", "metrics"}

// metricsAPI is a group version that an HPA reads.
type metricsAPI struct {
	group, version, listKind string
	// routes return the items for each path below a namespace.
	routes map[string]func(data object) []any
}

var metricsAPIs = []metricsAPI{
	{"metrics.k8s.io", "v1beta1", "PodMetricsList", map[string]func(object) []any{"pods": podUsage}},
	{"custom.metrics.k8s.io", "v1beta2", "MetricValueList", map[string]func(object) []any{
		"pods/{all}/load":       podValues,
		"services/web/requests": listedValues("requests"),
	}},
	{"external.metrics.k8s.io", "v1beta1", "ExternalMetricValueList", map[string]func(object) []any{"queue": listedValues("queue")}},
}

// serveMetrics registers this program as the cluster's metrics adapter, and waits until the cluster has reached it.
func serveMetrics(c *cluster) {
	const apiServices = "/apis/apiregistration.k8s.io/v1/apiservices"
	mux := http.NewServeMux()
	for _, api := range metricsAPIs {
		api.register(mux, c)
	}
	address := httptest.NewTLSServer(mux).Listener.Addr().(*net.TCPAddr)
	// An EndpointSlice cannot have a loopback address.
	c.replace(kinds["Service"].path("default"), "metrics", object{"type": "ExternalName", "externalName": "localhost"})
	for _, api := range metricsAPIs {
		c.replace(apiServices, api.version+"."+api.group, object{
			"group": api.group, "version": api.version, "groupPriorityMinimum": 100, "versionPriority": 100,
			"service": object{"namespace": "default", "name": "metrics", "port": address.Port}, "insecureSkipTLSVerify": true,
		})
	}
	for _, api := range metricsAPIs {
		for deadline := time.Now().Add(settleLimit); ; time.Sleep(pollPeriod) {
			status, body := c.request(http.MethodGet, "/apis/"+api.group+"/"+api.version, nil)
			if status == http.StatusOK {
				break
			}
			if time.Now().After(deadline) {
				check(fmt.Errorf("%s cannot reach the metrics adapter: %s", c.host, body))
			}
		}
	}
}

func (api metricsAPI) register(mux *http.ServeMux, c *cluster) {
	groupVersion := api.group + "/" + api.version
	respond := func(w http.ResponseWriter, body object) {
		w.Header().Set("Content-Type", "application/json")
		// An error means that the controller has stopped waiting.
		_, _ = io.WriteString(w, toJSON(body))
	}
	mux.HandleFunc("GET /apis/"+groupVersion, func(w http.ResponseWriter, _ *http.Request) {
		// Clients reject a group version without resources.
		resource := object{"name": "pods", "kind": strings.TrimSuffix(api.listKind, "List"), "namespaced": true, "verbs": []any{"get"}}
		respond(w, object{"apiVersion": "v1", "kind": "APIResourceList", "groupVersion": groupVersion, "resources": []any{resource}})
	})
	for path, items := range api.routes {
		mux.HandleFunc("GET /apis/"+groupVersion+"/namespaces/{namespace}/"+path, func(w http.ResponseWriter, r *http.Request) {
			respond(w, object{"apiVersion": groupVersion, "kind": api.listKind, "items": items(c.metricsOf(r.PathValue("namespace")))})
		})
	}
}

func (c *cluster) metricsOf(namespace string) object {
	found, ok := c.sandboxes.Load(namespace)
	if !ok {
		return nil
	}
	box := found.(*sandbox)
	box.lock.Lock()
	defer box.lock.Unlock()
	return get[object](box.objects[metricsSource], "data")
}

func podUsage(data object) []any {
	return perPod(data, "cpu.", func(pod string, value any) object {
		return object{"metadata": object{"name": pod}, "window": "15s", "containers": []any{
			object{"name": "main", "usage": object{"cpu": value, "memory": "48Mi"}},
			object{"name": "proxy", "usage": object{"cpu": "20m", "memory": "16Mi"}},
		}}
	})
}

func podValues(data object) []any {
	return perPod(data, "load.", func(pod string, value any) object {
		return object{"describedObject": object{"kind": "Pod", "name": pod}, "value": value}
	})
}

// perPod does not look at the pods, so that one request changes either a pod or its metric, and never both.
func perPod(data object, prefix string, item func(pod string, value any) object) []any {
	items := []any{}
	for _, key := range slices.Sorted(maps.Keys(data)) {
		if pod, ok := strings.CutPrefix(key, prefix); ok {
			items = append(items, item(pod, data[key]))
		}
	}
	return items
}

func listedValues(key string) func(object) []any {
	return func(data object) []any {
		items := []any{}
		for value := range strings.FieldsSeq(get[string](data, key)) {
			items = append(items, object{"value": value})
		}
		return items
	}
}
