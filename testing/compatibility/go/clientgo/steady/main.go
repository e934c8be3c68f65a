// Command steady writes ConfigMaps at a steady rate through a load balancer, and follows them with informers,
// while somebody else restarts the nodes. It repeats no write itself: an error is one that client-go did not mend.
//
// It prints READY when it writes, and then takes orders from standard input, one a line. It prints DONE and the
// order when it has carried one out.
//
//	settle       wait until the writers have made up for delays, for a while at most
//	step NAME    what happens from now on counts for this step
//	drain URL    the balancer sends no more requests to this node, and waits for those under way
//	resume URL   the balancer may use the node again
//
// At the end of its input it prints a line STEP for each step, with a line FAILED for each of its errors. Lines
// with WRONG tell of informers that saw something twice or out of order, or that end with another state than the
// server.
package main

import (
	"bufio"
	"context"
	"flag"
	"fmt"
	"net"
	"os"
	"strings"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
)

const (
	namespace = "steady"
	// connections is how many the writers share, so that every node gets some.
	connections   = 6
	informerCount = 3
	catchUpWithin = time.Minute
)

func main() {
	kubeconfig := flag.String("kubeconfig", "", "file with the credentials")
	nodes := flag.String("nodes", "", "URLs of the nodes, separated by commas")
	mode := flag.String("balancer", "tcp", "tcp to pass on connections, http to pass on requests")
	rate := flag.Int("rate", 200, "writes a second")
	flag.Parse()
	if err := run(context.Background(), *kubeconfig, strings.Split(*nodes, ","), *mode, *rate); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(ctx context.Context, kubeconfig string, nodes []string, mode string, rate int) error {
	direct, err := clientcmd.BuildConfigFromFlags("", kubeconfig)
	if err != nil {
		return err
	}
	balancer, err := newBalancer(direct, nodes)
	if err != nil {
		return err
	}
	config, err := balancer.listen(mode)
	if err != nil {
		return err
	}
	var clients []kubernetes.Interface
	for range connections {
		clients = append(clients, ownConnection(config))
	}
	space := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: namespace}}
	if _, err := clients[0].CoreV1().Namespaces().Create(ctx, space, metav1.CreateOptions{}); err != nil {
		return err
	}
	var followers []*follower
	for number := range informerCount {
		follower, err := follow(ctx, ownConnection(config), fmt.Sprint("informer ", number))
		if err != nil {
			return err
		}
		followers = append(followers, follower)
	}

	record := newRecord(rate)
	stop := make(chan struct{})
	var writers sync.WaitGroup
	for number := range rate {
		writer := writer{number: number, objects: clients[number%connections].CoreV1().ConfigMaps(namespace), record: record}
		first := time.Now().Add(time.Duration(number) * time.Second / time.Duration(rate))
		writers.Go(func() { writer.run(ctx, first, stop) })
	}
	fmt.Println("READY")
	err = obey(record, balancer)
	close(stop)
	writers.Wait()
	record.end()
	if err != nil {
		return err
	}

	final, err := clients[0].CoreV1().ConfigMaps(namespace).List(ctx, metav1.ListOptions{})
	if err != nil {
		return err
	}
	for _, follower := range followers {
		follower.await(final)
	}
	record.print(followers)
	return nil
}

// ownConnection makes a client that shares its connection with no other.
func ownConnection(config *rest.Config) kubernetes.Interface {
	own := rest.CopyConfig(config)
	own.QPS = -1
	own.Dial = (&net.Dialer{}).DialContext
	return kubernetes.NewForConfigOrDie(own)
}

func obey(record *record, balancer *balancer) error {
	orders := bufio.NewScanner(os.Stdin)
	for orders.Scan() {
		switch order, subject, _ := strings.Cut(orders.Text(), " "); order {
		case "settle":
			record.settle()
		case "step":
			record.begin(subject)
		case "drain":
			balancer.drain(subject)
		case "resume":
			balancer.resume(subject)
		default:
			return fmt.Errorf("unknown order %q", order)
		}
		fmt.Println("DONE", orders.Text())
	}
	return orders.Err()
}
