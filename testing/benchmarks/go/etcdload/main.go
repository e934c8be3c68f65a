// Command etcdload loads servers of etcd's protocol by gRPC with mutual TLS. For each work that its arguments name it
// prints a line: the name, operations per second, the median and the 99th percentile of their durations in milliseconds,
// and the servers' processor time for an operation in microseconds.
//
//	put-N     N clients each put one value after the other
//	range-N   N clients each read one key after the other, linearizably; "fill" has to come before
//	shared-N  N watches of one key, which is put again when all have its event; an operation is an event
//	own-N     N watches of a key each, which 64 clients put; an operation is a put with its event
//	fill      puts every key once, and prints nothing
package main

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials"
)

// connectionCount can be divided among one member and among three.
const connectionCount = 6

var (
	endpoints  = flag.String("endpoints", "", "HOST:PORT of each member, with commas between them")
	pki        = flag.String("pki", "", "the folder with ca.crt, client.crt and client.key")
	pids       = flag.String("pids", "", "the servers' processes, with commas between them")
	duration   = flag.Duration("duration", 2*time.Second, "how long each work takes")
	valueBytes = flag.Int("value-bytes", 256, "the size of a value")
)

func main() {
	flag.Parse()
	if *endpoints == "" || *pki == "" || flag.NArg() == 0 {
		flag.Usage()
		os.Exit(2)
	}
	if err := run(flag.Args()); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(works []string) error {
	connections, err := connect()
	if err != nil {
		return err
	}
	for _, work := range works {
		ctx, cancel := context.WithTimeout(context.Background(), *duration+2*time.Minute)
		err := runOne(ctx, connections, work)
		cancel()
		if err != nil {
			return fmt.Errorf("%s: %w", work, err)
		}
	}
	return nil
}

func runOne(ctx context.Context, connections []*grpc.ClientConn, work string) error {
	load := newLoad(connections)
	if work == "fill" {
		return load.fill(ctx)
	}
	name, number, _ := strings.Cut(work, "-")
	count, err := strconv.Atoi(number)
	measure, known := map[string]func(context.Context, int) (result, error){
		"put": load.puts, "range": load.ranges, "shared": load.sharedKey, "own": load.ownKeys,
	}[name]
	if !known || err != nil || count < 1 {
		return errors.New("no such work")
	}
	measured, err := measure(ctx, count)
	if err == nil {
		fmt.Println(work, measured)
	}
	return err
}

// connect spreads the connections over the members. The first one is to a follower, if there is one.
func connect() ([]*grpc.ClientConn, error) {
	certificate, err := tls.LoadX509KeyPair(filepath.Join(*pki, "client.crt"), filepath.Join(*pki, "client.key"))
	if err != nil {
		return nil, err
	}
	authority, err := os.ReadFile(filepath.Join(*pki, "ca.crt"))
	if err != nil {
		return nil, err
	}
	config := &tls.Config{Certificates: []tls.Certificate{certificate}, RootCAs: x509.NewCertPool()}
	config.RootCAs.AppendCertsFromPEM(authority)
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	members := strings.Split(*endpoints, ",")
	var connections []*grpc.ClientConn
	follower := 0
	for i := range connectionCount {
		connection, err := grpc.NewClient(members[i%len(members)], grpc.WithTransportCredentials(credentials.NewTLS(config)))
		if err != nil {
			return nil, err
		}
		status, err := pb.NewMaintenanceClient(connection).Status(ctx, &pb.StatusRequest{}, grpc.WaitForReady(true))
		if err != nil {
			return nil, err
		}
		if status.Leader != status.Header.MemberId {
			follower = i
		}
		connections = append(connections, connection)
	}
	return slices.Concat(connections[follower:], connections[:follower]), nil
}
