package e2e

import (
	"crypto/sha256"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/onsi/ginkgo/v2"
	"github.com/onsi/ginkgo/v2/types"
	"k8s.io/kubernetes/test/e2e/framework"
)

var (
	results = flag.String("results", "",
		"A folder with a file for each spec. Specs that have a result there, or that another process runs, are skipped.")
	specTimeout = flag.Duration("spec-timeout", 0, "How long a spec may take; 0 for no limit.")
	beginWithin = flag.Duration("begin-within", time.Hour, "With -results, no spec begins after so long.")
	specList    = flag.String("specs", "", "With -results, a file with the names of the only specs to run, a line each.")

	started = time.Now()

	// listed is nil without a list.
	listed []string

	// result is the file of the spec that runs. Its lock ends with the process, so a spec that was cut off runs again.
	result *os.File
)

func readSpecList() error {
	if *specList == "" {
		return nil
	}
	text, err := os.ReadFile(*specList)
	listed = strings.Split(string(text), "\n")
	return err
}

// limitSpecs gives a timeout to the specs that are declared from now on: all in containers.
func limitSpecs() {
	if *specTimeout == 0 {
		return
	}
	ginkgo.AddTreeConstructionNodeArgsTransformer(
		func(node types.NodeType, _ ginkgo.Offset, text string, args []any) (string, []any, []error) {
			if node != types.NodeTypeIt {
				return text, args, nil
			}
			for i, arg := range args {
				// Ginkgo has timeouts only for functions that take a context.
				if body, ok := arg.(func()); ok {
					args[i] = func(ginkgo.SpecContext) { body() }
				}
			}
			return text, append(args, ginkgo.SpecTimeout(*specTimeout)), nil
		})
}

// keepResults must be called after the framework's preview of the specs, which drops nodes outside containers.
func keepResults() {
	if *results != "" {
		ginkgo.BeforeEach(claimResult)
		ginkgo.ReportAfterEach(writeResult)
	}
}

func claimResult() {
	name := nameOf(ginkgo.CurrentSpecReport())
	if listed != nil && !slices.Contains(listed, name) {
		ginkgo.Skip("not in the list")
	}
	if time.Since(started) > *beginWithin {
		ginkgo.Skip("left for the next run")
	}
	var err error
	result, err = lockIfEmpty(filepath.Join(*results, fmt.Sprintf("%.8x.txt", sha256.Sum256([]byte(name)))))
	framework.ExpectNoError(err)
	if result == nil {
		ginkgo.Skip("run by another process")
	}
}

// writeResult begins the file with a line of state, seconds and name, with tabs between them.
func writeResult(report ginkgo.SpecReport) {
	if result == nil {
		return
	}
	text := fmt.Sprintf("%s\t%.0f\t%s\n", report.State, report.RunTime.Seconds(), nameOf(report))
	if report.State != types.SpecStatePassed {
		text += fmt.Sprintf("%s\n%s\n\n%s", report.FailureLocation(), report.FailureMessage(), report.CombinedOutput())
	}
	_, err := result.WriteString(text)
	framework.ExpectNoError(err)
	framework.ExpectNoError(result.Close())
	result = nil
}

func nameOf(report ginkgo.SpecReport) string {
	return strings.Join(strings.Fields(report.FullText()), " ")
}

// lockIfEmpty returns nil if the file has content or is locked.
func lockIfEmpty(path string) (*os.File, error) {
	file, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE, 0o644)
	if err != nil {
		return nil, err
	}
	if syscall.Flock(int(file.Fd()), syscall.LOCK_EX|syscall.LOCK_NB) != nil {
		return nil, file.Close()
	}
	if info, err := file.Stat(); err != nil || info.Size() > 0 {
		file.Close()
		return nil, err
	}
	return file, nil
}
