// Command envtest starts and stops the control plane of envtest as often as its argument says, and prints how many
// milliseconds each start took. KUBEBUILDER_ASSETS names the programs.
package main

import (
	"fmt"
	"os"
	"strconv"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/envtest"
)

func main() {
	if err := run(os.Args[1]); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(times string) error {
	count, err := strconv.Atoi(times)
	if err != nil {
		return err
	}
	for range count {
		environment := &envtest.Environment{}
		begin := time.Now()
		if _, err := environment.Start(); err != nil {
			return err
		}
		fmt.Println(time.Since(begin).Milliseconds())
		if err := environment.Stop(); err != nil {
			return err
		}
	}
	return nil
}
