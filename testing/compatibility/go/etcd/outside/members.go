//go:build outside

// This file joins a temporary copy of the package framework/integration of etcd's tests, whose methods of the same
// names are renamed. No etcd starts then: each cluster gets a fresh store from the program at the address in the variable
// STORES, and each member is a door to that store which adds TLS. A member that stops closes its door.

package integration

import (
	"bufio"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"go.etcd.io/etcd/client/pkg/v3/testutil"
	"go.etcd.io/etcd/server/v3/etcdserver/api/v3rpc"
)

// outsideStore is served until its lifeline is closed.
type outsideStore struct {
	lifeline net.Conn
	address  string
	tls      *tls.Config
}

type door struct {
	store       *outsideStore
	mutex       sync.Mutex
	closed      bool
	connections []net.Conn
}

var doors sync.Map

func (c *Cluster) Launch(t testutil.TB) {
	store, err := openStore(c.Cfg)
	if err != nil {
		t.Fatalf("no store: %v", err)
	}
	t.Cleanup(func() { store.lifeline.Close() })
	for _, m := range c.Members {
		doors.Store(m, &door{store: store})
		if err := m.Launch(); err != nil {
			t.Fatalf("no door to the store: %v", err)
		}
	}
}

func openStore(config *ClusterConfig) (*outsideStore, error) {
	lifeline, err := net.Dial("tcp", os.Getenv("STORES"))
	if err != nil {
		return nil, err
	}
	fmt.Fprintln(lifeline, config.QuotaBackendBytes, progressInterval(config).Milliseconds())
	line, err := bufio.NewReader(lifeline).ReadString('\n')
	if err != nil {
		return nil, err
	}
	address, pki, _ := strings.Cut(strings.TrimSpace(line), " ")
	nameless, err := namelessClient(pki)
	return &outsideStore{lifeline, address, nameless}, err
}

// namelessClient has a certificate that names no user, as the cases' clients have none.
func namelessClient(pki string) (*tls.Config, error) {
	authority, err := tls.LoadX509KeyPair(filepath.Join(pki, "ca.crt"), filepath.Join(pki, "ca.key"))
	if err != nil {
		return nil, err
	}
	client, err := tls.LoadX509KeyPair(filepath.Join(pki, "client.crt"), filepath.Join(pki, "client.key"))
	if err != nil {
		return nil, err
	}
	template := &x509.Certificate{
		NotBefore:   time.Now().Add(-time.Hour),
		NotAfter:    time.Now().Add(time.Hour),
		ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth},
	}
	template.Subject.Organization = []string{"cases"}
	client.Certificate[0], err = x509.CreateCertificate(
		rand.Reader, template, authority.Leaf, client.Leaf.PublicKey, authority.PrivateKey)
	client.Leaf = nil
	config := &tls.Config{Certificates: []tls.Certificate{client}, RootCAs: x509.NewCertPool(), NextProtos: []string{"h2"}}
	config.RootCAs.AddCert(authority.Leaf)
	return config, err
}

func (m *Member) Launch() (err error) {
	former, known := doors.Load(m)
	if !known {
		return fmt.Errorf("%s cannot join a store that is outside", m.Name)
	}
	opened := &door{store: former.(*door).store}
	doors.Store(m, opened)
	go opened.serve(m.GRPCListener)
	if m.Client == nil {
		m.Client, err = NewClientV3(m)
	}
	return err
}

func (m *Member) Close() {
	if m.GRPCBridge != nil {
		m.GRPCBridge.Close()
		m.GRPCBridge = nil
	}
	for _, listeners := range [][]net.Listener{{m.GRPCListener}, m.PeerListeners, m.ClientListeners} {
		for _, listener := range listeners {
			listener.Close()
		}
	}
	if opened, known := doors.Load(m); known {
		opened.(*door).close()
	}
}

func (m *Member) WaitOK(t testutil.TB) { m.WaitStarted(t) }

func (c *Cluster) WaitMembersForLeader(testing.TB, []*Member) int { return 0 }

func (d *door) serve(listener net.Listener) {
	for {
		client, err := listener.Accept()
		if err != nil {
			return
		}
		server, err := tls.Dial("tcp", d.store.address, d.store.tls)
		if err != nil {
			client.Close()
			continue
		}
		d.mutex.Lock()
		d.connections = append(d.connections, client)
		if d.closed {
			client.Close()
		}
		d.mutex.Unlock()
		go pass(client, server)
		go pass(server, client)
	}
}

func pass(from, to net.Conn) {
	io.Copy(to, from)
	from.Close()
	to.Close()
}

func (d *door) close() {
	d.mutex.Lock()
	defer d.mutex.Unlock()
	d.closed = true
	for _, connection := range d.connections {
		connection.Close()
	}
}

// progressInterval is told by the cases in two ways.
func progressInterval(config *ClusterConfig) time.Duration {
	if config.WatchProgressNotifyInterval > 0 {
		return config.WatchProgressNotifyInterval
	}
	return v3rpc.GetProgressReportInterval()
}
