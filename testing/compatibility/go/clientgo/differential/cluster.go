package main

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"regexp"
	"strings"
	"sync"

	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
)

// runName finds the run that an object belongs to: its namespace, or the start of a cluster-scoped name.
var runName = regexp.MustCompile(`run\d+x`)

// cluster is one API server. It watches every kind once, and passes each change to the sandbox of its run.
type cluster struct {
	host      string
	client    *http.Client
	sandboxes sync.Map
	canary    *canary
}

func connect(kubeconfig string) *cluster {
	config := must(clientcmd.BuildConfigFromFlags("", kubeconfig))
	c := &cluster{host: config.Host, client: must(rest.HTTPClientFor(config))}
	for name, k := range kinds {
		_, list := c.request(http.MethodGet, k.path("")+"?limit=1", nil)
		go func() {
			for version := get[string](fromJSON(list), "metadata", "resourceVersion"); ; {
				version = c.watch(name, version)
			}
		}()
	}
	serveMetrics(c)
	return c
}

// watch returns the version to resume from when the server closes the watch.
func (c *cluster) watch(kindName, version string) string {
	query := "?watch=true&allowWatchBookmarks=true&resourceVersion=" + version
	response := must(c.client.Get(c.host + kinds[kindName].path("") + query))
	defer response.Body.Close()
	for decoder := json.NewDecoder(response.Body); ; {
		var event struct {
			Type   string
			Object object
		}
		if decoder.Decode(&event) != nil {
			return version
		}
		if event.Type == "ERROR" || event.Object == nil {
			check(fmt.Errorf("cannot watch %s on %s: %v", kindName, c.host, event.Object))
		}
		metadata := child(event.Object, "metadata")
		version = get[string](metadata, "resourceVersion")
		run := runName.FindString(get[string](metadata, "namespace") + get[string](metadata, "name"))
		if box, ok := c.sandboxes.Load(run); ok {
			dropNoise(event.Object)
			box.(*sandbox).observe(kindName, event.Object, event.Type == "DELETED")
		}
	}
}

// request returns the status code and the body. A patch of a built-in kind is a strategic merge patch.
func (c *cluster) request(method, path string, body object) (int, []byte) {
	var content io.Reader
	if body != nil {
		content = strings.NewReader(toJSON(body))
	}
	request := must(http.NewRequest(method, c.host+path, content))
	request.Header.Set("Content-Type", "application/json")
	if method == http.MethodPatch && strings.HasPrefix(path, "/apis/"+customAPI) {
		request.Header.Set("Content-Type", "application/merge-patch+json")
	} else if method == http.MethodPatch {
		request.Header.Set("Content-Type", "application/strategic-merge-patch+json")
	}
	response := must(c.client.Do(request))
	defer response.Body.Close()
	return response.StatusCode, must(io.ReadAll(response.Body))
}

// replace creates an object, after deleting the one that an earlier run of the program has left.
func (c *cluster) replace(collection, name string, spec object) {
	c.request(http.MethodDelete, collection+"/"+name, nil)
	if status, body := c.request(http.MethodPost, collection, object{"metadata": object{"name": name}, "spec": spec}); status != http.StatusCreated {
		check(fmt.Errorf("cannot create %s/%s on %s: %s", collection, name, c.host, body))
	}
}

// isValid reports whether a generated object passes validation.
func (c *cluster) isValid(raw object) bool {
	s := parseStep(raw, "example")
	status, _ := c.request(http.MethodPost, kinds[s.Kind].path("default")+"?dryRun=All&fieldValidation=Strict", s.With)
	return status != http.StatusUnprocessableEntity && status != http.StatusBadRequest
}
