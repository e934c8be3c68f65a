package main

import (
	"log"
	"path/filepath"
	"strings"
)

// resourceTable lists the resources and subresources of every API version, including those of alpha and beta versions.
// A stored resource has the hash by which discovery identifies its storage version.
func resourceTable(r *release) blocks {
	directory := r.path("k8s.io/kubernetes/api/discovery")
	files, _ := filepath.Glob(filepath.Join(directory, "apis__*__*.json"))
	if len(files) == 0 {
		log.Fatalf("%s has no discovery documents", directory)
	}
	table := blocks{}
	for _, file := range append(files, filepath.Join(directory, "api__v1.json")) {
		var list struct {
			GroupVersion string
			Resources    []struct{ Name, StorageVersionHash string }
		}
		readJSON(file, &list)
		for _, resource := range list.Resources {
			line := list.GroupVersion + "\t" + resource.Name
			table[line] = []string{strings.TrimSpace(line + "\t" + resource.StorageVersionHash)}
		}
	}
	return table
}
