package main

import (
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// The directories in which a change can alter what clients see, by topic.
var watchedCode = []struct {
	topic       string
	directories []string
}{
	{"Validation and defaults", []string{"kubernetes/pkg/apis", "kubernetes/pkg/api", "apimachinery/pkg/api"}},
	{"Strategies and columns", []string{"kubernetes/pkg/registry", "kubernetes/pkg/printers"}},
	{"Custom resources and CEL", []string{
		"apiextensions-apiserver/pkg/apis", "apiextensions-apiserver/pkg/apiserver",
		"apiextensions-apiserver/pkg/registry", "apiserver/pkg/cel",
	}},
	{"Admission", []string{"kubernetes/plugin/pkg/admission", "apiserver/pkg/admission", "pod-security-admission/policy"}},
	{"Roles and authorizers", []string{"kubernetes/plugin/pkg/auth"}},
	{"Request handling", []string{"apiserver/pkg/endpoints", "apiserver/pkg/registry", "kubernetes/pkg/controlplane"}},
	{"Controllers", []string{"kubernetes/pkg/controller", "kubernetes/cmd/kube-controller-manager/app"}},
	{"Scheduler", []string{"kubernetes/pkg/scheduler", "dynamic-resource-allocation/structured"}},
	{"Add-ons", []string{"kubernetes/cmd/kubeadm/app/constants", "kubernetes/cmd/kubeadm/app/phases/addons"}},
}

var (
	irrelevantFile = regexp.MustCompile(`_test\.go$|\.pb\.go$|deepcopy|conversion\.go$|/(\w*testing|testutil|fuzzer|metrics)/|/v\d+alpha\d+/`)
	identifier     = regexp.MustCompile(`\w+`)
	alphaAPI       = regexp.MustCompile(`^\S*v\d+alpha`)
)

// report prints the differences between two releases. It marks a name as not handled if Binnacle's code lacks it.
type report struct {
	before, after *release
	unhandled     int
}

func printReport(before, after *release) {
	r := report{before: before, after: after}
	fmt.Printf("Changes from Kubernetes %s to %s\n", before.version, after.version)
	kinds := wordsIn(repository + "server/apis/src/main")
	r.resources(kinds)
	r.fields(kinds)
	r.gates()
	r.conformance()
	for _, area := range watchedCode {
		r.code(area.topic, area.directories)
	}
	fmt.Printf("\nNot handled: %d\n", r.unhandled)
}

func (r *report) mark(isHandled bool) string {
	if isHandled {
		return ""
	}
	r.unhandled++
	return "  NOT HANDLED"
}

// resources only lists a new beta resource, because Binnacle serves some of them.
func (r *report) resources(handled map[string]bool) {
	fmt.Println("\nStable and beta resources")
	for _, line := range onlyIn(r.after.resources, r.before.resources) {
		if apiVersion, name, _ := strings.Cut(line, "\t"); !alphaAPI.MatchString(apiVersion) {
			resource, _, _ := strings.Cut(name, "/")
			fmt.Printf("  + %s %s%s\n", apiVersion, name, r.mark(handled[resource] || strings.Contains(apiVersion, "beta")))
		}
	}
	for _, line := range onlyIn(r.before.resources, r.after.resources) {
		if !alphaAPI.MatchString(line) {
			fmt.Println("  -", strings.ReplaceAll(line, "\t", " "))
		}
	}
}

// fields lists the changes of types that both releases have. A new field needs validation, or a gate that drops it.
func (r *report) fields(handled map[string]bool) {
	fmt.Println("\nFields")
	for _, name := range slices.Sorted(maps.Keys(r.after.schemas)) {
		if r.before.schemas[name] == nil {
			continue
		}
		before, after := fieldNames(r.before.schemas[name]), fieldNames(r.after.schemas[name])
		for _, field := range onlyIn(after, before) {
			fmt.Printf("  + %s.%s%s\n", name, field, r.mark(handled[field]))
		}
		for _, field := range onlyIn(before, after) {
			fmt.Printf("  - %s.%s\n", name, field)
		}
	}
}

func fieldNames(lines []string) map[string]bool {
	names := map[string]bool{}
	for _, line := range lines[1:] {
		names[strings.Fields(line)[0]] = true
	}
	return names
}

// gates lists the gates that are new or have another default. For the latter, it lists the packages that read them.
func (r *report) gates() {
	fmt.Println("\nFeature gates")
	implemented := wordsIn(repository + "lib/apimachinery/src/main/java/io/binnacle/apimachinery/features/FeatureGate.java")
	support := readFile(resources + "features/gate-support.txt")
	readers := r.gateReaders()
	for _, name := range slices.Sorted(maps.Keys(r.after.gates)) {
		facts := strings.Fields(r.after.gates[name][0])
		wasEnabled := r.before.gates[name] != nil && strings.Fields(r.before.gates[name][0])[2] == "true"
		isChanged := (facts[2] == "true") != wasEnabled
		if isChanged || r.before.gates[name] == nil {
			// A gate that is fixed at its former default is not handled.
			classification := regexp.MustCompile(`(?m)^` + name + `\s+(IRRELEVANT|FIXED\s+` + facts[2] + `)`)
			isHandled := implemented[name] || classification.MatchString(support)
			fmt.Printf("  %s=%s (%s)%s\n", name, facts[2], facts[1], r.mark(isHandled))
		}
		if isChanged {
			for _, directory := range slices.Compact(readers[name]) {
				fmt.Println("      " + directory)
			}
		}
	}
	for _, name := range onlyIn(r.before.gates, r.after.gates) {
		fmt.Printf("  - %s\n", name)
	}
}

// gateReaders returns the directories of the control plane's code that name each gate.
func (r *report) gateReaders() map[string][]string {
	use := regexp.MustCompile(`features\.(\w+)`)
	readers := map[string][]string{}
	for _, area := range watchedCode {
		for _, directory := range area.directories {
			files := goFiles(r.after, directory)
			for _, file := range slices.Sorted(maps.Keys(files)) {
				for _, match := range use.FindAllStringSubmatch(files[file], -1) {
					readers[match[1]] = append(readers[match[1]], filepath.Dir(file))
				}
			}
		}
	}
	return readers
}

func (r *report) conformance() {
	fmt.Println("\nConformance specs")
	before, after := conformanceSpecs(r.before), conformanceSpecs(r.after)
	for _, name := range onlyIn(after, before) {
		fmt.Println("  +", name)
	}
	for _, name := range onlyIn(before, after) {
		fmt.Println("  -", name)
	}
}

func conformanceSpecs(r *release) map[string]bool {
	list := readFile(r.path("k8s.io/kubernetes/test/conformance/testdata/conformance.yaml"))
	names := map[string]bool{}
	for _, match := range regexp.MustCompile(`(?m)^- testname: (.*)$`).FindAllStringSubmatch(list, -1) {
		names[match[1]] = true
	}
	return names
}

// code lists the directories whose Go code differs, with the number of lines that only one release has.
func (r *report) code(topic string, directories []string) {
	before, after := map[string]string{}, map[string]string{}
	for _, directory := range directories {
		maps.Copy(before, goFiles(r.before, directory))
		maps.Copy(after, goFiles(r.after, directory))
	}
	fmt.Printf("\n%s: changed lines in %s\n", topic, writeDiff(topic, before, after))
	changed := map[string]int{}
	for _, file := range append(onlyIn(before, after), slices.Collect(maps.Keys(after))...) {
		old, current := codeLines(before[file]), codeLines(after[file])
		if count := len(onlyIn(old, current)) + len(onlyIn(current, old)); count > 0 {
			changed[filepath.Dir(file)] += count
		}
	}
	for _, directory := range slices.Sorted(maps.Keys(changed)) {
		fmt.Printf("  %5d %s\n", changed[directory], directory)
	}
}

func codeLines(source string) map[string]bool {
	lines := map[string]bool{}
	for line := range strings.Lines(source) {
		if text := strings.Join(strings.Fields(line), " "); !strings.HasPrefix(text, "//") {
			lines[text] = true
		}
	}
	return lines
}

// goFiles returns the texts of the relevant Go files below a directory, such as kubernetes/pkg/apis, by their paths.
func goFiles(r *release, directory string) map[string]string {
	files := map[string]string{}
	root := r.path("k8s.io/" + directory)
	forEachFile(root, func(file string) {
		if name := directory + strings.TrimPrefix(file, root); strings.HasSuffix(name, ".go") && !irrelevantFile.MatchString(name) {
			files[name] = readFile(file)
		}
	})
	return files
}

func wordsIn(root string) map[string]bool {
	words := map[string]bool{}
	forEachFile(root, func(file string) {
		for _, word := range identifier.FindAllString(readFile(file), -1) {
			words[word] = true
		}
	})
	return words
}

// forEachFile only warns about a missing root, because upstream moves directories.
func forEachFile(root string, visit func(file string)) {
	err := filepath.WalkDir(root, func(file string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			visit(file)
		}
		return err
	})
	if err != nil {
		fmt.Fprintln(os.Stderr, "warning:", err)
	}
}

// onlyIn returns the sorted keys of one map that the other lacks.
func onlyIn[V any](one, other map[string]V) []string {
	var keys []string
	for key := range one {
		if _, isShared := other[key]; !isShared {
			keys = append(keys, key)
		}
	}
	slices.Sort(keys)
	return keys
}
