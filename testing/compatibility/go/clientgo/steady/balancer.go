package main

import (
	"encoding/pem"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"sync"
	"time"

	"k8s.io/client-go/rest"
)

const (
	checkEvery  = time.Second
	checkWithin = 5 * time.Second
)

// balancer is one address for all nodes. It takes those in turn whose /readyz answers 200.
type balancer struct {
	direct    *rest.Config
	transport http.RoundTripper
	lock      sync.Mutex
	// idle is signalled when a request has ended.
	idle  *sync.Cond
	nodes []*node
	turn  int
}

type node struct {
	url            *url.URL
	ready, drained bool
	// requests counts those under way, without watches.
	requests int
}

func newBalancer(direct *rest.Config, addresses []string) (*balancer, error) {
	transport, err := rest.TransportFor(direct)
	if err != nil {
		return nil, err
	}
	made := &balancer{direct: direct, transport: transport}
	made.idle = sync.NewCond(&made.lock)
	for _, address := range addresses {
		parsed, err := url.Parse(address)
		if err != nil {
			return nil, err
		}
		node := &node{url: parsed}
		made.nodes = append(made.nodes, node)
		made.check(node)
		go func() {
			for range time.Tick(checkEvery) {
				made.check(node)
			}
		}()
	}
	return made, nil
}

func (b *balancer) check(node *node) {
	client := http.Client{Transport: b.transport, Timeout: checkWithin}
	response, err := client.Get(node.url.JoinPath("readyz").String())
	if err == nil {
		response.Body.Close()
	}
	b.lock.Lock()
	defer b.lock.Unlock()
	node.ready = err == nil && response.StatusCode == http.StatusOK
}

// listen returns the configuration of the balancer's clients.
func (b *balancer) listen(mode string) (*rest.Config, error) {
	switch mode {
	case "tcp":
		listener, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			return nil, err
		}
		go func() {
			for client, err := listener.Accept(); err == nil; client, err = listener.Accept() {
				go b.passConnection(client)
			}
		}()
		config := rest.CopyConfig(b.direct)
		config.Host = "https://" + listener.Addr().String()
		return config, nil
	case "http":
		server := httptest.NewUnstartedServer(http.HandlerFunc(b.passRequest))
		server.EnableHTTP2 = true
		server.StartTLS()
		authority := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})
		return &rest.Config{Host: server.URL, TLSClientConfig: rest.TLSClientConfig{CAData: authority}}, nil
	}
	return nil, fmt.Errorf("unknown balancer %q", mode)
}

// usable returns the nodes that may be used, the one whose turn it is first. The caller has the lock.
func (b *balancer) usable() []*node {
	var usable []*node
	for _, node := range b.nodes {
		if node.ready && !node.drained {
			usable = append(usable, node)
		}
	}
	if len(usable) == 0 {
		return nil
	}
	b.turn++
	first := b.turn % len(usable)
	return append(usable[first:], usable[:first]...)
}

// passConnection tries the next node when one refuses, as HAProxy does with "option redispatch".
func (b *balancer) passConnection(client net.Conn) {
	defer client.Close()
	b.lock.Lock()
	nodes := b.usable()
	b.lock.Unlock()
	for _, node := range nodes {
		server, err := net.Dial("tcp", node.url.Host)
		if err != nil {
			continue
		}
		defer server.Close()
		go func() {
			io.Copy(server, client)
			server.(*net.TCPConn).CloseWrite()
		}()
		io.Copy(client, server)
		return
	}
}

// passRequest sends a request once, to one node.
func (b *balancer) passRequest(response http.ResponseWriter, request *http.Request) {
	b.lock.Lock()
	nodes := b.usable()
	if len(nodes) == 0 {
		b.lock.Unlock()
		http.Error(response, "no node is ready", http.StatusServiceUnavailable)
		return
	}
	node := nodes[0]
	if request.URL.Query().Get("watch") != "true" {
		node.requests++
		defer b.requestEnded(node)
	}
	b.lock.Unlock()
	proxy := httputil.NewSingleHostReverseProxy(node.url)
	proxy.Transport = b.transport
	proxy.ServeHTTP(response, request)
}

func (b *balancer) requestEnded(node *node) {
	b.lock.Lock()
	defer b.lock.Unlock()
	node.requests--
	b.idle.Broadcast()
}

func (b *balancer) drain(address string) {
	b.lock.Lock()
	defer b.lock.Unlock()
	for _, node := range b.nodes {
		if node.url.String() == address {
			node.drained = true
			for node.requests > 0 {
				b.idle.Wait()
			}
		}
	}
}

func (b *balancer) resume(address string) {
	b.lock.Lock()
	defer b.lock.Unlock()
	for _, node := range b.nodes {
		if node.url.String() == address {
			node.drained = false
		}
	}
}
