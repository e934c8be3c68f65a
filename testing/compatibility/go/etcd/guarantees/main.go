// Command guarantees writes to servers of etcd's protocol and watches them until its standard input ends, while others
// harm the servers. Then it prints a line for each guarantee of watches, "PASS name" or "FAIL name: why".
//
// It uses the plain stubs of gRPC: etcd's client would resume watches by itself, and hide what it gets twice.
//
// Usage: guarantees SEED PKI-FOLDER HOST:PORT...
package main

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strconv"
	"sync"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/backoff"
	"google.golang.org/grpc/credentials"
)

const (
	writerCount = 4

	// settledWithin is how long healthy servers may take to deliver everything.
	settledWithin = 2 * time.Minute

	// pause keeps a client from spinning while its server is away.
	pause = 50 * time.Millisecond
)

// span is the keys from the first up to the end.
type span struct{ first, end string }

func prefix(folder string) span { return span{folder + "/", folder + "0"} }

func (s span) contains(key []byte) bool { return s.first <= string(key) && string(key) < s.end }

var everything = prefix("/w")

// servers has a connection to each.
type servers []*grpc.ClientConn

func (s servers) any(random *rand.Rand) *grpc.ClientConn { return s[random.IntN(len(s))] }

func main() {
	if len(os.Args) < 4 {
		fmt.Fprintln(os.Stderr, "usage: guarantees SEED PKI-FOLDER HOST:PORT...")
		os.Exit(2)
	}
	observed, err := observe(os.Args[1], os.Args[2], os.Args[3:])
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(2)
	}
	fmt.Fprintln(os.Stderr, observed.summary())
	status := 0
	for _, guarantee := range guarantees {
		if err := guarantee.check(observed); err != nil {
			fmt.Printf("FAIL %s: %v\n", guarantee.name, err)
			status = 1
		} else {
			fmt.Printf("PASS %s\n", guarantee.name)
		}
	}
	os.Exit(status)
}

func observe(seedText, pki string, addresses []string) (*observation, error) {
	seed, err := strconv.ParseInt(seedText, 10, 64)
	if err != nil {
		return nil, err
	}
	all, err := connect(pki, addresses)
	if err != nil {
		return nil, err
	}
	seeds := rand.New(rand.NewPCG(uint64(seed), 0))
	newRandom := func() *rand.Rand { return rand.New(rand.NewPCG(seeds.Uint64(), 0)) }

	observed := &observation{}
	watching, stopWatching := context.WithCancel(context.Background())
	defer stopWatching()
	writing, stopWriting := context.WithCancel(context.Background())
	var watchers, writers sync.WaitGroup
	watch := func(keys span, restless bool, at servers) *watcher {
		started := &watcher{servers: at, random: newRandom(), keys: keys, restless: restless}
		observed.watchers = append(observed.watchers, started)
		watchers.Go(func() { started.run(watching) })
		return started
	}
	for _, keys := range []span{everything, prefix("/w/bulk"), prefix("/w/leased"), {"/w/plain/07", "/w/plain/07\x00"}} {
		watch(keys, true, all)
		for i := range all {
			watch(keys, false, all[i:i+1])
		}
	}
	for number := range writerCount {
		started := &writer{servers: all, random: newRandom(), number: number}
		observed.writers = append(observed.writers, started)
		writers.Go(func() { started.run(writing) })
	}

	io.Copy(io.Discard, os.Stdin)
	stopWriting()
	writers.Wait()
	settling, cancel := context.WithTimeout(context.Background(), settledWithin)
	defer cancel()
	if observed.last, err = observed.writers[0].finalState(settling); err != nil {
		return nil, err
	}
	observed.late = watch(everything, false, all)
	for _, watcher := range observed.watchers {
		watcher.await(settling, observed.last.revision)
	}
	stopWatching()
	watchers.Wait()
	return observed, nil
}

func connect(pki string, addresses []string) (servers, error) {
	certificate, err := tls.LoadX509KeyPair(filepath.Join(pki, "client.crt"), filepath.Join(pki, "client.key"))
	if err != nil {
		return nil, err
	}
	authority, err := os.ReadFile(filepath.Join(pki, "ca.crt"))
	if err != nil {
		return nil, err
	}
	config := &tls.Config{Certificates: []tls.Certificate{certificate}, RootCAs: x509.NewCertPool()}
	config.RootCAs.AppendCertsFromPEM(authority)
	soonAgain := grpc.ConnectParams{Backoff: backoff.DefaultConfig, MinConnectTimeout: 20 * time.Second}
	soonAgain.Backoff.MaxDelay = time.Second
	var all servers
	for _, address := range addresses {
		connection, err := grpc.NewClient(address,
			grpc.WithTransportCredentials(credentials.NewTLS(config)),
			grpc.WithConnectParams(soonAgain),
			grpc.WithDefaultCallOptions(grpc.MaxCallRecvMsgSize(1<<30)))
		if err != nil {
			return nil, err
		}
		all = append(all, connection)
	}
	return all, nil
}
