// Command responses sends the requests of tables to the server of $KUBECONFIG and compares its responses with the
// recorded ones. It prints one line a row, "PASS table: row" or "FAIL table: row: why", and exits with status 1 when one
// has failed:
//
//	responses [-record] [-only WORDS] TABLE...
//
// With -record it writes the responses into the tables instead. README.md beside the tables explains their form.
package main

import (
	"flag"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"

	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
)

var (
	record = flag.Bool("record", false, "write the responses into the tables")
	only   = flag.String("only", "", "send only the requests of rows whose name contains this")
	failed atomic.Bool
)

func main() {
	flag.Parse()
	if err := run(flag.Args()); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	if failed.Load() {
		os.Exit(1)
	}
}

func run(files []string) error {
	config, err := clientcmd.BuildConfigFromFlags("", os.Getenv("KUBECONFIG"))
	if err != nil {
		return err
	}
	config.UserAgent = "client"
	client, err := rest.HTTPClientFor(config)
	if err != nil {
		return err
	}
	// At the same time: kube-apiserver delays the first objects of a new definition by two seconds.
	var waiting sync.WaitGroup
	for _, file := range files {
		waiting.Go(func() {
			if err := replay(client, config.Host, file); err != nil {
				fail(file, "definitions", err)
			}
		})
	}
	waiting.Wait()
	return nil
}

func replay(client *http.Client, server, file string) error {
	text, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	table, err := readTable(string(text))
	if err != nil {
		return err
	}
	session, err := newSession(client, server, table)
	if err != nil {
		return err
	}
	defer session.close()
	for i, row := range table.Rows {
		if !strings.Contains(row.What, *only) {
			continue
		}
		response, err := session.responseTo(row)
		recorded := table.response(i)
		switch {
		case err != nil:
			fail(file, row.What, err)
		case *record:
			*recorded = response
		case response != *recorded:
			fail(file, row.What, difference(*recorded, response))
		default:
			fmt.Printf("PASS %s: %s\n", name(file), row.What)
		}
	}
	if !*record {
		return nil
	}
	return os.WriteFile(file, []byte(strings.Join(table.parts, "")), 0o644)
}

func fail(file, row string, why error) {
	failed.Store(true)
	fmt.Printf("FAIL %s: %s: %s\n", name(file), row, strings.ReplaceAll(why.Error(), "\n", " "))
}

func name(file string) string {
	return strings.TrimSuffix(filepath.Base(file), ".yaml")
}

// difference shows where two texts differ, with what stands around.
func difference(expected, found string) error {
	const around = 60
	begin := 0
	for begin < min(len(expected), len(found)) && expected[begin] == found[begin] {
		begin++
	}
	end := 0
	for end < min(len(expected), len(found))-begin && expected[len(expected)-1-end] == found[len(found)-1-end] {
		end++
	}
	excerpt := func(text string) string {
		return text[max(0, begin-around):min(len(text), len(text)-end+around)]
	}
	return fmt.Errorf("expected %q, found %q", excerpt(expected), excerpt(found))
}
